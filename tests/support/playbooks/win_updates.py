# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let a bench run the real action plugin of ansible.windows.win_updates. The lab plays only its PowerShell module.

That module starts its work, reports it to each poll, and is cancelled at the end [V, ansible.windows 3.7.0].
"""

import signal
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from unittest.mock import patch

import yaml

from ansible.errors import AnsibleConnectionFailure
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.tests.support.playbooks import in_process
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench

MODULE = "ansible.windows.win_updates"
PSRP = {"ansible_connection": "psrp", "ansible_psrp_protocol": "http", "ansible_psrp_auth": "ntlm"}
_SUCCEEDED = 2
_FAILED = 4


def progress_of(result: dict[str, Any]) -> list[dict[str, Any]]:
    """Return what the module reports to its action plugin for a result of the lab."""
    selected, filtered = result["updates"].values(), result["filtered_updates"].values()
    found = {
        "updates": [{**row, "kb": [f"KB{each}" for each in row["kb"]]} for row in (*selected, *filtered)],
        "filtered": [{"id": row["id"], "reasons": row["filtered_reasons"]} for row in filtered],
    }
    downloads = [{"id": row["id"], "result_code": _SUCCEEDED, "hresult": 0} for row in selected if row["downloaded"]]
    installations = [
        {
            "id": row["id"],
            "result_code": _SUCCEEDED if row["installed"] else _FAILED,
            "hresult": row.get("failure_hresult_code", 0),
        }
        for row in selected
        if row["installed"] or "failure_msg" in row
    ]
    end = {name: result.get(name, False) for name in ("changed", "failed", "reboot_required")}
    end["exception"] = {"message": result["msg"]} if end["failed"] else None
    steps = {"search_result": found, "download_result": {"info": downloads}, "install_result": {"info": installations}}
    return [{"task": task, "result": each} for task, each in {**steps, "exit": end}.items()]


class _Module:
    def __init__(self, lab: Bench) -> None:
        self._world, self._others = lab.world, in_process._EXECUTE_MODULE
        self._results: dict[str, dict[str, Any]] = {}

    def execute(self, action: Any, *arguments: Any, **options: Any) -> dict[str, Any]:
        if options.get("module_name") != MODULE:
            return self._others(action, *arguments, **options)
        host, given = options["task_vars"]["inventory_hostname"], options["module_args"]
        if given["_operation"] == "start":
            with self._world.clock.lock:
                client = self._world.hosts[host].more.update_client
                self._results[host] = client.call({**given, "timeout": action._task.timeout})
            return {}
        result = self._results[host]
        if result.get("unreachable"):
            raise AnsibleConnectionFailure(result["msg"])
        if given["_operation"] == "cancel":
            return {}
        if result.get("timedout"):
            # The task's time has passed in the lab, so Ansible's alarm rings now.
            assert signal.alarm(0), "the task has no time limit"
            signal.raise_signal(signal.SIGALRM)
        return {"output": progress_of(result)}


@contextmanager
def real_plugin(estate: dict[str, Any], folder: Path, *, extra: Any = None, **options: Any) -> Iterator[Bench]:
    """Yield a bench whose servers have the connection psrp, and whose catalogue leaves windows-updates as it is."""
    with bench(estate, folder, extra={**PSRP, **(extra or {})}, **options) as lab:
        entries = yaml.safe_load((folder / CATALOGUE).read_text(encoding="utf-8"))
        del entries["windows-updates"]
        (folder / CATALOGUE).write_text(yaml.safe_dump(entries), encoding="utf-8")
        with patch.object(in_process, "_EXECUTE_MODULE", _Module(lab).execute):
            yield lab
