# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A small world with database availability groups. It carries out steps by its own rules, not by the planner's."""

import copy
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.update_keys import update_keys
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.updates import with_required
from ansible_collections.mailops.exchange.tests.support.data.dag_facts import plain
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan

KNOWN = load()
UPDATES = with_required(KNOWN, update_keys("exchange-2026-10-su", KNOWN))
OLD = "15.2.1748.24"
NEW = "15.2.1748.55"


class DagWorld:
    """Servers with Exchange 2019, and groups in the form of ``dag_info``. The member EX1 is the host ex1."""

    def __init__(self) -> None:
        self.hosts: dict[str, dict[str, Any]] = {}
        self.dags: dict[str, dict[str, Any]] = {}
        self.found: dict[str, dict[str, str]] = {}
        self.moves = 0
        self.at_once = 1
        self.kept: dict[str, dict[str, Any]] = {}

    def server(self, name: str, *, updated: bool = False) -> None:
        exchange = {
            "installed": True,
            "computer_name": name.upper(),
            "domain": "contoso.example",
            "product": "2019",
            "service_pack": 0,
            "build": NEW if updated else OLD,
            "hotfixes": [],
            "os": {"name": "server2022", "service_pack": 0},
            "clustered": False,
        }
        found = {"exchange": exchange, "packages": {}, "installations": {}, "note": None, "dag_note": None}
        self.hosts[name] = {**found, "maintenance": None}

    def dag(self, name: str, found: dict[str, Any], *, updated: int = 0) -> None:
        """Add a group whose members are hosts of the run. The first ``updated`` members have the update."""
        self.dags[name] = found
        self.found[name] = {each: database["active"] for each, database in found["databases"].items()}
        for number, member in enumerate(found["members"]):
            self.server(member.lower(), updated=number < updated)

    def estate(self) -> dict[str, Any]:
        return copy.deepcopy({"hosts": self.hosts, "directory": None, "dags": self.dags})

    def plan(self, **options: Any) -> dict[str, Any]:
        return make_plan(self.estate(), UPDATES, options)

    def active(self) -> dict[str, str]:
        """Return the server on which each database is active."""
        return {
            f"{dag}/{name}": each["active"]
            for dag, found in self.dags.items()
            for name, each in found["databases"].items()
        }

    def do(self, step: dict[str, Any]) -> None:
        """Carry out a step. A forbidden step fails an assertion."""
        getattr(self, f"_do_{step['step']}")(step)

    def _member(self, step: dict[str, Any]) -> dict[str, Any] | None:
        dag = self.dags.get(step["cluster"])
        return dag["members"][step["host"].upper()] if dag else None

    def _do_note_databases(self, step: dict[str, Any]) -> None:
        assert self.hosts[step["host"]]["dag_note"] is None
        self.hosts[step["host"]]["dag_note"] = {"dag": step["object"], **step["after"]}

    def _do_remove_databases_note(self, step: dict[str, Any]) -> None:
        assert self.hosts[step["host"]]["dag_note"]
        self.hosts[step["host"]]["dag_note"] = None

    def _do_move_database(self, step: dict[str, Any]) -> None:
        dag = self.dags[step["cluster"]]
        database, goal = dag["databases"][step["object"]], step["node"]
        assert database["active"] == step["before"]["active"] != goal
        member = dag["members"][goal]
        assert not member["held"]
        assert member["node"] == "up"
        assert member["policy"] != "Blocked" or self.found[step["cluster"]][step["object"]] == goal
        assert database["copies"][goal]["status"] == "Healthy"
        there = sum(each["active"] == goal for each in dag["databases"].values())
        assert all(most is None or there < most for most in (member["max_active"], member["max_preferred"]))
        database["copies"][database["active"]]["status"] = "Healthy"
        database["copies"][goal]["status"], database["active"] = "Mounted", goal
        self.moves += 1

    _do_move_database_home = _do_move_database

    def _do_begin_maintenance(self, step: dict[str, Any]) -> None:
        name, member = step["host"].upper(), self._member(step)
        self.hosts[step["host"]]["maintenance"] = {"offline": True, "policy": member and member["policy"]}
        self._check_witness(name)
        if member is None:
            return

        dag = self.dags[step["cluster"]]
        for database in dag["databases"].values():
            others = {
                other: each
                for other, each in database["copies"].items()
                if other != name and not dag["members"][other]["held"]
            }
            assert database["active"] != name or len(database["copies"]) == 1
            assert len(database["copies"]) == 1 or any(
                each["status"] in ("Healthy", "Mounted") for each in others.values()
            )

        out = [other for other, each in dag["members"].items() if other == name or each["held"]]
        assert len(out) <= self.at_once
        votes = len(dag["members"]) + (dag["witness"] is not None and len(dag["members"]) % 2 == 0)
        assert len(out) == 1 or 2 * (votes - len(out) - 1) > votes

        self.kept[name] = copy.deepcopy(member)
        member.update(held={"HubTransport": "Inactive"}, policy="Blocked", node="paused")

    def _check_witness(self, name: str) -> None:
        """Check that no witness server is updated while a member of its group is out of service."""
        for dag in self.dags.values():
            assert dag["witness"] != name or not [each for each in dag["members"].values() if each["held"]]

    def _do_install_update(self, step: dict[str, Any]) -> None:
        assert self.hosts[step["host"]]["maintenance"]["offline"]
        self._check_witness(step["host"].upper())
        self.hosts[step["host"]]["exchange"]["build"] = NEW

    def _do_restart_host(self, step: dict[str, Any]) -> None:
        assert self.hosts[step["host"]]["maintenance"]["offline"]

    def _do_verify_host(self, step: dict[str, Any]) -> None:
        assert self.hosts[step["host"]]["exchange"]["build"] == NEW

    def _do_end_maintenance(self, step: dict[str, Any]) -> None:
        member = self._member(step)
        self.hosts[step["host"]]["maintenance"] = None
        if member is not None:
            member.update(self.kept.pop(step["host"].upper()))


def two_groups() -> DagWorld:
    """Return two groups: ex1 to ex3, and ex4 to ex6. Each has one database, which is active on EX1 and EX4."""
    world = DagWorld()
    for name, number in (("DAG1", 0), ("DAG2", 3)):
        found = plain(3, {"DB01": "123"}, witness="FS1")
        rename = {f"EX{each}": f"EX{each + number}" for each in (1, 2, 3)}
        found["members"] = {rename[each]: member for each, member in found["members"].items()}
        one = found["databases"]["DB01"]
        one["copies"] = {rename[each]: copy for each, copy in one["copies"].items()}
        one["active"] = rename[one["active"]]
        world.dag(name, found)
    return world
