# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Workers inherit the libraries of the connection rpc from ansible-playbook, but only if a host uses it."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

MAIN = """
import atexit, sys
from ansible.cli.playbook import main
atexit.register(lambda: print("loaded:", "impacket.dcerpc.v5.rrp" in sys.modules))
main(["ansible-playbook", "-i", "127.0.0.1,", "play.yml"])
"""


@pytest.mark.parametrize(("connection", "is_loaded"), [("rpc", True), ("winrm", False)])
def test_the_main_process_loads_what_a_host_uses(tmp_path: Path, connection: str, is_loaded: bool) -> None:
    # For their unknown option, these tasks fail before they send anything.
    play = {
        "hosts": "all",
        "gather_facts": False,
        "ignore_errors": True,
        "ignore_unreachable": True,
        "vars": {"ansible_connection": "mailops.exchange.{{ kind }}", "kind": connection},
        "tasks": [{f"mailops.exchange.{module}": {"unknown": 1}} for module in ("cluster_info", "exchange_info")],
    }
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]), encoding="utf-8")

    done = subprocess.run(
        [sys.executable, "-c", MAIN],
        cwd=tmp_path,
        env={**os.environ, "PYTHONPATH": ""},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=300,
        check=True,
    )
    assert f"loaded: {is_loaded}" in done.stdout
