# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action host_info: it returns the same as the single modules, in one session and with fewer calls."""

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.action import (
    adc_info,
    cluster_info,
    exchange_info,
    hook_state,
    host_info,
    nlb_info,
    preflight_facts,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import load as catalogue
from ansible_collections.mailops.exchange.plugins.plugin_utils.facts import host as composed
from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.host import HostRequest
from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.host import read_host as compose
from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.shared_reads import (
    read_backup_due,
    read_interfering,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_host_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster import state_reader as cluster_read
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import on
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of
from ansible_collections.mailops.exchange.tests.support.sessions.preflight_on_lab import example, running, session_to

pytestmark = pytest.mark.ci

SP2 = "exchange2003-sp2"
# These differ between any two reads.
MOVING = ("started", "ended", "msg")


def facts_of(session: LabSession, **arguments: Any) -> dict[str, Any]:
    result = on(session, host_info.ActionModule, {"updates": [SP2], **arguments})
    if "exchange" in result:
        # The entry check has nothing to add to real facts, so it cannot change a digest.
        assert read_host_facts(result, "facts") == result
    return result


def still(facts: dict[str, Any]) -> dict[str, Any]:
    """Return the facts without those that depend on the time: the clock and the ages of backups."""
    return {key: value for key, value in facts.items() if key not in ("time", "drift", "backup")}


@pytest.mark.parametrize("name", ["mbx1", "n1"])
def test_the_facts_say_what_the_single_readings_say(name: str) -> None:
    world = world_of(CLUSTER)
    one, many = LabSession(world, name), LabSession(world, name)
    found = facts_of(one, lookback=192, settle=60)
    assert found["failed"] is False
    assert found["changed"] is False

    single = on(many, exchange_info.ActionModule, {"updates": [SP2]})
    assert found["exchange"].pop("uptime") > 0
    for key in ("exchange", "packages", "installations", "note", "notices", "msg"):
        assert found[key] == single[key], key

    clustered = on(many, cluster_info.ActionModule, {"settle": 60})["cluster"] if name == "n1" else None
    assert found["cluster"] == clustered
    assert found["cluster_problem"] is None
    assert found["connector"] == on(many, adc_info.ActionModule, {"updates": [SP2]})["connector"]
    assert found["interfering"] == read_interfering(many, [], [])
    assert found["backup_due"] == read_backup_due(many, catalogue.load())

    facts = on(many, preflight_facts.ActionModule, {})["facts"]
    assert still(found["gate_facts"]) == still(facts)
    assert abs(found["gate_facts"]["drift"]) < 5
    assert found["exchange55"] is None
    assert found["rotation"] is None
    assert len(one.lines) <= len(many.lines) - 5


def test_other_server_roles_are_detected() -> None:
    estate = {
        "update": SP2,
        "controllers": {"sbs1": None},
        "hosts": {"sbs1": {"edition": "small_business"}, "mbx1": None},
    }
    world = world_of(estate)
    assert facts_of(LabSession(world, "sbs1"))["other_work"] == ["domain controller", "DNS server"]
    assert facts_of(LabSession(world, "mbx1"))["other_work"] == []


def test_without_gates_nothing_is_read_for_them() -> None:
    session = LabSession(world_of(CLUSTER), "mbx1")
    assert facts_of(session)["gate_facts"] is None
    assert not any("localgroup" in line or "tasklist" in line for line in session.lines)


@pytest.mark.parametrize(("method", "state"), [("auto", "in"), ("nlb", "in"), ("none", "in"), ("hook", None)])
def test_a_front_end_reports_its_pool_state(method: str, state: str | None) -> None:
    hosts: dict[str, Any] = {each: {"role": "front_end", "load_balanced": "web"} for each in ("fe1", "fe2")}
    session = LabSession(world_of({"update": SP2, "hosts": hosts}), "fe1")
    found = facts_of(session, set="web", method=method)["rotation"]
    assert found == on(session, nlb_info.ActionModule, {"set": "web", "method": method})["rotation"]
    assert found["state"] == state


def test_the_pool_state_of_a_front_end_can_come_from_custom_tasks() -> None:
    hosts: dict[str, Any] = {"fe1": {"role": "front_end", "load_balanced": "web"}}
    found = facts_of(LabSession(world_of({"update": SP2, "hosts": hosts}), "fe1"), set="web", method="hook", said="out")
    assert found["found"]["rotation"] == {"set": "web", "method": "hook", "state": "out"}


@pytest.mark.parametrize("said", [None, True, False])
def test_the_plan_gets_all_of_it_in_one_piece(said: bool | None) -> None:
    arguments = {} if said is None else {"front_end": said}
    result = facts_of(LabSession(world_of(CLUSTER), "n1"), lookback=192, **arguments)
    found = result["found"]
    assert found.pop("under_way") is False
    assert found.pop("front_end", None) is said
    assert found == {part: seen for part, seen in result.items() if part in found}


@pytest.mark.parametrize(
    ("phase", "service", "under_way"),
    [
        ("none", "running", False),
        # An interrupted installer may have left half of the update.
        ("interrupted", "running", True),
        ("armed", "running", True),
        ("none", "stopped", True),
    ],
)
def test_an_update_begun_by_an_earlier_run_is_reported_as_in_progress(
    phase: str, service: str, under_way: bool
) -> None:
    given = {"installations": {SP2: {"phase": phase}, "other": None}, "cluster": {"service": service}}
    facts = read_host_facts(given, "n1")
    assert composed.facts_for_plan(facts, None)["under_way"] is under_way
    assert composed.facts_for_plan({**facts, "cluster": None}, None)["under_way"] is (phase != "none")


def test_a_set_without_network_load_balancing_is_refused() -> None:
    found = facts_of(LabSession(world_of(CLUSTER), "mbx1"), set="web")
    assert found["failed"]
    assert "mailops_exchange_rotation: hook" in found["remedy"]


def test_an_unreadable_cluster_is_reported_with_the_other_facts(monkeypatch: pytest.MonkeyPatch) -> None:
    def broken(*unused: Any) -> Any:
        raise Unreadable("the table of nodes cannot be read")

    monkeypatch.setattr(cluster_read, "_parse_tables", broken)
    found = facts_of(LabSession(world_of(CLUSTER), "n1"))
    assert found["failed"] is False
    assert found["cluster"] is None
    assert found["cluster_problem"] == "the table of nodes cannot be read."
    assert found["exchange"]["clustered"] is True
    assert found["interfering"]["note"] is None


@pytest.mark.parametrize(
    ("product", "word", "seconds", "problem"),
    [
        (
            "2003",
            "online_pending",
            3000,
            "timed out after 15 min waiting for the cluster to settle "
            "(to wait longer, raise the task's option settle).",
        ),
        ("2000", "online_pending", 3000, None),
        (
            "2000",
            "online_pending",
            20000,
            "timed out after 4 h waiting for EVS1 to come online "
            "(to wait longer, raise the task's option database_timeout).",
        ),
        # An unknown keyword may be in another language. The plan says what to check.
        ("2000", "unknown", 3000, None),
    ],
)
def test_a_store_of_exchange_2000_may_still_upgrade_its_databases(
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    product: str,
    word: str,
    seconds: int,
    problem: str | None,
) -> None:
    session = LabSession(world_of(CLUSTER), "n1")
    calm, read = cluster_read.read_cluster(session), composed.read_exchange
    group = {**calm.groups, "EVS1": replace(calm.groups["EVS1"], state="unknown" if word == "unknown" else "pending")}
    resources = {
        name: replace(entry, state=word) if entry.type.endswith("Information Store") else entry
        for name, entry in calm.resources.items()
    }
    begun = session.clock.now()

    def reading(unused: Any) -> Any:
        session.clock.sleep(1)
        late = session.clock.now() - begun > seconds
        return calm if late else replace(calm, groups=group, resources=resources)

    monkeypatch.setattr(cluster_read, "_read_consistently", reading)
    monkeypatch.setattr(composed, "read_exchange", lambda host: {**read(host), "product": product})
    found = facts_of(session, settle=900, database_timeout=14400)
    assert found["failed"] is False
    assert found["cluster_problem"] == problem
    if problem is None:
        assert found["cluster"]["groups"]["EVS1"]["state"] == ("unknown" if word == "unknown" else "online")
    if word == "unknown":
        assert session.clock.now() - begun < 1200
    told = "n1: EVS1: coming online; the store may be upgrading its databases"
    assert (told in capsys.readouterr().out.splitlines()) is (product == "2000" and word != "unknown")


def test_an_unknown_update_is_reported_before_anything_is_read() -> None:
    session = LabSession(world_of(CLUSTER), "mbx1")
    found = on(session, host_info.ActionModule, {"updates": ["exchange2003-sp9"]})
    assert found["failed"]
    assert "exchange2003-sp9" in found["msg"]
    assert session.lines == []


def test_exchange_5_5_is_read_over_its_own_channel(tmp_path: Path) -> None:
    known = catalogue.load()
    wanted = HostRequest(
        catalogue=known,
        update_keys=["exchange55-sp4"],
        updates={"exchange55-sp4": known["exchange55-sp4"]},
        lookback_hours=9,
    )
    with running(tmp_path, example("exchange55_single")) as lab, session_to(lab, "mbx1") as session:
        found = compose(session, wanted, lambda read: read())[0]
        services = session.all_services()
    assert found["exchange"]["product"] == "5.5"
    assert found["cluster"] is None
    assert found["exchange55"]["optimizer"] is None
    assert found["exchange55"]["note"] is None
    assert all(services[name].state == "running" for name in found["exchange55"]["running"])
    assert "MSExchangeSA" in found["exchange55"]["running"]
    assert "mailbox_manager" in found["exchange55"]["addons"]
    assert found["gate_facts"]["problems"] == {}
    assert set(found["gate_facts"]["services"]) == set(services)


def test_pending_hooks_count_only_for_places_that_have_task_files() -> None:
    session = LabSession(world_of(CLUSTER), "mbx1")
    saved = on(session, hook_state.ActionModule, {"pending": [f"after_installation {SP2}", "after_wave 1", "always"]})
    assert saved["changed"] is False
    assert len(saved["pending"]) == 3
    hooks = dict.fromkeys(("after_installation", "after_wave"), "own.yml")
    assert facts_of(session, hooks=hooks)["found"]["pending_hooks"] == [f"after_installation {SP2}", "after_wave 1"]
    assert (
        on(session, hook_state.ActionModule, {"finished": ["after_wave", "always"]})["pending"] == saved["pending"][:1]
    )
    assert facts_of(session)["found"]["pending_hooks"] == []
