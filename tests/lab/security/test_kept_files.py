# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run leaves no files on a server but those in docs/development/server-files.md, each as long as that page says."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.lab.security.kept_files import PLACE, kept
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

SU = "exchangese-rtm-kb5128895"
WINDOWS = "KB5066586"


def estate(update: Any, directory: dict[str, str] | None = None, **server: Any) -> dict[str, Any]:
    written = {"update": update, "speed": 0, "weather": "calm", "hosts": {"ex1": {"product": "se", **server}}}
    return complete(written | ({"directory": directory} if directory else {}))


def test_each_state_file_goes_when_its_work_is_done_and_the_package_stays(tmp_path: Path) -> None:
    hook = write(tmp_path, "hook.yml", [{"ansible.builtin.fail": {"msg": "Not now."}, "when": "failing is defined"}])
    extra = {"mailops_exchange_hooks": {"after_turn": str(hook)}}

    def after_the_installer(kill: Callable[[], None]) -> None:
        if lab.world.hosts["ex1"].files.exists(rf"{PLACE}\{SU}\exit.txt"):
            kill()

    with bench(estate(SU), tmp_path, extra=extra) as lab:
        extra |= {"approved_plan": lab.run("plan").plan["digest"], "awx_job_id": 7}
        assert kept(lab) == set()
        assert lab.run(between=after_the_installer).killed
        # server.json keeps the baseline until the change is done.
        waiting = {f"{SU}\\", r"roll\hooks.json", r"roll\approved.json", r"roll\server.json"}
        assert kept(lab) == {*waiting, r"roll\run.json"}
        lab.settle()
        assert lab.run(extra={"failing": True}).status == 2
        assert kept(lab) == waiting
        assert lab.run().status == 0
        assert kept(lab) == {f"{SU}\\"}
        assert any(name.endswith(".exe") for name in lab.world.hosts["ex1"].files.listdir(rf"{PLACE}\{SU}"))


def test_the_files_of_a_cumulative_update_stay(tmp_path: Path) -> None:
    old = estate("exchangese-rtm", {"prepared_for": "exchange2019-cu14"}, product="2019", build="15.2.1544.25")
    with bench(old, tmp_path) as lab:
        assert lab.run().status == 0
        assert kept(lab) == {"exchangese-rtm\\", "directory\\", "configuration\\", r"roll\configuration.json"}
        assert lab.world.hosts["ex1"].files.listdir(rf"{PLACE}\configuration") == ["15.2.1544.25"]


def test_a_declined_update_is_remembered_until_it_is_installed(tmp_path: Path) -> None:
    with bench(
        estate(
            f"windows2019-{WINDOWS.lower()}",
            product="2019",
            os="server2019",
            hotfixes=["KB5131085"],
            superseded=[WINDOWS],
        ),
        tmp_path,
    ) as lab:
        files, state_file = lab.world.hosts["ex1"].files, rf"{PLACE}\roll\superseded.json"
        assert lab.run().status == 0
        assert files.exists(state_file)
        lab.world.hosts["ex1"].hotfixes.remove("KB5131085")
        lab.world.estate["hosts"]["ex1"]["superseded"].clear()
        assert lab.run().status == 0
        assert not files.exists(state_file)
        assert WINDOWS in lab.world.hosts["ex1"].hotfixes


def test_marks_that_survive_a_reboot_are_remembered_until_another_one_clears_them(tmp_path: Path) -> None:
    marked = estate("pending-restart", pending_restart="servicing", restart_mark_stays="servicing")
    with bench(marked, tmp_path) as lab:
        assert lab.run().status == 0
        assert kept(lab) == {r"roll\restart_marks.json"}
        lab.world.hosts["ex1"].more.update_client._mark_stays = None
        lab.world.hosts["ex1"].hotfixes.append("KB5005112")
        assert lab.run().status == 0
        assert kept(lab) == set()
