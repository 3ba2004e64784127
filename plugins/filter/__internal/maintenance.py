# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters for the maintenance of one server: the runs and servers that it depends on, and the plan for its hooks."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from typing import Any

from ansible.parsing.dataloader import DataLoader
from ansible.utils.vars import load_extra_vars
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.awx import awx_variable
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.data_format import Plan
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.maintenance_plan import plan_maintenance
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.procedures import procedure_of
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.server_state import lock_remedy
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.advice import APPLY, Command, advise, advising
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.servers import short


def _is_in_awx() -> bool:
    return bool(awx_variable(load_extra_vars(DataLoader()), "job_id"))


def other_runs(loop: Mapping[str, Any], needed: Collection[str]) -> list[str]:
    """Return the refusal for each lock of another run on the ``needed`` servers.

    ``loop``: the result of ``server_lock`` in a loop over servers. A run sends heartbeats only to the servers on which
    it is working. So its locks on the others count as long as one of them has a heartbeat.
    """
    locks = [(result["item"], result["other"]) for result in loop.get("results") or () if result.get("other")]
    live_runs = {lock["run"] for _server, lock in locks if not lock["over"]}
    blocking_locks = [lock for server, lock in locks if server in needed and lock["run"] in live_runs]
    with advising(in_awx=_is_in_awx()):
        return [f"{lock['words']}. Nothing was changed. {lock_remedy(lock)}" for lock in blocking_locks]


def maintenance_refusal(exchange: Mapping[str, Any], host: str, state: str) -> str:
    """Return why the playbook is not for a server, or "". ``exchange`` is empty if the server was not read."""
    if not procedure_of(exchange.get("product")).legacy:
        return ""
    if state == "left":
        with advising(in_awx=_is_in_awx()):
            instead = advise("To return it to service after an update that has stopped,", Command(APPLY))
    elif exchange.get("clustered"):
        instead = (
            "Move its groups with mailops.exchange.cluster_group, and restart it with mailops.exchange.host_restart."
        )
    else:
        instead = "Restart it with the module mailops.exchange.host_restart, or update it with the playbook apply."
    return (
        f"The playbook maintenance is only for Exchange 2013 and later: {host} has Exchange {exchange['product']}, "
        f"which has no maintenance mode. Nothing was changed. {instead}"
    )


def site_peers(servers: Mapping[str, Mapping[str, Any]], name: str, dead: Iterable[str] = ()) -> Sequence[str]:
    """Return the other Mailbox servers in the Active Directory site of a server, without the ``dead`` ones."""
    left_out = {name, *map(short, dead)}
    site = servers.get(name, {}).get("site") or ""
    return [
        other
        for other, entry in servers.items()
        if other not in left_out and entry["site"] == site and "mailbox" in entry["roles"] and entry["product"]
    ]


def in_service(servers: Mapping[str, Mapping[str, Any]]) -> list[str]:
    """Return the servers whose components were read, and that are not in maintenance mode."""
    inactive_components = {
        name: server["components"] for name, server in servers.items() if isinstance(server.get("components"), Mapping)
    }
    return [name for name, inactive in inactive_components.items() if "ServerWideOffline" not in inactive]


def maintenance_plan(
    host: str,
    *,
    state: str,
    exchange: Mapping[str, Any],
    dags: Sequence[str],
    pool: str,
    hooks: Iterable[str],
    other_hosts: Iterable[str],
) -> Plan:
    """Return the plan for the hooks of a server. ``dags``: a list with its DAG, or an empty one."""
    return plan_maintenance(
        host,
        restarts=state == "restarted",
        product=exchange.get("product") or "",
        dag=dags[0] if dags else None,
        pool=pool or None,
        hooks=list(hooks),
        other_hosts=list(other_hosts),
    )


FILTERS: dict[str, Callable[..., object]] = {
    "in_service": in_service,
    "maintenance_plan": maintenance_plan,
    "maintenance_refusal": maintenance_refusal,
    "other_runs": other_runs,
    "site_peers": site_peers,
}
