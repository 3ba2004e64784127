# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for load-balanced sets: updates of members that serve users, mixed versions in a set, outages.

Mixed versions break rule 1, because no user shall meet the old and the new version in turn. Members of different
versions may serve with Exchange 2000, whose front-ends need not be updated at the same time [V, KB 328839], and with
2013 and later. Rule 17: if members are updated one after the other, none leaves while another one is out, whatever run
has taken that out.

What the run does not cause is not judged: a set that was mixed at the start, or a host that crashed. Neither is a set
without a balancer (`balancer: none`).
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from ..exchange.exchange2000 import has_update
from ..windows.balancing import NONE, BalancedSet, Member
lazy from ..windows.host import Host
lazy from ..world import World

#: Events that can change which members serve, or their versions.
WATCHED = ("rotation", "service", "up", "down", "unreachable", "installer_started", "installer_ended")

Judge = Callable[["Host", int, str], None]


@dataclass
class _Outage:
    """A period in which no member of a set served."""

    since: float
    until: float | None = None
    found: bool = False
    """The outage already existed at the start."""


@dataclass
class _Watched:
    """State of one set."""

    mixed: bool = False
    """The set has members of different versions, which was judged or was so at the start."""
    outages: list[_Outage] = field(default_factory=list)


class SetReferee:
    """Judges the load-balanced sets."""

    def __init__(self, world: World, judge: Judge) -> None:
        self._world = world
        self._judge = judge
        self._sets: dict[str, _Watched] = {}

    def begin(self) -> None:
        """Record the initial state of the sets."""
        for name, balanced in self._world.balancing.sets.items():
            outages = [] if balanced.served else [_Outage(self._world.clock.time, found=True)]
            self._sets[name] = _Watched(self._mixture(balanced) != [], outages)

    def observe(self, kind: str, facts: dict[str, Any]) -> None:
        """Judge an event."""
        host = facts.get("host")
        if kind not in WATCHED or host is None or isinstance(host, str):
            return
        member = self._world.balancing.member(host)
        if member is None or member.balanced.name not in self._sets:
            return
        if member.balancer != NONE:
            self._updating(member, kind, facts)
            self._mixed(member)
            if kind == "rotation":
                self._leaving(member)
        self._availability(member.balanced)

    def report(self) -> dict[str, Any]:
        """Return seconds and number of outages for each set."""
        now = self._world.clock.time
        return {
            name: {
                "seconds": round(sum((now if o.until is None else o.until) - o.since for o in watched.outages), 1),
                "times": sum(1 for outage in watched.outages if not outage.found),
            }
            for name, watched in self._sets.items()
        }

    # -- inside

    def _updating(self, member: Member, kind: str, facts: dict[str, Any]) -> None:
        """Judge a member that serves users during its update."""
        host = member.host
        name = member.balanced.name
        if kind == "installer_started" and (member.in_rotation or member.state == "draining"):
            how = "is in the rotation" if member.in_rotation else "still has connections"
            self._judge(host, 1, f"{facts['package']['key']} starts while the front-end {how} of the pool {name}")
        elif kind == "rotation" and member.in_rotation and host.installing and member.cause != "crash":
            self._judge(host, 1, f"the front-end joins the pool {name} while {host.installing[0]} is being installed")

    def _leaving(self, member: Member) -> None:
        """Judge a member that leaves while another one is out, if the set is updated one member after the other."""
        out = [
            other.host.name
            for other in member.balanced.members
            if other is not member and not other.in_rotation and other.cause not in ("found", "crash")
        ]
        together = any(each.host.product in ("5.5", "2003") for each in member.balanced.members)
        if out and not together and member.cause == "command" and member.state == "draining":
            what = f"it leaves the pool {member.balanced.name} while {', '.join(out)} is out of it"
            self._judge(member.host, 17, what)

    def _mixed(self, member: Member) -> None:
        """Judge a set whose members serve users with different versions. It is reported once."""
        watched = self._sets[member.balanced.name]
        mixture = self._mixture(member.balanced)
        if mixture and not watched.mixed and member.cause != "crash":
            what = f"{' and '.join(mixture)} of the pool {member.balanced.name} serve users with different versions"
            self._judge(member.host, 1, what)
        watched.mixed = bool(mixture)

    def _mixture(self, balanced: BalancedSet) -> list[str]:
        """Return one serving host of each version, or an empty list if all have the same version."""
        if any(member.host.product not in ("5.5", "2003") for member in balanced.members):
            return []
        levels: dict[tuple[bool, ...], str] = {}
        for member in balanced.members:
            if member.in_rotation:
                has = tuple(has_update(member.host, package) for package in self._world.updates)
                levels.setdefault(has, member.host.name)
        return sorted(levels.values()) if len(levels) > 1 else []

    def _availability(self, balanced: BalancedSet) -> None:
        outages = self._sets[balanced.name].outages
        down = bool(outages) and outages[-1].until is None
        if down and balanced.served:
            outages[-1].until = self._world.clock.time
        elif not down and not balanced.served:
            outages.append(_Outage(self._world.clock.time))
