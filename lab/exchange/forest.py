# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The forest in Active Directory: its sites, its domain controllers, the schema master, the accounts.

Objects, classes and attributes: [V, MS-ADTS]. Only estates with Exchange 2013 or later have these entries.
"""

from typing import Any

from ..tables import table
from .servers import escaped
lazy from ..world import World


def schema_master(world: World) -> str:
    """Return the domain controller that is the schema master."""
    return str((world.estate.get("directory") or {}).get("schema_master") or next(iter(world.controllers)))


def shows_upgrade(world: World, controller: str, upgraded_at: float) -> bool:
    """Return whether the upgrade of a virtual server has been replicated to a domain controller.

    The upgrade writes the version into the directory [V, Windows IT Pro, article 46335]. Another domain controller gets
    it after 15 or 300 seconds within a site [V, TechNet cc811559], and by a schedule between sites [R]. Exchange
    chooses its domain controller by itself. In the lab, that is the schema master.
    """
    lag = 60.0 * float(world.controllers[controller].get("replicates_after") or 0)
    return controller == schema_master(world) or world.clock.time >= upgraded_at + lag


def site_of(world: World, controller: str) -> str:
    """Return the site of a domain controller."""
    return str(world.controllers[controller].get("site") or "Default-First-Site-Name")


def build_forest(world: World) -> None:
    """Add the entries of sites, domain controllers and accounts, and name the schema master."""
    directory = world.directory_model
    sites = f"CN=Sites,{directory.configuration}"
    settings = {}
    _entry(world, sites, "sitesContainer")
    for host in world.hosts.values():
        _entry(world, f"CN={escaped(site_of_host(world, host.name))},{sites}", "site")

    for name in world.controllers:
        site = f"CN={escaped(site_of(world, name))},{sites}"
        _entry(world, site, "site")
        _entry(world, f"CN=Servers,{site}", "serversContainer")
        server = _entry(world, f"CN={name.upper()},CN=Servers,{site}", "server")
        computer = f"CN={name.upper()},OU=Domain Controllers,{directory.base}"
        server["attributes"] |= {"dNSHostName": [f"{name}.{world.domain}"], "serverReference": [computer]}
        _entry(world, f"OU=Domain Controllers,{directory.base}", "organizationalUnit")
        system = table("products")["systems"][str(world.controllers[name].get("os") or "server2003")]
        _entry(world, computer, "computer")["attributes"]["operatingSystem"] = [
            system["title"].removeprefix("Microsoft ")
        ]
        settings[name] = _entry(world, f"CN=NTDS Settings,{server['dn']}", "nTDSDSA")["dn"]

    schema = _entry(world, f"CN=Schema,{directory.configuration}", "dMD")
    schema["attributes"]["fSMORoleOwner"] = [settings[schema_master(world)]]
    _entry(world, f"CN=Users,{directory.base}", "container")
    above = f"OU=Microsoft Exchange Security Groups,{directory.base}"
    _entry(world, above, "organizationalUnit")
    managers = _entry(world, f"CN=Organization Management,{above}", "group")["dn"]
    for account in world.accounts.values():
        short = account.name.partition("\\")[2]
        user = _entry(world, f"CN={short},CN=Users,{directory.base}", "user")
        user["attributes"] |= {"sAMAccountName": [short], "userPrincipalName": [f"{short}@{world.domain}"]}
        if account.exchange_admin:
            user["attributes"]["memberOf"] = [managers]

    _own_mailbox(world)


def _own_mailbox(world: World) -> None:
    """Add one of Exchange's own arbitration mailboxes, which loses homeMDB with its database.

    [V: its name and place, published listings of directories; its kind, SetupAssist of microsoft/CSS-Exchange]
    """
    directory = world.directory_model
    name = "SystemMailbox{e0dc1c29-89c3-4034-b678-e6c29d823ed9}"
    mailbox = _entry(world, f"CN={name},CN=Users,{directory.base}", "user")["attributes"]
    mailbox |= {"mailNickname": [name], "msExchRecipientTypeDetails": [str(0x800000)]}
    if not (world.estate.get("directory") or {}).get("lost_mailbox"):
        mailbox["homeMDB"] = [f"CN=DB01,CN=Databases,{directory.exchange}"]


def site_of_host(world: World, name: str) -> str:
    """Return the site of a host of the estate."""
    return str(world.estate["hosts"][name].get("site") or "Default-First-Site-Name")


def _entry(world: World, dn: str, kind: str) -> dict[str, Any]:
    known = next((entry for entry in world.directory if entry["dn"] == dn), None)
    name = dn.partition("=")[2].partition(",CN=")[0].partition(",DC=")[0].partition(",OU=")[0]
    return known or world.directory_model._container(dn, kind, name)
