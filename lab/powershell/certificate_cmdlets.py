# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cmdlets for certificates, and for the settings that show what a certificate is used for."""

from collections.abc import Iterator

from .common import (
    CONFIGURATION,
    CONTROLLER,
    DATA,
    ENTRY,
    MANAGEMENT,
    Cmdlet,
    Parameters,
    chosen,
    entry_of,
    missing,
    server_of,
)
from .objects import Thing, identity
from .organization import Organization, Server

#: Types of a certificate, recorded from the remote shell of Exchange 2016 [V].
_CERTIFICATE = (
    "Microsoft.Exchange.Management.SystemConfigurationTasks.ExchangeCertificate",
    "System.Security.Cryptography.X509Certificates.X509Certificate2",
    "System.Security.Cryptography.X509Certificates.X509Certificate",
)
#: Types of an authentication configuration, exported from Exchange 2019 [V].
_AUTH_CONFIG = (
    f"{CONFIGURATION}.AuthConfig",
    f"{CONFIGURATION}.ADConfigurationObject",
    f"{DATA}.Directory.ADObject",
    f"{DATA}.Directory.ADRawEntry",
    f"{DATA}.ConfigurableObject",
)
_AUTH_NAME = "Auth Configuration"


def _get_certificate(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    """Yield certificates. Only their bytes are transferred [V, recorded on Exchange 2016 and 2019]."""
    server = server_of(organization, str(parameters["Server"])) if parameters.get("Server") else here
    wanted = str(parameters.get("Thumbprint") or "").upper()
    shared = organization.authentication if not organization.authentication_missing else None
    for certificate in (*([shared] if shared else []), *server.certificates):
        if wanted in ("", certificate.thumbprint):
            yield Thing(_CERTIFICATE, certificate.text, {"RawData": certificate.der})


def _get_transport_service(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    """Yield the transport services.

    Type: Microsoft's class library [V]. CSS-Exchange reads the certificate here, also that of an Edge server [V].
    """
    for server in chosen(organization, parameters):
        if server.role == "ClientAccess":
            # This role has only the front-end service, which has a cmdlet of its own [V, reports on
            # ExchangeLogCollector].
            if parameters.get("Identity"):
                raise missing(organization, str(parameters["Identity"]))
            continue
        entry = entry_of(organization, server)
        properties = {
            "Name": server.name.upper(),
            "InternalTransportCertificateThumbprint": server.certificate_for("SMTP"),
            "MessageTrackingLogEnabled": server.tracks_messages,
            "PickupDirectoryPath": server.pickup_folder,
            "Identity": entry,
            "DistinguishedName": entry.properties["DistinguishedName"],
            "IsValid": True,
        }
        yield Thing((f"{MANAGEMENT}.TransportServer", *ENTRY), server.name.upper(), properties)


def _get_auth_config(organization: Organization, here: Server, parameters: Parameters) -> Iterator[Thing]:
    """Yield the authentication configuration.

    Names of the properties, and empty texts for those without a value: exported from Exchange 2019 [V].
    """
    above = f"CN={organization.name},CN=Microsoft Exchange,CN=Services,CN=Configuration"
    domain = ",".join(f"DC={part}" for part in organization.domain.split("."))
    entry = identity(_AUTH_NAME, f"CN={_AUTH_NAME},{above},{domain}")
    properties = {
        "CurrentCertificateThumbprint": organization.authentication.thumbprint if organization.authentication else "",
        "PreviousCertificateThumbprint": "",
        "NextCertificateThumbprint": "",
        "NextCertificateEffectiveDate": None,
        "ServiceName": "00000002-0000-0ff1-ce00-000000000000",
        "Realm": "",
        "Name": _AUTH_NAME,
        "DistinguishedName": entry.properties["DistinguishedName"],
        "Identity": entry,
        "IsValid": True,
    }
    yield Thing(_AUTH_CONFIG, _AUTH_NAME, properties)


CERTIFICATE_CMDLETS: dict[str, Cmdlet] = {
    "Get-ExchangeCertificate": Cmdlet(_get_certificate, ("Thumbprint", "Server", CONTROLLER), position="Thumbprint"),
    "Get-TransportService": Cmdlet(_get_transport_service, ("Identity", CONTROLLER)),
    "Get-AuthConfig": Cmdlet(_get_auth_config, (CONTROLLER,)),
}
