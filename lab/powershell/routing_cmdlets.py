# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cmdlets for the routes of mail: hub sites, and the source servers of Send connectors.

Names of the properties: [V, Microsoft's documentation of ADSite and of Set-SendConnector], their types [I].
"""

from collections.abc import Iterator

from .common import CONFIGURATION, CONTROLLER, DATA, ENTRY, Cmdlet, Parameters, entry_of
from .objects import Many, Thing, identity
from .organization import Organization, Server


def _get_site(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    for site in sorted({*organization.hub_sites, *(server.site for server in organization.servers.values())}):
        properties = {
            "Name": site,
            "HubSiteEnabled": site in organization.hub_sites,
            "InboundMailEnabled": True,
            "Identity": identity(site, f"CN={site},CN=Sites,CN=Configuration"),
            "IsValid": True,
        }
        yield Thing((f"{CONFIGURATION}.ADSite", *ENTRY), site, properties)


def _get_send_connector(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    for name, sources in organization.send_connectors.items():
        servers = tuple(entry_of(organization, organization.servers[source.lower()]) for source in sources)
        properties = {
            "Name": name,
            "Enabled": True,
            "SourceTransportServers": Many(f"{DATA}.MultiValuedProperty`1[[{DATA}.Directory.ADObjectId]]", servers),
            "Identity": identity(name, f"CN={name}"),
            "IsValid": True,
        }
        yield Thing((f"{CONFIGURATION}.SmtpSendConnectorConfig", *ENTRY), name, properties)


ROUTING_CMDLETS = {
    "Get-AdSite": Cmdlet(_get_site, ("Identity", CONTROLLER)),
    "Get-SendConnector": Cmdlet(_get_send_connector, ("Identity", CONTROLLER)),
}
