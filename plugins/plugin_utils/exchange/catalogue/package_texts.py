# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The texts of a package, and how far the signed ones prove which update it is.

Microsoft signs every one of its programs, so a signature alone proves no update. This is known of real packages:

* An .msp has a name for display in its table MsiPatchMetadata [V, Windows Installer's documentation of that table].
  Windows Installer logs Exchange's as "Security Update for Exchange Server 2019 Cumulative Update 12 (KB5019758)
  15.2.1118.20" [V, learn.microsoft.com/answers/questions/1158449]. So the signature covers product, KB article and
  build [I].
* An .exe extracts that .msp [V, KB5011363]. What its version resource has is not documented [U], so the build or the KB
  article is enough there. A package with neither needs its hash in a catalogue file.
"""

import re
from collections.abc import Iterable, Mapping
from enum import IntEnum
from typing import Any

from ...updates.kinds import has_four_part_build
from .modern_exchange import product_and_cu

_BUILD = re.compile(r"(?<![\d.])15\.0?([012])\.0*(\d{3,5})\.0*(\d{1,3})(?![\d.])")
_ARTICLE = re.compile(r"(?<![A-Za-z])KB[\s_-]?(\d{6,7})(?!\d)", re.IGNORECASE)
CU_PATTERN = re.compile(r"(?:Cumulative\s+Update|(?<![A-Za-z])CU)[\s_-]*(\d{1,2})(?!\d)", re.IGNORECASE)
PRODUCT_PATTERN = re.compile(
    r"Exchange(?:[\s_-]*Server)?[\s_-]*(2013|2016|2019|SE\b|Subscription[\s_-]*Edition)", re.IGNORECASE
)
_SERVER = re.compile(r"Exchange[\s_-]*Server", re.IGNORECASE)
_OLDER_PRODUCT = re.compile(r"Exchange(?:[\s_-]*Server)?[\s_-]*(?:5\.?5|200[037]|2010)", re.IGNORECASE)
UPDATE_TITLE_PATTERN = re.compile(
    r"(?:Security|Hotfix) Update for Exchange|^Exchange.{0,200}\.msp$", re.IGNORECASE | re.MULTILINE
)
"""Title or file name of an update without a KB article. Tools and agents for Exchange have neither."""


class Proof(IntEnum):
    """The evidence that a file is an update. Of several files for one update, that with the highest value is used."""

    NONE = 0
    BUILD = 1
    """The signature covers its build, which the programs inside the update have, too."""
    ARTICLE = 2
    """The signature covers its KB article."""
    FULL = 3
    LISTED = 4
    """A catalogue file has its hash."""


def signed_proof(labels: Iterable[str], update: Mapping[str, Any], *, new: bool) -> Proof:
    """Return how far the signed texts of a file prove that it is an update.

    ``new``: the catalogue lacks the update, so its KB article and its build may be taken from the file's name.
    """
    text = " \n".join(labels)
    number = re.sub(r"\D", "", str(update.get("kb") or ""))
    has_article = bool(number and re.search(rf"(?<!\d){number}(?!\d)", text))
    if not has_four_part_build(update):
        return Proof.FULL if has_article else Proof.NONE
    build = str(update["result"]["build"])
    # The version of another product may begin with 15, too.
    if build in builds_in(text) and (product_and_cu(build)[1] or names_exchange(text)):
        if has_article:
            return Proof.FULL
        # Release notes are confirmed by their KB article, so a name must not choose it.
        return Proof.BUILD if not new or (not number and UPDATE_TITLE_PATTERN.search(text)) else Proof.NONE
    if has_article and fits_build(text, build) and (not new or names_exchange(text)):
        return Proof.ARTICLE
    return Proof.NONE


def names_exchange(text: str) -> bool:
    """Return whether a text mentions Exchange 2013 or later."""
    return bool(PRODUCT_PATTERN.search(text) or (_SERVER.search(text) and not _OLDER_PRODUCT.search(text)))


def builds_in(text: str) -> list[str]:
    """Return the builds of Exchange 2013 and later in a text."""
    return [f"15.{minor}.{cu_build}.{revision}" for minor, cu_build, revision in _BUILD.findall(text)]


def articles_in(text: str) -> list[str]:
    """Return the KB articles in a text."""
    return [f"KB{number}" for number in _ARTICLE.findall(text)]


def fits_build(text: str, build: str) -> bool:
    """Return whether a text fits the product and cumulative update of a build, as far as it mentions any."""
    product, update = product_and_cu(build)
    # All products except Subscription Edition are named after a year.
    years = {name if name.isdigit() else "" for name in PRODUCT_PATTERN.findall(text)}
    updates = {f"CU{int(number)}" for number in CU_PATTERN.findall(text)}
    year = str(product) if str(product).isdigit() else ""
    return (not years or year in years) and (not updates or update in updates)
