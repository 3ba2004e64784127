# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The terminal output for operators, in real runs of ansible-playbook with an action that returns its own arguments."""

import json
import subprocess
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.wrapping import wrap_text
from ansible_collections.mailops.exchange.tests.lab.reports.callback_site import prepared, say, site

__all__ = ["site"]

WHY = "the installer ended with exit code 1603"
HOOK = [{"name": "Call the balancer", "ansible.builtin.debug": {"msg": "web1 is out"}}]
STEP = {"index": 3, "of": 12, "step": "install_update", "object": "su", "phase": "update", "words": "Install it on n1"}
FAILED = {
    "failed": True,
    "changed": True,
    "step": STEP,
    "msg": f"The update was not installed: {WHY}.",
    "problems": [{"host": "n1", "what": WHY, "remedy": "Pause the antivirus."}],
    "output": "schtasks /ru A /rp hunter2",
    "services": {"MSExchangeIS": "stopped"},
}
TURN = [
    {"name": "Look", **say(result={"changed": True, "msg": "seen"}), "loop": [1, 2]},
    {"name": "Never", "ansible.builtin.debug": {"msg": "never"}, "when": False},
    {"name": "Read what may be missing", **say(result={"failed": True, "msg": "no group"}), "ignore_errors": True},
    {"name": "Tell", "ansible.builtin.debug": {"msg": "Whole: 100 %\n{braces} [stay]"}, "run_once": True},
    {"name": "Run the site's hook", "ansible.builtin.include_tasks": "{{ playbook_dir }}/../../../../../hook.json"},
    {
        "name": "Carry out the plan",
        # The steps of a plan are items of a loop.
        "block": [{"name": "Install", **say(result=FAILED), "loop": [1]}],
        "rescue": [{"name": "Give back", **say(result={"changed": True})}],
    },
    {"name": "Stop", "ansible.builtin.fail": {"msg": f"The update of n1 failed: {FAILED['msg']}"}},
]


def night(site: Path, *arguments: str, **variables: str) -> subprocess.CompletedProcess[str]:
    """Run a playbook of the collection for n1, with a custom hook."""
    books = site / "tree/ansible_collections/mailops/exchange/playbooks"
    books.mkdir(exist_ok=True)
    play = {"name": "Update the servers", "hosts": "n1", "gather_facts": False, "tasks": TURN}
    nobody = {"name": "Update the front-ends", "hosts": "nobody", "gather_facts": False, "tasks": TURN}
    (books / "night.yml").write_text(json.dumps([nobody, play]))
    (site / "hook.json").write_text(json.dumps(HOOK))
    command, environment = prepared(site, [], *arguments)
    environment |= {"ANSIBLE_STDOUT_CALLBACK": "mailops.exchange.terminal", **variables}
    return subprocess.run(
        [*command[:-1], "mailops.exchange.night"],
        cwd=site,
        env=environment,
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )


def test_a_failure_is_said_once_and_tasks_are_not(site: Path) -> None:
    done = night(site)
    assert done.returncode == 2
    said, record = done.stdout.split("\nCHANGE RECORD")
    file = next((site / "mailops-exchange-record").glob("failed-*-n1.json"))
    own, rest = said.split("\nTASK [Call the balancer]", 1)
    assert own.splitlines() == ["Update the servers ...", "Whole: 100 %", "{braces} [stay]"]
    assert '"msg": "web1 is out"' in rest
    assert rest.partition("n1: FAILED")[2].splitlines() == [
        ": Install it on n1",
        f"  - {WHY}",
        "    What to do: Pause the antivirus.",
        f"  Full result of the task: {file}",
    ]
    assert WHY in record
    assert json.loads(file.read_text())["services"] == FAILED["services"]
    assert "hunter2" not in file.read_text() + done.stdout + done.stderr


def test_a_message_of_several_hosts_is_printed_once_with_all_their_names(site: Path) -> None:
    tasks = [
        {"name": "Ask", **say(result={"failed": True, "msg": "no"}), "when": "inventory_hostname == 'n1'"},
        {"name": "Reach", **say(result={"failed": True, "msg": "The domain has no controller that answers."})},
    ]
    command, environment = prepared(site, [{"tasks": [{"block": tasks[:1], "ignore_errors": True}, tasks[1]]}])
    environment["ANSIBLE_STDOUT_CALLBACK"] = "mailops.exchange.terminal"
    done = subprocess.run(command, cwd=site, env=environment, capture_output=True, text=True, timeout=120, check=False)
    assert [part.count("no controller that answers") for part in done.stdout.split("CHANGE RECORD")] == [1, 1], (
        done.stdout
    )
    assert done.stdout.count("FAILED: Reach") == 1
    assert done.stdout.count("FAILED for the same reason") == 1


def test_a_pipe_receives_progress_while_the_task_is_still_running(site: Path) -> None:
    tasks = [{"ansible.builtin.pause": {"seconds": 20}}, {"name": "Next task", "ansible.builtin.debug": {}}]
    command, environment = prepared(site, [{"tasks": tasks}])
    environment |= {"ANSIBLE_STDOUT_CALLBACK": "mailops.exchange.terminal", "PYTHONUNBUFFERED": ""}
    with subprocess.Popen(command, cwd=site, env=environment, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout
        assert any(line.startswith("Pausing for 20 seconds") for line in process.stdout)
        process.terminate()
        assert "Next task" not in process.stdout.read()


def test_one_v_adds_no_raw_results(site: Path) -> None:
    shown = night(site, "-v").stdout
    assert "skipping: [n1]" not in shown
    assert shown.count(WHY) == night(site).stdout.count(WHY)


def test_with_vv_everything_is_shown(site: Path) -> None:
    shown = night(site, "-vv").stdout
    assert "PLAY RECAP" in shown
    assert "skipping: [n1]" in shown
    assert "changed: [n1] => (item=1)" in shown
    assert shown.partition("CHANGE RECORD")[2].count(WHY) == 1


def test_awx_makes_its_own_callback_of_it(site: Path) -> None:
    runner = pytest.importorskip("ansible_runner")
    (site / "artifacts").mkdir()
    shown = night(
        site,
        ANSIBLE_CALLBACK_PLUGINS=str(Path(runner.__file__).parent / "display_callback" / "callback"),
        ANSIBLE_STDOUT_CALLBACK="awx_display",
        ORIGINAL_STDOUT_CALLBACK="mailops.exchange.terminal",
        AWX_ISOLATED_DATA_DIR=str(site / "artifacts"),
    )
    text = shown.stdout + shown.stderr
    assert "n1: FAILED: Install it on n1" in text, text
    assert "TASK [Look]" not in text, text
    assert list((site / "mailops-exchange-record").glob("failed-*-n1.json"))


@pytest.mark.parametrize(
    ("line", "lines"),
    [
        ("  - " + "word " * 14, ["  - " + "word " * 11 + "word", "    word word"]),
        ("    12. " + "word " * 12, ["    12. " + "word " * 10 + "word", "        word"]),
        ("C:\\" + "x" * 70, ["C:\\" + "x" * 70]),
    ],
)
def test_lines_are_folded_between_words(line: str, lines: list[str]) -> None:
    assert wrap_text(line, 63).split("\n") == lines
    assert wrap_text(line, 0) == line
