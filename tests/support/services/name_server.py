# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A DNS server on the loopback network that knows some services."""

import socket
import threading
from collections.abc import Iterator, Mapping
from contextlib import contextmanager

import dns.message
import dns.rcode
import dns.rrset


@contextmanager
def name_server(services: Mapping[str, str]) -> Iterator[int]:
    """Run the server, and yield its port. ``services`` has the name of each SRV record with its host."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as server:
        server.bind(("127.0.0.1", 0))

        def serve() -> None:
            while (asked := server.recvfrom(4096))[0]:
                server.sendto(_answer(asked[0], services), asked[1])

        thread = threading.Thread(target=serve, daemon=True)
        thread.start()
        try:
            yield server.getsockname()[1]
        finally:
            # An empty message ends the server.
            server.sendto(b"", server.getsockname())
            thread.join()


def _answer(question: bytes, services: Mapping[str, str]) -> bytes:
    asked = dns.message.from_wire(question)
    reply = dns.message.make_response(asked)
    name = asked.question[0].name.to_text(omit_final_dot=True)
    if name in services:
        reply.answer.append(dns.rrset.from_text(f"{name}.", 60, "IN", "SRV", f"0 100 389 {services[name]}."))
    else:
        reply.set_rcode(dns.rcode.NXDOMAIN)
    return reply.to_wire()
