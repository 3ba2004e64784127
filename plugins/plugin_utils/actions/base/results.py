# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parts of a result: plain data without secrets, and the times of its task."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import UTC, date, datetime
from typing import Any, Final

from ...exchange.catalogue.check import CatalogueError
from ...files import printable
from ...formats.action_results import ErrorDetails
from ...formats.incoming import WrongForm
from ...formats.results import Result
from ...hosts import redaction
from ...hosts.caller import Expected
from ...hosts.clock import Clock, RehearsalClock
from ...hosts.errors import LOGON_REFUSED, DoesNotSign, HostError, NotTried, Unreachable, sentence
from ...reports.times import to_timestamp
from ...rolling.data_format import Step, read_step
from ...updates.problems import NoPlan

# Mistakes of the user, and errors of a server. They become a sentence and a remedy, never a traceback.
EXPECTED_ERRORS = (HostError, CatalogueError, NoPlan, WrongForm)
# Added to the remedy for an unreachable host.
_DOCTOR = "The playbook mailops.exchange.doctor shows which step fails."

_RECORDED_STEP_KEYS: Final = (
    "index",
    "of",
    "host",
    "place",
    "cluster",
    "step",
    "object",
    "words",
    "phase",
    "unpredictable",
    "reason",
    "upgrades",
    "version",
)


def plain(value: Any) -> Any:
    """Return ``value`` as plain JSON types, without Ansible's tagged or lazy types.

    A date becomes the text that it was before YAML read it, as in the variables that AWX passes from job to job.

    Raises TypeError for a type that JSON does not have. That is a mistake in an action, never in the user's input.
    """
    if value is None or isinstance(value, bool):
        return value
    if isinstance(value, str):
        return str.__str__(value)
    if isinstance(value, int):
        return int(value)
    if isinstance(value, float):
        return float(value)
    if isinstance(value, date):
        return to_timestamp(value) if isinstance(value, datetime) and value.tzinfo else value.isoformat()
    if isinstance(value, Mapping):
        return {plain(key): plain(inner) for key, inner in value.items()}
    if isinstance(value, Sequence | set | frozenset) and not isinstance(value, bytes | bytearray):
        return [plain(inner) for inner in (sorted(value) if isinstance(value, set | frozenset) else value)]
    raise TypeError(f"{type(value).__name__} is no JSON type")


def failed_with(heading: str, problems: Sequence[Mapping[str, str]]) -> Result:
    """Return the keys of a failure: ``heading`` followed by all problems, and each remedy once.

    problems: ``what`` and ``remedy`` of each.
    """
    what = "; ".join(problem["what"].rstrip(".") for problem in problems)
    remedy = " ".join(dict.fromkeys(problem["remedy"] for problem in problems))
    return {"failed": True, "msg": f"{heading}: {what}.", "remedy": remedy}


def hide(value: Any, secrets: Sequence[str]) -> Any:
    """Return plain JSON ``value`` with all ``secrets`` replaced in its strings, also in keys.

    All output for people passes here, so control characters from servers are also made harmless for terminals.
    """
    if isinstance(value, str):
        return printable.lines(redaction.hide(value, secrets))
    if isinstance(value, dict):
        return {hide(key, secrets): hide(inner, secrets) for key, inner in value.items()}
    if isinstance(value, list):
        return [hide(inner, secrets) for inner in value]
    return value


def format_epoch(epoch: float) -> str:
    """Return epoch seconds as ISO 8601, UTC."""
    return datetime.fromtimestamp(epoch, UTC).isoformat(timespec="milliseconds")


class Times:
    """Start and end of a task, by the clock of its session.

    The clock of a rehearsal knows the time of the estate only from the first response on. The task then starts with
    that.
    """

    def __init__(self, clock: Clock) -> None:
        """Start the task now."""
        self._clock = clock
        self._began = clock.now()
        if isinstance(clock, RehearsalClock):
            self._watch(clock)

    def _watch(self, clock: RehearsalClock) -> None:
        set_time = clock.set_time

        def set_first_time(epoch: float) -> None:
            self._began = epoch
            clock.set_time = set_time  # type: ignore[method-assign]
            set_time(epoch)

        clock.set_time = set_first_time  # type: ignore[method-assign]

    def end(self) -> dict[str, str]:
        """Return ``started`` and ``ended`` as ISO 8601, UTC."""
        now = self._clock.now()
        return {"started": format_epoch(min(self._began, now)), "ended": format_epoch(now)}


def after_repetition(result: Mapping[str, Any], step: Step | None) -> dict[str, Any]:
    """Return the result of a task that was begun again after a change, from that of its last attempt.

    That attempt may have found the work done. Then the planned ``step`` tells what was before.
    """
    repeated = {**result, "changed": True}
    before = result.get("before")
    after = result.get("after")
    if isinstance(before, Mapping) and isinstance(after, Mapping) and not result.get("failed"):
        planned_before, planned_after = (step["before"], step["after"]) if step else ({}, {})
        already_changed = [
            key
            for key in planned_before
            if planned_before[key] != planned_after.get(key) and key in before and before[key] == after.get(key)
        ]
        repeated["before"] = {**before, **{key: planned_before[key] for key in already_changed}}
    if not result.get("changed") and not result.get("failed"):
        repeated["msg"] = f"{result.get('msg') or ''} An interrupted attempt of this task had made the change.".lstrip()
    return repeated


def with_expectations(result: Mapping[str, Any], expected: Sequence[Expected], host: str) -> dict[str, Any]:
    """Return the result of a task in check mode with what it expects of earlier tasks."""
    if not expected or result.get("failed") or result.get("unreachable"):
        return dict(result)
    states = [f"{expectation.state} ({expectation.full_name})" for expectation in expected]
    message = f"In a real run, earlier tasks must see to it that {', and that '.join(states)}."
    warnings = [*result.get("warnings", ()), f"{host}: {message}"]
    return {**result, "changed": True, "expects": states, "msg": message, "warnings": warnings}


def with_warnings(result: Mapping[str, Any], warnings: Sequence[str]) -> dict[str, Any]:
    """Return a result with further warnings, each only once."""
    if not warnings:
        return dict(result)
    return {**result, "warnings": list(dict.fromkeys([*result.get("warnings", ()), *warnings]))}


def unreachable(error: HostError, hints: Callable[[], list[str]]) -> dict[str, Any]:
    """Return the result of an unreachable host. The remedy has its own key, because gates and records repeat it."""
    remedy = [sentence(error.remedy, capital=True)]
    if isinstance(error, Unreachable):
        remedy += [*(hints() if error.why == LOGON_REFUSED else []), _DOCTOR]
    result: dict[str, Any] = {
        "unreachable": True,
        "changed": False,
        "msg": sentence(error.message),
        "remedy": " ".join(filter(None, remedy)),
    }
    if isinstance(error, Unreachable) and error.why == LOGON_REFUSED:
        result["details"] = ErrorDetails(logon_refused=True, not_tried=isinstance(error, NotTried))
    if isinstance(error, DoesNotSign):
        result["details"] = ErrorDetails(does_not_sign=True)
    return result


def predict_step(step: Step) -> dict[str, Any]:
    """Return the result that the plan predicts for one of its steps."""
    before = step["before"]
    after = step["after"]
    return {
        # The plan also knows changes that the keywords of a state do not show, such as single resources of a group.
        "changed": bool(step.get("changed", before != after)),
        "before": before,
        "after": after,
        "msg": "Predicted by the plan; nothing was sent to the host.",
    }


def predict_task(step: Step, expected: Mapping[str, Any]) -> dict[str, Any]:
    """Return the predicted result of a task's step, or a failure if the task's arguments lead to another state."""
    predicted = predict_step(step)
    after = predicted["after"]
    for key, value in expected.items():
        if key in after and not _are_equal(after[key], value):
            return {
                **predicted,
                "failed": True,
                "changed": False,
                "msg": f"The planned step ends with {key} = {after[key]}, but the task asks for {value}.",
                "remedy": "Give the task the values of the step that it carries out.",
            }
    return predicted


def _are_equal(one: Any, other: Any) -> bool:
    """Return whether two values are equal. Names in Windows are not case-sensitive."""
    if isinstance(one, str) and isinstance(other, str):
        return one.casefold() == other.casefold()
    return bool(one == other)


def predict_steps(steps: Iterable[Step]) -> list[dict[str, Any]]:
    """Return the predicted results of several steps, each with its step, as the change record expects them."""
    times = Times(Clock()).end()
    return [{**predict_step(read_step(step, "steps")), "step": recorded_step(step), **times} for step in steps]


def recorded_step(step: Step) -> dict[str, Any]:
    """Return the keys of a planned step that the change record keeps."""
    return {key: step[key] for key in _RECORDED_STEP_KEYS if key in step}
