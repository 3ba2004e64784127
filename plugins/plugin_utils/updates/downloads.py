# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Downloads for an update, with file name and address."""

from __future__ import annotations

from collections.abc import Iterable

from ..formats.update import Update
from .kinds import kind_of
from .procedures import procedure_for
from .security import is_hotfix_update, month

# V: Microsoft's table of builds, with a link to the article of each.
_BUILDS = "https://learn.microsoft.com/exchange/new-features/build-numbers-and-release-dates"
# R: leads to the article at its current address, which names the download.
_ARTICLE = "https://support.microsoft.com/help/{}"
# V: KB5011363 says that the .msp is there, and that it is the form for automation. V: links in published
# articles, also with the name of a product in place of a number.
_CATALOG = "https://www.catalog.update.microsoft.com/Search.aspx?q={}"


def article(update: Update) -> str:
    """Return the address of an update's article, or "" if none is known."""
    return article_address(update["kb"])


def article_address(kb: str | None) -> str:
    """Return the address of a KB article, or "" without its number."""
    number = str(kb or "").upper().removeprefix("KB")
    return _ARTICLE.format(number) if number.isdecimal() else ""


def release_notes_of(update: Update) -> str:
    """Return the address of an update's article, or of the table that leads to it. Empty if neither is known."""
    return article(update) or (_BUILDS if kind_of(update).one_of_many else "")


def catalog_search(kb: str | None, product: str) -> str:
    """Return the address at which the Update Catalog lists an update, or without a KB number all of its product."""
    return _CATALOG.format(kb or f"Exchange+Server+{product if product.isdigit() else 'Subscription+Edition'}")


def link(update: Update) -> str:
    """Return the one address at which an update is found best, or "" if none is known."""
    if _is_in_update_catalog(update):
        return catalog_search(update["kb"], str(update["product"]))
    return release_notes_of(update)


def _is_in_update_catalog(update: Update) -> bool:
    """Return whether the Microsoft Update Catalog can be expected to have an update of Exchange 2013 or later.

    It lacks the paid updates, and the hotfix updates of April 2025 and May 2026 [V, the Exchange team's posts on them].
    So no hotfix update is looked for there.
    """
    if not kind_of(update).one_of_many or is_hotfix_update(update):
        return False
    end_of_support = procedure_for(update).supported_until
    # An update without a month is newer than the catalogue.
    return not end_of_support or "" < month(update) <= end_of_support[:7]


def file_name(update: Update) -> str:
    """Return the file name of the package on Microsoft's page, or "" if it is unknown."""
    given, begins = update["package"]["file"], procedure_for(update).package
    if given or not (begins and update["kb"] and kind_of(update).one_of_many):
        return str(given or "")
    return f"{begins}-{update['kb']}-x64-en.exe"


def lead(update: Update) -> str:
    """Return how to find an update: file name and article, or else its build and the table of builds.

    A security update has two forms. The .msp comes first, because it never restarts Windows by itself.
    """
    sources = ", ".join(filter(None, (file_name(update), article(update))))
    if article(update) and _is_in_update_catalog(update) and not update["package"]["file"]:
        return f"the .msp from {link(update)}, or {sources}"
    if sources or not kind_of(update).by_build:
        return sources
    listed = f"{update['result']['build']} in {_BUILDS}"
    if _is_in_update_catalog(update):
        return f"the .msp from {link(update)}; its KB article: see build {listed}"
    return listed


def to_download(updates: Iterable[Update]) -> str:
    """Return a sentence that names the downloads, each with how to find it."""
    named = []
    for update in updates:
        title, where = str(update["title"] or update["id"]), lead(update)
        named.append(f"{title} ({where})" if where else title)
    return f"Download from Microsoft: {'; '.join(named)}."
