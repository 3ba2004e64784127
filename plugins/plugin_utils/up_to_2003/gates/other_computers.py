# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Gates of legacy versions on the surroundings: monitors on other computers, Terminal Services (G9)."""

from __future__ import annotations

from collections.abc import Iterator

from ...gates.interfering import running_monitors
from ...gates.model import FAILED, INFORMATION, WARNING, Finding, View, preflight_facts
from ...updates.procedures import procedure_for

_OWN = "admin.exe"
"""The program of server monitors. Other monitoring programs on the server itself have their own gate."""
_TERMINAL = {
    "install_mode": (
        "Run `change user /install` on the server before Setup, and `change user /execute` after it (Q251760).",
        "Exchange {product} Setup must run in install mode",
    ),
    "restart": (
        "Let the playbook install it; Setup in a Terminal Services session always requires a restart.",
        "Setup in a remote session always requires a restart",
    ),
}


def server_monitors(view: View) -> Iterator[Finding]:
    """Check that no computer that was read runs a server monitor while a server is updated that it can monitor."""
    due = [
        host
        for host in view.hosts_to_update
        if view.procedure(host).has_server_monitors
        and any(procedure_for(update).has_server_monitors for update in view.chain(host))
    ]
    if not due:
        return
    running = {name: running_monitors(processes, view.keep_services) for name, processes in _processes(view).items()}
    failing = False
    for host in due:
        watching = [
            f"{image} on {name} ({why})"
            for name, images in running.items()
            for image, why in images.items()
            if name != host or image.lower() == _OWN
        ]
        if watching:
            failing = True
            yield Finding(
                host,
                FAILED,
                f"a monitor could start its services during the update: {'; '.join(watching)}",
                "Close all server monitors and Performance Monitor, including on admin workstations. Monitoring "
                "another server, or a maintenance notification (admin /t), is not enough (Q177221).",
            )
    if not failing:
        words = "the computer that was read" if len(running) == 1 else f"the {len(running)} computers that were read"
        yield Finding(
            "",
            INFORMATION,
            f"none runs on {words}; other computers were not checked",
            "Make sure that no server monitor or Performance Monitor is running on any other computer.",
        )


def terminal_services(view: View) -> Iterator[Finding]:
    """Warn if the server is an application server of Terminal Services, on which the setup has special requirements."""
    for host in view.hosts_to_update:
        mode = _TERMINAL.get(view.procedure(host).terminal_services_rule)
        if mode and view.chain(host) and view.facts(host).get("application_server"):
            asked = mode[1].format(product=view.product(host))
            text = f"the server is a Terminal Services application server: {asked}"
            yield Finding(host, WARNING, text, mode[0])


def _processes(view: View) -> dict[str, list[str]]:
    """Return the image names on all servers and domain controllers whose processes were read."""
    machines = {**view.controllers, **view.hosts}
    processes = {name: preflight_facts(entry)["processes"] for name, entry in sorted(machines.items())}
    return {name: list(images) for name, images in processes.items() if images is not None}
