# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight check on the certificate with which servers of Exchange 2013 and later authenticate to each other.

The whole organisation has one such certificate. Setup creates it for five years, and only ``Get-AuthConfig`` names it.
Once it has expired or is missing, Outlook on the web and the Exchange admin center no longer work after an update of
Exchange [V, Microsoft's page on failed updates].
"""

from collections.abc import Iterator

from ..formats.states import CheckVerdict
from ..wording.durations import describe_hours
from ..wording.lists import join_names
from .model import FAILED, PASSED, WARNING, Finding, View, describe_expiry

SERVER_AUTHENTICATION = "server-to-server authentication"
_FAIL_WITHIN_HOURS = 24.0
_WARN_WITHIN_HOURS = 60 * 24.0
"""The check warns so long before the certificate expires. Exchange needs two days to distribute a
new certificate to all servers before it becomes effective [V, Set-AuthConfig].
"""
BLOCKS_NEXT_UPDATE = "It does not harm this update, but will block the next update of Exchange."
_RENEW = (
    r"Create a new one with Microsoft's script: .\MonitorExchangeAuthCertificate.ps1 -ValidateAndRenewAuthCertificate "
    "$true. By hand: New-ExchangeCertificate, then Set-AuthConfig -NewCertificateThumbprint NEW "
    "-NewCertificateEffectiveDate (Get-Date), Set-AuthConfig -PublishCertificate, and iisreset on each server."
)


def auth_certificate(view: View) -> Iterator[Finding]:
    """Check that the certificate for server-to-server authentication exists, and is valid until after the run."""
    thumbprint = view.organization["authentication"] if view.organization else None
    servers = {
        name: server for name, server in view.organization_servers.items() if server.get("certificates") is not None
    }
    dependent_hosts = [host for host in view.hosts_to_update if view.is_modern(host) and not view.is_edge(host)]
    if thumbprint is None or not servers or not dependent_hosts:
        # If Exchange does not respond, the check `remote_shell` reports it. Edge Transport servers do not need the
        # certificate.
        return

    # Updates of Windows and restarts leave Outlook on the web as it is.
    blocks_update = any(map(view.changes_exchange, dependent_hosts))
    failure: CheckVerdict = FAILED if blocks_update else WARNING
    remedy = _RENEW if blocks_update else f"{_RENEW} {BLOCKS_NEXT_UPDATE}"

    if not thumbprint:
        yield Finding("", failure, f"no certificate is set for {SERVER_AUTHENTICATION} (Get-AuthConfig)", remedy)
        return

    certificate_by_server = {
        name: certificate
        for name, server in servers.items()
        for certificate in server["certificates"] or ()
        if certificate["thumbprint"] == thumbprint
    }
    servers_without = [name for name in servers if name not in certificate_by_server]
    if not certificate_by_server and any(server.get("unread_certificates") for server in servers.values()):
        yield Finding("", WARNING, f"could not check for the certificate for {SERVER_AUTHENTICATION}", _RENEW)
        return
    if not certificate_by_server:
        yield Finding(
            "", failure, f"the certificate for {SERVER_AUTHENTICATION}, {thumbprint}, is on none of the servers", remedy
        )
        return

    hours_left = min(view.hours_until(certificate["ends"]) for certificate in certificate_by_server.values())
    if hours_left < _WARN_WITHIN_HOURS:
        observed = f"the certificate for {SERVER_AUTHENTICATION} {describe_expiry(hours_left)}"
        if hours_left < _FAIL_WITHIN_HOURS + view.hours_until_window:
            yield Finding("", failure, observed, remedy)
        else:
            yield Finding("", WARNING, observed, _RENEW)
    elif servers_without:
        yield Finding(
            "", WARNING, f"the certificate for {SERVER_AUTHENTICATION} is not on {join_names(servers_without)}", _RENEW
        )
    else:
        yield Finding(
            "", PASSED, f"the certificate for {SERVER_AUTHENTICATION} is valid for another {describe_hours(hours_left)}"
        )
