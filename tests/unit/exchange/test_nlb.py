# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Leaving and joining the rotation of a load-balanced set."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.lab.programs import wmic
from ansible_collections.mailops.exchange.lab.wording import load_texts
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance import nlb
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    ConnectionLost,
    ReadOnlyViolation,
    Refused,
    Unreadable,
    WaitTimeout,
)
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession, world_of

NOTE = r"C:\WINDOWS\mailops\roll\balancing.json"
ADDRESS = "10.20.1.10"
# This is the form in which administrators have published it [R].
CONVERGED_2003 = """WLBS Cluster Control Utility V2.4 (c) 1997-2003 Microsoft Corporation.
Cluster 10.20.1.10
Retrieving state for host 10.20.1.10.
Host 2 has entered a converging state 3 time(s) since joining the cluster
  and the last convergence completed at approximately: 9/12/2005 10:20:31 AM
Host 2 converged with the following host(s) as part of the cluster:
1, 2
"""
CONVERGED_2000 = """WLBS Cluster Control Utility V2.3 (c) 1997-99 Microsoft Corporation
Cluster 10.20.1.10
Host 1 converged as DEFAULT with the following host(s) as part of the cluster:
1, 2
"""


def front_ends(**changes: Any) -> dict[str, Any]:
    hosts: dict[str, Any] = {name: {"role": "front_end", "load_balanced": "web"} for name in ("fe1", "fe2")}
    for name in hosts:
        hosts[name] |= changes
    return {"update": "exchange2003-sp2", "hosts": {**hosts, "mbx1": {}}}


def session(
    name: str = "fe1", faults: list[dict[str, Any]] | None = None, language: str = "en", **changes: Any
) -> LabSession:
    return LabSession(world_of({**front_ends(**changes), "language": language}, faults), name)


def state(host: LabSession) -> str:
    member = host.world.balancing.member(host.world.hosts[host.host])
    assert member is not None
    return member.state


def restart(host: LabSession) -> None:
    machine = host.world.hosts[host.host]
    machine.shutdown(restart=True)
    assert host.world.clock.wait_until(lambda: not machine.up, 600)
    assert host.world.clock.wait_until(lambda: machine.up and machine.settled, 600)


# -- parsing


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (CONVERGED_2003, "converged"),
        (CONVERGED_2000, "converged"),
        (CONVERGED_2003.replace("Host 2 converged with", "Host 2 converging with"), "converging"),
        (CONVERGED_2003.replace("Host 2 converged with", "Host 2 draining with"), "draining"),
        ("Cluster 10.20.1.10\nHost 1 is stopped.\n", "stopped"),
        ("Cluster 10.20.1.10\nCLUSTER MODE STOPPED.\n", "stopped"),
        ("Cluster 10.20.1.10\nHost 1 is stopped, control is suspended.\n", "suspended"),
        ("Cluster 10.20.1.10\nHost 1: convergenza completata come PREDEFINITO con i seguenti host:\n1\n", "converged"),
        ("Cluster 10.20.1.10\nHost 1 wird zusammengeführt mit den folgenden Hosts des Clusters:\n1\n", "converging"),
        ("Cluster 10.20.1.10\nL'hôte 1 a convergé.\n", "unknown"),
        ("", "unknown"),
        # past states do not matter
        ("Host 1 has entered a converging state 1 time(s) since joining the cluster\n", "unknown"),
    ],
)
def test_the_words_of_the_program(text: str, expected: str) -> None:
    assert nlb.states_by_words(text, [ADDRESS]) == [expected]


def test_two_clusters_on_one_host_are_distinguished() -> None:
    text = "Cluster 10.1.1.1\nHost 1 is stopped.\nCluster 10.1.1.11\nHost 4 converged with the following host(s)\n4\n"
    assert nlb.states_by_words(text, ["10.1.1.1", "10.1.1.11"]) == ["stopped", "converged"]
    assert nlb.states_by_words("Host 1 is stopped.\n", ["10.1.1.1", "10.1.1.11"]) == ["unknown", "unknown"]


@pytest.mark.parametrize(
    ("states", "expected"),
    [
        (["stopped", "converged"], "converged"),
        (["suspended", "stopped"], "stopped"),
        (["draining", "stopped"], "draining"),
        (["converged", "unknown"], "unknown"),
        ([], "unknown"),
    ],
)
def test_of_several_clusters_the_one_that_still_takes_users_counts(states: list[str], expected: str) -> None:
    assert nlb.combined_state(states) == expected


def rows(*records: tuple[str, str, str]) -> str:
    return "".join(
        f"\r\n\r\nComputerName={name}\r\nHostPriority=1\r\nName={address}:1\r\nStatusCode={code}\r\n"
        for name, address, code in records
    )


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (rows(("FE1", ADDRESS, "1007")), ["converged"]),
        (rows(("fe1.contoso.example", ADDRESS, "1008")), ["converged"]),
        # only the row of the host itself counts
        (rows(("fe2", ADDRESS, "1007"), ("fe1", ADDRESS, "1013")), ["suspended"]),
        (rows(("fe2", ADDRESS, "1007")), None),
        (rows(("fe1", "10.0.0.9", "1007")), None),
        (rows(("fe1", ADDRESS, "1014")), ["unknown"]),
        (rows(("fe1", ADDRESS, "")), None),
        ("'wmic' is not recognized as an internal or external command,", None),
    ],
)
def test_the_numbers_of_wmi(text: str, expected: list[str] | None) -> None:
    assert nlb.states_by_number(text, "FE1", [ADDRESS]) == expected


@given(st.text(), st.lists(st.sampled_from(["10.1.1.1", "10.1.1.11"]), max_size=2, unique=True))
def test_no_text_breaks_the_parsers(text: str, addresses: list[str]) -> None:
    found = nlb.states_by_words(text, addresses)
    assert len(found) == len(addresses)
    assert set(found) <= {"suspended", "stopped", "draining", "converging", "converged", "unknown"}
    nlb.states_by_number(text, "FE1", addresses)


# -- on the lab's hosts


def test_reading() -> None:
    found = nlb.read(session(language="de"))
    assert found.present is True
    assert found.state == "converged"
    assert found.source == "number"
    assert found.rotation == "in"
    assert found.state_file is None
    assert found.to_dict()["clusters"] == [{"address": ADDRESS, "starts_with_windows": True}]
    assert not nlb.read(session("mbx1")).present


@pytest.mark.parametrize("language", ["en", "de", "it"])
def test_leaving_and_joining_without_the_numbers(monkeypatch: pytest.MonkeyPatch, language: str) -> None:
    monkeypatch.delitem(wmic.ALIASES, "microsoftnlb_node")
    host = session(language=language)
    assert nlb.read(host).source == "words"
    assert nlb.leave(host, 600)["changed"]
    assert nlb.read(host).state == "suspended"
    nlb.join(host, 300)
    assert state(host) == "converged"


def test_a_front_end_leaves_when_its_users_have_gone() -> None:
    host = session(drain_minutes=4)
    result = nlb.leave(host, 600)
    assert result["changed"]
    assert not result["forced"]
    assert 230 <= result["seconds"] <= 330
    assert result["before"] == {"rotation": "in"}
    assert result["after"] == {"rotation": "out"}
    assert state(host) == "suspended"
    verbs = [line.split()[1] for line in host.changes if line.startswith("wlbs")]
    assert verbs == ["drainstop", "suspend"]
    assert nlb.read(host).state_file is not None
    again = nlb.leave(host, 600)
    assert again["changed"] is False
    assert again["before"] == {"rotation": "out"}


def test_at_the_deadline_the_rest_is_ended() -> None:
    host = session(drain_minutes=60)
    result = nlb.leave(host, 300)
    assert result["forced"]
    assert 300 <= result["seconds"] < 3600
    assert state(host) == "suspended"
    assert [line.split()[1] for line in host.changes if line.startswith("wlbs")] == ["drainstop", "stop", "suspend"]


def test_a_restart_does_not_bring_it_back_and_joining_puts_everything_as_it_was() -> None:
    host = session()
    nlb.leave(host, 600)
    restart(host)
    assert state(host) == "stopped"
    assert nlb.read(host).rotation == "out"
    # a later task of the turn suspends it again
    assert nlb.leave(host, 600)["changed"]
    assert state(host) == "suspended"
    result = nlb.join(host, 300)
    assert result["changed"]
    assert state(host) == "converged"
    found = nlb.read(host)
    assert found.state_file is None
    assert found.interfaces[0].mode == 1
    assert nlb.join(host, 300)["changed"] is False
    restart(host)
    assert host.world.clock.wait_until(lambda: state(host) == "converged", 60)


def test_a_manual_start_mode_is_restored() -> None:
    host = session()
    member = host.world.balancing.member(host.world.hosts["fe1"])
    assert member is not None
    host.world.hosts["fe1"].registry.set(member.key, "ClusterModeOnStart", "REG_DWORD", 0)
    nlb.leave(host, 600)
    nlb.join(host, 300)
    assert nlb.read(host).interfaces[0].mode == 0


def test_a_leftover_state_file_is_updated() -> None:
    host = session()
    nlb.leave(host, 600)
    note = host.world.hosts["fe1"].files.read(NOTE)
    nlb.join(host, 300)
    host.world.hosts["fe1"].files.write(NOTE, note.replace(b": 1", b": null"))
    nlb.leave(host, 600)
    assert list((nlb.read(host).state_file or {}).values()) == [1]


def test_a_front_end_found_out_is_held_out_and_found_draining_is_waited_for() -> None:
    host = session()
    host.run("wlbs stop", changes=True)
    result = nlb.leave(host, 600)
    assert result["changed"]
    assert result["before"] == {"rotation": "out"}
    restart(host)
    assert nlb.read(host).rotation == "out"
    other = session("fe2")
    other.run("wlbs drainstop", changes=True)
    assert nlb.leave(other, 600)["before"] == {"rotation": "draining"}
    assert [line.split()[1] for line in other.changes if line.startswith("wlbs")] == ["drainstop", "suspend"]


def test_joining_while_draining_takes_users_again() -> None:
    host = session()
    host.run("wlbs drainstop", changes=True)
    assert nlb.join(host, 300)["before"] == {"rotation": "draining"}
    assert state(host) == "converged"


def test_check_mode_reads_and_sends_nothing() -> None:
    host = session()
    host.read_only = True
    with pytest.raises(ReadOnlyViolation):
        nlb.leave(host, 600)
    assert host.changes == []
    assert nlb.join(host, 300)["changed"] is False


def test_without_network_load_balancing_it_is_refused() -> None:
    with pytest.raises(Refused) as caught:
        nlb.leave(session("mbx1"), 600)
    assert "mailops_exchange_rotation: hook" in caught.value.remedy


def test_a_text_that_nobody_knows_stops_the_run(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delitem(wmic.ALIASES, "microsoftnlb_node")
    host = session()
    monkeypatch.setattr(nlb, "load_data", lambda name: {"status": {}, "words": {}})
    assert nlb.read(host).rotation == "unknown"
    with pytest.raises(Unreadable) as caught:
        nlb.leave(host, 600)
    assert "wlbs query" in caught.value.remedy
    assert host.changes == []


def test_a_cluster_that_does_not_converge_is_a_failure(monkeypatch: pytest.MonkeyPatch) -> None:
    host = session()
    nlb.leave(host, 600)
    monkeypatch.setattr(host.world.balancing, "_converged", lambda member: lambda: None)
    with pytest.raises(WaitTimeout) as caught:
        nlb.join(host, 120)
    assert "wlbs display" in caught.value.remedy
    # the note stays until the host has joined
    assert nlb.read(host).state_file is not None


@pytest.mark.parametrize("text", ["{", "[]", '{"interfaces": {"k": "x"}}', '{"interfaces": 5}'])
def test_a_damaged_state_file_stops_the_run(text: str) -> None:
    host = session()
    host.world.hosts["fe1"].files.make_dirs(r"C:\WINDOWS\mailops\roll")
    host.world.hosts["fe1"].files.write(NOTE, text.encode())
    with pytest.raises(Unreadable, match=r"balancing.json on fe1 is not a valid state file"):
        nlb.join(host, 300)


@pytest.mark.ci
@pytest.mark.parametrize("do", ["drop", "refuse"])
def test_a_connection_lost_at_any_call_is_made_good_by_the_next_try(do: str) -> None:
    for number in range(1, 20):
        host = session(faults=[{"host": "fe1", "on": f"call {number}", "do": do}])
        for work in (nlb.leave, nlb.join):
            try:
                work(host, 600)
            except ConnectionLost:
                host.reconnect()
                work(host, 600)
            if work is nlb.leave:
                assert state(host) == "suspended", number
        assert state(host) == "converged", number
        found = nlb.read(host)
        assert found.state_file is None, number
        assert found.interfaces[0].mode == 1, number


def test_a_host_that_was_taken_out_joins_although_its_state_is_unknown(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delitem(wmic.ALIASES, "microsoftnlb_node")
    monkeypatch.setitem(load_texts("de"), "nlb.state.suspended", "Host {host} ruht.")
    host = session(language="de")
    with pytest.raises(WaitTimeout) as caught:
        nlb.leave(host, 600)
    assert "wlbs query" in caught.value.remedy
    assert nlb.read(host).rotation == "unknown"
    nlb.join(host, 300)
    assert state(host) == "converged"
    assert nlb.read(host).state_file is None
