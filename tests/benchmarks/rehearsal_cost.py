# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cost of a playbook run for the control node, by the number of hosts.

Run it from the root of the checkout: ``.venv/bin/python tests/benchmarks/rehearsal_cost.py [PLAYBOOK ...]``, with
``--sizes 2,6`` for some sizes only and ``--check`` for check mode. The servers have Exchange 2003, a third of them
alone and the others in pairs; with ``--kind dag`` they have Exchange 2019 and are in availability groups of four. For
each size one estate of the lab is rehearsed and a line is written, for one host on average:

* how many results of tasks it had, how many calls it received, and how often somebody has logged on;
* the CPU milliseconds of ansible-playbook itself, of its workers, and of both;
* those of a playbook whose tasks do nothing, with as many results, on the same hosts: what Ansible itself takes on this
  machine. ``--alone`` leaves it out;

and in whole the most memory that ansible-playbook itself had, and it with its workers, in MB: what they share is
counted once. The lab's own work is not counted. Nothing is asserted, because the machine decides as much as the code.
``--before COMMIT`` has the same of an earlier state of the collection, with the lab that it had, in a line above each,
measured right before it.
"""

from __future__ import annotations

import argparse
import os
import re
import resource
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from importlib.util import find_spec
from itertools import count
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
TREE = "REHEARSAL_COST_TREE"
"""Variable with the folder of another state of the collection, which is measured in a process of its own."""
sys.path.insert(0, os.environ.get(TREE) or str(ROOT / ".cache" / "tree"))

import yaml

from ansible_collections.mailops.exchange.lab.protocols.ntlm import Accounts
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import INVENTORY, write_files
from ansible_collections.mailops.exchange.lab.rehearsal.playbook import environment, find_ansible
from ansible_collections.mailops.exchange.lab.rehearsal.run import JOURNAL, load
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab

# Nobody who updates servers has Python told to throw away what it has compiled.
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
SIZES = (2, 6, 12, 24)
RESULT = re.compile(r"^(ok|changed|skipping|included|failed|fatal): ", re.MULTILINE)
TICK, MB = os.sysconf("SC_CLK_TCK"), 1024
HEADS = ("results", "calls", "logons", "main ms", "workers", "CPU ms", "no-op ms", "times", "main MB", "all MB", "wall")


def pairs(hosts: int) -> dict[str, Any]:
    """So many servers, two of three in a cluster of two nodes with one virtual server; nothing waits."""
    names: dict[str, Any] = {}
    clusters: dict[str, Any] = {}
    while len(names) < hosts:
        number = len(clusters) + 1
        if hosts - len(names) < 2 or len(names) % 6 >= 4:
            names[f"mbx{len(names) + 1}"] = {}
            continue
        pair = [f"n{number}a", f"n{number}b"]
        names |= {name: {"cluster": f"mail{number}"} for name in pair}
        server = {f"EVS{number}": {"owner": pair[0], "preferred_owners": [pair[0]]}}
        clusters[f"mail{number}"] = {"nodes": pair, "virtual_servers": server}
    return {"update": "exchange2003-sp2", "speed": 0, "hosts": names, "clusters": clusters}


def groups(hosts: int) -> dict[str, Any]:
    """So many servers with Exchange 2019 in availability groups of four, each with a database that has two copies.

    One that is left over stands alone.
    """
    names = [f"ex{number}" for number in range(1, hosts + 1)]
    dags = {}
    for number, first in enumerate(range(0, hosts - 1, 4), 1):
        members = names[first : first + 4]
        copies = {f"DB{number}-{each}": [name, members[each - 1]] for each, name in enumerate(members)}
        databases = {name: {"copies": list(dict.fromkeys(where))} for name, where in copies.items()}
        dags[f"DAG{number}"] = {"members": members, "witness": f"fs{number}", "databases": databases}
    return {
        "update": "exchange-2026-10-su",
        "speed": 0,
        "hosts": {name: {"product": "2019"} for name in names},
        "dags": dags,
    }


KINDS = {"pairs": pairs, "dag": groups}
# Weather costs exchanges by chance; earlier states of the lab have none.
CALM = {"weather": "calm"} if find_spec("ansible_collections.mailops.exchange.lab.protocols.weather") else {}


class Watch(threading.Thread):
    """Looks at a process and those below it while they run."""

    def __init__(self, process: int) -> None:
        """Watch this process, from ``start`` until it ends."""
        super().__init__(daemon=True)
        self._process = Path("/proc", str(process))
        self.seconds, self.main, self.whole = 0.0, 0.0, 0.0

    def run(self) -> None:
        """Keep the CPU seconds and the most memory of the process itself, and the most memory of all."""
        with suppress(OSError, IndexError, ValueError):
            for look in count():
                times = (self._process / "stat").read_text().rpartition(")")[2].split()
                self.seconds = (int(times[11]) + int(times[12])) / TICK
                self.main = max(self.main, size(self._process / "status", "VmHWM"))
                if look % 20 == 0:
                    below = (self._process / "task" / self._process.name / "children").read_text().split()
                    everybody = [self._process, *(Path("/proc", each) for each in below)]
                    self.whole = max(self.whole, sum(size(each / "smaps_rollup", "Pss") for each in everybody))
                time.sleep(0.1)


def size(file: Path, key: str) -> float:
    """Return a line of a file below /proc in MB, or 0 if the process has ended."""
    with suppress(OSError):
        found = re.search(rf"^{key}:\s+(\d+) kB", file.read_text(), re.MULTILINE)
        return int(found[1]) / MB if found else 0.0
    return 0.0


def run(command: list[str], environment: dict[str, str]) -> tuple[str, dict[str, float]]:
    """Run ansible-playbook; what it wrote, and what it took."""
    before, begun = resource.getrusage(resource.RUSAGE_CHILDREN), time.monotonic()
    with tempfile.TemporaryFile("w+") as output:
        process = subprocess.Popen(command, env=environment, cwd=ROOT, stdout=output, stderr=subprocess.STDOUT)
        watch = Watch(process.pid)
        watch.start()
        status = process.wait()
        after, ended = resource.getrusage(resource.RUSAGE_CHILDREN), time.monotonic()
        watch.join()
        output.seek(0)
        text = output.read()
    if status:
        raise SystemExit(f"{' '.join(command)} failed:\n{text[-3000:]}")
    cpu = after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime
    return text, {"cpu": cpu, "self": watch.seconds, "main": watch.main, "all": watch.whole, "wall": ended - begun}


@contextmanager
def logons() -> Iterator[list[str]]:
    """Return the accounts that have logged on in the lab meanwhile, by whatever protocol."""
    found: list[str] = []
    step = Accounts.step

    def noted(self: Accounts, context: Any, token: bytes) -> bytes | None:
        answer = step(self, context, token)
        if context.complete:
            found.append(str(context.client_principal))
        return answer

    Accounts.step = noted  # type: ignore[method-assign]
    try:
        yield found
    finally:
        Accounts.step = step  # type: ignore[method-assign]


def nothing(folder: Path, results: int) -> Path:
    """Return a playbook with so many tasks that do nothing on each server."""
    tasks = [{"name": f"Do nothing {number}", "ansible.builtin.debug": {"msg": ""}} for number in range(results)]
    path = folder / "nothing.yml"
    play = {"name": "Do nothing", "hosts": "exchange_servers", "gather_facts": False, "tasks": tasks}
    # A worker would otherwise load the collection's connection for each of them.
    play["vars"] = {"ansible_connection": "local"}
    path.write_text(yaml.safe_dump([play], sort_keys=False), encoding="utf-8")
    return path


def measure(playbook: str, estate: dict[str, Any], folder: Path, arguments: list[str], *, alone: bool) -> list[float]:
    """Run the playbook against a new estate; the figures of the table."""
    path, hosts = folder / "estate.yml", len(estate["hosts"])
    path.write_text(yaml.safe_dump(estate, sort_keys=False), encoding="utf-8")
    lab = Lab(*load(path, None), journal=folder / JOURNAL)
    with lab, logons() as logged_on:
        write_files(lab, folder)
        command = [str(find_ansible()), "-i", str(folder / INVENTORY)]
        variables = environment(folder, lab.controller_address.rpartition(".")[0])
        # The one that has a line for each result.
        variables |= {"ANSIBLE_STDOUT_CALLBACK": "ansible.builtin.default", "ANSIBLE_DISPLAY_SKIPPED_HOSTS": "true"}
        variables |= {"ANSIBLE_COLLECTIONS_PATH": os.environ[TREE]} if TREE in os.environ else {}
        text, found = run([*command, f"mailops.exchange.{playbook}", *arguments], variables)
        results, calls = len(RESULT.findall(text)) / hosts, len(lab.world.journal.entries) / hosts
        logged_on_each = len(logged_on) / hosts
        idle = 0.0 if alone else run([*command, str(nothing(folder, round(results)))], variables)[1]["cpu"]
    own, all_of_it = found["self"] * 1000 / hosts, found["cpu"] * 1000 / hosts
    times = found["cpu"] / idle if idle else 0.0
    return [
        *(results, calls, logged_on_each, own, all_of_it - own, all_of_it, idle * 1000 / hosts, times),
        *(found["main"], found["all"], found["wall"]),
    ]


def line(name: str, found: list[float]) -> None:
    """Print what was measured."""
    print(name + "".join(f"{each:9.1f}" if each < 100 else f"{each:9.0f}" for each in found), flush=True)


def unpacked(commit: str, folder: str) -> str:
    """Have an earlier state of the collection in a folder."""
    place = Path(folder, "ansible_collections", "mailops", "exchange")
    place.mkdir(parents=True)
    packed = subprocess.run(["git", "archive", commit], cwd=ROOT, check=True, capture_output=True).stdout
    subprocess.run(["tar", "-x", "-C", str(place)], input=packed, check=True)
    return folder


def main() -> None:
    """Measure each size and print a line."""
    parser = argparse.ArgumentParser(description="What a run of the playbook costs, by the number of hosts.")
    parser.add_argument("playbooks", nargs="*", default=["apply"], help="playbooks of the collection (default: apply)")
    parser.add_argument("--sizes", default=",".join(map(str, SIZES)), help="numbers of hosts (default: %(default)s)")
    parser.add_argument("--kind", choices=KINDS, default="pairs", help="what the hosts are (default: %(default)s)")
    parser.add_argument("--check", action="store_true", help="in check mode")
    parser.add_argument("--alone", action="store_true", help="without the playbook that does nothing")
    parser.add_argument("--before", metavar="COMMIT", help="an earlier state to measure as well")
    options = parser.parse_args()
    if TREE not in os.environ:
        print(f"{'playbook':10}{'hosts':>6}" + "".join(f"{head:>9}" for head in HEADS), flush=True)
    with tempfile.TemporaryDirectory() as earlier:
        tree = unpacked(options.before, earlier) if options.before else ""
        for playbook in options.playbooks:
            for hosts in [int(each) for each in options.sizes.split(",")]:
                if tree:
                    same = [playbook, "--sizes", str(hosts), "--kind", options.kind]
                    same += [f"--{each}" for each in ("check", "alone") if getattr(options, each)]
                    subprocess.run([sys.executable, __file__, *same], env={**os.environ, TREE: tree}, check=True)
                with tempfile.TemporaryDirectory() as folder:
                    arguments = ["--check"] if options.check else []
                    estate = KINDS[options.kind](hosts) | CALM
                    found = measure(playbook, estate, Path(folder), arguments, alone=options.alone)
                line(f"{'before' if TREE in os.environ else playbook:10}{hosts:6d}", found)


if __name__ == "__main__":
    main()
