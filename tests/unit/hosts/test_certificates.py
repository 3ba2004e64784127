# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Certificates of domain controllers and of WinRM: the valid ones, and a message for each fault."""

import socket
import ssl
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.controller import Directory
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import HostError
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import Endpoint, WinrmSession
from ansible_collections.mailops.exchange.tests.support.services.certificate_authority import Authority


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
        assert ("certificate" in told.value.message) == bool(words)
        assert words in told.value.message
        remedies.add(told.value.remedy)
    assert len(remedies) == len(cases)
