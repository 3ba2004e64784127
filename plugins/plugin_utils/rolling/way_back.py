# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide how a server with Exchange 2013 or later returns to service after a failure or an interruption."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Self, TypedDict

from ..formats.host import HostFacts, UnfinishedWork
from ..updates.server_state import server_state


class WayBack(TypedDict):
    """The decisions for one server."""

    stays: str
    """Why it stays in maintenance mode, and what ends that. Empty if it returns."""
    untouched: bool
    """An installer may be at work, so not even the services that were stopped for it are started."""
    restarts: bool
    """It is restarted first."""


@dataclass(frozen=True)
class Attempt:
    """The last installation of this run on the server."""

    begun: bool = False
    may_go_on: bool = False
    """True if its task has failed after a change, and nothing shows that the installation is over."""
    needs_no_restart: bool = False
    """True if its task has failed before any change, and no installer before it waits for their shared restart."""

    @classmethod
    def of(cls, result: Mapping[str, Any], *, restart_due: bool) -> Self:
        """Return the attempt in the result of ``update_install`` or ``update_tasks``, which may be empty.

        ``restart_due``: an earlier installer of this run has asked for the restart that follows this one.
        """
        begun = bool(result) and not result.get("skipped")
        over = (result.get("details") or {}).get("over")
        failed, changed = begun and bool(result.get("failed")), bool(result.get("changed", True))
        return cls(begun, failed and changed and not over, failed and not changed and not restart_due)


def way_back(now: HostFacts, before: HostFacts, attempt: Attempt) -> WayBack:
    """Return what a server needs. ``now``: with its unfinished work, unless that could not be read.

    ``before``: its facts from the beginning of the run.
    """
    if "unfinished_work" not in now:
        why = "it cannot be read, and its installer may still be running. Rerun when it responds." * attempt.may_go_on
        # A reading that has failed is no proof that the restart has happened.
        found = server_state(before)
        installed = attempt.begun and (found.installer_started or not attempt.needs_no_restart)
        restarts = installed or found.restart_pending
        return {"stays": why, "untouched": bool(why), "restarts": restarts and not why}
    work, exchange = now["unfinished_work"], now["exchange"]
    if attempt.begun and (armed := [key for key, job in now["installations"].items() if job["phase"] == "armed"]):
        work = {**work, "installing": f"the installer of {', '.join(armed)} may start at any moment. Rerun."}
    why = why_it_stays(work)
    # A computer with only the management tools has no maintenance mode.
    own = attempt.begun and server_state(now).restart_pending and not exchange.get("unfinished_setup")
    return {
        "stays": why,
        "untouched": bool(work["installing"]),
        "restarts": not why and (work["restart_pending"] or own),
    }


def why_it_stays(work: UnfinishedWork) -> str:
    """Return why a server that was read cannot return to service, and what ends that, or "" if it can."""
    return work["installing"] or work.get("broken_off", "")
