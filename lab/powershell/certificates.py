# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Certificates in the servers' stores: real ones, but unusable for logons and TLS listeners."""

import hashlib
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cached_property

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding

#: One key signs all certificates. Ed25519 is fast, so a lab of hundreds of servers starts at once. Windows would use
#: RSA, but that makes no difference to a client that reads names and dates.
_KEY = Ed25519PrivateKey.from_private_bytes(bytes(range(32)))
_YEARS = timedelta(days=5 * 365)


@dataclass
class Certificate:
    """A self-signed certificate of a server."""

    subject: str
    not_after: datetime
    services: str = "IIS, SMTP"
    """Services that use the certificate, as Exchange lists them."""
    domains: tuple[str, ...] = ()

    @cached_property
    def der(self) -> bytes:
        """The certificate in DER encoding."""
        name = x509.Name.from_rfc4514_string(self.subject)
        builder = (
            x509.CertificateBuilder()
            .subject_name(name)
            .issuer_name(name)
            .public_key(_KEY.public_key())
            .serial_number(self._serial)
            .not_valid_before(self.not_after - _YEARS)
            .not_valid_after(self.not_after)
        )
        if self.domains:
            names = x509.SubjectAlternativeName([x509.DNSName(domain) for domain in self.domains])
            builder = builder.add_extension(names, critical=False)
        return builder.sign(_KEY, None).public_bytes(Encoding.DER)

    @property
    def _serial(self) -> int:
        """Serial number, never zero or negative: 127 bits derived from the certificate's contents."""
        said = f"{self.subject} {self.not_after} {self.domains}"
        return int.from_bytes(hashlib.sha256(said.encode()).digest()[:16]) >> 1 | 1

    @property
    def thumbprint(self) -> str:
        """SHA-1 thumbprint in the form that Windows shows."""
        return hashlib.sha1(self.der, usedforsecurity=False).hexdigest().upper()

    @property
    def text(self) -> str:
        """Text form of the object [V, recorded from the remote shell of Exchange 2016]."""
        parts = {
            "Subject": self.subject,
            "Issuer": self.subject,
            "Serial Number": f"{self._serial:032X}",
            "Not Before": f"{self.not_after - _YEARS:%m/%d/%Y %H:%M:%S}",
            "Not After": f"{self.not_after:%m/%d/%Y %H:%M:%S}",
            "Thumbprint": self.thumbprint,
        }
        return "\r\n".join(f"[{title}]\r\n  {value}\r\n" for title, value in parts.items())
