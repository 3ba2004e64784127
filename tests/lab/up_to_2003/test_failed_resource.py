# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One resource of a virtual server fails. Mail stays where it can, and the last lines lead to the end."""

import re

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import run_line
from ansible_collections.mailops.exchange.tests.support.estates.larger_clusters import cluster_of
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.faults.administrator import wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench, calm_bench
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import type_command
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import site, task

OVERRIDE = {"mailops_exchange_overrides": [{"gate": "cluster_groups", "reason": "nobody uses it"}]}
BOTH_VERSIONS = pytest.mark.parametrize("version", ["2000", "2003"])


def cluster(version, folder, failed_resource="stays_failed"):
    topology = f"{version} cluster"
    estate = complete({"speed": 0, **ESTATES[topology]})
    estate["clusters"]["mail"]["failed_resource"] = failed_resource
    return bench(estate, folder, extra=extra(topology), imitated=True)


def evs1(lab):
    return lab.world.clusters["mail"].groups["EVS1"]


def resource_of(lab, kind):
    return next(resource for resource in evs1(lab).resources if kind in resource.type)


def not_online(lab):
    return {resource.name: resource.state for resource in evs1(lab).resources if resource.state != "online"}


def follow(lab, advice, kind):
    """Type the advised commands for a ``group`` or a ``res``."""
    for line in re.findall(rf'cluster {kind} "[^"]+" /\w+(?::"\w+")?', advice):
        with lab.world.clock.lock:
            console = lab.world.hosts["n1"].context(f"{lab.world.prefix}\\exsetup", "batch")
            code = run_line(console, f"{line} /wait:3600").exit_code
        assert code == 0 or (kind == "res" and f"error {code} is expected" in advice)


def kill_when_offline(lab, resource):
    def observe(kind, facts):
        if kind == "resource" and resource.state == "offline" and not killed:
            killed.append(True)
            lab.world.kill_controller("run")

    killed = []
    lab.world.observers.append(observe)


@pytest.mark.explore(ci=["Search-2000-stays_failed"], release=["Transfer-2003-stays_failed", "HTTP-2000-goes_offline"])
@pytest.mark.parametrize("failed_resource", ["stays_failed", "goes_offline"])
@BOTH_VERSIONS
@pytest.mark.parametrize("kind", ["Search", "HTTP", "Routing", "Transfer"])
def test_the_cluster_is_updated_without_a_resource_that_mail_does_not_need(tmp_path, version, kind, failed_resource):
    with cluster(version, tmp_path, failed_resource) as lab:
        resource = resource_of(lab, kind)
        resource.fails_on = {"N2"}

        first = type_command(lab, "apply")
        assert not_online(lab) == {resource.name: "failed"}
        assert evs1(lab).possible_owners == ["N2"]
        assert "It is unknown whether its upgrade" not in first.last_lines
        assert not re.search(r"Version .*: virtual server", first.last_lines), "its version is not that of its node"
        for screen in (first, type_command(lab, "verify")):
            assert resource.name in screen.run.record["problems"][0]["what"]
            assert screen.run.record["no_mail"] == {}
            assert "c1037b44" not in screen.last_lines
            assert "STILL OFFLINE" not in screen.last_lines

        follow(lab, first.heading, "res")
        rerun = lab.run(extra=OVERRIDE)
        assert rerun.outcome == "done"
        assert not_online(lab) == {resource.name: "offline"}
        assert evs1(lab).possible_owners == ["N1", "N2"]
        assert any(f"{resource.name} stays offline" in task for task in rerun.record["due"])


@pytest.mark.explore(release=["Store-2000", "SMTP-2003", "Attendant-2003"])
@BOTH_VERSIONS
@pytest.mark.parametrize("kind", ["IP Address", "Network Name", "Disk", "Attendant", "Store", "SMTP"])
def test_after_the_cure_of_a_resource_that_mail_needs_one_rerun_finishes(tmp_path, version, kind):
    with cluster(version, tmp_path) as lab:
        resource = resource_of(lab, kind)
        resource.fails_on = {"N2"}

        first = type_command(lab, "apply")
        assert resource.name in first.run.record["problems"][0]["what"]
        assert bool(first.run.record["no_mail"]) == (resource.state != "online")
        assert "override" not in first.heading

        resource.fails_on = set()
        follow(lab, first.heading, "group")
        assert lab.run().outcome == "done"
        assert not_online(lab) == {}


def cluster55(service):
    estate = cluster_of("5.5", 1, 1)
    for host in estate["hosts"].values():
        host["services"] = dict.fromkeys(["MSExchangeIMC", service], "stopped")
    return estate


@pytest.mark.explore(release=["MSExchangeIMC"])
@pytest.mark.parametrize("service", ["MSExchangeIMC", "MSExchangeMCA"])
def test_the_rerun_on_exchange_55_names_the_failed_resource(tmp_path, service):
    with calm_bench(tmp_path, cluster55(service), imitated=True) as lab:
        resource = next(each for each in evs1(lab).resources if each.service == service)
        resource.fails_on = {"N1"}
        assert type_command(lab, "apply").run.outcome == "stopped"

        refused = type_command(lab, "apply")
        (problem,) = refused.run.record["problems"]
        assert resource.name in problem["what"]
        assert not re.search("1197|1025|upgrade", str(problem))

        resource.fails_on = set()
        follow(lab, refused.last_lines, "group")
        assert lab.run().outcome == "done"


def at_start_of_setup_on_n2(lab, do):
    def observe(kind, facts):
        if kind == "installer_started" and facts["host"].name == "n2":
            lab.world.clock.after(1, do)

    lab.world.observers.append(observe)


def test_a_connector_of_exchange_55_that_is_taken_offline_during_the_passive_setup_stays_offline(tmp_path):
    with calm_bench(tmp_path, cluster55("MSExchangeIMC"), imitated=True) as lab:
        connector = next(each for each in evs1(lab).resources if each.service == "MSExchangeIMC")
        at_start_of_setup_on_n2(lab, lambda: lab.world.clusters["mail"].offline_resource(connector.name))

        lab.run()

        assert lab.world.referee.report()["installations"] == {"n1": 1, "n2": 1}
        assert not_online(lab) == {connector.name: "offline"}


def test_after_two_service_packs_the_rescue_of_exchange_55_keeps_off_the_old_node(tmp_path):
    updates = ["exchange55-sp3", "exchange55-sp4"]
    estate = cluster55("MSExchangeIMC") | {"update": updates, "updates": updates}
    estate["hosts"] = {name: host | {"service_pack": 2} for name, host in estate["hosts"].items()}
    with calm_bench(tmp_path, estate, imitated=True) as lab:
        cluster = lab.world.clusters["mail"]
        store = next(each for each in evs1(lab).resources if each.service == "MSExchangeIS")

        def break_store_when_n2_has_left(kind, facts):
            if kind == "node" and facts["state"] == "down":
                store.fails_on = {"N1"}
                lab.world.clock.after(1, lambda: cluster.fail_resource(store.name))

        lab.world.observers.append(break_store_when_n2_has_left)
        run = lab.run()

        assert run.outcome == "stopped"
        assert lab.world.referee.report()["installations"] == {"n1": 2}
        assert evs1(lab).owner == "N1"
        assert not [call for call in run.calls if '"EVS1" /moveto' in call["call"]]


def test_a_partly_online_group_of_exchange_55_has_users(tmp_path):
    mailbox = "probe@contoso.example"
    with site({**cluster55("MSExchangeMCA"), "mail_test": mailbox}, tmp_path) as here:
        follow(here.bench, 'cluster res "Microsoft Exchange Mailbox Manager" /off', "res")

        assert "mail/EVS1" in here.run("n1", [task("mail_test", recipient=mailbox)]).succeeded().last["msg"]
        assert here.run("n1,n2", [task("host_restart", reason="Maintenance")]).last["rule"] == "all-nodes"


def test_a_resource_fails_only_in_the_failover_test(tmp_path):
    with cluster("2003", tmp_path) as lab:
        search = resource_of(lab, "Search")
        search.fails_on = {"N1"}

        follow(lab, type_command(lab, "apply").last_lines, "res")

        assert lab.run(extra=OVERRIDE).outcome == "done"
        assert not_online(lab) == {search.name: "offline"}


def test_a_resource_has_failed_before_the_run(tmp_path):
    with cluster("2003", tmp_path) as lab:
        search = resource_of(lab, "Search")
        search.fails_on = {"N1", "N2"}
        with lab.world.clock.lock:
            evs1(lab).cluster.fail_resource(search.name)
        wait(lab, 600)

        first = type_command(lab, "apply")
        assert first.run.outcome == "refused"
        follow(lab, first.last_lines, "res")

        rerun = lab.run(extra=OVERRIDE)
        assert rerun.outcome == "done"
        assert any(f"{search.name} stays offline" in task for task in rerun.record["due"])


@pytest.mark.explore(release=["override"])
@pytest.mark.parametrize("settings", [{}, OVERRIDE], ids=["plain", "override"])
def test_what_a_killed_run_has_left_offline_is_started(tmp_path, settings):
    with cluster("2003", tmp_path) as lab:
        kill_when_offline(lab, resource_of(lab, "Routing"))
        assert lab.run().killed
        assert resource_of(lab, "Store").state == "online"

        assert lab.run(extra=settings).outcome == "done"
        assert not_online(lab) == {}


def test_a_store_that_stops_too_slowly_gets_more_time(tmp_path):
    with cluster("2003", tmp_path) as lab:
        store = resource_of(lab, "Store")
        store.stop_seconds = 200

        assert "PendingTimeout=600000" in type_command(lab, "apply").last_lines
        assert not_online(lab) == {}

        store.properties["PendingTimeout"] = 600000
        assert lab.run().outcome == "done"
