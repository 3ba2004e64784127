# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe one night, count the verdicts of many, and compare two sweeps."""

from collections import Counter
from collections.abc import Iterable, Iterator

from ansible_collections.mailops.exchange.tests.sweep.known_findings import Limit
from ansible_collections.mailops.exchange.tests.sweep.observations import Observations
from ansible_collections.mailops.exchange.tests.sweep.oracle import Finding, more_minutes
from ansible_collections.mailops.exchange.tests.sweep.results import Results
from ansible_collections.mailops.exchange.tests.sweep.verdicts import Judgement, Verdict, judge

WORSE_MINUTES = 2
"""A night that loses more mail than this beyond the earlier sweep has got worse."""
_FAULTY = (Verdict.WRONG, Verdict.OPEN_FAULT)


def describe_findings(judgement: Judgement) -> Iterator[str]:
    for finding, cause in judgement.causes.items():
        yield f"  {finding.clause}: {finding.what}" + (f" [{cause}]" if cause else "")


def describe_night(seen: Observations, judgement: Judgement) -> str:
    """Return the story of a night by its minutes, the last lines of each run, and the verdict."""
    lines = list(seen["story"])
    for run in seen["runs"]:
        lines += ["", f"$ {run['command']}{run['last_lines']}"]
    lost = ", ".join(f"{name} {minutes:g}" for name, minutes in seen["lost_minutes"].items())
    lines += ["", *seen["errors"], f"Minutes without mail: {lost or 'none'}"]
    return "\n".join([*lines, f"{seen['night']}: {judgement.verdict}", *describe_findings(judgement)])


def summarise(results: Results, names: Iterable[str]) -> Iterator[str]:
    """Yield a table of the verdicts by topology, and a line for each limit and open fault."""
    judgements = {name: judge(results[name]) for name in names}
    by_topology: dict[str, list[str]] = {}
    for name in sorted(judgements):
        by_topology.setdefault(name.partition("/")[0], []).append(name)

    yield f"{'':14}{'nights':>7}" + "".join(f"{verdict:>12}" for verdict in Verdict) + "  processor s"
    for topology, own in [*by_topology.items(), ("all", list(judgements))]:
        counts = Counter(judgements[name].verdict for name in own)
        seconds = sum(results[name]["processor_seconds"] for name in own) / max(len(own), 1)
        yield f"{topology:14}{len(own):7}" + "".join(f"{counts[each]:12}" for each in Verdict) + f"{seconds:13.1f}"
    yield from _count_causes(judgements)


def _count_causes(judgements: dict[str, Judgement]) -> Iterator[str]:
    findings: dict[str, list[tuple[Finding, str]]] = {}
    for name, judgement in judgements.items():
        for finding, cause in judgement.causes.items():
            if cause:
                findings.setdefault(cause, []).append((finding, name))
    for cause in sorted(findings, key=lambda cause: (not isinstance(cause, Limit), cause)):
        worst, example = max(findings[cause], key=lambda each: each[0].minutes)
        count = len({name for _finding, name in findings[cause]})
        kind = "Limit" if isinstance(cause, Limit) else "OPEN FAULT"
        yield f"{kind}: {cause}. Nights: {count}. Greatest loss: {worst.minutes:.1f} minutes, in {example}"


def find_regressions(before: Results, after: Results) -> Iterator[tuple[str, str]]:
    """Yield each night of both sweeps that has become wrong or loses more mail, with what has changed."""
    for name in sorted(before.keys() & after.keys()):
        earlier = judge(before[name]).verdict
        later = judge(after[name]).verdict
        if later in _FAULTY and earlier not in _FAULTY:
            yield name, f"has become wrong ({earlier} before)"
        if before[name]["is_impossible"] or after[name]["is_impossible"]:
            continue
        for subject, minutes in more_minutes(after[name]["lost_minutes"], before[name]["lost_minutes"]).items():
            if minutes > WORSE_MINUTES:
                yield name, f"{subject} loses {minutes:g} more minutes of mail"


def count_changes(before: Results, after: Results) -> str:
    """Return a sentence on the nights of both sweeps."""
    shared = [name for name in before.keys() & after.keys() if "/" in name]
    faulty = [{name for name in shared if judge(each[name]).verdict in _FAULTY} for each in (before, after)]
    missing = len(before.keys() - after.keys())
    return (
        f"Both sweeps have {len(shared)} nights, and {missing} are only in the earlier one. "
        f"Wrong before: {len(faulty[0])}. Wrong now: {len(faulty[1])}. Mended: {len(faulty[0] - faulty[1])}."
    )
