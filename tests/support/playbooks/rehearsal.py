# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the playbooks against the lab: as one rehearsal, or step by step against a lab that keeps running."""

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from zlib import crc32

import yaml

from ansible_collections.mailops.exchange.tests.support.playbooks.step_order import assert_plan_order, predictable_part

ROOT = Path(__file__).resolve().parents[3]
ESTATES = ROOT / "lab" / "estates"
WEATHER = "LAB_WEATHER"
"""Variable with the weather of all runs, if one was chosen (``--weather`` of pytest)."""
LIMIT = 600
"""Seconds after which a rehearsal counts as hanging. This is a timeout of the test, not a measurement."""

TOOLS = Path(sys.executable).parent
"""The folder with Python and Ansible."""


@dataclass
class Run:
    """Result of a run."""

    status: int
    output: str
    record: dict[str, Any]
    referee: dict[str, Any] = field(default_factory=dict)
    journal: list[dict[str, Any]] = field(default_factory=list)

    @property
    def steps(self) -> list[tuple[str, str, str, bool]]:
        """Steps that a plan can predict, for the comparison of check mode and run."""
        return [predictable_part(step) for step in self.record["steps"] if not step.get("unpredictable")]

    @property
    def changing(self) -> list[dict[str, Any]]:
        """Changing calls that reached a host."""
        return [entry for entry in self.journal if entry["changes"]]

    def times(self, virtual_server: str) -> tuple[int, int]:
        """Return how often a virtual server went offline before the final failover test, and in total."""
        found = self.referee["availability"][virtual_server]
        return found["before_failover_test"]["times"], found["times"]


def two_nodes(**changes: Any) -> dict[str, Any]:
    """Return a small estate without waits: an active/passive cluster with service pack 1 everywhere."""
    estate = {
        "update": "exchange2003-sp2",
        "speed": 0,
        "hosts": {"n1": {"cluster": "mail"}, "n2": {"cluster": "mail"}},
        "clusters": {"mail": {"virtual_servers": {"EVS1": {"owner": "n1", "preferred_owners": ["n1"]}}}},
    }
    return merge(estate, changes)


def merge(base: dict[str, Any], changes: dict[str, Any]) -> dict[str, Any]:
    """Merge two mappings deeply. The changes take precedence."""
    merged = dict(base)
    for key, value in changes.items():
        both = isinstance(value, dict) and isinstance(merged.get(key), dict)
        merged[key] = merge(merged[key], value) if both else value
    return merged


def write(folder: Path, name: str, content: Any) -> Path:
    """Write a YAML file and return its path."""
    folder.mkdir(parents=True, exist_ok=True)
    path = folder / name
    path.write_text(yaml.safe_dump(content, allow_unicode=True, sort_keys=False), encoding="utf-8")
    return path


def weather() -> str:
    """Return the chosen weather, or that of the running test, which is always the same.

    A rehearsal prints it.
    """
    name = os.environ.get("PYTEST_CURRENT_TEST", "").partition(" ")[0]
    return os.environ.get(WEATHER) or str(crc32(name.encode()) % 1000)


def rehearse(
    folder: Path,
    estate: dict[str, Any] | Path,
    *,
    faults: list[dict[str, Any]] | None = None,
    check: bool = False,
    arguments: list[str] | None = None,
) -> Run:
    """Rehearse an estate as `make rehearse` does."""
    path = estate if isinstance(estate, Path) else write(folder, "estate.yml", estate)
    out = folder / ("check" if check else "run")
    command = [str(TOOLS / "python"), "-m", "lab", "rehearse", str(path), "--out", str(out)]
    # A fault strikes at a numbered call, and other weather would change the numbers.
    command += ["--weather", "calm" if faults else weather()]
    command += ["--check"] if check else []
    command += ["--faults", str(write(folder, "faults.yml", faults))] if faults else []
    command += ["--", *arguments] if arguments else []
    environment = os.environ | {"PATH": f"{TOOLS}:{os.environ['PATH']}"}
    done = subprocess.run(
        command, cwd=ROOT, env=environment, capture_output=True, text=True, timeout=LIMIT, check=False
    )
    return collect(out, done)


def collect(out: Path, done: subprocess.CompletedProcess[str]) -> Run:
    """Read the files of a run, and check the order of its steps. Missing files are empty."""
    files = {}
    # A run without changes does not replace the record of one with changes.
    records = [path for name in ("record", "checked") if (path := out / f"{name}.json").exists()]
    newest = max(records, key=lambda path: path.stat().st_mtime_ns, default=out / "record.json")
    for name, path in (("record", newest), ("referee", out / "referee.json")):
        files[name] = json.loads(path.read_text(encoding="utf-8")) if path.exists() else {}
    assert_plan_order(files["record"])
    journal = out / "journal.jsonl"
    lines = journal.read_text(encoding="utf-8").splitlines() if journal.exists() else []
    return Run(
        done.returncode,
        done.stdout + done.stderr,
        files["record"],
        files["referee"],
        [json.loads(line) for line in lines],
    )


class Serving:
    """A lab that listens until the test ends. Playbooks are run against it one after the other."""

    def __init__(self, out: Path) -> None:
        self.out = out
        self.inventory = out / "inventory.yml"

    def play(self, playbook: str, *arguments: str, record: str = "record") -> Run:
        """Run a playbook of the collection, or one given by its path. Its record is written to a separate folder."""
        named = playbook if playbook.endswith(".yml") else f"mailops.exchange.{playbook}"
        folder = self.out / record
        environment = os.environ | {
            "ANSIBLE_CALLBACKS_ENABLED": "mailops.exchange.change_record",
            "MAILOPS_EXCHANGE_RECORD_DIR": str(folder),
        }

        done = subprocess.run(
            [str(TOOLS / "ansible-playbook"), "-i", str(self.inventory), named, *arguments],
            cwd=ROOT,
            env=environment,
            capture_output=True,
            text=True,
            timeout=LIMIT,
            check=False,
        )
        before = len(self.calls)
        run = collect(folder, done)
        run.journal = self.calls
        assert len(run.journal) >= before

        return run

    @property
    def calls(self) -> list[dict[str, Any]]:
        """Journal so far."""
        return [json.loads(line) for line in (self.out / "journal.jsonl").read_text(encoding="utf-8").splitlines()]


@contextmanager
def serving(folder: Path, estate: dict[str, Any], faults: list[dict[str, Any]] | None = None) -> Iterator[Serving]:
    """Start a lab in the background and stop it at the end."""
    out = folder / "lab"
    # Calm weather, because the number of each call counts.
    path = write(folder, "estate.yml", {"weather": "calm", **estate})
    lab = [sys.executable, "-m", "lab"]
    command = [*lab, "serve", str(path), "--out", str(out), "--detach"]
    command += ["--faults", str(write(folder, "faults.yml", faults))] if faults else []
    subprocess.run(command, cwd=ROOT, check=True, timeout=LIMIT)
    try:
        yield Serving(out)
    finally:
        subprocess.run([*lab, "stop", "--out", str(out)], cwd=ROOT, check=True, timeout=LIMIT)


#: Settings that lead to the lab instead of real servers: its ports, its clock, and a logon without Kerberos.
PLUMBING = ("time_scale", "poll_interval", "web_port", "mail_port", "shell")


def lead_to_lab(folder: Path, lab: dict[str, Any]) -> None:
    """Write the addresses of the lab next to the inventory, which stays as ``begin`` has written it."""
    for name, variables in lab["hosts"].items():
        write(folder / "host_vars", f"{name}.yml", variables)
    settings = {f"mailops_exchange_{name}": lab["vars"][f"mailops_exchange_{name}"] for name in PLUMBING}
    write(folder / "group_vars", "exchange_servers.yml", {**settings, "mailops_exchange_transport": "ntlm"})
