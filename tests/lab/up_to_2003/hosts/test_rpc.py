# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sessions of the rpc channel to NT 4.0, Windows 2000 and Server 2003 in the lab, in three languages."""

import hashlib
import os
import time
from collections.abc import Iterator
from functools import partial
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.lockout_guard import try_on_one_host_first
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts import restart
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.boot_times import (
    has_restarted_since,
    read_boot_stamp,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    LOGON_REFUSED,
    CommandFailed,
    ConnectionLost,
    ReadOnlyViolation,
    Unreachable,
    Unreadable,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Service
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.services import NO_SUCH_SERVICE
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import (
    RpcSession,
    open_files,
)
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_lab import Breaks, lab_with_one_host, opened

pytestmark = pytest.mark.ci

WINDOWS = {"nt4": "4.0", "2000": "5.0", "server2003": "5.2"}
LANGUAGES = {"nt4": "de", "2000": "it", "server2003": "en"}


@pytest.fixture(scope="module", params=list(WINDOWS))
def kind(request: pytest.FixtureRequest) -> str:
    return str(request.param)


@pytest.fixture(scope="module")
def lab(kind: str, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    with lab_with_one_host(tmp_path_factory.mktemp("lab"), kind, LANGUAGES[kind]) as running:
        yield running


@pytest.fixture
def session(lab: Lab) -> Iterator[RpcSession]:
    with opened(lab) as running:
        yield running


def test_logon_and_signing(kind: str, session: RpcSession) -> None:
    wire = session.link().wire
    assert wire.signing == (kind == "server2003")
    assert len(wire.session_key) == 16


def test_the_older_logon_is_for_those_that_know_no_better(kind: str, lab: Lab) -> None:
    with opened(lab, ntlm="v1") as session:
        # With extended security, the setting weakens nothing.
        assert session.boot_time()


@pytest.mark.parametrize(
    ("change", "message"),
    [({"password": "wrong"}, "logon was refused"), ({"user": "CONTOSO\\nobody"}, "logon was refused")],
)
def test_a_refused_logon(lab: Lab, change: dict[str, str], message: str) -> None:
    with opened(lab, **change) as session, pytest.raises(Unreachable, match=message) as raised:
        session.registry_values("HKLM\\SOFTWARE")
    assert raised.value.why == LOGON_REFUSED


def test_a_password_that_was_refused_twice_is_not_tried_again(lab: Lab, tmp_path: Path) -> None:
    said = []
    for host in ("n1", "n2", "n3"):
        trying = partial(try_on_one_host_first, tmp_path, "CONTOSO\\exadmin", "wrong", host)
        with opened(lab, password="wrong", trying=trying) as session, pytest.raises(Unreachable) as raised:
            session.registry_values("HKLM\\SOFTWARE")
        said.append("was not tried here after n1 and n2" in raised.value.message)
    assert said == [False, False, True]


def test_the_registry(kind: str, session: RpcSession) -> None:
    values = session.registry_values(r"HKLM\SOFTWARE\Microsoft\Windows NT\CurrentVersion") or {}
    assert values["CurrentVersion"] == ("REG_SZ", WINDOWS[kind])
    answers = session.ask(
        values=[r"HKLM\SOFTWARE\Nothing"],
        trees=[r"HKLM\SYSTEM\CurrentControlSet\Control\Nls"],
        subkeys=[r"HKLM\SOFTWARE\Microsoft"],
        services=["TrendServer", "Nix"],
    )
    assert answers.outputs == []
    assert answers.registry.values == {r"HKLM\SOFTWARE\Nothing": None}
    tree = answers.registry.trees[r"HKLM\SYSTEM\CurrentControlSet\Control\Nls"] or {}
    assert tree["CodePage"]["OEMCP"] == ("REG_SZ", {"en": "437"}.get(LANGUAGES[kind], "850"))
    assert "Exchange" in (answers.registry.subkeys[r"HKLM\SOFTWARE\Microsoft"] or [])
    assert answers.services == {"TrendServer": Service("TrendServer", "running", "auto")}


def test_a_number_is_written_and_deleted(lab: Lab, session: RpcSession) -> None:
    key = r"HKLM\SYSTEM\CurrentControlSet\Control\Session Manager"
    session.registry_set(key, "MailopsTest", 1)
    assert session.mutated
    assert (session.registry_values(key) or {})["MailopsTest"] == ("REG_DWORD", 1)
    session.registry_set(key, "MailopsTest", 0x10000)
    assert (session.registry_values(key) or {})["MailopsTest"] == ("REG_DWORD", 0x10000)
    for unused in range(2):
        session.registry_set(key, "MailopsTest", None)
        assert "MailopsTest" not in (session.registry_values(key) or {})
    with pytest.raises(CommandFailed, match="there is no such key"):
        session.registry_set(key + r"\Nothing", "MailopsTest", 1)
    with opened(lab, read_only=True) as reader, pytest.raises(ReadOnlyViolation):
        reader.registry_set(key, "MailopsTest", 1)


def test_services(session: RpcSession) -> None:
    assert session.stop_service("TrendServer", 60) is True
    assert session.stop_service("TrendServer", 60) is False
    session.set_start_type("TrendServer", "disabled")
    assert session.services(["TrendServer"]) == {"TrendServer": Service("TrendServer", "stopped", "disabled")}
    with pytest.raises(CommandFailed, match="1058") as raised:
        session.start_service("TrendServer", 60)
    assert raised.value.exit_code == 1058
    session.set_start_type("TrendServer", "auto")
    assert session.start_service("TrendServer", 60) is True
    assert session.start_service("TrendServer", 60) is False
    assert session.mutated
    with pytest.raises(CommandFailed) as raised:
        session.stop_service("Nix", 60)
    assert raised.value.exit_code == NO_SUCH_SERVICE


def test_all_services_and_what_depends(session: RpcSession) -> None:
    found = session.all_services()
    assert found["TrendServer"].state == "running"
    assert found["TrendServer"].display_name
    assert "MSExchangeIS" in session.dependent_services("MSExchangeSA")
    assert session.pending_services() == []


def test_processes(session: RpcSession) -> None:
    found = dict(session.processes())
    assert found["System"] in (2, 4, 8)
    assert "services.exe" in found
    assert "_Total" not in found


def test_clock_events_and_restart(lab: Lab, session: RpcSession) -> None:
    before, earliest = session.boot_time(), lab.world.clock.time
    began = session.local_time()
    assert earliest - 1 <= began <= lab.world.clock.time + 1
    result = restart.restart_and_wait(session, "Exchange: größer", 3600)
    assert session.boot_time()[:14] > before[:14]
    assert result["unsettled"] == []
    started = session.events("System", source="EventLog", ids=[6005], since=began - 60)
    assert [event.id for event in started] == [6005]
    assert started[0].type == "information"
    assert session.events("System", source="Nobody") == []
    with pytest.raises(Unreadable, match="No such log"):
        session.events("No such log")


@pytest.mark.parametrize("wraps", [1, 3])
def test_an_uptime_counter_that_wraps_is_no_restart(tmp_path: Path, wraps: int) -> None:
    """It counts milliseconds in 32 bits, which last 49.7 days."""
    with lab_with_one_host(tmp_path, "2000", "en") as lab, opened(lab) as session:
        clock = lab.world.clock
        for host in lab.world.hosts.values():
            host.set_boot_time(clock.time - wraps * 2**32 / 1000 + 600)
        stamp = read_boot_stamp(session)
        with clock.lock:
            clock.sleep(900)
        assert not has_restarted_since(session, stamp)


@pytest.mark.parametrize("days_up", [10, 60])
@pytest.mark.parametrize("seconds", [360, 12 * 3600, -3600])
def test_a_corrected_clock_is_no_restart(tmp_path: Path, days_up: int, seconds: int) -> None:
    # Windows 2000 would refuse the logon with such a clock.
    with lab_with_one_host(tmp_path, "server2003", "en") as lab, opened(lab) as session:
        (host,) = lab.world.hosts.values()
        host.set_boot_time(lab.world.clock.time - days_up * 86400)
        stamp = read_boot_stamp(session)
        with lab.world.clock.lock:
            lab.world.clock.sleep(60)
        host.clock_skew += seconds
        assert not has_restarted_since(session, stamp)


def test_a_restart_is_seen_although_the_clock_was_corrected_after_it(tmp_path: Path) -> None:
    # Windows 2000 would refuse the logon with such a clock.
    with lab_with_one_host(tmp_path, "server2003", "en") as lab, opened(lab) as session:
        (host,) = lab.world.hosts.values()
        host.set_boot_time(lab.world.clock.time - 40 * 86400)
        stamp = read_boot_stamp(session)
        host.clock_skew = -3600
        restart.restart_and_wait(session, "Exchange", 3600)
        host.clock_skew = 0
        assert has_restarted_since(session, stamp)


def test_files(lab: Lab, session: RpcSession, tmp_path: Path) -> None:
    data = os.urandom(300_000)
    (tmp_path / "local.exe").write_bytes(data)
    session.make_dir("C:\\mailops\\stage")
    session.put_file(str(tmp_path / "local.exe"), "C:\\mailops\\stage\\x.part")
    session.move_file("C:\\mailops\\stage\\x.part", "C:\\mailops\\stage\\x.exe")
    assert session.file_hash("C:\\mailops\\stage\\x.exe") == hashlib.sha256(data).hexdigest()
    assert session.file_hash("C:\\mailops\\stage\\x.exe", "md5") == hashlib.md5(data).hexdigest()
    assert session.file_size("C:\\mailops\\stage\\x.exe") == len(data)
    session.write_text("C:\\mailops\\stage\\n.txt", ["ä", "b"])
    assert session.read_text("C:\\mailops\\stage\\n.txt") == "ä\nb\n"
    names = [entry.name for entry in session.list_dir("C:\\mailops\\stage") or []]
    assert sorted(names) == ["n.txt", "x.exe"]
    assert (session.free_space("C:") or 0) > 2**30
    assert session.free_space("Q:") is None


def test_a_session_for_files_beside_another_channel(lab: Lab, tmp_path: Path) -> None:
    host = lab.world.hosts["n1"]
    user, password = f"{lab.world.prefix}\\exadmin", lab.password("exadmin")
    (tmp_path / "p").write_bytes(b"package")
    with open_files(host.address, user, password, host="n1", port=lab.smb_port, signing="when_possible") as files:
        files.put_file(str(tmp_path / "p"), "C:\\p.part")
        assert files.file_hash("C:\\p.part") == hashlib.sha256(b"package").hexdigest()


def test_administrators(session: RpcSession) -> None:
    assert "CONTOSO\\exadmin" in (session.administrators() or [])


def test_the_doctor(session: RpcSession) -> None:
    findings = {finding.id: finding.result for finding in session.diagnose()}
    dialect = findings.pop("dialect")
    assert dialect == ("ok" if session.link().wire.signing else "warning")
    assert set(findings.values()) == {"ok"}


def test_the_doctor_where_nobody_answers(lab: Lab) -> None:
    with opened(lab, port=1) as session:
        findings = {finding.id: finding.result for finding in session.diagnose()}
    assert findings["port"] == "failed"
    assert findings["logon"] == "skipped"


@pytest.mark.release(ci=["2000"])
def test_reading_goes_on_after_a_break(lab: Lab) -> None:
    """Wherever the connection breaks, the request is repeated and the answer is complete."""
    with pytest.MonkeyPatch.context() as patch, opened(lab) as session:
        counting = Breaks()
        counting.install(patch)
        whole = session.registry_read(trees=[r"HKLM\SYSTEM\CurrentControlSet\Control\Nls"]).trees
        session.services(["TrendServer"])
    assert counting.count > 20
    for number in range(6, counting.count + 1):
        with pytest.MonkeyPatch.context() as patch, opened(lab) as session:
            Breaks(number).install(patch)
            assert session.registry_read(trees=list(whole)).trees == whole
            assert session.services(["TrendServer"])["TrendServer"].state == "running"
            assert not session.mutated


def test_a_lost_answer_to_a_restart_is_not_known(lab: Lab) -> None:
    """A restart must not be requested twice, so the caller has to check."""
    with pytest.MonkeyPatch.context() as patch, opened(lab) as session:
        session.boot_time()
        counting = Breaks()
        counting.install(patch)
        # The connection is lost before the request is sent, while its pipe is being opened.
        counting.at, counting.lost = 1, "question"
        with pytest.raises(ConnectionLost, match="unknown whether"):
            session.restart(30, "x")
        assert session.mutated


def test_an_estate_that_never_waits_and_its_client_agree_on_the_time(kind: str, tmp_path: Path) -> None:
    """At speed 0, neither the work of the control node nor its reports about waits take time in the estate."""
    said: list[str] = []
    with lab_with_one_host(tmp_path, kind, speed=0) as lab, opened(lab, progress=said.append) as session:
        session.stop_service("TrendServer", timeout=300)
        restart.restart_and_wait(session, "a test", 3600)
        time.sleep(0.05)
        assert session.clock.now() == pytest.approx(lab.world.clock.now(), abs=0.1)
    assert said == []
