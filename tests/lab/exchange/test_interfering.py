# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Services that interfere are stopped and restored exactly, wherever the run is interrupted."""

from collections.abc import Callable
from functools import partial
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.errors import EstateError
from ansible_collections.mailops.exchange.lab.windows.services import Service
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance import interfering_services
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files.json_files import path_of
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_host_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.interfering import services_to_stop as pick
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    CommandFailed,
    ConnectionLost,
    HostError,
    ReadOnlyViolation,
    Unreadable,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.scenario_export import machines
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession, world_of

pytestmark = pytest.mark.ci

ESTATE: dict[str, Any] = {
    "update": "exchange2003-sp2",
    "hosts": {
        "mbx1": {
            "services": {
                "SNMP": "running",
                "TrendServer": "running",
                "UPS": {"state": "stopped", "start_type": "auto"},
                "CqMgServ": {"state": "running", "start_type": "manual"},
            }
        }
    },
}
NAMES = ("SNMP", "TrendServer", "UPS", "CqMgServ", "Watcher")


class Killed(Exception):
    """The run was killed here."""


class Breaking(LabSession):
    """A session that fails at the n-th call, before or after its effect."""

    def __init__(self, *arguments: Any, at: int, how: Callable[[], Exception], after: bool) -> None:
        super().__init__(*arguments)
        self.at, self.how, self.after, self.calls = at, how, after, 0

    def _send(self, call: Any) -> Any:
        self.calls += 1
        if self.calls != self.at:
            return super()._send(call)
        if self.after:
            super()._send(call)
        raise self.how()


def make() -> Any:
    """Return a lab in which a service depends on SNMP, as hardware agents do."""
    world = world_of(ESTATE)
    host = world.hosts["mbx1"]
    watcher = Service("Watcher", "Hardware Watcher", image="watcher.exe", own_process=True, after=["SNMP"])
    watcher.start_type = "auto"
    host.services["Watcher"] = watcher
    host.service_manager.set_at_once("Watcher", "running", "boot")
    return world


def state(world: Any) -> dict[str, tuple[str, str]]:
    services = world.hosts["mbx1"].services
    return {name: (services[name].state, services[name].start_type) for name in NAMES}


def protected(name: str) -> bool:
    return name.startswith("MSExchange")


def stop(session: LabSession) -> dict[str, Any]:
    return interfering_services.stop(session, pick, protected, 60)


@pytest.fixture
def world() -> Any:
    return make()


@pytest.fixture
def session(world: Any) -> LabSession:
    return LabSession(world, "mbx1")


def test_running_services_are_stopped_and_restored_exactly(world: Any, session: LabSession) -> None:
    before = state(world)
    result = stop(session)
    assert result["changed"] is True
    assert set(result["after"]) == {"SNMP", "TrendServer", "CqMgServ", "Watcher"}
    assert {name: found for name, found in state(world).items() if name != "UPS"} == dict.fromkeys(
        ("SNMP", "TrendServer", "CqMgServ", "Watcher"), ("stopped", "disabled")
    )
    assert state(world)["UPS"] == before["UPS"], "what was not running is left alone"
    note = interfering_services.read_state_file(session)
    assert note is not None
    assert note["CqMgServ"]["start_type"] == "manual"
    assert interfering_services.restore(session, 60)["changed"] is True
    assert state(world) == before
    assert interfering_services.read_state_file(session) is None


def test_again_changes_nothing(session: LabSession) -> None:
    stop(session)
    sent = len(session.changes)
    assert stop(session)["changed"] is False
    assert len(session.changes) == sent
    interfering_services.restore(session, 60)
    sent = len(session.changes)
    assert interfering_services.restore(session, 60) == {"changed": False, "before": {}, "after": {}, "gone": []}
    assert len(session.changes) == sent


def test_dependents_stop_first_and_start_last(session: LabSession) -> None:
    order = list(interfering_services.observe(session, pick, protected)["running"])
    assert order.index("Watcher") < order.index("SNMP")
    stop(session)
    session.lines.clear()
    interfering_services.restore(session, 60)
    started = [line.split('"')[1] for line in session.lines if line.startswith("sc start")]
    assert started.index("SNMP") < started.index("Watcher")


def test_a_service_that_must_run_keeps_what_it_needs_running(session: LabSession) -> None:
    before = state(session.world)
    result = interfering_services.stop(session, pick, lambda name: name == "Watcher", 60)
    assert result["left"] == {"SNMP": "Watcher depends on it"}
    after = state(session.world)
    assert [after[name] for name in ("SNMP", "Watcher")] == [before[name] for name in ("SNMP", "Watcher")]
    assert after["TrendServer"] == ("stopped", "disabled")


REFUSALS = {
    "denied": "it cannot be stopped, error 5",
    "control": "it does not accept stop requests, error 1052",
    "dependents": "a running service depends on it, error 1051",
    "deaf": "it did not stop in time",
}


@pytest.mark.parametrize("how", REFUSALS)
def test_a_service_that_refuses_to_stop_is_reported_once_and_the_others_stop(
    world: Any, session: LabSession, how: str
) -> None:
    before = state(world)
    world.hosts["mbx1"].services["TrendServer"].refuses = how
    result = stop(session)
    assert result["left"] == {"TrendServer": REFUSALS[how]}
    assert result["after"] == {**dict.fromkeys(("CqMgServ", "Watcher", "SNMP"), "stopped"), "TrendServer": "running"}
    told = f"mbx1: TrendServer ({REFUSALS[how]}) keeps running during the update"
    assert [line for line in session.said if "during the update" in line] == [told]
    assert state(world)["TrendServer"] == before["TrendServer"], "it also starts as before"
    assert set(interfering_services.read_state_file(session) or {}) == {"CqMgServ", "Watcher", "SNMP"}
    interfering_services.restore(session, 60)
    assert state(world) == before


def test_protected_services_are_detected_and_not_stopped() -> None:
    scanner = {"display_name": "ESET Antivirus", "refuses": "protected"}
    services = {"ekrn": scanner, "SNMP": "running", "UALSVC": "running"}
    session = LabSession(world_of({**ESTATE, "hosts": {"mbx1": {"services": services}}}), "mbx1")
    seen = interfering_services.observe(session, pick, protected)
    assert set(seen["running"]) == {"SNMP"}
    assert seen["held"] == {"ekrn": "it cannot be stopped"}
    result = stop(session)
    assert result["after"] == {"SNMP": "stopped", "ekrn": "running"}
    assert not [line for line in session.changes if "ekrn" in line]


def test_no_service_needs_restoring_if_all_refuse_to_stop(world: Any, session: LabSession) -> None:
    for name in NAMES:
        world.hosts["mbx1"].services[name].refuses = "protected"
    before = state(world)
    result = stop(session)
    assert result["changed"] is False
    assert set(result["left"]) == {"CqMgServ", "Watcher", "SNMP", "TrendServer"}
    assert interfering_services.read_state_file(session) is None
    assert state(world) == before


def test_nothing_is_sent_in_check_mode(world: Any) -> None:
    session = LabSession(world, "mbx1", read_only=True)
    with pytest.raises(ReadOnlyViolation):
        stop(session)
    assert not session.changes


def test_a_service_that_stops_slowly_is_not_waited_for_and_is_restarted(world: Any, session: LabSession) -> None:
    before = state(world)

    hanging = [True]

    def hang(cause: str) -> Any:
        while hanging:
            yield 3600.0

    world.hosts["mbx1"].service_stoppers["TrendServer"] = hang
    result = interfering_services.stop(session, pick, protected, 30)
    assert result["left"] == {}
    assert any("TrendServer has not stopped yet" in line for line in session.said)
    # The note stays, so that the service is started again with the others when it has stopped.
    assert (interfering_services.read_state_file(session) or {})["TrendServer"]["start_type"] == "auto"
    hanging.clear()
    interfering_services.restore(session, 9000)
    assert state(world) == before


def test_a_service_that_fails_to_start_does_not_block_the_others(world: Any, session: LabSession) -> None:
    stop(session)

    def fail() -> Any:
        yield 1.0
        return 1066

    world.hosts["mbx1"].service_starters["SNMP"] = fail
    with pytest.raises(CommandFailed, match="SNMP"):
        interfering_services.restore(session, 60)
    assert state(world)["TrendServer"] == ("running", "auto")
    assert interfering_services.read_state_file(session) is not None
    del world.hosts["mbx1"].service_starters["SNMP"]
    interfering_services.restore(session, 60)
    assert (state(world)["SNMP"], state(world)["Watcher"]) == (("running", "auto"), ("running", "auto"))


def test_a_service_that_is_gone_is_left_out(world: Any, session: LabSession) -> None:
    stop(session)
    del world.hosts["mbx1"].services["TrendServer"]
    assert interfering_services.restore(session, 60)["gone"] == ["TrendServer"]
    assert interfering_services.read_state_file(session) is None


def test_a_disabled_but_running_service_is_restarted_and_stays_disabled(world: Any, session: LabSession) -> None:
    world.hosts["mbx1"].services["TrendServer"].start_type = "disabled"
    stop(session)
    interfering_services.restore(session, 60)
    assert state(world)["TrendServer"] == ("running", "disabled")


@pytest.mark.parametrize("text", ["[]", "x", '{"SNMP": 5}', '{"SNMP": {"start_type": "auto", "state": "running"}}'])
def test_an_invalid_state_file_is_refused(session: LabSession, text: str) -> None:
    session.make_dir("C:\\WINDOWS\\mailops\\roll")
    session.write_text(path_of(session, "services.json"), [text])
    with pytest.raises(Unreadable):
        interfering_services.read_state_file(session)


def calls(work: Callable[[LabSession], Any], prepare: Callable[[LabSession], Any]) -> int:
    """Return the number of calls that some work takes."""
    world = make()
    prepare(LabSession(world, "mbx1"))
    counting = Breaking(world, "mbx1", at=0, how=Killed, after=False)
    work(counting)
    return counting.calls


WORK: dict[str, tuple[Callable[[LabSession], Any], Callable[[LabSession], Any]]] = {
    "stop": (stop, lambda session: None),
    "restore": (partial(interfering_services.restore, timeout=60), stop),
}


@pytest.mark.parametrize("after", [False, True], ids=["before its effect", "after its effect"])
@pytest.mark.parametrize("name", WORK)
def test_killed_at_any_call_the_next_run_has_all_of_it_back(name: str, after: bool) -> None:
    work, prepare = WORK[name]
    for number in range(1, calls(work, prepare) + 1):
        world = make()
        before = state(world)
        prepare(LabSession(world, "mbx1"))
        with pytest.raises(Killed):
            work(Breaking(world, "mbx1", at=number, how=Killed, after=after))
        # The next run restores what the note contains, and nothing else.
        session = LabSession(world, "mbx1")
        interfering_services.restore(session, 60)
        assert state(world) == before, f"killed at call {number}"
        assert interfering_services.read_state_file(session) is None


@pytest.mark.parametrize("after", [False, True], ids=["before its effect", "after its effect"])
def test_killed_while_stopping_the_next_run_may_also_go_on(after: bool) -> None:
    for number in range(1, calls(stop, lambda session: None) + 1):
        world = make()
        before = state(world)
        with pytest.raises(Killed):
            stop(Breaking(world, "mbx1", at=number, how=Killed, after=after))
        session = LabSession(world, "mbx1")
        stop(session)
        assert all(found[0] == "stopped" for found in state(world).values()), f"killed at call {number}"
        interfering_services.restore(session, 60)
        assert state(world) == before, f"killed at call {number}"


@pytest.mark.parametrize("how", ["denied", "control"])
def test_killed_beside_one_that_refuses_the_next_run_has_all_of_it_back(how: str) -> None:
    def refusing() -> Any:
        world = make()
        world.hosts["mbx1"].services["TrendServer"].refuses = how
        return world

    counting = Breaking(refusing(), "mbx1", at=0, how=Killed, after=False)
    stop(counting)
    for number in range(1, counting.calls + 1):
        world = refusing()
        before = state(world)
        with pytest.raises(Killed):
            stop(Breaking(world, "mbx1", at=number, how=Killed, after=True))
        session = LabSession(world, "mbx1")
        interfering_services.restore(session, 60)
        assert state(world) == before, f"killed at call {number}"
        assert interfering_services.read_state_file(session) is None


@pytest.mark.parametrize("after", [False, True], ids=["before its effect", "after its effect"])
def test_a_connection_that_breaks_at_any_call_loses_nothing(after: bool) -> None:
    for number in range(1, calls(stop, lambda session: None) + 1):
        world = make()
        before = state(world)
        session = Breaking(world, "mbx1", at=number, how=lambda: ConnectionLost("it broke"), after=after)
        try:
            stop(session)
        except HostError:
            session.reconnect()
            stop(session)
        interfering_services.restore(session, 60)
        assert state(world) == before, f"broken at call {number}"


def test_service_dependencies_are_kept_in_the_exported_estate() -> None:
    """In the estate that is made from the host, the same services stop and start together."""
    services = {"SNMP": "running", "AcmeAgent": {"state": "running", "needs": ["SNMP"]}, "AcmeUpdate": "running"}
    found = world_of({**ESTATE, "hosts": {"mbx1": {"services": services}}})
    session = LabSession(found, "mbx1")
    seen = interfering_services.observe(session, pick, protected)
    assert list(seen["running"]) == ["AcmeAgent", "SNMP"]
    assert seen["needed_by"] == {"SNMP": ["AcmeAgent"]}
    told = {
        name: {"display_name": each.display_name, "state": each.state, "start_type": each.start_type}
        for name, each in session.all_services().items()
    }
    model = machines.services(read_host_facts({"facts": {"services": told}, "interfering": seen}, "mbx1"), modern=False)
    assert model["AcmeAgent"] == services["AcmeAgent"]
    assert "AcmeUpdate" not in model
    again = LabSession(world_of({**ESTATE, "hosts": {"mbx1": {"services": model}}}), "mbx1")
    assert interfering_services.observe(again, pick, protected) == seen


@pytest.mark.parametrize(
    ("needs", "said"),
    [
        ("Nobody", "found Nobody, expected a service of the host"),
        ("Watch", "Acme would need itself; expected"),
    ],
)
def test_services_that_cannot_start_are_no_estate(needs: str, said: str) -> None:
    services = {"Acme": {"needs": [needs]}, "Watch": {"needs": ["Acme"]}}
    with pytest.raises(EstateError, match=rf"hosts\.mbx1\.services\.Acme\.needs: {said}"):
        world_of({**ESTATE, "hosts": {"mbx1": {"services": services}}})
