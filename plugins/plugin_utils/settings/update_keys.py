# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The update for a name: its key in the catalogue, in any spelling, or the number of its KB article."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

from ..formats.update import Update
from ..hosts.errors import Refused
from ..updates.cumulative import has_update
from ..updates.kinds import kind_of
from ..updates.levels import package_given
from ..updates.security import FOLDER, NEWEST, for_cumulative, is_release, newest
from .suggestions import did_you_mean, nearest

_ARTICLE = re.compile(r"(?:kb|q)?(\d{5,7})")
# Without a product: a month's updates for all of them.
_LIKE_A_RELEASE = re.compile(r"exchange(20[2-9]\d[01]\d|new)")
_MONTH = re.compile(r"20[2-9]\d-?\d\d(?!\d)")
_PRODUCT = re.compile(r"5\.?5|2000|2003|2013|2016|2019|(?:(?<=exchange)|\b)se\b")


class UnknownUpdate(Refused):
    """A name that is no usable update of the catalogue."""


def update_keys(written: str, known: Mapping[str, Update]) -> list[str]:
    """Return the keys for a name. A release of security updates has several.

    Raises Refused like ``update_key``, and for a release that was withdrawn.
    """
    plain = _plain(written)
    releases = {key: str(entry["release"]) for key, entry in known.items() if entry["release"]}
    keys = [key for key, release in releases.items() if _plain(release) == plain]
    if is_newest(written):
        # Packages that are newer than the catalogue have no release.
        keys = newest([entry for entry in known.values() if kind_of(entry).one_of_many])
        if plain == FOLDER:
            return _packaged_updates(known, keys)
    elif not keys and (is_release(written) or _LIKE_A_RELEASE.match(plain)):
        names = sorted(set(releases.values()))
        near = nearest(written, _of_its_month(written, [*names, NEWEST]))
        remedy = f"{did_you_mean(near)}The latest are {', '.join(names[-3:])}; a catalogue file can add others"
        raise UnknownUpdate(f"the catalogue has no update {written}", remedy=remedy)
    keys = keys or [update_key(written, known)]
    for entry in (known[key] for key in keys):
        if entry.get("instead"):
            raise UnknownUpdate(f"{written} was withdrawn: {entry['why']}", remedy=f"Name {entry['instead']}")
    return keys


def _packaged_updates(known: Mapping[str, Update], last: Iterable[str]) -> list[str]:
    """Return the updates of Exchange 2013 and later that have a package, so that each server gets what fits it.

    If a cumulative update has no package, and no other medium upgrades it, its newest known update is included
    (``last``), so that the missing package is reported.
    """
    there = [key for key, entry in known.items() if kind_of(entry).by_build and package_given(entry)]
    there = [key for key in there if not known[key].get("instead")]
    if not there:
        raise Refused(
            f"{FOLDER} stands for all updates with a package, and there is none",
            remedy="Put Microsoft's downloads into a folder, and specify it in mailops_exchange_catalogue",
        )
    whole = [known[key] for key in there if kind_of(known[key]).whole]
    for key in last:
        build, product = known[key]["result"]["build"], known[key]["product"]
        served = any(for_cumulative(known[each], build) for each in there)
        if not served and not any(
            each["product"] == product and has_update(known[key], _build_of(each)) for each in whole
        ):
            there.append(key)
    # The order of the catalogue gives the same plan for the same updates, even if some packages are still missing.
    return [key for key in known if key in there]


def _build_of(update: Update) -> object:
    return update["result"]["build"]


def update_key(written: str, known: Mapping[str, Update]) -> str:
    """Return the key of an update in the catalogue ``known``. Raises Refused if it is unknown or ambiguous."""
    if written in known:
        return written
    keys = [key for key in known if _plain(key) == _plain(written)]
    keys = keys or [key for key, entry in known.items() if means(written, key, entry["kb"])]
    if len(keys) == 1:
        return keys[0]
    if keys:
        remedy = f"Use the key of one of them: {_list(keys)}"
        raise UnknownUpdate(f"{written} is the KB article of several updates", remedy=remedy)
    like = nearest(written, _of_its_month(written, known))
    if like is None and _plain(written)[:1] in ("k", "q"):
        article = nearest(written, sorted({kb for entry in known.values() if (kb := entry["kb"])}))
        if article:
            raise UnknownUpdate(
                f"the catalogue has no update {written}", remedy=f"{did_you_mean(article)}It knows {_list(known)}"
            )
    raise UnknownUpdate(
        f"the catalogue has no update {written}", remedy=did_you_mean(like) + _of_product(written, like, known)
    )


def means(written: str, key: str, kb: str | None) -> bool:
    """Return whether a name means an update with this key and article. Several updates can share an article."""
    plain = _plain(written)
    article = _ARTICLE.fullmatch(plain)
    return plain == _plain(key) or bool(article and _plain(kb or "") == f"kb{article[1]}")


def article_number(written: str) -> str:
    """Return a KB number in any spelling as KBnnnnnnn, or "" for another name."""
    article = _ARTICLE.fullmatch(_plain(written))
    return f"KB{article[1]}" if article else ""


def is_newest(written: str) -> bool:
    """Return whether a name stands for the newest updates instead of a certain one."""
    return _plain(written) in (FOLDER, _plain(NEWEST))


def _plain(key: str) -> str:
    return re.sub(r"[\W_]+", "", key.casefold())


def _of_its_month(written: str, names: Iterable[str]) -> list[str]:
    """Return the names that may be meant. If a month was given, similar names of other months are left out."""
    month = _MONTH.search(written)
    return [name for name in names if month is None or _plain(month[0]) in _plain(name)]


def _of_product(written: str, like: str | None, known: Mapping[str, Update]) -> str:
    """Return the updates for the product that was named or is likely meant, or else all updates."""
    named = _PRODUCT.search(written.casefold())
    product = known[like]["product"] if like else None
    if product is None and named:
        product = "5.5" if named[0] in ("55", "5.5") else named[0]
    keys = [key for key, entry in known.items() if product is not None and entry["product"] == product]
    if not keys:
        return f"It has {_list(known)}; specify a catalogue file with your own entries"
    return f"For Exchange {str(product).upper()} it has {_list(keys)}; a catalogue file can add others"


def _list(keys: Any) -> str:
    return ", ".join(sorted(keys))
