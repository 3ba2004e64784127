# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Relate the stores of Exchange 2000 and 2003 that a host's event log names to those in Active Directory."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field

from ..formats.cluster import ClusterFacts
from ..formats.host import DirectoryServer, DirectoryStore
from ..wording.names import ByName, is_among

CLEAR_THE_BOX = (
    'clear "Do not mount this store at start-up" on the Database tab of the store in Exchange System Manager'
)
ENLARGE_LOG = (
    'In Event Viewer, open the properties of the log, raise its maximum size, and select "Overwrite events as needed".'
)


def name_in_log(store: DirectoryStore) -> str:
    """Return the name that events give a store."""
    return f"{store.get('storage_group')}\\{store.get('name')}"


@dataclass(frozen=True)
class ListedStores:
    """The stores of a server, or of all virtual servers of its cluster."""

    by_group: Mapping[str, list[DirectoryStore]] = field(default_factory=dict)
    """Cluster group -> its stores. Outside of a cluster the only key is "". Empty if the directory does not tell."""
    seen: Collection[str] = ()
    """Stores that exist in any case. The account may lack the right to read their entries."""

    @property
    def are_clustered(self) -> bool:
        """True for the stores of virtual servers."""
        return bool(self.by_group) and "" not in self.by_group

    @classmethod
    def of(cls, computer: str, cluster: ClusterFacts | None, servers: Mapping[str, DirectoryServer]) -> ListedStores:
        """Return the stores of a host. They are unknown unless the directory lists each of its virtual servers."""
        names = {"": computer}
        if cluster:
            groups = cluster["groups"].items()
            names = {name: group["network_name"] or "" for name, group in groups if group.get("virtual_server")}
        by_group = {}
        for group, name in names.items():
            entry = ByName(servers).get(name)
            stores = entry.get("databases") if entry else None
            if stores is None:
                return cls()
            by_group[group] = stores
        return cls(by_group)

    def gone(self, logged: Collection[str]) -> list[str]:
        """Return those of all stores in the log that have been deleted."""
        listed = [name_in_log(store) for stores in self.by_group.values() for store in stores]
        # A console's code page may have changed the letters of a name.
        may_be_misspelled = any(not name.isascii() and not is_among(name, logged) for name in listed)
        if not self.by_group or may_be_misspelled:
            return []
        return [name for name in logged if not is_among(name, (*listed, *self.seen))]

    def are_none(self) -> bool:
        """Return whether the directory is known to list no store, as for some front-ends."""
        return bool(self.by_group) and not any(self.by_group.values()) and not self.seen

    def at_startup(self) -> list[str]:
        """Return the names of the stores that mount when their service starts."""
        stores = (store for stores in self.by_group.values() for store in stores)
        return [name_in_log(store) for store in stores if store.get("mount_at_startup") is not False]

    def not_at_startup(self) -> list[DirectoryStore]:
        """Return the stores that do not mount when their service starts, without those for a recovery."""
        stores = (store for stores in self.by_group.values() for store in stores)
        return [store for store in stores if store.get("mount_at_startup") is False and not store.get("recovery")]

    def groups_with(self, names: Iterable[str]) -> list[str]:
        """Return the cluster groups that have one of these stores."""
        wanted = list(names)
        return [
            group
            for group, stores in self.by_group.items()
            if group and any(is_among(name_in_log(store), wanted) for store in stores)
        ]

    def may_be_in(self, name: str, groups: Collection[str]) -> bool:
        """Return whether a store is in one of these cluster groups, or is not known to be in another."""
        listed_in = self.groups_with([name])
        return not listed_in or any(group in groups for group in listed_in)

    def is_for_recovery(self, name: str) -> bool:
        """Return whether a store is in a recovery storage group. Without the directory, only its usual name tells."""
        stores = (store for stores in self.by_group.values() for store in stores)
        listed = [name_in_log(store) for store in stores if store.get("recovery")]
        return is_among(name, listed) or name.casefold().startswith("recovery storage group\\")

    def without_mailboxes(self, failed: Collection[str]) -> list[str]:
        """Return the keys of ``by_group`` whose mailbox stores have all failed."""
        found = []
        for group, stores in self.by_group.items():
            mailbox_stores = [store for store in stores if not (store.get("public") or store.get("recovery"))]
            if mailbox_stores and all(is_among(name_in_log(store), failed) for store in mailbox_stores):
                found.append(group)
        return found
