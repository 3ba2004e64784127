# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tests' direct sessions take short cuts, but count the round trips that a session over loopback makes."""

from collections.abc import Callable, Iterator
from typing import Any
from unittest.mock import patch

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.exchange_info import (
    read_exchange,
    read_version_facts,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.cluster_keys import read_keys
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.smb import Wire
from ansible_collections.mailops.exchange.tests.support.estates import exchange55
from ansible_collections.mailops.exchange.tests.support.estates.aged import aged_cluster
from ansible_collections.mailops.exchange.tests.support.sessions import rpc_lab
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_sessions import round_trips
from ansible_collections.mailops.exchange.tests.support.sessions.running_lab import running_lab

pytestmark = pytest.mark.ci

PACKAGE = r"C:\package.exe"
READINGS: dict[str, Callable[[Session], Any]] = {
    "all facts": read_exchange,
    "an installed hotfix": lambda session: read_version_facts(session, ["KB950003"]),
    "a missing hotfix": lambda session: read_version_facts(session, ["KB926666"]),
    "the cluster's keys": lambda session: {path: dict(key) for path, key in read_keys(session).items()},
    "a tree": lambda session: session.registry_read(trees=[r"HKLM\Cluster\Groups", r"HKLM\Missing"]).trees,
    "services": lambda session: session.services(["MSExchangeIS", "Missing", "ClusSvc"]),
    "a hash": lambda session: bool(session.file_hash(PACKAGE)),
}


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with running_lab(aged_cluster(0.15)) as running:
        running.world.hosts["n1"].files.write_virtual(PACKAGE, 200000)
        yield running


@pytest.mark.parametrize("name", READINGS)
def test_a_direct_session_counts_what_the_wire_takes(lab: Lab, name: str) -> None:
    read = READINGS[name]
    with (
        rpc_lab.opened(lab, signing="when_possible") as session,
        patch.object(Wire, "send", autospec=True, side_effect=Wire.send) as send,
    ):
        over_wire = read(session)
        sent = send.call_count
    with exchange55.opened(lab, "n1") as session, round_trips() as trips:
        direct = read(session)
    assert direct == over_wire
    assert trips.count == sent


def test_a_value_that_is_read_by_its_name_may_be_long(lab: Lab) -> None:
    key = r"HKLM\SYSTEM\CurrentControlSet\Services\Long"
    lab.world.hosts["n1"].registry.set(key, "imagepath", "REG_EXPAND_SZ", "x" * 10000)
    with rpc_lab.opened(lab) as session:
        assert dict(session.registry_keys([key])[0]) == {"ImagePath": "x" * 10000}
