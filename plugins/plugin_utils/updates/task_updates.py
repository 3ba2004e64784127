# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Updates without a package, which are task files or a restart: whether a server needs one, and its KB articles."""

import re
from collections.abc import Iterable, Mapping
from typing import Any, Final

from ..formats.articles import Article, Offer
from ..formats.host import CheckAnswer, HostFacts, TaskUpdate
from ..formats.update import Update
from .saved_progress import saved_progress
from .security import CHECK_ONLY

KEY: Final = "update_tasks"
WINDOWS_UPDATES = "windows-updates"
PENDING_RESTART = "pending-restart"
"""These two are the keys of the built-in entries."""
PREPARED = "prepared"
BEGUN = "begun"
FINISHED = "finished"
_KB_NUMBER = re.compile(r"(?:KB)?\s*(\d{6,7})", re.IGNORECASE)
_MAX_TITLE_LENGTH = 200
"""Most characters of a title, so that it fits into a state file."""
ELLIPSIS = "..."
"""The end of a title that was longer."""
_BOOLEAN_BY_ANSWER = {"true": True, "yes": True, "false": False, "no": False}


def read_articles(reported: Any) -> list[Article]:
    """Return the articles that a task file has reported: numbers, titles, or updates as win_updates returns them."""
    if not reported:
        return []
    rows = reported if isinstance(reported, list) else [reported]
    unique = {(article["kb"], article["title"]): article for article in map(article_of, rows)}
    return [unique[kb, title] for kb, title in sorted(unique) if kb or title]


def article_of(reported: Any) -> Article:
    """Return the article for a number, a title, or an update as win_updates returns it."""
    row = reported if isinstance(reported, Mapping) else {"kb": reported, "title": reported}
    kb = next(iter(kb_numbers(row)), "")
    title = " ".join(str(row.get("title") or "").split())
    if len(title) > _MAX_TITLE_LENGTH:
        title = title[: _MAX_TITLE_LENGTH - len(ELLIPSIS)] + ELLIPSIS
    if not title or _KB_NUMBER.fullmatch(title):
        title = kb
    return {"kb": kb, "title": title}


def kb_numbers(row: Mapping[str, Any]) -> list[str]:
    """Return all KB numbers of an update as win_updates returns it, or of an article."""
    reported = row.get("kb")
    values = reported if isinstance(reported, list) else [reported]
    matches = [_KB_NUMBER.fullmatch(str(value).strip()) for value in values]
    return [f"KB{match[1]}" for match in matches if match]


def full_title(article: Article) -> str:
    """Return the title of an article, with its number."""
    return str(article["title"]) if article["kb"] in article["title"] else f"{article['title']} ({article['kb']})"


def article_names(articles: Iterable[Article]) -> list[str]:
    """Return the numbers of articles, or their titles if they have none."""
    return list(dict.fromkeys(article["kb"] or article["title"] for article in articles))


def task_update_facts(facts: HostFacts, key: str) -> TaskUpdate:
    """Return the row of an update in the data of a server. It is empty for an update with a package."""
    row: TaskUpdate = (facts.get(KEY) or {}).get(key) or {}
    return row


def without_search(facts: HostFacts) -> HostFacts:
    """Return the data of a server without the answer of Windows Update."""
    return {**facts, KEY: {key: row for key, row in (facts.get(KEY) or {}).items() if key != WINDOWS_UPDATES}}


def articles_of(row: TaskUpdate) -> list[Article]:
    """Return the articles that a server gets: those that its check has found now, or else those of an earlier run."""
    return read_articles((row.get("answer") or row).get("articles"))


def left_out_offers(row: TaskUpdate) -> list[Offer]:
    """Return the updates that Windows Update offers a server and that are not installed, each with its ``reason``."""
    return list((row.get("answer") or row).get("left_out") or ())


def is_needed(entry: Update, facts: HostFacts) -> bool:
    """Return whether a server needs an update without a package. ``facts``: its data."""
    row = task_update_facts(facts, str(entry["id"]))
    state = row.get("state")
    answer = row.get("answer")
    progress = saved_progress(facts)
    if not entry.get("tasks") and progress.in_maintenance and progress.installing:
        # The restart may be that of an installer which is still running. The run restarts the server after it.
        return False
    if state == BEGUN and progress.in_maintenance:
        return True
    if state == FINISHED:
        # A check that says yes every time must not repeat the tasks. One that names articles has found new work.
        return bool(answer and _check_result(answer) and articles_of(row))
    if answer:
        return bool(_check_result(answer))
    # Without a check, no server can show that it has the update.
    return state in (PREPARED, BEGUN) or not entry.get(CHECK_ONLY)


def is_unprepared(entry: Update, row: TaskUpdate) -> bool:
    """Return whether a run has to download an update, or to save the result of its check, before any maintenance."""
    return bool(row.get("answer") or (entry.get("prepare") and row.get("state") not in (PREPARED, BEGUN, FINISHED)))


def failed_check(entry: Update, row: TaskUpdate) -> tuple[str, str] | None:
    """Return why the check of an update has no result for a server, and what to do, or None."""
    answer = row.get("answer")
    if not answer or (_check_result(answer) is not None and not answer.get("problem")):
        return None
    problem = f"It is unknown whether the server needs {entry['id']}"
    if answer.get("problem"):
        return f"{problem}: {str(answer['problem']).rstrip('.')}.", answer.get("remedy") or "Remove the cause."
    return (
        f"{problem}: {row.get('check')} has not set update_tasks_needed to true or false.",
        "Set it there with ansible.builtin.set_fact, for every server.",
    )


def _check_result(answer: CheckAnswer) -> bool | None:
    """Return whether a check says that the update is needed, or None if it says neither yes nor no."""
    return _BOOLEAN_BY_ANSWER.get(str(answer.get("needed")).strip().lower())
