# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Outcome of the setup of a cumulative update: exit code, log and version must agree. Pure.

The exit code does not show what went wrong, and is 0 even if an older setup has run [V, Microsoft's support pages].
"""

from __future__ import annotations

from collections.abc import Sequence

from ...formats.host import Exchange
from ...formats.update import Update
from ...updates import levels
from ...updates.security import parts
from .outcome import Outcome, exit_code_text
from .setup_log import PATH, SetupRun, read_setup_log
from .setup_troubles import explain, other_way

_AGAIN = "In the next run, Setup resumes where it failed."
_WAY_ON = {
    "prerequisites": "Setup has changed nothing. Fix the cause.",
    "broken_off": f"Exchange does not work until Setup has completed. {_AGAIN}",
}
_MENDED = "The next run restores the start types of the services, and starts one of them, before it starts Setup."
_BY_THE_RUN = {"services_disabled", "service_notes"}
"""Problems that the next run solves before it starts setup again (``service_snapshot``)."""


def judge_setup(
    update: Update, exit_code: int | None, lines: Sequence[str], after: Exchange, *, cut: str = ""
) -> Outcome:
    """Return the outcome. ``lines``: what the log contains since the start.

    ``cut``: how the job was interrupted, or "" if it was not. ``exit_code``: None if an operator has run the setup.
    """
    run = read_setup_log(lines)
    there = levels.has(update, levels.Level.of(after))
    if cut:
        return Outcome(False, False, [_problem(f"Setup was interrupted {cut}", _AGAIN)])
    problems = _of_log(update, run, exit_code, serves=after["role"] != "tools")
    if not problems and exit_code:
        what = f"Setup ended with exit code {exit_code_text(exit_code)}, but its log shows no failure"
        problems = [_problem(what, _AGAIN)]
    if not problems and not there:
        what = f"Setup reports success, but the server shows build {after['build']} instead of"
        remedy = f"Read {PATH}, and check that package.path points to Setup.exe on the new installation media."
        problems = [_problem(f"{what} {update['result']['build']}", remedy)]
    return Outcome(success=not problems, restart_required=not problems, problems=problems)


def has_changed_nothing(lines: Sequence[str]) -> bool:
    """Return whether setup stopped before it changed anything, so that the server still works as before."""
    run = read_setup_log(lines)
    return run is None or run.result == "prerequisites"


def _of_log(update: Update, run: SetupRun | None, exit_code: int | None, *, serves: bool) -> list[dict[str, str]]:
    """Return the problems in the log. ``serves``: whether it is a server, whose users wait for it."""
    if run is None:
        ended = f" and ended with exit code {exit_code_text(exit_code)}" if exit_code else ""
        what = f"Setup wrote nothing to {PATH}{ended}"
        remedy = "Check that the setup account can read the installation media (package.path)."
        return [_problem(what, remedy)]
    if run.version and parts(run.version)[:3] != parts(update["result"]["build"])[:3]:
        what = f"Setup version {run.version} ran instead of Setup for {update['title']}"
        return [_problem(what, "Set package.path to Setup.exe on the new installation media.")]
    if run.result == "succeeded":
        return []
    told = [
        _problem(
            f"{each['explanation']} ({each['evidence']})", _MENDED if each["id"] in _BY_THE_RUN else each["remedy"]
        )
        for each in explain(run)
    ]
    if told and run.result in _WAY_ON:
        way_on = _WAY_ON[run.result] if serves or run.result == "prerequisites" else _AGAIN
        told[-1]["remedy"] = f"{told[-1]['remedy']} {other_way(run) or way_on}"
    return told or [_problem("the Setup log does not show how Setup ended", _AGAIN)]


def _problem(what: str, remedy: str) -> dict[str, str]:
    return {"what": what, "remedy": remedy}
