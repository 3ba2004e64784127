# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The progress of runs on a server, which decides the remaining steps. ``server_state`` says who holds the server."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from ..formats.cluster import GroupFacts
from ..formats.host import HostFacts, Rotation
from ..formats.states import OUT_OF_POOL, STARTED_PHASES, JobPhase
from .procedures import PROCEDURES

SETUP_AT_WORK: Final = "setup_at_work"
"""Key of the data of a server on which an installer works, and which reports little else (``words``, ``computer``)."""
BEGUN_PHASES: frozenset[JobPhase] = frozenset({"armed", "running", "finished"})
"""Phases of an installation that an earlier run has started. Its requirements were checked at that time."""
IN_PROGRESS_PHASES: frozenset[JobPhase] = BEGUN_PHASES | {"interrupted"}
"""Phases of an installation that this collection has started."""
_KEYS_WITH_SERVICES = (
    *(procedure.facts_key for procedure in PROCEDURES.values() if procedure.facts_key),
    "interfering",
)
"""Parts of the data of a server in which a run has saved the services that it stopped there."""


@dataclass(frozen=True)
class SavedProgress:
    """The work that runs have begun on a server, and have not finished.

    A server enters maintenance mode in stages, and each one includes those before it:

    1. ``in_maintenance``: its state is saved. It may still serve as before.
    2. ``refuses_mail``: its transport is draining. From here on it counts as ``out_of_service``.
    3. ``offline``: its components are inactive, so that an update may be installed.
    """

    in_maintenance: bool = False
    """True if a run has begun a maintenance of the server and has not ended it."""
    offline: bool = False
    """True if that maintenance has begun completely. Until then, the server only accepts no more mail."""
    refuses_mail: bool = False
    """True if that maintenance keeps it from accepting mail, whether or not it is offline, too."""
    partly_returned: bool = False
    """True if it serves users again, although that maintenance has not ended. To take it out again is a new outage."""
    is_outside_cluster: bool = False
    """True if a DAG member serves clients again, but the run could not bring it back into its cluster."""
    was_paused: bool = False
    """True if its cluster node was paused before the maintenance."""
    out_of_service: bool = False
    """True if a run keeps the server in maintenance mode, out of its DAG, or out of its load-balanced pool."""
    since: float | None = None
    """Beginning of the maintenance (epoch seconds), or None if that is unknown."""
    policy: str | None = None
    """Activation policy that a member of a DAG had before the maintenance."""
    installing: bool = False
    """True if an installation was started and is not completed.

    One with a reported failure is completed. The next attempt is a new one, with all its requirements.
    """
    installer_started: bool = False
    """True if its installer itself has started, so that the server may be partly updated."""
    restart_pending: bool = False
    """True if an installer has asked for a restart, or Windows does while the server is in maintenance mode."""
    stopped_services: bool = False
    """True if a run has stopped services and not started them again."""
    begun: bool = False
    """True if a run has left anything to finish or to restore on the server, or in its cluster of Exchange 2003.

    False for a server that is in service again (``facts/leftovers.py``), as its next update is a new one.
    """
    begun_here_or_in_dag: bool = False
    """True if ``begun`` is, or a run has begun with its DAG. Maybe it has changed nothing on this member."""

    @property
    def unfinished(self) -> bool:
        """True if a run has to finish what an earlier one has begun on the server itself."""
        return self.begun and (self.in_maintenance or self.installing)


def facts_with_stopped_services(facts: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    """Return the parts of a server's facts in which a run has saved the services that it stopped there."""
    return [facts.get(name) or {} for name in _KEYS_WITH_SERVICES]


def is_in_maintenance(facts: Mapping[str, object]) -> bool:
    """Return ``SavedProgress.in_maintenance`` alone, for which a part of the facts is enough."""
    return bool(facts.get("maintenance"))


def saved_progress(facts: HostFacts) -> SavedProgress:
    """Return the progress on a server. ``facts``: the data that ``host_info`` returns for it."""
    maintenance = facts.get("maintenance") or {}
    installations = facts["installations"].values()
    # A call alone changes nothing, so a scanner that happens to be stopped does not make the server an interrupted one.
    parts = [part for part in facts_with_stopped_services(facts) if not part.get("is_of_unanswered_call")]
    stopped_services = any(part.get("note") or part.get("optimizer") for part in parts)

    is_back_in_service = bool(facts.get("in_service"))
    phases = set()
    if not is_back_in_service:
        phases = {installation.get("phase") for installation in installations if not installation.get("reported")}
    installing = not phases.isdisjoint(IN_PROGRESS_PHASES)
    begun = not is_back_in_service and bool(maintenance or installing or stopped_services or facts["note"])

    unfinished_work = facts.get("unfinished_work")
    installer_wants_restart = any(installation.get("restart_pending") for installation in installations)
    windows_wants_restart = bool(unfinished_work and unfinished_work["restart_pending"])

    partly_returned = bool(maintenance.get("partly_returned"))
    is_offline = bool(maintenance.get("offline"))
    # "leaving" refers to the service: the server is entering maintenance mode.
    is_draining = bool(maintenance.get("leaving"))
    refuses_mail = is_offline or is_draining
    installer_started = "running" in phases if partly_returned else not phases.isdisjoint(STARTED_PHASES)
    is_outside_cluster = bool(maintenance.get("apart"))

    return SavedProgress(
        in_maintenance=is_in_maintenance(facts),
        offline=is_offline,
        refuses_mail=refuses_mail,
        is_outside_cluster=is_outside_cluster,
        was_paused=bool(maintenance.get("was_paused")),
        out_of_service=refuses_mail or is_outside_cluster or is_held_out(facts["rotation"] or {}),
        partly_returned=partly_returned,
        since=maintenance.get("since"),
        policy=maintenance.get("policy"),
        installing=installing,
        installer_started=installer_started,
        restart_pending=installer_wants_restart or windows_wants_restart,
        stopped_services=stopped_services,
        begun=begun,
        begun_here_or_in_dag=begun or bool(facts["dag_note"]),
    )


def policy_before_block(facts: HostFacts) -> str | None:
    """Return the own activation policy of a member that a run has blocked, however long ago."""
    saved = facts["dag_note"]
    return (saved and saved.get("policy")) or facts.get("policy_before_block")


def is_held_out(rotation: Rotation) -> bool:
    """Return whether a run keeps a front-end out of its load-balanced pool."""
    return bool(rotation.get("held")) and rotation["state"] in OUT_OF_POOL


def is_drained_by_run(facts: HostFacts) -> bool:
    """Return whether a run has taken a server out of its pool. With custom tasks, only that run's lock shows it."""
    rotation = facts["rotation"] or {}
    if rotation.get("method") == "hook":
        return rotation["state"] in OUT_OF_POOL and bool(facts.get("at_work"))
    return is_held_out(rotation)


def offline_virtual_servers(groups: Mapping[str, GroupFacts]) -> list[str]:
    """Return the virtual servers among the groups of a cluster that are completely or partly offline."""
    offline_states = ("offline", "partially_online")
    return [
        name
        for name, group in sorted(groups.items())
        if group.get("virtual_server") and group["state"] in offline_states
    ]
