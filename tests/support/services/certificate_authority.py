# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A certificate authority for tests of TLS."""

import ipaddress
from datetime import UTC, datetime, timedelta
from typing import Any

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

NOW = datetime.now(UTC)
DAY = timedelta(days=1)


def name(text: str) -> x509.Name:
    return x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, text)])


class Authority:
    """Simple authority, whose certificates have neither key usage nor key identifiers."""

    def __init__(self) -> None:
        self._key = ec.generate_private_key(ec.SECP256R1())
        self.pem = self._signed(self._key, "Contoso CA", "127.0.0.1", NOW + 900 * DAY, authority=True)

    def _signed(self, key: Any, subject: str, address: str, until: datetime, *, authority: bool = False) -> bytes:
        made = x509.CertificateBuilder().subject_name(name(subject)).issuer_name(name("Contoso CA"))
        made = made.public_key(key.public_key()).serial_number(x509.random_serial_number())
        made = made.not_valid_before(min(until, NOW) - 30 * DAY).not_valid_after(until)
        made = made.add_extension(x509.BasicConstraints(authority, None), True)
        names = x509.SubjectAlternativeName([x509.IPAddress(ipaddress.ip_address(address))])
        signed = made.add_extension(names, False).sign(self._key, hashes.SHA256())
        return signed.public_bytes(serialization.Encoding.PEM)

    def server(self, address: str = "127.0.0.1", days: int = 90) -> bytes:
        """Return a key with its certificate."""
        key = ec.generate_private_key(ec.SECP256R1())
        form = (serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
        return self._signed(key, "dc1", address, NOW + days * DAY) + key.private_bytes(*form)
