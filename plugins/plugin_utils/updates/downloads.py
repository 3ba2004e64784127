# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Downloads for an update, with file name and address."""

from collections.abc import Iterable

from ..formats.update import Update
from .kinds import kind_of
from .procedures import procedure_for
from .security import is_hotfix_update, release_month

# V: Microsoft's table of builds, with a link to the article of each.
_BUILD_TABLE_URL = "https://learn.microsoft.com/exchange/new-features/build-numbers-and-release-dates"
# R: leads to the article at its current address, which names the download.
_ARTICLE_URL = "https://support.microsoft.com/help/{}"
# V: KB5011363 says that the .msp is there, and that it is the form for automation. V: links in published
# articles, also with the name of a product in place of a number.
_UPDATE_CATALOG_URL = "https://www.catalog.update.microsoft.com/Search.aspx?q={}"


def article_address(kb: str | None) -> str:
    """Return the address of a KB article, or "" without its number."""
    number = str(kb or "").upper().removeprefix("KB")
    return _ARTICLE_URL.format(number) if number.isdecimal() else ""


def release_notes_of(update: Update) -> str:
    """Return the address of an update's article, or of the table that leads to it. Empty if neither is known."""
    return article_address(update["kb"]) or (_BUILD_TABLE_URL if kind_of(update).is_security_update else "")


def catalog_search(kb: str | None, product: str) -> str:
    """Return the address at which the Update Catalog lists an update, or without a KB number all of its product."""
    return _UPDATE_CATALOG_URL.format(
        kb or f"Exchange+Server+{product if product.isdigit() else 'Subscription+Edition'}"
    )


def download_link(update: Update) -> str:
    """Return the one address at which an update is found best, or "" if none is known."""
    if _is_in_update_catalog(update):
        return catalog_search(update["kb"], str(update["product"]))
    return release_notes_of(update)


def _is_in_update_catalog(update: Update) -> bool:
    """Return whether the Microsoft Update Catalog can be expected to have an update of Exchange 2013 or later.

    It lacks the paid updates, and the hotfix updates of April 2025 and May 2026 [V, the Exchange team's posts on them].
    So no hotfix update is looked for there.
    """
    if not kind_of(update).is_security_update or is_hotfix_update(update):
        return False
    end_of_support = procedure_for(update).supported_until
    # An update without a month is newer than the catalogue.
    return not end_of_support or "" < release_month(update) <= end_of_support[:7]


def file_name(update: Update) -> str:
    """Return the file name of the package on Microsoft's page, or "" if it is unknown."""
    if update["package"]["file"]:
        return str(update["package"]["file"])
    prefix = procedure_for(update).package_prefix
    if prefix and update["kb"] and kind_of(update).is_security_update:
        return f"{prefix}-{update['kb']}-x64-en.exe"
    return ""


def where_to_find(update: Update) -> str:
    """Return how to find an update: file name and article, or else its build and the table of builds.

    A security update has two forms. The .msp comes first, because it never restarts Windows by itself.
    """
    article = article_address(update["kb"])
    sources = ", ".join(filter(None, (file_name(update), article)))
    if article and _is_in_update_catalog(update) and not update["package"]["file"]:
        return f"the .msp from {download_link(update)}, or {sources}"
    if sources or not kind_of(update).is_shown_by_build:
        return sources
    in_build_table = f"{update['result']['build']} in {_BUILD_TABLE_URL}"
    if _is_in_update_catalog(update):
        return f"the .msp from {download_link(update)}, and for its KB article see build {in_build_table}"
    return in_build_table


def download_advice(updates: Iterable[Update]) -> str:
    """Return a sentence that names the downloads, each with how to find it."""
    downloads = []
    for update in updates:
        title = str(update["title"] or update["id"])
        where = where_to_find(update)
        downloads.append(f"{title} ({where})" if where else title)
    return f"Download from Microsoft: {'; '.join(downloads)}."
