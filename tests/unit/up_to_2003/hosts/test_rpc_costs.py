# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What large readings cost over RPC, in calls, which are the same on every machine."""

import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from unittest.mock import patch

import pytest
from impacket.dcerpc.v5 import even, rrp
from impacket.dcerpc.v5.dtypes import NULL

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows.eventlog import Event
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.owners import set_owners
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.events import (
    ReadBlockResponse,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.pipes import Pipes
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.registry import (
    QueryLargeValueResponse,
)
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_lab import lab_with_one_host, opened


@contextmanager
def function_calls() -> Iterator[list[str]]:
    """Yield a list that gets an item for each function that this thread calls. The lab has threads of its own."""
    calls: list[str] = []
    sys.setprofile(lambda frame, event, argument: calls.append(event) if event in ("call", "c_call") else None)
    try:
        yield calls
    finally:
        sys.setprofile(None)


@pytest.mark.parametrize("data", [b"", b"12345", b"12345678"])
def test_a_block_of_events_is_decoded_as_impacket_encodes_it(data: bytes) -> None:
    response = even.ElfrReadELWResponse()
    response["Buffer"] = data + b"unused"
    response["NumberOfBytesRead"] = len(data)
    response["MinNumberOfBytesNeeded"] = 70000
    response["ErrorCode"] = 0xC0000023
    decoded = ReadBlockResponse(response.getData())
    assert decoded.block == data
    assert decoded.bytes_needed == 70000
    assert decoded.status == 0xC0000023


@pytest.mark.parametrize("data", [None, b"", b"12345", b"12345678"])
@pytest.mark.parametrize("has_type", [True, False])
def test_a_large_value_is_decoded_as_impacket_encodes_it(data: bytes | None, has_type: bool) -> None:
    response = rrp.BaseRegQueryValueResponse()
    response["lpType"] = 3 if has_type else NULL
    response["lpData"] = NULL if data is None else data
    response["lpcbData"] = 65536
    response["lpcbLen"] = len(data or b"")
    response["ErrorCode"] = 234
    decoded = QueryLargeValueResponse(response.getData())
    assert decoded.data == (data or b"")
    assert decoded.status == 234


def test_an_event_is_not_decoded_byte_by_byte(tmp_path: Path) -> None:
    count = 1000
    texts = ["<20040101.0123456789ABCDEF@mail.contoso.example>", "someone@contoso.example", "Scanned and delivered"]
    with lab_with_one_host(tmp_path, "2000", speed=0) as lab, closing(opened(lab)) as session:
        host = lab.world.hosts["n1"]
        host.events[:] = [
            Event(host.now, "Application", "Scanner", 3008, "information", "", texts, record=number + 1)
            for number in range(count)
        ]
        session.local_time()
        with function_calls() as calls:
            events = session.events("Application", source="Scanner", limit=count)
    assert [list(event.strings) for event in events] == [texts] * count
    assert len(calls) < 400 * count


@pytest.mark.release
def test_restricting_owners_reads_the_whole_cluster_once() -> None:
    estate = {
        "update": "exchange2003-sp2",
        "speed": 0,
        "weather": "calm",
        "hosts": {f"n{number}": {"cluster": "mail", "channel": "rpc"} for number in (1, 2, 3, 4)},
        "clusters": {"mail": {"virtual_servers": {f"EVS{number}": {"owner": f"n{number}"} for number in (1, 2, 3)}}},
    }
    counting = patch.object(Pipes, "call", autospec=True, side_effect=Pipes.call)
    with Lab(complete(estate)) as lab, closing(opened(lab)) as session, counting as remote:
        change = set_owners(session, "Exchange System Attendant (EVS1)", ["n1"], 9000)
    assert change["after"] == {"possible_owners": ["N1"]}
    assert 0 < remote.call_count < 1000
