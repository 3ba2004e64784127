# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight checks that only legacy versions need: monitors on other computers, Terminal Services (G9)."""

from collections.abc import Iterator
from typing import NamedTuple

from ...gates.interfering import running_monitors
from ...gates.model import FAILED, INFORMATION, WARNING, Finding, View, preflight_facts
from ...updates.procedures import procedure_for

_SERVER_MONITOR_PROGRAM = "admin.exe"
"""The program of server monitors. Other monitoring programs on the server itself have their own gate."""


class _SetupRule(NamedTuple):
    """A requirement of Setup on an application server of Terminal Services."""

    requirement: str
    remedy: str


_TERMINAL_SERVICES_RULES = {
    "install_mode": _SetupRule(
        "Exchange {product} Setup must run in install mode",
        "Run `change user /install` on the server before Setup, and `change user /execute` after it (Q251760).",
    ),
    "restart": _SetupRule(
        "Setup in a remote session always requires a restart",
        "Let the playbook install it; Setup in a Terminal Services session always requires a restart.",
    ),
}


def server_monitors(view: View) -> Iterator[Finding]:
    """Check that no computer that was read runs a server monitor while a server is updated that it can monitor."""
    monitored_hosts = [
        host
        for host in view.hosts_to_update
        if view.procedure(host).has_server_monitors
        and any(procedure_for(update).has_server_monitors for update in view.chain(host))
    ]
    if not monitored_hosts:
        return

    running = {
        name: running_monitors(processes, view.keep_services)
        for name, processes in _processes_by_computer(view).items()
    }
    has_failed = False
    for host in monitored_hosts:
        monitors = [
            f"{image} on {name} ({reason})"
            for name, images in running.items()
            for image, reason in images.items()
            if name != host or image.lower() == _SERVER_MONITOR_PROGRAM
        ]
        if monitors:
            has_failed = True
            yield Finding(
                host,
                FAILED,
                f"a monitor could start its services during the update: {'; '.join(monitors)}",
                "Close all server monitors and Performance Monitor, including on admin workstations. Monitoring "
                "another server, or a maintenance notification (admin /t), is not enough (Q177221).",
            )

    if not has_failed:
        computers = (
            "the computer that was read" if len(running) == 1 else f"the {len(running)} computers that were read"
        )
        yield Finding(
            "",
            INFORMATION,
            f"none runs on {computers}; other computers were not checked",
            "Make sure that no server monitor or Performance Monitor is running on any other computer.",
        )


def terminal_services(view: View) -> Iterator[Finding]:
    """Warn if the server is an application server of Terminal Services, on which the setup has special requirements."""
    for host in view.hosts_to_update:
        rule = _TERMINAL_SERVICES_RULES.get(view.procedure(host).terminal_services_rule)
        if rule and view.chain(host) and view.facts(host).get("application_server"):
            requirement = rule.requirement.format(product=view.product(host))
            text = f"the server is a Terminal Services application server: {requirement}"
            yield Finding(host, WARNING, text, rule.remedy)


def _processes_by_computer(view: View) -> dict[str, list[str]]:
    """Return the image names on all servers and domain controllers whose processes were read."""
    machines = {**view.controllers, **view.hosts}
    processes = {name: preflight_facts(host_facts)["processes"] for name, host_facts in sorted(machines.items())}
    return {name: list(images) for name, images in processes.items() if images is not None}
