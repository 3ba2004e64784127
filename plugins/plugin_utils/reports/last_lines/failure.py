# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A failure on the terminal: shown once and in sentences, with its whole result in a file."""

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import UTC, datetime
from itertools import groupby
from pathlib import Path
from typing import Any

from ...ansible_internals import delegated_host, is_internal_key
from ...files import atomic_files
from ...formats.rules import with_meaning
from ..scrub import scrub_strictly

REMEDY_LABEL = "What to do:"
_PREFIXES = re.compile(r"^(?:Task failed: |Action failed: )+")
"""Prefixes that ansible-core adds to the message of an action."""
_ROUTINE_KEYS = frozenset(
    {
        "changed",
        "failed",
        "unreachable",
        "refused",
        "censored",
        "msg",
        "remedy",
        "rule",
        "cause",
        "heading",
        "problems",
        "step",
        "started",
        "ended",
        "simulated",
        "exception",
        "invocation",
        "item",
        "ansible_loop_var",
        "assertion",
        "evaluated_to",
    }
)
"""Keys of a result that are shown, or that mean nothing to a person."""
_hosts_by_shown_message: dict[str, set[str]] = {}
"""Failures that this run has shown: message -> the hosts that have it."""
_SHORTEST_DISTINCT_MESSAGE = 20
"""A message with fewer characters may be a part of another one by chance."""


def affected_host(host: str, result: Mapping[str, Any], *, once: bool) -> str:
    """Return the host that a failure is about. Empty if it is about none of them, or about all.

    once: the task has run once for all hosts of its play. Then ``host`` is only the first of them.
    """
    affected = delegated_host(result) if once else host
    return "" if affected == "localhost" else affected


def mark_as_shown(host: str, text: str) -> None:
    """Remember that a failure of this host was shown with this message."""
    _hosts_by_shown_message[_normalise(text)] = {host}


def forget_shown() -> None:
    """Forget which failures were shown, so that those of another playbook are shown in full."""
    _hosts_by_shown_message.clear()


def describe_repeated_failure(host: str, text: str) -> str | None:
    """Return what is new about a failure that has been shown before, or None if it has not.

    Other words around the same message are not new. The same failure on another host is.
    """
    normalised = _normalise(text)
    if normalised in _hosts_by_shown_message:
        hosts = _hosts_by_shown_message[normalised]
        if not host or {host, ""} & hosts:
            return ""
        hosts.add(host)
        return f"{host}: FAILED for the same reason"
    distinct_messages = (shown for shown in _hosts_by_shown_message if len(shown) >= _SHORTEST_DISTINCT_MESSAGE)
    if any(shown in normalised for shown in distinct_messages):
        return ""
    return None


def failure_message(result: Mapping[str, Any]) -> str:
    """Return the message of a result. If a program has none, return its output."""
    text = _PREFIXES.sub("", _as_text(result.get("msg")))
    for key in ("censored", "stderr", "stdout"):
        text = text or _as_text(result.get(key))
    return text or "The task failed without a message."


def failure_lines(host: str, task: str, result: Mapping[str, Any]) -> list[str]:
    """Return a failure as lines. host: empty if it is about no single host. task: the name of the step or the task."""
    heading = f"{host}: FAILED: {task}".removeprefix(": ")
    text = failure_message(result)
    problems = [item for item in result.get("problems") or [] if isinstance(item, Mapping) and item.get("what")]
    if not problems:
        if rule := result.get("rule"):
            text = f"{rule}: {with_meaning(text, str(rule))}"
        return [heading, *_indent(text), *_remedy_lines(result.get("remedy"))]
    lines = [heading]
    only_repeats_problems = all(_normalise(problem["what"]) in _normalise(text) for problem in problems)
    if not only_repeats_problems:
        lines += _indent(_as_text(result.get("heading")) or text)
    return [*lines, *problem_lines(problems, host)]


def problem_lines(problems: Sequence[Mapping[str, str]], named_host: str = "") -> list[str]:
    """Return problems as lines, each with its remedy. Consecutive problems with the same remedy share it.

    named_host: the host that is already named above them.
    """
    lines = []
    for remedy, with_this_remedy in groupby(problems, key=lambda problem: _as_text(problem.get("remedy"))):
        lines += [f"  - {_describe_problem(problem, named_host)}" for problem in with_this_remedy]
        lines += [f"  {line}" for line in _remedy_lines(remedy)]
    return lines


def _describe_problem(problem: Mapping[str, str], named_host: str) -> str:
    """Return a problem after its host, unless that is ``named_host``. Its rule is for ``plan -v`` and the record."""
    host = problem.get("host") or named_host
    text = problem["what"]
    if problem.get("rule") == "seen":
        # A server was not read. The sentence says why, and the id of its check would only obscure it.
        text = problem.get("cause") or text
    return text if host == named_host else f"{host}: {text}"


def has_unshown_details(result: Mapping[str, Any]) -> bool:
    """Return whether a result has anything that its lines do not show."""
    return any(value and key not in _ROUTINE_KEYS and not is_internal_key(key) for key, value in result.items())


def write_result(folder: Path, host: str, result: Mapping[str, Any], now: datetime) -> Path | None:
    """Write the whole result of a failed task to a file, without secrets. Return None if that is not possible."""
    name = re.sub(r"[^\w.-]", "_", host or "all")
    path = folder / f"failed-{now.astimezone(UTC):%Y%m%dT%H%M%SZ}-{name}.json"
    content = {key: value for key, value in result.items() if not is_internal_key(key)}
    try:
        folder.mkdir(parents=True, exist_ok=True)
        text = json.dumps(scrub_strictly(content), indent=2, sort_keys=True, ensure_ascii=False) + "\n"
        atomic_files.write(path, text, private=True)
    except OSError, ValueError:
        return None
    return path


def _remedy_lines(remedy: Any) -> list[str]:
    return [f"  {REMEDY_LABEL} {_as_text(remedy)}"] if remedy else []


def _as_text(value: Any) -> str:
    """Return a message as text, also if it is a list of lines."""
    if isinstance(value, str):
        return value.strip()
    if isinstance(value, Iterable) and not isinstance(value, Mapping):
        return "\n".join(map(str, value)).strip()
    return "" if value is None else str(value)


def _indent(text: str) -> list[str]:
    return [f"  {line}" for line in text.splitlines()]


def _normalise(text: str) -> str:
    return " ".join(text.split()).rstrip(".").casefold()
