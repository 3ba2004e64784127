# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Data on a connection, parsed as HTTP requests or refused."""

import socket

import pytest

from ansible_collections.mailops.exchange.lab.protocols.http import BadRequest, Reader


def test_who_begins_with_tls_is_refused_before_a_line_ends() -> None:
    client, server = socket.socketpair()
    with client, server:
        server.settimeout(5)
        client.sendall(b"\x16\x03\x01\x02\x00")
        with pytest.raises(BadRequest):
            Reader(server).read()
