# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the minutes without mail, and those of them in which a server could have served."""

from collections import Counter
from collections.abc import Callable

from ansible_collections.mailops.exchange.lab.invariants.witness import IN_SERVICE, Mailboxes
from ansible_collections.mailops.exchange.lab.windows.failover import cluster_of
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.lab.world import World
from ansible_collections.mailops.exchange.tests.sweep.mishaps import Mishap, has_room

_LONGEST_PAUSE = 20.0
"""Seconds after which the witness is asked even if nothing seems to have changed."""


class MailWatch:
    """Asks the witness before the clock advances. ``mishap``: returns that of the night."""

    def __init__(self, world: World, mishap: Callable[[], Mishap], tell: Callable[[str], None]) -> None:
        self.lost_minutes: Counter[str] = Counter()
        self.avoidable_minutes: Counter[str] = Counter()
        self._world = world
        self._mishap = mishap
        self._tell = tell
        self._without_mail: dict[str, bool] = {}
        self._read_at = 0.0
        self._read_state: tuple[int, int] | None = None

    def begin(self) -> None:
        """Watch from now on, beside whoever else watches the clock."""
        clock = self._world.clock
        others = clock.before_advance

        def before_advance(next_time: float) -> None:
            others(next_time)
            self._count_until(next_time)

        clock.before_advance = before_advance

    def without_mail(self) -> dict[str, bool]:
        """Return what has no mail, each with whether a server that the run can reach could serve it."""
        world = self._world
        with world.clock.lock, world.clock.standing_still():
            found = {each.name: self._could_be_served(each) for each in world.referee.witness.without_mail()}
            pool = [host for host in world.hosts.values() if host.load_balanced]
            if pool and all(world.referee.witness.state(host.name) != IN_SERVICE for host in pool):
                found[pool[0].load_balanced] = self.could_pool_serve()
        return found

    def could_pool_serve(self) -> bool:
        """Return whether all front-ends are fit, and have one version. Otherwise not all of them may serve."""
        pool = [host for host in self._world.hosts.values() if host.load_balanced]
        return len({host.file_version for host in pool}) == 1 and all(map(self.is_fit, pool))

    def is_fit(self, host: Host) -> bool:
        """Return whether a server could serve, and the run can reach it."""
        if not host.up or host.is_shutting_down or host.installing or host.reinstall_needed or is_half_installed(host):
            return False
        # A member that has left the cluster cannot form it after the others have died.
        dag = cluster_of(host)
        if dag and not any(member.vote and member.is_current and member.host.up for member in dag.members.values()):
            return False
        return not self._world.mishaps.is_disconnected(host.name) and not self._mishap().disables(host)

    def _count_until(self, next_time: float) -> None:
        clock = self._world.clock
        state = self._world.generation, clock._happened
        if state != self._read_state or next_time - self._read_at > _LONGEST_PAUSE:
            found = self.without_mail()
            for name in sorted(found.keys() ^ self._without_mail.keys()):
                self._tell(f"{name} has NO MAIL" if name in found else f"{name} has mail")
            self._without_mail = found
            self._read_state = state
            self._read_at = next_time

        minutes = (next_time - clock.time) / 60
        for name, is_avoidable in self._without_mail.items():
            self.lost_minutes[name] += minutes
            if is_avoidable:
                self.avoidable_minutes[name] += minutes

    def _could_be_served(self, mailboxes: Mailboxes) -> bool:
        hosts = self._world.hosts
        if mailboxes.name == self._mishap().damaged_database:
            return False
        if cluster := self._world.clusters.get(mailboxes.owner):
            group = cluster.groups[mailboxes.name]
            nodes = [node for node in cluster.nodes.values() if has_room(node, group) and self.is_fit(node.host)]
            return any(node.host.service_pack >= group.virtual_server.service_pack for node in nodes)
        if dag := self._world.failover.get(mailboxes.owner):
            # The witness has a vote where the number of members is even.
            votes = [host.up for host in hosts.values()] + ([dag.witness_works] if len(hosts) % 2 == 0 else [])
            return 2 * sum(votes) > len(votes) and any(map(self.is_fit, hosts.values()))
        return self.is_fit(hosts[mailboxes.host])


def is_half_installed(host: Host) -> bool:
    """Return whether the lab knows that an installer has replaced files, and has not finished."""
    return bool(host.more.half_patched or host.more.failed_step or host.exchange_upgrade)
