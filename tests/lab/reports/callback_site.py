# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site with the real callback, and an action that returns its own arguments."""

import json
import os
import sys
from pathlib import Path
from typing import Any

import pytest

PLUGINS = Path(__file__).resolve().parents[3] / "plugins"
ACTION = '''
from ansible.plugins.action import ActionBase

class ActionModule(ActionBase):
    """Returns its argument ``result``."""
    _requires_connection = False
    _supports_check_mode = True

    def run(self, tmp=None, task_vars=None):
        super().run(tmp, task_vars)
        args = self._task.args
        if args.get("unreachable"):
            from ansible.errors import AnsibleConnectionFailure
            raise AnsibleConnectionFailure(args["unreachable"])
        result = {"changed": False, "failed": False, "msg": ""}
        result.update(args.get("result") or {})
        step = args.get("step")
        if step:
            result["step"] = {k: step[k] for k in ("index", "host", "cluster", "step", "object", "phase") if k in step}
            result["step"]["unpredictable"] = bool(step.get("unpredictable"))
            result["before"], result["after"] = step["before"], step["after"]
            result["changed"] = bool(step["changed"])
            if step["index"] == int(args.get("fails_at", -1)):
                result.update(failed=True, msg="It broke", remedy="Mend it", changed=True)
        return result
'''


@pytest.fixture
def site(tmp_path: Path) -> Path:
    """Return a folder with a collection that has the real callback, and actions that only return results."""
    root = tmp_path / "tree" / "ansible_collections" / "mailops" / "exchange" / "plugins"
    root.mkdir(parents=True)
    for name in ("callback", "plugin_utils"):
        (root / name).symlink_to(PLUGINS / name)
    root.with_name("roles").symlink_to(PLUGINS.with_name("roles"))
    (root / "action").mkdir()
    (root / "modules").mkdir()
    for name in ("say", "rolling_plan"):
        (root / "action" / f"{name}.py").write_text(ACTION)
        (root / "modules" / f"{name}.py").write_text("DOCUMENTATION = ''\n")
    return tmp_path


def prepared(site: Path, plays: list[dict[str, Any]], *arguments: str) -> tuple[list[str], dict[str, str]]:
    """Write the plays for n1 and n2, and return the command and its environment."""
    (site / "play.json").write_text(json.dumps([{"hosts": "all", "gather_facts": False, **play} for play in plays]))
    environment = {
        **{key: value for key, value in os.environ.items() if not key.startswith(("ANSIBLE_", "MAILOPS_"))},
        "ANSIBLE_COLLECTIONS_PATH": str(site / "tree"),
        "ANSIBLE_CALLBACKS_ENABLED": "mailops.exchange.change_record",
        "ANSIBLE_HOME": str(site / "home"),
        "ANSIBLE_NOCOLOR": "1",
        "ANSIBLE_LOCALHOST_WARNING": "0",
        "LC_ALL": "C.UTF-8",
    }
    return [sys.executable, "-m", "ansible", "playbook", "-i", "n1,n2,", *arguments, "play.json"], environment


def say(**arguments: Any) -> dict[str, Any]:
    return {"mailops.exchange.say": arguments}
