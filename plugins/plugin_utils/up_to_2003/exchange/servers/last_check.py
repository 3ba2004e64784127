# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read at the end of a run whether the stores and virtual servers that it has updated still have mail."""

from contextlib import suppress
from dataclasses import replace

from ....exchange.installer.setup_proof import read_hotfix_events
from ....exchange.maintenance.incomplete_recovery import EXPIRY_SECONDS, read_current
from ....exchange.servers.server_health import (
    DATABASES,
    FULL_LOG,
    NOT_AT_STARTUP,
    Aspect,
    judge_stores,
    judge_virtual_servers,
)
from ....formats.cluster import ClusterFacts
from ....formats.health import VIRTUAL_SERVER, StoresAtEnd
from ....hosts.errors import HostError, Unreadable
from ....hosts.session import Session
from ....updates.store_rules import ListedStores
from ....wording.servers import same_server
from ...cluster.state_reader import read_running_cluster
from . import store_mounts


def read_update_time(session: Session, wanted: StoresAtEnd) -> float | None:
    """Return when the update of the server began, or None if this change has not updated it.

    If that is unknown for an updated server, the present time stands for it, so that no older failure is blamed on it.
    """
    if wanted["updated_at"] is not None:
        return wanted["updated_at"]
    now = session.local_time()
    with suppress(HostError):
        if wanted["articles"] and (events := read_hotfix_events(session, wanted["articles"], now - EXPIRY_SECONDS)):
            return min(event.time for event in events)
    return now if wanted["is_updated"] else None


class LastCheck:
    """The stores and virtual servers for which one host answers."""

    def __init__(
        self,
        session: Session,
        computer: str,
        wanted: StoresAtEnd,
        listed: ListedStores,
        updated_at: float,
        *,
        stops_stores: bool = True,
    ) -> None:
        """Read nothing yet. ``stops_stores``: as in ``HealthCheck``."""
        self._session = session
        self._computer = computer
        self._wanted = wanted
        self._listed = replace(listed, seen=wanted["mounted"])
        self._updated_at = updated_at
        self._stops_stores = stops_stores or wanted["is_node"]
        self._found: Aspect = {}
        self.before: Aspect = {}
        """The baseline for the last reading."""
        self.cluster: ClusterFacts | None = None
        self.unknown: dict[str, str] = {}
        """What the last reading lacks -> why."""

    def read(self) -> Aspect:
        """Return the problem of each, or an empty text. One that cannot be read again keeps its problem."""
        found = self._read_once()
        self._found = self._found | found if self.unknown else found
        return self._found

    def _read_once(self) -> Aspect:
        self.unknown = {}
        found: Aspect = {}
        if self._wanted["is_node"]:
            try:
                found |= self._read_virtual_servers()
            except HostError as error:
                self.unknown["the virtual servers of its cluster"] = error.message
                return found
        if self._wanted["has_stores"]:
            try:
                found |= self._read_stores()
            except HostError as error:
                self.unknown["its stores"] = error.message
        return found

    def _read_virtual_servers(self) -> Aspect:
        self.cluster = read_running_cluster(self._session).to_dict()
        if not self._wanted["checks_virtual_servers"]:
            return {}
        found = judge_virtual_servers(self.cluster)
        for group in self._wanted["left_offline"]:
            found.pop(f"{VIRTUAL_SERVER}{group}", None)
        self.before |= dict.fromkeys(found, "")
        return found

    def _read_stores(self) -> Aspect:
        """Return the stores that run on this host. The log of another node may lack that a move has healed one."""
        groups = self.cluster["groups"] if self.cluster else {}
        own_groups = {
            name
            for name, group in groups.items()
            if group.get("virtual_server") and same_server(group["owner"], self._computer)
        }
        own_groups.difference_update(self._wanted["left_offline"])
        if self.cluster and not own_groups:
            return {}
        log = store_mounts.read_stores(self._session, self._listed, self._updated_at)
        logged = log.current_problems()
        if log.hides_stores(stopped_by_update=self._stops_stores):
            raise Unreadable(FULL_LOG)

        # A failure that an earlier check has saved, and that a setting has accepted, stays what it was.
        saved = (read_current(self._session).before if any(logged.values()) else None) or {}
        failed_earlier = saved.get("last", {}).get(DATABASES) or {}
        found = judge_stores(
            logged, self._listed, [name for name, why in failed_earlier.items() if why == NOT_AT_STARTUP]
        )
        found = {name: problem for name, problem in found.items() if self._listed.may_be_in(name, own_groups)}

        mounted = {*self._wanted["mounted"], *store_mounts.mounted_since(log.events, self._updated_at)}
        mounted |= {name for name, why in (saved.get("found", {}).get(DATABASES) or {}).items() if not why}
        mounted |= {name for name, why in self.before.items() if not why}
        of_mounted = {name: "" for name in found if name in mounted}
        # A store that nobody has seen mounted may be dismounted on purpose. Only its failure is blamed on the update.
        self.before |= found | of_mounted | log.baseline_of_failures(found, of_mounted)
        return found
