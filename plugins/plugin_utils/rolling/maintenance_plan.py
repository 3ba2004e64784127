# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan that hooks get in the playbook maintenance. They are written for updates, so it has every key of a plan."""

from collections.abc import Sequence
from hashlib import sha256
from typing import Final, NamedTuple

from ..formats.states import StepName, StepPhase
from .data_format import Plan, Step, Turn, no_plan

UPDATE: Final = "maintenance"
"""The key that stands for the update. By this a hook can tell maintenance from an update."""
_TITLE: Final = "Maintenance"
_REASON: Final = "The maintenance was requested."


class _StepOutline(NamedTuple):
    """The part of a step that is the same for every server."""

    step: StepName
    phase: StepPhase
    words: str
    before: dict[str, bool]
    after: dict[str, bool]


_BEGIN = _StepOutline("begin_maintenance", "leave", "Start maintenance mode", {"serving": True}, {"serving": False})
_RESTART = _StepOutline("restart_host", "update", "Restart the server", {}, {})
_END = _StepOutline("end_maintenance", "after", "End maintenance mode", {"serving": False}, {"serving": True})


def plan_maintenance(
    host: str,
    *,
    restarts: bool,
    product: str,
    dag: str | None,
    pool: str | None,
    hooks: Sequence[str],
    other_hosts: Sequence[str],
) -> Plan:
    """Return the plan for the maintenance of one server. The runs that begin and end it get the same plan."""
    steps = _steps(host, dag, [_BEGIN, _RESTART, _END] if restarts else [_BEGIN, _END])
    digest = sha256(f"maintenance of {host}".encode()).hexdigest()
    return {
        **no_plan(),
        "update": UPDATE,
        "updates": [UPDATE],
        "entries": [
            {
                "id": UPDATE,
                "kind": "restart",
                "product": product,
                "title": _TITLE,
                "kb": "",
                "release": "",
                "prerequisite": False,
            }
        ],
        "kind": "restart",
        "title": _TITLE,
        "digest": digest,
        "scope_digest": digest,
        "steps_digest": digest,
        "changes": True,
        "waves": [[host]],
        "turns": {host: _turn(host, dag, pool, steps)},
        "steps": steps,
        "hooks": list(hooks),
        "left_out": list(other_hosts),
        # The other keys are empty. These are optional, so no_plan lacks them.
        "by_hand": {"setup": False, "upgrade": False, "updates": []},
        "content": [],
        "lacking": {},
        "newer": {},
        "unproven": [],
    }


def _steps(host: str, dag: str | None, outlines: Sequence[_StepOutline]) -> list[Step]:
    return [
        {
            "index": index,
            "of": len(outlines),
            "step": outline.step,
            "phase": outline.phase,
            "words": outline.words,
            "before": dict(outline.before),
            "after": dict(outline.after),
            "host": host,
            "turn": host,
            "place": host,
            "object": host,
            "cluster": dag,
            "reason": _REASON,
            "changed": True,
        }
        for index, outline in enumerate(outlines)
    ]


def _turn(host: str, dag: str | None, pool: str | None, steps: list[Step]) -> Turn:
    return {
        "host": host,
        "cluster": dag,
        "set": pool,
        "role": "exchange_maintenance",
        "reason": _REASON,
        "wave": 0,
        "steps": steps,
        "updates": [UPDATE],
        "mates": [host],
        # The other keys are empty.
        "after": [],
        "beside": [],
        "canary": False,
        "hand_to": [],
        "install": False,
        "left": [],
        "node": None,
        "shells": [],
        "virtual_servers": [],
        "waits": None,
    }
