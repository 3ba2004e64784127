# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Any field may be missing from a state file. The rerun then finishes the update, or says what is wrong with it."""

import json
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, QUICK, extra
from ansible_collections.mailops.exchange.tests.support.faults.administrator import wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench

Field = tuple[str, ...]
"""The name of a file, and the keys that lead to a field in it."""

MAINTENANCE = "server.json/maintenance/"
SE = {"product": "se"}
DAG = {"members": ["ex1", "ex2"], "witness": "fs1", "databases": {"DB1": {"copies": ["ex1", "ex2"]}}}
CASES: dict[str, tuple[dict[str, Any], tuple[str, ...]]] = {
    "dag": (
        {
            "update": "exchange-2026-10-su",
            "hosts": {"ex1": SE, "ex2": {**SE, "build": "15.2.2562.56"}},
            "dags": {"DAG1": DAG},
        },
        ("server.json/format", "server.json/group/", "server.json/health/", MAINTENANCE, "server.json/services/"),
    ),
    "custom tasks": (
        {"update": "agent", "tools": {"agent": ["ex1"]}, "hosts": {"ex1": SE}},
        ("server.json/tasks/", "hooks.json", "run.json"),
    ),
    "edge": (ESTATES["edge"], (MAINTENANCE,)),
    "cumulative update": (ESTATES["cumulative update"], ("configuration.json",)),
    "connector": (
        {
            "update": "exchange2003-sp2",
            "hosts": {"mbx1": {"service_pack": 1, "services": {"TrendServer": "running"}}},
            "directory_connector": {"host": "mbx1"},
        },
        ("services.json", "connector.json", "backup-due.json"),
    ),
    "2003 cluster": (ESTATES["2003 cluster"], ("owners.json",)),
    "2003 front ends": (ESTATES["2003 front ends"], ("balancing.json",)),
    "5.5 server": (ESTATES["5.5 server"], ("exchange.json", "optimizer.json")),
}
"""Each estate, and the files or entries that are tried with it."""


def started(name: str, folder: Path, *, imitated: bool) -> AbstractContextManager[Bench]:
    settings = extra(name) if name in ESTATES else dict(QUICK)
    if name == "custom tasks":
        folder.mkdir(exist_ok=True)
        (folder / "hook.yml").write_text("- ansible.builtin.debug: {msg: done}")
        settings["mailops_exchange_hooks"] = {"after_turn": str(folder / "hook.yml")}
    return bench(complete({"speed": 0, "weather": "calm", **CASES[name][0]}), folder, extra=settings, imitated=imitated)


def state_files(lab: Bench) -> Iterator[tuple[Any, str, Any]]:
    """Yield file system, path and content of each state file."""
    for host in lab.world.hosts.values():
        folder = rf"{host.system_root}\mailops\roll"
        for name in host.files.listdir(folder) if host.files.exists(folder) else ():
            if name.endswith(".json"):
                yield host.files, rf"{folder}\{name}", json.loads(host.files.read(rf"{folder}\{name}"))


def fields(value: Any, above: Field) -> Iterator[tuple[Field, dict[str, Any]]]:
    """Yield each field with the mapping that has it. The first row of a table represents the others."""
    if isinstance(value, list):
        yield from fields(value[0], above) if value else ()
    elif isinstance(value, dict):
        table = any(key != key.lower() for key in value)
        for key in sorted(value)[:1] if table else list(value):
            yield (*above, key), value
            yield from fields(value.get(key), (*above, key))


def fields_of(path: str, content: Any) -> dict[Field, dict[str, Any]]:
    return dict(fields(content, (path.rpartition("\\")[2],)))


def rerun_without(field: Field, name: str, folder: Path, *, imitated: bool = False) -> str:
    """Kill a run when it has saved a field, delete the field, and rerun. Return what is wrong then."""
    with started(name, folder, imitated=imitated) as lab:

        def spoil(kill: Callable[[], None]) -> None:
            for files, path, content in state_files(lab):
                if holder := fields_of(path, content).get(field):
                    del holder[field[-1]]
                    files.write(path, json.dumps(content).encode())
                    kill()

        assert lab.run(between=spoil).killed, field
        if field[0] == "run.json":
            # A lock that does not name its process counts until its heartbeat is old.
            wait(lab, 3600)
        try:
            run = lab.run()
        except Exception as error:
            return repr(error)
        said = str(run.record["problems"])
        return "" if run.outcome == "done" or field[0] in said else said


def test_the_interval_of_a_dag(tmp_path: Path) -> None:
    assert rerun_without(("server.json", "group", "moves_home_every"), "dag", tmp_path) == ""


@pytest.mark.explore(release=["dag", "edge", "2003 cluster", "5.5 server"])
@pytest.mark.parametrize("name", CASES)
def test_each_field(tmp_path: Path, name: str) -> None:
    found: dict[Field, Any] = {}
    with started(name, tmp_path, imitated=True) as lab:

        def collect(kill: Callable[[], None]) -> None:
            for _files, path, content in state_files(lab):
                found.update(fields_of(path, content))

        assert lab.run(between=collect).outcome == "done"
    tried = []
    for wanted in CASES[name][1]:
        own = [field for field in found if "/".join(field).startswith(wanted)]
        assert own, f"the run has not written {wanted}"
        tried += own
    wrong = {
        field: rerun_without(field, name, tmp_path / str(number), imitated=True) for number, field in enumerate(tried)
    }
    assert {field: what for field, what in wrong.items() if what} == {}
