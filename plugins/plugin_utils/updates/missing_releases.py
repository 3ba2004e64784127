# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The releases of the catalogue that a server lacks, whatever a run specifies, and how to get them."""

import re
from collections.abc import Mapping, Sequence

from ..formats.host import Exchange
from ..formats.update import Update
from . import levels, security, versions
from .downloads import download_advice, where_to_find
from .kinds import kind_of
from .paid_updates import needs_contract, no_more_updates_message

_LATER_RELEASE = re.compile(r"(?:KB|Q)\d+-v(\d+)[^\\/]*$", re.IGNORECASE)
"""In the name of a package, such as Exchange2000-KB926666-v2-x86-ENU.exe."""


def release_name(entry: Update) -> str:
    """Return the name of an update's release, or its key if it is newer than the collection."""
    return str(entry["release"] or entry["id"])


def security_updates(catalogue: Mapping[str, Update]) -> list[Update]:
    """Return the security updates of Exchange 2013 and later, without withdrawn ones."""
    return [entry for entry in catalogue.values() if kind_of(entry).is_security_update and not entry.get("instead")]


def missing_updates(catalogue: Mapping[str, Update], build: object) -> list[Update]:
    """Return the entries of the security updates that a server with that build lacks, the oldest first."""
    for_its_cu = [entry for entry in security_updates(catalogue) if security.is_for_same_cu(entry, build)]
    missing = [entry for entry in for_its_cu if not security.has_update(entry, build)]
    return sorted(missing, key=lambda entry: versions.build_numbers(entry["result"]["build"]))


def missing_releases(catalogue: Mapping[str, Update], exchange: Exchange) -> list[Update]:
    """Return the security updates that a server lacks, or before Exchange 2013 its missing service packs."""
    if versions.is_modern(exchange):
        return missing_updates(catalogue, exchange["build"])
    level = levels.Level.of(exchange)
    of_product = [entry for entry in catalogue.values() if entry["product"] == exchange["product"]]
    service_packs = [entry for entry in of_product if kind_of(entry).is_service_pack and not levels.is_suite(entry)]
    missing = [entry for entry in service_packs if not levels.has_update(entry, level)]
    return sorted(missing, key=lambda entry: int(entry["result"]["service_pack"]))


def fixes_of_cu(catalogue: Mapping[str, Update], build: object) -> str:
    """Return the month up to which a build's cumulative update has the security fixes, or "" if its entry has none."""
    its_cu = (entry for entry in catalogue.values() if "fixes_until" in entry and security.is_for_same_cu(entry, build))
    return next((entry["fixes_until"] for entry in its_cu), "")


def has_fixes_of(update: Update, build: object, catalogue: Mapping[str, Update]) -> bool:
    """Return whether a server has the fixes of a security update that is for another cumulative update (CU)."""
    month = security.release_month(update)
    of_its_cu = [entry for entry in security_updates(catalogue) if security.is_for_same_cu(entry, build)]
    if month and any(
        security.has_update(entry, build) and security.release_month(entry) >= month for entry in of_its_cu
    ):
        return True
    if month and month > (fixes_of_cu(catalogue, build) or month):
        return False
    # A later CU contains them, unless it was out by then, and got a package of its own.
    has_later_cu = versions.build_numbers(build) > versions.build_numbers(update["result"]["build"])
    return has_later_cu and not (month and month in map(security.release_month, of_its_cu))


def describe_earlier_release(update: Update, exchange: Exchange) -> str | None:
    """Return a text if a server up to Exchange 2003 has a hotfix, but not the later release that its package is."""
    package = update["package"]
    ending = _LATER_RELEASE.search(str(package["file"] or package["path"] or ""))
    if not ending or versions.is_modern(exchange) or kind_of(update).shown_by != "hotfix":
        return None
    number = levels.hotfix_number(update)
    if number not in exchange["hotfixes"] or exchange.get("release_numbers", {}).get(number, 1) >= int(ending[1]):
        return None
    return (
        f"It has {number}, but does not list the specified release {number}-v{ending[1]}. No run installs a hotfix over"
        " an earlier release, so run that package on the server. If you have, remove the ending from its file name."
    )


def newer_updates(catalogue: Mapping[str, Update], product: str, build: object) -> tuple[list[str], str]:
    """Return the security updates that a server with that build lacks, the oldest first, and how to get the last."""
    missing = missing_updates(catalogue, build)
    if not missing:
        return [], ""
    return [release_name(entry) for entry in missing], how_to_get(missing, product)


def outdated_cumulative_update(catalogue: Mapping[str, Update], exchange: Exchange) -> str | None:
    """Return a sentence if a cumulative update gets no more security updates, but a later one of its product does."""
    updates = [entry for entry in security_updates(catalogue) if entry["product"] == exchange["product"]]
    newest_keys = set(security.newest_keys(updates))
    installed_cu = versions.build_numbers(exchange["build"])[:3]
    serviced_cus = {
        versions.build_numbers(entry["result"]["build"])[:3] for entry in updates if entry["id"] in newest_keys
    }
    if installed_cu in serviced_cus or not any(cu > installed_cu for cu in serviced_cus):
        return None
    name = exchange["cumulative_update"] or "its cumulative update"
    return f"Microsoft no longer releases security updates for {name}: install a newer cumulative update."


def supplied_instead_of_paid(missing: Sequence[Update]) -> Update | None:
    """Return the newest of a server's missing updates that has a package, if the last one needs a paid contract."""
    if not missing or not needs_contract(missing[-1]):
        return None
    return next(filter(levels.has_package_path, reversed(missing)), None)


def how_to_get(missing: Sequence[Update], product: str) -> str:
    """Return the package or the download of the newest missing update, which contains the others."""
    newest = missing[-1]
    if levels.has_package_path(newest):
        return f"Its package is {newest['package']['path']}."
    if needs_contract(newest):
        text = no_more_updates_message(product)
        public = [entry for entry in missing if not needs_contract(entry)]
        last_public = f" The last public one: {where_to_find(public[-1])}." if public else ""
        return text[:1].upper() + text[1:] + last_public
    return download_advice([newest])
