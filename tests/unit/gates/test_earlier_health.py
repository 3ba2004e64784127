# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight check earlier_health holds the update that has damaged a server, and nothing else."""

from collections.abc import Sequence
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import load as catalogue
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.health import unknown_health
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.earlier_health import (
    changes_for_work_on_server,
    earlier_health,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.readiness.answer import Findings, assess
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.kinds import kind_of
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import (
    estate,
    exchange,
    judged,
    row,
    single,
    view_of,
)

KNOWN = catalogue.load([])
PACKAGE = {"path": r"\\dc1\updates\SU.msp", "file": "SU.msp", "sha256": "0" * 64, "size": 1000, "verify": "sha256"}
OCTOBER = "exchange-2026-10-su"
DECEMBER = "exchange-2026-12-su"
OLD = "15.2.2562.17"
UPDATED = "15.2.2562.56"
BROKEN = {
    **unknown_health("ex1", ""),
    "build": UPDATED,
    "updates": ["exchangese-rtm-kb5128895"],
    "problem": "clients cannot reach Outlook on the web",
}


def server(name: str, build: str, product: str = "se", **more: Any) -> dict[str, Any]:
    installed = exchange(name, product=product, build=build, service_pack=0, os={"name": "server2022"})
    return {**estate()["hosts"]["mbx1"], "exchange": installed, "installations": {}, "packages": {}, **more}


def given(health: Any = None, release: str = OCTOBER, **hosts: Any) -> dict[str, Any]:
    """Return an estate in which the update has damaged ex1, and ex2 waits for it. A host that is None is excluded."""
    hosts = {"ex1": server("ex1", UPDATED), "ex2": server("ex2", OLD), **hosts}
    keys = [key for key, entry in KNOWN.items() if kind_of(entry).is_security_update and entry["release"] == release]
    return {
        **estate(),
        "hosts": {name: facts for name, facts in hosts.items() if facts},
        "updates": [{**KNOWN[key], "id": key, "package": PACKAGE} for key in keys],
        "failed_health": {"ex1": {**BROKEN, **(health or {})}},
    }


def check(*arguments: Any, **options: Any) -> dict[str, Any]:
    return row(judged(given(*arguments, **options)), "earlier_health", "ex1")


@pytest.mark.parametrize(
    "options",
    [{}, {"ex1": None}, {"ex2": server("ex2", "15.2.1748.10", "2019")}, {"health": {"updates": []}}],
    ids=["rerun", "excluded-by-limit", "package-of-another-cu", "state-file-of-1.4.0"],
)
def test_the_same_update_begins_on_no_further_server(options: dict[str, Any]) -> None:
    found = check(**options)
    assert found["result"] == "failed"
    assert found["observed"].endswith("The same update is not begun on ex2")


@pytest.mark.parametrize(("unfinished", "beginning"), [(True, "it "), (False, "since its update, it ")])
def test_an_unfinished_installation_holds_the_others_and_is_not_called_an_update(
    unfinished: bool, beginning: str
) -> None:
    found = check({"problem": "it is stopped", "unfinished": unfinished}, ex1=None)
    assert found["result"] == "failed"
    assert found["observed"].startswith(beginning)


@pytest.mark.parametrize("hosts", [{}, {"ex1": None}], ids=["in-the-run", "excluded-by-limit"])
def test_a_new_package_ends_it(hosts: dict[str, Any]) -> None:
    assert "earlier_health" not in {each["id"] for each in judged(given(None, DECEMBER, **hosts))["gates"]}


@pytest.mark.parametrize(
    ("health", "result"), [({"problem": ""}, "passed"), ({"problem": "", "unknown": "no answer"}, "warning")]
)
def test_only_proof_holds_a_server(health: dict[str, str], result: str) -> None:
    found = check(health)
    assert found["result"] == result
    assert "holds_unless_healthy" not in found


@pytest.mark.parametrize(
    ("options", "waiting"),
    [({"health": {"may_recover": True}}, ["ex2"]), ({"ex2": None}, []), ({"health": {"updates": ["other"]}}, [])],
    ids=["repair-first", "nobody-waits", "another-update"],
)
def test_a_run_that_may_start_is_still_not_ready(options: dict[str, Any], waiting: list[str]) -> None:
    found: Any = check(**options)
    assert found["result"] == "warning"
    assert found["holds_unless_healthy"] == waiting
    readiness, _problems = assess(Findings(view_of(**given(**options)), [found]))
    assert readiness["fix"] == ["the check earlier_health fails on ex1"]


def test_a_begun_installation_is_finished_and_a_server_that_is_only_drained_returns() -> None:
    out = {"maintenance": {"offline": True}}
    running = {"exchangese-rtm-kb5128895": {"phase": "running", "exit_code": None}}
    found = check(ex2=server("ex2", OLD, **out, installations=running), ex3=server("ex3", OLD, **out))
    assert found["result"] == "warning"
    assert found["holds"] == ["ex3"]
    assert found["puts_back"] == ["ex3"]


def test_a_setup_that_has_broken_off_does_not_wait() -> None:
    broken_off = server("ex3", OLD, maintenance={"offline": True})
    broken_off["exchange"]["unfinished_setup"] = "upgrade"
    found = check(ex3=broken_off)
    assert found["holds"] == ["ex2"]
    assert found["puts_back"] == []


def test_a_failed_mail_test_only_warns_until_apply_repeats_it() -> None:
    health = {"problem": "", "failed_mail": ["ex1"]}
    found: Any = check(health)
    assert found["result"] == "warning"
    assert found["holds_unless_healthy"] == ["ex2"]
    readiness, _problems = assess(Findings(view_of(**given(health)), [found]))
    assert readiness["fix"] == []


@pytest.mark.parametrize(("hosts", "tested_by"), [({}, None), ({"ex1": None}, "ex2")], ids=["in-the-run", "excluded"])
def test_a_waiting_server_repeats_the_mail_test_of_an_excluded_one(hosts: Any, tested_by: str | None) -> None:
    assert check({"problem": "", "failed_mail": ["ex1"]}, **hosts).get("tested_by") == tested_by


def waiting_with_2003(servers: dict[str, Any]) -> list[str]:
    """Return the servers that wait for an excluded one, which the service pack has damaged."""
    health = {**BROKEN, "build": "", "updates": [update["id"] for update in servers["updates"]]}
    (finding,) = earlier_health(view_of(**servers, failed_health={"ex1": health}))
    return sorted(finding.members)


def test_older_versions_wait_too_unless_their_users_wait_for_the_update() -> None:
    servers = estate()
    assert waiting_with_2003(servers) == sorted(servers["hosts"])
    servers["hosts"]["mbx1"]["rotation"] = {"set": "web", "method": "nlb", "state": "out", "held": True}
    nodes = [name for name, facts in servers["hosts"].items() if facts.get("cluster")]
    for name in nodes:
        servers["hosts"][name]["cluster"]["groups"]["EVS1"]["state"] = "offline"
    assert nodes
    assert {"mbx1", *nodes}.isdisjoint(waiting_with_2003(servers))


IN_POOL = {"rotation": {"set": "web", "method": "nlb", "state": "in", "held": False}}
DRAINED = {"rotation": {**IN_POOL["rotation"], "state": "out", "held": True}}
BY_HOOK = {"rotation": {"set": "web", "method": "hook", "state": "out"}}
KILLED_SETUP = {"installations": {"exchange2003-sp2": {"phase": "interrupted"}}}
FAILED_SETUP = {"installations": {"exchange2003-sp2": {"phase": "finished", "exit_code": 1603, "reported": True}}}
HAS_SP2 = {"exchange": exchange("fe2", service_pack=2, build=7638)}
DEAD_RUN = {"at_work": {"over": True, "out": "", "words": "A run has ended"}}
#: The facts of two front-ends, and what happens to the first one.
POOLS = {
    "untouched": (IN_POOL, IN_POOL, "waits"),
    "drained": (DRAINED, IN_POOL, "joins"),
    "taken-out-by-an-administrator": ({"rotation": {**DRAINED["rotation"], "held": False}}, IN_POOL, "waits"),
    "drained-by-the-hook-of-a-run": (BY_HOOK | DEAD_RUN, IN_POOL, "joins"),
    "out-by-hook-without-a-run": (BY_HOOK, IN_POOL, "waits"),
    "pool-serves-another-level": (DRAINED, IN_POOL | HAS_SP2, "stays out"),
    "pool-is-drained-and-half-updated": (DRAINED, DRAINED | HAS_SP2, "finished"),
    "killed-setup": (DRAINED | KILLED_SETUP, IN_POOL | HAS_SP2, "finished"),
    "failed-setup": (DRAINED | FAILED_SETUP, IN_POOL | HAS_SP2, "finished"),
    "failed-setup-and-in-service": (IN_POOL | FAILED_SETUP, IN_POOL, "waits"),
    "setup-of-an-operator-runs": ({**DRAINED, "facts": {"processes": ["UPDATE.EXE"]}}, IN_POOL, "waits"),
}


def hold_with_2003(servers: dict[str, Any]) -> tuple[Sequence[str], Any]:
    """Return who waits for an excluded server, and the changes to the failed row."""
    view = view_of(**servers, failed_health={"ex1": {**BROKEN, "build": "", "updates": ["exchange2003-sp2"]}})
    (finding,) = earlier_health(view)
    return finding.members, changes_for_work_on_server(view, finding)


@pytest.mark.parametrize(("first", "second", "fate"), POOLS.values(), ids=POOLS)
def test_a_hold_keeps_no_front_end_out_that_can_serve(first: Any, second: Any, fate: str) -> None:
    servers = estate()
    servers["hosts"] |= {"fe1": single("fe1") | first, "fe2": single("fe2") | second}
    waiting, changes = hold_with_2003(servers)
    assert ("fe1" in waiting, "fe1" in changes.get("holds_in_pool", ())) == (fate != "finished",) * 2
    assert (changes.get("result") == "warning") is (fate == "finished")
    assert ("fe1" in changes.get("returns", ())) is (fate in ("joins", "stays out"))
    assert ("fe1" in changes.get("joins_pool", ())) is (fate == "joins")


@pytest.mark.parametrize(
    ("job", "expected"),
    [({}, {"returns": ["n2"], "joins_pool": []}), (KILLED_SETUP, {"result": "warning", "holds": ["mbx1", "n1"]})],
    ids=["before-its-setup", "during-its-setup"],
)
def test_a_stopped_node_rejoins_or_is_finished_alone(job: Any, expected: Any) -> None:
    servers = estate()
    for name in ("n1", "n2"):
        servers["hosts"][name]["note"] = {"cluster": "mail", "owners": {"EVS1": "N1"}, "possible_owners": {}}
    servers["hosts"]["n2"] |= job
    servers["hosts"]["n2"]["exchange"]["services"] = {"ClusSvc": {"state": "stopped", "start_type": "auto"}}
    assert hold_with_2003(servers)[1] == expected


@pytest.mark.parametrize(
    ("job", "state", "start_type", "is_finished"),
    [
        (FAILED_SETUP, "stopped", "auto", True),
        (FAILED_SETUP, "stopped", "disabled", True),
        (FAILED_SETUP, "running", "auto", False),
        ({}, "stopped", "auto", False),
    ],
    ids=["stopped-by-setup", "disabled-by-setup", "serves-again", "stopped-by-somebody-else"],
)
def test_a_back_end_without_mail_since_its_setup_is_finished(job, state, start_type, is_finished) -> None:
    servers = estate()
    servers["hosts"]["mbx1"] |= {**job, "front_end": False}
    servers["hosts"]["mbx1"]["exchange"]["services"] = {"MSExchangeIS": {"state": state, "start_type": start_type}}
    waiting, changes = hold_with_2003(servers)
    assert ("mbx1" not in waiting) is is_finished
    assert changes == ({"result": "warning", "holds": ["n1", "n2"]} if is_finished else {})


@pytest.mark.parametrize(
    "health",
    [{"unchecked": ["verify_host"]}, {"failed_mail": ["ex1"], "updates": [], "build": ""}],
    ids=["due", "mail-test-of-1.10.0-without-updates"],
)
def test_the_others_wait_for_a_check_that_only_apply_can_make(health: dict[str, Any]) -> None:
    found = check({"problem": "", **health})
    assert found["result"] == "warning"
    assert found["holds_unless_healthy"] == ["ex2"]


def test_a_repairing_update_waits_for_no_such_check() -> None:
    checks = judged(given({"problem": "", "unchecked": ["verify_host"]}, DECEMBER))["gates"]
    assert "earlier_health" not in {each["id"] for each in checks}


SP2 = "exchange2003-sp2"
HOTFIX = "exchange2003-kb912442"
WINDOWS = "windows2003-kb831464"
#: The updates that were begun on an excluded server with SP2, its hotfixes, and whether its mail test is due.
BEGUN = {
    "installed": ([SP2], [], True),
    "one of two is missing": ([SP2, HOTFIX], [], False),
    "only that of Windows is missing": ([SP2, WINDOWS], [], True),
    "Windows has it": ([WINDOWS], ["KB831464"], True),
    "Windows lacks it": ([WINDOWS], ["KB800000"], False),
    "Windows may have declined it": ([WINDOWS], ["KB900000"], True),
    "Windows Update may have installed others": ([WINDOWS, "windows-updates"], [], True),
    "not of this run": (["other"], [], True),
}


def findings_on_excluded(updates: list[str], hotfixes: list[str], **keys: Any) -> list[str]:
    shown = exchange("ex1", service_pack=2, hotfixes=hotfixes)
    health = {**unknown_health("ex1", ""), "updates": updates, "unverified": shown, **keys}
    of_run = [KNOWN[key] for key in (SP2, HOTFIX, WINDOWS, "windows-updates")]
    view = view_of(hosts={}, controllers={}, directory=None, updates=of_run, now=0, failed_health={"ex1": health})
    return [finding.result for finding in earlier_health(view)]


@pytest.mark.parametrize(("updates", "hotfixes", "is_due"), BEGUN.values(), ids=BEGUN)
def test_no_check_is_due_on_a_server_that_provably_lacks_its_update(updates, hotfixes, is_due) -> None:
    assert findings_on_excluded(updates, hotfixes, failed_mail=["ex1"]) == (["failed"] if is_due else [])


@pytest.mark.parametrize("update", [HOTFIX, "windows-updates"])
def test_custom_tasks_without_a_result_only_warn_there(update: str) -> None:
    assert findings_on_excluded([update], [], warning="no result") == ["warning"]


def decided(servers: dict[str, Any]) -> tuple[list[str], Any]:
    """Return who waits for ex1, and the changes to its failed row."""
    view = view_of(**servers)
    (finding,) = earlier_health(view)
    return list(finding.members), changes_for_work_on_server(view, finding)


RUNNING = {"exchangese-rtm-kb5128895": {"phase": "running", "exit_code": None}}
MAY_RECOVER = {"may_recover": True}
STOPPED_AGENT = {"note": {"SNMP": {"state": "running", "start_type": "auto"}}}
STARTS = {"result": "warning", "holds_unless_healthy": []}
#: Changes to the health of ex1 and to the servers, who waits, and the changes. Without any, the run is refused.
SINCE_2013 = {
    "it may recover": (MAY_RECOVER, {}, ["ex2"], {**STARTS, "holds_unless_healthy": ["ex2"]}),
    "but is excluded": (MAY_RECOVER, {"ex1": None}, ["ex2"], {}),
    "its installer runs": (
        {},
        {"ex1": server("ex1", UPDATED, installations=RUNNING)},
        ["ex2"],
        {"result": "warning", "holds": ["ex2"]},
    ),
    "and nobody waits": ({}, {"ex1": server("ex1", UPDATED, installations=RUNNING), "ex2": None}, [], STARTS),
    "the other has begun": ({}, {"ex2": server("ex2", OLD, installations=RUNNING)}, [], STARTS),
    "the other is in a pool": ({}, {"ex2": server("ex2", OLD, **IN_POOL)}, ["ex2"], {}),
    "the other is drained": ({}, {"ex2": server("ex2", OLD, **DRAINED)}, ["ex2"], {}),
    "its agent is stopped": ({}, {"ex2": server("ex2", OLD, interfering=STOPPED_AGENT)}, ["ex2"], {}),
    "a third is in maintenance mode": ({}, {"ex3": server("ex3", UPDATED, maintenance={"offline": True})}, ["ex2"], {}),
    "no keys, and another CU": ({"updates": [], "build": "15.2.221.12"}, {"ex1": None}, [], STARTS),
    "nobody to test its mail": (
        {"problem": "", "failed_mail": ["ex1"]},
        {"ex1": None, "ex2": None},
        [],
        {**STARTS, "unproven": True},
    ),
}


@pytest.mark.parametrize(("health", "hosts", "waiting", "changes"), SINCE_2013.values(), ids=SINCE_2013)
def test_whether_a_run_starts_beside_the_unhealthy_server(health, hosts, waiting, changes) -> None:
    assert decided(given(health, **hosts)) == (waiting, changes)


def test_a_restart_is_neither_a_cure_nor_a_suspect() -> None:
    servers = given({"updates": ["pending-restart"]}, ex2=server("ex2", UPDATED))
    servers["updates"].append(KNOWN["pending-restart"])
    for facts in servers["hosts"].values():
        facts["exchange"]["pending_restart"] = True
        facts["windows_restart"] = True
    assert list(view_of(**servers).hosts_to_update) == ["ex1", "ex2"]
    assert decided(servers) == ([], STARTS)


def test_an_offline_cluster_exempts_only_its_own_nodes() -> None:
    servers = estate()
    servers["hosts"]["n1"]["cluster"]["groups"]["EVS1"]["state"] = "offline"
    assert waiting_with_2003(servers) == ["mbx1"]


@pytest.mark.parametrize(
    "left",
    [{"interfering": STOPPED_AGENT}, {"installations": {SP2: {"phase": "armed"}}}],
    ids=["agent", "job"],
)
def test_a_held_server_returns_from_its_preparations(left: dict[str, Any]) -> None:
    servers = estate()
    servers["hosts"]["mbx1"] |= left
    assert hold_with_2003(servers)[1]["returns"] == ["mbx1"]


THIRD_MEMBERS = {
    "of another pool": ({"rotation": {**IN_POOL["rotation"], "set": "other"}, **HAS_SP2}, True),
    "taken out by an administrator": ({"rotation": {**DRAINED["rotation"], "held": False}, **HAS_SP2}, True),
    "updated, and about to join": (DRAINED | HAS_SP2, False),
    "about to be finished": (DRAINED | KILLED_SETUP, False),
}


@pytest.mark.parametrize(("third", "joins"), THIRD_MEMBERS.values(), ids=THIRD_MEMBERS)
def test_a_held_front_end_joins_no_pool_that_will_serve_another_version(third: Any, joins: bool) -> None:
    servers = estate()
    servers["hosts"] = {"fe1": single("fe1") | DRAINED, "fe2": single("fe2") | IN_POOL, "fe3": single("fe3") | third}
    _waiting, changes = hold_with_2003(servers)
    assert changes["joins_pool"] == (["fe1"] if joins else [])
    assert changes.get("observed", "").endswith("another version: fe1") is not joins
