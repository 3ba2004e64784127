# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A failure on the terminal: shown once and in sentences, with its whole result in a file."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import UTC, datetime
from itertools import groupby
from pathlib import Path
from typing import Any

from ..files import atomic_files
from .scrub import scrub

_PREFIXES = re.compile(r"^(?:Task failed: |Action failed: )+")
"""Prefixes that ansible-core adds to the message of an action."""
_SAID = frozenset(
    {
        *("changed", "failed", "unreachable", "refused", "censored", "msg", "remedy", "rule", "problems", "step"),
        *("started", "ended", "exception", "invocation", "item", "ansible_loop_var", "assertion", "evaluated_to"),
    }
)
"""Keys of a result that are shown, or that mean nothing to a person."""
_shown: dict[str, set[str]] = {}
"""Failures that this run has shown: message -> the hosts that have it."""
_TELLING = 20
"""A message with fewer characters may be a part of another one by chance."""


def affected_host(host: str, result: Mapping[str, Any], *, once: bool) -> str:
    """Return the host that a failure is about. Empty if it is about none of them, or about all.

    once: the task has run once for all hosts of its play. Then ``host`` is only the first of them.
    """
    delegated = (result.get("_ansible_delegated_vars") or {}).get("ansible_delegated_host")
    who = str(delegated or "") if once else host
    return "" if who == "localhost" else who


def mark_as_shown(who: str, words: str) -> None:
    """Remember that a failure of this host was shown with this message."""
    _shown[_plain(words)] = {who}


def forget_shown() -> None:
    """Forget which failures were shown, so that those of another playbook are shown in full."""
    _shown.clear()


def repeats(who: str, words: str) -> str | None:
    """Return what is new about a failure that has been shown before, or None if it has not.

    Other words around the same message are not new. The same failure on another host is.
    """
    told = _plain(words)
    if told in _shown:
        known = _shown[told]
        if not who or {who, ""} & known:
            return ""
        known.add(who)
        return f"{who}: FAILED for the same reason"
    return "" if any(said in told for said in _shown if len(said) >= _TELLING) else None


def message(result: Mapping[str, Any]) -> str:
    """Return the message of a result. If a program has none, return its output."""
    text = _PREFIXES.sub("", _text(result.get("msg")))
    for key in ("censored", "stderr", "stdout"):
        text = text or _text(result.get(key))
    return text or "The task failed without a message."


def failure_lines(who: str, what: str, result: Mapping[str, Any]) -> list[str]:
    """Return a failure as lines. who: see ``affected_host``. what: the step or the task."""
    head, words = f"{who}: FAILED: {what}".removeprefix(": "), message(result)
    rule = f"{result['rule']}: " if result.get("rule") else ""
    problems = [each for each in result.get("problems") or [] if isinstance(each, Mapping) and each.get("what")]
    if not problems:
        return [head, *_indent(f"{rule}{words}"), *_to_do(result.get("remedy"))]
    # The message may only be the problems in one sentence.
    lines = [head] if all(_plain(each["what"]) in _plain(words) for each in problems) else [head, *_indent(words)]
    # All problems follow, including the first one.
    lines[1:] = [line.partition(" The first: ")[0] for line in lines[1:]]
    return [*lines, *problem_lines(problems, who)]


def problem_lines(problems: Sequence[Mapping[str, str]], known: str = "") -> list[str]:
    """Return problems as lines, each with its remedy. Consecutive problems with the same remedy share it.

    known: the host that is already named above them.
    """
    lines = []
    for remedy, some in groupby(problems, key=lambda each: each.get("remedy") or ""):
        lines += [f"  - {problem_prefix(each, known)}{each['what']}" for each in some]
        lines += [f"  {line}" for line in _to_do(remedy)]
    return lines


def problem_prefix(problem: Mapping[str, str], known: str = "") -> str:
    """Return what precedes the sentence of a problem: its host, unless that is ``known``, and its rule."""
    host, rule = problem.get("host") or "", problem.get("rule") or ""
    host = "" if host == known else host
    return f"{host} ({rule}): " if host and rule else f"{host or rule}: " if host or rule else ""


def holds_more(result: Mapping[str, Any]) -> bool:
    """Return whether a result has anything that its lines do not show."""
    return any(value and key not in _SAID and not str(key).startswith("_ansible_") for key, value in result.items())


def write_result(folder: Path, who: str, result: Mapping[str, Any], now: datetime) -> Path | None:
    """Write the whole result of a failed task to a file, without secrets. Return None if that is not possible."""
    name = re.sub(r"[^\w.-]", "_", who or "all")
    path = folder / f"failed-{now.astimezone(UTC):%Y%m%dT%H%M%SZ}-{name}.json"
    shown = {key: value for key, value in result.items() if not str(key).startswith("_ansible_")}
    try:
        folder.mkdir(parents=True, exist_ok=True)
        text = json.dumps(scrub(shown), indent=2, sort_keys=True, ensure_ascii=False) + "\n"
        atomic_files.write(path, text, private=True)
    except (OSError, ValueError):
        return None
    return path


def _to_do(remedy: Any) -> list[str]:
    return [f"  What to do: {_text(remedy)}"] if remedy else []


def _text(value: Any) -> str:
    """Return a message as text, also if it is a list of lines."""
    if isinstance(value, str):
        return value.strip()
    if isinstance(value, Iterable) and not isinstance(value, Mapping):
        return "\n".join(map(str, value)).strip()
    return "" if value is None else str(value)


def _indent(text: str) -> list[str]:
    return [f"  {line}" for line in text.splitlines()]


def _plain(text: str) -> str:
    return " ".join(text.split()).rstrip(".").casefold()
