# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide in a user's play whether the role of a topology fails on a host, and whether that host ends the run.

The role has to fail, so that the user's ``rescue`` and ``always`` run. It cannot know whether it is rescued, and if it
is not, no later play runs. So the last server of the batch to leave the role ends the run first
(``tasks/run/early_end.yml``). The other servers are not in the batch, so it runs the same task files for each of them,
by ``tasks/run/end_other.yml``. A server that an earlier run has left out of service cannot be returned that way, which
is why ``start_run`` does it before the play.
"""

from collections.abc import Sequence
from typing import TypedDict

from .progress import Hosts, progress, unique
from .run_state import HostState


class Stop(TypedDict):
    """The role's work on one host, instead of its update or after it."""

    stops: bool
    """No further server is updated, and no further batch begins."""
    why: str
    """Why the role fails on this host. It is empty for one that is done while another one of its batch has failed."""
    needs_later_play: bool
    """Custom tasks have cut the update of another server short. After a failure, no later play would restore it."""
    ends_run: bool
    """The role has no more work on any server, so this host can end the run. That may be true for several at once."""


def stop_in_wave(hosts: Hosts, batch: Sequence[str], refusal: str = "") -> Stop:
    """Return whether the run stops at a host. ``refusal``: why its play cannot follow the plan."""
    others = [host for host in unique(hosts.play, hosts.planned) if host != hosts.name]
    cut_short = [host for host in hosts.select_by_state(others, lambda state: state.is_cut_short) if host not in batch]
    if cut_short and _awaits_update(hosts):
        return Stop(stops=True, why="", needs_later_play=True, ends_run=False)

    failed = hosts.select_by_state([hosts.name, *others], lambda state: _has_failed(hosts, state))
    why = _refusal_for_host(hosts, batch, refusal) if refusal else _why_host_fails(hosts, failed)
    stops = bool(why or failed)
    # With strategy free, a server that has failed may still be on its way back.
    at_work = hosts.select_by_state(unique(batch, failed), lambda state: not state.has_left_role)
    ends_run = stops and hosts.run.started and not (at_work or cut_short)
    return Stop(stops=stops, why=why, needs_later_play=False, ends_run=ends_run)


def stop_ends_playbook(hosts: Hosts, batches: Sequence[Sequence[str]], *, is_free: bool) -> bool:
    """Return whether a stop at this host has to end the playbook, because a later play is left to update a server.

    For that the whole batch has to fail. With strategy free, some of its hosts may have completed the play by then.
    """
    if is_free and [hosts.name] not in map(list, batches):
        return False
    waiting = hosts.select_by_state(hosts.plan["turns"], lambda state: not state.has_turn)
    return not set(waiting) <= set(hosts.play)


def why_role_was_missed(hosts: Hosts, host: str) -> str:
    """Return which task has failed on a server that has not reached the role, or an empty text.

    Ansible saves the task when a ``rescue`` begins. It saves the result, too, but without regard to ``no_log``.
    """
    task = hosts.fact(host, "ansible_failed_task")
    if not task or host not in hosts.plan["turns"] or hosts.state(host).status != "planned":
        return ""
    return (
        f"{host} is not updated: the task '{task.get('name') or task.get('action')}' has failed there, and was rescued."
    )


def _why_not_updated(hosts: Hosts, host: str) -> str:
    return (
        " ".join(hosts.state(host).problems) or why_role_was_missed(hosts, host) or f"{host} has to be updated first."
    )


def _refusal_for_host(hosts: Hosts, batch: Sequence[str], refusal: str) -> str:
    """Return the refusal for the first host of the batch, and a short reason for the others."""
    reporting_hosts = hosts.select_by_state(hosts.play, lambda state: refusal in state.problems)
    first = [*reporting_hosts, *batch, hosts.name][0]
    return refusal if first == hosts.name else f"{hosts.name} is skipped for the same reason as {first}."


def _awaits_update(hosts: Hosts) -> bool:
    return hosts.name in hosts.plan["turns"] and not hosts.own_state.has_turn


def _has_failed(hosts: Hosts, state: HostState) -> bool:
    """Return whether the work of the role has failed on a host. In the long form, a failed failback fails later."""
    return state.status == "failed" or state.is_held_back or (hosts.run.in_apply and state.failback == "failed")


def _why_host_fails(hosts: Hosts, failed: Sequence[str]) -> str:
    """Return why the host's update has failed or cannot begin, or an empty text."""
    if hosts.name in failed or (_awaits_update(hosts) and hosts.own_state.has_left_role):
        return " ".join(hosts.own_state.problems) or hosts.own_state.reason
    if not _awaits_update(hosts):
        return ""
    if failed:
        return f"{hosts.name} is skipped, because the update of {', '.join(failed)} has failed."
    broken = progress(hosts)["failed_earlier"]
    if not broken:
        return ""
    if hosts.run.in_apply:
        # Nothing else may report these problems.
        reasons = (_why_not_updated(hosts, host) for host in broken)
        return f"{hosts.name} is skipped, because the run has stopped. {' '.join(reasons)}"
    return (
        f"{hosts.name} is skipped, because {', '.join(broken)} is not prepared or has to be updated first. Import"
        " mailops.exchange.start_run, which prepares all servers, and update them in the order of the plan's waves: see"
        " docs/own-playbooks.md."
    )
