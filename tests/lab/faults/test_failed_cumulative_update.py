# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cumulative update that has failed is unfinished until its last role, also if Setup has left no watermark."""

from unittest.mock import patch

import pytest

from ansible_collections.mailops.exchange.lab.exchange import operator_setup
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import unfinished_setup
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer import late_failure
from ansible_collections.mailops.exchange.tests.support.estates.damaged import problems
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import calm_bench

CU = "exchange2019-cu15"
OLD = "15.2.1544.25"
NEW = "15.2.1748.10"
LOG = r"C:\ExchangeSetupLogs\ExchangeSetup.log"
#: Stage at which Setup fails -> words of its own error.
ERRORS = {"languages": "disabled", "files": "1603", "unpacked": "Object reference", "transport": "disabled"}


def site(folder, place, method, stage, *other_faults, update=CU):
    """Return a lab in which the first Setup on ex1 fails. A silent operator does not report that."""
    server = {"product": "2019", "build": OLD, "setup": {"minutes": 8, "watermarks": "with_roles"}}
    estate = {"update": update, "hosts": {"ex1": server}, "directory": {"prepared_for": CU}}
    if place in ("member", "tools"):
        estate["hosts"]["ex2"] = {"product": "2019", "build": NEW}
    if place == "member":
        estate["dags"] = {"DAG1": {"members": ["ex1", "ex2"], "databases": {"DB01": {"copies": ["ex1", "ex2"]}}}}
    elif place != "single":
        server["role"] = place

    faults = [{"host": "ex1", "on": "install", "do": "exit", "at": stage}] if stage else []
    settings = {
        "mailops_exchange_setup_method": "command" if method == "job" else "operator",
        "mailops_exchange_install_timeout": 1800,
    }
    return calm_bench(folder, estate, *faults, *other_faults, extra=settings, imitated=True)


@pytest.fixture(params=["job", "operator", "silent_operator"])
def method(request, monkeypatch):
    if request.param == "silent_operator":
        monkeypatch.setattr(operator_setup, "failure_of", lambda code: "")
    return request.param


def watch_acts(lab):
    """Return a list that gets each start of an installer, and each restart."""
    acts = []
    names = {"installer_started": "setup", "shutdown": "restart"}
    lab.world.observers.append(lambda kind, facts: acts.append(names[kind]) if kind in names else None)
    return acts


def assert_done(lab, run):
    assert run.outcome == "done", problems(run)
    assert not lab.world.hosts["ex1"].exchange_upgrade
    assert lab.world.referee.report()["violations"] == []


def names_log(run):
    return any(LOG in task for task in run.record["due"])


@pytest.mark.explore(
    ci=["job-single-unpacked"],
    release=["job-member-languages", "job-edge-files", "operator-member-files", "silent_operator-single-unpacked"],
)
@pytest.mark.parametrize("stage", ERRORS)
@pytest.mark.parametrize("place", ["single", "member", "edge"])
def test_the_rerun_repeats_setup(tmp_path, method, place, stage):
    with site(tmp_path, place, method, stage) as lab:
        acts = watch_acts(lab)
        run = lab.run()
        assert run.outcome == "stopped"
        assert ERRORS[stage] in problems(run)
        assert run.record["server_states"]["ex1"] == "setup_broken_off"

        rerun = lab.run()
        assert_done(lab, rerun)
        assert acts == ["setup", "setup", "restart"]
        assert not names_log(rerun)


@pytest.mark.explore(release=["job-member", "operator-single"])
@pytest.mark.parametrize("place", ["single", "member"])
def test_a_failure_behind_the_last_role_gets_its_restart(tmp_path, method, place):
    with site(tmp_path, place, method, "restoring") as lab:
        acts = watch_acts(lab)
        run = lab.run()
        assert run.outcome == "stopped"
        assert "disabled" in problems(run)
        assert acts == ["setup", "restart"]
        assert run.record["server_states"]["ex1"] == "in_service"

        rerun = lab.run()
        assert_done(lab, rerun)
        assert acts == ["setup", "restart"]
        assert names_log(rerun)
        assert not names_log(lab.run())


def test_an_edge_server_then_needs_a_person_to_withdraw_setups_request(tmp_path):
    with site(tmp_path, "edge", "job", "restoring") as lab:
        acts = watch_acts(lab)
        assert "-Requester Functional -State Active" in str(lab.run().record["problems"])
        with lab.world.clock.lock:
            lab.world.emit("exchange_setup", host=lab.world.hosts["ex1"], offline=False)

        assert_done(lab, lab.run())
        assert acts == ["setup", "restart"]


def test_the_security_update_follows_in_the_rerun(tmp_path):
    with site(tmp_path, "single", "job", "restoring", update=[CU, "exchange-2026-10-su"]) as lab:
        acts = watch_acts(lab)
        assert lab.run().outcome == "stopped"

        rerun = lab.run()
        assert_done(lab, rerun)
        assert acts == ["setup", "restart", "setup", "restart"]
        assert names_log(rerun)


def test_the_referee_reports_a_return_without_that_restart(tmp_path):
    with site(tmp_path, "single", "job", "restoring") as lab, patch.object(late_failure, "observe", return_value={}):
        lab.run()
        assert [violation["rule"] for violation in lab.world.referee.report()["violations"]] == [8]


@pytest.mark.explore(release=["operator"])
def test_the_rerun_checks_the_server_after_a_failure_behind_the_last_role(tmp_path, method):
    broken_service = {"host": "ex1", "on": "start MSExchangeRPC", "do": "fail", "times": 999}
    with site(tmp_path, "member", method, "restoring", broken_service) as lab:
        assert lab.run().outcome == "stopped"
        assert "MSExchangeRPC" in problems(lab.run())

        lab.world.faults.faults.clear()
        rerun = lab.run()
        assert_done(lab, rerun)
        assert names_log(rerun)


@pytest.mark.explore(release=["job-restoring", "operator-unpacked"])
@pytest.mark.parametrize("stage", ["unpacked", "restoring"])
def test_a_failure_that_no_run_has_watched(tmp_path, method, stage):
    with site(tmp_path, "single", method, stage) as lab:
        acts = watch_acts(lab)
        after(lab, "installer_started", 30)
        assert lab.run().killed
        lab.settle()

        run = lab.run()
        if run.outcome == "stopped":
            run = lab.run()

        assert_done(lab, run)
        assert acts == (["setup", "restart"] if stage == "restoring" else ["setup", "setup", "restart"])
        assert names_log(run) == (stage == "restoring")


@pytest.mark.explore(release=["operator-prerequisites", "job-services"])
@pytest.mark.parametrize("stage", ["prerequisites", "services"])
def test_a_server_returns_if_nothing_was_removed(tmp_path, method, stage):
    with site(tmp_path, "single", method, stage) as lab:
        assert lab.run().outcome == "stopped"
        assert lab.world.referee.witness.state("ex1") == "in_service"


def test_setup_of_the_management_tools_is_repeated(tmp_path):
    with site(tmp_path, "tools", "job", "unpacked") as lab:
        assert lab.run().outcome == "stopped"
        assert_done(lab, lab.run())


def test_a_server_that_an_earlier_release_has_returned_gets_its_setup(tmp_path):
    with site(tmp_path, "single", "job", "unpacked") as lab:
        with patch.object(unfinished_setup, "read", return_value=""):
            assert lab.run().record["server_states"]["ex1"] == "in_service"
        lab.may_break(8, 20, because="the earlier release saw no watermark, so it restarted and returned the server")
        broken_before = [violation.to_dict() for violation in lab.world.referee.violations]

        rerun = lab.run()

        assert rerun.outcome == "done", problems(rerun)
        assert not lab.world.hosts["ex1"].exchange_upgrade
        assert lab.world.referee.report()["violations"] == broken_before


def test_an_upgrade_without_the_state_file_of_a_run_is_refused(tmp_path):
    with site(tmp_path, "single", "job", "unpacked") as lab:
        lab.run()
        lab.world.hosts["ex1"].files.delete(r"C:\Windows\mailops\roll\server.json")

        run = lab.run()

        assert run.outcome == "refused"
        assert "/Mode:Upgrade" in problems(run)


def test_differing_versions_do_not_disturb_a_security_update(tmp_path):
    with site(tmp_path, "single", "job", None, update="exchange-2026-10-su") as lab:
        lab.world.hosts["ex1"].more.configured_builds["MailboxRole"] = "15.2.1258.12"
        assert_done(lab, lab.run())
