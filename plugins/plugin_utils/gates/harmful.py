# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The preflight check on updates that harm Exchange. It only warns, because the run may install the repair."""

from collections.abc import Iterator

from ..updates.harmful import harm_from_updates, harm_on_server
from ..updates.task_updates import articles_of, task_update_facts
from .model import PASSED, WARNING, Finding, View


def harmful_updates(view: View) -> Iterator[Finding]:
    """Check that no server of Exchange 2013 or later has or gets an update that is known to harm Exchange."""
    for host in view.readable_hosts:
        if not view.is_modern(host) or view.has_only_tools(host):
            continue

        host_facts = view.readable_hosts[host]
        exchange = host_facts["exchange"]
        builds = [view.facts(host).get("windows_build"), exchange["build"]]
        # The registry values that show a workaround for a harmful update.
        registry = view.facts(host).get("against_harm", {})
        articles = [
            article
            for update in view.chain(host)
            for article in articles_of(task_update_facts(host_facts, str(update["id"])))
        ]
        problems = [
            *harm_on_server(view.harmful, builds, exchange["hotfixes"], registry),
            *harm_from_updates(view.harmful, [*view.chain(host), *articles]),
        ]

        for observed, remedy in problems:
            yield Finding(host, WARNING, observed, remedy)
        if not problems:
            yield Finding(host, PASSED, "none known")
