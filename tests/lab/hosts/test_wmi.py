# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Modern Windows over the wire: what is read by WMI, and what happens without it."""

import re
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.protocols import wmi_shares
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows import identities, rights
from ansible_collections.mailops.exchange.lab.windows.clock import Course
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.doctor.checks import check_exchange
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.lockout_guard import try_on_one_host_first
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.modern_exchange import product_of
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.setup_job import SetupJob
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.shares import (
    OpenedShare,
    open_share,
    why_share_is_unreadable,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.trial import shared_files
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.exchange_info import read_exchange
from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.preflight import read_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    AccountRefused,
    CommandFailed,
    ReadOnlyViolation,
    Refused,
    Unreachable,
    Unreadable,
    WaitTimeout,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.host_checks import examine
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.job_watch import FULL_CHECK_SECONDS
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.jobs import Job
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.process_names import running_on
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.restart import RESTART_SECONDS, restart_and_wait
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_lab import TODAY, begin, opened

pytestmark = pytest.mark.ci

PROGRAM = r"C:\Program Files\Microsoft\Exchange Server\V15\Bin\ExSetup.exe"


@pytest.fixture(scope="module")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    """Yield a German Server 2025 for the tests that do not disturb each other."""
    running = begin(tmp_path_factory.mktemp("lab"), language="de", system="server2025")
    yield running
    running.stop()
    assert running.trouble == []
    assert running.world.journal.problems == []


@pytest.fixture
def session(lab: Lab) -> Iterator[WindowsSession]:
    """Yield a separate session for each test."""
    with opened(lab, WindowsSession) as session:
        yield session


def calls(lab: Lab) -> list[str]:
    return [entry["call"] for entry in lab.world.journal.entries]


def test_one_question_takes_four_exchanges(session: WindowsSession, lab: Lab) -> None:
    """The logon takes two, the identification of the host one, and the query one. No shell is opened."""
    assert session.boot_time().startswith("2")
    assert session.exchanges == 4
    session.local_time()
    assert session.exchanges == 5


def test_wmi_reads_services_processes_and_free_space(session: WindowsSession, lab: Lab) -> None:
    host = lab.world.hosts["n1"]
    services = session.all_services()
    assert services["TrendServer"].state == "running"
    assert services["MSExchangePop3"].start_type == "manual"
    assert {"smss.exe", "MSExchangeIS.exe"} <= {name for name, unused in session.processes()}
    assert session.free_space("c:") == host.files.free_bytes("C:\\")
    assert session.free_space("X:") is None
    assert session.file_version(PROGRAM) == "15.2.2562.17"
    assert session.file_version(r"C:\it's not there.exe") is None
    assert f"{lab.world.prefix}\\Domain Admins" in (session.administrators() or [])
    assert abs(session.local_time() - lab.world.clock.now()) < 3600


def test_wmi_reads_the_facts_for_the_preflight_checks(
    session: WindowsSession, lab: Lab, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The gates read these facts before an update."""
    monkeypatch.setattr(lab.world.hosts["n1"], "pending_restart", True)
    found = read_facts(session)
    assert found["problems"] == {}
    assert found["system"] == "server2025"
    assert found["rights"] == "administrator"
    assert found["services"]["TrendServer"]["state"] == "running"
    assert found["drives"]["C:"]["free"] > 0
    assert any("next start" in each for each in found["pending_restart"])


def test_events(session: WindowsSession, lab: Lab) -> None:
    host = lab.world.hosts["n1"]
    now = host.now
    host.log_event("Application", "MsiInstaller", 1022, "error", "Fehler\r\nbeim Update", ["a", "b"], at=now - 10)
    host.log_event("Application", "Ein 'Anderer'", 1022, "warning", "x", at=now - 5)
    found = session.events("Application", source="MsiInstaller", ids=[1022, 1023], since=now - 60)
    assert [(each.id, each.type, each.text, each.strings) for each in found] == [
        (1022, "error", "Fehler\nbeim Update", ("a", "b"))
    ]
    assert len(session.events("Application", since=now - 60, limit=1)) == 1
    assert session.events("Application", source=[]) == []


def test_the_doctor_has_nothing_to_complain_of(session: WindowsSession) -> None:
    """wmic.exe does not exist any more, and is not reported as missing."""
    findings = [*examine(session), check_exchange(read_exchange(session))]
    assert [each.id for each in findings if each.result != "ok"] == []
    assert findings[-1].seen == "Exchange Subscription Edition RTM, build 15.2.2562.17"


def test_no_program_is_asked_that_has_gone(session: WindowsSession, lab: Lab) -> None:
    before = len(calls(lab))
    session.ask_ahead(["wmic os get LastBootUpTime /value <nul", "ver"], services=["Eventlog"])
    assert session.run("ver", changes=False).exit_code == 0
    session.boot_time()
    assert not any("wmic" in call for call in calls(lab)[before:])


def test_services_are_known_and_started_while_wmi_is_off(tmp_path: Path) -> None:
    """An installer that failed halfway may leave WMI disabled, on which all other requests depend."""
    lab = begin(tmp_path, system=TODAY)
    host = lab.world.hosts["n1"]
    with lab.world.clock.lock:
        host.service_manager.configure("winmgmt", "disabled")
        host.service_manager.set_at_once("winmgmt", "stopped", "installer")
    with opened(lab, WindowsSession) as session:
        with pytest.raises(Unreadable, match="WMI on n1 does not respond: error 2147943458"):
            session.boot_time()
        assert session.stop_service("TrendServer", 300)
        assert session.start_service("TrendServer", 300)
        assert session.pending_services() == []
        assert session.administrators() is None
        session.set_start_type("winmgmt", "auto")
        assert session.boot_time()
    lab.stop()


def test_a_job_goes_on_while_wmi_is_off(tmp_path: Path) -> None:
    """Exchange's setup stops WMI. A job whose end cannot be checked does not count as interrupted."""
    lab = begin(tmp_path, system=TODAY)
    host = lab.world.hosts["n1"]
    lines = [
        "sc config winmgmt start= disabled >nul",
        "net stop winmgmt /y >nul",
        "ping -n 300 127.0.0.1 >nul",
        "sc config winmgmt start= auto >nul",
    ]
    with opened(lab, WindowsSession) as session:
        job = Job(session, "C:\\mailops\\x", "mailops-x")
        job.start(lines, f"{lab.world.prefix}\\exsetup", lab.password("exsetup"))
        with lab.world.clock.lock:
            assert lab.world.clock.wait_until(lambda: host.services["winmgmt"].state == "stopped", 600)
        assert job.observe().phase == "running"
        assert host.tasks["mailops-x"].elevated
        assert job.wait(3600, "the setup").exit_code == 0
    lab.stop()


@pytest.mark.parametrize(("phase", "late"), [("finished", 10), ("interrupted", FULL_CHECK_SECONDS + 30)])
def test_a_job_that_stops_wmi_is_checked_lightly(tmp_path: Path, phase: str, late: float) -> None:
    """Its end is noticed within seconds, or by the next full check if it leaves no exit code."""
    lab = begin(tmp_path, system=TODAY)
    clock, host = lab.world.clock, lab.world.hosts["n1"]
    lines = ["sc config winmgmt start= disabled >nul", "ping -n 660 127.0.0.1 >nul"]
    ended: list[float] = []

    def end(process: Any) -> None:
        host.stop_service("winmgmt", dependents=True)
        clock.sleep(600)
        host.services["winmgmt"].start_type = "auto"
        host.start_service("winmgmt")
        if phase == "interrupted":
            host.kill(process)
        clock.sleep_for_ever(lambda: process not in host.processes)
        ended.append(clock.time)

    with opened(lab, WindowsSession) as session:
        job = Job(session, "C:\\mailops\\x", "mailops-x")
        job.start(lines, f"{lab.world.prefix}\\exsetup", lab.password("exsetup"))
        clock.spawn(partial(end, next(each for each in host.processes if each.image == "cmd.exe")))
        state = job.wait(3600, "the setup")
    assert state.phase == phase
    assert (state.exit_code or 0) == 0
    assert clock.time - ended[0] < late
    assert sum(call.startswith("schtasks /query /v") for call in calls(lab)) <= 6
    lab.stop()


@pytest.mark.parametrize("installs", [True, False])
def test_windows_that_does_not_go_down(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, installs: bool) -> None:
    """The run waits while Windows installs its own updates. Otherwise it gives up after half an hour."""
    goes_down = Host._going_down

    def slowly(host: Host, restart: bool, delay: float, cause: str) -> Course:
        if installs:
            host.spawn("TrustedInstaller.exe", "NT AUTHORITY\\SYSTEM")
        yield 45 * 60.0
        yield from goes_down(host, restart, delay, cause)

    monkeypatch.setattr(Host, "_going_down", slowly)
    lab = begin(tmp_path, system=TODAY)
    with opened(lab, WindowsSession) as session:
        if installs:
            assert restart_and_wait(session, "an update", RESTART_SECONDS)["seconds"] > 45 * 60
        else:
            with pytest.raises(WaitTimeout, match="did not shut down within 10 min") as caught:
                restart_and_wait(session, "an update", RESTART_SECONDS)
            assert "Check the server's console" in str(caught.value.remedy)
    lab.stop()


def test_services_whose_state_wmi_does_not_tell(tmp_path: Path) -> None:
    lab = begin(tmp_path, system=TODAY)
    with opened(lab, WindowsSession) as session:
        usual = session.all_services()
        lab.world.faults.load([{"host": "n1", "on": "answer Win32_Service State", "do": "null", "times": 999}])
        odd = session.all_services()
        assert {name: each.state for name, each in odd.items()} == {name: each.state for name, each in usual.items()}
        assert usual["TermService"].start_type == odd["TermService"].start_type
    lab.stop()


def test_a_host_that_does_not_tell_when_it_was_started(tmp_path: Path) -> None:
    """The host answers again, so waiting for half an hour would not help."""
    lab = begin(tmp_path, system=TODAY)
    odd = {"host": "n1", "on": "answer Win32_OperatingSystem LastBootUpTime", "do": "null", "after": "restart"}
    lab.world.faults.load([{**odd, "times": 999}])
    with opened(lab, WindowsSession) as session:
        began = session.clock.now()
        with pytest.raises(Unreadable, match="it is unknown whether it has restarted: LastBootUpTime of") as caught:
            restart_and_wait(session, "an update", 1800)
        assert caught.value.remedy
        assert session.clock.now() - began < 1200
    lab.stop()


def test_a_password_appears_on_no_command_line(lab: Lab) -> None:
    traced: list[str] = []
    with opened(lab, WindowsSession, trace=traced.append) as session:
        job = Job(session, "C:\\mailops\\y", "mailops-y")
        job.start(["ver"], f"{lab.world.prefix}\\exsetup", lab.password("exsetup"))
    assert any("RegisterByXml" in line for line in traced)
    assert not any(lab.password("exsetup") in line for line in traced)
    assert not any("/rp" in call for call in calls(lab))


def test_nothing_is_changed_read_only_or_in_the_clear(lab: Lab) -> None:
    account = (f"{lab.world.prefix}\\exsetup", lab.password("exsetup"))
    with opened(lab, WindowsSession, read_only=True) as session:
        before = len(calls(lab))
        with pytest.raises(ReadOnlyViolation):
            session.starter("C:\\mailops\\z", "z").create(*account)
        assert session.mutated is False
        assert not any("RegisterByXml" in call for call in calls(lab)[before:])
    with opened(lab, WindowsSession) as session:
        starter = session.starter("C:\\mailops\\z", "z")
        session.is_after_server_2003()
        session.run("ver", changes=False)
        session.endpoint = type(session.endpoint)(**{**vars(session.endpoint), "message_encryption": "never"})
        with pytest.raises(Refused, match="unencrypted"):
            starter.create(*account)


def test_a_users_program_with_the_name_of_an_installer_is_none(session: WindowsSession, lab: Lab) -> None:
    host, names = lab.world.hosts["n1"], ["ExSetup.exe", "wusa.exe"]
    admin, open_to_all = f"{lab.world.prefix}\\exadmin", r"C:\open.exe"
    host.files.write(open_to_all, b"x")
    host.files.entry(open_to_all).rights = rights.Rights(own=(rights.Ace(identities.EVERYONE, rights.FULL, 0),))
    for user, path, counts in (
        ("NT AUTHORITY\\SYSTEM", open_to_all, True),
        (r"IIS APPPOOL\own", "", False),
        (f"{lab.world.prefix}\\updshare", open_to_all, False),
        (f"{lab.world.prefix}\\updshare", r"C:\Windows\system32\cmd.exe", True),
        (admin, open_to_all, True),
    ):
        process = host.spawn("ExSetup.exe", user)
        process.path = path
        assert running_on(session, names) == (["ExSetup.exe"] if counts else []), (user, path)
        host.end_process(process, 0)


@pytest.mark.parametrize("fault", ["drop", "refuse"])
def test_a_question_whose_answer_got_lost_is_asked_again(tmp_path: Path, fault: str) -> None:
    faults: list[dict[str, Any]] = [{"host": "n1", "on": "call 1", "do": fault}]
    lab = begin(tmp_path, system=TODAY, faults=faults)
    with opened(lab, WindowsSession) as session:
        assert session.boot_time()
        assert calls(lab) == ["WMI SELECT LastBootUpTime FROM Win32_OperatingSystem"] * 2
    lab.stop()


def test_a_share_is_opened_without_a_password_on_a_command_line(tmp_path: Path) -> None:
    lab = begin(tmp_path, system=TODAY)
    share, user, password = r"\\dc1\updates", f"{lab.world.prefix}\\updshare", lab.password("updshare")
    host, seen = lab.world.hosts["n1"], f"{share}\\E3SP2ENG.EXE"
    with opened(lab, WindowsSession) as session:
        session.run("ver", changes=False)
        with OpenedShare(session, seen, user, password):
            assert why_share_is_unreadable(session, share, None, None) == ""
        assert not host._connections
        assert not any("/user:" in call for call in calls(lab))

        attempts = len(calls(lab))
        with pytest.raises(CommandFailed, match="cannot be opened as"), OpenedShare(session, seen, user, "wrong"):
            pass
        assert len(calls(lab)) == attempts + 1, "another attempt would help to lock the account"

        session.trying = partial(try_on_one_host_first, tmp_path, max_refusing_hosts=1)
        for words in ("", "user .* was not tried again after n1 had refused it"):
            with pytest.raises(CommandFailed, match="cannot be opened as") as refused:
                open_share(session, share, user, "mistyped")
            assert re.search(words, refused.value.output)

        assert len(calls(lab)) == attempts + 2, "as on the other hosts of a run"
        # Exchange's setup leaves WMI in this state.
        host.service_manager.set_at_once("winmgmt", "stopped", "command")
        host.services["winmgmt"].start_type = "disabled"
        with pytest.raises(CommandFailed, match="cannot be opened as") as without_wmi:
            open_share(session, share, user, password)

        assert "put the package on the control node" in without_wmi.value.remedy
        assert not any("/user:" in call for call in calls(lab))
        assert not host._connections
        host.services["winmgmt"].start_type = "auto"
        open_share(session, share, user, password)
        assert host._connections

        session.close()
        session.reconnect()
        session.run("ver", changes=False)
        assert not host._connections, "it ends with the logon"

    with opened(lab, WindowsSession, read_only=True) as session, pytest.raises(ReadOnlyViolation):
        open_share(session, share, user, password)
    lab.stop()


def test_a_shell_that_does_not_see_the_share_gets_no_password(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """No source says that WMI and a shell share their logon."""
    monkeypatch.setattr(wmi_shares, "LOGON", "RemotePath")
    lab = begin(tmp_path, system=TODAY)
    with opened(lab, WindowsSession) as session, pytest.raises(CommandFailed) as refused:
        open_share(session, r"\\dc1\updates", f"{lab.world.prefix}\\updshare", lab.password("updshare"))
    lab.stop()
    assert "does not see" in refused.value.output
    assert not any("/user:" in call for call in calls(lab))


@pytest.mark.parametrize("fault", ["drop", "timeout"])
def test_a_slow_file_server_brings_no_password_onto_a_command_line(tmp_path: Path, fault: str) -> None:
    lab = begin(tmp_path, system=TODAY, faults=[{"host": "n1", "on": "call 2", "do": fault}])
    user, password = f"{lab.world.prefix}\\updshare", lab.password("updshare")
    with opened(lab, WindowsSession) as session:
        session.run("ver", changes=False)
        assert why_share_is_unreadable(session, r"\\dc1\updates", user, password) == ""
    assert "MSFT_SmbMapping" in calls(lab)[1]
    assert not any("/user:" in call for call in calls(lab))
    lab.stop()


def test_a_share_whose_connection_was_closed_is_opened_again_before_a_package_is_missing(tmp_path: Path) -> None:
    lab = begin(tmp_path, system=TODAY)
    user, password = f"{lab.world.prefix}\\updshare", lab.password("updshare")
    package = {"path": r"\\dc1\updates\E3SP2ENG.EXE", "file": None, "size": None, "sha256": None, "verify": "size"}
    missing = {**package, "path": r"\\dc1\updates\none.exe"}

    class Broken(WindowsSession):
        closed = False

        def file_size(self, path: str) -> int | None:
            if not self.closed:
                self.closed = True
                self.reconnect()
            return super().file_size(path)

    with opened(lab, Broken) as session:
        found = shared_files(session, [{"package": package}, {"package": missing}], user, password)
        assert [bool(seen["problem"]) for seen in found.values()] == [False, True]
    lab.stop()


def test_a_setup_account_that_one_host_refuses_is_left_out_by_the_next(tmp_path: Path) -> None:
    """This matters if the check of the account before the update was switched off."""
    lab = begin(tmp_path, system=TODAY)
    with opened(lab, WindowsSession) as session:
        session.trying = partial(try_on_one_host_first, tmp_path, max_refusing_hosts=1)
        once = SetupJob(session, r"C:\mailops\x", "mailops-x", "the setup")
        for error, words in (
            (AccountRefused, "cannot be created"),
            (Refused, "was not tried again after n1 had refused it"),
        ):
            with pytest.raises(error, match=words):
                once.start(["ver"], rf"{lab.world.prefix}\exsetup", "mistyped", rights="an administrator")
    assert sum("RegisterByXml" in call for call in calls(lab)) == 1
    lab.stop()


def test_an_account_without_administrator_rights_is_reported(tmp_path: Path) -> None:
    lab = begin(tmp_path, system=TODAY)
    user = {"user": f"{lab.world.prefix}\\updshare", "password": lab.password("updshare")}
    with opened(lab, WindowsSession, **user) as session, pytest.raises(Unreachable) as caught:
        session.boot_time()
    assert "Administrators" in caught.value.remedy
    lab.stop()


def test_server_2003_keeps_its_own_way(tmp_path: Path) -> None:
    lab = begin(tmp_path)
    with opened(lab, WindowsSession) as session:
        assert session.boot_time()
        assert not session.is_after_server_2003()
        assert session.free_space("C:")
        assert not any(call.startswith("WMI") for call in calls(lab))
        assert any("wmic" in call for call in calls(lab))
    # A later task of the run, perhaps in an outage, does not read the version again.
    before = len(calls(lab))
    with opened(lab, WindowsSession) as later:
        later.run_facts = session.run_facts
        assert not later.is_after_server_2003()
    assert not any("CurrentVersion" in call for call in calls(lab)[before:])
    lab.stop()


@pytest.mark.parametrize(
    ("build", "product"),
    [("15.0.1497.2", "2013"), ("15.1.2507.77", "2016"), ("15.2.1748.55", "2019"), ("15.2.2562.17", "se")],
)
def test_products_by_their_builds(build: str, product: str) -> None:
    assert product_of(build) == product
    assert product_of("6.5.7638.1") is None
    assert product_of("") is None
