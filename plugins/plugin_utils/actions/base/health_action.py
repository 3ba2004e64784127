# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Base class of the actions that read the health of a server."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import cached_property
from typing import Any

from ... import health
from ...exchange.catalogue.modern_exchange import CLIENT_ACCESS, MAILBOX
from ...exchange.maintenance.maintenance_base import identify_server
from ...facts.host_status import has_modern_exchange
from ...formats.cluster import ClusterFacts
from ...formats.host import DirectoryServer
from ...formats.incoming import read_as
from ...hosts import rehearsal
from ...hosts.addresses import without_brackets
from ...rolling.data_format import Plan
from ...run.progress import FACTS
from ...updates.product_key import is_licence
from ...updates.store_rules import ListedStores
from ...wording.names import is_among
from ...wording.servers import short
from ..cmdlets import shell_for
from ..logon import account_options
from ..waiting.restarts import has_restarted
from .action import Session
from .front_end_action import FrontEndAction

_DIRECTORY = "exchange_roll_directory_info"
_PLAN = "exchange_roll_plan"


class HealthAction(FrontEndAction):
    """An action with the option ``web_port``, and those of the fragment ``shell``."""

    accounts = (account_options.SHELL,)

    @contextmanager
    def server(self, session: Session, options: Mapping[str, Any]) -> Iterator[health.Server]:
        """Yield the task's host. Without cmdlets, only its services and event logs can be read."""
        facts = self.facts_at_start(self._host_name)
        exchange = facts.get("exchange") or {}
        if exchange.get("computer_name") and not options.get("name"):
            name, role = short(exchange["computer_name"]), exchange["role"]
        else:
            name, role = identify_server(session, options.get("name"))
            role = role if has_modern_exchange(session) else None
        server = health.Server(session, None, name, without_brackets(self._address))
        server.started_updates = health.started_updates(facts.get("installations", {}))
        if session.is_legacy:
            server.front_end = self.is_front_end()
            server.port = rehearsal.http_port() if server.front_end and options["web_port"] else 0
            server.stores = health.Stores(short(name), self._listed_stores(short(name)))
        has_clients = role in (MAILBOX, CLIENT_ACCESS)
        if has_clients and (options["servers"] or not self.is_public):
            server.port = options["web_port"]
        if not (has_clients and options["servers"]):
            yield server
            return
        with shell_for(session, options, name, self._address) as server.shell:
            server.has_licence_key = is_licence(self._setting(self._host_variables, "product_key"))
            yield server

    def terms_after_update(self, session: Session, options: Mapping[str, Any], *, saves: bool) -> health.Terms:
        """Return the terms of a check that follows an update, by the options ``stop_on`` and ``unchecked``."""
        return health.Terms(
            options["stop_on"], saves, options["unchecked"], lambda: has_restarted(self._address, session.boot_time())
        )

    @cached_property
    def plan(self) -> Plan | None:
        """The plan of the run, or None for a lone task."""
        plan = (self._task_variables.get("hostvars", {}).get("localhost") or {}).get(_PLAN)
        return plan if plan and "turns" in plan else None

    def facts_at_start(self, host: str) -> Mapping[str, Any]:
        """Return what the run has read of a host, or nothing if that host is not in the run."""
        hosts = self._task_variables.get("hostvars", {})
        return (hosts[host].get(FACTS) or {}) if host in hosts else {}

    def cluster_of(self, computer: str) -> ClusterFacts | None:
        """Return the cluster of a node as the run has found it. One that was out of it, or excluded, has not told."""
        hosts = self._task_variables.get("hostvars", {})
        for host in dict.fromkeys([self._task_variables["inventory_hostname"], *hosts]):
            cluster = self.facts_at_start(host).get("cluster")
            if cluster and is_among(computer, cluster.get("nodes") or ()) and cluster.get("groups"):
                return read_as(ClusterFacts, cluster, FACTS)
        return None

    def _listed_stores(self, computer: str) -> ListedStores:
        """Return the stores that the run has read from the directory. A task outside of a run knows none."""
        directory = (self._task_variables.get(_DIRECTORY) or {}).get("directory")
        if not directory:
            return ListedStores()
        servers = read_as(dict[str, DirectoryServer], directory["servers"], _DIRECTORY)
        return ListedStores.of(computer, None if is_among(computer, servers) else self.cluster_of(computer), servers)
