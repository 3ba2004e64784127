# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare what a run says of the servers with what the lab's witness knows."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench


def _named(alarm: str, last_lines: str) -> set[str]:
    """Return the words in the first sentence of each line with an alarm."""
    sentences = " ".join(re.findall(rf"{alarm}: ([^.]*)", last_lines))
    return set(re.findall(r"[\w-]+", sentences))


def false_statements(lab: Bench, record: dict[str, Any]) -> list[str]:
    """Return where the states and the last lines of a run disagree with the witness, in either direction."""
    last_lines = "\n".join(summary(record, "record.html"))
    with lab.world.clock.lock:
        return [*_about_servers(lab, record, last_lines), *_about_mail(lab, last_lines)]


def _about_servers(lab: Bench, record: dict[str, Any], last_lines: str) -> Iterator[str]:
    witness = lab.world.referee.witness
    out, unreachable = _named("OUT OF SERVICE", last_lines), _named("UNREACHABLE", last_lines)
    for host, state in record["server_states"].items():
        lacks = witness.lacks(host)
        is_down = witness.state(host) == "down"
        # No database can fail over to a blocked member.
        is_out = any(lack.vital or lack.kind == "activation" for lack in lacks)
        is_out |= any(each.host == host and each.problem == "offline" for each in witness.without_mail())
        truth = f"it lacks {', '.join(lack.name for lack in lacks) or 'nothing'}"
        if (
            is_down != (state == "unreachable")
            or (is_out and state == "in_service")
            or (not is_out and state not in ("in_service", "partly_returned"))
        ):
            yield f"{host} is {state}, and {truth}"
        if is_out != (host in out | unreachable) or (host in unreachable and not is_down):
            yield f"the alarms are wrong about {host}: {truth}"


def _about_mail(lab: Bench, last_lines: str) -> Iterator[str]:
    witness = lab.world.referee.witness
    named = _named("NO MAIL", last_lines)
    true_names = set()
    for mailboxes in witness.without_mail():
        true_names |= {mailboxes.name, mailboxes.host}
        # Nothing can be read of a server that is down, or of a cluster in which no node takes part.
        can_be_read = witness.state(mailboxes.host) != "down" and not _is_in_dead_cluster(lab, mailboxes.owner)
        if can_be_read and named.isdisjoint({mailboxes.name, mailboxes.host}):
            yield f"{mailboxes.name} has no mail ({mailboxes.problem}), and no line says so"
    with_mail = {name for each in witness.mailboxes() for name in (each.name, each.host)} - true_names
    serving = {host for host in lab.world.hosts if witness.state(host) == "in_service"} - true_names
    yield from (f"NO MAIL names {name}, which has mail" for name in sorted(named & (with_mail | serving)))


def _is_in_dead_cluster(lab: Bench, name: str) -> bool:
    cluster = lab.world.clusters.get(name)
    return bool(cluster) and not any(node.host.service_running("ClusSvc") for node in cluster.nodes.values())
