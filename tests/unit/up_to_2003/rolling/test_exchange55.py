# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers with Exchange 5.5: exact plans for the lab's estates, and plans from every moment of a run."""

import copy
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.follow_up import backups_due
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.documents import render_plan_files
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.runbook import runbook
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.schedule import make_schedule
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.rollback import describe_rollback
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.data_format import turn_steps
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import NoPlan
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.follow_up_tasks import describe_task
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_exchange55 import (
    FIX,
    SERVICES,
    SP3,
    SP4,
    World55,
    cluster55,
    from_lab,
    plan_of,
    refused,
)

AFTER_PACK = ["stop_exchange", "install_update", "start_exchange", "verify_host", "optimize"]


def words(steps: list[dict[str, Any]]) -> list[str]:
    return [step["step"] for step in steps]


def objects(steps: list[dict[str, Any]], word: str) -> list[str]:
    return [step["object"] for step in steps if step["step"] == word]


def one_server(updates: list[dict[str, Any]] | None = None, service_pack: int = 3, *, addons: bool = True) -> World55:
    world = World55(updates)
    world.directory = None
    world.server55("mbx1", service_pack, addons=addons)
    return world


# Plans for the lab's estates


def test_the_servers_of_the_lab() -> None:
    plan = plan_of(from_lab("exchange55_single"), canary=False)
    assert plan["waves"] == [["mbx1", "mbx2"]]
    assert words(plan["prepare"]["mbx1"]) == words(plan["prepare"]["mbx2"]) == ["stage_package", "save_tuning"]
    turn = plan["turns"]["mbx1"]
    assert turn["role"] == "exchange55_server"
    assert turn["install"] is True
    assert turn["virtual_servers"] == []
    assert words(turn["steps"]) == ["stop_services", *AFTER_PACK, "update_addon", "update_addon"]
    assert words(turn["after"]) == ["start_services", "note_backup_due"]
    assert words(plan["turns"]["mbx2"]["steps"]) == AFTER_PACK
    assert words(plan["turns"]["mbx2"]["after"]) == ["note_backup_due"]

    stop, start = (
        next(step for step in turn["steps"] if step["step"] == f"{each}_exchange") for each in ("stop", "start")
    )
    services = [*SERVICES, "MSExchangeIMC", "MSExchangeKMS"]
    assert stop["before"] == {"services": dict.fromkeys(services, "running")} == start["after"]
    assert stop["after"] == stop["before"]
    assert stop["by_hand"] is True
    assert stop["changed"] is True
    assert start["before"] == {"services": dict.fromkeys(services, "stopped")}

    optimizer = next(step for step in turn["steps"] if step["step"] == "optimize")
    assert optimizer["object"] == "mbx1"
    assert optimizer["update"] == SP4["id"]
    assert optimizer["turn"] == "mbx1"
    assert optimizer["before"] == {"optimized": False}
    assert optimizer["after"] == {"optimized": True}

    first, second = [step for step in turn["steps"] if step["step"] == "update_addon"]
    assert first["object"] == "interorg_replication"
    assert first["by_hand"] is False
    assert first["update"] == SP4["id"]
    assert second["object"] == "mailbox_manager"
    assert second["by_hand"] is True
    assert second["before"] == {"due": True}

    tuning = plan["prepare"]["mbx1"][1]
    assert tuning["before"] == {"saved": False}
    assert tuning["after"] == {"saved": True}
    assert tuning["update"] == SP4["id"]
    assert plan["due"] == []
    assert plan["finish"] == {}
    assert all("restart_host" not in words(turn["steps"]) for turn in plan["turns"].values())


def test_small_business_server_needs_no_directory() -> None:
    plan = plan_of(from_lab("exchange55_sbs"))
    assert words(plan["turns"]["sbs1"]["steps"]) == AFTER_PACK
    assert not [notice for notice in plan["notices"] if "directory" in notice]
    assert plan["final"]["hosts"]["sbs1"] == {"product": "5.5", "service_pack": 4, "build": 2653, "hotfixes": []}


def test_a_mixed_organisation() -> None:
    """Front-ends are first, each host gets the updates for its product, and the directory shows no server with 5.5."""
    world = from_lab("mixed")
    plan = plan_of(world, canary=False)
    assert plan["front_waves"] == 1
    assert plan["waves"] == [["fe1", "fe2"], ["mbx1", "mbx2", "n2", "o1", "old1", "old2"], ["n1", "o2"]]
    installs = {host: objects(turn["steps"], "install_update") for host, turn in plan["turns"].items()}
    assert installs == {
        **{key: ["exchange55-sp4"] for key in ["old1", "old2", "o1", "o2"]},
        **{key: ["exchange2000-sp3"] for key in ["fe1", "mbx1"]},
        **{key: ["exchange2003-sp2"] for key in ["fe2", "mbx2", "n1", "n2"]},
    }
    assert {plan["turns"][host]["role"] for host in ("o1", "o2")} == {"exchange55_cluster"}
    for step in plan["steps"]:
        world.do(step)
    assert plan_of(world, canary=False)["changes"] is False
    assert world.outages == {where: outage["times"] for where, outage in plan["outages"].items()}


def test_a_host_without_an_update_of_its_version_is_refused() -> None:
    with pytest.raises(NoPlan) as caught:
        make_plan(from_lab("mixed").estate(), [SP4], {})
    refused = {problem["host"] for problem in caught.value.problems}
    assert refused == {"fe1", "mbx1", "fe2", "mbx2", "n1", "n2"}


# Chains


def test_a_hotfix_stops_and_starts_what_it_needs_itself() -> None:
    plan = plan_of(one_server([FIX], 4))
    assert words(plan["turns"]["mbx1"]["steps"]) == ["install_update", "verify_host"]
    assert words(plan["prepare"]["mbx1"]) == ["stage_package"]
    assert plan["turns"]["mbx1"]["after"] == []
    assert plan["notices"] == []
    assert plan["by_hand"] == {"setup": False, "upgrade": False, "updates": []}


def test_a_service_pack_and_a_hotfix_in_one_run() -> None:
    """Exchange is started again before the hotfix, and the optimizer runs after all updates."""
    world = one_server([SP3, SP4, FIX], 2, addons=False)
    plan = plan_of(world)
    steps = plan["turns"]["mbx1"]["steps"]
    assert words(steps) == [
        "stop_exchange",
        "install_update",
        "install_update",
        "start_exchange",
        "install_update",
        "verify_host",
        "optimize",
    ]
    assert objects(steps, "install_update") == [SP3["id"], SP4["id"], FIX["id"]]
    for step in plan["steps"]:
        world.do(step)
    assert plan_of(world)["changes"] is False


def test_no_stop_step_is_planned_if_no_service_runs() -> None:
    world = one_server(addons=False)
    world.hosts["mbx1"]["exchange55"]["running"] = {}
    assert words(plan_of(world)["turns"]["mbx1"]["steps"]) == ["install_update", "verify_host", "optimize"]


def test_add_ons_are_left_when_the_site_says_so() -> None:
    plan = plan_of(one_server(), addons="leave")
    assert objects(plan["steps"], "update_addon") == []
    assert list(map(describe_task, plan["due"])) == [
        "mbx1: the upgrade of the InterOrg Replication utility (5.5.2650.0) to Exchange 5.5 Service Pack 4 (the option "
        "addons is leave).",
        "mbx1: the upgrade of the Mailbox Manager (5.5.2650.0) to Exchange 5.5 Service Pack 4 (the option addons is "
        "leave).",
    ]


def test_add_ons_of_an_updated_server() -> None:
    """Add-ons are due only in a run with a service pack, whose package is staged for them."""
    world = one_server(service_pack=4)
    plan = plan_of(world)
    assert words(plan["prepare"]["mbx1"]) == ["stage_package"]
    assert words(turn_steps(plan["turns"]["mbx1"])) == ["update_addon", "update_addon"]
    assert plan["turns"]["mbx1"]["install"] is False
    for step in plan["steps"]:
        world.do(step)
    assert plan_of(world)["changes"] is False
    world = one_server([FIX], 4)
    world.hosts["mbx1"]["exchange"]["hotfixes"] = ["KB894689"]
    assert plan_of(world)["changes"] is False


@pytest.mark.parametrize(("commands", "by_hand"), [([], True), (["mailbox_manager"], False)])
def test_a_manual_add_on_setup_is_marked_in_the_plan(commands: list[str], by_hand: bool) -> None:
    plan = plan_of(one_server(), addon_commands=commands)
    step = next(step for step in plan["steps"] if step["object"] == "mailbox_manager")
    assert step["by_hand"] is by_hand
    text = "Run the setup of the Mailbox Manager on mbx1"
    assert (text in runbook(plan)) is by_hand
    persons = make_schedule(plan, {})["persons"]
    assert (step["index"] in [person["index"] for person in persons]) is by_hand


def test_a_node_of_a_cluster_gets_neither_optimizer_nor_add_ons() -> None:
    world = cluster55()
    for name in ("n1", "n2"):
        world.hosts[name]["exchange55"]["addons"] = {"mailbox_manager": {"version": None, "due": True}}
        world.hosts[name]["exchange55"].update(running={"MSExchangeSA": {}}, optimizer="due")
    plan = plan_of(world)
    assert not {"optimize", "update_addon", "save_tuning", "stop_exchange"} & set(words(plan["steps"]))
    assert [text.split(".")[0] for text in map(describe_task, plan["due"])] == [
        f"{host}: {what}"
        for host in ("n1", "n2")
        for what in (
            "the Performance Optimizer after Exchange 5",
            "the upgrade of the Mailbox Manager to Exchange 5",
        )
    ]
    assert all("registry checkpoints" in text and "Q278464" in text for text in map(describe_task, plan["due"]))
    # A hotfix requires neither.
    assert plan_of(cluster55([FIX], service_pack=4))["due"] == []


# Interrupted runs


def test_every_moment_of_a_server() -> None:
    """The result is the same, nothing is installed twice, and every service that ran before runs again."""
    first = plan_of(from_lab("exchange55_single"))
    for done in range(len(first["steps"]) + 1):
        world = from_lab("exchange55_single")
        ran = copy.deepcopy({name: set(entry["exchange55"]["running"]) for name, entry in world.hosts.items()})
        for step in first["steps"][:done]:
            world.do(step)
        again = plan_of(world)
        assert again["final"] == first["final"]
        assert again["scope_digest"] == first["scope_digest"]
        for step in again["steps"]:
            world.do(step)
        assert sorted(world.installed) == [("mbx1", SP4["id"]), ("mbx2", SP4["id"])]
        assert {name: set(entry["exchange55"]["running"]) for name, entry in world.hosts.items()} == ran
        assert not any(entry["exchange55"]["addons"].get(each, {}).get("due") for entry in world.hosts.values()
                       for each in entry["exchange55"]["addons"])  # fmt: skip
        assert plan_of(world)["changes"] is False


def until(word: str, world: World55) -> dict[str, Any]:
    """Carry out the plan of the world up to (not including) a step, and return the entry of mbx1."""
    for step in plan_of(world)["steps"]:
        if step["step"] == word:
            break
        world.do(step)
    entry: dict[str, Any] = world.hosts["mbx1"]
    return entry


def test_services_that_an_earlier_run_has_stopped() -> None:
    """Service pack and note exist, so only the services are started and the optimizer is run."""
    world = one_server(addons=False)
    until("start_exchange", world)
    plan = plan_of(world)
    turn = plan["turns"]["mbx1"]
    assert turn["install"] is False
    assert plan["resumes"] is True
    assert words(turn["steps"]) == ["start_exchange", "optimize"]
    assert words(turn["after"]) == ["note_backup_due"]
    assert plan["prepare"] == {}


def test_half_of_the_services_are_stopped() -> None:
    world = one_server(addons=False)
    state = until("stop_exchange", world)["exchange55"]
    state["note"] = {each: {"state": "running", "start_type": "auto"} for each in SERVICES}
    del state["running"]["MSExchangeMTA"]
    plan = plan_of(world)
    assert words(plan["turns"]["mbx1"]["steps"]) == AFTER_PACK
    stop, start = (objects_of(plan, f"{each}_exchange") for each in ("stop", "start"))
    assert sorted(stop) == ["MSExchangeDS", "MSExchangeIS", "MSExchangeSA"]
    assert sorted(start) == sorted(SERVICES)


def objects_of(plan: dict[str, Any], word: str) -> dict[str, str]:
    services: dict[str, str] = next(step for step in plan["steps"] if step["step"] == word)["after"]["services"]
    return services


@pytest.mark.parametrize("noted", [True, False])
def test_an_installer_that_runs_is_not_disturbed(noted: bool) -> None:
    """The setup stops and starts the services itself, so the run leaves them alone until the setup has ended."""
    world = one_server(addons=False)
    entry = until("stop_exchange", world)
    entry["installations"][SP4["id"]]["phase"] = "running"
    entry["exchange55"].update(optimizer="due")
    if noted:
        entry["exchange55"]["note"] = {each: {"state": "running", "start_type": "auto"} for each in SERVICES}
        entry["exchange55"]["running"] = {}
    start = ["start_exchange"] if noted else []
    assert words(plan_of(world)["turns"]["mbx1"]["steps"]) == ["install_update", *start, "verify_host", "optimize"]


def test_an_optimizer_that_was_begun() -> None:
    """The optimizer is finished first and restores the services. Its values must not be saved again now."""
    world = one_server(addons=False)
    entry = until("optimize", world)
    entry["exchange55"].update(
        optimizer="begun",
        tuning_saved=False,
        running={},
        note={each: {"state": "running", "start_type": "auto"} for each in SERVICES},
    )
    plan = plan_of(world)
    assert words(turn_steps(plan["turns"]["mbx1"])) == ["optimize", "note_backup_due"]
    assert plan["prepare"] == {}
    # The optimizer may still be running, so it comes before the installer of any update.
    world.updates = [FIX]
    assert words(plan_of(world)["turns"]["mbx1"]["steps"]) == ["optimize", "install_update", "verify_host"]


def test_an_optimizer_that_is_due_saves_first() -> None:
    world = one_server(service_pack=4, addons=False)
    world.hosts["mbx1"]["exchange55"]["optimizer"] = "due"
    plan = plan_of(world)
    assert words(plan["steps"]) == ["save_tuning", "optimize"]
    assert plan["turns"]["mbx1"]["steps"][0]["update"] == SP4["id"]
    world.hosts["mbx1"]["exchange55"]["tuning_saved"] = True
    assert words(plan_of(world)["steps"]) == ["optimize"]


# Refusals


def test_services_that_were_not_read() -> None:
    world = one_server()
    world.hosts["mbx1"]["exchange55"] = None
    assert "mbx1: The state of the Exchange 5.5 services on the host is unknown" in refused(world)


def test_an_invalid_state_file_is_refused() -> None:
    world = one_server()
    world.hosts["mbx1"]["exchange55"]["optimizer"] = "sleeping"
    assert "'sleeping'" in refused(world)


@pytest.mark.parametrize(
    "said", [{"front_end": True}, {"rotation": {"set": "web", "method": "nlb", "state": "in"}}]
)  # fmt: skip
def test_exchange_55_has_no_front_ends(said: dict[str, Any]) -> None:
    world = one_server()
    world.hosts["mbx1"].update(said)
    assert "which has no front-end servers" in refused(world)
    assert "mailops_exchange_load_balanced" in refused(world)


def test_front_ends_elsewhere_are_no_matter_of_exchange_55() -> None:
    estate = one_server().estate()
    estate["inventory"] = {
        "fe9": {"front_end": True, "limited_out": True},
        "x": {"front_end": None, "limited_out": True},
    }
    assert make_plan(estate, [SP4], {})["changes"] is True


def test_options_that_are_not_understood() -> None:
    text = refused(one_server(), addons="perhaps", passive_cluster_service="maybe", addon_commands=["outlook"])
    assert "addons cannot be 'perhaps'" in text
    assert "passive_cluster_service cannot be 'maybe'" in text
    assert "addon_commands cannot be ['outlook']" in text
    assert "mailbox_manager" in text


# Texts


def test_the_runbook_describes_the_outages_and_the_steps() -> None:
    plan = plan_of(from_lab("exchange55_single"))
    text = runbook(plan)
    assert text.count(", for 10 min: no mail, the Exchange services are stopped") == 2, "once more for the optimizer"
    assert "Save which Exchange services run on mbx2; the operator stops them" in text
    assert "has no known unattended form" in " ".join(plan["notices"])
    schedule = make_schedule(plan, {SP4["id"]: 30})
    assert plan["steps"][schedule["persons"][0]["index"]]["step"] == "stop_exchange", "the operator is needed from then"
    made = render_plan_files(plan, schedule, describe_rollback(plan["entries"]))
    assert "Run the Performance Optimizer" in made["plan.md"]
    # Stop, installation and start are one outage, the optimizer is another.
    assert "| mbx2 | no mail: the Exchange services are stopped | 2 | 53 min" in made["plan.md"]
    words_back = " ".join(describe_rollback(plan["entries"]))
    assert "Active Directory" not in words_back
    assert "may be unusable on a server that has it" in words_back
    done = [{**step, "status": "ok"} for step in plan["steps"]]
    assert [
        text
        for text in map(describe_task, backups_due(plan, done))
        if "may no longer be usable" in text and "mbx1" in text
    ]


def test_the_rollback_of_a_hotfix_is_described() -> None:
    words_back = " ".join(describe_rollback(plan_of(one_server([FIX], 4))["entries"]))
    assert "uninst.exe" in words_back
    assert "Control Panel" not in words_back
    mixed = " ".join(describe_rollback(plan_of(from_lab("mixed"))["entries"]))
    assert "Active Directory" in mixed
    assert "cannot be restored to" in mixed
