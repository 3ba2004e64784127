# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create random estates of Exchange 2016 and later: single servers, availability groups, the edge, legacy servers."""

import copy
import random
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from ansible_collections.mailops.exchange.tests.support.estates.random_up_to_2003 import Case, Written

UPDATE = "exchange-2026-10-su"
#: Products with the builds on which the release can be installed, and the builds afterwards.
LEVELS = (
    ("2016", "15.1.2507.6", "15.1.2507.77"),
    ("2019", "15.2.1544.4", "15.2.1544.50"),
    ("2019", "15.2.1748.10", "15.2.1748.55"),
    ("2019", "15.2.1748.24", "15.2.1748.55"),
    ("se", "15.2.2562.17", "15.2.2562.56"),
)
#: Most sites have groups of two or three members. Each further member adds the time of a turn.
SIZES = (2, 2, 3, 3, 3, 4, 5, 8)


class _Today:
    """Creates the parts of an estate."""

    def __init__(self, draw: random.Random) -> None:
        self.draw = draw
        self.hosts: dict[str, Any] = {}
        self.dags: dict[str, Any] = {}
        self.databases: dict[str, Any] = {}
        #: Whether some databases have a copy that cannot be activated.
        self.special = False

    def maybe(self, chance: float) -> bool:
        return self.draw.random() < chance

    def server(self, name: str, level: tuple[str, str, str]) -> dict[str, Any]:
        """Add a Mailbox server with random settings."""
        product, build, new = level
        found: dict[str, Any] = {"product": product, "build": new if self.maybe(0.12) else build}
        if self.maybe(0.3):
            found["setup"] = {"exit_code": self.draw.choice([0, 3010]), "minutes": self.draw.choice([5, 20, 45])}
        if self.maybe(0.2):
            found["start_types"] = {"MSExchangePop3": "automatic"}
        if self.maybe(0.1):
            found["components"] = {"ActiveSyncProxy": {"Sidelined": "Inactive"}}
        self.hosts[name] = found
        return found

    def group(self, name: str, size: int, prefix: str) -> None:
        """Add a database availability group with its databases."""
        draw, level = self.draw, self.draw.choice(LEVELS)
        members = [f"{prefix}{number}" for number in range(1, size + 1)]
        for member in members:
            found = self.server(member, level)
            if self.maybe(0.06):
                found["activation_policy"] = draw.choice(["Blocked", "IntrasiteOnly"])
            if size > 3 and self.maybe(0.2):
                found["site"] = "Rome"

        databases: dict[str, Any] = {}
        away = False
        for number in range(1, draw.randint(1, size + 3) + 1):
            copies = draw.sample(members, min(size, draw.choice([2, 2, 3, 3, 4])))
            database: dict[str, Any] = {"copies": copies}
            if self.maybe(0.2):
                database["active"] = draw.choice(copies)
                # The group could move such a database home at any moment, also between check mode and the run.
                away |= database["active"] != copies[0]
            others = [member for member in copies if member != database.get("active", copies[0])]
            if len(copies) > 2 and self.maybe(0.15):
                self._special(database, draw.choice(others))
            databases[f"{name}-{number:02}"] = database

        group: dict[str, Any] = {"members": members, "databases": databases}
        if self.maybe(0.2):
            group["core"] = draw.choice(members)
        if away or self.maybe(0.2):
            group["moves_home_every"] = None if away else draw.choice([None, 120])

        if size % 2 and self.maybe(0.2):
            group["witness"] = None
        self.dags[name] = group
        if self.maybe(0.15):
            self.databases[f"{name} Archive"] = {"host": draw.choice(members)}

    def _special(self, database: dict[str, Any], member: str) -> None:
        """Suspend a copy, block its activation, or let it lag."""
        self.special = True
        kind = self.draw.choice(["states", "activation_suspended", "lag_hours"])
        if kind == "states":
            database[kind] = {member: self.draw.choice(["Suspended", "Failed"])}
        else:
            database[kind] = [member] if kind == "activation_suspended" else {member: 24}

    def somebody(self) -> None:
        """Put a server of a group into maintenance, as another administrator may have done."""
        name = self.draw.choice(sorted(self.dags))
        member = self.draw.choice(self.dags[name]["members"])
        self.hosts[member]["components"] = {"HubTransport": {"Maintenance": "Draining"}}
        if self.maybe(0.5):
            self.hosts[member]["node_state"] = "paused"


def case(seed: int) -> Case:
    """Return the case with this number."""
    draw = random.Random(seed)
    made = _Today(draw)
    shape = draw.choice(["single", "group", "group", "group", "groups", "all", "older"])
    if shape != "group":
        for number in range(1, draw.randint(1, 2) + 1):
            made.server(f"mbx{number}", draw.choice(LEVELS))

    if shape == "groups":
        made.group("DAG1", draw.randint(2, 3), "a")
        made.group("DAG2", 2, "b")
    elif shape != "single":
        made.group("DAG1", draw.choice(SIZES), "ex")

    if made.dags and made.maybe(0.08):
        made.somebody()
    written: Written = {"update": UPDATE, "hosts": made.hosts}
    if shape == "older":
        made.hosts["old1"] = {"product": "2003", "service_pack": 1}
        written["update"] = [UPDATE, "exchange2003-sp2"]

    if made.dags:
        written["dags"] = made.dags
    if made.databases:
        written["databases"] = made.databases

    extra: dict[str, Any] = {}
    if made.databases:
        # Users of these databases are without mail during the update of their server, which an operator has to allow.
        extra["mailops_exchange_copies_left"] = 0
    elif made.special and made.maybe(0.7):
        # By default two of three copies must stay, but only one of the others can be activated.
        extra["mailops_exchange_copies_left"] = 1

    if made.maybe(0.25):
        extra["mailops_exchange_databases_home"] = "found"
    cut = _cut(draw, made)
    written |= sites(seed, made.hosts)
    made.hosts |= edge(seed)
    return Case(seed, written, extra, cut)


def sites(seed: int, hosts: dict[str, Any]) -> Written:
    """Put some pairs of single servers into two sites that may be updated at once. The rest is unchanged."""
    draw = random.Random(f"sites {seed}")
    pair = ["mbx1", "mbx2"]
    if not hosts.keys() >= {*pair} or draw.random() < 0.3:
        return {}
    for name, site in zip(pair, ("Milan", "Rome"), strict=True):
        hosts[name] |= {"site": site, "internet_facing": draw.random() < 0.2}
    found: Written = {"operator": {"sites_at_once": draw.choice([2, "most"])}}
    if draw.random() < 0.2:
        found["hub_sites"] = ["Milan", "Rome"]
    if draw.random() < 0.2:
        found["send_connectors"] = {"Internet": pair}
    return found


def edge(seed: int) -> dict[str, Any]:
    """Return Edge Transport servers for some estates. They have their own random source, so the rest is unchanged."""
    draw = random.Random(f"edge {seed}")
    found: dict[str, Any] = {}
    for number in range(1, draw.choice([0, 0, 0, 1, 2]) + 1):
        product, build = draw.choice(LEVELS)[:2]
        found[f"edge{number}"] = {
            **{"product": product, "build": build, "role": "edge", "subscribed": draw.random() < 0.5},
            **{"queue_minutes": draw.choice([0, 2, 20, None]), "setup": {"exit_code": draw.choice([0, 3010])}},
        }
    return found


def _cut(draw: random.Random, made: _Today) -> dict[str, Any] | None:
    """Return how the first run is interrupted."""
    kind = draw.choice(["none", "none", "kill", "kill", "fault"])
    if kind == "none":
        return None
    if kind == "kill":
        return {"kill": draw.randint(1, 60 + 110 * len(made.hosts))}
    host = draw.choice(sorted(made.hosts))
    choices: list[dict[str, Any]] = [
        {"host": host, "on": "install", "do": draw.choice(["services_disabled", "exit"]), "code": 1603},
        {"host": host, "on": "install", "do": "crash"},
        {"host": host, "on": f"shell call {draw.randint(1, 25)}", "do": draw.choice(["drop", "refuse"])},
        {"host": host, "on": "start MSExchangeTransport", "do": "fail"},
        {"lost": draw.randint(1, 120), "host": host, "do": draw.choice(["drop", "refuse"])},
    ]
    if made.dags:
        name = draw.choice(sorted(made.dags))
        database = draw.choice(sorted(made.dags[name]["databases"]))
        choices += 2 * [{"dag": name, "on": f"move {database}", "do": draw.choice(["fail", "suppressed"])}]
    return {"fault": draw.choice(choices)}


def smaller(found: Case) -> Iterator[Case]:
    """Yield the same case without a group, a database, a server, or a special setting."""
    for name in found.written.get("dags", {}):
        less = copy.deepcopy(found.written)
        members = less["dags"].pop(name)["members"]
        less["databases"] = {
            key: each for key, each in less.get("databases", {}).items() if each["host"] not in members
        }
        less["hosts"] = {key: host for key, host in less["hosts"].items() if key not in members}
        if less["hosts"] and not _named(found, [name, *members]):
            yield replace(found, written=less)
        for database in found.written["dags"][name]["databases"]:
            if len(found.written["dags"][name]["databases"]) > 1 and not _named(found, [database]):
                less = copy.deepcopy(found.written)
                del less["dags"][name]["databases"][database]
                yield replace(found, written=less)

    members = [member for dag in found.written.get("dags", {}).values() for member in dag["members"]]
    for name, host in found.written["hosts"].items():
        if name not in members and len(found.written["hosts"]) > 1 and not _named(found, [name]):
            less = copy.deepcopy(found.written)
            del less["hosts"][name]
            less.pop("send_connectors", None)
            yield replace(found, written=less)
        for key in ("setup", "start_types", "components", "activation_policy", "site"):
            if key in host:
                less = copy.deepcopy(found.written)
                del less["hosts"][name][key]
                yield replace(found, written=less)


def _named(found: Case, names: list[str]) -> bool:
    """Return whether the fault concerns one of these names."""
    words = {word for value in (found.cut or {}).get("fault", {}).values() for word in str(value).split()}
    return bool(words & set(names))
