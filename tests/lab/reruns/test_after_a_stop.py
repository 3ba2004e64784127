# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run that has stopped is started again, and keeps the promises of its message without work on the server."""

import json
import re
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.failure_status import estate_status_lines
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended, bench

ALONE: dict[str, Any] = {"speed": 0, "update": "exchange-2026-10-su", "hosts": {"ex1": {"product": "2019"}}}
EDGE: dict[str, Any] = {**ALONE, "hosts": {"ex1": {"product": "2019", "role": "edge"}}}
CLAIM = r"C:\Windows\mailops\roll\run.json"
NOT_DONE = ("stopped", "refused")
"""Outcomes of a run that reports a problem. The second one means that nothing had to be changed."""


def told(run: Ended) -> str:
    return str([problem["what"] for problem in run.record["problems"]])


def test_an_installer_that_hangs_on_the_only_server_is_waited_for_again(tmp_path: Path) -> None:
    # The installer has stopped IIS, and therefore Exchange's cmdlets.
    with bench(complete(ALONE), tmp_path, faults=[{"host": "ex1", "on": "install", "do": "hang"}], extra=QUICK) as lab:
        for attempt in ("first", "second"):
            begun = lab.world.clock.time
            run = lab.run()
            assert run.outcome == "stopped", told(run)
            assert "for the installation of Security update" in told(run), told(run)
            # Each run waits once for two hours. Then an operator has to know that there is no mail.
            assert lab.world.clock.time - begun < 2.8 * 3600
            if attempt == "first":
                assert "NO MAIL: ex1." in estate_status_lines(run.record["standing"])[0]
        # The server was restarted, but the services are still as the installer has left them.
        lab.world.hosts["ex1"].crash()
        lab.settle()
        run = lab.run()
        assert run.outcome == "done", told(run)


@pytest.mark.explore(release=["mailbox"])
@pytest.mark.parametrize("estate", [ALONE, EDGE], ids=["mailbox", "edge"])
def test_a_security_update_that_was_cut_off_is_installed_again(tmp_path: Path, estate: dict[str, Any]) -> None:
    with bench(
        complete(estate), tmp_path, faults=[{"host": "ex1", "on": "install", "do": "crash"}], extra=QUICK
    ) as lab:
        first = lab.run()
        assert first.outcome == "stopped", told(first)
        assert "was interrupted" in told(first), told(first)
        assert "installs the same package again" in str(first.record["problems"])
        second = lab.run()
        assert second.outcome == "done", told(second)
        lab.settle()
        assert lab.world.referee.report()["violations"] == []


def test_an_updated_but_unhealthy_server_is_reported_on_every_rerun(tmp_path: Path) -> None:
    ill = {**ALONE, "hosts": {"ex1": {"product": "2019", "protocols": {"owa": 503}}, "ex2": {"product": "2019"}}}
    with bench(complete(ill), tmp_path, extra=QUICK) as lab:
        run = lab.run()
        assert run.outcome == "stopped", told(run)
        assert "less healthy than before" in told(run), told(run)
        first = estate_status_lines(run.record["standing"])[0]
        assert first.endswith("Mail is available. CLIENT ACCESS IS IMPAIRED: ex1."), first
        assert any("Not done yet: ex2. Updated, but unhealthy: ex1." in line for line in run.said), run.said
        # The next run leaves the other server alone, and reports this one. So does "verify".
        for playbook in ("apply", "verify"):
            run = lab.run(playbook)
            assert run.outcome in NOT_DONE, told(run)
            assert "clients cannot reach Outlook on the web" in told(run), told(run)
        assert lab.world.hosts["ex2"].exchange_build != lab.world.hosts["ex1"].exchange_build == "15.2.1748.55"


def test_healthy_servers_need_nobody(tmp_path: Path) -> None:
    """Windows stops some automatic services when they are idle, which is no problem."""
    builds = {"2016": "15.1.2507.77", "2019": "15.2.1748.55", "se": "15.2.2562.58"}
    hosts = {f"ex{product}": {"product": product, "build": build} for product, build in builds.items()}
    estate = complete({"update": "newest", "speed": 0, "hosts": hosts})
    with bench(estate, tmp_path) as lab:
        for machine in lab.world.hosts.values():
            machine.service_manager.start("RemoteRegistry", "command")
        lab.world.clock.sleep(15 * 60)
        assert {each.services["RemoteRegistry"].state for each in lab.world.hosts.values()} == {"stopped"}
        lab.run("verify")
    found = json.loads((tmp_path / "patches.json").read_text(encoding="utf-8"))["servers"]
    assert [(row["state"], row["remarks"]) for row in found] == [("current", [])] * len(hosts)


def test_a_health_problem_that_was_not_yet_checked_is_found_on_a_rerun(tmp_path: Path) -> None:
    fault = {"host": "ex1", "on": "start MSExchangeServiceHost", "do": "fail", "times": 99}
    ill = {**ALONE, "hosts": {"ex1": {"product": "2019", "protocols": {"owa": 503}}}}
    with bench(complete(ill), tmp_path, faults=[fault], extra=QUICK) as lab:
        run = lab.run()
        assert run.outcome == "stopped", told(run)
        assert "MSExchangeServiceHost ran before" in told(run), told(run)
        lab.world.faults.faults.clear()
        run = lab.run()
        assert run.outcome in NOT_DONE, told(run)
        assert "clients cannot reach Outlook on the web" in told(run), told(run)
        # Another administrator is working on the server for this reason.
        files, now = lab.world.hosts["ex1"].files, lab.world.clock.time
        theirs = json.dumps({"run": "theirs", "user": "rossi", "node": "ctl2", "since": now, "alive": now}).encode()
        files.write(CLAIM, theirs)
        run = lab.run()
        assert run.outcome in NOT_DONE, told(run)
        assert "rossi is working there in a run on ctl2" in told(run), told(run)
        assert "clients cannot reach" not in told(run)
        assert files.read(CLAIM) == theirs


@pytest.mark.parametrize(("on", "thing"), [("start MSExchangeIS", "MSExchangeIS"), ("mount Mail A", "Mail A")])
def test_a_failed_recovery_is_retried_and_reported_until_it_succeeds(tmp_path: Path, on: str, thing: str) -> None:
    fault = {"host": "ex1", "on": on, "do": "fail", "times": 99}
    estate = complete({**ALONE, "databases": {"Mail A": {"host": "ex1"}}})
    with bench(estate, tmp_path, faults=[fault], extra=QUICK) as lab:
        for playbook in ("apply", "apply", "verify"):
            run = lab.run(playbook)
            assert run.outcome in NOT_DONE, (playbook, run.outcome, told(run))
            assert thing in told(run), (playbook, run.outcome, told(run))
        lab.world.faults.faults.clear()
        for playbook in ("apply", "verify"):
            run = lab.run(playbook)
            assert run.status == 0, playbook
            assert told(run) == "[]", playbook
        assert lab.world.referee.report()["final"]["ex1"]["services_down"] == []


def test_no_member_enters_maintenance_mode_while_copies_are_unhealthy_after_an_update(tmp_path: Path) -> None:
    """Three other copies could serve, so nothing else prevents the next update."""
    names = ["ex1", "ex2", "ex3", "ex4"]
    group = {"members": names, "databases": {"DB01": {"copies": names}}}
    estate = {**ALONE, "hosts": {name: {"product": "2019"} for name in names}, "dags": {"DAG1": group}}
    with bench(complete(estate), tmp_path, extra=QUICK) as lab:
        (organization,) = lab.lab.organizations.values()
        (database,) = organization.databases
        builds = {name: host.exchange_build for name, host in lab.world.hosts.items()}

        def updated() -> list[str]:
            return [name for name, host in lab.world.hosts.items() if host.exchange_build != builds[name]]

        def fail_copy(unused: Any) -> None:
            for name in updated():
                database.copy_on(name).lasting = "FailedAndSuspended"

        first = lab.run(between=fail_copy)
        assert first.outcome == "stopped", told(first)
        assert "no other member can be updated until then" in str(first.record["problems"]), told(first)
        (ill,) = updated()
        # The message does not recommend a run that would be refused before the repair.
        looked = str(lab.run("verify").record["problems"])
        assert f"DB01\\\\{ill.upper()} -DeleteExistingFiles). No update continues before that" in looked, looked
        second = lab.run()
        assert second.outcome == "refused", told(second)
        assert updated() == [ill], told(second)
        assert f"the copy of DB01 on {ill.upper()} has been unhealthy since its update" in str(second.record["gates"])
        database.copy_on(ill).lasting = "Healthy"
        third = lab.run()
        assert third.outcome == "done", told(third)
        assert len(updated()) == 4, told(third)
        assert lab.run("verify").status == 0
        assert lab.world.referee.report()["violations"] == []


def test_messages_about_a_service_that_blocks_copies_give_the_same_remedy(tmp_path: Path) -> None:
    """Neither message recommends a run that would be refused."""
    names = ["ex1", "ex2", "ex3"]
    group = {"members": names, "databases": {"DB01": {"copies": names}}}
    estate = {**ALONE, "hosts": {name: {"product": "2019"} for name in names}, "dags": {"DAG1": group}}
    faults = [{"host": name, "on": "start MSExchangeIS", "do": "fail", "times": 99} for name in names]

    with bench(complete(estate), tmp_path, faults=faults, extra=QUICK) as lab:
        first = lab.run()
        assert first.outcome == "stopped", told(first)
        (ill,) = [name for name, host in lab.world.hosts.items() if not host.service_running("MSExchangeIS")]
        line = f"(Invoke-Command {ill.upper()} {{ Start-Service MSExchangeIS }})"
        for run in (first, lab.run("verify"), lab.run()):
            assert run.outcome in NOT_DONE
            # A refused run also reports that it has tried to start the service.
            parts = [f"{problem['what']} {problem['remedy']}".partition(line) for problem in run.record["problems"]]
            assert all(command and "apply" not in before for before, command, _after in parts), parts
            assert any(re.search("No update continues|Continue only when", after) for _, _, after in parts), parts

        lab.world.faults.faults.clear()
        lab.world.hosts[ill].service_manager.start("MSExchangeIS")
        with lab.world.clock.lock:
            lab.world.clock.sleep(1800)

        last = lab.run()
        assert last.outcome == "done", told(last)


def test_a_store_that_does_not_run_since_a_hotfix_is_named_until_it_does(tmp_path: Path) -> None:
    estate = {
        "speed": 0,
        "update": "exchange2003-sp2-kb912442",
        "hosts": {"mbx1": {"product": "2003", "service_pack": 2}},
    }
    fault = {"host": "mbx1", "on": "start MSExchangeIS", "do": "fail", "times": 99}
    with bench(complete(estate), tmp_path, faults=[fault], extra=QUICK) as lab:
        for playbook in ("apply", "apply", "verify"):
            run = lab.run(playbook)
            assert run.outcome in NOT_DONE, told(run)
            assert "MSExchangeIS" in told(run), told(run)
        lab.world.faults.faults.clear()
        lab.world.hosts["mbx1"].service_manager.start("MSExchangeIS")
        lab.settle()
        assert [lab.run(playbook).status for playbook in ("apply", "verify")] == [0, 0]
