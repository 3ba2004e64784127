# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the real playbooks against a lab, and let the referee judge the run."""

import json
import shutil
import sys
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ..errors import EstateError
from ..estate.file_limits import read_object
from ..estate.loader import load_estate, load_faults
from ..estate.resolved_gates import resolve_gates
from ..invariants.disclosure import find_secrets
from ..invariants.service_loss import lost_services, without_mail
from ..protocols.weather import chosen, told
from . import confinement
from .hooks import SETTING, write_hooks
from .inventory import DOWNLOADS, FILES, INVENTORY, PASSWORD, typed, write_files
from .playbook import CONFIGURATION, KERBEROS, PLAYBOOK, NoAnsible, Playbook
from .running_tasks import ATTENDANCE, RunningTasks
from .settle import settle
from .simulation import Lab

RECORD = "record.json"
RECORD_PAGE = "record.html"
REFEREE = "referee.json"
JOURNAL = "journal.jsonl"
#: The plan for the change board, which the callback writes next to the record.
PLANS = ("plan.md", "plan.html", "plan.json")
OVERRIDES = "mailops_exchange_overrides"
GOOD = 0
STOPPED = 2
VIOLATION = 3
BROKEN = 1

Say = Callable[[str], None]


@dataclass
class Request:
    """Settings of a rehearsal."""

    estate: Path
    out: Path
    check: bool = False
    faults: Path | None = None
    extra: tuple[str, ...] = ()
    #: File for the output of the playbook. By default it is printed on the terminal.
    output: Path | None = None
    #: Gates that are overridden, whatever the estate says.
    past: tuple[str, ...] = ()
    #: Place -> custom task files that run there; see `hooks.py`.
    hooks: Mapping[str, Sequence[str]] = field(default_factory=dict)
    #: Seed of the weather if the estate has none.
    weather: int | str | None = None
    #: A playbook of the user, which runs in place of `apply`.
    own_playbook: str | None = None
    #: Waiting takes no real time, whatever the speed of the estate is.
    skips_waits: bool = False


def load(estate: Path, faults: Path | None) -> tuple[dict[str, Any], list[dict[str, Any]]]:
    """Return estate and faults, both checked. Raises EstateError."""
    loaded = load_estate(estate)
    return loaded, load_faults(faults, loaded) if faults else []


def _check_rolled(request: Request, estate: dict[str, Any]) -> None:
    """Refuse an estate without updates. Raises EstateError."""
    if not (estate["updates"] or estate.get("without_package")):
        what = "update: none is specified, and the lab has none for these versions of Exchange"
        raise EstateError(f"{request.estate}: {what}; expected the key of one (`make lab` needs none)")


def _go_past(estate: dict[str, Any], gates: tuple[str, ...]) -> None:
    """Treat these gates as resolved. Those that the lab cannot resolve are overridden in the inventory."""
    resolve_gates(estate, gates)
    said = [{"gate": gate, "reason": "The check fails now, and will be fixed before the update."} for gate in gates]
    if said:
        own = estate["settings"].get(OVERRIDES) or []
        estate["settings"] = {**estate["settings"], OVERRIDES: [*own, *said]}
        estate["gates"]["overridden"] = [*estate["gates"]["overridden"], *gates]


def clean(folder: Path) -> None:
    """Remove the files of an earlier run of the lab from its folder, and nothing else."""
    folder.mkdir(parents=True, exist_ok=True)
    for name in (
        RECORD,
        RECORD_PAGE,
        REFEREE,
        JOURNAL,
        ATTENDANCE,
        CONFIGURATION,
        KERBEROS,
        *PLANS,
        *FILES,
        *confinement.FILES,
    ):
        (folder / name).unlink(missing_ok=True)
    for name in (confinement.DIVERTED, DOWNLOADS):
        shutil.rmtree(folder / name, ignore_errors=True)


def rehearse(request: Request, say: Say = print) -> int:
    """Run the rehearsal and return its exit status.

    * 0: the outcome is `done` (in check mode `planned`), and there is no violation. A playbook of the user may write
      no record, so Ansible's exit code 0 counts in place of the outcome;
    * 2: the run was stopped, refused or left no record, and there is no violation. Also if the estate has mistakes, and
      nothing was started;
    * 3: a violation;
    * 1: an error of the lab itself.
    """
    out = request.out.resolve()
    try:
        estate, faults = load(request.estate, request.faults)
        if not request.own_playbook:
            _check_rolled(request, estate)
        _go_past(estate, request.past)
        if request.skips_waits:
            estate["speed"] = 0

        clean(out)
        if request.hooks:
            estate["settings"] = {**estate["settings"], SETTING: write_hooks(out, request.hooks)}
        lab = Lab(estate, faults, journal=out / JOURNAL)

        with lab:
            write_files(lab, out)
            if estate["weather"] is None:
                # Weather changes the numbering of calls, so a fault could strike at the wrong one.
                numbered = any(str(fault["on"]).startswith(("call ", "shell ")) for fault in faults)
                estate["weather"] = "calm" if numbered else request.weather

            lab.world.weather = chosen(estate)
            if lab.world.weather is not None:
                say(
                    f"Simulated network noise: weather {lab.world.weather} (set `weather:` in the estate to repeat it)."
                )

            lab.world.clock.step()
            attendance = RunningTasks(out)
            attendance.watch(lab.world)
            playbook = Playbook(out, lab.controller_address.rpartition(".")[0], request.output)
            has_site_variables = bool(request.own_playbook or request.extra)
            playbook.environment |= confinement.confine(lab, out, has_site_variables=has_site_variables)
            found = lab.world.referee.report()["final"]
            playbook.on_end = attendance.clear
            lab.world.kill_controller = lambda unused_host: playbook.kill()
            try:
                outcome = _run(request, lab, playbook, out, say)
            finally:
                lab.world.kill_controller = None
                (out / PASSWORD).unlink(missing_ok=True)
                (out / confinement.SERVERS).unlink(missing_ok=True)
                settle(lab.world)
                judgement = write_judgement(lab, out, found)
    except (EstateError, NoAnsible, OSError) as error:
        print(error, file=sys.stderr)
        return STOPPED

    if request.own_playbook:
        succeeded = playbook.exit_code == 0
        outcome = f"{request.own_playbook} has ended with exit code {playbook.exit_code}"
    else:
        succeeded = outcome == ("planned" if request.check else "done")
    return _report(lab, outcome, judgement, out, say, succeeded=succeeded)


def write_judgement(lab: Lab, out: Path, found: dict[str, Any] | None = None) -> dict[str, Any]:
    """Write referee.json and the whole journal, and return the referee's report. `found`: `final` at the start."""
    with lab.world.clock.lock:
        judgement: dict[str, Any] = lab.world.referee.report()
        if found is not None:
            judgement["not_back"] = lost_services(found, judgement["final"])
            judgement["without_mail"] = without_mail(found, lab.world.referee.witness)
        judgement["weather"] = {"number": lab.world.weather, "befell": dict(lab.world.befell)}
        judgement["violations"] += [found.to_dict() for found in find_secrets(lab.world, out)]
        lab.leftovers.note()
        lab.world.journal.detach()
        lab.world.journal.write(out / JOURNAL)
    text = json.dumps(judgement, indent=2, ensure_ascii=False)
    (out / REFEREE).write_text(text + "\n", encoding="utf-8")
    return judgement


def _run(request: Request, lab: Lab, playbook: Playbook, out: Path, say: Say) -> str | None:
    """Run the playbook, and again if a fault killed it. Return the outcome, or None without a record."""
    password = ["--connection-password-file", str(out / PASSWORD)] if typed(lab) else []
    arguments = [*password, *(["--check"] if request.check else []), *request.extra]
    name = request.own_playbook or PLAYBOOK
    if request.own_playbook:
        say(f"Only the servers are simulated. Your own tasks in {name} really run, such as calls to your monitoring.")
    if lab.estate["operator"] and any(package.get("by_hand") for package in lab.estate["packages"].values()):
        say("When the run asks for an operator, the lab plays one. You have nothing to do.")
    lab.world.referee.run_started()
    if playbook.run(out / INVENTORY, arguments, name):
        say("An injected fault killed the playbook. Rerunning it.")
        (out / RECORD).unlink(missing_ok=True)
        lab.world.referee.run_started()
        playbook.run(out / INVENTORY, arguments, name)
    return read_outcome(out)


def read_outcome(out: Path) -> str | None:
    """Return the outcome in the change record, or None if there is no readable record."""
    try:
        outcome = read_object(out / RECORD).get("outcome")
    except OSError:
        return None
    return outcome if isinstance(outcome, str) else None


def _report(lab: Lab, outcome: str | None, judgement: dict[str, Any], out: Path, say: Say, *, succeeded: bool) -> int:
    violations = judgement["violations"]
    say("")
    say(f"Outcome: {outcome or 'the playbook wrote no record'}")
    if judgement["availability"]:
        say("The lab measured this downtime of the stores. The run sees the servers from outside, and may count more:")

    for server, numbers in judgement["availability"].items():
        times = "once" if numbers["times"] == 1 else f"{numbers['times']} times"
        say(f"  {server}: offline {times}, {round(numbers['seconds'])} s in total")
    for line in judgement["not_back"]:
        say(f"Not back in service: {line}")

    for violation in violations:
        say(f"VIOLATION of rule {violation['rule']} at {violation['time']}, {violation['host']}: {violation['what']}")
    if not violations:
        say("The referee found no rule violation.")

    if lab.world.weather is not None:
        say(told(lab.world))
    for fault in lab.world.faults.faults:
        if not fault.struck:
            say(f"This fault was never triggered: {fault}")

    if not succeeded and (refusals := confinement.read_refusals(out)):
        say(f"Refused, because the lab does not serve it: {', '.join(refusals)}. Its addresses are in {INVENTORY}.")
    say(f"Record and journal: {out}")
    problems = [*lab.world.journal.problems, *lab.trouble]
    if problems:
        say(f"Internal error of the lab: {problems[0].strip().splitlines()[-1]}")

    if not lab.world.journal.entries:
        say("The lab has received no call, so nothing was rehearsed on its servers.")
    if violations:
        return VIOLATION
    if problems:
        return BROKEN
    return GOOD if succeeded else STOPPED
