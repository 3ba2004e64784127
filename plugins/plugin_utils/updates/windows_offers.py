# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The selection among the updates that Windows Update offers, with a reason for each one that is left out."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ..formats.articles import Article, Offer
from .task_updates import ELLIPSIS, article_of, full_title, kb_numbers
from .windows_categories import (
    CRITICAL,
    DEFINITIONS,
    ROLLUPS,
    SECURITY,
    UPGRADES,
    classification,
    comparable_name,
    may_be_selected,
)

ACCEPT_SETTING = "mailops_exchange_windows_accept"
REJECT_SETTING = "mailops_exchange_windows_reject"
CATEGORIES_SETTING = "mailops_exchange_windows_categories"
EXCHANGE_TITLE_PATTERN = "(?<![a-z])Exchange(?![a-z])"
"""Pattern for the titles of Exchange's own updates. A translation may have any character beside the word."""
_DEFENDER_ARTICLES = frozenset({"KB2267602", "KB4052623"})
"""Defender's definitions and its platform [V, ansible.windows#530; the second: published histories of updates]."""
_FRAMEWORK_TITLE = re.compile(r"Microsoft \.NET Framework \d")
"""Title of a version of .NET Framework, unless it is that of a repair [V, the title of KB4486105]."""
_WINDOWS_UPGRADE_TITLE = re.compile(r"Windows Server \d{4}(?: \(KB\d+\))?")
"""Title of an upgrade, as which KB5044284 was offered to Windows Server 2019 and 2022 [R]."""
_KB_NUMBER = re.compile(r"KB[\s_:-]*(\d+)|(\d{6,7})", re.IGNORECASE)
_SEPARATORS = re.compile(r"(?:[\s;,/|+&]|and)*")
_DOT_NET_SYNTAX = re.compile(r"(?<=\(\?)<\w+>|(?<=\(\?)i\)")
"""A named group and a switch for capitals, which .NET writes in another way than Python."""
_RELEASE_NUMBERS = re.compile(r"\d{6,7}|(?<=[SH]U)\d+")
"""The numbers in which two updates for the same Exchange differ: KB5128895, SU9."""

REASON_TEXTS = {
    "exchange": "Exchange's updates are installed from their package",
    "definitions": "Defender installs its definitions itself",
    "rejected": f"{REJECT_SETTING} lists it",
    "hidden": "it is hidden on the server",
    "not_accepted": f"{ACCEPT_SETTING} does not list it",
    "framework": f"a new .NET Framework is installed only if {ACCEPT_SETTING} lists it",
    "upgrade": f"an upgrade of Windows is installed only if {ACCEPT_SETTING} lists it",
    "category": "its categories ({}) are not selected",
    "unknown_category": "it is unknown whether its categories ({}) are among the selected ones",
    "mistyped_category": "its categories ({}) are not selected, and one of the selected ones matches nothing",
}
"""Reason for which an update is left out -> its words."""
DOUBTFUL_REASONS = ("unknown_category", "mistyped_category")
"""Reasons that the operator may not have intended. The server does not count as updated."""


def why_left_out(offer: Offer) -> str:
    """Return why an update is left out, in words."""
    return REASON_TEXTS[offer["reason"]].format(", ".join(offer["categories"]))


def is_for_exchange(article: Article) -> bool:
    """Return whether an update is one of Exchange, by its title."""
    return re.search(EXCHANGE_TITLE_PATTERN, article["title"], re.IGNORECASE) is not None


def pattern_for(article: Article) -> str:
    """Return what selects only this update in win_updates, which appends the numbers to the title [V, its source].

    The number would not do, because an upgrade of Windows may have that of a cumulative update. The article of a third
    party's update in WSUS can be any text, before which the module writes KB, too [V, ansible.windows#247].
    """
    title = article["title"].removesuffix(ELLIPSIS)
    pattern = r"^\s*" + r"\s+".join(map(re.escape, title.split()))
    is_title_complete = title == article["title"]
    return pattern + r"\s*(KB.*)?$" if is_title_complete else pattern


def _with_other_numbers(text: str) -> str:
    """Return a title or a KB number as another release of the same update would have it."""
    return _RELEASE_NUMBERS.sub(lambda match: "0" * len(match[0]), text)


@dataclass(frozen=True)
class ListEntry:
    """An entry of the accept or reject list: KB numbers, a title, a part of it, or a regular expression."""

    text: str

    @property
    def numbers(self) -> set[str]:
        """KB numbers, if the entry consists of nothing else."""
        other_text = _KB_NUMBER.sub("", self.text)
        if not _SEPARATORS.fullmatch(other_text):
            return set()
        return {f"KB{match[1] or match[2]}" for match in _KB_NUMBER.finditer(self.text)}

    @property
    def pattern(self) -> re.Pattern[str] | None:
        """The entry as a regular expression, or None if it is none."""
        python_syntax = _DOT_NET_SYNTAX.sub(lambda match: ":)" if match[0] == "i)" else ":", self.text)
        try:
            return re.compile(python_syntax, re.IGNORECASE)
        except re.error:
            return None

    def specifies(self, offer: Offer) -> bool:
        """Return whether the entry means this very update: by its number or its title."""
        text = comparable_name(self.text)
        is_part_with_number = (
            bool(offer["kb"]) and comparable_name(offer["kb"]) in text and text in comparable_name(full_title(offer))
        )
        return (
            not self.numbers.isdisjoint(offer["kbs"]) or is_part_with_number or text == comparable_name(offer["title"])
        )

    def matches(self, offer: Offer) -> bool:
        """Return whether the entry includes an update."""
        if self.specifies(offer) or " ".join(self.text.split()).casefold() in offer["title"].casefold():
            return True
        return bool(self.pattern and self.pattern.search(offer["title"] + " ".join(offer["kbs"])))

    def singles_out(self, offer: Offer) -> bool:
        """Return whether the entry includes an update, but not the next one, whose title has other numbers.

        A word like "Exchange" only keeps Windows Update from installing it. That must not hide every later update.
        """
        other_release: Offer = {
            **offer,
            "title": _with_other_numbers(offer["title"]),
            "kb": "",
            "kbs": [_with_other_numbers(kb) for kb in offer["kbs"]],
        }
        return self.specifies(offer) or (self.matches(offer) and not self.matches(other_release))


@dataclass(frozen=True)
class Selection:
    """The settings that select Windows updates."""

    categories: Sequence[str]
    accept: Sequence[str] = ()
    reject: Sequence[str] = ()

    def offers(self, result: Mapping[str, Any]) -> list[Offer]:
        """Return every update in a result of win_updates, whatever that call has selected, each with its reason."""
        rows = [*(result.get("updates") or {}).values(), *(result.get("filtered_updates") or {}).values()]
        offers = [_read_offer(row) for row in rows]
        has_mistyped_category = any(self._unmatched_categories(offers))
        offered_categories = [name for offer in offers for name in offer["categories"]]
        has_unknown_translation = may_be_selected(self.categories, offered_categories)
        for offer, row in zip(offers, rows, strict=True):
            if reason := self._exclusion_by_name(offer):
                offer["reason"] = reason
            elif "hidden" in (row.get("filtered_reasons") or ()):
                offer["reason"] = "hidden"
            else:
                offer["reason"] = self._exclusion_by_category(
                    offer, has_mistyped_category=has_mistyped_category, has_unknown_translation=has_unknown_translation
                )
        return sorted(offers, key=lambda offer: (offer["kb"], offer["title"]))

    def still_selected(self, articles: Iterable[Article]) -> list[Article]:
        """Return the articles of an earlier search that the lists do not exclude. They may have changed since."""
        return [article for article in articles if not self._exclusion_by_name(_read_offer(article))]

    def defender_updates(self, offers: Iterable[Offer] = ()) -> list[str]:
        """Return Defender's updates that the accept list specifies. They cost no maintenance, but may share one.

        ``offers``: those of the last result, which show what the reject list excludes by its title.
        """
        accepted = {kb for text in self.accept for kb in ListEntry(text).numbers}
        rejected = {kb for text in self.reject for kb in ListEntry(text).numbers}
        rejected.update(kb for offer in offers if offer["reason"] == "rejected" for kb in offer["kbs"])
        return sorted((_DEFENDER_ARTICLES & accepted) - rejected)

    def unmatched_entries(self, offers: Sequence[Offer]) -> Iterator[tuple[str, str]]:
        """Yield setting and entry for each entry, or each number in one, that matches none of the updates."""
        for setting, texts in ((ACCEPT_SETTING, self.accept), (REJECT_SETTING, self.reject)):
            for text in texts:
                for part in sorted(ListEntry(text).numbers) or [text]:
                    if not any(map(ListEntry(part).matches, offers)):
                        yield setting, part
        yield from ((CATEGORIES_SETTING, name) for name in self._unmatched_categories(offers))

    def _unmatched_categories(self, offers: Sequence[Offer]) -> Iterator[str]:
        offered_names = {"*", *(comparable_name(name) for offer in offers for name in offer["categories"])}
        return (
            name for name in self.categories if not classification(name) and comparable_name(name) not in offered_names
        )

    def _exclusion_by_name(self, offer: Offer) -> str:
        """Return why title and number exclude an update, or ""."""
        if is_for_exchange(offer):
            return "rejected" if any(ListEntry(text).singles_out(offer) for text in self.reject) else "exchange"
        if any(ListEntry(text).matches(offer) for text in self.reject):
            return "rejected"
        if _DEFENDER_ARTICLES.intersection(offer["kbs"]) or DEFINITIONS in map(classification, offer["categories"]):
            return "definitions"
        if self.accept and not any(ListEntry(text).matches(offer) for text in self.accept):
            return "not_accepted"
        return ""

    def _exclusion_by_category(
        self, offer: Offer, *, has_mistyped_category: bool, has_unknown_translation: bool
    ) -> str:
        """Return why its categories exclude an update, or "".

        ``has_mistyped_category``: a selected category matches nothing.
        ``has_unknown_translation``: a category that cannot be translated may be a selected one.
        """
        if any(ListEntry(text).specifies(offer) for text in self.accept):
            return ""
        classifications = {classification(name) for name in offer["categories"]} - {None}
        selected = {classification(name) for name in self.categories} - {None}
        if _FRAMEWORK_TITLE.search(offer["title"]) and classifications.isdisjoint((SECURITY, CRITICAL, ROLLUPS)):
            return "framework"
        if (
            UPGRADES in classifications or _WINDOWS_UPGRADE_TITLE.fullmatch(offer["title"])
        ) and UPGRADES not in selected:
            return "upgrade"
        if classifications & selected or {"*", *map(comparable_name, offer["categories"])}.intersection(
            map(comparable_name, self.categories)
        ):
            return ""
        if has_unknown_translation and not classifications:
            return "unknown_category"
        return "mistyped_category" if has_mistyped_category and classifications & {SECURITY, CRITICAL} else "category"


def read_offers(saved: Iterable[Mapping[str, Any]]) -> list[Offer]:
    """Return the updates that a state file lists as left out, in their proper form."""
    rows = [row for row in saved if str(row.get("reason")) in REASON_TEXTS and isinstance(row.get("categories"), list)]
    return [{**_read_offer(row), "kbs": kb_numbers({"kb": row.get("kbs")}), "reason": row["reason"]} for row in rows]


def one_line(text: object) -> str:
    """Return a text of Windows Update without line breaks, so that no part of it can begin a line of the output."""
    return " ".join(str(text).split())


def _read_offer(row: Mapping[str, Any]) -> Offer:
    article = article_of(row)
    categories = [one_line(name) for name in row.get("categories") or ()]
    return Offer(kb=article["kb"], kbs=kb_numbers(row), title=article["title"], categories=categories, reason="")
