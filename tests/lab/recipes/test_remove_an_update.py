# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings and commands of docs/remove-an-update.md take updates off a DAG, and keep them off.

The lab has no uninstaller, so the test itself leaves the server as Microsoft's commands are assumed to leave it.
"""

from pathlib import Path
from typing import Any

import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.exchange.programs import set_exchange_files
from ansible_collections.mailops.exchange.tests.lab.recipes.pages import code_blocks, commands, problems, run_command
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.faults.administrator import unavailable
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench

PAGE = "remove-an-update.md"
MEMBERS = ["ex1", "ex2"]
OCTOBER = "15.2.2562.56"
WINDOWS_UPDATE = "KB5126655"
NOVEMBER = "exchangese-rtm-kb5133453"
PACKAGE = {
    "product": "se",
    "build": "15.2.2562.57",
    "hotfix": "KB5133453",
    "file": "ExchangeSubscriptionEdition-KB5133453-x64-en.msp",
}
MONTH = [NOVEMBER, "windows-updates"]


def estate() -> dict[str, Any]:
    offer = {"kb": WINDOWS_UPDATE, "title": f"Cumulative Update for Windows Server ({WINDOWS_UPDATE})"}
    hosts = {name: {"product": "se", "build": OCTOBER, "windows_updates": [offer]} for name in MEMBERS}
    dag = {"members": MEMBERS, "databases": {"DB01": {"copies": MEMBERS}}}
    return complete(
        {"speed": 0, "update": MONTH, "packages": {NOVEMBER: PACKAGE}, "hosts": hosts, "dags": {"DAG1": dag}}
    )


def uninstall_and_restart(lab: Bench, name: str) -> None:
    host = lab.world.hosts[name]
    with lab.world.clock.lock:
        host.exchange_build = OCTOBER
        set_exchange_files(host)
        host.hotfixes.remove(WINDOWS_UPDATE)
        host.more.update_client.installed.remove(WINDOWS_UPDATE)
        host.shutdown(cause="boot")
    lab.settle()


def test_the_removed_updates_stay_off_until_the_settings_are_taken_back(tmp_path: Path) -> None:
    enter, leave, verify = commands(PAGE)
    settings = yaml.safe_load("".join(code_blocks(PAGE, "yaml")))
    with bench(estate(), tmp_path, extra=QUICK) as lab:
        assert lab.run().outcome == "done"
        assert lab.run(extra=settings).outcome == "refused"

        for name in MEMBERS:
            # Exchange suppresses the fourth move of a database within an hour.
            with lab.world.clock.lock:
                lab.world.clock.sleep(3600)
            entered = run_command(lab, enter.replace("ex1", name), settings)
            assert entered.status == 0, problems(entered)
            assert lab.world.referee.witness.state(name) == "out_of_service", problems(entered)
            uninstall_and_restart(lab, name)
            assert lab.world.referee.witness.without_mail() == []
            left = run_command(lab, leave.replace("ex1", name), settings)
            assert left.status == 0, problems(left)
            assert unavailable(lab) == [], problems(left)

        verified = run_command(lab, verify, settings)
        assert verified.status == 0, problems(verified)
        assert {verdict["verdict"] for verdict in verified.record["verdicts"].values()} == {"not_known"}
        kept_off = lab.run(extra=settings)
        assert kept_off.status == 0, problems(kept_off)
        assert not kept_off.plan["changes"], problems(kept_off)

        planned = {step["object"] for step in lab.run("plan").plan["steps"] if step["step"] == "install_update"}
        assert len(planned) == len(MONTH), planned
        assert lab.world.referee.report()["violations"] == []


def test_a_suppressed_switchover_leaves_the_server_in_service_and_says_to_wait(tmp_path: Path) -> None:
    enter = commands(PAGE)[0]
    suppressed = {"dag": "DAG1", "on": "move DB01", "do": "suppressed"}
    with bench(estate(), tmp_path, faults=[suppressed], extra=QUICK) as lab:
        stopped = run_command(lab, enter, {})
        assert stopped.status == 2
        assert unavailable(lab) == []
        assert "DB01 -SkipMoveSuppressionChecks" in str(stopped.record["problems"]).replace("'", "")
        assert run_command(lab, enter, {}).status == 0
