# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Active Directory Connector: its service, its schema maps in files and in the directory, and its own setup.

A service pack does not update it [V, KB 328839]. Its setup replaces the two map files in its folder by those next to
the setup program. Sources disagree whether it also replaces the attributes in the directory (Q253834: not if they
exist; an article on 2000 SP3: it does), so the estate decides with `overwrites_maps`.
"""

from typing import Any

from ..tables import table
from ..windows.files import Entry
from ..windows.services import Service
from .dialogs import dialog
lazy from ..windows.host import Host
lazy from ..world import Context, World

MAPS = ("local.map", "remote.map")
LOG = "C:\\ADC Setup.log"
FATAL = 1603


def level_of(product: str, service_pack: int) -> dict[str, Any] | None:
    """Return the connector's row for a level of Exchange, or None if the product has no connector."""
    rows = table("connector")["levels"].get(product, [])
    return next((dict(row) for row in rows if row["service_pack"] == service_pack), None)


def shipped_maps(product: str, service_pack: int) -> dict[str, str]:
    """Return the two maps as shipped, by file name."""
    rules = table("connector")
    level = level_of(product, service_pack)
    more = [[name, *rules["more"][name]] for name in level["more"]] if level else []
    rows = [*rules["rules"], *more]
    old = [f"{name}#organizationalPerson#user#{theirs}#{ours}###" for name, theirs, ours in rows]
    new = [f"{name}#user#organizationalPerson#{ours}#{theirs}###" for name, theirs, ours in rows]
    return {"local.map": "\r\n".join([*old, ""]), "remote.map": "\r\n".join([*new, ""])}


def build_connector(world: World) -> None:
    """Install the estate's connector on its host, and create its objects in the directory."""
    settings = world.estate.get("directory_connector")
    if not settings:
        return
    host = world.hosts[settings["host"]]
    rules = table("connector")
    level = level_of(host.product, int(settings.get("service_pack", host.service_pack)))
    if level is None:
        return

    maps = shipped_maps(host.product, level["service_pack"])
    if settings.get("custom_maps"):
        maps |= {name: maps[name] + f"{rule}\r\n" for name, rule in rules["custom"].items()}
        if settings.get("maps_given"):
            _give_maps(world, host.product)

    folder = rules["folder"]
    program = rules["program"]
    host.files.write_virtual(f"{folder}\\{program}", 450560, tag={"version": level["version"]})
    for name, content in maps.items():
        host.files.write(f"{folder}\\{name}", content.encode("ascii"))

    row = rules["service"]
    service = Service(row["name"], row["display"], image=program, path=f"{folder}\\{program}", own_process=True)
    service.start_type = "auto"
    service.after = ["RpcSs"]
    host.services[service.name] = service
    host.service_manager.set_at_once(service.name, "running", "boot")
    _Policy(world).create(maps, level["agreement"], host)


def all_maps() -> list[bytes]:
    """Return the shipped maps of every level; any other content was customised."""
    levels = table("connector")["levels"]
    rows = [(product, row["service_pack"]) for product in levels for row in levels[product]]
    return [text.encode("ascii") for row in rows for text in shipped_maps(*row).values()]


def _give_maps(world: World, product: str) -> None:
    """Put the operator's customised maps for the update on the share."""
    packs = [p["service_pack"] for p in world.updates if p["kind"] == "service_pack" and p["product"] == product]
    if not packs:
        return
    custom = table("connector")["custom"]
    folder = Entry("adc", is_dir=True)
    for name, content in shipped_maps(product, max(packs)).items():
        more = f"{custom[name]}\r\n" if name in custom else ""
        folder.children[name] = Entry(name, content=f"{content}{more}".encode("ascii"))
    next(iter(world.shares.values())).volume.root.children["adc"] = folder


def package_maps(product: str, service_pack: int) -> dict[str, bytes]:
    """Return the connector's files in a service pack, by the path below the package's folder."""
    folder = table("connector")["package_folder"]
    if level_of(product, service_pack) is None:
        return {}
    return {f"{folder}\\{name}": text.encode("ascii") for name, text in shipped_maps(product, service_pack).items()}


def run_setup(context: Context, path: str, package: dict[str, Any], arguments: list[str]) -> int:
    """Run the connector's own setup from an extracted service pack, and return its exit code."""
    host = context.host
    world = context.world
    rules = table("connector")
    process = host.spawn(path.rpartition("\\")[2], context.user, context.logon)
    code = 1

    try:
        if not context.interactive and not any(word.lower().startswith("/unattend") for word in arguments):
            return dialog(context, process)
        code = _refusal(context, package)
        if code:
            world.clock.wait_until(lambda: process.ended, 5)
            _log(host, "The Active Directory Connector cannot be upgraded.")
            return code

        name = rules["service"]["name"]
        ran = host.service_running(name)
        if ran:
            host.stop_service(name, dependents=True, cause="installer")

        if world.clock.wait_until(lambda: process.ended, rules["minutes"] * 60):
            code = 1
            return code
        _replace(context, path.rpartition("\\")[0], package)
        if ran:
            host.start_service(name, cause="installer")
            world.clock.wait_until(lambda: host.services[name].state != "start_pending", 600)

        _log(host, "The Active Directory Connector was upgraded.")
        code = 0
        return code
    finally:
        host.end_process(process, code)
        world.changed()


def _refusal(context: Context, package: dict[str, Any]) -> int:
    """Return the exit code if the connector cannot be upgraded here, else 0."""
    account = context.account
    host = context.host
    allowed = account is not None and account.exchange_admin and context.logon != "network"
    there = table("connector")["service"]["name"] in host.services
    return 0 if allowed and there and package["product"] == host.product else FATAL


def _replace(context: Context, source: str, package: dict[str, Any]) -> None:
    """Replace the program, the map files and the agreements' version; the estate decides about the directory's maps."""
    host = context.host
    world = context.world
    rules = table("connector")
    level = level_of(package["product"], package["service_pack"])
    if level is None:
        return
    maps = {}
    for name in MAPS:
        found = host.files.find(f"{source}\\{name}", context)
        if found is not None and found.content is not None:
            maps[name] = found.content.decode("latin-1")
            host.files.write(f"{rules['folder']}\\{name}", found.content)
    host.files.write_virtual(f"{rules['folder']}\\{rules['program']}", 458752, tag={"version": level["version"]})
    policy = _Policy(world)
    policy.set_agreements(level["agreement"])
    if (world.estate.get("directory_connector") or {}).get("overwrites_maps"):
        policy.set_maps(maps)


def _log(host: Host, text: str) -> None:
    host.files.append(LOG, f"{host.local_time:[%H:%M:%S]} {text}\r\n".encode("ascii"))


class _Policy:
    """The connector's objects in the directory: its policy with the schema maps, and a connection agreement."""

    def __init__(self, world: World) -> None:
        self._entries = world.directory_model.entries
        self._configuration = world.directory_model.configuration
        self._top = f"CN=Active Directory Connections,{world.directory_model.exchange}"
        self._policy = f"CN=Default ADC Policy,{self._top}"

    def create(self, maps: dict[str, str], number: int, host: Host) -> None:
        """Create the objects. Their classes: [R]."""
        self._add(self._top, "msExchActiveDirectoryConnections")
        self._add(self._policy, "msExchADCPolicy")
        agreement = self._add(f"CN=Users {host.computer_name},{self._top}", "msExchConnectionAgreement")
        agreement["versionNumber"] = [str(number)]
        self.set_maps(maps)
        self._show(host)

    def _show(self, host: Host) -> None:
        """Add the connector to the site of its server [V, Exchange Server Analyzer; classes: R]."""
        dn = self._configuration
        known = {entry["dn"] for entry in self._entries}
        own = f"Active Directory Connector ({host.computer_name})"
        for name, kind in (
            ("Sites", "sitesContainer"),
            ("Default-First-Site-Name", "site"),
            ("Servers", "serversContainer"),
            (host.computer_name, "server"),
            ("Exchange Settings", "container"),
            (own, "msExchActiveDirectoryConnector"),
        ):
            dn = f"CN={name},{dn}"
            if dn not in known:
                self._add(dn, kind)

    def set_maps(self, maps: dict[str, str]) -> None:
        """Set the policy's attributes to the content of map files."""
        names = table("connector")["attributes"]
        for entry in self._entries:
            if entry["dn"] == self._policy:
                entry["attributes"] |= {names[name]: [text] for name, text in maps.items()}

    def set_agreements(self, number: int) -> None:
        """Set the version of the connection agreements."""
        for entry in self._entries:
            if entry["dn"].endswith(self._top) and "versionNumber" in entry["attributes"]:
                entry["attributes"]["versionNumber"] = [str(number)]

    def _add(self, dn: str, kind: str) -> dict[str, list[str]]:
        name = dn.partition(",")[0][3:]
        attributes = {
            "objectClass": ["top", kind],
            "objectCategory": [kind],
            "cn": [name],
            "name": [name],
            "distinguishedName": [dn],
        }
        self._entries.append({"dn": dn, "attributes": attributes})
        return attributes
