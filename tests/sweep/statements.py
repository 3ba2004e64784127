# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what the end of a run says, by the keys of its record and by names. No function here knows a sentence."""

import re
from collections.abc import Iterator
from typing import Any

from ansible_collections.mailops.exchange.lab.world import World
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.final_locations import (
    list_final_locations,
)
from ansible_collections.mailops.exchange.tests.sweep.observations import NamedNodes

_RAW_ERROR = re.compile(r"Traceback|\b(?!Mapi)[A-Z]\w*(?:Error|Exception)\b|has no attribute|is undefined")
"""The words of Python and Jinja. Exchange names its own errors like MapiExceptionNetworkError."""


def find_raw_error(text: str) -> str:
    found = _RAW_ERROR.search(text)
    return found[0] if found else ""


def has_alarm(record: dict[str, Any], name: str) -> bool:
    """Return whether a record says that a virtual server, a database, a server or a pool has no mail."""
    status = record["standing"] or {}
    named = [*record["no_mail"], *record["dismounted"], *status.get("away", ()), *status.get("dismounted", ())]
    named += [host for host, state in record["server_states"].items() if state not in ("in_service", "partly_returned")]
    return name.lower() in (each.rpartition("/")[2].lower() for each in named)


def has_server_alarm(record: dict[str, Any], host: str) -> bool:
    """Return whether a run has failed, and its record names a server in a state, a problem, a check or a verdict."""
    named = [name for name, state in record["server_states"].items() if state != "in_service"]
    named += [problem["host"] for problem in record["problems"]]
    named += [gate["host"] for gate in record["gates"] if gate["result"] == "failed"]
    named += [name for name, verdict in record["verdicts"].items() if verdict["fails"]]
    return record["outcome"] != "done" and host in named


def is_called_patched(record: dict[str, Any], host: str) -> bool:
    """Return whether a record's verdict, or else its outcome, says that a server has its update."""
    if host in record["verdicts"]:
        return bool(record["verdicts"][host]["verdict"] == "patched")
    return bool(record["outcome"] == "done")


def read_half_updated(record: dict[str, Any], world: World) -> dict[str, NamedNodes]:
    """Return the nodes that a record names for each virtual server, with the service packs that the lab knows."""
    found = {}
    for key, named in record.get("half_updated", {}).items():
        cluster_name, _slash, name = key.partition("/")
        cluster = world.clusters[cluster_name]
        service_packs = {node.name: node.host.service_pack for node in cluster.nodes.values()}
        found[name] = NamedNodes(
            service_pack=cluster.groups[name].virtual_server.service_pack,
            usable={node: service_packs[node] for node in named["nodes"]},
            excluded={node: service_packs[node] for node in named["excluded"]},
        )
    return found


def find_misplaced(record: dict[str, Any], world: World) -> Iterator[str]:
    """Yield the virtual servers whose line of the final locations names another node first than their owner."""
    for line in list_final_locations(record):
        subject, *words = re.findall(r"[\w/]+", line)
        cluster_name, _slash, name = subject.partition("/")
        cluster = world.clusters.get(cluster_name)
        if cluster is None or name not in cluster.groups:
            continue
        nodes = [word.upper() for word in words if word.upper() in cluster.nodes]
        if nodes and nodes[0] != cluster.groups[name].owner:
            yield name
