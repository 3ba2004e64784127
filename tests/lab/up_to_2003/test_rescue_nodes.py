# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole runs after which the rescue has to find the node of a virtual server."""

import pytest

from ansible_collections.mailops.exchange.lab.exchange import exchange2000
from ansible_collections.mailops.exchange.tests.support.estates.larger_clusters import cluster_of
from ansible_collections.mailops.exchange.tests.support.estates.topologies import BY_TOOL, QUICK
from ansible_collections.mailops.exchange.tests.support.faults.administrator import unavailable
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import calm_bench


def resource(lab, server, word):
    return next(found for found in lab.world.clusters["mail"].groups[server].resources if word in found.name)


def once(lab, event, act, condition=lambda facts: True):
    done = []

    def observe(kind, facts):
        if kind == event and not done and condition(facts):
            done.append(kind)
            lab.world.clock.after(1, act)

    lab.world.observers.append(observe)


def fail_store(lab, server, nodes, seconds=None):
    store = resource(lab, server, "Store")
    store.fails_on.update(nodes)
    lab.world.clusters["mail"].fail_resource(store.name)
    if seconds:
        lab.world.clock.after(seconds, store.fails_on.clear)


def is_updated(facts):
    return all(node.host.service_pack == 2 for node in facts["cluster"].nodes.values())


def failed_steps(run):
    return [step["step"] for step in run.record["steps"] if step["status"] == "failed"]


def test_a_virtual_server_that_fails_in_the_failover_test_is_rescued(tmp_path):
    with calm_bench(
        tmp_path, cluster_of("2003", 3, 1), extra=QUICK | BY_TOOL | {"mailops_exchange_failover_test": "all"}
    ) as lab:
        cluster = lab.world.clusters["mail"]

        # The first two moves are those of EVS2 and EVS1.
        store = resource(lab, "EVS3", "Store")
        once(lab, "move_requested", lambda: cluster.work.set_state(store, "failed", "failure"), is_updated)

        assert failed_steps(lab.run()) == ["failover_test"]
        assert unavailable(lab) == []
        assert lab.run().outcome == "done"


def test_no_virtual_server_goes_offline_for_a_taken_node(tmp_path):
    with calm_bench(tmp_path, cluster_of("2003", 3, 2), extra=QUICK | BY_TOOL) as lab:
        evs2 = lab.world.clusters["mail"].groups["EVS2"]
        once(
            lab,
            "installer_started",
            lambda: fail_store(lab, "EVS2", [evs2.owner], 300),
            lambda facts: facts["host"].name == "n2",
        )

        assert failed_steps(lab.run()) == ["take_offline"]
        assert unavailable(lab) == []
        assert lab.run().outcome == "done"


@pytest.mark.parametrize("proof", ["the move", "event 1197"])
def test_upgraded_databases_return_to_the_updated_node(tmp_path, monkeypatch, proof):
    extra = dict(QUICK)
    if proof == "the move":
        # No source confirms the event for Exchange 2000.
        monkeypatch.setattr(exchange2000, "TOO_NEW", 9999)
    else:
        tasks = tmp_path / "move.yml"
        tasks.write_text(
            "- mailops.exchange.cluster_group:\n"
            "    name: '{{ exchange_roll_step.object }}'\n"
            "    node: '{{ exchange_roll_step.node }}'\n"
        )
        extra["mailops_exchange_step_tasks"] = {"move_group": str(tasks)}

    with calm_bench(tmp_path, cluster_of("2000 hotfix", 1, 1), extra=extra) as lab:
        resource(lab, "EVS1", "Search").fails_on.add("N2")

        run = lab.run()

        assert resource(lab, "EVS1", "Store").state == "online"
        assert run.record["half_updated"] == {"mail/EVS1": {"nodes": ["N2"], "excluded": ["N1"]}}


def test_the_rescue_upgrades_no_databases(tmp_path):
    estate = cluster_of("2000 hotfix", 1, 1)
    tasks = tmp_path / "verify.yml"
    tasks.write_text("- ansible.builtin.fail:\n")
    extra = QUICK | {"mailops_exchange_step_tasks": {"verify_host": str(tasks)}}
    with calm_bench(tmp_path, estate, extra=extra) as lab:
        server = lab.world.clusters["mail"].groups["EVS1"].virtual_server
        version = server.database_version
        once(lab, "installer_started", lambda: fail_store(lab, "EVS1", ["N1"]))

        assert "bring_online" in failed_steps(lab.run())
        assert server.database_version == version


@pytest.mark.parametrize(("event", "updated_nodes"), [("installer_started", 0), ("move_requested", 4)])
def test_the_rescue_needs_no_update_of_exchange(tmp_path, event, updated_nodes):
    estate = cluster_of("2003", 3, 1) | {"update": "windows2003-kb831464"}
    for host in estate["hosts"].values():
        host.update(hotfixes=[], os_service_pack=0, service_pack=0)
    with calm_bench(tmp_path, estate, extra=QUICK) as lab:
        cluster = lab.world.clusters["mail"]
        store = resource(lab, "EVS3", "Store")

        def is_due(facts):
            has_progress = sum(bool(node.host.hotfixes) for node in cluster.nodes.values()) == updated_nodes
            return has_progress and ("group" not in facts or facts["group"].virtual_server)

        once(lab, event, lambda: cluster.work.set_state(store, "failed", "failure"), is_due)

        assert lab.run().outcome == "stopped"
        assert unavailable(lab) == []
