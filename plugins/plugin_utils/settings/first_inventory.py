# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first inventory and configuration for Ansible, generated from Active Directory."""

import re
import textwrap
from collections.abc import Iterator, Mapping
from typing import Any

import yaml

from ..formats.host import DirectoryServer
from ..updates.security import MODERN_PRODUCTS, NEWEST_SECURITY_UPDATE
from ..updates.versions import describe_version
from ..wording.lists import summarise_names
from .host_names import inventory_name, printable_text

# The names of the files in the folder.
INVENTORY = "inventory.yml"
CONFIGURATION = "ansible.cfg"
PACKAGES = "packages"
AUTHORITY = "authority.pem"

CONFIGURATION_WITHOUT_INVENTORY = """\
# What the first command begins with: it rewrites this file.
[defaults]
stdout_callback = mailops.exchange.terminal
# there is no inventory yet
localhost_warning = false
[inventory]
inventory_unparsed_warning = false
"""
"""The configuration of Ansible before an inventory exists."""
CONFIGURATION_WITH_INVENTORY = f"""\
# Ansible's settings for runs in this folder.
[defaults]
inventory = {INVENTORY}
# shows what is done to the servers; with -vv every task of Ansible
stdout_callback = mailops.exchange.terminal
# writes the change record
callbacks_enabled = mailops.exchange.change_record
# reduces the CPU load while an installer runs
internal_poll_interval = 0.05
"""
_EDGE_ROLE = "edge"
_DEFAULT_SITE = "Default-First-Site-Name"
"""The default name of a site in Active Directory. Usually it is the only one."""
_REMARK_COLUMN = 66
"""The column in which remarks begin, if the line is short enough."""
_WIDTH = 110
_TEMPLATE_START = re.compile(r"\{[{%#]")


class _Dumper(yaml.SafeDumper):
    """A dumper that marks texts which Ansible would evaluate as templates: an account may have braces in its name."""

    def literal(self, text: str) -> yaml.ScalarNode:
        tag = "!unsafe" if _TEMPLATE_START.search(text) else "tag:yaml.org,2002:str"
        # YAML reads some control characters as line breaks, and only double quotes preserve them.
        return self.represent_scalar(tag, text, style=None if text.isprintable() else '"')


_Dumper.add_representer(str, _Dumper.literal)


def inventory(
    servers: Mapping[str, DirectoryServer],
    controller: str,
    user: str,
    *,
    authority: bool,
    day: str,
    kerberos: bool = False,
) -> str:
    """Return the inventory of a forest's Exchange servers, with a remark on each line that may need a change.

    ``servers``: as ``Directory.servers``. ``controller``: the address of the domain controller that was read.
    ``authority``: whether the certificate of its CA was saved. ``day``: the date of the reading. ``kerberos``:
    whether this computer can log on with Kerberos, which Exchange's remote shell needs.
    """
    has_modern_exchange = any(server["full_build"] for server in servers.values())
    directory = {"uri": controller}
    if authority:
        directory["ca_file"] = AUTHORITY

    if has_modern_exchange:
        update = (NEWEST_SECURITY_UPDATE, "or one release, such as exchange-2026-12-su")
    else:
        update = ("exchange2003-sp2", "the update to install")

    variables = (
        *_connection_variables(has_modern_exchange=has_modern_exchange, kerberos=kerberos),
        ("ansible_user", _with_realm(user), "-k prompts for the password; it is not stored"),
        ("mailops_exchange_update", *update),
        ("mailops_exchange_catalogue", [PACKAGES], "Microsoft's packages, as they were downloaded"),
        ("mailops_exchange_ask", "always", "at a terminal, apply asks before it changes anything"),
        ("mailops_exchange_directory", directory, ""),
    )

    return "\n".join(
        [
            f"# The Exchange servers found in Active Directory on {day}. You can edit this file:",
            "# `ansible-playbook mailops.exchange.begin` does not overwrite it, and reports new servers.",
            "exchange_servers:",
            *_group_lines(servers, by_version=not has_modern_exchange),
            "  vars:",
            *(_add_remark(f"    {name}: {inline_yaml(value)}", remark) for name, value, remark in variables),
            "",
        ]
    )


def _connection_variables(*, has_modern_exchange: bool, kerberos: bool) -> list[tuple[str, object, str]]:
    """Return name, value and remark of each variable of the connection."""
    if not has_modern_exchange:
        # Windows Server 2003 and earlier have no PowerShell that Ansible's own connections could use.
        return [("ansible_connection", "mailops.exchange.winrm", "servers without WinRM: mailops.exchange.rpc")]
    logon = ("kerberos", "it also authenticates the servers; ntlm does not") if kerberos else ("ntlm", "or kerberos")
    return [
        ("ansible_connection", "psrp", "also for ansible.windows, in custom tasks"),
        ("ansible_psrp_protocol", "http", "port 5985; the logon encrypts every message"),
        ("ansible_psrp_auth", *logon),
        ("ansible_psrp_ignore_proxy", True, "http_proxy is for the internet, not for the servers"),
    ]


def _group_lines(servers: Mapping[str, DirectoryServer], *, by_version: bool) -> Iterator[str]:
    """Yield the lines of all hosts.

    Servers with Exchange 2003 and earlier are in a group for each version. The group selects the protocols for Windows
    Server 2003.
    """
    groups: dict[str, list[DirectoryServer]] = {}
    for name in sorted(servers):
        product = servers[name]["product"] if by_version else None
        group = f"exchange_{product.replace('.', '_')}" if product else ""
        groups.setdefault(group, []).append(servers[name])
    if "" in groups or not groups:
        yield "  hosts:"
        for server in groups.pop("", ()):
            yield from host_lines(server)
    if groups:
        yield "  children:"
    for group, members in sorted(groups.items()):
        yield f"    {group}:"
        yield "      hosts:"
        for server in members:
            yield from host_lines(server, indent=8)


def _with_realm(user: str) -> str:
    """Return an account in the form of Kerberos, with the realm after the @ in capitals."""
    name, at_sign, domain = user.rpartition("@")
    return f"{name}{at_sign}{domain.upper()}" if at_sign else user


def host_lines(server: DirectoryServer, indent: int = 4) -> Iterator[str]:
    """Yield the lines of one server, or only a remark if it cannot be in an inventory."""
    margin = " " * indent
    name, address, remark = inventory_name(server)
    for line in textwrap.wrap(remark, _WIDTH, break_long_words=False, break_on_hyphens=False):
        yield f"{margin}# {line}"
    if name is None:
        return

    variables = {"ansible_host": address} if address not in (None, name) else {}
    if server["role"] != _EDGE_ROLE:
        yield _add_remark(f"{margin}{inline_yaml(name)}: {inline_yaml(variables)}", describe_server(server))
        return

    variables |= {"ansible_user": f"{name.partition('.')[0].upper()}\\Administrator"}
    # The second one also counts in an inventory of an earlier release, whose group sets it to kerberos.
    variables |= {"ansible_psrp_auth": "ntlm", "mailops_exchange_transport": "ntlm"}

    password_variable = f"vault_{re.sub(r'[^a-z0-9]', '_', name.lower())}_password"
    yield f"    # In no domain, so it needs a local account. Put {password_variable} into group_vars/all/vault.yml"
    yield "    # (ansible-vault create), remove the # below, and run the playbooks with -k -J."
    open_mapping = inline_yaml(variables).removesuffix("}")
    password_template = "{{ " + password_variable + " }}"
    line = f'    # {inline_yaml(name)}: {open_mapping}, ansible_password: "{password_template}"}}'
    yield _add_remark(line, describe_server(server))


def describe_server(server: DirectoryServer) -> str:
    """Return a short description of a server."""
    parts = [describe_version(server) if server["product"] else "unknown version"]
    if server["role"] == _EDGE_ROLE:
        parts.append("Edge Transport")
    if server["front_end"]:
        parts.append("front-end")
    if server["site"] not in (None, _DEFAULT_SITE):
        parts.append(f"site {printable_text(server['site'])}")
    if server["dag"]:
        parts.append(f"member of {printable_text(server['dag'])}")
    if server["product"] and not server["full_build"]:
        # Active Directory does not distinguish a cluster of Exchange 2003 or earlier from a standalone server.
        parts.append("if it is a cluster, list its nodes instead")
    return ", ".join(parts)


def remarks(servers: Mapping[str, DirectoryServer]) -> list[str]:
    """Return remarks on servers that need attention in the inventory."""
    return [remark for unused, server in sorted(servers.items()) if (remark := inventory_name(server).remark)]


def migration_remarks(servers: Mapping[str, DirectoryServer]) -> list[str]:
    """Return a remark on servers beside a newer product. One that is switched off stays in Active Directory."""
    products = {server["product"] for server in servers.values()}
    older_products = [product for product in MODERN_PRODUCTS if product in products][:-1]
    older = [printable_text(name) for name in sorted(servers) if servers[name]["product"] in older_products]
    if not older:
        return []
    return [f"Older Exchange on {summarise_names(older)}. Delete a retired or switched-off server from {INVENTORY}."]


def new_servers(servers: Mapping[str, DirectoryServer], inventory_content: Any) -> list[DirectoryServer]:
    """Return the servers that an inventory does not have under any name."""
    listed_names = set(_listed_hosts(inventory_content))
    listed_names |= {name.partition(".")[0] for name in listed_names}
    unlisted = []
    for unused, server in sorted(servers.items()):
        host = inventory_name(server)
        if listed_names.isdisjoint({server["name"].lower(), host.name, host.address}):
            unlisted.append(server)
    return unlisted


def _listed_hosts(content: Any) -> Iterator[str]:
    """Yield names and addresses of all hosts of an inventory, in small letters and without a dot at the end."""
    if not isinstance(content, Mapping):
        return
    for key, value in content.items():
        if key == "hosts" and isinstance(value, Mapping):
            for name, variables in value.items():
                yield str(name).lower().removesuffix(".")
                if isinstance(variables, Mapping) and variables.get("ansible_host"):
                    yield str(variables["ansible_host"]).lower().removesuffix(".")
        else:
            yield from _listed_hosts(value)


def inline_yaml(value: Any) -> str:
    """Return a value as one line of YAML, with quotes if needed."""
    text: str = yaml.dump(
        value, Dumper=_Dumper, default_flow_style=True, allow_unicode=True, width=float("inf"), sort_keys=False
    )
    return text.removesuffix("\n").removesuffix("\n...")


def _add_remark(line: str, remark: str) -> str:
    return f"{line.ljust(_REMARK_COLUMN - 2)}  # {remark}" if remark else line
