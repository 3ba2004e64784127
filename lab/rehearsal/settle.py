# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let a world come to rest: finish everything that is in progress, and start nothing new."""

from ..world import World

#: Simulated seconds after which a world counts as at rest even if something is in progress, such as a hanging program.
LONGEST = 4 * 3600.0
PENDING = ("start_pending", "stop_pending", "continue_pending", "pause_pending")


def settle(world: World) -> bool:
    """Let time jump until nothing is in progress any more, and return whether that succeeded."""
    clock = world.clock
    with clock.lock:
        clock.now()
        clock.speed = clock.pace = 0.0
        return clock.wait_until(lambda: at_rest(world), LONGEST)


def at_rest(world: World) -> bool:
    """Return whether no host boots or installs, and no service or cluster resource changes its state."""
    for host in world.hosts.values():
        life = host._life
        if host.installing or (life is not None and not life.done):
            return False
        if any(service.state in PENDING for service in host.services.values()):
            return False
    for cluster in world.clusters.values():
        if any("pending" in resource.state for resource in cluster.resources.values()):
            return False
        if any(node.state == "joining" for node in cluster.nodes.values()):
            return False
    return True
