# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure one real ``apply`` against the lab, and compare its counts with counts.json. ``make benchmark`` runs it.

docs/development/benchmarks.md explains the figures. All but processor time and memory are counted by the
lab, or read from its clock.
"""

import argparse
import json
import resource
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path
from typing import Any
from unittest.mock import patch

from ansible_collections.mailops.exchange.lab.estate.loader import EstateError, complete, load_estate
from ansible_collections.mailops.exchange.lab.powershell.shells import Shells
from ansible_collections.mailops.exchange.lab.protocols.winrm import HttpConnection
from ansible_collections.mailops.exchange.lab.rehearsal import playbook
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import INVENTORY, PASSWORD, typed, write_files
from ansible_collections.mailops.exchange.lab.rehearsal.run import RECORD
from ansible_collections.mailops.exchange.lab.rehearsal.running_tasks import ATTENDANCE, RunningTasks
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.world import World
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.first_inventory import (
    CONFIGURATION_WITH_INVENTORY,
)
from ansible_collections.mailops.exchange.tests.benchmarks.large_dags import large_dags

ESTATE, COUNTS = (Path(__file__).resolve().with_name(name) for name in ("five_servers.yml", "counts.json"))
LABELS = {
    "seconds": "seconds in maintenance mode beyond installer and restart",
    "around": "seconds of calls and waiting around installer and restart",
    "tasks": "tasks",
    "sessions": "Exchange sessions",
    "round_trips": "round trips",
}
PERCENT = 5
"""A count fails if it is so much above the committed one."""
LIMIT = 4 * 3600
"""Real seconds after which a playbook counts as hanging."""

WORK = ("install_update", "restart_host")
"""Steps that run the installer, and that restart the server."""

Rows = Sequence[Mapping[str, Any]]


def judge(found: Mapping[str, float], committed: Mapping[str, float]) -> tuple[list[str], int]:
    """Return a line for each count and one with the verdict, and the exit code."""
    over = [name for name in LABELS if 100 * found[name] >= (100 + PERCENT) * committed[name]]
    lines = [
        f"{found[name]:8g} {label} (committed: {committed[name]:g}, {found[name] / committed[name] - 1:+.1%})"
        for name, label in LABELS.items()
    ]
    if not over:
        return [*lines, f"Passed: no count is {PERCENT} % above {COUNTS.name}."], 0
    what = ", ".join(LABELS[name] for name in over)
    remedy = "If that is intended, run make benchmark ARGS=--write, and follow docs/development/benchmarks.md."
    return [*lines, f"FAILED: {PERCENT} % or more above {COUNTS.name}: {what}. {remedy}"], 1


def between(begin: str, end: str) -> float:
    """Return the seconds from one time to another."""
    return (datetime.fromisoformat(end) - datetime.fromisoformat(begin)).total_seconds()


def seconds_beyond(host: str, steps: Rows, calls: Rows) -> float:
    """Return the seconds from draining a server's transport until it runs again, without installer and restart."""
    own = [step for step in steps if step["host"] == host]
    (begin,), (end,) = ([s for s in own if s["step"] == word] for word in ("begin_maintenance", "end_maintenance"))
    during = [
        call for call in calls if between(begin["started"], call["time"]) >= 0 >= between(end["ended"], call["time"])
    ]
    drains = f"Set-ServerComponentState -Identity {host.upper()} -Component HubTransport"
    first = next(call for call in during if call["call"].startswith(drains))
    # The state file names the service, too, and is written when the server is back in service.
    on_host = [call for call in during if call["host"] == host and "server.json" not in call["call"]]
    last = [call for call in on_host if "MSExchangeTransport" in call["call"]][-1]
    return between(first["time"], last["time"]) - seconds_of_work(own)


def seconds_of_work(steps: Rows) -> float:
    """Return the duration of the steps that install and restart."""
    return sum(between(step["started"], step["ended"]) for step in steps if step["step"] in WORK)


class OwnTime:
    """Seconds for which installers have run, and from each request for a restart until Windows was up again."""

    def __init__(self, world: World) -> None:
        """Begin to count."""
        self.seconds = 0.0
        self._clock = world.clock
        self._since: dict[tuple[str, str], float] = {}
        world.observers.append(self._observe)

    def _observe(self, kind: str, facts: dict[str, Any]) -> None:
        for begin, end in (("installer_started", "installer_ended"), ("shutdown", "up")):
            if kind == begin:
                self._since[facts["host"].name, end] = self._clock.time
            elif kind == end:
                self.seconds += self._clock.time - self._since.pop((facts["host"].name, end))


@contextmanager
def counted(owner: type, method: str) -> Iterator[list[None]]:
    """Yield a list that gets an item for each call of a method of the lab."""
    calls: list[None] = []
    original = getattr(owner, method)

    def counting(*arguments: Any) -> Any:
        calls.append(None)
        return original(*arguments)

    with patch.object(owner, method, counting):
        yield calls
    if not calls:
        raise SystemExit(f"FAILED: the lab has never called {owner.__name__}.{method}, by which the benchmark counts.")


def run(arguments: Sequence[str], folder: Path, environment: Mapping[str, str]) -> float:
    """Run ansible-playbook, and return the processor seconds of it and its workers."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    command = [str(playbook.find_ansible()), *arguments]
    done = subprocess.run(
        command, cwd=folder, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=LIMIT
    )
    if done.returncode:
        raise SystemExit(
            f"{done.stdout[-3000:]}{done.stderr}\nFAILED: {arguments[0]} has ended with {done.returncode}."
        )
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def prepare(lab: Lab, folder: Path) -> tuple[list[str], Mapping[str, str]]:
    """Write a user's files for a run against the lab, and return the arguments and environment of ansible-playbook."""
    write_files(lab, folder)
    lab.world.clock.step()
    RunningTasks(folder).watch(lab.world)
    environment = playbook.environment(folder, lab.controller_address.rpartition(".")[0], alone=True)
    (folder / playbook.CONFIGURATION).write_text(CONFIGURATION_WITH_INVENTORY, encoding="utf-8")
    arguments = ["-i", str(folder / INVENTORY), *(["--connection-password-file", PASSWORD] if typed(lab) else [])]
    lab.world.referee.run_started()
    return arguments, environment


def measure(estate: dict[str, Any], folder: Path, extra: Sequence[str]) -> tuple[dict[str, float], list[str]]:
    """Update an estate, and return the counts for a server, and lines with the figures that are not judged."""
    with counted(HttpConnection, "_handle") as requests, counted(Shells, "_create") as sessions, Lab(estate) as lab:
        own = OwnTime(lab.world)
        arguments, environment = prepare(lab, folder)
        processor = run([playbook.PLAYBOOK, *arguments, *extra], folder, environment)
        with lab.world.clock.lock:
            broken = [*lab.world.referee.report()["violations"], *lab.trouble]

    record = json.loads((folder / RECORD).read_text(encoding="utf-8"))
    steps = record["steps"]
    hosts = [step["host"] for step in steps if step["step"] == "end_maintenance"]
    if broken or record["outcome"] != "done" or set(hosts) != set(estate["hosts"]):
        problem = broken or f"the outcome is {record['outcome']}, and maintenance mode has ended on {hosts}"
        raise SystemExit(f"FAILED: expected an update of all servers, with Exchange 2013 or later; {problem}.")

    tasks = (folder / ATTENDANCE).read_text(encoding="utf-8").count(" begin ")
    around = seconds_of_work(steps) - own.seconds
    totals = {"around": around, "tasks": tasks, "sessions": len(sessions), "round_trips": len(requests)}
    seconds = round(max(seconds_beyond(host, steps, lab.world.journal.entries) for host in hosts))
    hours = between(steps[0]["started"], max(step["ended"] for step in steps)) / 3600
    return {"seconds": seconds} | {name: round(total / len(hosts), 1) for name, total in totals.items()}, [
        f"{len(hosts)} servers were updated in {hours:.1f} simulated hours.",
        f"{processor / len(hosts):.1f} processor seconds per server. Compare them only with a run at the same time.",
        f"The largest process has needed {resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss / 1024:.0f} MB.",
    ]


def compare_check_mode(estate: dict[str, Any], folder: Path, extra: Sequence[str]) -> list[str]:
    """Run ``apply`` in check mode and then for real, and return a line with the cost of each."""
    lines = []
    with Lab(estate) as lab:
        arguments, environment = prepare(lab, folder)
        journal = lab.world.journal
        for label, options in (("Check mode", ["--check"]), ("Real run", [])):
            calls_before = len(journal.entries)
            processor = run([playbook.PLAYBOOK, *arguments, *extra, *options], folder, environment)
            lines.append(f"{label}: {processor:.0f} processor seconds, {len(journal.entries) - calls_before} calls.")
    return lines


def main(arguments: Sequence[str]) -> int:
    """Measure, print the figures, and return the exit code."""
    parser = argparse.ArgumentParser(prog="make benchmark", description="Measure one apply against the lab.")
    either = parser.add_mutually_exclusive_group()
    either.add_argument("--write", action="store_true", help=f"save the counts in {COUNTS.name}")
    either.add_argument("--estate", type=Path, help="measure another estate, and compare nothing")
    either.add_argument("--servers", type=int, help="measure so many servers in DAGs of up to 16, and compare nothing")
    parser.add_argument("--check", action="store_true", help="only compare the cost of check mode and of the real run")
    parser.add_argument("-e", action="append", default=[], metavar="NAME=VALUE", help="a setting for that estate")
    options = parser.parse_args(arguments)
    another = options.estate or options.servers is not None
    if options.e and not another:
        parser.error("-e needs another estate: ESTATE=file")

    if options.check and options.write:
        parser.error("--check has no counts to save")
    if options.servers is not None and options.servers < 1:
        parser.error("--servers needs a number above 0")

    try:
        estate = complete(large_dags(options.servers)) if options.servers else load_estate(options.estate or ESTATE)
    except EstateError as error:
        raise SystemExit(str(error)) from None

    settings = [f"-e{setting}" for setting in options.e]
    with tempfile.TemporaryDirectory() as folder:
        if options.check:
            print(*compare_check_mode(estate, Path(folder), settings), sep="\n")
            return 0
        found, lines = measure(estate, Path(folder), settings)

    print(*lines, "For a server:", sep="\n")
    if options.write:
        COUNTS.write_text(json.dumps(found, indent=2) + "\n", encoding="utf-8")
    if another:
        lines, code = [f"{found[name]:8g} {label}" for name, label in LABELS.items()], 0
    else:
        lines, code = judge(found, json.loads(COUNTS.read_text(encoding="utf-8")))

    print(*lines, sep="\n")
    return code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
