# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run cmdlets in the lab by pypsrp's own classes: a client that this project did not write."""

from collections.abc import Callable
from contextlib import ExitStack
from typing import Any

from pypsrp.complex_objects import PSInvocationState
from pypsrp.powershell import PowerShell, RunspacePool
from pypsrp.wsman import WSMan

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.tests.support.estates.exchange_site import ADMIN, PASSWORD, Site


def listed(value: Any) -> list[str]:
    """Return the items of a typed list as texts."""
    return [str(each) for each in value.property_sets[0]]


def invoke(site: Site, cmdlet: str, user: str = ADMIN, path: str = "PowerShell", **parameters: Any) -> PowerShell:
    """Run one cmdlet on the first server."""
    options = {"port": site.http, "ssl": False, "auth": "ntlm", "no_proxy": True, "path": path}
    connection = WSMan(site.addresses["ex1"], username=user, password=PASSWORD, **options)
    with connection, RunspacePool(connection, configuration_name="Microsoft.Exchange") as pool:
        shell = PowerShell(pool)
        if cmdlet.isprintable() and " " not in cmdlet:
            shell.add_cmdlet(cmdlet)
        else:
            shell.add_script(cmdlet)
        shell.add_parameters(parameters)
        shell.invoke()
        return shell


def properties(shell: PowerShell) -> list[dict[str, Any]]:
    return [each.adapted_properties for each in shell.output]


def refusal(shell: PowerShell) -> str:
    assert shell.state == PSInvocationState.FAILED
    assert shell.output == []
    return str(shell.streams.error[0])


def client(lab: Lab, host: str, stack: ExitStack) -> Callable[..., PowerShell]:
    """Open a shell on a server, for several cmdlets in a row."""
    user = rf"{lab.world.prefix}\exsetup"
    options = {"port": lab.exchange_port, "ssl": False, "auth": "ntlm", "no_proxy": True, "path": "PowerShell"}
    address = lab.world.hosts[host].address
    connection = stack.enter_context(WSMan(address, username=user, password=lab.password("exsetup"), **options))
    pool = RunspacePool(connection, configuration_name="Microsoft.Exchange")
    pool.open()

    def invoke(cmdlet: str, *, wait: bool = True, **parameters: Any) -> PowerShell:
        shell = PowerShell(pool).add_cmdlet(cmdlet)
        shell.add_parameters(parameters)
        if wait:
            shell.invoke()
        else:
            shell.begin_invoke()
        return shell

    return invoke
