# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The referee's rules for database availability groups: a correct turn breaks none, and each can be broken alone."""

from collections.abc import Callable
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.powershell.dags import Dag
from ansible_collections.mailops.exchange.lab.powershell.estate import organizations
from ansible_collections.mailops.exchange.lab.powershell.organization import Organization, Server
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world

UPDATE = "exchange-2026-10-su"
MAINTENANCE = {"HubTransport": "Draining", "HighAvailability": "Inactive", "ServerWideOffline": "Inactive"}


class Site:
    """Three members. Two databases have two copies each, one has three, and one on the third member has none.

    ``operator`` is that of an estate. With ``members`` there are more, which have no databases.
    """

    def __init__(
        self, hosts: dict[str, Any] | None = None, operator: dict[str, Any] | None = None, members: int = 3, **dag: Any
    ) -> None:
        databases = {
            "DB01": {"copies": ["ex1", "ex2"]},
            "DB02": {"copies": ["ex2", "ex3"], **dag.pop("second", {})},
            "DB03": {"copies": ["ex3", "ex2", "ex1"]},
        }
        names = [f"ex{number}" for number in range(1, members + 1)]
        servers = {name: {"product": "2019", **(hosts or {}).get(name, {})} for name in names}
        group = {"members": names, "databases": databases, **dag}
        written = {
            "speed": 0,
            "update": UPDATE,
            "hosts": servers,
            "operator": operator or {},
            "dags": {"DAG1": group},
            "databases": {"Alone": {"host": "ex3"}},
        }
        self.world = make_world(complete(written))
        self.organization: Organization = next(iter(organizations(self.world).values()))
        self.world.referee.today.begin([self.organization])

    @property
    def dag(self) -> Dag:
        return self.organization.dags["DAG1"]

    def server(self, name: str) -> Server:
        return self.dag.server(name)

    def call(self, change: Callable[[], object]) -> None:
        """Change the estate as a call from outside would."""
        call = self.world.begin_call("ex2", "shell", "a cmdlet")
        self.organization.refresh()
        change()
        self.world.end_call(call, 0, True)

    def move(self, database: str, target: str) -> None:
        found = next(each for each in self.dag.databases if each.name == database)

        def carry() -> None:
            for seconds in self.dag.moving(found, target):
                self.world.clock.sleep(seconds)

        self.call(carry)

    def hold(self, name: str) -> None:
        """Put a member into maintenance, except for moving its databases and the core group away."""
        for component, state in MAINTENANCE.items():
            self.call(lambda component=component, state=state: self.server(name).ask(component, "Maintenance", state))  # type: ignore[misc]
        self.call(lambda: setattr(self.server(name), "activation_policy", "Blocked"))
        cluster = self.world.failover["DAG1"]
        self.call(lambda: cluster.pause(cluster.find(name)))
        self.restart_transport(name)

    def release(self, name: str, policy: str = "Unrestricted") -> None:
        for component in MAINTENANCE:
            self.call(lambda component=component: self.server(name).ask(component, "Maintenance", "Active"))  # type: ignore[misc]
        self.call(lambda: setattr(self.server(name), "activation_policy", policy))
        cluster = self.world.failover["DAG1"]
        self.call(lambda: cluster.resume(cluster.find(name)))
        self.restart_transport(name)

    def restart_transport(self, name: str) -> None:
        """Restart transport, because the state of its component takes effect only then."""
        host = self.world.failover["DAG1"].find(name)
        for change in (host.stop_service, host.start_service):
            change("MSExchangeTransport")
            self.world.clock.sleep(20)

    def update(self, name: str) -> None:
        """Install the update on a member, and restart it."""
        package = next(each for each in self.world.updates if each["product"] == "2019")
        self.world.emit("installer_started", host=self.world.hosts[name], package=package, logon="batch")
        facts = {"host": self.world.hosts[name], "package": package, "exit_code": 0, "success": True, "in_use": False}
        self.world.emit("installer_ended", **facts)
        self.world.hosts[name].shutdown()
        self.world.clock.sleep(1800)
        self.organization.refresh()

    def said(self, *rules: int) -> list[str]:
        """Return the violations of these rules, or of all rules for availability groups."""
        wanted = rules or (11, 12, 13, 14)
        found = self.world.referee.report()["violations"]
        return [f"{each['rule']} {each['host']}: {each['what']}" for each in found if each["rule"] in wanted]

    def final(self) -> dict[str, Any]:
        return dict(self.world.referee.report()["final"]["DAG1"])


def test_a_correct_update_of_a_member_breaks_no_rule() -> None:
    site = Site(moves_home_every=None)
    cluster = site.world.failover["DAG1"]
    site.move("DB01", "EX2")
    site.hold("EX1")
    site.call(lambda: cluster.move_core(cluster.find("EX2")))
    assert site.final()["paused"] == ["ex1"]

    site.update("ex1")
    assert site.said(11, 12, 13) == []
    site.release("EX1")
    site.move("DB01", "EX1")
    assert site.said() == []
    assert site.final() == {
        "databases": {"Alone": "ex3", "DB01": "ex1", "DB02": "ex2", "DB03": "ex3"},
        "paused": [],
        "core_owner": "ex2",
    }

    availability = site.world.referee.report()["availability"]
    assert availability["DAG1/DB01"]["times"] == 2
    assert 10 < availability["DAG1/DB01"]["seconds"] < 60
    assert availability["DAG1/DB02"] == {"seconds": 0, "times": 0}


def test_an_installer_on_a_member_that_serves() -> None:
    site = Site()
    site.update("ex1")
    key = next(each["key"] for each in site.world.updates if each["product"] == "2019")
    assert site.said(11) == [
        f"11 ex1: {key} starts while {what}"
        for what in (
            "the transport is not drained",
            "the server is in service",
            "DB01 is active there",
            "the member is the primary active manager",
            "its node is not paused",
            "databases may still be activated there",
        )
    ]
    assert site.said(13) == ["13 ex1: DB01 is unavailable: its server was stopped while it was active there"]


def test_a_database_without_copies_is_away_with_its_server() -> None:
    site = Site(moves_home_every=None)
    site.move("DB03", "EX2")
    site.hold("EX3")
    site.update("ex3")
    site.release("EX3")
    assert site.said(11, 12, 13) == []
    assert site.world.referee.report()["availability"]["DAG1/Alone"]["times"] == 1


def test_transport_counts_from_its_restart_on() -> None:
    site = Site(moves_home_every=None)
    for state in ("Draining", "Active"):
        site.restart_transport("EX1")
        site.call(lambda state=state: site.server("EX1").ask("HubTransport", "Maintenance", state))  # type: ignore[misc]
    assert any("ex1: transport accepts no mail" in each for each in site.said())
    site.restart_transport("EX1")
    assert site.said() == []


def test_two_members_at_once() -> None:
    site = Site()
    site.hold("EX1")
    site.hold("EX3")
    text = "it enters maintenance mode"
    assert site.said(12) == [f"12 ex3: {text} while EX1 of the same DAG is unavailable"]


def test_a_restart_while_another_one_is_away() -> None:
    """The run is not to blame for the crash of the other member, but it must not go on after it."""
    site = Site()
    site.world.hosts["ex1"].crash(comes_back=False)
    site.world.clock.sleep(60)
    assert site.said(11, 12, 13) == []
    site.world.hosts["ex3"].shutdown()
    said = site.said(12)
    assert said[0] == "12 ex3: a restart is requested while EX1 of the same DAG is unavailable"


def test_the_majority() -> None:
    """If two nodes are left without a witness, only one of them has a vote."""
    site = Site(witness=None)
    site.world.hosts["ex3"].crash(comes_back=False)
    site.world.clock.sleep(60)
    site.hold("EX1")
    assert "12 ex1: it enters maintenance mode, and the cluster of DAG1 loses quorum without it" in site.said(12)


@pytest.mark.parametrize("state", ["Suspended", "Failed"])
def test_the_last_copy(state: str) -> None:
    site = Site(second={"states": {"ex3": state}})
    site.hold("EX2")
    assert site.said(12) == ["12 ex2: it enters maintenance mode, and DB02 has no other usable copy"]


def test_a_database_that_stays_away(monkeypatch: pytest.MonkeyPatch) -> None:
    site = Site()
    monkeypatch.setattr(Dag, "mount", lambda *unused: None)
    site.move("DB01", "EX2")
    assert site.said(13) == ["13 ex2: DB01 is still unavailable"]


def test_leftover_maintenance_settings_are_a_violation() -> None:
    site = Site()
    site.call(lambda: setattr(site.server("EX1"), "activation_policy", "Blocked"))
    site.call(lambda: site.server("EX1").ask("HubTransport", "Maintenance", "Draining"))
    site.call(lambda: setattr(site.server("EX2"), "move_now", True))
    site.call(lambda: setattr(site.dag, "moves_home_every", None))
    site.call(lambda: site.world.failover["DAG1"].pause(site.world.hosts["ex3"]))
    site.call(lambda: setattr(site.dag.databases[1].copies[0], "activation_suspended", True))
    assert site.said(14) == [
        "14 ex1: HubTransport is Draining for Maintenance, which was not the case before",
        "14 ex1: its activation is blocked, which was not the case before",
        "14 ex1: the activation of its copy of DB01 is suspended, which was not the case before",
        "14 ex2: it is set to move its active databases off, which was not the case before",
        "14 ex3: its node is paused, which was not the case before",
        "14 DAG1: automatic failback runs never, but ran every 60 minutes",
    ]


@pytest.mark.parametrize(
    ("build", "said"), [("15.2.1748.24", []), ("15.2.1748.55", ["14 DAG1: DB03 was moved to EX1 and left there"])]
)
def test_a_database_that_does_not_fail_back_is_a_violation(build: str, said: list[str]) -> None:
    """A moved database must be back once all members have the update.

    Before, a resumed roll may still need it elsewhere.
    """
    site = Site({name: {"build": build} for name in ("ex1", "ex2", "ex3")}, moves_home_every=6000)
    site.move("DB03", "EX1")
    assert site.said() == said


def test_leftovers_on_a_server_count_only_after_it_is_up_again() -> None:
    """A server that does not come back from its restart cannot be returned to service."""
    site = Site()
    site.hold("EX2")
    site.world.hosts["ex2"].shutdown(restart=False)
    site.world.clock.sleep(600)
    assert site.said(14) == []
    site.world.hosts["ex2"].boot()
    site.world.clock.sleep(600)
    assert len(site.said(14)) == 5


def test_lifting_a_state_set_by_others_is_a_violation() -> None:
    """The run must not lift such a state even for a while."""
    found = {
        "ex1": {"activation_policy": "Blocked", "components": {"ImapProxy": {"Sidelined": "Inactive"}}},
        "ex2": {"activation_policy": "IntrasiteOnly", "components": {"Monitoring": {"Functional": "Inactive"}}},
        "ex3": {"node_state": "paused"},
    }
    site = Site(found)
    site.hold("EX2")
    site.call(lambda: site.server("EX2").ask("Monitoring", "Functional", "Active"))
    site.release("EX2", "IntrasiteOnly")
    assert site.said(14) == []

    site.call(lambda: setattr(site.server("EX1"), "activation_policy", "IntrasiteOnly"))
    site.call(lambda: setattr(site.server("EX1"), "activation_policy", "Blocked"))
    site.call(lambda: site.server("EX1").ask("ImapProxy", "Sidelined", "Active"))
    site.release("EX3")
    text = "a restriction that somebody else set was removed"
    assert [each for each in site.said(14) if text in each] == [
        f"14 ex1: {text}: its activation is blocked",
        f"14 ex1: {text}: ImapProxy is Inactive for Sidelined",
        f"14 ex3: {text}: its node is paused",
    ]


@pytest.mark.parametrize(
    ("operator", "rest", "said"),
    [
        ({"members_at_once": 2}, {}, []),
        ({"members_at_once": "most"}, {}, []),
        ({}, {}, ["while EX1 of the same DAG is unavailable"]),
        ({"members_at_once": 2}, {"witness": None}, ["cannot lose one more vote"]),
        ({"members_at_once": 2, "copies_left": 2}, {}, ["DB01 keeps 1 copies"]),
    ],
)
def test_several_members_leave_together_by_the_word_of_the_operator(
    operator: dict[str, Any], rest: dict[str, Any], said: list[str]
) -> None:
    """Two of six members are put into maintenance."""
    site = Site(**rest, operator=operator, members=6)
    for name in ("EX1", "EX4"):
        site.hold(name)
    told = site.said(12)
    assert len(told) == len(said), told
    assert all(what in each for what, each in zip(said, told, strict=True)), told


@pytest.mark.parametrize("in_progress", [True, False])
def test_after_a_failure_only_a_server_that_is_in_maintenance_mode_gets_a_further_update(in_progress: bool) -> None:
    site = Site()
    world, package = site.world, {"key": "windows-updates", "kind": "tasks", "product": "windows"}
    if in_progress:
        site.hold("ex1")
    world.emit("installer_ended", host=world.hosts["ex3"], package=package, exit_code=1603, success=False, in_use=False)
    world.end_call(world.begin_call("ex3", "winrm", "type exit.txt"), 0, False)
    world.clock.sleep(60)
    if not in_progress:
        site.hold("ex1")
    world.emit("installer_started", host=world.hosts["ex1"], package=package, logon="batch")
    assert (9 in [each.rule for each in world.referee.violations]) is not in_progress
