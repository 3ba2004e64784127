# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kerberos realms and domain controllers, as found in this machine's DNS and ``krb5.conf``."""

import contextlib
import os
import re
from functools import cache
from pathlib import Path

with contextlib.suppress(ImportError):
    import dns.exception
    import dns.resolver

VARIABLE = "KRB5_CONFIG"
"""Variable with the path of Kerberos' configuration. If it has several, all that exist are read [V, krb5.conf(5)]."""
SYSTEM_CONFIGURATION = "/etc/krb5.conf"
# Every domain controller registers this record [R], and Kerberos queries it [V, krb5: locate_kdc.c].
_KERBEROS_RECORD = "_kerberos._tcp.{}."
_CONTROLLER_RECORD = "_ldap._tcp.dc._msdcs.{}."
"""Record of all domain controllers of a domain except read-only ones [V, MS-ADTS 6.3.2.3]."""
_DNS_SECONDS = 3.0
"""Seconds to wait for DNS. Kerberos itself would wait for the same response."""


def is_realm(name: str) -> bool:
    """Return whether Kerberos can find a server for a realm of this name."""
    return _is_configured(name) or is_in_dns(name)


@cache
def is_in_dns(domain: str) -> bool:
    """Return whether DNS lists the domain controllers of a domain. False if DNS does not respond or cannot be used."""
    return bool(_read_srv_targets(_KERBEROS_RECORD, domain))


def read_controllers(domain: str) -> set[str]:
    """Return the full names of a domain's controllers from DNS, or none if DNS does not respond or cannot be used."""
    return _read_srv_targets(_CONTROLLER_RECORD, domain)


def _read_srv_targets(record: str, domain: str) -> set[str]:
    try:
        records = dns.resolver.resolve(record.format(domain), "SRV", lifetime=_DNS_SECONDS)
    except NameError:
        return set()  # The library is not installed.
    except dns.exception.DNSException:
        return set()
    return {answer.target.to_text(omit_final_dot=True).lower() for answer in records}


def _is_configured(name: str) -> bool:
    """Return whether a configuration file of Kerberos has a section for the realm."""
    section = re.compile(rf"^\s*{re.escape(name.upper())}\s*=\s*\{{", re.MULTILINE)
    for path in (os.environ.get(VARIABLE) or SYSTEM_CONFIGURATION).split(":"):
        with contextlib.suppress(OSError):
            if section.search(Path(path).read_text(encoding="utf-8", errors="replace")):
                return True
    return False
