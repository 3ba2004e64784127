# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The status after a failure: what each server reports when everything has been restored, and whether there is mail."""

from collections.abc import Collection, Iterable, Mapping
from typing import Any

from ...formats.cluster import GroupStatus
from ...formats.cluster_resources import serves_users
from ...formats.states import OUT_OF_POOL
from ...updates.serving import ServiceFaults
from ...wording.failed_groups import name_failures
from ...wording.lists import summarise_names
from ..data_format import EstateStatus, MailTest, ServerStatus
from ..mail import has_failed_mail_test
from ..times import format_time_of_day

PUT_BACK = "put_back"
"""Phase of the steps with which a server is restored after its update has failed. No plan has them."""
UNKNOWN = "unknown"
_LOST_CONTACT = "The run had lost contact with it."
_MOST_NAMES = 8
"""If more servers than this have the same status, they are counted."""
_EXCHANGE_STATUS_TEXTS = {
    "running": "Exchange is running",
    "starting": "Exchange is starting",
    "partly": "Exchange is partly running",
    "stopped": "EXCHANGE IS STOPPED",
    "tools": "has only the management tools",
    None: "Exchange is not installed",
}


class StatusCollector:
    """Collects the status of the servers. ``to_dict`` combines them."""

    def __init__(self) -> None:
        self._statuses: dict[str, dict[str, Any]] = {}
        self._read_at: dict[str, str] = {}

    def add_status(self, host: str, status: Mapping[str, Any], at: str) -> None:
        """Add the status of a server, or the reason why it could not be read (``problem``)."""
        self._statuses[host] = dict(status)
        self._read_at[host] = at

    def forget(self, host: str) -> None:
        """Forget the status of a server that was changed after it was read."""
        self._statuses.pop(host, None)

    def seen_running(self) -> dict[str, str]:
        """Return the servers whose mail runs, and the nodes that are in their cluster, with the time of that status."""
        return {host: self._read_at[host] for host in self._statuses if _is_running(self._server_status(host))}

    def to_dict(
        self,
        hosts: Iterable[str],
        virtual_servers: Iterable[str],
        pools: Mapping[str, Iterable[str]],
        nodes: Collection[str] = (),
        manual_commands: Mapping[str, list[str]] | None = None,
    ) -> EstateStatus | None:
        """Return the status of all of these, or None if no server was read.

        * hosts: all servers of the run.
        * virtual_servers: their names, as "CLUSTER/GROUP".
        * pools: load-balanced pool -> its members.
        * nodes: the cluster nodes and DAG members. Their mail depends on virtual servers, or on databases that can be
          active elsewhere.
        * manual_commands: for the servers that a run has left in maintenance mode, in case they cannot be read.
        """
        if not self._statuses:
            return None
        servers = {name: self._server_status(name) for name in sorted({*hosts, *self._statuses})}
        for name, commands in (manual_commands or {}).items():
            if name in servers and servers[name]["problem"] and not servers[name]["by_hand"]:
                servers[name]["by_hand"] = commands
        groups = self._virtual_server_statuses(virtual_servers)
        # The users of a node do not depend on it alone.
        standalone = {name: server for name, server in servers.items() if name not in nodes}

        without_mail = [name for name, group in groups.items() if group["state"] != UNKNOWN and not serves_users(group)]
        without_mail += [name for name, server in standalone.items() if server["exchange"] in ("stopped", "starting")]
        for name, server in standalone.items():
            if (server["service"] == "out" or server["missing"]) and name not in without_mail:
                without_mail.append(name)
        for name, members in sorted(pools.items()):
            if not any(_may_be_in_service(servers, host) for host in members):
                without_mail.append(name)

        unknown = [name for name, group in groups.items() if group["state"] == UNKNOWN]
        unknown += [name for name, server in standalone.items() if server["problem"] and name not in without_mail]
        databases = self.mounted_by_database()
        dismounted = sorted(name for name, mounted in databases.items() if mounted is False)
        failed_stores = {name for status in self._statuses.values() for name in status.get("failed_stores", ())}
        return {
            "at": max(self._read_at.values()),
            "away": without_mail,
            "unknown": unknown,
            "dismounted": [*dismounted, *sorted(failed_stores)],
            "none_mounted": bool(dismounted) and len(dismounted) == len(databases),
            "virtual_servers": groups,
            "servers": servers,
        }

    def _virtual_server_statuses(self, names: Iterable[str]) -> dict[str, GroupStatus]:
        """Return these virtual servers, and all others that a node has reported, sorted by name."""
        groups: dict[str, GroupStatus] = {name: {"owner": None, "state": UNKNOWN} for name in names}
        for status in self._statuses.values():
            cluster = status.get("cluster") or {}
            for name, group in _virtual_servers_of(cluster).items():
                groups[f"{cluster['name']}/{name}"] = {**group}
        return dict(sorted(groups.items()))

    def mounted_by_database(self) -> dict[str, bool | None]:
        """Return whether each database is mounted, by the last server that has reported it."""
        mounted_by_name: dict[str, bool | None] = {}
        for status in self._statuses.values():
            reported = (status.get("today") or {}).get("databases") or {}
            for name, mounted in reported.items():
                if mounted is not None or name not in mounted_by_name:
                    mounted_by_name[name] = mounted
        return mounted_by_name

    def _server_status(self, name: str) -> ServerStatus:
        status = self._statuses.get(name, {"problem": _LOST_CONTACT})
        cluster = status.get("cluster")
        modern_status = status.get("today") or {}
        return {
            "exchange": status.get("exchange"),
            "rotation": status.get("rotation"),
            "cluster_service": cluster["service"] if cluster else None,
            "service": modern_status.get("service"),
            "by_hand": list(modern_status.get("by_hand") or []),
            "missing": list(modern_status.get("missing") or []),
            "unreached": list(modern_status.get("unreached") or []),
            "stopped": list(status.get("stopped") or []),
            "problem": str(status.get("problem") or ""),
        }


def _virtual_servers_of(cluster: Mapping[str, Any]) -> Mapping[str, GroupStatus]:
    if not cluster.get("name"):
        return {}
    return cluster.get("virtual_servers") or {}


def _is_running(server: ServerStatus) -> bool:
    if server["problem"] or server["missing"] or server["service"] == "out":
        return False
    if server["exchange"] == "partly":
        return not ServiceFaults(services=tuple(server["stopped"])).mail_services
    return server["exchange"] == "running" or server["cluster_service"] == "running"


def _may_be_in_service(servers: Mapping[str, ServerStatus], host: str) -> bool:
    """Return whether a member of a load-balanced pool is in service, or could not be read."""
    server = servers.get(host)
    if server is None or server["problem"]:
        return True
    return server["exchange"] == "running" and server["rotation"] not in OUT_OF_POOL and server["service"] != "out"


def estate_status_lines(status: EstateStatus | None, mail_tests: Mapping[str, MailTest] | None = None) -> list[str]:
    """Return the status as lines, first whether there is mail. Empty if no server was read."""
    if not status:
        return []
    lines = [
        " ".join([f"Status at {format_time_of_day(str(status['at']))}:", *_describe_mail(status, mail_tests or {})])
    ]
    for name, group in status["virtual_servers"].items():
        on_node = f" on {group['owner']}" if group["owner"] else ""
        lines.append(f"{name}: {group['state'].replace('_', ' ')}{on_node}{name_failures(group.get('failed', []))}")
    servers_by_text: dict[str, list[str]] = {}
    for name, server in status["servers"].items():
        servers_by_text.setdefault(_describe_server(server), []).append(name)
    lines += [f"{_join_names(names)}: {text}" for text, names in servers_by_text.items()]
    for name, server in status["servers"].items():
        if server.get("by_hand"):
            commands = "; ".join(server["by_hand"])
            lines.append(f"To return {name} to service manually{_condition_for_commands(server)}: {commands}")
    return lines


def _describe_mail(status: EstateStatus, mail_tests: Mapping[str, MailTest]) -> list[str]:
    """Return sentences on whether users have mail."""
    servers = status["servers"]
    sentences = []
    if status["away"]:
        sentences.append(f"NO MAIL: {_join_names(status['away'])}.")
    if status.get("dismounted"):
        sentences.append(f"NOT MOUNTED: {_join_names(status['dismounted'])}.")
    if status["unknown"]:
        sentences.append(f"UNKNOWN: {_join_names(status['unknown'])}.")
    has_alarm = bool(sentences) or has_failed_mail_test(mail_tests)
    if status.get("one_copy"):
        # These databases are mounted, but the next failure would dismount them.
        sentences.append(f"DOWN TO ONE HEALTHY COPY: {_join_names(status['one_copy'])}.")
    if servers and all(server["exchange"] == "tools" for server in servers.values()):
        sentences.append("The run had no Exchange server.")
    elif not has_alarm:
        sentences.append("Mail is available.")
    if impaired := [name for name, server in servers.items() if server.get("unreached")]:
        sentences.append(f"CLIENT ACCESS IS IMPAIRED: {_join_names(impaired)}.")
    return sentences


def _condition_for_commands(server: ServerStatus) -> str:
    """Return what has to happen before the commands work. An installer that hangs keeps the services from running."""
    if not server["exchange"]:
        return ", once it is up and no installer runs there"
    if server["exchange"] == "stopped":
        return ", once its services run"
    return ""


def _describe_server(server: ServerStatus) -> str:
    problem = server["problem"].rstrip(".")
    if problem and not server["exchange"]:
        return f"could not be read: {problem}"

    cluster_service = server["cluster_service"]
    if cluster_service is None:
        parts = [_EXCHANGE_STATUS_TEXTS[server["exchange"]]]
    elif cluster_service == "running":
        parts = ["in the cluster"]
    else:
        parts = [f"NOT IN THE CLUSTER, the Cluster service is {cluster_service}"]

    if server.get("service") == "out":
        parts.append("IN MAINTENANCE MODE")
    if server.get("unreached"):
        parts.append(f"clients cannot reach {', '.join(server['unreached'])}")
    if server["rotation"] in OUT_OF_POOL:
        parts.append("out of the rotation")
    if server["stopped"]:
        parts.append(f"still stopped: {', '.join(server['stopped'])}")
    if problem:
        parts.append(problem)
    return "; ".join(parts)


def _join_names(names: list[str]) -> str:
    return summarise_names(names, _MOST_NAMES, shown=1)
