# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Updates without a package, which are task files or a restart: whether a server needs one, and its KB articles."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any, Final

from ..formats.articles import Article, Offer
from ..formats.host import CheckAnswer, HostFacts, TaskUpdate
from ..formats.update import Update
from .saved_progress import saved_progress
from .security import LOOKED_AT

KEY: Final = "update_tasks"
WINDOWS_UPDATES, PENDING_RESTART = "windows-updates", "pending-restart"
"""The keys of the built-in entries."""
PREPARED, BEGUN, FINISHED = "prepared", "begun", "finished"
_NUMBER = re.compile(r"(?:KB)?\s*(\d{6,7})", re.IGNORECASE)
_TITLE, CUT = 200, "..."
"""Most characters of a title, so that it fits into a state file, and the end of one that had more."""
_ANSWERS = {"true": True, "yes": True, "false": False, "no": False}


def read_articles(reported: Any) -> list[Article]:
    """Return the articles that a task file has reported: numbers, titles, or updates as win_updates returns them."""
    rows = reported if isinstance(reported, list) else [reported] if reported else []
    unique = {(each["kb"], each["title"]): each for each in map(article_of, rows)}
    return [unique[key] for key in sorted(unique) if any(key)]


def article_of(reported: Any) -> Article:
    """Return one such article."""
    row = reported if isinstance(reported, Mapping) else {"kb": reported, "title": reported}
    kb, title = next(iter(numbers_of(row)), ""), " ".join(str(row.get("title") or "").split())
    title = title if len(title) <= _TITLE else title[: _TITLE - len(CUT)] + CUT
    return {"kb": kb, "title": kb if _NUMBER.fullmatch(title) or not title else title}


def numbers_of(row: Mapping[str, Any]) -> list[str]:
    """Return all KB numbers of an update as win_updates returns it, or of an article."""
    given = row.get("kb")
    numbers = [_NUMBER.fullmatch(str(each).strip()) for each in (given if isinstance(given, list) else [given])]
    return [f"KB{number[1]}" for number in numbers if number]


def in_full(article: Article) -> str:
    """Return the title of an article, with its number."""
    return str(article["title"]) if article["kb"] in article["title"] else f"{article['title']} ({article['kb']})"


def names(articles: Iterable[Article]) -> list[str]:
    """Return the numbers of articles, or their titles if they have none."""
    return list(dict.fromkeys(each["kb"] or each["title"] for each in articles))


def row_of(facts: HostFacts, key: str) -> TaskUpdate:
    """Return the row of an update in the data of a server. It is empty for an update with a package."""
    row: TaskUpdate = (facts.get(KEY) or {}).get(key) or {}
    return row


def articles_of(row: TaskUpdate) -> list[Article]:
    """Return the articles that a server gets: those that its check has found now, or else those of an earlier run."""
    return read_articles((row.get("answer") or row).get("articles"))


def left_out_of(row: TaskUpdate) -> list[Offer]:
    """Return the updates that Windows Update offers a server and that are not installed, each with its ``reason``."""
    return list((row.get("answer") or row).get("left_out") or ())


def is_needed(entry: Update, facts: HostFacts) -> bool:
    """Return whether a server needs an update without a package. ``facts``: its data."""
    row, server = row_of(facts, str(entry["id"])), saved_progress(facts)
    state, answer = row.get("state"), row.get("answer")
    if not entry.get("tasks") and server.in_maintenance and server.installing:
        # The restart may be that of an installer which is still running. The run restarts the server after it.
        return False
    if state == BEGUN and server.in_maintenance:
        return True
    if state == FINISHED:
        # A check that says yes every time must not repeat the tasks. One that names articles has found new work.
        return bool(answer and _is_needed(answer) and articles_of(row))
    if answer:
        return bool(_is_needed(answer))
    # Without a check, no server can show that it has the update.
    return state in (PREPARED, BEGUN) or not entry.get(LOOKED_AT)


def is_unprepared(entry: Update, row: TaskUpdate) -> bool:
    """Return whether a run has to download an update, or to save the result of its check, before any maintenance."""
    return bool(row.get("answer") or (entry.get("prepare") and row.get("state") not in (PREPARED, BEGUN, FINISHED)))


def failed_check(entry: Update, row: TaskUpdate) -> tuple[str, str] | None:
    """Return why the check of an update has no result for a server, and what to do, or None."""
    answer = row.get("answer")
    if not answer or (_is_needed(answer) is not None and not answer.get("problem")):
        return None
    what = f"It is unknown whether the server needs {entry['id']}"
    if answer.get("problem"):
        return f"{what}: {str(answer['problem']).rstrip('.')}.", answer.get("remedy") or "Remove the cause."
    return (
        f"{what}: {row.get('check')} has not set update_tasks_needed to true or false.",
        "Set it there with ansible.builtin.set_fact, for every server.",
    )


def _is_needed(answer: CheckAnswer) -> bool | None:
    return _ANSWERS.get(str(answer.get("needed")).strip().lower())
