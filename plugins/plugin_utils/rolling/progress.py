# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The progress of a run, and who has to wait for whom, from the plan and from the variables that each host has set.

A host that has dropped out of the run, for whatever reason, never reports that its part is complete.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from functools import cache
from typing import Any

PREPARED = "exchange_roll_prepared"
DONE = "exchange_roll_turn_done"
FAILED = "exchange_roll_turn_failed"
FINISHED = "exchange_roll_finish_done"
HEALTHY = "exchange_roll_turn_healthy"
"""Set if the turn has failed, but the host has the update, is in service, and its database copies are healthy."""
VERIFIED = "exchange_roll_verified"
"""Result of the check of the version after an update."""
CHECKED = "exchange_roll_version_checked"
"""Set if that check came before a custom step."""
FINISH_FAILED = "exchange_roll_finish_failed"
STOPPED = "exchange_roll_stopped"
LEFT_OUT = "exchange_roll_left_out"
BEGUN = "exchange_roll_wave_begun"
INSTALLED = "exchange_roll_installed"
ROTATION = "exchange_roll_rotation"
ASKED = "exchange_roll_mail_asked"
LOCK = "exchange_roll_lock"
"""Result of the last check whether the run still has the lock on the server."""


def progress(
    plan: Mapping[str, Any],
    name: str,
    variables: Mapping[str, Mapping[str, Any]],
    play: Collection[str],
    there: Collection[str],
) -> dict[str, Any]:
    """Return the progress of the run from the point of view of the host ``name``. Lists are of hosts.

    variables: host -> its variables. play: hosts with which the play began. there: those of them that are still in it.

    No server waits for a computer that has only the management tools.

    * ``unprepared``: their preparations are not complete. ``incomplete``: the same for turns in waves before that of
      the host. ``unfinished``: the same for all turns. ``failing``: their turn has failed. ``stopping``: they fail at
      the end of the run. ``dropped``: they are no longer in the play. ``left``: they are left for another night.
      ``open_finish``: they have a cluster to finish.
    * ``finish_waits``: hosts for which the end of the host's cluster or availability group waits. Only its own servers
      are among them. ``finishes``: whether the host has to finish its group now. ``held``: its availability group,
      until that is finished. ``taken_over``: whether another run has a member of this group by now.
    * ``updated``: those of ``unfinished`` that show the update, so that something else has failed there.
    * ``broken``: what has failed or is missing before the wave of the host, including virtual servers that did not come
      online when their cluster was finished. What is left for another night is not among it. ``blockers``: all hosts
      because of which the turn of the host does not begin.
    * ``begun``: whether a server has had its turn or a part of it. ``open``: what is not complete.
    * ``set_left``: whether a member of the host's load-balanced set is left for another night. ``set_under_way``:
      whether one was found out of the rotation. Then the set is completed even after the maintenance window.
      ``set_failing``: the other members on which an installation has failed.
    * ``mail_closed``: servers that did not accept mail for the test address before the first turn.
    * ``wave_first``: the host that begins the wave. ``wave_pending``: whether the others still have to wait for it.
    """
    told = cache(lambda host: variables[host])
    # In Ansible's own lists, each access to a host would evaluate a template.
    play, there = list(play), frozenset(there)

    def saying(word: str, hosts: Iterable[str]) -> list[str]:
        return [host for host in hosts if word in told(host)]

    def silent(word: str, hosts: Iterable[str]) -> list[str]:
        return [host for host in hosts if word not in told(host)]

    def left_out(hosts: Iterable[str]) -> list[str]:
        return [host for host in hosts if told(host).get(LEFT_OUT)]

    def waited_for(hosts: Iterable[str]) -> list[str]:
        return [host for host in hosts if host == name or not turns.get(host, {}).get("tools")]

    turns, waves = plan["turns"], plan["waves"]
    turn = turns.get(name) or {"wave": 0, "mates": []}
    unprepared, unfinished, failing = silent(PREPARED, plan["prepare"]), silent(DONE, turns), saying(FAILED, turns)
    incomplete = silent(DONE, [host for wave in waves[: turn["wave"]] for host in wave])
    ends = {group: each["by"] for group, each in plan["finish"].items()}
    finish, unmoved = silent(FINISHED, ends.values()), saying(FINISH_FAILED, ends.values())
    stopping, left = saying(STOPPED, play), left_out(turns)
    groups = {**plan["clusters"], **plan["members"]}
    group, pending = groups.get(name), list(dict.fromkeys(unprepared + unfinished))
    waits = [host for host in pending if groups.get(host) == group and not told(host).get(HEALTHY)]
    dropped = [host for host in play if host not in there]
    mates = [host for host, dag in plan["members"].items() if dag == group]
    first = waves[turn["wave"]][:1] if name in turns else []
    begun = saying(BEGUN, first) or saying(FAILED, first) or left_out(first)
    closed = [server for host in plan["predicted"]["hosts"] for server in _closed_servers(told(host).get(ASKED))]
    before = waited_for(unprepared) + [host for host in waited_for(incomplete) if host not in left] + unmoved
    return {
        "unprepared": unprepared,
        "incomplete": incomplete,
        "unfinished": unfinished,
        "failing": waited_for(failing),
        "stopping": stopping,
        "dropped": waited_for(dropped),
        "left": left,
        "open_finish": finish,
        "finish_waits": waits,
        "finishes": not waits and ends.get(str(group)) == name and name in finish and name not in unmoved,
        "held": plan["members"].get(name, "") if ends.get(str(group)) in finish else "",
        "taken_over": any(_is_taken_over(told(host).get(LOCK)) for host in mates),
        "updated": [host for host in unfinished if _is_verified(told(host), turns[host])],
        "broken": before,
        "blockers": list(dict.fromkeys(waited_for(unprepared + incomplete + failing + dropped) + unmoved)),
        "begun": bool(failing or stopping) or len(unfinished) < len(turns),
        "open": unfinished + finish + stopping,
        "set_left": bool(left_out(turn["mates"])),
        "set_under_way": any(_out(told(host).get(ROTATION)) for host in turn["mates"]),
        "set_failing": [host for host in turn["mates"] if host != name and _has_failed(told(host).get(INSTALLED))],
        "mail_closed": list(dict.fromkeys(closed)),
        "wave_first": first[0] if first else None,
        "wave_pending": any(host in there for host in first) and not begun,
    }


def _out(rotation: Mapping[str, Any] | None) -> bool:
    return bool(rotation) and (rotation or {}).get("state") in ("out", "draining")


def _is_verified(facts: Mapping[str, Any], turn: Mapping[str, Any]) -> bool:
    """Return whether the version was checked. If the server needed no update, an earlier run has done that."""
    result = facts.get(VERIFIED)
    if not result or _has_failed(result) or result.get("unreachable"):
        return False
    return not result.get("skipped") or CHECKED in facts or not turn["install"]


def _has_failed(result: Mapping[str, Any] | None) -> bool:
    return bool((result or {}).get("failed"))


def _is_taken_over(result: Mapping[str, Any] | None) -> bool:
    return bool(((result or {}).get("details") or {}).get("taken_over"))


def _closed_servers(result: Mapping[str, Any] | None) -> list[str]:
    return [row["server"] for row in (result or {}).get("mail") or [] if row["result"] != "open"]
