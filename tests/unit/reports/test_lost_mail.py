# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whoever has no mail has an open outage, and doubt removes no figure."""

import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.mail_service import NO_MAILBOX_STORE
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.change_outages import (
    BEGIN_NOT_SEEN,
    CHANGED_UNSEEN,
    END_NOT_SEEN,
    REPLACED,
    OutageHistory,
    may_have_lacked_cover,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.failure_status import estate_status_lines
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.lost_mail import (
    HealthCheck,
    RemountedStores,
    date_loss,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.outages import VirtualServerOutages
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.saved_records import read_record
from ansible_collections.mailops.exchange.tests.support.data.planner_world import SP2, World, two_nodes
from ansible_collections.mailops.exchange.tests.support.data.records import BEGIN, at, ended, rolled, with_set

EVS = "mail/EVS1"
MONTH = 35 * 24 * 60


def outages(*periods: tuple[int, int | None]) -> list[dict[str, Any]]:
    return [{"from": at(begin), "to": end and at(end)} for begin, end in periods]


def times(found: list[dict[str, Any]]) -> list[dict[str, Any]]:
    return [{"from": outage["from"], "to": outage["to"]} for outage in found]


@pytest.mark.parametrize(
    ("checks", "reason", "goes_on", "since"),
    [
        pytest.param({21: "M"}, NO_MAILBOX_STORE, False, 10, id="the store never mounts"),
        pytest.param({21: "M", 370: "M"}, NO_MAILBOX_STORE, True, 10, id="that is accepted"),
        pytest.param({5: "", 21: "M"}, NO_MAILBOX_STORE, False, 10, id="an earlier check proves nothing"),
        pytest.param({21: "", 370: "M"}, NO_MAILBOX_STORE, False, 380, id="the store fails six hours later"),
        pytest.param({21: "P", 370: "PM"}, NO_MAILBOX_STORE, False, 380, id="at first only the public store"),
        pytest.param({21: "P"}, "not running", True, 380, id="the public store, and later the service"),
        pytest.param({21: ""}, "not running", False, 380, id="the service stops after a passed check"),
        pytest.param({}, "not running", False, 10, id="the update stops before its check"),
        pytest.param({}, "not running", True, 380, id="the run has gone on without a check"),
    ],
)
def test_since_when_a_server_has_no_mail(checks: dict[int, str], reason: str, goes_on: bool, since: int) -> None:
    steps = [{"step": "install_update", "started": at(30 if goes_on else 10)}]
    record = {"standing": {"at": at(380)}, "virtual_servers": {}, "steps": steps, "no_mail": {"ex1": reason}}
    observed = {"servers": {"ex1": {"outages": outages((10, 20))}}}
    health = [HealthCheck(at(minute), "ex1", frozenset(stores)) for minute, stores in checks.items()]
    of_another = HealthCheck(at(20), "ex2", frozenset())
    assert date_loss("ex1", record, observed, [of_another, *health], was_found=False)["since"] == at(since)


@pytest.mark.parametrize(
    ("inherited", "own", "since", "expected", "caveat"),
    [
        pytest.param([], [(60, 70)], None, [(60, 70)], "", id="undisturbed"),
        pytest.param([], [(60, 70)], 60, [(60, None)], "", id="mail never returns"),
        pytest.param([], [(60, 70)], 90, [(60, 70), (90, None)], BEGIN_NOT_SEEN, id="it is lost again"),
        pytest.param([(1, 9)], None, 50, [(1, 9)], BEGIN_NOT_SEEN, id="a run that only reads adds none"),
        pytest.param([(1, None)], None, 50, [(1, None)], "", id="a refused rerun inherits it"),
        pytest.param([(1, None)], [(60, 70)], 50, [(1, None)], "", id="a rerun counts it once"),
        pytest.param([(1, None)], [], None, [(1, 20)], END_NOT_SEEN, id="repaired between the runs"),
        pytest.param([(1, None)], [(60, 70)], 60, [(1, 20), (60, None)], END_NOT_SEEN, id="repaired, and lost again"),
    ],
)
def test_the_outages_after_a_further_run(inherited: Any, own: Any, since: Any, expected: Any, caveat: str) -> None:
    history = OutageHistory(outages(*inherited), seen_until=at(20))
    run = {"started": at(50), "observed": {"until": at(99)}, "steps": [], "changed": own is not None}
    loss = since and {"since": at(since), "was_found": since == 50}
    history.add_run(run, outages(*own or ()), began_earlier=False, loss=loss)
    assert times(history.outages) == outages(*expected)
    assert history.not_known == caveat


def stopped_without_mail(*, check_mode: bool = False) -> dict[str, Any]:
    """Return a run at whose end nothing has mail. ``idle`` has needed no update."""
    world = with_set(two_nodes(), "in")
    world.server("idle", 2)
    record = rolled(world, check_mode=check_mode)
    for host in ("idle", "web1"):
        record.status_read(host, {"exchange": "stopped"}, at(190))
    cluster = {"name": "mail", "service": "running", "virtual_servers": {"EVS1": {"owner": "N1", "state": "failed"}}}
    for host in ("n1", "n2"):
        record.status_read(host, {"exchange": "stopped", "cluster": cluster}, at(190))
    record.task_failed("n1", "It has failed.")
    return ended(record)


@pytest.fixture(scope="module")
def stopped() -> dict[str, Any]:
    return stopped_without_mail()


@pytest.mark.parametrize(("kind", "name"), [("servers", "idle"), ("sets", "web"), ("virtual_servers", EVS)])
def test_whoever_has_no_mail_has_an_open_outage(stopped: dict[str, Any], kind: str, name: str) -> None:
    assert stopped[kind][name]["outages"][-1] == {"from": at(190), "to": None}
    assert stopped[kind][name]["not_known"] == BEGIN_NOT_SEEN


def test_a_server_without_mail_is_not_in_service(stopped: dict[str, Any]) -> None:
    assert stopped["closing"]["servers"]["idle"]["in_service"] is False


def test_check_mode_adds_no_outage() -> None:
    assert stopped_without_mail(check_mode=True)["virtual_servers"][EVS]["outages"] == []


def refused(earlier: dict[str, Any], update: str = SP2["id"], start: int = 300) -> dict[str, Any]:
    record = Record(at(start), run_id="refused", earlier=lambda: [read_record(earlier, "record")])
    record.host_seen("n1", World().server("n1", 2)["exchange"])
    record.updates_specified(update)
    record.task_failed("", "No plan can be made.", refusal=True)
    record.run_finished(at(start + 1))
    return record.to_dict()


def test_a_refused_rerun_keeps_its_change(stopped: dict[str, Any]) -> None:
    record = refused(stopped)
    assert record["title"] == stopped["title"]
    assert record["hosts"]["n1"]["before"]["service_pack"] == 1
    assert record["virtual_servers"] == stopped["virtual_servers"]
    assert any(task.startswith(f"{EVS} (on n1, n2): full backup due") for task in record["due"])


def test_a_loss_in_the_record_of_an_earlier_release_gets_its_outage() -> None:
    """That release has named the server in ``no_mail``, but has recorded its outage as ended."""
    old = json.loads(Path(__file__).with_name("record_of_1.11.0.json").read_text(encoding="utf-8"))
    server = refused(old)["servers"]["n1"]
    assert server["outages"] == [*old["servers"]["n1"]["outages"], {"from": old["ended"], "to": None}]
    assert server["not_known"] == BEGIN_NOT_SEEN


@pytest.mark.parametrize("other", [{"update": "another"}, {"update": ""}, {"start": MONTH}], ids=str)
def test_another_refusal_joins_no_change(stopped: dict[str, Any], other: dict[str, Any]) -> None:
    assert refused(stopped, **other)["earlier_runs"] == []


@pytest.mark.parametrize(
    ("explanation", "begin", "is_unexplained"), [("", 30, True), ("the plan", 0, False), ("an open outage", 20, False)]
)
def test_a_step_finds_a_virtual_server_without_mail(explanation: str, begin: int, is_unexplained: bool) -> None:
    tracker = VirtualServerOutages(BEGIN)
    tracker.read_plan({"outages": {EVS: {}}, "steps": []}, [EVS] if explanation == "the plan" else [])
    step = {"cluster": "mail", "object": "EVS1", "step": "failover_test", "changed": True, "ended": at(32)}
    if explanation == "an open outage":
        tracker.add_step(step, [{"virtual_server": "EVS1", "event": "offline", "at": at(20)}], carried_out=True)
    online = {"virtual_server": "EVS1", "event": "online", "at": at(32), "found_without_mail": at(30)}
    tracker.add_step(step, [online], carried_out=True)
    entry = tracker.to_dict()[EVS]
    assert times(entry["outages"]) == outages((begin, 32))
    assert ("not_known" in entry) is is_unexplained
    assert bool(tracker.follow_up_tasks()) is is_unexplained


@pytest.mark.parametrize(
    ("rescue", "final_owner", "is_in_doubt"),
    [
        pytest.param(None, "N1", False, id="it has stayed"),
        pytest.param(None, "N2", True, id="it has failed over"),
        pytest.param({"owner": "N1", "state": "offline"}, "N2", False, id="the rescue has moved it"),
        pytest.param({}, "N2", False, id="the rescue has moved it, and failed"),
        pytest.param({"owner": "N2", "state": "online"}, "N2", True, id="it has failed over before the rescue"),
    ],
)
def test_which_move_raises_doubt(rescue: dict[str, str] | None, final_owner: str, is_in_doubt: bool) -> None:
    record = rolled(two_nodes(), steps=1)
    step = {"step": "bring_online", "phase": "put_back", "cluster": "mail", "object": "EVS1"}
    if rescue is not None:
        states = {"before": rescue, "after": {"owner": "N2"}} if rescue else {}
        record.step_done("n2", {"step": step, "changed": True, **states}, at(5), status="ok" if rescue else "failed")
    groups = {"EVS1": {"owner": final_owner, "state": "online"}}
    for host in ("n1", "n2"):
        record.status_read(host, {"cluster": {"name": "mail", "service": "running", "virtual_servers": groups}}, at(9))
    assert ("not_known" in ended(record)["virtual_servers"][EVS]) is is_in_doubt


@pytest.mark.parametrize("is_planned", [True, False])
def test_a_restart_by_a_custom_task_gets_a_caveat(is_planned: bool) -> None:
    record = rolled(two_nodes())
    step = next(step for step in record.plan["steps"] if step["step"] == "restart_host")
    record.host_restarted(step["host"], {"seconds": 20}, at(step["index"] + 0.5 if is_planned else 150))
    assert ("not_known" not in ended(record)["virtual_servers"][EVS]) is is_planned


def update_of_each_topology() -> Record:
    world = with_set(two_nodes(), "in")
    world.server("ex1", 1)
    return rolled(world)


def caveats_of(record: Record) -> dict[str, str]:
    final = ended(record)
    entries = final["servers"] | final["sets"] | final["virtual_servers"]
    return {name: entry["not_known"] for name, entry in entries.items() if "not_known" in entry}


@pytest.mark.parametrize(
    ("host", "step", "result", "caveats"),
    [
        pytest.param("ex1", "install_update", {"untimed": True}, {"ex1": CHANGED_UNSEEN}, id="an uncalled Setup"),
        pytest.param("ex1", "install_update", {"details": {"untimed": True}}, {"ex1": CHANGED_UNSEEN}, id="a timeout"),
        pytest.param("ex1", "install_update", {"untimed": False}, {}, id="an update of Windows"),
        pytest.param("n1", "install_update", {"untimed": True}, {EVS: CHANGED_UNSEEN}, id="on a node"),
        pytest.param("web1", "install_update", {"untimed": True}, {"web": CHANGED_UNSEEN}, id="in a pool"),
        pytest.param("ex1", "end_maintenance", {"untimed": True}, {"ex1": END_NOT_SEEN}, id="it stays offline"),
    ],
)
def test_an_outage_beyond_its_step_gets_a_caveat(host: str, step: str, result: Any, caveats: dict[str, str]) -> None:
    record = update_of_each_topology()
    record.step_done(host, {"step": {"step": step}, **result}, at(150))
    assert caveats_of(record) == caveats


@pytest.mark.parametrize(
    ("host", "step", "result", "in_doubt"),
    [
        pytest.param("ex1", "install_update", {}, ["ex1"], id="without the original"),
        pytest.param("ex1", "restart_host", {"step": {"step": "restart_host"}}, ["ex1"], id="it has nothing to do"),
        pytest.param("ex1", "restart_host", {"step": {"step": "restart_host"}, "changed": True}, [], id="it does it"),
        pytest.param("ex1", "install_update", {"step": {"step": "restart_host"}, "changed": True}, ["ex1"], id="later"),
        pytest.param("ex1", "verify_host", {}, [], id="no outage"),
        pytest.param("web1", "leave_rotation", {}, ["web"], id="in a pool"),
        pytest.param("n1", "install_update", {}, [], id="on a passive node"),
        pytest.param("n1", "move_group", {}, [EVS], id="a move"),
        pytest.param("n1", "move_group", {"events": [{"event": "moved"}]}, [], id="a move by cluster_group"),
    ],
)
def test_a_replaced_step_gets_a_caveat(host: str, step: str, result: Any, in_doubt: list[str]) -> None:
    record = update_of_each_topology()
    record.observer.replacement_begun(host, step, at(150))
    record.step_done(host, result, at(151))
    assert caveats_of(record) == dict.fromkeys(in_doubt, REPLACED)


@pytest.mark.parametrize(
    ("state", "own", "partners", "is_in_doubt"),
    [
        pytest.param("stopped", [], [[(1, 9)]], True, id="its partner was updated"),
        pytest.param("unreachable", [], [[(1, 9)]], True, id="it does not respond"),
        pytest.param("", [], [[(1, 9)]], True, id="only its web service was stopped"),
        pytest.param("in_service", [], [[(1, 9)]], False, id="it serves"),
        pytest.param("stopped", [], [[(1, 9)], [(10, 19)]], False, id="two partners in turn"),
        pytest.param("stopped", [(10, None)], [[(1, 9)]], False, id="its own update has failed"),
    ],
)
def test_a_member_that_is_down_covers_no_pool(state: str, own: Any, partners: Any, is_in_doubt: bool) -> None:
    servers = {f"fe{number}": OutageHistory(outages(*periods)) for number, periods in enumerate([own, *partners])}
    run = {"server_states": {"fe0": state}, "observed": {"without_web": [] if state else ["fe0"]}}
    assert may_have_lacked_cover(list(servers), run, servers) is is_in_doubt


def test_a_replaced_restart_within_an_outage_gets_none() -> None:
    record = update_of_each_topology()
    step = next(step for step in record.plan["steps"] if (step["host"], step["step"]) == ("ex1", "restart_host"))
    record.observer.replacement_begun("ex1", "restart_host", at(step["index"]))
    assert caveats_of(record) == {}


@pytest.mark.parametrize(
    ("before", "after", "tasks"), [("failed", "", 1), ("", "", 0), ("failed", "failed", 0), ("", "failed", 0)]
)
def test_a_store_that_a_move_has_mounted_again_gets_a_task(before: str, after: str, tasks: int) -> None:
    stores = RemountedStores()
    stores.add_reading({"Store": before}, at(1), is_baseline=True)
    stores.add_reading({"Store": after}, at(2), is_baseline=False)
    assert len(stores.follow_up_tasks) == tasks


@pytest.mark.parametrize(("state", "end"), [("online", 40), ("failed", None)])
def test_a_reading_ends_an_unexplained_outage(state: str, end: int | None) -> None:
    tracker = VirtualServerOutages(BEGIN)
    step = {"cluster": "mail", "object": "EVS1", "step": "move_home", "changed": True, "ended": at(32)}
    tracker.add_step(
        step, [{"virtual_server": "EVS1", "event": "moved", "found_without_mail": at(30)}], carried_out=True
    )
    tracker.add_reading({"name": "mail", "groups": {"EVS1": {"state": state}}, "resources": {}}, at(40))
    assert times(tracker.to_dict()[EVS]["outages"]) == outages((30, end))


@pytest.mark.parametrize(
    ("periods", "lines", "total"),
    [
        ([(1, 4)], ["unavailable for at least 3 min", "further downtime unknown, because of this"], "at least 3 min"),
        ([(1, 1)], ["downtime unknown, because of this"], "unknown"),
        ([], ["downtime unknown, because of this"], "unknown"),
    ],
)
def test_the_caveat_follows_what_was_measured(stopped: dict[str, Any], periods: Any, lines: Any, total: str) -> None:
    record = stopped | {"servers": {"ex9": {"outages": outages(*periods), "not_known": "of this"}}}
    assert [line for line in summary(record, "x") if "ex9" in line] == [f"  ex9: {line}" for line in lines]
    assert f'data-head="Total">{total}<' in render(record)


@pytest.mark.parametrize(("result", "words"), [("delivered", " Mail is available."), ("stuck", "")])
def test_the_status_follows_the_mail_test(result: str, words: str) -> None:
    status = {"at": BEGIN, "away": [], "unknown": [], "servers": {}, "virtual_servers": {}}
    assert estate_status_lines(status, {"ex1": {"result": result, "why": ""}}) == [f"Status at 21:00 UTC:{words}"]
