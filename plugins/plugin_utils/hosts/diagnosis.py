# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step-by-step checks whether and why not a host can be used. Nothing here changes anything.

Each step returns a finding, and none raises, so the doctor continues as far as it can. Steps for a single channel are
in that channel's own file; steps that only need a session are in ``host_checks``.
"""

import errno
import os
import socket
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from ..formats.states import DoctorVerdict
from . import rehearsal, sockets
from .addresses import format_address, is_ipv6
from .errors import HostError
lazy from .session import Session

_TIMEOUT = 10.0
"""Seconds to wait for a port to respond."""
_HARMLESS_ERRORS = (0, errno.ENETUNREACH, errno.EAFNOSUPPORT, errno.EADDRNOTAVAIL)
_REMOVE_ADDRESS = (
    "Delete this address from DNS. If it belongs to a replication or backup network, first clear `Register this "
    "connection's addresses in DNS` in the settings of that network adapter."
)


@dataclass(frozen=True)
class Finding:
    """Result of a step of the doctor."""

    id: str
    """Keyword for programs."""
    title: str
    """Name of the step."""
    result: DoctorVerdict
    seen: str
    """What the step has observed: a sentence without a full stop. The name is a key of the doctor's result."""
    remedy: str = ""
    """What to do, or empty if nothing is needed."""
    error: HostError | None = field(default=None, compare=False)
    """The error with which the step has failed, if any. It is not saved."""
    cause: str = ""
    """If ``seen`` names the server: the part that is the same for all servers with this problem."""

    def to_dict(self) -> dict[str, Any]:
        """Return the finding in types that JSON has."""
        return {name: value for name, value in vars(self).items() if name != "error"}


def error_finding(check_id: str, title: str, error: HostError) -> Finding:
    """Return the finding for a step that failed with a known error."""
    return Finding(check_id, title, "failed", error.message, error.remedy, error, error.details.get("refusal", ""))


def skipped_findings(*check_ids: str) -> Iterator[Finding]:
    """Yield the findings for steps that need one that has failed."""
    for check_id in check_ids:
        title = "Protocol" if check_id == "dialect" else check_id.capitalize()
        yield Finding(check_id, title, "skipped", "an earlier check has failed")


def resolve(address: str) -> tuple[Finding, list[str]]:
    """Return whether the control node can resolve a name, and its addresses."""
    title = "Name"
    try:
        resolved = socket.getaddrinfo(rehearsal.route(address), None, type=socket.SOCK_STREAM)
    except (OSError, UnicodeError) as error:
        text = getattr(error, "strerror", None) or str(error)
        remedy = "Set ansible_host to the host's address, or correct the name or the control node's DNS."
        return Finding("name", title, "failed", f"{format_address(address)} does not resolve: {text}", remedy), []
    addresses = list(dict.fromkeys(str(entry[4][0]) for entry in resolved))
    is_address = addresses == [address] or is_ipv6(address)
    observation = (
        f"{format_address(address)} is {'an address' if is_address else ', '.join(map(format_address, addresses))}"
    )
    return Finding("name", title, "ok", observation), addresses


def check_port(address: str, port: int, what: str, timeout: float = _TIMEOUT) -> Finding:
    """Return whether a TCP port responds. ``what``: its program, for the remedy; ``timeout``: seconds."""
    title = "Port"
    problems = dict(sockets.try_all_addresses(address, port, timeout))
    if not all(problems.values()):
        # Many control nodes have no route to IPv6 addresses, which costs no time.
        dead_addresses = ", ".join(
            format_address(resolved) for resolved, problem in problems.items() if problem not in _HARMLESS_ERRORS
        )
        if not dead_addresses:
            return Finding("port", title, "ok", f"TCP port {port} responds")
        observation = (
            f"TCP port {port} responds, but not at {dead_addresses}, to which {format_address(address)} also resolves"
        )
        return Finding("port", title, "warning", observation, _REMOVE_ADDRESS)

    # What the first address says is as good as any.
    problem = next(iter(problems.values()))
    if problem == errno.ETIMEDOUT:
        observation = f"TCP port {port} does not respond within {timeout:.0f} s"
        remedy = f"Check that the host is up, and that no network or host firewall blocks the port of {what}."
    elif problem == errno.ECONNREFUSED:
        observation = f"TCP port {port} refuses the connection"
        remedy = f"Check that {what} runs on the host, and that ansible_port is the port it listens on."
    else:
        observation = f"TCP port {port} cannot be reached: {os.strerror(problem)}"
        remedy = "Check ansible_host, the network, routes and firewalls."
    return Finding("port", title, "failed", observation, remedy)


def logon(session: Session) -> Finding:
    """Return whether the host accepts the logon and runs a minimal command."""
    try:
        output = session.run("ver", changes=False, timeout=60)
    except HostError as error:
        return error_finding("logon", "Logon", error)
    version = " ".join(output.stdout.split())
    return Finding("logon", "Logon", "ok", f"the host accepts the logon and runs commands: {version[:100]}")


def check_channel(session: Session) -> Iterator[Finding]:
    """Yield the only step for a channel without its own steps: the logon."""
    yield logon(session)
