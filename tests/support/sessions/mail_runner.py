# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A way to run an action that needs the address of a server in a running lab."""

from typing import Any

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import mail_test
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.tests.support.estates import modern
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import make
from ansible_collections.mailops.exchange.tests.support.sessions.preflight_on_lab import session_to

RECIPIENT = "mailtest@contoso.example"


def on(lab: Lab, name: str, *, check: bool = False, **arguments: Any) -> dict[str, Any]:
    """Return the action's result for a machine of the lab."""
    is_edge = lab.world.hosts[name].role == "edge"
    with modern.session_to(lab, name) if is_edge else session_to(lab, name) as session:
        session.clock = SteppedClock()
        action = make(
            mail_test.ActionModule, {"recipient": RECIPIENT, "port": lab.smtp_port, **arguments}, session, check=check
        )
        hosts = list(lab.world.hosts)
        variables = {
            "inventory_hostname": name,
            "ansible_play_hosts_all": hosts,
            "hostvars": {host: {} for host in hosts},
        }
        return action.run(task_vars=variables)
