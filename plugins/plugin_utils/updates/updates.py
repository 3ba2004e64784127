# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The updates of a run: those that the operator has specified, their prerequisites, and the level that they lead to."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from ..formats.host import DirectoryServer, Exchange
from ..formats.update import Update
from . import cumulative, levels, security
from .kinds import heaviest_kind, kind_of
from .levels import WINDOWS, Level
from .problems import Problems
from .task_updates import PENDING_RESTART
from .waiting_restart import restart_entry


def with_required(known: Mapping[str, Update], keys: Iterable[str], *, packaged: bool = False) -> list[Update]:
    """Return the entries of these updates in their order, then their prerequisites, with ``prerequisite`` true.

    ``known``: the catalogue, which must contain the keys. ``packaged``: leave out prerequisites without a package,
    which no run can install.
    """
    updates: dict[str, Update] = {key: {**known[key], "prerequisite": False} for key in keys}
    # The list grows during the loop, so that prerequisites of prerequisites are found, too.
    keys_to_visit = list(updates)
    for key in keys_to_visit:
        for requirement in known[key]["requires"]:
            required_key = str(requirement["update"])
            if required_key not in updates and (not packaged or levels.has_package_path(known[required_key])):
                updates[required_key] = {**known[required_key], "prerequisite": True}
                keys_to_visit.append(required_key)
    return list(updates.values())


def title_of(entries: Iterable[Mapping[str, object]]) -> str:
    """Return the titles of several updates as text. Packages of one release are named once."""
    titles = [str(security.describe_release(str(entry.get("release") or "")) or entry["title"]) for entry in entries]
    return ", then ".join(dict.fromkeys(title[:1].upper() + title[1:] for title in titles))


def title_for_builds(entries: Sequence[Update], builds: Iterable[object]) -> str:
    """Return the titles of the updates, without the packages that are for none of the servers' builds."""
    return title_of(_for_builds(entries, builds) or entries)


def _for_builds(entries: Sequence[Update], builds: Iterable[object]) -> list[Update]:
    """Leave out the security updates that fit none of these builds, and no cumulative update among the entries."""
    all_builds = [*builds, *(entry["result"]["build"] for entry in entries if kind_of(entry).is_cumulative_update)]
    return [
        entry
        for entry in entries
        if not kind_of(entry).is_security_update or any(security.is_for_same_cu(entry, build) for build in all_builds)
    ]


@dataclass(frozen=True)
class Target:
    """The level to which virtual servers are upgraded."""

    update: str
    """The key of the last update that brings it."""
    service_pack: int | None
    build: int | None

    def is_reached_by(self, entry: DirectoryServer) -> bool:
        """Return whether a virtual server has been upgraded. ``entry``: its entry in the directory.

        A service pack is identified by its number. The build only counts if a hotfix brings one.
        """
        if self.service_pack is not None and int(entry["service_pack"] or 0) < self.service_pack:
            return False
        return self.build is None or int(entry["build"] or 0) >= self.build


class Updates:
    """The updates in the order in which the operator has specified them, and their possible prerequisites."""

    def __init__(self, entries: Sequence[Update], problems: Problems) -> None:
        """Check the entries of the catalogue. ``prerequisite`` marks those that the operator has not specified."""
        self.entries = tuple(entries)
        self.specified = tuple(entry for entry in entries if not entry.get("prerequisite"))
        self.by_id: dict[str, Update] = {str(entry["id"]): entry for entry in entries}
        if any(entry["product"] == WINDOWS for entry in entries):
            self.by_id.setdefault(PENDING_RESTART, restart_entry())
        for entry in entries:
            levels.check_update(entry, problems)
        if not self.specified:
            problems.add("", "No update was specified.", "Specify at least one update from the catalogue.")
        for index, entry in enumerate(self.specified):
            if any(entry["id"] == other["id"] for other in self.specified[:index]):
                problems.add("", f"The update {entry['id']} is specified twice.", "Specify each update once.")
        self._check_order(problems)

    def _check_order(self, problems: Problems) -> None:
        """Add a problem if a service pack is specified after one that contains it, as it could not be installed then.

        Service packs of a suite are left out, because they are for other servers or contain more.
        """
        service_packs = [entry for entry in self.specified if kind_of(entry).is_service_pack and not entry["edition"]]
        for index, entry in enumerate(service_packs):
            for later in service_packs[index + 1 :]:
                is_contained = str(entry["result"].get("service_pack")) >= str(later["result"].get("service_pack"))
                if entry["product"] == later["product"] and is_contained:
                    problems.add(
                        "",
                        f"{later['id']} is specified after {entry['id']}, which contains it.",
                        f"Specify {later['id']} before {entry['id']}, or omit it.",
                    )

    @cached_property
    def own_hotfixes(self) -> frozenset[str]:
        """The hotfixes of Exchange in this run."""
        return frozenset(levels.hotfix_number(entry) for entry in self.entries if kind_of(entry).is_exchange_patch)

    def level_of(self, exchange: Exchange) -> Level:
        """Return the level of a server, including the suite if one of the updates is for it."""
        entries = self.for_product(str(exchange["product"]))
        has_suite_update = any(levels.is_suite(entry) and levels.is_for_edition(entry, exchange) for entry in entries)
        level = Level.of(exchange, suite=has_suite_update)
        return level if all(kind_of(entry).has_package for entry in entries) else self.with_named_hotfixes(level)

    def with_named_hotfixes(self, level: Level) -> Level:
        """Return a level with only the hotfixes that this run names.

        Windows no longer lists a cumulative update once a later one has taken effect [I, wazuh/wazuh#14134].
        """
        named = {hotfix for entry in self.entries for hotfix in (entry["kb"], entry["result"].get("hotfix"))}
        return replace(level, hotfixes=level.hotfixes & named)

    @property
    def keys(self) -> list[str]:
        """The keys of the updates that the operator specified."""
        return [str(entry["id"]) for entry in self.specified]

    @property
    def kind(self) -> str:
        """The heaviest kind among the updates. It is also the kind of the run."""
        return heaviest_kind(self.specified)

    @property
    def title(self) -> str:
        """The titles of the run's updates, as text."""
        return title_of(self.specified)

    def for_product(self, product: str) -> list[Update]:
        """Return the specified updates for hosts with this product, including those of Windows.

        They include updates of products to which cumulative updates of the run upgrade this one. Updates without a
        package are for Exchange 2013 and later.
        """
        products = cumulative.products_after(self.specified, product) | {WINDOWS}
        entries = [entry for entry in self.specified if str(entry["product"]) in products]
        return [entry for entry in entries if kind_of(entry).has_package or product in security.MODERN_PRODUCTS]

    def keys_of_product(self, product: str) -> list[str]:
        """Return the keys of all updates of a product, including prerequisites."""
        return [key for key, entry in self.by_id.items() if str(entry["product"]) == product]

    def service_pack(self, product: str) -> Update | None:
        """Return the last service pack among the updates of a product."""
        packs = [entry for entry in self.for_product(product) if kind_of(entry).is_service_pack]
        return packs[-1] if packs else None

    def hotfixes(self, product: str) -> list[str]:
        """Return the keys of the product's hotfixes among the updates. The directory does not show them."""
        return [str(entry["id"]) for entry in self.for_product(product) if kind_of(entry).is_exchange_patch]

    def target(self, product: str) -> Target | None:
        """Return the level to which virtual servers of a product are upgraded, or None if they are not."""
        target = None
        for entry in self.for_product(product):
            if not levels.upgrades_virtual_servers(entry):
                continue
            if kind_of(entry).is_service_pack:
                target = Target(str(entry["id"]), int(entry["result"]["service_pack"]), None)
            else:
                pack = target.service_pack if target else None
                target = Target(str(entry["id"]), pack, int(entry["result"]["build"]))
        return target

    def version_after(self, product: str, version: Mapping[str, Any]) -> dict[str, Any]:
        """Return the version of a virtual server after its upgrade: that of the last update which requires it.

        ``version``: ``service_pack`` and ``build`` before the upgrade.
        """
        new_version = {"service_pack": version["service_pack"], "build": version["build"]}
        for entry in self.for_product(product):
            if self.upgrades_virtual_servers([str(entry["id"])]):
                update_result = entry["result"]
                new_version["service_pack"] = int(update_result.get("service_pack", new_version["service_pack"]))
                new_version["build"] = update_result.get("build", new_version["build"])
        return new_version

    def database_minutes(self, chain: Iterable[str]) -> int | None:
        """Return the minutes for the upgrade of the databases after these updates, or None if there is none.

        The store upgrades them once, to the newest version, when it first mounts them. The catalogue contains an
        estimate.
        """
        minutes = [int(self.by_id[key]["database_minutes"]) for key in chain if self.by_id[key]["databases"]]
        return max(minutes, default=None)

    def upgrading_databases(self, chain: Iterable[str]) -> frozenset[str]:
        """Return the updates after which an older store can no longer mount the databases."""
        return frozenset(key for key in chain if self.by_id[key]["databases"])

    def upgrades_virtual_servers(self, chain: Sequence[str]) -> bool:
        """Return whether virtual servers have to be upgraded after one of these updates."""
        return any(levels.upgrades_virtual_servers(self.by_id[key]) for key in chain)

    def level_after(self, key: str, level: Level) -> Level:
        """Return the level of a server after the update of that key."""
        return levels.level_after(self.by_id[key], level, self.own_hotfixes)
