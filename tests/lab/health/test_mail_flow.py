# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An update that stops mail stays on the first server, without any setting. What has never worked stops nothing."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.faults import administrator
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, calm_bench
from ansible_collections.mailops.exchange.tests.support.sessions.mail_runner import RECIPIENT

SU = "exchange-2026-10-su"
SE = {"product": "se"}
SERVERS = {"update": "exchange2003-kb912442", "hosts": {"mbx1": {"service_pack": 2}, "mbx2": {"service_pack": 2}}}
DAG = {
    "update": SU,
    "hosts": {"ex1": SE, "ex2": SE},
    "dags": {"DAG1": {"members": ["ex1", "ex2"], "databases": {"DB01": {"copies": ["ex1", "ex2"]}}}},
}
CLUSTER = {
    "update": "exchange2003-sp2",
    "hosts": {name: {"cluster": "mail", "hotfixes": ["KB831464"]} for name in ("n1", "n2")},
    "clusters": {"mail": {"virtual_servers": {"EVS1": {"owner": "n1"}}}},
    "settings": {"mailops_exchange_upgrade_method": "command"},
}
FRONT_END = {"update": "exchange2003-sp2", "hosts": {"fe1": {"role": "front_end"}, "be1": {}}}
CLOSED_PORT = {"mailops_exchange_mail_port": 9}
NAMED = {"mailops_exchange_mail_test": RECIPIENT}
MISTYPED = {"mailops_exchange_mail_test": "mailtest@contosso.example"}


def breaking_mail(estate: dict[str, Any], do: str = "stay", **keys: str) -> list[dict[str, Any]]:
    """Return faults for all servers and virtual servers of an estate."""
    places = [{"host": host, "on": "mail"} for host in estate["hosts"]]
    places += [{"cluster": cluster, "on": "mail EVS1"} for cluster in estate.get("clusters", ())]
    return [{**place, "do": do, "times": 9999, **keys} for place in places]


@contextmanager
def lab_of(
    folder: Path, estate: dict[str, Any], *faults: dict[str, Any], settings: dict[str, Any] | None = None
) -> Iterator[tuple[Bench, list[str]]]:
    """Yield a lab that updates one server at a time, and the servers whose installers have started."""
    extra = {**QUICK, "mailops_exchange_lanes": 1, **(settings or {})}
    with calm_bench(folder, estate, *faults, extra=extra) as lab:
        installed: list[str] = []
        lab.world.observers.append(
            lambda kind, facts: installed.append(facts["host"].name) if kind == "installer_started" else None
        )
        yield lab, installed


def results(run: Ended) -> dict[str, str]:
    return {server: test["result"] for server, test in run.record["mail"].items()}


def messages(run: Ended) -> list[dict[str, Any]]:
    return [call for call in run.calls if call["channel"] == "smtp" or (call["changes"] and ".eml" in call["call"])]


@pytest.mark.explore(ci=["servers"], release=["DAG with a closed port", "DAG with an address", "cluster", "front-end"])
@pytest.mark.parametrize(
    ("estate", "settings", "do"),
    [
        pytest.param(SERVERS, CLOSED_PORT, "stay", id="servers"),
        pytest.param(SERVERS, {}, "refuse", id="servers that refuse"),
        pytest.param(DAG, CLOSED_PORT, "stay", id="DAG with a closed port"),
        pytest.param(DAG, NAMED, "stay", id="DAG with an address"),
        pytest.param(CLUSTER, {}, "stay", id="cluster"),
        pytest.param(FRONT_END, {}, "stay", id="front-end"),
    ],
)
def test_an_update_that_stops_mail_stays_on_the_first_server_until_the_cure(
    tmp_path: Path, estate: dict[str, Any], settings: dict[str, Any], do: str
) -> None:
    with lab_of(tmp_path, estate, *breaking_mail(estate, do, after="install"), settings=settings) as (lab, installed):
        first = lab.run()
        assert first.outcome == "stopped"
        assert list(results(first).values()) == ["stuck" if do == "stay" else "refused"]
        assert "The update itself is installed" in first.record["problems"][0]["remedy"]
        assert first.record["standing"]["away"] == []
        assert lab.run().outcome == "stopped"
        assert len(installed) == 1

        lab.world.faults.faults.clear()
        cured = lab.run()
        assert cured.outcome == "done"
        assert sorted(installed) == sorted(estate["hosts"])
        assert set(results(cured).values()) <= {"delivered", "through"}
        assert lab.world.referee.report()["violations"] == []


@pytest.mark.explore(release=["DAG-installer_started", "cluster-installer_started", "cluster-out"])
@pytest.mark.parametrize("moment", ["out", "installer_started"])
@pytest.mark.parametrize("estate", [DAG, CLUSTER], ids=["DAG", "cluster"])
def test_the_baseline_outlasts_a_killed_run(tmp_path: Path, estate: dict[str, Any], moment: str) -> None:
    faults = breaking_mail(estate, after="install")
    with lab_of(tmp_path, estate, *faults, settings=CLOSED_PORT) as (lab, installed):
        kill_at(lab, moment)
        assert lab.run().killed

        rerun = lab.run()

        assert list(results(rerun).values()) == ["stuck"]
        assert len(installed) == 1


def kill_at(lab: Bench, moment: str) -> None:
    """Kill the next run as its first installer starts, or when its first server has left service or its cluster."""
    if moment == "installer_started":
        administrator.after(lab, moment, 1)
        return
    is_killed = False

    def kill_once(kind: str, facts: dict[str, Any]) -> None:
        nonlocal is_killed
        has_left_cluster = kind == "service" and (facts["service"].name, facts["state"]) == ("ClusSvc", "stopped")
        if (kind == "out" or has_left_cluster) and not is_killed:
            is_killed = True
            administrator.kill(lab)

    lab.world.observers.append(kill_once)


def test_a_rerun_returns_the_interrupted_member_before_it_tests_the_other(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with lab_of(tmp_path, DAG, settings=NAMED) as (lab, installed):
        kill_at(lab, "installer_started")
        assert lab.run().killed
        (interrupted,) = installed
        (other,) = DAG["hosts"].keys() - {interrupted}
        lab.world.faults.load([{"host": other, "on": "mail", "do": "stay", "times": 9999, "after": "install"}])
        capsys.readouterr()

        rerun = lab.run()

    assert messages(rerun)[0]["host"] == interrupted
    printed = capsys.readouterr().out
    assert f"{interrupted}: a test message was delivered" in printed
    assert "Check manually" not in printed
    assert results(rerun)[other] == "stuck"
    # The last check sends one more, which port 25 hands to the stuck member.
    assert rerun.record["mail"][interrupted]["cannot_deliver"] == other


@pytest.mark.release
def test_a_repeated_test_waits_only_a_minute_while_another_server_is_out_of_service(tmp_path: Path) -> None:
    estate = {"update": SU, "hosts": {"ex1": SE, "ex2": SE}}
    stays = breaking_mail(estate, after="install")[0]
    with lab_of(tmp_path, estate, stays) as (lab, _installed):
        assert results(lab.run(limit=["ex1"])) == {"ex1": "stuck"}
        kill_at(lab, "installer_started")
        assert lab.run(limit=["ex2"], extra={"mailops_exchange_mail_failure": "continue"}).killed

        rerun = lab.run()

    assert rerun.record["mail"]["ex1"]["why"].startswith("1 min after")
    assert results(rerun) == {"ex1": "stuck", "ex2": "delivered"}


def test_a_rerun_takes_the_baseline_of_a_virtual_server_that_is_on_another_node(tmp_path: Path) -> None:
    estate = {**CLUSTER, "hosts": {"fe1": {"role": "front_end"}, **CLUSTER["hosts"]}}
    stays = breaking_mail(CLUSTER, after="install")[-1]
    with lab_of(tmp_path, estate, stays) as (lab, installed):
        kill_at(lab, "installer_started")
        assert lab.run().killed

        rerun = lab.run()

    assert results(rerun) == {"fe1": "through", "mail/EVS1": "stuck"}
    assert installed == ["fe1", "n2"]


@pytest.mark.release
def test_a_limit_leads_past_a_server_without_mail_only_after_the_cure(tmp_path: Path) -> None:
    with lab_of(tmp_path, SERVERS, *breaking_mail(SERVERS, after="install")) as (lab, installed):
        assert lab.run().outcome == "stopped"
        assert lab.run(limit=["mbx2"]).outcome != "done"
        assert installed == ["mbx1"]

        lab.world.faults.faults.clear()
        assert lab.run(limit=["mbx2"]).outcome == "done"
        assert installed == ["mbx1", "mbx2"]


@pytest.mark.release
@pytest.mark.parametrize(("member", "settings"), [("ex1", {}), ("ex2", {}), ("ex2", NAMED)])
def test_a_dag_is_updated_although_one_member_has_no_message_tracking(
    tmp_path: Path, member: str, settings: dict[str, str]
) -> None:
    with lab_of(tmp_path, DAG, settings=settings) as (lab, installed):
        administrator.server(lab, member).tracks_messages = False
        assert lab.run().outcome == "done"
    assert sorted(installed) == ["ex1", "ex2"]


def test_the_site_may_go_on_without_mail(tmp_path: Path) -> None:
    stays = breaking_mail(SERVERS, after="install")[0]
    with lab_of(tmp_path, SERVERS, stays, settings={"mailops_exchange_mail_failure": "continue"}) as (lab, _installed):
        run = lab.run()
    assert run.outcome == "done"
    assert results(run) == {"mbx1": "stuck", "mbx2": "through"}
    assert "MAIL DOES NOT FLOW through mbx1" in run.record["due"][-1]


def test_mail_that_was_stuck_before_is_named_first_and_stops_nothing(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with lab_of(tmp_path, SERVERS, breaking_mail(SERVERS)[0]) as (lab, _installed):
        run = lab.run()
    output = capsys.readouterr().out
    assert output.index("mail flow cannot be tested") < output.index("Copy ")
    assert run.outcome == "done"
    assert results(run) == {"mbx1": "untested", "mbx2": "through"}
    assert run.record["due"][-1].startswith("Mail flow is not tested: mbx1 (a test message is stuck in the queue")


@pytest.mark.explore(release=["Edge alone", "Exchange 5.5"])
@pytest.mark.parametrize(
    "estate",
    [
        pytest.param({"update": SU, "hosts": {"s1": {**SE, "role": "edge"}}}, id="Edge alone"),
        pytest.param({"update": "exchange55-sp4", "hosts": {"s1": {"os": "nt4"}}}, id="Exchange 5.5"),
    ],
)
def test_a_server_without_a_system_mailbox_is_updated_and_recorded_as_untested(
    tmp_path: Path, estate: dict[str, Any]
) -> None:
    with lab_of(tmp_path, estate) as (lab, _installed):
        run = lab.run()
    assert run.outcome == "done"
    assert results(run) == {"s1": "untested"}
    assert any(task.startswith("Mail flow is not tested: s1 (") for task in run.record["due"])


def test_an_edge_server_is_tested_with_the_account_of_a_mailbox_server(tmp_path: Path) -> None:
    estate = {"update": SU, "hosts": {"ex1": SE, "edge1": {**SE, "role": "edge"}}}
    stays = {"host": "edge1", "on": "mail", "do": "stay", "times": 9999, "after": "install"}
    with lab_of(tmp_path, estate, stays) as (lab, _installed):
        variables = lab._inventory["all"]["children"]["exchange_servers"]["vars"]
        shell = variables["mailops_exchange_shell"] = dict(variables["mailops_exchange_shell"])
        variables |= {"ansible_user": shell.pop("user"), "ansible_password": shell.pop("password")}
        run = lab.run()
    assert run.outcome == "stopped"
    assert results(run)["edge1"] in ("stuck", "lost")


def test_a_mistyped_address_refuses_the_run_until_it_is_removed(tmp_path: Path) -> None:
    with lab_of(tmp_path, SERVERS) as (lab, installed):
        ready = lab.run("ready", extra=MISTYPED)
        refused = lab.run(extra=MISTYPED)
        assert not ready.record["readiness"]["ready"]
        assert refused.outcome == "refused"
        assert refused.steps == []
        for run in (ready, refused):
            assert "Correct mailops_exchange_mail_test, or remove it" in run.record["problems"][0]["what"]
        assert installed == []

        assert lab.run().outcome == "done"


def test_a_mistyped_address_does_not_keep_an_interrupted_server_out_of_service(tmp_path: Path) -> None:
    with lab_of(tmp_path, SERVERS) as (lab, _installed):
        kill_at(lab, "installer_started")
        assert lab.run().killed

        rerun = lab.run(extra=MISTYPED)

        assert "verify_host" in [step["step"] for step in rerun.record["steps"]]
        assert rerun.record["standing"]["away"] == []
        assert "Unable to relay for mailtest@contosso.example" in rerun.record["mail"]["mbx1"]["why"]
        assert lab.run().outcome == "done"


def test_only_a_run_that_changes_servers_sends_messages(tmp_path: Path) -> None:
    with lab_of(tmp_path, {"update": SU, "hosts": {"ex1": SE}}) as (lab, _installed):
        assert messages(lab.run("ready")) == []
        assert messages(lab.run(check=True)) == []
        assert len(messages(lab.run())) == 6, "two before the update, after it, and at the end"
        assert messages(lab.run()) == []


def test_the_record_says_that_the_test_is_turned_off(tmp_path: Path) -> None:
    with lab_of(tmp_path, SERVERS, settings={"mailops_exchange_mail_test": "none"}) as (lab, _installed):
        run = lab.run()
    assert run.outcome == "done"
    assert messages(run) == []
    assert "Mail flow is not tested: mbx1 (mailops_exchange_mail_test is none), mbx2 (" in run.record["due"][-1]


@pytest.mark.parametrize(
    ("settings", "is_named"), [({"mailops_exchange_canary": False}, True), ({}, False)], ids=["together", "canary"]
)
def test_the_plan_names_the_servers_that_get_the_update_together(
    tmp_path: Path, settings: dict[str, Any], is_named: bool
) -> None:
    with calm_bench(tmp_path, SERVERS, extra=settings) as lab:
        notices = " ".join(lab.run("plan").plan["notices"])
    notice = (
        "mbx1, mbx2 get the update together, and a failed test stops only later waves. With mailops_exchange_canary"
    )
    assert (notice in notices) == is_named
