# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clusters of Exchange 5.5 on nodes with only their own programs: read, taken offline, moved, and brought online."""

from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.cluster import STAY_ONLINE_TYPES
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import HostError, Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Output
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster import operations
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.configuration import (
    ResourceConfiguration,
    network_name_of,
    system_attendant_of,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.state_reader import read_cluster
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.installer.cluster55 import (
    find_exchange_group,
    services_of,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import RpcSession
from ansible_collections.mailops.exchange.tests.support.estates.exchange55_cluster import FIX, cluster55

ATTENDANT = "Microsoft Exchange System Attendant"
SERVICES = ["MSExchangeSA", "MSExchangeDS", "MSExchangeIS", "MSExchangeMTA"]


@pytest.mark.ci
@pytest.mark.parametrize(("language", "os"), [("en", "nt4"), ("it", "nt4"), ("de", "nt4"), ("de", "2000")])
def test_the_group_is_read_and_driven(tmp_path: Path, language: str, os: str) -> None:
    with cluster55(tmp_path, FIX, language=language, os=os, wire=False) as estate, estate.session("n2") as session:
        state = read_cluster(session, 60)
        group = state.groups["Exchange"]
        assert group.owner == "N1"
        assert group.state == "online"
        assert group.virtual_server is True
        assert group.possible_owners == ["N1", "N2"]
        assert group.preferred_owners == ["N1"]
        assert group.network_name == "EXCHANGE"
        assert group.hold == {"resource": ATTENDANT, "possible_owners": ["N1", "N2"]}
        assert state.unknown == []
        assert {node.state for node in state.nodes.values()} == {"up"}
        assert find_exchange_group(state.to_dict()) == "Exchange"
        assert sorted(services_of(state, "Exchange")) == sorted(SERVICES)
        kept = {name for name, entry in state.resources_of("Exchange").items() if entry.type in STAY_ONLINE_TYPES}
        assert len(kept) == 3

        offline = operations.take_offline(session, "Exchange")
        assert {name for name, now in offline["after"]["resources"].items() if now == "online"} == kept
        assert len(offline["taken"]) == 4
        moved = operations.move_group(session, "Exchange", "N2", 600)
        assert moved["after"] == {"owner": "N2", "state": "partially_online"}
        assert [event["event"] for event in moved["events"]] == ["moved"]
        online = operations.bring_online(session, "Exchange", 600)
        assert online["after"]["owner"] == "N2"
        assert online["after"]["state"] == "online"
        assert operations.bring_online(session, "Exchange", 600)["changed"] is False
        assert estate.leftovers() == []
        assert estate.world.referee.report()["violations"] == []


def changed_tables(monkeypatch: pytest.MonkeyPatch, change: Any) -> None:
    """Change the output of cluster.exe before it is parsed."""
    run_all = RpcSession.run_all

    def answering(session: RpcSession, *arguments: Any, **options: Any) -> list[Output]:
        return [Output(each.exit_code, change(each.stdout)) for each in run_all(session, *arguments, **options)]

    monkeypatch.setattr(RpcSession, "run_all", answering)


TABLES = {
    "a row is missing": lambda text: "\n".join(line for line in text.split("\n") if not line.startswith(ATTENDANT)),
    "a name that nobody knows": lambda text: text.replace(ATTENDANT, "Microsoft Exchange Sistema"),
    "no line of dashes": lambda text: text.replace("-", "="),
    "cut off": lambda text: text[: len(text) // 2] if ATTENDANT in text else text,
}


@pytest.mark.ci
@pytest.mark.parametrize("change", TABLES)
def test_a_table_that_cannot_be_read_for_certain_stops(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, change: str
) -> None:
    with cluster55(tmp_path, FIX, language="it", wire=False) as estate, estate.session("n1") as session:
        changed_tables(monkeypatch, TABLES[change])
        with pytest.raises(Unreadable) as told:
            read_cluster(session)
        assert told.value.message
        with pytest.raises(HostError):
            operations.take_offline(session, "Exchange", timeout=30)
        assert estate.group.state == "online"
        assert not session.mutated


# -- the configuration


def resource(kind: str, depends_on: list[str] | None = None, **private: str) -> ResourceConfiguration:
    return ResourceConfiguration("G", kind, ["N1", "N2"], depends_on or [], private, key="")


def test_the_network_name_is_the_one_that_the_attendant_depends_on() -> None:
    members = {
        "Other Name": resource("Network Name", name="OTHER"),
        "Exchange Name": resource("Network Name", name="MAIL55"),
        "SA": resource("Generic Service", ["Exchange Name"], servicename="msexchangesa"),
    }
    assert system_attendant_of(members) == "SA"
    assert network_name_of(members) == "MAIL55"


@given(name=st.text(max_size=20), service=st.sampled_from([*SERVICES, "Spooler", ""]))
def test_a_group_is_told_by_the_service_and_not_by_names(name: str, service: str) -> None:
    members = {name or "R": resource("Generic Service", servicename=service)}
    assert (system_attendant_of(members) is not None) == (service == "MSExchangeSA")
