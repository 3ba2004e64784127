# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible itself rescues a host whose custom task was unreachable."""

import os
import re
import socket
import subprocess
import sys
from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write


def say(text: str) -> dict[str, Any]:
    return {"ansible.builtin.debug": {"msg": f"<{text}>"}}


def include(role: str, tasks_from: str, **variables: Any) -> dict[str, Any]:
    arguments = {"name": f"mailops.exchange.{role}", "tasks_from": tasks_from, "rolespec_validate": False}
    call = {"ansible.builtin.include_role": arguments, "vars": variables}
    return {"block": [call], "rescue": [say("{{ ansible_failed_result.msg[:61] }}")]}


def test_an_unreachable_task_fails_unless_it_ignores_that_itself(tmp_path: Path) -> None:
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        monitoring = {"ansible_connection": "psrp", "ansible_host": "127.0.0.1", "ansible_psrp_protocol": "http"}
        monitoring |= {"ansible_port": str(closed.getsockname()[1]), "ansible_psrp_auth": "ntlm"}
        monitoring |= {"ansible_user": "nobody", "ansible_password": "unused", "ansible_psrp_ignore_proxy": "true"}
        lost = {"name": "Mute", "ansible.builtin.raw": "echo", "delegate_to": "monitoring"}
        inner = write(tmp_path, "inner.yml", [lost, say("inner rest")])
        failing = str(write(tmp_path, "fails.yml", [{"ansible.builtin.include_tasks": str(inner)}, say("rest")]))
        ignoring = str(write(tmp_path, "ignores.yml", [lost | {"ignore_unreachable": True}, say("ignored")]))
        server = {
            "mailops_exchange_hooks": {"before_turn": failing, "after_turn": ignoring},
            "mailops_exchange_step_tasks": {"restart_host": failing},
            "mailops_exchange_rotation_leave_tasks": failing,
        }
        tasks = [
            include("exchange_roll", "hook", exchange_roll_hook="before_turn"),
            include("exchange_roll", "hook", exchange_roll_hook="after_turn"),
            include("exchange_roll", "custom_step", exchange_roll_steps=[{"step": "restart_host"}]),
            include("load_balancing", "hook", load_balancing_hook="leave"),
        ]
        inventory = write(tmp_path, "inventory.yml", {"all": {"hosts": {"ex1": server, "monitoring": monitoring}}})
        play = write(tmp_path, "play.yml", [{"hosts": "ex1", "gather_facts": False, "tasks": tasks}])
        own = {"ANSIBLE_CALLBACKS_ENABLED": "mailops.exchange.change_record", "ANSIBLE_STDOUT_CALLBACK": "default"}
        done = subprocess.run(
            [str(Path(sys.executable).with_name("ansible-playbook")), "-i", str(inventory), str(play)],
            env={**os.environ, **own, "MAILOPS_EXCHANGE_RECORD_DIR": str(tmp_path / "record")},
            capture_output=True,
            text=True,
            timeout=120,
            check=False,
        )

    told = [text.partition(":")[0] for text in re.findall(r'"msg": "<(.*)>"', done.stdout)]
    reason = "The custom task 'Mute' could not reach monitoring"
    assert done.returncode == 0, done.stdout + done.stderr
    assert told == [reason, "ignored", reason, reason], done.stdout + done.stderr
