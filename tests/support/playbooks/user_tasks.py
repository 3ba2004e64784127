# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run tasks of the collection's modules on the lab, as a playbook of a user's own does."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partialmethod
from pathlib import Path
from typing import Any
from unittest.mock import patch

import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import cmdlets
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, _Recorder, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES

CLUSTER = {
    "update": "exchange2003-sp2",
    "hosts": {name: {"cluster": "mail", "hotfixes": ["KB831464"]} for name in ("n1", "n2")},
    "clusters": {
        "mail": {
            "quorum": {"group": "Cluster Group", "owner": "n1"},
            "virtual_servers": {"EVS1": {"owner": "n1", "preferred_owners": ["n1"]}},
            "other_groups": {"File Share": {"owner": "n2"}},
        }
    },
}
DAG = {
    "update": "exchange-2026-10-su",
    "hosts": {name: {"product": "se", "services": {"AcmeMailScanner": "running"}} for name in ("ex1", "ex2")},
    "dags": {
        "DAG1": {
            "members": ["ex1", "ex2"],
            "witness": "fs1",
            "databases": {"DB01": {"copies": ["ex1", "ex2"]}, "DB02": {"copies": ["ex1", "ex2"]}},
        }
    },
}


@dataclass
class Played:
    """The end of a playbook."""

    status: int | None
    results: list[tuple[str, dict[str, Any]]]
    """The module and the result of each task and each item of a loop that was not skipped."""
    changes: list[dict[str, Any]]
    """The calls that have changed the lab."""

    @property
    def last(self) -> dict[str, Any]:
        return self.results[-1][1]

    def succeeded(self) -> Played:
        assert self.status == 0, (self.results[-1][0], self.last.get("msg"), self.last.get("remedy"))
        return self


class Site:
    """A lab, and a folder for playbooks."""

    def __init__(self, bench: Bench, folder: Path) -> None:
        self.bench, self.lab, self._folder = bench, bench.lab, folder
        self.shell = cmdlets(self.lab).get("lab_exchange_shell", {})

    def play(self, playbook: str, *, check: bool = False, **options: Any) -> Played:
        """Run the text of a playbook. ``options``: see ``Bench.run``."""
        path = self._folder / "own.yml"
        path.write_text(playbook, encoding="utf-8")
        results: list[tuple[str, dict[str, Any]]] = []

        def keep(_callback: Any, event: str, told: Any, **_unused: Any) -> None:
            if "results" not in told.result:
                results.append(
                    (told.task.action.rpartition(".")[2], {**told.result, "failed": not event.endswith("ok")})
                )

        events = ("on_ok", "on_failed", "on_unreachable", "item_on_ok", "item_on_failed")
        with patch.multiple(_Recorder, **{f"v2_runner_{event}": partialmethod(keep, event) for event in events}):
            ended = self.bench.run(path, check=check, **options)
        return Played(ended.status, results, [call for call in ended.calls if call["changes"]])

    def run(self, host: str, tasks: list[dict[str, Any]], *, check: bool = False, **keywords: Any) -> Played:
        """Run tasks on a host. The lab's ports, and its account for Exchange's cmdlets, are the defaults."""
        defaults = {
            "group/mailops.exchange.shell": self.shell,
            "mailops.exchange.web_test": {"port": self.lab.web_port},
        }
        play = {"hosts": host, "gather_facts": False, "module_defaults": defaults, "tasks": tasks, **keywords}
        return self.play(yaml.safe_dump([play], sort_keys=False), check=check)

    def violations(self) -> list[Any]:
        """Return the rules that the runs so far have broken."""
        self.bench.settle()
        return list(self.lab.world.referee.report()["violations"])


def estate(name: str) -> dict[str, Any]:
    return dict(yaml.safe_load((ESTATES / f"{name}.yml").read_text(encoding="utf-8")))


def task(module: str, /, **arguments: Any) -> dict[str, Any]:
    return {f"mailops.exchange.{module}": arguments}


@contextmanager
def site(estate: dict[str, Any], folder: Path, faults: list[dict[str, Any]] | None = None) -> Iterator[Site]:
    with bench(complete({**estate, "speed": 0, "weather": "calm"}), folder, faults=faults) as lab:
        yield Site(lab, folder)
