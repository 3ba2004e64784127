# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The callback works in real runs of ansible-playbook, with an action that returns its own arguments."""

import json
import signal
import socket
import subprocess
import time
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.callback.change_record import (
    CallbackModule,
    collection_version,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.recording.playbook_record import ABORTED
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.runbook import runbook
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.schedule import make_schedule
from ansible_collections.mailops.exchange.tests.lab.reports.callback_site import PLUGINS, prepared, say, site
from ansible_collections.mailops.exchange.tests.support.data.dag_facts import plain
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_dags import DagWorld
from ansible_collections.mailops.exchange.tests.support.data.planner_world import SP2, World, two_nodes

__all__ = ["site"]


def run(site: Path, plays: list[dict[str, Any]], *arguments: str) -> subprocess.CompletedProcess[str]:
    """Run plays on n1 and n2."""
    command, environment = prepared(site, plays, *arguments)
    return subprocess.run(command, cwd=site, env=environment, capture_output=True, text=True, timeout=120, check=False)


def record(site: Path) -> dict[str, Any]:
    """Return the record in the default folder."""
    loaded: dict[str, Any] = json.loads((site / "mailops-exchange-record" / "record.json").read_text())
    return loaded


def roll(site: Path) -> tuple[dict[str, Any], list[dict[str, Any]]]:
    """Return a plan for two nodes, and plays that take its steps in a loop."""
    plan = make_plan(two_nodes().estate(), [SP2], {})
    (site / "plan.json").write_text(json.dumps(plan))
    plays = [
        {
            "tasks": [
                {
                    "mailops.exchange.rolling_plan": {"result": {"plan": plan, "runbook": runbook(plan)}},
                    "run_once": True,
                },
                {
                    "mailops.exchange.say": {"step": "{{ item }}", "fails_at": "{{ fails_at | default(-1) | int }}"},
                    "vars": {"plan": "{{ lookup('file', 'plan.json') | from_json }}"},
                    "loop": "{{ plan.steps | selectattr('host', 'eq', inventory_hostname) }}",
                    "loop_control": {"label": "{{ item.index }}"},
                },
            ]
        }
    ]
    return plan, plays


def test_a_complete_roll_is_done(site: Path) -> None:
    plan, plays = roll(site)
    done = run(site, plays)
    assert done.returncode == 0, done.stdout + done.stderr
    found = record(site)
    assert found["outcome"] == "done"
    assert found["update"] == "exchange2003-sp2"
    assert [step["index"] for step in found["steps"]] == list(range(len(plan["steps"])))
    assert all(step["status"] == "ok" for step in found["steps"])
    assert found["virtual_servers"]["mail/EVS1"]["moves"] == 2
    assert [bool(step.get("unpredictable")) for step in found["steps"]].count(True) == 2
    assert any("mail/EVS1" in text and "full backup" in text for text in found["due"])
    assert found["ended"] >= found["started"]
    assert "CHANGE RECORD" in done.stdout
    assert "mailops-exchange-record/record.html" in done.stdout
    page = (site / "mailops-exchange-record" / "record.html").read_text()
    assert "Exchange Server 2003 Service Pack 2" in page
    assert "WARNING" not in done.stdout + done.stderr


def test_check_mode_is_planned(site: Path) -> None:
    plays = roll(site)[1]
    run(site, plays, "--check")
    found = record(site)
    assert found["outcome"] == "planned"
    assert found["check_mode"] is True
    assert found["due"] == []
    assert found["virtual_servers"] == {"mail/EVS1": {"outages": [], "moves": 0}}


def test_a_play_in_check_mode_is_planned(site: Path) -> None:
    plays = roll(site)[1]
    run(site, [{**plays[0], "check_mode": "{{ rehearsal }}", "vars": {"rehearsal": True}}])
    assert record(site)["outcome"] == "planned"


def test_a_plan_only_is_planned(site: Path) -> None:
    plan = make_plan(two_nodes().estate(), [SP2], {})
    run(site, [{"tasks": [{"mailops.exchange.rolling_plan": {"result": {"plan": plan}}}]}])
    assert record(site)["outcome"] == "planned"


def test_a_failed_item_stops_the_record(site: Path) -> None:
    plan, plays = roll(site)
    at = next(step["index"] for step in plan["steps"] if step["step"] == "install_update")
    failed = run(site, plays, "-e", f"fails_at={at}")
    found = record(site)
    assert failed.returncode == 2
    assert found["outcome"] == "stopped"
    assert found["problems"] == [{"host": "n2", "what": "It broke", "remedy": "Mend it"}]
    broken = [step for step in found["steps"] if step["status"] == "failed"]
    assert [(step["index"], step["msg"]) for step in broken] == [(at, "It broke")]
    assert "What to do: Mend it" in failed.stdout
    assert len(found["steps"]) == len({step["index"] for step in found["steps"]})


def test_ignored_items_do_not_stop_it(site: Path) -> None:
    plan, plays = roll(site)
    plays[0]["tasks"][1]["ignore_errors"] = True
    at = next(step["index"] for step in plan["steps"] if step["step"] == "verify_host")
    run(site, plays, "-e", f"fails_at={at}")
    found = record(site)
    assert found["outcome"] == "done"
    assert found["problems"] == []
    assert [step["status"] for step in found["steps"] if step["index"] == at] == ["ignored"]


def test_no_plan_is_refused(site: Path) -> None:
    problems = [{"host": "n1", "what": "It has failed.", "remedy": "Look."}]
    said = {"failed": True, "msg": "No plan", "problems": problems}
    task = {"mailops.exchange.rolling_plan": {"updates": ["exchange2003-sp2"], "result": said}}
    run(site, [{"tasks": [{**task, "run_once": True}]}], "-e", "awx_job_id=4711", "-e", "awx_user_name=rossi")
    found = record(site)
    assert found["outcome"] == "refused"
    assert found["problems"] == problems
    assert found["update"] == "exchange2003-sp2"
    assert found["user"] == "rossi"
    assert found["job"] == "4711"
    assert found["control_node"] == socket.gethostname()
    page = (site / "mailops-exchange-record" / "record.html").read_text()
    assert "It has failed." in page
    assert "rossi, job 4711" in page


def test_a_gate_of_the_playbook_refuses(site: Path) -> None:
    plan = make_plan(two_nodes().estate(), [SP2], {})
    tasks = [
        {"mailops.exchange.rolling_plan": {"result": {"plan": plan}}},
        {"ansible.builtin.fail": {"msg": "No backup"}},
    ]
    run(site, [{"tasks": tasks}])
    found = record(site)
    assert found["outcome"] == "refused"
    assert {problem["what"] for problem in found["problems"]} == {"No backup"}


def test_unreachable_is_a_problem(site: Path) -> None:
    run(site, [{"tasks": [say(unreachable="no answer")]}])
    found = record(site)
    assert found["outcome"] == "refused"
    assert {problem["host"] for problem in found["problems"]} == {"n1", "n2"}
    assert "no answer" in found["problems"][0]["what"]


@pytest.mark.parametrize(
    ("rescue", "outcome"), [({"debug": {"msg": "mended"}}, "done"), ({"fail": {"msg": "Stop: It broke"}}, "stopped")]
)
def test_a_rescue_decides(site: Path, rescue: dict[str, Any], outcome: str) -> None:
    changed = say(
        result={"changed": True, "step": {"index": 0, "step": "note_owners", "phase": "prepare", "object": "n1"}}
    )
    broken = say(result={"failed": True, "msg": "It broke"})
    run(site, [{"tasks": [changed, {"block": [broken], "rescue": [rescue]}]}])
    found = record(site)
    assert found["outcome"] == outcome
    assert [problem["what"] for problem in found["problems"]] == (["It broke"] * 2 if outcome == "stopped" else [])


def test_secrets_stay_out(site: Path) -> None:
    censored = {**say(result={"changed": True, "msg": "hunter2"}), "no_log": True}
    told = say(
        result={
            "failed": True,
            "msg": "schtasks /ru A\\b /rp hunter2 failed",
            "step": {"index": 1, "step": "install_update", "object": "x", "phase": "update"},
            "before": {"password": "hunter2"},
            "secret": "hunter2",
        }
    )
    run(site, [{"tasks": [censored, told]}])
    for path in (site / "mailops-exchange-record").iterdir():
        assert "hunter2" not in path.read_text()


def test_a_playbook_without_collection_tasks_writes_no_record(site: Path) -> None:
    run(site, [{"tasks": [{"ansible.builtin.fail": {"msg": "x"}}]}])
    assert not (site / "mailops-exchange-record").exists()


def test_reading_only_leaves_nothing(site: Path) -> None:
    run(site, [{"tasks": [say(result={"exchange": {"product": "2003", "service_pack": 1}})]}])
    assert not (site / "mailops-exchange-record").exists()


def test_two_inventories_in_one_folder_have_a_record_each(site: Path) -> None:
    plays = roll(site)[1]
    for name, arguments in (("prod.ini", []), ("test.ini", ["-e", "fails_at=3"])):
        (site / name).write_text("n1\nn2\n")
        said = run(site, plays, "-i", name, *arguments).stdout
    assert record(site)["outcome"] == "done"
    assert "mailops-exchange-record/inventory-test/record.html" in said
    assert json.loads((site / "mailops-exchange-record/inventory-test/record.json").read_text())["outcome"] == "stopped"


def test_an_update_has_the_name_of_the_record_after_a_command_in_its_middle(site: Path) -> None:
    plays = roll(site)[1]
    other_record = json.dumps({"run_id": "other", "changed": True})
    # The other run renames this one's files, as every run does that takes the name.
    (site / "other.sh").write_text(
        "cd mailops-exchange-record; mv record.json record-1.json; mv record.html record-1.html\n"
        f"echo '{other_record}' > record.json\n"
    )
    other_run = {"ansible.builtin.debug": {"msg": f"{{{{ lookup('pipe', 'sh {site}/other.sh') }}}}"}, "run_once": True}
    run(site, [{"tasks": [*plays[0]["tasks"], other_run]}])
    assert record(site)["outcome"] == "done"
    kept = [json.loads(file.read_text())["run_id"] for file in site.glob("mailops-exchange-record/record-*.json")]
    assert kept == ["other"]


def test_earlier_records_are_kept(site: Path) -> None:
    plays = roll(site)[1]
    run(site, plays, "--check")
    first = record(site)
    run(site, plays, "--check")
    names = sorted(path.name for path in (site / "mailops-exchange-record").iterdir())
    assert len([name for name in names if name.endswith(".json")]) == 2
    assert len([name for name in names if name.endswith(".html")]) == 2
    kept = [
        json.loads((site / "mailops-exchange-record" / name).read_text()) for name in names if name.endswith(".json")
    ]
    assert first in kept


def test_wherever_it_is_started_the_record_is_beside_the_inventory(site: Path) -> None:
    (site / "work").mkdir()
    (site / "work" / "hosts").write_text("n1\nn2\n")
    (site / "work" / "ansible.cfg").write_text("")
    command, environment = prepared(site, [{"tasks": [say(result={"changed": True})]}])
    command[command.index("n1,n2,")] = "work/hosts"
    subprocess.run(command, cwd=site, env=environment, check=True, timeout=120)
    assert (site / "work" / "mailops-exchange-record" / "record.json").exists()
    assert not (site / "mailops-exchange-record").exists()


def test_a_folder_that_cannot_be_written_leaves_the_summary(site: Path) -> None:
    """Only the file is missing: run, exit status and summary are complete, including the backups that are due."""
    plays = roll(site)[1]
    (site / "mailops-exchange-record").write_text("in the way")
    done = run(site, plays)
    assert done.returncode == 0
    why = f"it could not be written: {site / 'mailops-exchange-record'} is not a folder"
    last = done.stdout[done.stdout.index("CHANGE RECORD") :]
    assert "full backup due" in last
    assert f"  Record: {why}\n" in last
    # Ansible wraps a warning, even within a long path.
    assert "".join(done.stderr.split()).count("".join(f"The change record: {why}. The run continues.".split())) == 1


@pytest.mark.parametrize(
    "how",
    [signal.SIGKILL, signal.SIGINT, signal.SIGTERM, signal.SIGHUP],
    ids=["killed", "interrupted", "ended", "hung up"],
)
@pytest.mark.usefixtures("all_forks")
def test_a_run_that_is_ended_says_stopped(site: Path, how: signal.Signals) -> None:
    plan, plays = roll(site)
    # Python ignores a Ctrl-C during a fork, so it is sent when the task has started.
    waits = {"ansible.builtin.debug": {"msg": f"{{{{ lookup('pipe', 'touch {site}/waits; sleep 30') }}}}"}}
    first, second = next(iter(plan["turns"].values()))["steps"][:2]
    # It stands in for the second step.
    waits["vars"] = {"exchange_roll_steps": [second]}
    plays[0]["tasks"] = [plays[0]["tasks"][0], say(step=first), waits]
    command, environment = prepared(site, plays, "-e", "my_password=hunter2")

    # The tests may have been started by nohup, or in the background of a script.
    command = ["env", "--default-signal=HUP,INT", *command]
    with subprocess.Popen(command, cwd=site, env=environment, stdout=subprocess.PIPE, text=True) as process:
        deadline = time.monotonic() + 60
        while not (site / "waits").exists():
            assert time.monotonic() < deadline
            time.sleep(0.05)
        process.send_signal(how)
        said = process.communicate(timeout=60)[0]

    found = record(site)
    assert found["outcome"] == "stopped"
    assert found["ended"] is None
    assert [step["words"] for step in found["unfinished_steps"]] == [second["words"]]
    # The first step has taken n2 out of its cluster.
    assert found["next_step"] == "To return n2 to service, rerun the same command (this also updates n1)."

    # Whether it was Ctrl-C or AWX that stopped the run, its output explains how to continue.
    last = said.partition("CHANGE RECORD")[2]
    if how is signal.SIGKILL:
        assert not last
    else:
        assert f"Interrupted in step {second['index'] + 1}: {second['words']}." in last
        assert "rerun (this also updates n1):\n  ansible playbook -i n1,n2, -e ... play.json" in last.replace(
            "__main__.py", "ansible"
        )


def test_several_servers_keep_their_levels(site: Path) -> None:
    """The level "before" is the first one that was read, and "after" the last one."""
    world = World()
    world.server("n1")
    plan = make_plan(world.estate(), [SP2], {})
    seen = [
        say(result={"exchange": {"product": "2003", "version": "6.5", "service_pack": pack, "hotfixes": []}})
        for pack in (1, 2)
    ]
    steps = [say(step=step) for step in plan["steps"]]

    run(
        site,
        [
            {
                "hosts": "n1",
                "tasks": [{"mailops.exchange.rolling_plan": {"result": {"plan": plan}}}, seen[0], *steps, seen[1]],
            }
        ],
    )
    found = record(site)
    assert found["outcome"] == "done"
    assert found["hosts"]["n1"]["before"]["service_pack"] == 1
    assert found["hosts"]["n1"]["after"]["service_pack"] == 2
    assert any(text.startswith("n1: full backup due") for text in found["due"])


def test_a_plan_that_goes_on_with_another_keeps_its_digest(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    plan = make_plan(two_nodes().estate(), [SP2], {})
    schedule = make_schedule(plan, {})
    for digest in ("1" * 64, "2" * 64, "3" * 64):
        # A separate run each time.
        callback = CallbackModule()
        monkeypatch.setattr(callback, "get_option", lambda name: str(tmp_path))
        callback._begin()
        callback._write_plan({"plan": {**plan, "digest": digest}, "schedule": schedule})
    assert json.loads((tmp_path / "plan.json").read_text())["earlier_digests"] == ["1" * 64, "2" * 64]
    (tmp_path / "plan.json").write_text("no plan")
    callback._write_plan({"plan": plan, "schedule": schedule})
    assert json.loads((tmp_path / "plan.json").read_text())["earlier_digests"] == []


def test_the_record_says_which_version_wrote_it() -> None:
    """In a checkout, galaxy.yml has the version."""
    galaxy = yaml.safe_load((PLUGINS.parent / "galaxy.yml").read_text(encoding="utf-8"))
    assert collection_version() == galaxy["version"]


def test_a_task_that_takes_several_steps_tells_each(site: Path) -> None:
    """One task moves several databases, and a failed move is reported as the failure of its step."""
    world = DagWorld()
    world.dag("DAG1", plain(3, {"DB01": "12", "DB02": "12"}))
    plan = world.plan()
    moves = [step for step in plan["turns"]["ex1"]["steps"] if step["step"] == "move_database"]
    rows = [{"step": step, "changed": True, "before": step["before"], "after": step["after"]} for step in moves]
    rows[1] |= {"failed": True, "msg": "It moved too often lately", "changed": False}
    failed = {"failed": True, "changed": True, "msg": rows[1]["msg"], "remedy": "Wait", "steps": rows}
    tasks = [
        {"mailops.exchange.rolling_plan": {"result": {"plan": plan, "runbook": ""}}, "run_once": True},
        {**say(result=failed), "run_once": True},
    ]
    run(site, [{"tasks": tasks}])
    found = record(site)
    assert [(step["object"], step["status"]) for step in found["steps"]] == [("DB01", "ok"), ("DB02", "failed")]
    assert found["databases"]["DAG1/DB01"]["moves"] == 1
    assert [problem["remedy"] for problem in found["problems"]] == ["Wait"]


@pytest.mark.parametrize(
    "task",
    [
        {"ansible.builtin.pause": {"seconds": 1}},
        {"ansible.builtin.debug": {}, "changed_when": True, "notify": "Reboot"},
        {"contoso.tools.patch": {}},
    ],
    ids=["pause", "missing handler", "unknown module"],
)
def test_a_run_that_ansible_ends_is_not_called_interrupted(site: Path, task: dict[str, Any]) -> None:
    plan, plays = roll(site)
    first, second = plan["turns"]["n2"]["steps"][:2]
    (site / "custom.json").write_text(json.dumps([task]))
    tasks = [say(step=first), {"ansible.builtin.include_tasks": "custom.json"}, say(step=second)]
    ended = run(site, [{"tasks": plays[0]["tasks"][:1]}, {"hosts": "n2", "strategy": "free", "tasks": tasks}])
    last, found = ended.stdout.partition("CHANGE RECORD")[2], record(site)
    assert ended.returncode != 0
    assert found["outcome"] == "stopped"
    assert found["ended"]
    assert [(each["what"], each["remedy"]) for each in found["problems"]] == [ABORTED]
    assert f"Stopped at step {second['index'] + 1}" in last
    assert "nterrupted" not in last
    assert "continues on the server" not in last
