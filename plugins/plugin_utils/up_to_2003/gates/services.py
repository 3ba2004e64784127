# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight check on stopped and disabled services, extended to Exchange 2003 and earlier."""

from collections.abc import Iterator

from ...formats.host import CLUSTER_SERVICE
from ...formats.states import AUTOMATIC_BUT_STOPPED
from ...gates import modern_exchange
from ...gates.model import FAILED, WARNING, Finding, View
from ...updates.service_table import STORE
from ...updates.serving import command_to_enable, is_back_end_without_store, unchecked_services
from .exchange55 import disabled_services
from .stores import check_full_logs, warn_of_stores_not_at_startup


def services_enabled(view: View) -> Iterator[Finding]:
    """Check that no back-end has its store disabled, and warn of automatic services that are stopped."""
    yield from modern_exchange.services_enabled(view)
    yield from warn_of_stores_not_at_startup(view)
    yield from check_full_logs(view)
    for host in view.hosts_to_update:
        progress = view.progress(host)
        is_stopped_by_run = progress.installing or progress.stopped_services
        if not (view.is_modern(host) or is_stopped_by_run):
            yield from _check_server(view, host)
        yield from disabled_services(view, host)


def _check_server(view: View, host: str) -> Iterator[Finding]:
    facts = view.readable_hosts[host]
    # The run starts the former, and the Cluster service has checks of its own.
    left_out = (*unchecked_services(facts), CLUSTER_SERVICE)
    stopped = [
        name
        for name, service in facts["exchange"]["services"].items()
        if (service.get("start_type"), service.get("state")) == AUTOMATIC_BUT_STOPPED and name not in left_out
    ]

    if is_back_end_without_store(facts) and STORE not in left_out:
        remedy = (
            f"Type on {host}: {command_to_enable(facts['exchange'], STORE)}; net start {STORE}. If the server is "
            "retired, override this check for it (mailops_exchange_overrides)."
        )
        yield Finding(host, FAILED, f"it is a back-end, but {STORE} is disabled", remedy)
    elif stopped:
        commands = "; ".join(f"net start {name}" for name in stopped)
        remedy = (
            f"Unless Setup is running, or that is intended, type on {host}: {commands}. Of these, the run demands only"
            " the System Attendant, store and SMTP of a back-end."
        )
        yield Finding(host, WARNING, f"set to start automatically, but not running: {', '.join(stopped)}", remedy)
