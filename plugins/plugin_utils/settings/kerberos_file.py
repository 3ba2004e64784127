# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A ``krb5.conf`` next to the inventory, with what Kerberos has to know of a forest besides ``/etc/krb5.conf``."""

import re
from collections.abc import Collection, Mapping, Sequence

from .host_names import dns_name

NAME = "krb5.conf"
"""The name of the file next to the inventory."""
_HEAD = """\
# Runs with the inventory in this folder read this file in addition to /etc/krb5.conf, which has priority.
[libdefaults]
# Tickets are for a server's own name, but its address may resolve to another one, such as mail.contoso.com.
rdns = false
"""
_DNS_REMARK = """\
# DNS tells Kerberos the domain controllers. If one were named here, it would ask no other, even while that restarts.
"""
_REALMS_HEADING = """\
# DNS did not tell these domain controllers to this machine. No others are asked: add those that come.
[realms]
"""
_REALM = re.compile(r"(?=.*[a-z])[a-z0-9.-]+")
# The content of files from earlier releases: one controller, without any later additions.
_OLD_FILE = re.compile(
    r"# Read beside /etc/krb5\.conf by the runs whose inventory lies here\.\n"
    r"\[realms\]\n(?P<realm>\S+) = \{\n  kdc = \S+\n\}\n"
    r"\[domain_realm\]\n\.(?P<domain>\S+) = (?P=realm)\n(?P=domain) = (?P=realm)\n"
)


def render(domains: Mapping[str, Sequence[str]], domains_in_dns: Collection[str]) -> str | None:
    """Return the file for the domains of a forest, or None if none of their names can be written to it.

    ``domains``: full name -> its domain controllers, the preferred one first. ``domains_in_dns``: domains whose
    controllers are known to DNS.
    """
    valid_domains = [name for name in sorted(domains) if dns_name(name) == name and _REALM.fullmatch(name)]
    if not valid_domains:
        return None
    lines = [_HEAD, "[domain_realm]\n"]
    lines += [f".{name} = {name.upper()}\n{name} = {name.upper()}\n" for name in valid_domains]
    if set(valid_domains) & set(domains_in_dns):
        lines.append(_DNS_REMARK)
    realm_lines = []
    for name in valid_domains:
        controllers = [address for address in map(dns_name, domains[name]) if address]
        if controllers and name not in domains_in_dns:
            realm_lines += [f"{name.upper()} = {{\n", *(f"  kdc = {address}\n" for address in controllers), "}\n"]
    if realm_lines:
        lines += [_REALMS_HEADING, *realm_lines]
    return "".join(lines)


def domain_in_old_file(content: str) -> str | None:
    """Return the domain in a file from an earlier release, with only one controller, or None for other files."""
    match = _OLD_FILE.fullmatch(content)
    return match["domain"] if match else None


def domain_of(controller: str) -> str | None:
    """Return the domain of a domain controller from its full name, or None for an address or an invalid name."""
    name = dns_name(controller) or ""
    return name.partition(".")[2] if re.search(r"[^\d.]", name) else None
