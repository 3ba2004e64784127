# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The servers of a year: what befalls them, and how they really are."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.exchange.update_client import UPDATE_SOURCES
from ansible_collections.mailops.exchange.lab.invariants.restrictions import restrictions
from ansible_collections.mailops.exchange.lab.rehearsal.settle import settle
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.manual_commands import end_maintenance_commands
from ansible_collections.mailops.exchange.tests.support.estates.new_update import OLD
from ansible_collections.mailops.exchange.tests.support.faults import administrator
from ansible_collections.mailops.exchange.tests.year.months import MEMBERS, MONTHS, SERVERS, SINGLE, Mishap, Month

DAY = 86400.0
HOMES = {"DB01": "ex1", "DB02": "ex2"}


@dataclass(frozen=True)
class SecurityUpdate:
    """The security update of a month. No catalogue knows it."""

    month: int

    @property
    def kb(self) -> str:
        return f"KB59999{self.month:02}"

    @property
    def build(self) -> str:
        return f"{OLD.rpartition('.')[0]}.{200 + self.month}"

    @property
    def file(self) -> str:
        return f"ExchangeSubscriptionEdition-{self.kb}-x64-en.exe"


SECURITY_UPDATES = {each.kb: each for each in map(SecurityUpdate, range(1, MONTHS + 1))}


@dataclass(frozen=True)
class Truth:
    """How the servers are, by the lab's own state. Each mapping has only the servers that it applies to."""

    missing: dict[str, list[str]]
    out_of_service: dict[str, list[str]]
    restart_pending: list[str]
    by_others: set[str]
    """Those of the servers that are out of service for which no run is to blame."""


def estate() -> dict[str, Any]:
    """Return a DAG of two and a standalone server, which has a mail scanner."""
    server = {"product": "se", "build": OLD, "windows_updates": [], "certificate_ends": 3 * 8760}
    packages = {
        f"exchangese-rtm-{kb.lower()}": {"product": "se", "build": each.build, "hotfix": kb, "file": each.file}
        for kb, each in SECURITY_UPDATES.items()
    }
    databases = {name: {"copies": [home, *({*MEMBERS} - {home})]} for name, home in HOMES.items()}
    return complete(
        {
            **{"speed": 0, "weather": "calm", "logon": "typed", "packages": packages},
            "update": [next(iter(packages)), "windows-updates"],
            "hosts": {
                **{name: {**server} for name in MEMBERS},
                SINGLE: {**server, "services": {"ScanMail_Master": "running"}},
            },
            "databases": {"DB03": {"host": SINGLE}},
            "dags": {"DAG1": {"members": [*MEMBERS], "witness": "fs1", "databases": databases}},
        }
    )


class Servers:
    """The lab of a year. Only one of the year's thread and a playbook acts at a time, except in the lab's events."""

    def __init__(self, lab: Lab) -> None:
        self.lab, self.world = lab, lab.world
        self._released: dict[str, list[str]] = {name: [] for name in SERVERS}
        self._newest: SecurityUpdate | None = None
        self._unapproved: list[Callable[[], None]] = []
        self._by_hand: dict[str, frozenset[str]] = {}
        self._watcher: Callable[[str, dict[str, Any]], None] | None = None
        self.broken: set[str] = set()
        self._failing: set[str] = set()
        self.world.observers.append(self._observe)
        self._back_up()

    @property
    def now(self) -> float:
        return self.world.clock.time

    @property
    def today(self) -> datetime:
        return datetime.fromtimestamp(self.now, UTC)

    def wait_until(self, moment: float) -> None:
        self.world.clock.sleep(max(0, moment - self.now))

    def _observe(self, kind: str, facts: dict[str, Any]) -> None:
        if kind == "installer_started" and "build" in facts["package"] and facts["host"].name in self._failing:
            self._failing.remove(facts["host"].name)
            self.world.faults.load([{"host": facts["host"].name, "on": "install", "do": "exit", "code": 1603}])
        if self._watcher:
            self._watcher(kind, facts)

    def _back_up(self) -> None:
        """Back up every machine, now and each day."""
        for host in self.world.machines.values():
            self.world.backups.take(host)
        self.world.clock.at(self.now + DAY / 2, self._back_up, awaited=False)

    # -- Patch Tuesday

    def end_mishaps(self) -> None:
        """Let the mishaps of the last month end."""
        with self.world.clock.lock:
            self.world.faults.faults.clear()
            self._watcher, self._failing = None, set()
            while self.broken:
                self.world.hosts[self.broken.pop()].boot()
            for name in [*self._by_hand]:
                self.type_commands(name, end_maintenance_commands(name.upper(), member=name in MEMBERS))
            while self._unapproved:
                self._unapproved.pop()()
        settle(self.world)

    def release(self, number: int, month: Month) -> None:
        """Release the updates of a month."""
        self._newest = SecurityUpdate(number) if month.security else self._newest
        with self.world.clock.lock:
            for name in SERVERS:
                self._release(name, number, month)

    def _release(self, name: str, number: int, month: Month) -> None:
        host = self.world.hosts[name]
        own = {each.kind: each.number for each in month.mishaps if each.server == name}
        host.setup |= {"exit_code": month.exit_code, "exit_code_lost": month.exit_code == 1641}
        kb, offers = f"KB99{number:02}001", []
        if name in month.windows:
            offers.append({"kb": kb, "fails": own.get("update_fails", 0)})
        match own.get("second_restart"):
            case 0:
                offers[0]["passes"] = 2
            case 1:
                offers.append({"kb": f"KB99{number:02}002", "after": kb})
            case 2:
                self.world.faults.load([{"host": name, "on": "restart", "do": "again", "minutes": 3}])
        self._released[name] += [each["kb"] for each in offers]
        offers = [{**each, "title": f"Security Update For Windows Server ({each['kb']})"} for each in offers]
        if month.security:
            update = SecurityUpdate(number)
            title = f"Security Update For Exchange Server Subscription Edition ({update.kb})"
            offers.append({"kb": update.kb, "title": title, "build": update.build})
        self._failing |= {name} if "installer_fails" in own else set()

        def approve() -> None:
            host.registry.delete(*UPDATE_SOURCES["wsus"][:2]) if "not_approved" in own else None
            for each in offers:
                host.more.update_client.offer(**each)

        if "not_approved" in own:
            host.registry.set(*UPDATE_SOURCES["wsus"])
            self._unapproved.append(approve)
        else:
            approve()

    # -- mishaps

    def break_down(self, name: str) -> None:
        """Let a member fail until next month, unless its partner is out of service: that would be a disaster."""
        if not self._partner_is_out(name):
            with self.world.clock.lock:
                self.world.hosts[name].crash(comes_back=False)
            self.broken.add(name)
            settle(self.world)

    def _partner_is_out(self, name: str) -> bool:
        return name in MEMBERS and bool(self.truth().out_of_service.keys() & {*MEMBERS} - {name})

    def begin_maintenance(self, name: str) -> None:
        """Put a server into maintenance mode as a careful colleague does, who forgets it for a month."""
        if name in self.truth().out_of_service or self._partner_is_out(name):
            return
        host, server = self.world.hosts[name], administrator.server(self, name)
        organization = administrator.organization(self)
        with self.world.clock.lock:
            before = restrictions(organization, server, host)
            if name in MEMBERS:
                server.activation_policy = "Blocked"
                self.world.failover["DAG1"].pause(host, drain=True)
                organization.begin(organization.dags["DAG1"].leaving(server.name, "failover"))
            for component in ("HubTransport", "ServerWideOffline"):
                server.ask(component, "Maintenance", "Inactive")
            self._by_hand[name] = restrictions(organization, server, host) - before
            for restriction in self._by_hand[name]:
                self.world.emit("set_by_others", host=host, restriction=restriction)
        self.wait_until(self.now + 600)

    def run_backup(self, mishap: Mishap, start: float) -> None:
        """Let a backup run from shortly before the start of ``apply``."""
        settings = self.world.estate["hosts"][mishap.server].setdefault("backups", {})
        self.world.clock.at(start - 600, lambda: settings.update(running=True), awaited=False)
        self.world.clock.at(start + 60 * mishap.number, lambda: settings.update(running=False))

    def at_call(self, mishap: Mishap, window: float, strike: Callable[[], None]) -> None:
        """Strike once in this month's window, so many calls to a server after one of its moments."""
        host, calls = self.world.hosts[mishap.server], 0 if mishap.moment == "start" else -1

        def watch(kind: str, facts: dict[str, Any]) -> None:
            nonlocal calls
            if not window <= self.now < window + DAY / 3:
                return
            own_call = kind == "call" and facts["host"] == host.name
            if calls >= 0:
                calls += own_call
            elif mishap.moment == "maintenance":
                calls = 0 if own_call and facts["changes"] and self._restrictions(host.name) else -1
            elif kind == mishap.moment and facts["host"] is host:
                calls = 0
            if calls >= mishap.number:
                self._watcher = None
                strike()

        self._watcher = watch

    # -- the operator's work

    def type_commands(self, name: str, lines: list[str]) -> None:
        """Carry out commands on a server, once it is up and no installer runs."""
        settle(self.world)
        with self.world.clock.lock:
            for restriction in self._by_hand.pop(name, ()):
                self.world.emit("lifted_by_others", host=self.world.hosts[name], restriction=restriction)
            administrator.type_commands(self, name, lines)
            self.world.changed()

    # -- how they are

    def _restrictions(self, name: str) -> frozenset[str]:
        server = administrator.server(self, name)
        return restrictions(administrator.organization(self), server, self.world.hosts[name])

    def truth(self) -> Truth:
        """Return how the servers are now."""
        missing, out = {}, {}
        with self.world.clock.lock:
            for name, host in self.world.hosts.items():
                lacks = [kb for kb in self._released[name] if kb not in host.more.update_client.installed]
                if self._newest and host.exchange_build != self._newest.build:
                    lacks.append(self._newest.kb)
                missing |= {name: lacks} if lacks else {}
                why = sorted(self._restrictions(name)) if host.up else ["it is down"]
                out |= {name: why} if why else {}
            pending = [name for name, host in self.world.hosts.items() if host.pending_restart]
            return Truth(missing, out, pending, {*self.broken, *self._by_hand})

    def violations(self) -> list[str]:
        """Return the rules that the referee has seen broken so far, and errors of the lab itself."""
        broken = [f"{each.host}: rule {each.rule}: {each.what}" for each in self.world.referee.violations]
        return [*broken, *self.lab.trouble, *self.world.journal.problems]

    def differences(self) -> list[str]:
        """Return what is not as it was found."""
        settle(self.world)
        report = self.world.referee.report()
        places = report["final"]["DAG1"]["databases"]
        return [
            *(f"{each['host']}: {each['what']}" for each in report["violations"]),
            *administrator.unavailable(self),
            *administrator.left_behind(self),
            *(f"{name} is active on {places[name]}" for name, home in HOMES.items() if places[name] != home),
        ]
