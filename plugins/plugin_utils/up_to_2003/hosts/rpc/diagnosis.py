# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The doctor's checks of the rpc channel: name, port, logon and dialect, interfaces, administrative share."""

from collections.abc import Callable, Iterator

from ....hosts import diagnosis
from ....hosts.addresses import format_address
from ....hosts.diagnosis import Finding
from ....hosts.errors import HostError
from .library import require
from .pipes import EVENTLOG, SRVSVC, SVCCTL, WINREG, Interface
lazy from .link import Link
lazy from .session import RpcSession

_REQUIRED_INTERFACES = (
    (SVCCTL, "services and command lines"),
    (WINREG, "the registry"),
    (EVENTLOG, "the event log"),
    (SRVSVC, "clock and boot time"),
)


def check_channel(session: RpcSession) -> Iterator[Finding]:
    """Yield the result of each check. After a failure, the checks that depend on it are skipped."""
    endpoint = session.endpoint
    try:
        require()
    except HostError as error:
        yield diagnosis.error_finding("channel", "Channel", error)
        return
    target = f"{format_address(endpoint.address)}, port {endpoint.port or '445 or 139'}"
    yield Finding(
        "channel", "Channel", "ok", f"rpc: SMB 1 to {target}, logon by NTLM{endpoint.ntlm} as {endpoint.user}"
    )

    name, addresses = diagnosis.resolve(endpoint.address)
    yield name
    if not addresses:
        yield from diagnosis.skipped_findings("port", "logon", "dialect", "interfaces", "administrative_share")
        return

    port = diagnosis.check_port(endpoint.address, endpoint.port or 445, "the Server service")
    if port.result == "failed" and endpoint.port is None:
        port = diagnosis.check_port(endpoint.address, 139, "the Server service")
    yield port
    if port.result == "failed":
        yield from diagnosis.skipped_findings("logon", "dialect", "interfaces", "administrative_share")
        return

    try:
        link = session.link()
    except HostError as error:
        yield diagnosis.error_finding("logon", "Logon", error)
        yield from diagnosis.skipped_findings("dialect", "interfaces", "administrative_share")
        return
    yield Finding("logon", "Logon", "ok", f"the host accepts the logon of {endpoint.user}")

    yield _check_dialect(link)
    for check_id, title, check in (
        ("interfaces", "Interfaces", _check_interfaces),
        ("administrative_share", "Administrative share", _check_share),
    ):
        yield _run_check(session, check_id, title, check)


def _run_check(session: RpcSession, check_id: str, title: str, check: Callable[[Link], Finding]) -> Finding:
    try:
        return session.attempt(check)
    except HostError as error:
        return diagnosis.error_finding(check_id, title, error)


def _check_dialect(link: Link) -> Finding:
    if link.wire.signing:
        return Finding("dialect", "Protocol", "ok", "SMB 1 (NT LM 0.12), every message is signed; nothing is encrypted")
    return Finding(
        "dialect",
        "Protocol",
        "warning",
        "SMB 1 (NT LM 0.12), not signed and not encrypted: anybody on the network path can read and change everything",
        "Enable signing on the host (EnableSecuritySignature), and remove mailops_exchange_signing. Or use a network "
        "to which others have no access.",
    )


def _check_interfaces(link: Link) -> Finding:
    # If the host refuses this share, no pipe can be opened, and no service is to blame.
    link.wire.tree("IPC$")
    missing: list[str] = []

    def responds(interface: Interface) -> bool:
        try:
            link.pipes.bind(interface)
        except HostError:
            return False
        return True

    for interface, purpose in _REQUIRED_INTERFACES:
        if not responds(interface):
            missing.append(f"{interface.pipe} ({purpose}; service {interface.service})")
    if missing:
        return Finding(
            "interfaces",
            "Interfaces",
            "failed",
            f"these do not answer: {', '.join(missing)}",
            "Start their services on the host, and make sure that the account is an administrator there.",
        )
    return Finding(
        "interfaces",
        "Interfaces",
        "ok",
        f"{', '.join(interface.pipe for interface, unused in _REQUIRED_INTERFACES)} answer",
    )


def _check_share(link: Link) -> Finding:
    link.wire.tree("C$")
    free = link.files.free_space("C:")
    free_text = "" if free is None else f", {free >> 20} MB free"
    return Finding("administrative_share", "Administrative share", "ok", f"C$ can be used{free_text}")
