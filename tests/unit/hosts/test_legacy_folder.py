# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""The folders of runs, and files of an earlier release in ``C:\mailops``, next to those of an unprivileged user."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.lab.windows.rights import CREATOR_OWNS
from ansible_collections.mailops.exchange.lab.world import Account
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer import wmi_recovery
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files.json_files import (
    put_legacy_folder_away,
    read_json,
    remove_json,
    write_json,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.jobs import Job
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.legacy_folder import ROOT
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_lab import OLD, TODAY, begin, opened

pytestmark = pytest.mark.ci

PLACE = r"C:\Windows\mailops"
SCANNER = r"CONTOSO\scanner"
NOTE = '{"SNMP": {"start_type": "auto", "state": "running", "order": 0}}'
JOB = "exchange2019-cu15"


@pytest.fixture
def lab(tmp_path: Path) -> Iterator[Lab]:
    running = begin(tmp_path, system=TODAY)
    running.world.accounts[SCANNER.lower()] = Account(SCANNER, "secret")
    yield running
    running.stop()
    assert running.trouble == []


def write(lab: Lab, name: str, text: str, user: str | None = None) -> None:
    r"""Write a file below C:\mailops as an administrator, or as the given user."""
    host = lab.world.hosts["n1"]
    context = host.context(user or rf"{lab.world.prefix}\exadmin")
    folder = rf"{ROOT}\{name}".rpartition("\\")[0]
    if not host.files.is_dir(folder):
        host.files.make_dirs(folder, context)
    host.files.write(rf"{ROOT}\{name}", text.encode(), context)


def session(lab: Lab, said: list[str] | None = None, **options: object) -> WindowsSession:
    found = opened(lab, WindowsSession, progress=(said if said is not None else []).append, **options)
    assert isinstance(found, WindowsSession)
    return found


def test_the_place_of_each_windows(tmp_path: Path) -> None:
    for system, place in ((OLD, r"C:\WINDOWS\mailops"), (TODAY, PLACE)):
        lab = begin(tmp_path, system=system)
        try:
            with session(lab) as first:
                assert first.run_folder == place
                assert first.legacy_folder is None
            with session(lab, codepage=437) as known:
                assert known.run_path("roll") == rf"{place}\roll", "also where nothing has to be asked for itself"
        finally:
            lab.stop()


def test_windows_in_another_folder(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(type(lab.world.hosts["n1"]), "system_root", r"D:\WINNT")
    with session(lab) as opened_first:
        assert opened_first.run_folder == r"D:\WINNT\mailops"


def test_the_folder_is_not_listed_as_every_user_can_fill_it(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    write(lab, r"roll\services.json", NOTE)
    write(lab, r"roll\1.json", "", SCANNER)
    with session(lab) as opened_now:
        monkeypatch.setattr(opened_now, "file_names", lambda folder: pytest.fail(f"{folder} is listed"))
        assert read_json(opened_now, "services.json")
        put_legacy_folder_away(opened_now)


def test_a_state_file_of_an_earlier_release_is_used_and_moved(lab: Lab) -> None:
    write(lab, r"roll\services.json", NOTE)
    write(lab, r"roll\configuration.json", '{"folder": "x", "root": "y", "told": true, "update": "z"}')
    files = lab.world.hosts["n1"].files
    with session(lab) as first:
        assert (read_json(first, "services.json") or {}).keys() == {"SNMP"}
        put_legacy_folder_away(first)
        assert files.exists(rf"{ROOT}\roll\services.json"), "somebody has to follow it yet"
        write_json(first, "services.json", {"X": 1})
        assert not files.exists(rf"{ROOT}\roll\services.json")
    with session(lab) as second:
        assert read_json(second, "services.json") == {"X": 1}
        remove_json(second, "services.json")
        assert read_json(second, "services.json") is None
        put_legacy_folder_away(second)
    assert not files.exists(ROOT)
    (away,) = [name for name in files.listdir(PLACE) if name.startswith("earlier-")]
    assert files.exists(rf"{PLACE}\{away}\roll\configuration.json")


def test_a_read_only_session_moves_nothing(lab: Lab) -> None:
    write(lab, "x.txt", "")
    with session(lab, read_only=True) as looking:
        assert read_json(looking, "services.json") is None
        put_legacy_folder_away(looking)
    assert lab.world.hosts["n1"].files.exists(rf"{ROOT}\x.txt")


def test_a_state_file_of_an_unprivileged_account_is_not_trusted(lab: Lab) -> None:
    write(lab, r"roll\maintenance.json", "{}")
    write(lab, r"roll\services.json", NOTE, SCANNER)
    said: list[str] = []
    with session(lab, said) as found:
        assert read_json(found, "services.json") is None
        assert read_json(found, "maintenance.json") == {}
    assert said == [rf"n1: {ROOT}\roll\services.json is not trusted: it is owned by {SCANNER}"]


def test_a_state_file_of_the_own_account_is_trusted(lab: Lab) -> None:
    """With this policy, an administrator owns the files that he creates, instead of the group."""
    lab.world.hosts["n1"].registry.set(*CREATOR_OWNS, "REG_DWORD", 1)
    write(lab, r"roll\services.json", NOTE)
    with session(lab) as found:
        assert (read_json(found, "services.json") or {}).keys() == {"SNMP"}
        remove_json(found, "services.json")
        put_legacy_folder_away(found)
    assert not lab.world.hosts["n1"].files.exists(ROOT)


def test_a_folder_of_somebody_else_has_nothing_that_counts(lab: Lab) -> None:
    host = lab.world.hosts["n1"]
    host.files.make_dirs(rf"{ROOT}\roll", host.context(SCANNER))
    write(lab, r"roll\services.json", NOTE)
    said: list[str] = []
    with session(lab, said) as found:
        assert read_json(found, "services.json") is None
        put_legacy_folder_away(found)
    assert host.files.exists(ROOT), "it is none of ours"
    assert said == [rf"n1: {ROOT} is not trusted: it is owned by {SCANNER}"]


def test_a_file_behind_a_link_is_not_trusted(lab: Lab) -> None:
    write(lab, r"roll\services.json", NOTE)
    host = lab.world.hosts["n1"]
    host.files.rename(ROOT, r"C:\else")
    with session(lab) as found:
        assert found.run(r"mklink /j C:\mailops C:\else", changes=True).exit_code == 0
        assert read_json(found, "services.json") is None


def begin_job(lab: Lab, lines: list[str]) -> None:
    """Start a scheduled task in its folder, as an earlier release did."""
    with session(lab) as earlier:
        job = Job(earlier, rf"{ROOT}\{JOB}", f"mailops-{JOB}")
        job.start(lines, rf"{lab.world.prefix}\exsetup", lab.password("exsetup"))


def test_a_job_of_an_earlier_release_is_seen_to_its_end(lab: Lab) -> None:
    begin_job(lab, ["ping -n 120 127.0.0.1 >nul", "cmd /c exit 3010"])
    files = lab.world.hosts["n1"].files
    with session(lab) as found:
        job = Job(found, found.run_path(JOB), f"mailops-{JOB}")
        assert job.observe().phase == "running"
        put_legacy_folder_away(found)
        assert files.exists(ROOT), "it is at work there"
        state = job.wait(3600, "the setup")
        assert state.phase == "finished"
        assert state.exit_code == 3010
        job.clear()
        assert job.observe().phase == "none"
        # The next task starts in a folder that other users cannot write to.
        job.start(["cmd /c exit 0"], rf"{lab.world.prefix}\exsetup", lab.password("exsetup"))
        assert job.wait(3600, "the setup").exit_code == 0
        assert files.exists(rf"{PLACE}\{JOB}\run.cmd")
        assert not files.exists(rf"{ROOT}\{JOB}\run.cmd")


def test_a_job_that_somebody_without_rights_shows_is_none(lab: Lab) -> None:
    write(lab, "x.txt", "")
    write(lab, rf"{JOB}\started.txt", "go", SCANNER)
    write(lab, rf"{JOB}\exit.txt", "0", SCANNER)
    with session(lab) as found:
        assert Job(found, found.run_path(JOB), f"mailops-{JOB}").observe().phase == "none"


def test_an_exit_code_of_somebody_without_rights_is_none(lab: Lab) -> None:
    begin_job(lab, ["ping -n 120 127.0.0.1 >nul"])
    write(lab, rf"{JOB}\exit.txt", "0", SCANNER)
    with session(lab) as found:
        assert Job(found, found.run_path(JOB), f"mailops-{JOB}").observe().phase == "running"


def test_an_ended_job_blocks_nothing_after_the_update(lab: Lab) -> None:
    begin_job(lab, ["cmd /c exit 0"])
    files = lab.world.hosts["n1"].files
    with session(lab) as found:
        assert Job(found, found.run_path(JOB), f"mailops-{JOB}").wait(600, "the setup").exit_code == 0
        put_legacy_folder_away(found, update_has_ended=False)
        assert files.exists(ROOT), "somebody has to see how it has ended"
        put_legacy_folder_away(found)
    assert not files.exists(ROOT)


def silence_wmi(lab: Lab) -> Host:
    """Stop WMI, as the setup of a cumulative update does, and leaves it if interrupted."""
    host = lab.world.hosts["n1"]
    host.services["winmgmt"].start_type = "disabled"
    host.service_manager.set_at_once("winmgmt", "stopped", "command")
    return host


def test_without_wmi_a_job_is_waited_for_and_a_state_file_is_unknown(lab: Lab) -> None:
    """While the setup of a cumulative update has stopped WMI, the owners of files are unknown."""
    begin_job(lab, ["ping -n 120 127.0.0.1 >nul"])
    write(lab, r"roll\services.json", NOTE)
    host = silence_wmi(lab)
    with session(lab) as found:
        assert Job(found, found.run_path(JOB), f"mailops-{JOB}").observe().phase == "running"
        with pytest.raises(Unreadable, match="WMI on n1 does not respond"):
            read_json(found, "services.json")
        host.services["winmgmt"].start_type = "auto"
        assert read_json(found, "services.json") is not None, "it is asked again"


def test_an_unprivileged_account_cannot_delay_a_run_while_wmi_does_not_respond(lab: Lab) -> None:
    """Files of a task that does not exist must not cause a wait after an interrupted setup."""
    write(lab, rf"{JOB}\started.txt", "", SCANNER)
    files = silence_wmi(lab).files
    files.make_dirs(rf"{PLACE}\earlier-2026-11-22")
    files.write(rf"{PLACE}\earlier-2026-11-22\started.txt", b"")
    before = lab.world.clock.now()
    with session(lab) as found:
        wmi_recovery.wait_for_wmi_recovery(found)
    assert lab.world.clock.now() - before < 600


def test_a_folder_of_somebody_without_rights_names_no_update(lab: Lab) -> None:
    """While WMI is stopped, the scheduled tasks of all updates are checked by the names of their folders."""
    for name in ("odd & name", JOB):
        write(lab, rf"{name}\started.txt", "", SCANNER)
    with session(lab) as found:
        assert wmi_recovery._started_updates(found) == [JOB]


def test_a_folder_of_somebody_without_rights_is_no_installer_of_a_run(lab: Lab) -> None:
    """If an interrupted setup has left WMI stopped, a read-only session reports that, and no run."""
    write(lab, rf"{JOB}\started.txt", "", SCANNER)
    silence_wmi(lab)
    with session(lab, read_only=True) as found:
        assert wmi_recovery.wait_for_wmi_recovery(found) is False
