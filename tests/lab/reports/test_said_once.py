# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of a first update do not repeat themselves on the terminal."""

import pytest
import yaml

from ansible_collections.mailops.exchange.tests.support.estates.for_guards import SERVER, SU
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES, ROOT, serving


def test_the_plan_is_shown_once_and_verify_has_none(tmp_path, monkeypatch):
    monkeypatch.setenv("ANSIBLE_STDOUT_CALLBACK", "mailops.exchange.terminal")
    offer = {"kb": "KB9900101", "title": "Cumulative Update for Microsoft server operating system (KB9900101)"}
    hosts = {name: {**SERVER, "windows_updates": [offer]} for name in ("ex1", "ex2")}
    with serving(tmp_path, {"update": [SU, "windows-updates"], "speed": 0, "hosts": hosts}) as lab:
        first = lab.play("ready").output
        second = lab.play("ready").output
        pilot = lab.play("apply", "--limit", "ex1")
        verify = lab.play("verify")

    assert "To arrange" in first
    assert "To arrange" not in second + pilot.output + verify.output
    assert first.count("  ex1: Install") == 2, "with several updates, the plan says which server gets which"
    assert "only a check" in second
    assert "only a check" not in pilot.output
    assert pilot.status == 0
    assert f"Plan {pilot.record['digest']}" in pilot.output
    assert pilot.output.count("User impact") == pilot.output.count("HealthChecker.ps1") == 1
    assert "Restart ex1" not in pilot.output.split("instead of in the next step")[1]
    assert verify.status == 2
    assert "patches.html" in verify.output
    assert "Wave" not in verify.output
    assert "FAILED" not in verify.output


def test_ready_tells_each_problem_once(tmp_path, monkeypatch):
    monkeypatch.setenv("ANSIBLE_STDOUT_CALLBACK", "mailops.exchange.terminal")
    estate = {"update": SU, "speed": 0, "hosts": {"ex1": SERVER}, "operator": {"read_release_notes": False}}
    with serving(tmp_path, estate) as lab:
        run = lab.play("ready")
    text = " ".join(run.output.split()).lower()
    assert run.status == 2
    assert text.count("nobody has confirmed") == text.count("not ready") == text.count("exchange.confirm") == 1


def test_a_plan_with_a_limit_is_recognized_by_the_next_process(tmp_path, monkeypatch):
    """Ansible's filter difference returns the order of a set, which differs from process to process."""
    hosts = {f"ex{number}": SERVER for number in range(1, 6)}
    with serving(tmp_path, {"update": SU, "speed": 0, "hosts": hosts}) as lab:
        for seed in ("1", "2"):
            monkeypatch.setenv("PYTHONHASHSEED", seed)
            output = lab.play("ready", "--limit", "ex1").output
    assert "Unchanged since" in output


def test_each_refusal_and_the_due_backup_of_a_cluster_are_told_once(tmp_path, monkeypatch):
    monkeypatch.setenv("ANSIBLE_STDOUT_CALLBACK", "mailops.exchange.terminal")
    estate = yaml.safe_load((ESTATES / "example.yml").read_text(encoding="utf-8")) | {"speed": 0}
    del estate["hosts"]["mbx1"]
    without_serial = tmp_path / "site.yml"
    without_serial.write_text(
        (ROOT / "examples/exchange2003-cluster/site.yml").read_text().replace("  serial: 1\n", "")
    )

    with serving(tmp_path, estate) as lab:
        limited = lab.play("apply", "--limit", "n2")
        runs = {
            "N1 is not part of this run": limited,
            "has no update nonsense": lab.play("apply", "-e", "mailops_exchange_update=nonsense"),
            "not the plan that was approved": lab.play("apply", "-e", f"approved_plan={'a' * 64}"),
            "The batch is too large": lab.play(str(without_serial)),
            "full backup due": lab.play("apply"),
            "full backup due of": lab.play("verify"),
        }

    for words, run in runs.items():
        assert " ".join(run.output.split()).count(words) == 1, run.output[-3000:]
    assert "Remove --limit" in limited.output
    assert "--limit n2" not in limited.output


@pytest.mark.parametrize(
    "keyword", [{"rescue": [{"ansible.builtin.debug": {}}]}, {"ignore_errors": True}], ids=["rescued", "ignored"]
)
def test_a_refusal_that_does_not_end_the_play_of_a_user_is_shown(keyword, tmp_path, monkeypatch):
    monkeypatch.setenv("ANSIBLE_STDOUT_CALLBACK", "mailops.exchange.terminal")
    role = {"ansible.builtin.include_role": {"name": "mailops.exchange.preflight"}}
    tasks = [{"block": [role], **keyword}]
    playbook = tmp_path / "own.yml"
    playbook.write_text(yaml.safe_dump([{"hosts": "exchange_servers", "gather_facts": False, "tasks": tasks}]))
    estate = {"update": SU, "speed": 0, "hosts": {"ex1": SERVER}, "operator": {"read_release_notes": False}}
    with serving(tmp_path, estate) as lab:
        run = lab.play(str(playbook))
    assert run.status == 0, run.output
    assert " ".join(run.output.split()).lower().count("nobody has confirmed") == 1, run.output
