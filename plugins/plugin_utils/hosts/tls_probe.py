# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks after a failed connection whether the port expects TLS instead of plain text, or the other way round."""

import ssl

from .sockets import connect

_TIMEOUT_SECONDS = 3.0
# Errors of OpenSSL if the response was not TLS, or if there was none.
_NO_TLS_REASONS = (
    "WRONG_VERSION_NUMBER",
    "HTTP_REQUEST",
    "PACKET_LENGTH_TOO_LONG",
    "RECORD_LAYER_FAILURE",
    "UNEXPECTED_EOF_WHILE_READING",
    None,
)


def speaks_tls(address: str, port: int) -> bool:
    """Return whether a port speaks TLS, in any version and with any certificate."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    try:
        with (
            connect(address, port, _TIMEOUT_SECONDS) as plain,
            context.wrap_socket(plain, server_hostname=address),
        ):
            return True
    except ssl.SSLError as error:
        # An alert, for example about an unsupported version, is a TLS response.
        return error.reason not in _NO_TLS_REASONS
    except OSError:
        return False


def speaks_http(address: str, port: int) -> bool:
    """Return whether a port speaks HTTP without TLS."""
    try:
        with connect(address, port, _TIMEOUT_SECONDS) as plain:
            plain.sendall(b"OPTIONS /wsman HTTP/1.0\r\n\r\n")
            return plain.recv(5) == b"HTTP/"
    except OSError:
        return False
