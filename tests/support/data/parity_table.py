# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ordinary situations that every version must survive, the topologies, and why a cell does not apply."""

from collections.abc import Callable
from dataclasses import dataclass


@dataclass(frozen=True)
class Topology:
    """Two servers of one version. Subscription Edition (``se``) stands for Exchange 2013 and later."""

    version: str
    shape: str

    def __str__(self) -> str:
        return f"{self.version}-{self.shape}"

    @property
    def is_modern(self) -> bool:
        return self.version == "se"

    @property
    def is_cluster(self) -> bool:
        return self.shape == "cluster"

    @property
    def has_front_ends(self) -> bool:
        return self.shape == "pool" and not self.is_modern


TOPOLOGIES = [
    *(Topology("se", shape) for shape in ("single", "pool", "dag")),
    *(Topology(version, shape) for version in ("2003", "2000") for shape in ("single", "pool", "cluster")),
    *(Topology("5.5", shape) for shape in ("single", "cluster")),
]

SITUATIONS = {
    1: "A database that was dismounted before is named",
    2: "A database that does not mount is not done, until it is mounted",
    3: "A service that fails after the update stops the run",
    4: "A service that dies later in the run is noticed",
    5: "A rerun does not spread a dead service",
    6: "A failed mail test stops the run",
    7: "A failed mail test holds the rerun",
    8: "A dead member stays out of its pool on a rerun",
    9: "The last working member of a pool is not taken",
    10: "A service that the update disables runs again, or the run stops",
    11: "A disabled store fails verify",
    12: "A manual service that ran runs again",
    13: "A stopped service or an offline group fails verify",
    14: "A restart that Setup asks for is done or reported",
    15: "Users are served again after exit code 1603",
    16: "No restart during another update.exe or wusa.exe",
    17: "No restart during another MSI installation",
    18: "The last lines say who has no service",
    19: "The last lines name the right node",
    20: "A rerun accepts a manual repair",
    21: "maintenance works, or refuses clearly",
    22: "reinstall works, or refuses clearly",
    23: "So do doctor, pending-restart and a closed window",
    24: "A person is asked, and a run of the timer is not",
    25: "A service that was stopped before is not blamed",
    26: "A failure in Setup's log is remembered",
    27: "A service that missed its start is started",
    28: "Each server's backups are its own, and a dead one has ended",
    29: "The scanner runs before the mail does",
    30: "A hotfix over a service pack's pending restart gets a warning",
    31: "One task does not take two nodes out",
}

_EXEMPTIONS: list[tuple[tuple[int, ...], Callable[[Topology], bool], str]] = [
    ((1, 2, 11), lambda it: it.has_front_ends, "A front-end has no users' mailboxes."),
    ((1, 2), lambda it: it.version == "5.5", "Exchange 5.5 mounts no store apart from its service."),
    ((8, 9), lambda it: it.shape != "pool", "There is no pool."),
    ((5, 7, 9), lambda it: str(it) == "2003-pool", "KB 328839 updates all front-ends of a 2003 pool together."),
    ((10, 11, 12, 27), lambda it: it.is_cluster, "The cluster starts these services, as resources: see 3 and 13."),
    ((16, 30), lambda it: it.version == "5.5", "KB 328839 has no restart after Setup of Exchange 5.5: see 14."),
    ((19,), lambda it: not it.is_cluster, "There is no virtual server."),
    ((30,), lambda it: it.is_modern, "There are no service packs."),
    ((31,), lambda it: it.shape in ("single", "pool"), "There are no nodes."),
]


def exemption(situation: int, topology: Topology) -> str:
    """Return why a cell of the table does not apply, or an empty text if it does."""
    return next((why for situations, applies, why in _EXEMPTIONS if situation in situations and applies(topology)), "")
