# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters: how a server returns to service, and the states of servers: excluded ones, and all after a failure."""

from collections.abc import Callable, Collection, Iterable, Mapping
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.without_callback import last_lines
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.checks import CheckResult
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.dag import DagFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.estate import Estate, with_complete_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import (
    HostFacts,
    read_host_facts,
    read_hosts,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.run import excluded_servers, repeated_checks
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.way_back import Attempt, Occasion, WayBack, way_back
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.server_state import server_state
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.servers import Server


def decide_way_back(
    now: object,
    occasion: str,
    before: object = None,
    installed: Mapping[str, Any] | None = None,
    *,
    restart_due: bool = False,
) -> WayBack:
    """Return whether and how a server returns to service outside of its plan, such as after a failure.

    ``now`` and ``before``: its current facts, and those from the beginning of the run. ``installed``: the result of
    this run's last installation on the server.
    """
    attempt = Attempt.of(installed or {}, restart_due=restart_due)
    return way_back(Occasion(occasion), read_host_facts(now, "now"), read_host_facts(before or {}, "before"), attempt)


def repeats_checks(checks: Iterable[CheckResult], ways: Mapping[str, Any], hosts: object) -> bool:
    """Return whether failed preflight checks are repeated. ``ways``: host -> its result of ``way_back``, if any."""
    taken = {host: way for host, way in ways.items() if "stays" in way}
    return repeated_checks.repeats_checks(checks, taken, read_hosts(hosts, "hosts"))


def excluded_to_identify(estate: Estate) -> list[str]:
    """Return the hosts that --limit excludes, and whose computer names the run has to read."""
    return excluded_servers.servers_to_identify(with_complete_facts(estate))


def excluded_to_read(estate: Estate, *, before_window: bool = False) -> list[str]:
    """Return the excluded DAG members in maintenance mode. Before the window, return all excluded servers to lock."""
    return excluded_servers.servers_to_read(with_complete_facts(estate), before_window=before_window)


def with_excluded(dags: Mapping[str, DagFacts], loop: Mapping[str, Any]) -> Mapping[str, DagFacts]:
    """Return the DAGs with a mark on each excluded member that a run has put into maintenance mode.

    ``loop``: the result of ``server_lock`` in a loop over the excluded servers.
    """
    excluded = _facts_by_host(loop)
    return excluded_servers.mark_members(dags, excluded) if excluded else dags


def left_by_run(loop: Mapping[str, Any], among: Collection[str] | None = None) -> list[str]:
    """Return the servers of such a loop that a run has left out of service. ``among``: only these computers."""
    out_of_service = [
        Server.of(host, facts)
        for host, facts in _facts_by_host(loop).items()
        if server_state(host, facts).is_left_by_run
    ]
    return [server.name for server in out_of_service if among is None or server.computer in among]


def _facts_by_host(loop: Mapping[str, Any]) -> dict[str, HostFacts]:
    return read_hosts(
        {result["item"]: result["found"] for result in loop.get("results") or () if "found" in result}, "locks"
    )


FILTERS: dict[str, Callable[..., object]] = {
    "excluded_to_identify": excluded_to_identify,
    "excluded_to_read": excluded_to_read,
    "last_lines": last_lines,
    "left_by_run": left_by_run,
    "repeats_checks": repeats_checks,
    "way_back": decide_way_back,
    "with_excluded": with_excluded,
}
