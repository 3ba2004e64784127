# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Addresses as people and programs write them: IPv6 with and without brackets, and with a zone."""

import ipaddress
from collections.abc import Mapping
from urllib.parse import urlsplit


def without_brackets(address: str) -> str:
    """Return a name or an address for system calls: an IPv6 address without the brackets that it has next to a port."""
    text = address.strip()
    inner = text[1:-1] if text.startswith("[") and text.endswith("]") else text
    # In a URL the % before the zone is written as %25.
    decoded = inner.replace("%25", "%", 1)
    return decoded if is_ipv6(decoded) else text


def is_ipv6(address: str) -> bool:
    """Return whether this is an IPv6 address without brackets."""
    try:
        ipaddress.IPv6Address(address)
    except ValueError:
        return False
    return True


def format_address(address: str, port: int | None = None) -> str:
    """Return an address for people and URLs, with its port. IPv6 gets brackets."""
    text = f"[{address}]" if is_ipv6(address) else address
    return text if port is None else f"{text}:{port}"


def for_unc_path(address: str) -> str:
    r"""Return an address for a path ``\\server\share``, which must not contain colons."""
    if not is_ipv6(address):
        return address
    return f"{address.replace(':', '-').replace('%', 's')}.ipv6-literal.net"


def split(uri: str, ports: Mapping[str, int]) -> tuple[str, str, int]:
    """Return scheme, host and port of an address such as ``ldaps://dc1:636``. IPv6 may be written without brackets.

    ``ports``: allowed schemes with their default ports. Raises ValueError with a text that says what is wrong.
    """
    scheme, separator, rest = uri.strip().partition("://")
    scheme = scheme.lower()
    rest = rest.rstrip("/")
    if not separator or scheme not in ports:
        raise ValueError(f"it must begin with {' or '.join(f'{allowed}://' for allowed in ports)}")
    if any(character in rest for character in "/?@#"):
        raise ValueError("it must contain only a host name and a port")
    if rest.count(":") > 1 and not rest.startswith("["):
        address, port = rest.rsplit(":", 1)
        # 2001:db8::5:636 is ambiguous. It is an address without a port, unless it ends with one of the default ports.
        has_no_port = is_ipv6(rest) and not (is_ipv6(address) and port in map(str, ports.values()))
        rest = f"[{rest}]" if has_no_port else f"[{address}]:{port}"
    # urlsplit accepts the % before a zone as it is, or as %25.
    parts = urlsplit(f"{scheme}://{rest}")
    if not parts.hostname:
        raise ValueError("it has no host name")
    host = without_brackets(f"[{parts.hostname}]") if rest.startswith("[") else parts.hostname
    return scheme, host, parts.port or ports[scheme]
