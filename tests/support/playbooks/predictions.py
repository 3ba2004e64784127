# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that check mode equals the run without changes, and that plans predict the final state and outages."""

from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.tests.support.estates.random_up_to_2003 import Case
from ansible_collections.mailops.exchange.tests.support.faults.moments import fault_at
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.step_order import predictable_part

#: A run may be interrupted once. The next one must succeed.
ATTEMPTS = 2


class Broken(AssertionError):
    """A promise was broken."""


def require(good: bool, *words: Any) -> None:
    """Raise Broken with these words if the condition is false."""
    if not good:
        raise Broken("\n".join(str(word) for word in words))


def try_case(case: Case, folder: Path, *, imitated: bool = False) -> str:
    """Try a case and return the outcome of the first run. Raises Broken with the expected and the actual result."""
    return try_estate(case, case.estate, folder, imitated=imitated)


def try_estate(case: Case, estate: dict[str, Any], folder: Path, *, imitated: bool = False) -> str:
    """Try a case with another completed estate. ``imitated``: see ``lab_runs``."""
    several = (estate["operator"] or {}).get("sites_at_once", 1) != 1
    order = {"seed": case.seed if imitated else 0, "side_by_side": several and not case.wire}
    with bench(estate, folder, wire=case.wire, extra=case.extra, imitated=imitated, **order) as lab:
        first, closed = "", False
        for attempt in range(ATTEMPTS):
            begun = len(lab.world.journal.entries)
            check = lab.run(check=True)
            sent = [entry["call"] for entry in lab.world.journal.entries[begun:] if entry["changes"]]
            require(not sent, "check mode sent what changes a host:", *sent)

            # Check mode has waited until everything was finished that a killed run had started.
            open_before = _outages(lab)
            run = _run_with_fault(lab, case.cut) if case.cut and not attempt else lab.run()
            lab.world.faults.faults.clear()
            first = first or ("killed" if run.killed else run.outcome)
            lab.settle()
            _referee(lab, killed=run.killed)
            if run.killed and check.outcome == "refused":
                require(not run.steps, "steps of a run that check mode refuses:", *run.steps)
                closed = True
                continue

            if run.outcome == "refused" or check.outcome == "refused":
                require(
                    run.outcome == check.outcome, f"check: {check.outcome}, run: {run.outcome}", *_problems(run, check)
                )
                require(run.record["problems"] == check.record["problems"], "other problems", *_problems(run, check))
                # After a kill the next run needs no help. After some mishaps an operator has to repair something first.
                helped = bool(case.cut and ("fault" in case.cut or "do" in case.cut))
                require(helped or closed or not attempt, "refused after a run that was killed:", *_problems(run))
                return "refused"

            require(check.outcome == "planned", f"check mode ended as {check.outcome}", *_problems(check))
            if run.outcome == "done" and not run.killed:
                # An installation that a killed run has started may end between check mode and the run.
                busy = any("is already running" in step["reason"] for step in check.plan["steps"])
                (_part if busy else _equal)(check, run)
                final_as_planned(lab, run)
                _outages_as_planned(lab, run, open_before)
                _nothing_left(lab)
                return first

            require(not attempt and case.cut is not None, f"the run ended as {run.outcome}", *_problems(run))
            _part(check, run)

        raise AssertionError("the last attempt either ends or raises")


def _run_with_fault(lab: Bench, cut: dict[str, Any]) -> Ended:
    """Run ``apply`` with the fault that interrupts it. ``at`` names a moment for a kill, or for the fault ``do``."""
    if "at" in cut:
        with fault_at(lab, cut["at"](lab), cut.get("do", "kill")):
            return lab.run()
    if "kill" in cut:
        fault = {"controller": "run", "on": f"call {len(lab.world.journal.entries) + cut['kill']}", "do": "kill"}
    else:
        fault = dict(cut["fault"])
        if "lost" in fault:
            fault["on"] = f"call {lab.world.journal.count(fault['host']) + fault.pop('lost')}"
    lab.world.faults.load([{"times": 1, **fault}])
    return lab.run()


def _problems(*runs: Ended) -> list[str]:
    return [f"{p['host']}: {p['what']} {p['remedy']}" for run in runs for p in run.record["problems"]]


def _equal(check: Ended, run: Ended) -> None:
    """Check that the steps of check mode are those of the run."""
    if check.steps != run.steps:
        missing = [step for step in check.steps if step not in run.steps]
        more = [step for step in run.steps if step not in check.steps]
        raise Broken(
            f"steps differ.\nonly in check mode: {missing}\nonly in the run: {more}\n{check.steps}\n{run.steps}"
        )
    require(check.plan["outages"] == run.plan["outages"], "the plan says other outages in check mode")
    require(check.plan["digest"] == run.plan["digest"], "the plan has another digest in check mode")
    wanted = [s for s in run.plan["steps"] if not s.get("unpredictable")]
    told = [(s["host"], s["step"], s["object"], s["changed"]) for s in wanted]
    require(told == run.steps, "the run took other steps than the plan says:", told, run.steps)


def _part(check: Ended, run: Ended) -> None:
    """Check that the steps of an interrupted run are steps of check mode."""
    planned = list(check.steps)
    # Steps that restore something after a failure are in no plan.
    steps = [step for step in run.record["steps"] if step["phase"] != "put_back"]
    for step in sorted(steps, key=lambda step: step["index"]):
        if step.get("unpredictable") or step["status"] != "ok":
            continue
        word = predictable_part(step)
        require(word in planned, f"the run took a step that check mode did not tell: {word}", *planned)


def final_as_planned(lab: Bench, run: Ended) -> None:
    """Check that the plan has predicted the present state of the estate."""
    final, found = run.plan["final"], lab.world.referee.report()["final"]
    for name, level in final["hosts"].items():
        there = found[name]
        # The plan lists what task files install as the articles of their step, and not as a part of the level.
        steps = [step for step in run.plan["steps"] if step["host"] == name]
        announced = {article["kb"] for step in steps for article in step.get("articles", ())}
        there["hotfixes"] = [each for each in there["hotfixes"] if each not in announced]
        for key, value in level.items():
            if key in there:
                now = set(there[key]) if isinstance(value, list) else there[key]
                then = set(value) if isinstance(value, list) else value
                require(now == then, f"{name}: the plan predicted {key} {value}, and it is {there[key]}")
        require(there["up"] and not there["services_down"], f"{name}: {there}")

    names = {host.computer_name: host.name for host in lab.world.hosts.values()}
    for cluster, groups in final["clusters"].items():
        for group, then in groups.items():
            now = found[cluster][group]
            wanted = {"owner": names[then["owner"]], "state": then["state"]}
            require(now == wanted, f"{cluster}/{group}: the plan predicted {wanted}, and it is {now}")

    for dag, databases in run.plan["predicted"].get("dags", {}).items():
        then = {name: names[database["active"]] for name, database in databases.items()}
        now = found[dag]["databases"]
        require(now == then, f"{dag}: the plan predicted {then}, and it is {now}")


def _outages(lab: Bench) -> dict[str, tuple[int, bool]]:
    """Return the number of outages of each virtual server so far, and whether it is offline now."""
    found = {**lab.world.referee.availability.outages, **lab.world.referee.today.dags.outages}
    return {name: (len(each), bool(each) and each[-1].until is None) for name, each in found.items()}


def _outages_as_planned(lab: Bench, run: Ended, before: dict[str, tuple[int, bool]]) -> None:
    """Check that plan, referee and record agree about the outages."""
    after = _outages(lab)
    for name, (times, was_off) in before.items():
        seen = after[name][0] - times + was_off
        if name in run.plan["databases"]:
            _switchovers_as_planned(run, name, seen)
            continue
        planned = run.plan["outages"][name]
        require(seen == planned["times"], f"{name}: planned {planned}, the referee saw {seen} outages")
        told = run.record["virtual_servers"][name]["outages"]
        require(len(told) == planned["times"], f"{name}: planned {planned}, the record tells {told}")
        late = sum(1 for outage in told if outage["phase"] == "finish")
        require(late == planned["finish"]["times"], f"{name}: planned {planned}, the record tells {told}")


def _switchovers_as_planned(run: Ended, name: str, seen: int) -> None:
    """Check that a database was away once for each move, or with its server if it has no copies."""
    planned, told = run.plan["databases"][name], run.record["databases"][name]
    require(told["moves"] == planned["moves"], f"{name}: planned {planned}, the record tells {told}")
    if "only_on" in planned:
        require(bool(seen) == bool(planned["seconds"]), f"{name}: planned {planned}, the referee saw {seen} outages")
    else:
        require(seen == planned["moves"], f"{name}: planned {planned}, the referee saw {seen} outages")


def _referee(lab: Bench, *, killed: bool) -> None:
    """Check that neither the run nor the lab has made a mistake. Services that a killed run stopped do not count."""
    referee = lab.world.referee
    violations = [found.to_dict() for found in referee.violations] if killed else referee.report()["violations"]
    require(not violations, "violations:", *violations)
    mistakes = [*lab.world.journal.problems, *lab.lab.trouble]
    require(not mistakes, "the lab's own mistakes:", *mistakes)


def _nothing_left(lab: Bench) -> None:
    """Check that another run would change nothing."""
    begun = len(lab.world.journal.entries)
    again = lab.run(check=True)
    sent = [entry["call"] for entry in lab.world.journal.entries[begun:] if entry["changes"]]
    require(
        not sent and again.outcome in ("planned", "done"), f"looked again: {again.outcome}", *sent, *_problems(again)
    )
    require(not again.steps, "after the run, check mode still has steps:", *again.steps)
