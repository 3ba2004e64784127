# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site's copy of a topology's role is refused, because the original would run in its place."""

import re
import shutil
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.faults.administrator import unavailable
from ansible_collections.mailops.exchange.tests.support.faults.moments import during_setup, run_until
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import CLUSTER, DAG, Played, site

ROOT = Path(__file__).parents[3]
PLAYBOOK = """
- ansible.builtin.import_playbook: mailops.exchange.start_run
- hosts: exchange_servers_to_update
  serial: 1
  gather_facts: false
  %s
- ansible.builtin.import_playbook: mailops.exchange.finish_run
"""
LISTED = PLAYBOOK % "roles: [our_cluster]"
BY_VARIABLE = PLAYBOOK % """tasks: [include_role: {name: "{{ 'our_cluster' }}"}]"""
REFUSAL = "The role our_cluster is a copy"


def copy_role(folder: Path, role: str = "exchange2003_cluster") -> None:
    shutil.copytree(ROOT / "roles" / role, folder / "roles/our_cluster")


def messages(played: Played) -> list[str]:
    return [str(result.get("msg")) for _module, result in played.results]


@pytest.mark.ci
def test_a_copy_is_refused_before_any_change(tmp_path: Path) -> None:
    copy_role(tmp_path)
    with site(CLUSTER, tmp_path) as here:
        played = here.play(LISTED)
    assert played.status
    assert REFUSAL in str(messages(played))
    assert played.changes == []


def test_a_copy_that_a_variable_names_is_refused_before_a_server_leaves_service(tmp_path: Path) -> None:
    copy_role(tmp_path)
    with site(CLUSTER, tmp_path) as here:
        played = here.play(BY_VARIABLE)
    assert played.status
    assert REFUSAL in str(messages(played))
    assert not {"cluster_service", "cluster_group"} & {module for module, _result in played.results}


@pytest.mark.parametrize("playbook", [LISTED, BY_VARIABLE], ids=["listed", "variable"])
@pytest.mark.parametrize(
    ("estate", "role"), [(CLUSTER, "exchange2003_cluster"), (DAG, "exchange_dag")], ids=["2003", "DAG"]
)
def test_a_rerun_returns_its_interrupted_server_and_updates_no_other(
    tmp_path: Path, estate: dict[str, Any], role: str, playbook: str
) -> None:
    copy_role(tmp_path, role)
    with site(estate, tmp_path) as here:
        run_until(here.bench, during_setup(here.bench))
        played = here.play(playbook)
        assert played.status
        assert REFUSAL in str(messages(played))
        assert unavailable(here.bench) == []
        assert sum(here.lab.world.referee.report()["installations"].values()) == 1


def test_the_manual_adapts_a_role_without_a_copy(tmp_path: Path) -> None:
    section = (ROOT / "docs/own-playbooks.md").read_text(encoding="utf-8").partition("### To adapt a role")[2]
    for name, text in re.findall(r"```yaml\n# (\S+)\n(.*?)```", section.partition("\n## ")[0], re.DOTALL):
        (tmp_path / name).parent.mkdir(parents=True)
        (tmp_path / name).write_text(text, encoding="utf-8")

    with site(CLUSTER, tmp_path) as here:
        step_tasks = {"move_group": str(tmp_path / "steps/move_group.yml")}
        said = messages(here.play(LISTED, extra={"mailops_exchange_step_tasks": step_tasks}).succeeded())
    assert [line for line in said if line.endswith("is next.")] == ["n2 is next.", "n1 is next."]
    assert said.index("EVS1 moves.") < said.index("EVS1 has moved.")
