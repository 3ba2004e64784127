# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The client for Exchange's cmdlets, connected to an endpoint of the lab."""

from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.remote_shell import Endpoint, RemoteShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.shell import ExchangeShell
from ansible_collections.mailops.exchange.tests.support.estates.exchange_site import ADMIN, PASSWORD, Site

DRAIN = {"Component": "HubTransport", "Requester": "Maintenance", "State": "Draining"}


def endpoint(site: Site, name: str = "ex1", **options: Any) -> Endpoint:
    """Return the connection settings for a server, as its organisation is set up."""
    settings = {"port": site.http, "path": "PowerShell", "user": ADMIN, "password": PASSWORD, "auth": "ntlm"}
    return Endpoint(site.addresses[name], **{**settings, **options})


def shell(site: Site, *names: str, read_only: bool = False, **options: Any) -> ExchangeShell:
    return ExchangeShell(
        RemoteShell([endpoint(site, name, **options) for name in names or ("ex1",)]), read_only=read_only
    )
