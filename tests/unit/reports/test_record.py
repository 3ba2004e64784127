# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The change record: results, outages, due tasks, and the page."""

import json
import re
from html.parser import HTMLParser
from typing import Any
from xml.etree import ElementTree

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import DirectoryServer
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.incoming import read_as
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.failure import failure_lines
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.mail import missing_mail_tests
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.scrub import scrub
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.service_gaps import END_MAINTENANCE
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.times import timestamp_or_default
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.durations import format_duration
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_world import HOTFIX, SP2, World, two_nodes
from ansible_collections.mailops.exchange.tests.support.data.records import BEGIN, EPOCH, at, ended, result_of, rolled


def test_done() -> None:
    found = ended(rolled(two_nodes()))
    assert found["outcome"] == "done"
    assert found["update"] == "exchange2003-sp2"
    assert found["problems"] == []
    assert {"index", "host", "cluster", "step", "object", "changed", "started", "ended", "phase", "status"} <= set(
        found["steps"][0]
    )
    assert found["hosts"]["n1"]["before"]["service_pack"] == 1
    assert found["hosts"]["n1"]["after"]["service_pack"] == 2
    assert {"product", "version", "service_pack", "build", "hotfixes"} <= set(found["hosts"]["n1"]["after"])
    assert found["due"] == [
        "mail/EVS1 (on n1, n2): full backup due of all Exchange databases. Exchange Server 2003 Service Pack 2 was"
        " installed; earlier backups can no longer be restored to this server.",
        "Mail flow is not tested: mail/EVS1. Send a message through it, and check that it arrives.",
    ]


def test_no_backup_is_due_after_a_hotfix() -> None:
    found = ended(rolled(two_nodes(), HOTFIX))
    assert found["outcome"] == "done"
    assert [text.partition(":")[0] for text in found["due"]] == ["Mail flow is not tested"]
    assert "  KB912442 installed: n1, n2" in summary(found, "x")


def test_the_record_shows_the_results_of_test_messages() -> None:
    """Only the last message counts, and a mere query is no message. Without a reason, no server is listed."""
    record = rolled(two_nodes())
    row = {"server": "mail/EVS1", "address": "192.0.2.9", "result": "closed", "why": "it answers 550", "waiting": None}
    record.mail_tested([row], BEGIN)
    assert record.to_dict()["mail"] == {}
    record.mail_tested([{**row, "result": "untested", "why": "it has no Internet Mail Service"}], BEGIN)
    assert "not tested: mail/EVS1 (it has no Internet Mail Service)" in record.to_dict()["due"][-1]
    record.mail_tested([{**row, "result": "stuck", "why": "it stays"}], BEGIN)
    said = "MAIL DOES NOT FLOW through mail/EVS1: the test message is stuck in the queue (it stays)."
    assert record.to_dict()["due"][-1] == said
    assert summary(record.to_dict(), "x")[2] == f"  {said}"
    assert f"  - {said}" not in summary(record.to_dict(), "x")
    record.mail_tested([{**row, "result": "through", "why": "", "waiting": 0, "secret": "x"}], at(3))
    found = ended(record)
    assert found["mail"] == {
        "mail/EVS1": {"address": "192.0.2.9", "result": "through", "why": "", "waiting": 0, "at": at(3)}
    }
    said = "Mail: a test message was accepted and has left the queue: mail/EVS1"
    assert f"  {said}" in summary(found, "x")
    assert f"<li>{said}.</li>" in render(found)
    assert not any("Mail flow" in text for text in found["due"])


def test_outages_from_the_times_of_the_steps() -> None:
    """Without events, an outage lasts from the start of the offline step to the end of the online step or of a move."""
    server = ended(rolled(two_nodes()))["virtual_servers"]["mail/EVS1"]
    plan = make_plan(two_nodes().estate(), [SP2], {})
    index = {step["step"]: step["index"] for step in plan["steps"] if step["object"] == "EVS1"}
    assert server["moves"] == 2
    assert [(outage["from"], outage["to"], outage["phase"]) for outage in server["outages"]] == [
        (at(index["take_offline"]), at(index["bring_online"] + 0.5), "bring_over"),
        (at(index["failover_test"]), at(index["failover_test"] + 0.5), "finish"),
    ]


def test_outages_from_events() -> None:
    record = rolled(two_nodes(), steps=0)
    move = next(step for step in record.plan["steps"] if step["step"] == "failover_test")
    events = [
        {"virtual_server": "EVS1", "event": "offline", "at": EPOCH},
        {"virtual_server": "EVS1", "event": "moved", "at": EPOCH + 10},
        {"virtual_server": "Cluster Group", "event": "offline", "at": EPOCH},
        {"virtual_server": "EVS1", "event": "online", "at": EPOCH + 42.5},
    ]
    record.step_done("n1", result_of(move, 5, events=events), BEGIN)
    assert record.to_dict()["virtual_servers"] == {
        "mail/EVS1": {
            "outages": [{"from": at(0), "to": timestamp_or_default(EPOCH + 42.5, ""), "phase": "finish"}],
            "moves": 1,
        }
    }


def test_a_move_that_tells_no_times() -> None:
    """The time of the step is used, and the move is counted once."""
    record = rolled(two_nodes(), steps=0)
    move = next(step for step in record.plan["steps"] if step["step"] == "failover_test")
    events = [{"virtual_server": "EVS1", "event": "moved", "at": EPOCH + 10}]
    record.step_done("n1", result_of(move, 5, events=events), BEGIN)
    server = record.to_dict()["virtual_servers"]["mail/EVS1"]
    assert server == {"outages": [{"from": at(5), "to": at(5.5), "phase": "finish"}], "moves": 1}


@pytest.mark.parametrize("events", [None, [{"virtual_server": "EVS1", "event": "online", "at": EPOCH + 600}]])
def test_offline_when_the_run_began(events: Any) -> None:
    world = World()
    world.cluster("mail", ["n1", "n2"], quorum="n1", service_pack=2)
    world.evs("mail", "EVS1", "n1", service_pack=1)
    world.park("mail", "EVS1")
    record = rolled(world, steps=0)
    online = next(step for step in record.plan["steps"] if step["step"] == "bring_online")
    record.step_done("n1", result_of(online, 9.5, events=events), BEGIN)
    outages = record.to_dict()["virtual_servers"]["mail/EVS1"]["outages"]
    assert outages == [{"from": BEGIN, "to": at(10), "phase": "bring_over"}]


def parked_on_the_old_node(*, but: str = "") -> World:
    """Return the state after an interruption: n2 has the service pack, and EVS1 is offline on n1.

    The resource ``but`` is still online.
    """
    world = World()
    world.cluster("mail", ["n1", "n2"], quorum="n1")
    world.evs("mail", "EVS1", "n1", preferred=["n1"])
    world.hosts["n2"]["exchange"].update(SP2["result"])
    note = {"owners": {"EVS1": "N1", "Cluster Group": "N1"}, "possible_owners": {"EVS1": ["N1", "N2"]}}
    for name in ("n1", "n2"):
        world.hosts[name]["note"] = note
    world.park("mail", "EVS1", but=but)
    return world


def test_offline_when_the_run_began_and_moved_before_it_came_online_is_one_outage() -> None:
    record = rolled(parked_on_the_old_node(), steps=0)
    steps = {step["step"]: step for step in record.plan["steps"] if step["phase"] == "bring_over"}
    record.step_done("n2", result_of(steps["move_group"], 5), BEGIN)
    record.step_done("n2", result_of(steps["bring_online"], 9.5), BEGIN)
    server = record.to_dict()["virtual_servers"]["mail/EVS1"]
    assert "no record" in server.pop("not_known")
    assert server == {"outages": [{"from": BEGIN, "to": at(10), "phase": "bring_over"}], "moves": 1}


def test_taking_offline_what_is_half_offline_is_a_change() -> None:
    """The state has the same name before and after, but resources go offline."""
    plan = rolled(parked_on_the_old_node(but="System Attendant"), steps=0).plan
    step = next(step for step in plan["steps"] if step["step"] == "take_offline")
    assert (step["before"], step["after"], step["changed"]) == ({"state": "partially_online"},) * 2 + (True,)


def test_an_outage_that_lasts_and_one_that_is_put_back() -> None:
    record = rolled(two_nodes(), steps=0)
    down = next(step for step in record.plan["steps"] if step["step"] == "take_offline")
    so_far = {"events": [{"virtual_server": "EVS1", "event": "offline", "at": EPOCH + 300}]}
    record.step_done("n2", result_of(down, 5, details=so_far), BEGIN, status="failed")
    assert record.to_dict()["virtual_servers"]["mail/EVS1"]["outages"][0]["from"] == at(5)
    assert record.to_dict()["virtual_servers"]["mail/EVS1"]["outages"][0]["to"] is None
    assert any("STILL OFFLINE" in line for line in summary(record.to_dict(), "x"))
    assert "still offline" in render(record.to_dict())
    back = {"changed": True, "events": [{"virtual_server": "EVS1", "event": "online", "at": EPOCH + 900}]}
    record.step_done("n2", back, BEGIN)
    assert record.to_dict()["virtual_servers"]["mail/EVS1"]["outages"][0]["to"] == at(15)


@pytest.mark.parametrize("minutes", [-300, 0.01, 300])
def test_the_record_goes_by_the_time_of_the_servers(minutes: float) -> None:
    """In a rehearsal the servers' time may be hours before or after that of the control node."""
    record = Record(BEGIN)
    # Tasks on the control node say nothing about the servers' time.
    record.clock_seen({"started": at(0), "ended": at(0.1)}, at(0.1))
    record.clock_seen({"started": at(minutes), "ended": at(minutes + 1)}, at(1))
    record.clock_seen({"started": at(1), "ended": at(1.1)}, at(1.1))
    assert record.time(at(2)) == at(minutes + 2 if abs(minutes) > 1 else 2)
    record.run_finished(at(2))
    found = record.to_dict()
    assert found["started"] == (at(minutes) if abs(minutes) > 1 else BEGIN)
    assert found["ended"] == record.time(at(2))


def test_steps_are_in_the_order_of_the_plan() -> None:
    record = rolled(two_nodes(), steps=0)
    for step in reversed(record.plan["steps"]):
        record.step_done(step["host"], result_of(step, 100 - step["index"]), BEGIN)
    record.step_done("n1", {"step": {"step": "verify_host"}, "changed": False}, BEGIN)
    indices = [step.get("index") for step in record.to_dict()["steps"]]
    assert indices == [*range(len(record.plan["steps"])), None]


@pytest.mark.parametrize(
    ("steps", "check_mode", "fail", "refusal", "outcome"),
    [
        (None, False, False, False, "done"),
        (None, True, False, False, "planned"),
        (0, False, False, False, "planned"),
        (9, False, False, False, "stopped"),
        (0, False, True, False, "refused"),
        (0, False, True, True, "refused"),
        (1, False, True, True, "refused"),
        (1, False, True, False, "stopped"),
        (9, False, True, True, "stopped"),
        (9, True, True, False, "refused"),
    ],
)
def test_outcomes(steps: int | None, check_mode: bool, fail: bool, refusal: bool, outcome: str) -> None:
    record = rolled(two_nodes(), steps=steps, check_mode=check_mode)
    if fail:
        record.task_failed("n2", "It broke.", "Mend it.", refusal=refusal)
    found = ended(record)
    assert found["outcome"] == outcome
    assert bool(found["problems"]) == (outcome in ("stopped", "refused"))


def test_a_run_that_waits_in_vain_for_an_installer_of_an_earlier_one_has_stopped() -> None:
    record = rolled(two_nodes(), steps=0)
    install = next(step for step in record.plan["steps"] if step["step"] == "install_update")
    record.step_done("n2", {"step": install, "changed": False}, BEGIN, status="failed")
    record.task_failed("n2", "waited 120 min in vain", "See what it waits for.")
    assert ended(record)["outcome"] == "stopped"


@pytest.mark.parametrize(("refusal", "outcome"), [(False, "stopped"), (True, "refused")])
def test_a_roll_under_way_that_a_run_does_not_take_further(refusal: bool, outcome: str) -> None:
    """At the end of the window the roll stops. A closed gate refuses the run even then."""
    world = two_nodes()
    for step in make_plan(world.estate(), [SP2], {})["steps"][:9]:
        world.do(step)
    record = Record(BEGIN)
    record.plan_made(make_plan(world.estate(), [SP2], {}))
    record.task_failed("n1", "The maintenance window ended.", "Start again.", refusal=refusal)
    assert ended(record)["outcome"] == outcome


def test_while_it_runs_the_record_says_stopped() -> None:
    found = rolled(two_nodes(), steps=3).to_dict()
    assert found["outcome"] == "stopped"
    assert found["ended"] is None
    assert found["problems"][0]["what"] == "The run was interrupted before it was complete."
    failing = rolled(two_nodes(), steps=0)
    failing.task_failed("n1", "x")
    assert failing.to_dict()["outcome"] == "stopped"


def test_a_run_that_ends_early_says_which_step_is_missing() -> None:
    record = rolled(two_nodes(), steps=7)
    found = ended(record)
    assert "the first is start_cluster_service N2 on n2." in found["problems"][0]["what"]
    assert found["next_step"].endswith("rerun the same command.")


def test_the_same_plan_reported_twice_is_one_plan() -> None:
    record = rolled(two_nodes())
    record.plan_made(make_plan(two_nodes().estate(), [SP2], {}))
    assert ended(record)["outcome"] == "done"


def test_a_step_that_failed_is_not_taken() -> None:
    record = rolled(two_nodes(), steps=-1)
    last = record.plan["steps"][-1]
    record.step_done(last["host"], result_of(last, 50, msg="denied"), BEGIN, status="ignored")
    found = ended(record)
    assert found["outcome"] == "stopped"
    assert found["steps"][-1]["msg"] == "denied"


def test_problems_are_reported_once() -> None:
    record = rolled(two_nodes(), steps=0)
    record.task_failed("n1", "It broke.")
    record.task_failed("n1", "The update of n1 failed: It broke.")
    record.task_failed("n2", "", problems=[{"host": "x", "what": "y", "remedy": "z"}])
    problems = record.to_dict()["problems"]
    assert [(problem["host"], problem["what"]) for problem in problems] == [("n1", "It broke."), ("x", "y")]


def test_the_record_names_the_rule_that_holds_a_server() -> None:
    problem = {"host": "DAG1", "what": "EX3 is out of service.", "remedy": "Start it.", "rule": "one-away"}
    record = rolled(two_nodes(), steps=0)
    record.task_failed("ex1", "No plan can be made.", problems=[problem])
    record.task_failed("ex2", "EX2 must not leave DAG1 now.", rule="quorum")
    found = ended(record)
    assert [each["rule"] for each in found["problems"]] == ["one-away", "quorum"]
    told = summary(found, "record.json")
    meaning = "(The rule: a server's partners must be in service.)"
    assert "  - DAG1: EX3 is out of service." in told
    assert "<code>quorum</code>" in render(found)
    lines = failure_lines("DAG1", "Make the plan", {"msg": "No plan can be made.", "problems": [problem]})
    assert "  - EX3 is out of service." in lines
    assert f"  one-away: Stay. {meaning}" in failure_lines("ex2", "Leave", {"msg": "Stay.", "rule": "one-away"})
    assert "quorum: EX2" in " ".join(failure_lines("ex2", "Leave", {"msg": "EX2 must stay.", "rule": "quorum"}))


def test_a_shared_remedy_is_printed_once_below_its_problems() -> None:
    problems = [{"host": f"ex{number}", "what": "It is silent.", "remedy": "Look."} for number in (1, 2)]
    said = {
        "msg": "No plan: 3 problems. The first: ex1: It is silent.",
        "heading": "No plan: 3 problems.",
        "problems": [*problems, {"what": "No disk."}],
    }
    assert failure_lines("", "Make the plan", said) == [
        "FAILED: Make the plan",
        "  No plan: 3 problems.",
        "  - ex1: It is silent.",
        "  - ex2: It is silent.",
        "    What to do: Look.",
        "  - No disk.",
    ]


def test_forgotten_problems() -> None:
    record = rolled(two_nodes())
    record.forget(record.task_failed("n1", "It broke."))
    assert ended(record)["outcome"] == "done"


def test_check_mode_predicts_and_changes_nothing() -> None:
    found = ended(rolled(two_nodes(), check_mode=True))
    host = found["hosts"]["n1"]
    assert host["before"]["service_pack"] == 1
    assert host["after"]["service_pack"] == 1
    assert host["predicted"]["service_pack"] == 2
    assert found["virtual_servers"] == {"mail/EVS1": {"outages": [], "moves": 0}}
    assert [step["step"] for step in found["steps"] if step.get("unpredictable")] == ["restart_host", "restart_host"]


def test_only_known_keys_get_into_the_record() -> None:
    record = rolled(two_nodes(), steps=0)
    step = {**record.plan["steps"][0], "note": "hunter2"}
    record.step_done("n1", {**result_of(step, 1), "password": "hunter2", "invocation": {"x": "hunter2"}}, BEGIN)
    record.task_failed("n1", 'The command schtasks /create /rp "hunter2" ended with 1; password: hunter2')
    record.follow_up_tasks_reported(["Change the password=hunter2"])
    assert "hunter2" not in json.dumps(record.to_dict())


def test_scrub() -> None:
    assert scrub({"account_password": "x", "n": 1, "ok": True}) == {"account_password": "********", "n": 1, "ok": True}
    assert scrub("net use /user:a pwd=b c") == "net use /user:a pwd=******** c"
    assert scrub("The password of the account has expired.") == "The password of the account has expired."


def test_times() -> None:
    assert timestamp_or_default(0, "") == "1970-01-01T00:00:00.000Z"
    assert timestamp_or_default("2026-11-22T22:00:00+01:00", "") == BEGIN
    assert [timestamp_or_default(value, "d") for value in (None, "soon", True, 1e300)] == ["d"] * 4
    assert [format_duration(value) for value in (0.4, 59, 60, 90, 3600, 7500)] == [
        "0 s",
        "59 s",
        "1 min",
        "1 min 30 s",
        "1 h 00 min",
        "2 h 05 min",
    ]


class Outline(HTMLParser):
    """Parser that collects the links of a page, and checks that its tags are closed in order."""

    VOID = ("meta", "line", "br")

    def __init__(self) -> None:
        super().__init__()
        self.open: list[str] = []
        self.links: list[str] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag not in self.VOID:
            self.open.append(tag)
        self.links += [str(value) for key, value in attrs if key in ("src", "href", "xlink:href")]

    def handle_startendtag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        pass

    def handle_endtag(self, tag: str) -> None:
        assert self.open.pop() == tag


def page_of(record: dict[str, Any]) -> str:
    page = render(record)
    outline = Outline()
    outline.feed(page)
    assert outline.open == []
    assert outline.links == []
    assert "<script" not in page
    assert "url(" not in page
    drawn = re.search(r"<svg.*?</svg>", page, re.DOTALL)
    if drawn:
        ElementTree.fromstring(drawn.group().replace("&ndash;", "-"))
    return page


def test_page_of_a_complete_roll() -> None:
    found = ended(rolled(two_nodes()))
    page = page_of(found)
    for text in ("Exchange Server 2003 Service Pack 2", ">done<", "Update of n2", "mail/EVS1", found["digest"], "<svg"):
        assert text in page
    assert page.count('class="k-outage') == 3, "two bars and the legend"


def test_page_names_only_the_packages_that_servers_get() -> None:
    for more in ({}, {"steps": 4}, {"steps": 0, "check_mode": True}):
        found = ended(rolled(two_nodes(), **more))
        page = page_of({**found, "update": [found["update"], "another-package"]})
        assert f'<dd class="mono">{found["update"]}</dd>' in page
        assert "another-package" not in page


def test_page_tells_the_change_of_a_group_in_short() -> None:
    record = rolled(two_nodes(), steps=0)
    step = next(step for step in record.plan["steps"] if step["step"] == "take_offline")
    more = {
        "before": {"state": "online", "resources": {"a": "online"}},
        "after": {"state": "partially_online", "resources": {"a": "offline"}},
    }
    record.step_done("n2", {**result_of(step, 5), **more}, BEGIN)
    services = {"SNMP": "running", "TrendServer": "running"}
    step = {"step": "stop_services", "index": 3, "host": "n1", "object": "n1", "phase": "update", "cluster": "mail"}
    more = {"before": {"services": services}, "after": {"services": dict.fromkeys(services, "stopped")}}
    record.step_done("n1", {"step": step, "changed": True, **more}, BEGIN)
    step |= {"step": "note_backup_due", "index": 4}
    more = {"before": {"backup_due": None}, "after": {"backup_due": "exchange2003-sp2"}}
    record.step_done("n1", {"step": step, "changed": True, **more}, BEGIN)
    page = page_of(ended(record))
    for words in ("online → partially online", "running → stopped", "saved"):
        assert f'<td class="change">{words}</td>' in page


@pytest.mark.parametrize("check_mode", [True, False])
def test_page_without_outages_or_steps(check_mode: bool) -> None:
    record = rolled(two_nodes(), steps=0, check_mode=check_mode)
    assert "<svg" not in page_of(ended(record))
    assert "No plan was made" in page_of(ended(Record(BEGIN)))


def test_a_record_without_a_plan_names_the_updates() -> None:
    record = Record(BEGIN)
    record.updates_specified(["exchange2003-sp1", "exchange2003-sp2"])
    record.task_failed("n1", "It broke.")
    found = ended(record)
    assert found["update"] == ["exchange2003-sp1", "exchange2003-sp2"]
    assert found["title"] is None
    assert "exchange2003-sp1, exchange2003-sp2: refused" in "\n".join(summary(found, "x"))
    assert "<h1>exchange2003-sp1, exchange2003-sp2</h1>" in page_of(found)
    record.updates_specified(["exchange2003-sp2"], "Exchange Server 2003 Service Pack 2")
    record.updates_specified(["exchange2003-sp2"])
    assert "<h1>Exchange Server 2003 Service Pack 2</h1>" in page_of(ended(record))


def test_page_escapes_what_others_wrote() -> None:
    record = rolled(two_nodes(), steps=2)
    record.task_failed("n1", "<script>alert(1)</script>", "<b>")
    page = page_of(ended(record))
    assert "&lt;script&gt;" in page


@pytest.mark.ci
def test_page_of_many_servers_with_long_names() -> None:
    world = World()
    world.cluster(
        "verwaltung",
        ["a-node-with-a-very-long-name-1", "a-node-with-a-very-long-name-2"],
        "a-node-with-a-very-long-name-1",
    )
    world.evs("verwaltung", "Büro & Außendienst (Köln), Postfächer der Leitung", "a-node-with-a-very-long-name-1")
    for number in range(48):
        world.server(f"mbx{number:02d}.a-long-domain.contoso.example")
    page = page_of(ended(rolled(world)))
    labels = re.findall(r'<text x="6"[^>]*>([^<]*)<title>', page)
    assert len(labels) == 51
    assert len(set(labels)) == 51
    assert all(len(label.replace("&amp;", "&")) <= 27 for label in labels)
    for x, width in re.findall(r'<rect class="k-[^"]*" x="([\d.]+)" y="[\d.]+" width="([\d.]+)"', page):
        assert 190 <= float(x) <= 1000 - float(width)


def test_the_version_at_the_end_is_said_as_the_article_says_it() -> None:
    """After the installation the version is unknown until the server is read again. The old one must not be shown."""
    record = Record(BEGIN)
    levels = [
        (1, 7226, "Version 6.5 (build 7226.6: Service Pack 1)"),
        (2, 7638, "Version 6.5 (build 7638.2: Service Pack 2)"),
    ]
    seen = [
        {"product": "2003", "service_pack": sp, "build": build, "version_shown": text} for sp, build, text in levels
    ]
    record.host_seen("mbx1", seen[0])
    level = {"service_pack": 2, "build": 7638}
    step = {"index": 0, "step": "install_update", "object": "exchange2003-sp2", "phase": "update"}
    record.step_done("mbx1", {"step": step, "changed": True, "after": level}, BEGIN)
    assert record.to_dict()["hosts"]["mbx1"]["after"]["version_shown"] is None
    assert "Service Pack 2 (7638)" in render(record.to_dict())
    record.host_seen("mbx1", seen[1])
    assert levels[1][2] in render(record.to_dict())
    assert f"  {levels[1][2]}: mbx1" in summary(record.to_dict(), "x")


def test_the_summary_names_virtual_server_versions_and_failbacks() -> None:
    """It is the version in the directory, which KB 328839 says to check for each virtual server."""
    record = rolled(two_nodes(), steps=0)
    shown = "Version 6.5 (build 7638.2: Service Pack 2)"
    for step in record.plan["steps"]:
        more = {"version_shown": shown} if step["step"] == "upgrade_virtual_server" else {}
        record.step_done("n1", result_of(step, step["index"], **more), BEGIN)
    record.host_seen("n1", {"product": "2003", "service_pack": 2, "version_shown": shown})
    found = ended(record)
    assert found["virtual_servers"]["mail/EVS1"]["version_shown"] == shown
    lines = summary(found, "x")
    assert f"  {shown}: n1; virtual server mail/EVS1" in lines
    assert [line for line in lines if " is on " in line] == [
        "  mail/Cluster Group is on N1. It was there before the update.",
        "  mail/EVS1 is on N1. That is one of its preferred owners.",
    ]
    page = render(found)
    assert f'Service Pack 1 (7226)</td><td data-head="After"><b>{shown}</b></td>' in page
    assert "..</li>" not in page
    assert "one of its preferred owners" in page


@pytest.mark.parametrize(
    ("owner", "line"),
    [
        ("N1", "  mail/EVS1 is on N1. That is one of its preferred owners."),
        ("N2", "  mail/EVS1 is on N2. It has left N1 since the run moved it there."),
    ],
)
def test_the_summary_names_the_node_of_the_last_check(owner: str, line: str) -> None:
    world = two_nodes()
    record = rolled(world)
    cluster = world.estate()["hosts"]["n1"]["cluster"]
    cluster["groups"]["EVS1"]["owner"] = owner

    record.server_checked("n1", {"cluster": cluster})

    assert [text for text in summary(ended(record), "x") if "EVS1 is on" in text] == [line]


def test_the_version_of_a_virtual_server_that_an_earlier_run_has_upgraded() -> None:
    record = rolled(two_nodes(), steps=0)
    groups = {"EVS1": {"virtual_server": True, "network_name": "Mail1"}, "Cluster Group": {"network_name": "C"}}
    record.cluster_seen({"name": "mail", "groups": groups})
    assert "version_shown" not in record.to_dict()["virtual_servers"]["mail/EVS1"]
    record.directory_seen(
        read_as(
            dict[str, DirectoryServer],
            {"MAIL1": {"serial_number": "Version 6.5 (Build 7638.2: Service Pack 2)"}, "X": None},
            "servers",
        )
    )
    shown = "Version 6.5 (build 7638.2: Service Pack 2)"
    assert f"  {shown}: virtual server mail/EVS1" in summary(ended(record), "x")


def test_summary_on_the_terminal() -> None:
    record = rolled(two_nodes())
    record.task_failed("n1", "It broke.", "Mend it.")
    text = "\n".join(summary(ended(record), "/x/record.html"))
    for words in (
        "stopped",
        "mail/EVS1: offline",
        "in the failover test",
        "n1: It broke.",
        "Mend it.",
        "backup",
        "/x/record.html",
    ):
        assert words in text
    planned = "\n".join(summary(ended(rolled(two_nodes(), check_mode=True)), "x"))
    assert "would be offline 2 times" in planned


def test_mail_is_due_for_a_server_whose_update_an_earlier_run_has_installed() -> None:
    steps = [{"host": "s2", "cluster": None, "status": "ok", "step": name} for name in ("verify_host", END_MAINTENANCE)]
    assert "not tested: s2." in missing_mail_tests(steps, {})[0]["text"]
    assert missing_mail_tests(steps[1:], {}) == []
