# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rehearse without ansible-playbook. This is much faster than ``support.rehearse``, with the same arguments and result.

Hosts are updated one after the other, and only the actions write files.
"""

from collections.abc import Callable
from contextlib import nullcontext
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete, load_estate
from ansible_collections.mailops.exchange.tests.support.faults.moments import Moment, fault_at
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import Run


def rehearse(
    folder: Path,
    estate: dict[str, Any] | Path,
    *,
    faults: list[dict[str, Any]] | None = None,
    check: bool = False,
    arguments: list[str] | None = None,
    at: Callable[[Bench], Moment] | None = None,
    do: str = "kill",
) -> Run:
    """Rehearse an estate like ``support.rehearse``, and again if the run was killed.

    ``arguments``: extra variables. ``at``: a function of ``moments``, for the moment at which the fault ``do`` strikes.
    """
    read = {**load_estate(estate), "speed": 0} if isinstance(estate, Path) else complete(estate)
    given = [{"times": 1, **fault} for fault in faults or []]
    out = folder / ("check" if check else "run")
    out.mkdir(parents=True, exist_ok=True)
    with bench(read, out, faults=given, extra=_extra(arguments or [])) as lab:
        with fault_at(lab, at(lab), do) if at else nullcontext():
            run = lab.run(check=check)
        if run.killed:
            run = lab.run()
        lab.settle()
        referee = lab.world.referee.report()
        assert lab.lab.trouble == []
        status = 0 if run.outcome in ("done", "planned") else 2
        return Run(status, "\n".join(run.said), run.record, referee, list(lab.world.journal.entries))


def _extra(arguments: list[str]) -> dict[str, Any]:
    found: dict[str, Any] = {}
    for option, value in zip(arguments[::2], arguments[1::2], strict=True):
        assert option == "-e", option
        name, equals, text = value.partition("=")
        found |= yaml.safe_load(value) if value.startswith("{") else {name: text if equals else None}
    return found
