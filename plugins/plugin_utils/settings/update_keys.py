# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The update for a name: its key in the catalogue, in any spelling, or the number of its KB article."""

import re
from collections.abc import Iterable, Mapping

from ..formats.update import Update
from ..hosts.errors import Refused
from ..updates.cumulative import has_update
from ..updates.kinds import kind_of
from ..updates.levels import has_package_path
from ..updates.security import ALL_IN_FOLDER, NEWEST_SECURITY_UPDATE, is_for_same_cu, is_release, newest_keys
from ..updates.task_updates import WINDOWS_UPDATES
from .suggestions import bare, did_you_mean, nearest

_ARTICLE = re.compile(r"(?:kb|q)?(\d{5,7})")
# Without a product: a month's updates for all of them.
_LIKE_A_RELEASE = re.compile(r"exchange(20[2-9]\d[01]\d|new)")
_MONTH = re.compile(r"20[2-9]\d-?\d\d(?!\d)")
_PRODUCT = re.compile(r"5\.?5|2000|2003|2013|2016|2019|(?:(?<=exchange)|\b)se\b")
_SERVICE_PACK = re.compile(r"(?:exchange)?(?:sp|servicepack)(\d)")
_OLD_HOTFIX = re.compile(
    r"(?:exchange(?P<version>55|2000|2003)(?P<level>sp[0-4])?)?(?:kb|q)?(?P<number>[0-9]{6,7}[a-z]?)"
)
_OLD_ARTICLE = re.compile(r"[^45][0-9]{5}[a-z]?")
"""Six digits after KB. With a 4 or 5 in front, they are rather a recent number that has lost a digit."""
_MOST_LISTED = 8
_ADD_IT = "A package in your package folder, or a catalogue file, can add an update"


class UnknownUpdate(Refused):
    """A name that is no usable update of the catalogue."""


def update_keys(written: str, catalogue: Mapping[str, Update]) -> list[str]:
    """Return the keys for a name. A release of security updates has several.

    Raises Refused like ``update_key``, and for a release that was withdrawn.
    """
    bare_name = bare(written)
    releases = {key: str(entry["release"]) for key, entry in catalogue.items() if entry["release"]}
    keys = [key for key, release in releases.items() if bare(release) == bare_name]
    if is_newest(written):
        # Packages that are newer than the catalogue have no release.
        keys = newest_keys([entry for entry in catalogue.values() if kind_of(entry).is_security_update])
        if bare_name == ALL_IN_FOLDER:
            return _packaged_updates(catalogue, keys)
    elif not keys and (is_release(written) or _LIKE_A_RELEASE.match(bare_name)):
        release_names = sorted(set(releases.values()))
        similar_release = nearest(written, _names_of_same_month(written, [*release_names, NEWEST_SECURITY_UPDATE]))
        latest_releases = ", ".join(release_names[-3:])
        remedy = f"{did_you_mean(similar_release)}The latest are {latest_releases}; a catalogue file can add others"
        raise UnknownUpdate(f"the catalogue has no update {written}", remedy=remedy)

    keys = keys or [update_key(written, catalogue)]
    for key in keys:
        entry = catalogue[key]
        if entry.get("instead"):
            raise UnknownUpdate(f"{written} was withdrawn: {entry['why']}", remedy=f"Name {entry['instead']}")
    return keys


def _packaged_updates(catalogue: Mapping[str, Update], newest_keys: Iterable[str]) -> list[str]:
    """Return the updates of Exchange 2013 and later that have a package, so that each server gets what fits it.

    If a cumulative update has no package, and no other installation media upgrade it, its newest known update (one of
    ``newest_keys``) is included, so that the missing package is reported.
    """
    packaged = [key for key, entry in catalogue.items() if kind_of(entry).is_shown_by_build and has_package_path(entry)]
    chosen = [key for key in packaged if not catalogue[key].get("instead")]
    if not chosen:
        raise Refused(
            f"{ALL_IN_FOLDER} stands for all updates with a package, and there is none",
            remedy="Put Microsoft's downloads into a folder, and specify it in mailops_exchange_catalogue",
        )
    cumulative_updates = [catalogue[key] for key in chosen if kind_of(catalogue[key]).is_cumulative_update]
    for key in newest_keys:
        update = catalogue[key]
        if any(is_for_same_cu(catalogue[chosen_key], _build_of(update)) for chosen_key in chosen):
            continue
        of_same_product = [entry for entry in cumulative_updates if entry["product"] == update["product"]]
        if not any(has_update(update, _build_of(entry)) for entry in of_same_product):
            chosen.append(key)
    # The order of the catalogue gives the same plan for the same updates, even if some packages are still missing.
    return [key for key in catalogue if key in chosen]


def _build_of(update: Update) -> object:
    return update["result"]["build"]


def update_key(written: str, catalogue: Mapping[str, Update]) -> str:
    """Return the key of an update in the catalogue. Raises Refused if it is unknown or ambiguous."""
    if written in catalogue:
        return written

    keys = [key for key in catalogue if bare(key) == bare(written)]
    keys = keys or [key for key, entry in catalogue.items() if is_name_of_update(written, key, entry["kb"])]
    if len(keys) == 1:
        return keys[0]
    if keys:
        remedy = f"Use the key of one of them: {_join_sorted(keys)}"
        raise UnknownUpdate(f"{written} is the KB article of several updates", remedy=remedy)

    if service_packs := _service_packs_with_number(written, catalogue):
        remedy = f"Write its name with the product: {_join_sorted(service_packs)}"
        raise UnknownUpdate(f"the catalogue has no update {written}", remedy=remedy)
    if remedy := _advise_on_old_hotfix(written, catalogue):
        raise UnknownUpdate(f"the catalogue has no update {written}", remedy=remedy)

    similar_key = nearest(written, _names_of_same_month(written, catalogue))
    if similar_key is None and bare(written)[:1] in ("k", "q"):
        article = nearest(written, sorted({kb for entry in catalogue.values() if (kb := entry["kb"])}))
        if article:
            raise UnknownUpdate(f"the catalogue has no update {written}", remedy=did_you_mean(article) + _ADD_IT)
    raise UnknownUpdate(
        f"the catalogue has no update {written}",
        remedy=did_you_mean(similar_key) + _list_product_updates(written, similar_key, catalogue),
    )


def is_name_of_update(written: str, key: str, kb: str | None) -> bool:
    """Return whether a name means an update with this key and article. Several updates can share an article."""
    bare_name = bare(written)
    article = _ARTICLE.fullmatch(bare_name)
    return bare_name == bare(key) or bool(article and bare(kb or "") == f"kb{article[1]}")


def article_number(written: str) -> str:
    """Return a KB number in any spelling as KBnnnnnnn, or "" for another name."""
    article = _ARTICLE.fullmatch(bare(written))
    return f"KB{article[1]}" if article else ""


def split_names(text: str) -> list[str]:
    """Return the names of updates in a text, with commas or blanks between them. KB 5999901 is one name."""
    return re.findall(r"[^\s,;\[\]]+", re.sub(r"(?i)\b(kb|q)\s+(?=\d)", r"\1", text))


def is_newest(written: str) -> bool:
    """Return whether a name stands for the newest updates instead of a certain one."""
    return bare(written) in (ALL_IN_FOLDER, bare(NEWEST_SECURITY_UPDATE))


def _service_packs_with_number(written: str, catalogue: Mapping[str, Update]) -> list[str]:
    """Return the keys that a bare "SP2" may mean: those whose package the site has, or else all."""
    number = _SERVICE_PACK.fullmatch(bare(written))
    keys = [key for key in catalogue if number and key.endswith(f"-sp{number[1]}")]
    return [key for key in keys if has_package_path(catalogue[key])] or keys


def _advise_on_old_hotfix(written: str, catalogue: Mapping[str, Update]) -> str:
    """Return the entry for a hotfix up to Exchange 2003, or "" for another name. A similar number is another hotfix."""
    name = _OLD_HOTFIX.fullmatch(bare(written))
    if not name or not (name["version"] or (_OLD_ARTICLE.fullmatch(name["number"]) and not _MONTH.match(written))):
        return ""
    number = name["number"]
    version = name["version"] or "2003"
    prefix = "-".join(filter(None, [f"exchange{version}", name["level"]]))
    same_hotfix = [key for key in catalogue if key.startswith(f"exchange{version}-") and key.endswith(f"-kb{number}")]
    known = f"For that KB article it has {_join_sorted(same_hotfix)}. " if same_hotfix else ""
    product = version.replace("55", "5.5")
    other_versions = "" if name["version"] else " (for 2000 or 5.5, begin it with exchange2000 or exchange55)"
    package = f"{{path: Exchange{product}-KB{number}-x86-ENU.exe, sha256: kb{number}.sha256}}"
    return (
        f'{known}To add a hotfix of Exchange {product}, write the line "{prefix}-kb{number}: {{package: {package}}}" '
        f"into a catalogue file{other_versions}. Put in the paths of your package and of the file with its SHA-256"
    )


def _names_of_same_month(written: str, names: Iterable[str]) -> list[str]:
    """Return the names that may be meant. If a month was given, similar names of other months are left out."""
    month = _MONTH.search(written)
    if month is None:
        return list(names)
    return [name for name in names if bare(month[0]) in bare(name)]


def _list_product_updates(written: str, similar_key: str | None, catalogue: Mapping[str, Update]) -> str:
    """Return a sentence that lists the last updates of the product that is probably meant, or else the usual names."""
    product_in_name = _PRODUCT.search(written.casefold())
    product = catalogue[similar_key]["product"] if similar_key else None
    if product is None and product_in_name:
        product = "5.5" if product_in_name[0] in ("55", "5.5") else product_in_name[0]
    keys = [key for key, entry in catalogue.items() if product is not None and entry["product"] == product]
    if not keys:
        return f"Write a KB number, or a name such as {NEWEST_SECURITY_UPDATE} or {WINDOWS_UPDATES}. {_ADD_IT}"
    earlier = f" and {len(keys) - _MOST_LISTED} more" if len(keys) > _MOST_LISTED else ""
    listed = _join_sorted(keys[-_MOST_LISTED:])
    return f"For Exchange {str(product).upper()} it has {listed}{earlier}; a catalogue file can add others"


def _join_sorted(keys: Iterable[str]) -> str:
    return ", ".join(sorted(keys))
