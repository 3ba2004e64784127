# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Certificates of domain controllers and of WinRM: the valid ones, and a message for each fault."""

from __future__ import annotations

import ipaddress
import socket
import ssl
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.controller import Directory
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import HostError
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import Endpoint, WinrmSession

NOW, DAY = datetime.now(UTC), timedelta(days=1)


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


@contextmanager
def listening(certificate: Path) -> Iterator[int]:
    """Listen on a port that speaks TLS and then closes the connection."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate)
    with socket.create_server(("127.0.0.1", 0)) as server:

        def serve() -> None:
            with suppress(OSError):
                while True:
                    client = server.accept()[0]
                    with suppress(OSError):
                        context.wrap_socket(client, server_side=True).close()

        threading.Thread(target=serve, daemon=True).start()
        yield server.getsockname()[1]
        server.shutdown(socket.SHUT_RDWR)


def ask_directory(port: int, trusted: str) -> None:
    Directory(f"ldaps://127.0.0.1:{port}", "reader@contoso.example", "secret", ca_file=trusted, timeout=5).servers()


def ask_winrm(port: int, trusted: str) -> None:
    to = Endpoint("127.0.0.1", port, "https", user="CONTOSO\\a", password="secret", cert_validation=trusted)
    WinrmSession(to).run("ver", changes=False)


@pytest.mark.parametrize("ask", [ask_directory, ask_winrm])
def test_each_fault_of_a_certificate_has_its_own_sentence(ask: Callable[[int, str], None], tmp_path: Path) -> None:
    ours, other = Authority(), Authority()
    trusted = tmp_path / "ca.pem"
    trusted.write_bytes(ours.pem)
    cases = {
        "has expired": ours.server(days=-3),
        "is not for the name 127.0.0.1": ours.server("127.0.0.2"),
        "an untrusted CA": other.server(),
        # This one is accepted, so the error comes later and does not mention a certificate.
        "": ours.server(),
    }
    remedies = set()
    for words, certificate in cases.items():
        (tmp_path / "server.pem").write_bytes(certificate)
        with listening(tmp_path / "server.pem") as port, pytest.raises(HostError) as told:
            ask(port, str(trusted))
        assert ("certificate" in told.value.message, words in told.value.message) == (bool(words), True)
        remedies.add(told.value.remedy)
    assert len(remedies) == len(cases)
