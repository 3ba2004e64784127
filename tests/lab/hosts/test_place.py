# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The folder of the runs over WinRM: closed on creation, checked once per run, refused if others can write to it."""

from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import cast

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows import identities, rights
from ansible_collections.mailops.exchange.lab.windows.unprivileged_user import NOBODY
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.run_folder import RunFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import open_files
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_lab import OLD, TODAY, begin, opened

pytestmark = pytest.mark.ci

EVERYBODY = rights.Rights(own=(rights.Ace(identities.EVERYONE, rights.FULL, 3),))


@pytest.fixture(scope="module", params=[OLD, TODAY])
def lab(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    running = begin(tmp_path_factory.mktemp("lab"), system=str(request.param))
    yield running
    running.stop()
    assert running.trouble == []


@pytest.fixture
def place(lab: Lab) -> Iterator[str]:
    host = lab.world.hosts["n1"]
    found = rf"{host.system_root}\mailops"
    yield found
    if host.files.exists(found):
        host.files.remove_dir(found, tree=True)


def session(lab: Lab, memory: Path | None = None, port: int = 0, **options: object) -> WindowsSession:
    """Return a session as the connection plugin opens it, with SMB as a second channel."""
    found = cast("WindowsSession", opened(lab, WindowsSession, **options))
    host, user = lab.world.hosts["n1"], rf"{lab.world.prefix}\exadmin"
    found.open_smb_session = partial(
        open_files, host.address, user, lab.password("exadmin"), host="n1", port=port or lab.smb_port, clock=found.clock
    )
    found.run_facts = RunFacts(memory)
    return found


def others(lab: Lab, path: str) -> int:
    """Return the rights of every user of the server to a file."""
    files = lab.world.hosts["n1"].files
    return rights.granted(files.lineage(path, itself=True), files.system, NOBODY)


def test_a_new_working_folder_is_restricted_to_administrators(lab: Lab, place: str) -> None:
    with session(lab) as first:
        first.make_dir(first.run_path("exchange"))
        first.write_text(first.run_path(r"exchange\run.cmd"), ["a site's own command line"])
    assert others(lab, place) == others(lab, rf"{place}\exchange\run.cmd") == 0


def test_a_folder_that_users_can_read_is_restricted_with_its_contents(lab: Lab, place: str) -> None:
    """Earlier releases have left the folder readable on modern Windows."""
    files = lab.world.hosts["n1"].files
    files.make_dirs(place)
    assert others(lab, place) & rights.READ_DATA
    with session(lab) as found:
        found.make_dir(found.run_path("roll"))
    assert others(lab, place) == 0


def test_a_folder_that_others_can_write_to_is_refused_with_a_remedy(lab: Lab, place: str) -> None:
    host = lab.world.hosts["n1"]
    host.files.make_dirs(rf"{place}\roll")
    host.files.entry(place).rights = EVERYBODY
    with session(lab) as found, pytest.raises(Refused, match="Everyone can change it") as told:
        found.read_text(found.run_path(r"roll\services.json"))
    assert place in told.value.message
    with session(lab) as at_the_console:
        line = told.value.remedy.rpartition("on the server: ")[2]
        assert at_the_console.run(line, changes=True).exit_code == 0
    with session(lab) as again:
        assert again.read_text(again.run_path(r"roll\services.json")) is None
    host.files.remove_dir(f"{place}-before", tree=True)


@pytest.fixture
def creator_owns(lab: Lab) -> Iterator[None]:
    """Set the policy that makes an administrator the owner of new files."""
    registry = lab.world.hosts["n1"].registry
    registry.set(*rights.CREATOR_OWNS, "REG_DWORD", 1)
    yield
    registry.set(*rights.CREATOR_OWNS, "REG_DWORD", 0)


@pytest.mark.usefixtures("creator_owns")
def test_the_group_of_administrators_owns_it_whatever_a_policy_says(lab: Lab, place: str) -> None:
    for name in ("first", "second"):
        with session(lab) as found:
            found.make_dir(found.run_path(name))
        assert lab.world.hosts["n1"].files.entry(place).rights.owner == identities.ADMINISTRATORS


def closed_by(lab: Lab, place: str, account: str) -> None:
    """Create the folder as earlier releases did under that policy: closed, and owned by the account."""
    host = lab.world.hosts["n1"]
    host.files.make_dirs(rf"{place}\roll")
    host.files.write(rf"{place}\roll\services.json", b"{}")
    entries = tuple(rights.Ace(sid, rights.FULL, 3) for sid in (identities.SYSTEM, identities.ADMINISTRATORS))
    owner = identities.account_sid(lab.world, rf"{lab.world.prefix}\{account}")
    host.files.entry(place).rights = rights.Rights(owner, entries, protected=True)


def test_a_folder_restricted_by_the_own_account_is_trusted_and_given_to_administrators(lab: Lab, place: str) -> None:
    host = lab.world.hosts["n1"]
    closed_by(lab, place, "exadmin")
    if host.os != TODAY:
        # On such systems, earlier releases set owner and rights in one call.
        host.files.entry(place).rights = replace(host.files.entry(place).rights, owner=identities.ADMINISTRATORS)
    with session(lab) as found:
        assert found.read_text(found.run_path(r"roll\services.json")) == "{}"
        found.make_dir(found.run_path("exchange"))
    assert host.files.entry(place).rights.owner == identities.ADMINISTRATORS


def test_one_of_another_account_is_refused_until_a_person_gives_it_to_the_group(lab: Lab, place: str) -> None:
    closed_by(lab, place, "exsetup")
    with session(lab) as found, pytest.raises(Refused, match="it is owned by") as told:
        found.read_text(found.run_path(r"roll\services.json"))
    line = told.value.remedy.partition("on the server: ")[2].partition(". If not")[0]
    with session(lab) as at_the_console:
        assert at_the_console.run(line, changes=True).exit_code == 0
    with session(lab) as again:
        assert again.read_text(again.run_path(r"roll\services.json")) == "{}"


def test_a_link_is_refused(lab: Lab, place: str) -> None:
    files = lab.world.hosts["n1"].files
    files.make_dirs(r"C:\theirs")
    files.make_link(place, r"C:\theirs")
    with session(lab) as found, pytest.raises(Refused, match="is a link") as told:
        found.make_dir(found.run_path("roll"))
    with session(lab) as at_the_console:
        assert at_the_console.run(told.value.remedy.rpartition(": ")[2], changes=True).exit_code == 0
    assert files.exists(r"C:\theirs")
    assert not files.exists(place)


def test_the_working_folder_is_checked_once_per_run(lab: Lab, place: str, tmp_path: Path) -> None:
    trips = []
    for unused in range(3):
        with session(lab, tmp_path) as found:
            found.make_dir(found.run_path("roll"))
            trips.append((found.exchanges, len(lab.world.journal.entries)))
    assert trips[1][0] == trips[2][0]
    calls = [each["call"] for each in lab.world.journal.entries[trips[0][1] :]]
    assert not [call for call in calls if "icacls" in call or "GetSecurityDescriptor" in call or "smb" in call]


def test_the_windows_folder_is_queried_once_per_run(lab: Lab, place: str, tmp_path: Path) -> None:
    with session(lab) as first:
        first.make_dir(first.run_path("roll"))
    calls = []
    for unused in range(3):
        before = len(lab.world.journal.entries)
        with session(lab, tmp_path) as found:
            assert found.read_text(found.run_path(r"roll\x.json")) is None
        calls.append(len(lab.world.journal.entries) - before)
    assert calls[0] > calls[1] == calls[2] == 1, calls


def test_server_2003_whose_smb_does_not_answer(lab: Lab, place: str, tmp_path: Path) -> None:
    """Write access is as Windows sets it. That users can read the folder is reported once."""
    if lab.world.hosts["n1"].os == TODAY:
        pytest.skip("today's Windows needs no SMB for it")
    said: list[str] = []
    for number, run in enumerate(("first", "first", "second", "second")):
        (tmp_path / run).mkdir(exist_ok=True)
        with session(lab, tmp_path / run, port=1, progress=said.append) as found:
            found.make_dir(found.run_path("roll"))
        assert len(said) == 1 + number // 2, "once in each run"
    assert all("users can read" in text for text in said)
    assert not others(lab, place) & rights.WRITE_DATA


def test_unrestricted_files_of_an_earlier_release_are_restricted_on_server_2003(tmp_path: Path) -> None:
    """This holds even if the folder around it is closed, because a user who knows the name can still reach it."""
    lab = begin(tmp_path, system=OLD)
    host = lab.world.hosts["n1"]
    with session(lab) as first:
        first.make_dir(first.run_path("roll"))
    away = rf"{host.system_root}\mailops\earlier-2026-12-22"
    host.files.make_dirs(away)
    host.files.write(rf"{away}\notes.txt", b"x")
    for each in (away, rf"{away}\notes.txt"):
        host.files.entry(each).rights = EVERYBODY
    assert others(lab, rf"{away}\notes.txt")
    with session(lab) as second:
        second.make_dir(second.run_path("other"))
    assert not others(lab, rf"{away}\notes.txt")
    lab.stop()
