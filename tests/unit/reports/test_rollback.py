# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Texts about going back to the previous version, and about due tasks."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.results import recorded_step
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.follow_up import backups_due
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.durations import (
    estimate_seconds,
    median_durations,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.rollback import describe_rollback
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.follow_up_tasks import (
    as_tasks,
    describe_task,
    merge_equal_tasks,
    task_for,
)
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_world import SP2 as POOL_SP2
from ansible_collections.mailops.exchange.tests.support.data.planner_world import SP3_2000, two_nodes

BEGIN = "2026-11-22T21:00:00.000+00:00"
SP2 = {"id": "exchange2003-sp2", "kind": "service_pack", "title": "Exchange Server 2003 Service Pack 2"}
FIX = {"id": "exchange2003-kb912442", "kind": "hotfix", "title": "KB912442"}


def gate(id_: str, host: str, result: str, observed: str, overridden: str | None = None) -> dict[str, Any]:
    return {"id": id_, "host": host, "result": result, "observed": observed, "overridden": overridden}


def test_a_service_pack_cannot_be_uninstalled() -> None:
    text = " ".join(describe_rollback([SP2], {SP2["id"]: ["mbx2", "mbx1"]}))
    assert "There is no uninstall: Exchange Server 2003 Service Pack 2 cannot be removed from mbx1, mbx2." in text
    for words in ("remove Exchange", "reinstall it", "restore every database", "not checked yet"):
        assert words in text


def test_a_hotfix_alone_says_nothing_of_restoring() -> None:
    text = " ".join(describe_rollback([FIX], {FIX["id"]: ["mbx1"]}))
    assert "KB912442 can be removed in Control Panel" in text
    assert "restore" not in text
    assert "no uninstall" not in text


def test_a_cumulative_update_is_exchange_itself() -> None:
    """Removing it removes the server itself."""
    update = {"id": "exchange2019-cu15", "kind": "cumulative_update", "title": "Exchange 2019 CU15", "product": "2019"}
    text = " ".join(describe_rollback([update, FIX]))
    assert "Exchange 2019 CU15 cannot be removed" in text
    assert "Active Directory changes of its Setup remain" in text
    assert "KB912442 can be removed in Control Panel" in text
    assert "not checked yet" in text


def test_both() -> None:
    text = " ".join(describe_rollback([SP2, FIX]))
    assert "no uninstall: Exchange Server 2003 Service Pack 2 cannot" in text
    assert "KB912442 can be removed" in text


def test_each_service_pack_is_named_with_its_own_servers() -> None:
    """A run may install one for each product."""
    old = {"id": "exchange55-sp4", "kind": "service_pack", "title": "Exchange Server 5.5 Service Pack 4"}
    lines = describe_rollback([old, FIX, SP2], {old["id"]: {"old2", "old1"}, SP2["id"]: {"mbx1"}, FIX["id"]: {"mbx1"}})
    assert lines[0] == (
        "There is no uninstall: Exchange Server 5.5 Service Pack 4 cannot be removed from old1, old2; "
        "Exchange Server 2003 Service Pack 2 cannot be removed from mbx1."
    )
    assert "Service Pack 4" not in describe_rollback([old, SP2], {SP2["id"]: {"mbx1"}})[0]


def test_there_is_no_rollback_text_without_updates() -> None:
    assert describe_rollback([]) == []


def test_the_gates_say_where_the_backups_are() -> None:
    lines = describe_rollback(
        [SP2],
        {SP2["id"]: ["mbx1"]},
        [
            gate("backup_databases", "mbx1", "passed", "all 4 databases backed up, the oldest 6 h ago"),
            gate("backup_system_state", "mbx1", "passed", "confirmed by A. Admin, 2026-11-22: tape 12"),
            gate("backup_controllers", "dc1", "failed", "no backup", "it is a copy"),
            gate("disk_space", "mbx1", "passed", "enough"),
        ],
    )
    told = [line for line in lines if line.startswith("Suitable backup")]
    assert told == [
        "Suitable backup, Exchange databases, mbx1: all 4 databases backed up, the oldest 6 h ago.",
        "Suitable backup, system state of the servers, mbx1: confirmed by A. Admin, 2026-11-22: tape 12.",
        "Suitable backup, system state of the domain controllers, dc1: not verified, overridden: it is a copy.",
    ]


def test_a_warning_proves_nothing() -> None:
    lines = describe_rollback([SP2], {SP2["id"]: ["mbx1"]}, [gate("backup_databases", "mbx1", "warning", "not judged")])
    assert any("NOT VERIFIED: not judged" in line for line in lines)


def test_many_hosts_are_counted() -> None:
    hosts = [f"mbx{number}" for number in range(30)]
    gates = [gate("backup_databases", host, "passed", "backed up") for host in hosts]
    lines = describe_rollback([SP2], {SP2["id"]: hosts}, gates)
    assert "from 30 servers" in lines[0]
    assert "Exchange databases, 30 hosts: backed up." in lines[-1]


def step(word: str, host: str, obj: str, cluster: str | None = None, **more: Any) -> dict[str, Any]:
    return {"step": word, "host": host, "object": obj, "cluster": cluster, "changed": True, "status": "ok", **more}


PLAN = {"entries": [FIX, SP2], "turns": {}, "outages": {"mail/EVS1": {}, "other/EVS9": {}}}


def test_every_updated_server_has_a_backup_due() -> None:
    found = backups_due(
        PLAN,
        [
            step("install_update", "mbx1", SP2["id"]),
            step("install_update", "mbx2", FIX["id"]),
            step("install_update", "mbx3", SP2["id"], status="failed"),
            step("note_backup_due", "mbx4", "mbx4", after={"backup_due": SP2["id"]}),
            step("install_update", "n1", SP2["id"], "mail"),
            step("upgrade_virtual_server", "n2", "EVS1", "mail"),
        ],
    )
    assert [describe_task(task).partition(":")[0] for task in found] == ["mbx1", "mbx4", "mail/EVS1 (on n1, n2)"]
    assert all("full backup due" in task["text"] and SP2["title"] in task["text"] for task in found)


def test_a_front_end_without_a_store_needs_no_backup() -> None:
    plan = {**PLAN, "turns": {"fe1": {"without_store": True}, "fe2": {}}}
    (task,) = backups_due(plan, [step("install_update", host, SP2["id"]) for host in plan["turns"]])
    assert task["servers"] == ["fe2"]


def test_a_follow_up_task_of_several_servers_is_listed_once() -> None:
    backup = "full backup due of all Exchange databases. It was installed: backups are old."
    untested = "Mail flow is not tested: mbx1. Send."
    on_nodes = task_for("mail/EVS1", backup) | {"nodes": "n1, n2"}
    due = as_tasks([task_for("mbx1", backup), task_for("old1", "run it"), on_nodes, untested])
    assert merge_equal_tasks(due) == [f"mbx1, mail/EVS1 (on n1, n2): {backup}", "old1: run it", untested]


def test_an_upgrade_for_a_hotfix_leaves_nothing_due() -> None:
    plan = {"entries": [FIX], "turns": {}, "outages": {"mail/EVS1": {}}}
    assert backups_due(plan, [step("upgrade_virtual_server", "n2", "EVS1", "mail")]) == []


def cluster_run(product: str, *ends: tuple[str, str], back: str = "") -> dict[str, Any]:
    """Return the record of a run on two nodes whose steps succeeded until the first of ``ends``: (step, status)."""
    pack = SP3_2000 if product == "2000" else POOL_SP2
    plan = make_plan(two_nodes(product).estate(), [pack], {})
    record = Record(BEGIN)
    record.plan_made(plan)
    stops = dict(ends)
    for planned in plan["steps"]:
        # Only the steps on the updated node matter here, not those that free the other one.
        status = stops.get(planned["step"], "ok") if planned["phase"] in ("update", "bring_over") else "ok"
        result = {"changed": planned["changed"], "step": planned, "after": planned["after"]}
        record.step_done(planned["host"], result, BEGIN, status=status)
        if status != "ok":
            record.task_failed("n2", "It went wrong.")
            break
    if back:
        events = [{"virtual_server": "EVS1", "event": "online", "at": BEGIN}]
        record.step_done("n2", {"changed": True, "after": {"owner": back, "state": "online"}, "events": events}, BEGIN)
    record.run_finished(BEGIN)
    return record.to_dict()


@pytest.mark.parametrize(
    ("product", "ends", "back"),
    [
        ("2003", [("upgrade_virtual_server", "failed")], "N1"),
        ("2003", [("move_group", "failed")], ""),
        ("2003", [("verify_host", "failed")], ""),
        ("2000", [("move_group", "failed")], "N1"),
        ("2000", [("verify_host", "failed")], ""),
    ],
)
def test_the_backups_of_what_was_not_upgraded_are_the_way_back(
    product: str, ends: list[tuple[str, str]], back: str
) -> None:
    """n2 has the service pack, but the databases of EVS1 are unchanged."""
    found = cluster_run(product, *ends, back=back)
    assert found["outcome"] == "stopped"
    assert found["due"] == []
    assert "unchanged databases: mail/EVS1." in found["rollback"][0]
    assert "for a rollback" in found["rollback"][0]
    assert "cannot be removed from n2." in found["rollback"][1]


@pytest.mark.parametrize(
    ("product", "ends", "back", "sure"),
    [
        ("2003", [("bring_online", "failed")], "N2", True),
        ("2003", [("upgrade_virtual_server", "unreachable")], "N2", True),
        ("2003", [("upgrade_virtual_server", "unreachable")], "", False),
        ("2000", [("move_group", "failed")], "", False),
        ("2000", [("move_group", "failed")], "N2", True),
    ],
)
def test_a_new_backup_is_due_when_the_databases_are_upgraded_or_may_be(
    product: str, ends: list[tuple[str, str]], back: str, sure: bool
) -> None:
    found = cluster_run(product, *ends, back=back)
    (text,) = found["due"]
    assert text.startswith("mail/EVS1 (on n2): full backup due")
    assert ("is unknown" in text) is not sure
    assert "unchanged databases" not in " ".join(found["rollback"])


def test_a_cluster_that_is_done() -> None:
    found = cluster_run("2003")
    assert found["outcome"] == "done"
    assert sum("backup" in text for text in found["due"]) == 1
    assert "unchanged databases" not in found["rollback"][0]


@pytest.mark.parametrize("product", ["2000", "2003"])
def test_the_record_counts_the_upgrade_of_a_virtual_server_alone(product: str) -> None:
    """An earlier run has updated the nodes. A virtual server of Exchange 2000 upgrades itself as it comes online."""
    pack = SP3_2000 if product == "2000" else POOL_SP2
    plan = make_plan(two_nodes(product).estate(), [pack], {})
    upgrade = next(step for step in plan["steps"] if step["step"] == "upgrade_virtual_server" or step.get("version"))

    def record_of(planned: list[Any]) -> Any:
        record = Record(BEGIN)
        record.plan_made({**plan, "update": [pack["id"], "unused-hotfix"], "steps": planned})
        result = {"changed": True, "step": recorded_step(upgrade), "started": BEGIN, "ended": "2026-11-22T21:10:00Z"}
        record.step_done(upgrade["host"], result, BEGIN)
        record.run_finished(BEGIN)
        return record.to_dict()

    stopped, done = record_of(plan["steps"]), record_of([upgrade])
    assert stopped["outcome"] == "stopped"
    assert done["outcome"] == "done"
    assert f"cannot be removed from {upgrade['host']}." in " ".join(stopped["rollback"])
    assert pack["id"] in render(done)
    assert "unused-hotfix" not in render(done)
    assert estimate_seconds(upgrade, {}, median_durations([done])) == 600
