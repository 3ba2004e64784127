# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The digests of a plan, which operators approve, and which show that a plan has changed.

The planner signs the steps. ``cover_content`` then replaces the second half of each digest by the seal, a hash of what
the steps run. So a digest alone shows which of the two has changed.

There is one way to compute a digest. If it changes, raise ``PLANNER_VERSION``: all approvals are then outdated, and a
run with such an approval only finishes the servers that have begun (``run/plan_objections.py``).
"""

import hashlib
import json
from collections.abc import Iterable
from typing import Any

from .dags.database_summary import dag_scopes
from .data_format import ContentRow, FinalEstate, Plan, Scope, Step
from .model import Model

PLANNER_VERSION = 3
"""Version of the way in which plans and their digests are made. Both digests cover it."""
STEP_KEYS = ("host", "cluster", "step", "object", "phase", "node", "nodes", "unpredictable")
"""Keys of a step that are approved. Reasons are only text, and it does not matter whether a package is already
copied."""
HALF_DIGEST = 32
"""The number of digits in each half of a digest."""
PACKAGES = "packages"
COMMANDS = "command lines"
TASKS = "custom tasks"
KINDS = (PACKAGES, COMMANDS, TASKS)
"""The kinds of content."""
_HINT_DIGITS = 2
"""Digits at the end of a seal for each of ``KINDS``. They only tell what has changed; the others prove it."""
_FAILBACK_PHASE = "finish"


def canonical(value: Any) -> str:
    """Return ``value`` as JSON that is always the same for the same content."""
    return json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=True)


def sha256(value: Any) -> str:
    """Return the SHA-256 of the canonical JSON of ``value``, in hex."""
    return hashlib.sha256(canonical(value).encode("ascii")).hexdigest()


def sign(initial: Model, plan: Plan) -> None:
    """Add the digests to a plan: ``digest`` of exactly this plan for exactly this estate, and ``scope_digest``.

    ``proof`` has the content of the digests that is nowhere else in the plan. With it the digests of a file can be
    checked.
    """
    plan["proof"] = {
        "scope": _make_scope(initial, plan),
        "levels": {name: host.level.as_step_state for name, host in initial.hosts.items()},
    }
    plan["scope_digest"] = _scope_digest(plan)
    plan["digest"] = _plan_digest(plan)


def cover_content(plan: Plan, content: list[ContentRow]) -> None:
    """Let the digests of a signed plan cover its content, too. ``content``: what its steps run, with hashes."""
    plan |= {"content": content, "steps_digest": plan["digest"]}
    for key in ("digest", "scope_digest"):
        plan[key] = plan[key][:HALF_DIGEST] + seal(content)


def seal(content: list[ContentRow]) -> str:
    """Return the second half of the digests of a plan with this content."""
    hints = "".join(sha256([row for row in content if row["kind"] == kind])[:_HINT_DIGITS] for kind in KINDS)
    return sha256(content)[: HALF_DIGEST - len(hints)] + hints


def changed_kinds(digest: str, content: list[ContentRow]) -> list[str]:
    """Return the kinds in which a content differs from the one that a digest covers, as far as its hints tell."""
    approved_hints = _hints_by_kind(digest)
    current_hints = _hints_by_kind(seal(content))
    changed = [kind for kind in KINDS if approved_hints[kind] != current_hints[kind]]
    return changed or [f"{PACKAGES}, {COMMANDS} or {TASKS}"]


def _hints_by_kind(digest: str) -> dict[str, str]:
    """Return the digits at the end of a digest or a seal that stand for each kind of content."""
    hints = digest[-_HINT_DIGITS * len(KINDS) :]
    return {kind: hints[index * _HINT_DIGITS : (index + 1) * _HINT_DIGITS] for index, kind in enumerate(KINDS)}


def same_steps(one: Any, other: Any) -> bool:
    """Return whether two digests stand for the same steps or scope, whatever content they cover."""
    return len(str(one)) == len(str(other)) and str(one)[:HALF_DIGEST] == str(other)[:HALF_DIGEST]


def is_outdated(plan: Plan) -> bool:
    """Return whether a saved plan is from a release that has made its digests in another way. It approves nothing."""
    return plan.get("planner", 1) < PLANNER_VERSION


def verified_digests(plan: Plan) -> set[str]:
    """Return the digests of a plan, calculated from its content. Empty if the plan states others.

    So a user who can write a file cannot give it the digest of an approved plan.
    """
    try:
        signed_scope = plan["proof"]["scope"]
        shown_values = [[plan["updates"], plan["kind"]], plan["options"], *_final_places(plan["final"])]
        signed_values = [signed_scope["updates"], signed_scope["options"], *_final_places_in_scope(signed_scope)]
        # The digest covers the failbacks in ``finish``, but plans are compared by their ``steps``. Both have to agree.
        shown_values.append(_approved_parts_by_unit(step for step in plan["steps"] if step["phase"] == _FAILBACK_PHASE))
        signed_values.append(_approved_parts_by_unit(_failback_steps(plan)))
        calculated = {_scope_digest(plan), _plan_digest(plan)}
        if "content" in plan:
            calculated = {digest[:HALF_DIGEST] + seal(plan["content"]) for digest in calculated}
        stated = {plan["scope_digest"], plan["digest"]}
    except KeyError, TypeError, AttributeError, IndexError:
        return set()
    if calculated != stated or canonical(shown_values) != canonical(signed_values):
        return set()
    return calculated


def _final_places(final: FinalEstate) -> list[Any]:
    """Return the final places of groups and databases from a plan, as far as they are in its scope."""
    clusters = {
        name: {group: final_group["owner"] for group, final_group in groups.items()}
        for name, groups in final["clusters"].items()
    }
    return [clusters, final.get("dags") or {}]


def _final_places_in_scope(signed_scope: Scope) -> list[Any]:
    """Return the final places of groups and databases from the scope. The owner is the first column of a group."""
    clusters = {
        name: {group: row[0] for group, row in groups.items()} for name, groups in signed_scope["clusters"].items()
    }
    return [clusters, {name: dag["databases"] for name, dag in signed_scope.get("dags", {}).items()}]


def _scope_digest(plan: Plan) -> str:
    return sha256([plan["planner"], plan["proof"]["scope"]])


def _plan_digest(plan: Plan) -> str:
    return sha256(
        {
            "scope": _scope_digest(plan),
            "waves": plan["waves"],
            "steps": _approved_steps(plan),
            "levels": plan["proof"]["levels"],
            "predicted": plan["predicted"],
        }
    )


def _approved_steps(plan: Plan) -> list[dict[str, object]]:
    """Return the approved part of the steps. The failbacks come last, because their place follows from the waves."""
    steps = [step for step in plan["steps"] if step["step"] != "stage_package" and step["phase"] != _FAILBACK_PHASE]
    return [_approved_part(step) for step in steps + _failback_steps(plan)]


def _approved_part(step: Step) -> dict[str, object]:
    return {key: step.get(key) for key in STEP_KEYS}


def _failback_steps(plan: Plan) -> list[Step]:
    return [step for failback in plan["finish"].values() for step in failback["steps"]]


def _approved_parts_by_unit(steps: Iterable[Step]) -> list[dict[str, object]]:
    """Return the approved part of failback steps, sorted by cluster or DAG, whose order follows from the waves."""
    return sorted(map(_approved_part, steps), key=lambda step: str(step["cluster"]))


def _make_scope(initial: Model, plan: Plan) -> Scope:
    """Return the scope of an update: the same for its first run and for all runs that continue it.

    It has the servers, the clusters with their groups and final places, the updates and the options. The original
    places are not in it, because a finished cluster has no state file of them any more.
    """
    final = plan["final"]["clusters"]
    content: Scope = {
        "updates": [plan["updates"], plan["kind"]],
        "options": plan["options"],
        "hosts": {
            name: [host.cluster_or_dag, host.node, host.front_end, host.pool] for name, host in initial.hosts.items()
        },
        "clusters": {
            cluster.name: {
                group.name: [
                    final[cluster.name][group.name]["owner"],
                    group.virtual_server,
                    group.quorum,
                    sorted(group.possible_owners),
                    list(group.preferred_owners),
                ]
                for group in cluster.groups.values()
            }
            for cluster in initial.clusters.values()
        },
    }
    if initial.dags:
        content["dags"] = dag_scopes(initial, plan["final"]["dags"])
    return content


def describe_differences(approved: Plan, current: Plan) -> list[str]:
    """Return how two plans differ, in words and in the order of the steps. Empty if they do not."""
    approved_values = _compared_values(approved)
    current_values = _compared_values(current)
    lines = [
        f"{name}: approved {canonical(approved_values.get(name))}, now {canonical(current_values.get(name))}"
        for name in approved_values | current_values
        if approved_values.get(name) != current_values.get(name)
    ]
    approved_texts = _step_texts(approved)
    current_texts = _step_texts(current)
    lines += [f"no longer planned: {text}" for key, text in approved_texts.items() if key not in current_texts]
    lines += [f"not approved: {text}" for key, text in current_texts.items() if key not in approved_texts]
    if not lines and not same_steps(approved.get("digest"), current.get("digest")):
        lines.append("the steps are the same, but the servers' levels, their order or the owners found are not")
    return lines


def _compared_values(plan: Plan) -> dict[str, object]:
    options = {f"option {name}": value for name, value in plan["options"].items()}
    return {"updates": plan["updates"], **options, "waves": plan["waves"]}


def _step_texts(plan: Plan) -> dict[str, str]:
    """Return the approved part of each step -> its text for people."""
    steps = (step for step in plan["steps"] if step["step"] != "stage_package")
    return {_describe_approved_part(step): step.get("words") or _describe_approved_part(step) for step in steps}


def _describe_approved_part(step: Step) -> str:
    """Return the approved part of a step as one text."""
    target_nodes = step.get("node") or ", ".join(step.get("nodes") or [])
    target = f" to {target_nodes}" if target_nodes else ""
    return f"{step['step']} {step['object']}{target} on {step['host']} ({step['phase']})"
