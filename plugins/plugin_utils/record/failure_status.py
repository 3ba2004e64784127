# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The status after a failure: what each server reports when everything has been restored, and whether there is mail."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any

from .data_format import EstateStatus, GroupStatus, ServerStatus
from .times import clock

PUT_BACK = "put_back"
"""Phase of the steps with which a failed turn restores what it has taken away. No plan has them."""
UNKNOWN = "unknown"
LOST = "The run had lost contact with it."
MANY = 8
"""If more servers than this have the same status, they are counted."""
_EXCHANGE = {
    "running": "Exchange is running",
    "starting": "Exchange is starting",
    "partly": "Exchange is partly running",
    "stopped": "EXCHANGE IS STOPPED",
    "tools": "has only the management tools",
    None: "Exchange is not installed",
}


class Standing:
    """Collects the status of the servers. ``to_dict`` combines them."""

    def __init__(self) -> None:
        self._answers: dict[str, dict[str, Any]] = {}
        self._at = ""

    def add_status(self, host: str, status: Mapping[str, Any], at: str) -> None:
        """Add the status of a server, or the reason why it could not be read (``problem``)."""
        self._answers[host] = dict(status)
        self._at = max(self._at, at)

    def forget(self, host: str) -> None:
        """Forget the status of a server that was changed after it was read."""
        self._answers.pop(host, None)

    def to_dict(
        self,
        hosts: Iterable[str],
        virtual_servers: Iterable[str],
        sets: Mapping[str, Iterable[str]],
        nodes: Collection[str] = (),
        by_hand: Mapping[str, list[str]] | None = None,
    ) -> EstateStatus | None:
        """Return the status of all of these, or None if no server was read.

        hosts: all servers of the run. virtual_servers: "CLUSTER/GROUP". sets: load-balanced set -> members. nodes:
        nodes of clusters and members of availability groups. Their mail depends on virtual servers, or on databases
        that can be active elsewhere. by_hand: commands for the servers that a run has left in maintenance mode, in case
        they cannot be read.
        """
        if not self._answers:
            return None
        servers = {name: self._server(name) for name in sorted({*hosts, *self._answers})}
        for name, commands in (by_hand or {}).items():
            if name in servers and servers[name]["problem"] and not servers[name]["by_hand"]:
                servers[name]["by_hand"] = commands
        groups: dict[str, GroupStatus] = {name: {"owner": None, "state": UNKNOWN} for name in virtual_servers}
        for answer in self._answers.values():
            cluster = answer.get("cluster") or {}
            groups |= {f"{cluster['name']}/{name}": {**each} for name, each in _groups(cluster).items()}
        away = [name for name, each in sorted(groups.items()) if each["state"] not in ("online", UNKNOWN)]
        # The databases of a member of an availability group are on other members.
        stopped = [name for name, each in servers.items() if each["exchange"] in ("stopped", "starting")]
        away += [name for name in stopped if name not in nodes]
        silent = [name for name, each in servers.items() if each["service"] == "out" or each["missing"]]
        away += [name for name in silent if name not in [*nodes, *away]]
        away += [name for name, each in sorted(sets.items()) if not any(_serves(servers, host) for host in each)]
        databases = self._databases()
        dismounted = sorted(name for name, mounted in databases.items() if mounted is False)
        return {
            "at": self._at,
            "away": away,
            "unknown": [
                *(name for name, each in sorted(groups.items()) if each["state"] == UNKNOWN),
                *(name for name, each in servers.items() if each["problem"] and name not in [*nodes, *away]),
            ],
            "dismounted": dismounted,
            "none_mounted": bool(dismounted) and len(dismounted) == len(databases),
            "virtual_servers": {name: groups[name] for name in sorted(groups)},
            "servers": servers,
        }

    def _databases(self) -> dict[str, bool | None]:
        """Return whether each database is mounted, by the last server that has reported it."""
        mounted_by_name: dict[str, bool | None] = {}
        for answer in self._answers.values():
            told = (answer.get("today") or {}).get("databases") or {}
            mounted_by_name |= {
                name: mounted for name, mounted in told.items() if mounted is not None or name not in mounted_by_name
            }
        return mounted_by_name

    def _server(self, name: str) -> ServerStatus:
        answer = self._answers.get(name, {"problem": LOST})
        cluster, today = answer.get("cluster"), answer.get("today") or {}
        return {
            "exchange": answer.get("exchange"),
            "rotation": answer.get("rotation"),
            "cluster_service": cluster["service"] if cluster else None,
            "service": today.get("service"),
            "by_hand": list(today.get("by_hand") or []),
            "missing": list(today.get("missing") or []),
            "unreached": list(today.get("unreached") or []),
            "stopped": list(answer.get("stopped") or []),
            "problem": str(answer.get("problem") or ""),
        }


def _groups(cluster: Mapping[str, Any]) -> Mapping[str, GroupStatus]:
    return cluster.get("virtual_servers") or {} if cluster.get("name") else {}


def _serves(servers: Mapping[str, ServerStatus], host: str) -> bool:
    """Return whether a member of a load-balanced set serves users, as far as that is known."""
    server = servers.get(host)
    if server is None or server["problem"]:
        return True
    return (server["exchange"], server["rotation"] == "out", server["service"] == "out") == ("running", False, False)


def standing_lines(standing: EstateStatus | None) -> list[str]:
    """Return the status as lines, first whether there is mail. Empty if no server was read."""
    if not standing:
        return []
    servers, dismounted = standing["servers"], standing.get("dismounted") or []
    told = [f"NO MAIL: {_join_names(standing['away'])}."] if standing["away"] else []
    told += [f"NOT MOUNTED: {_join_names(dismounted)}."] if dismounted else []
    told += [f"UNKNOWN: {_join_names(standing['unknown'])}."] if standing["unknown"] else []
    elsewhere = " elsewhere" if told else ""
    # These databases are mounted, but the next failure would dismount them.
    alone = standing.get("one_copy") or []
    told += [f"DOWN TO ONE HEALTHY COPY: {_join_names(alone)}."] if alone else []
    serves = any(each["state"] == "online" for each in standing["virtual_servers"].values())
    serves = serves or any(
        # A server that was read only in part may be out of service.
        each["exchange"] == "running" and not (each["problem"] or each.get("service") == "out" or each.get("missing"))
        for each in servers.values()
    )
    if servers and all(each["exchange"] == "tools" for each in servers.values()):
        told.append("The run had no Exchange server.")
    elif (serves and not standing.get("none_mounted")) or not told:
        told.append(f"Mail is available{elsewhere}.")
    ill = [name for name, each in servers.items() if each.get("unreached")]
    told += [f"CLIENT ACCESS IS IMPAIRED: {_join_names(ill)}."] if ill else []
    lines = [f"Status at {clock(str(standing['at']))}: {' '.join(told)}"]
    for name, group in standing["virtual_servers"].items():
        where = f" on {group['owner']}" if group["owner"] else ""
        lines.append(f"{name}: {group['state'].replace('_', ' ')}{where}")
    same: dict[str, list[str]] = {}
    for name, each in servers.items():
        same.setdefault(_words(each), []).append(name)
    lines += [f"{_join_names(names)}: {words}" for words, names in same.items()]
    for name, each in servers.items():
        if each.get("by_hand"):
            # An installer that hangs or was interrupted keeps the services from running.
            first = ", once its services run" if each["exchange"] == "stopped" else ""
            first = first if each["exchange"] else ", once it is up and no installer runs there"
            lines.append(f"To return {name} to service manually{first}: {'; '.join(each['by_hand'])}")
    return lines


def _words(server: ServerStatus) -> str:
    problem = server["problem"].rstrip(".")
    if problem and not server["exchange"]:
        return f"could not be read: {problem}"
    service = server["cluster_service"]
    if service is None:
        said = [_EXCHANGE[server["exchange"]]]
    else:
        said = ["in the cluster" if service == "running" else f"NOT IN THE CLUSTER, the Cluster service is {service}"]
    said += ["IN MAINTENANCE MODE"] if server.get("service") == "out" else []
    said += [f"clients cannot reach {', '.join(server['unreached'])}"] if server.get("unreached") else []
    said += ["out of the rotation"] if server["rotation"] == "out" else []
    said += [f"still stopped: {', '.join(server['stopped'])}"] if server["stopped"] else []
    said += [problem] if problem else []
    return "; ".join(said)


def _join_names(names: list[str]) -> str:
    return ", ".join(names) if len(names) <= MANY else f"{names[0]} and {len(names) - 1} others"
