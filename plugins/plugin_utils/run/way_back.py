# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide how a server with Exchange 2013 or later returns to service on any but its planned way."""

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum
from typing import Any, Self, TypedDict

from ..formats.action_results import details_of
from ..formats.host import HostFacts, UnfinishedWork
from ..updates import reinstall
from ..updates.saved_progress import saved_progress


class WayBack(TypedDict):
    """The decisions for one server."""

    stays: str
    """Why it stays in maintenance mode, and what ends that. Empty if it returns."""
    untouched: bool
    """An installer may be at work, so not even the services that were stopped for it are started."""
    restarts: bool
    """It is restarted first."""
    boot_time: str
    """If known, the start of Windows after which that restart became due. A later start makes it needless."""
    reports_restart: bool
    """It needs a restart that is left to the administrator."""
    waits: bool
    """The run waits until the server is healthy."""
    fails_back: bool
    """Its databases fail back now. In an update they do so when all members are done."""
    retries: bool
    """What did not start when it was last returned is tried again."""
    failure: str
    """Why the run fails after the return, or empty."""


class Occasion(StrEnum):
    """Why a server returns."""

    FAILURE = "failure"
    """Its update has failed in this run, or was skipped."""
    INTERRUPTION = "interruption"
    """An earlier run has left it, and this run is refused, has stopped elsewhere, or waits for its window."""
    LEFT = "left"
    RESTARTED = "restarted"
    """These two are the forms of the playbook ``maintenance``."""
    MAINTENANCE_FAILED = "maintenance_failed"


@dataclass(frozen=True)
class _Needs:
    """The needs of the server itself, whatever the occasion is. The fields mean the same as in ``WayBack``."""

    stays: str = ""
    untouched: bool = False
    restarts: bool = False
    boot_time: str = ""


@dataclass(frozen=True)
class Attempt:
    """The last installation of this run on the server."""

    begun: bool = False
    may_still_run: bool = False
    """True if its task has failed after a change, and nothing shows that the installation is over."""
    needs_no_restart: bool = False
    """True if its task has failed before any change, and no installer before it waits for their shared restart."""
    boot_time: str = ""
    """The start of Windows under which it has succeeded, or nothing if it has not."""

    @classmethod
    def of(cls, result: Mapping[str, Any], *, restart_due: bool) -> Self:
        """Return the attempt in the result of ``update_install`` or ``update_tasks``, which may be empty.

        ``restart_due``: an earlier installer of this run has asked for the restart that follows this one.
        """
        begun = bool(result) and not result.get("skipped")
        installation_is_over = details_of(result).get("over")
        failed = begun and bool(result.get("failed"))
        changed = bool(result.get("changed", True))
        return cls(
            begun=begun,
            may_still_run=failed and changed and not installation_is_over,
            needs_no_restart=failed and not changed and not restart_due,
            boot_time="" if failed or "next" in result else result.get("boot_time") or "",
        )


def way_back(occasion: Occasion, now: HostFacts, before: HostFacts, attempt: Attempt) -> WayBack:
    """Return the decisions. ``now``: the server's facts with its unfinished work, unless that could not be read.

    ``before``: its facts from the beginning of the run.
    """
    needs = _needs_by_reading(now, attempt) if "unfinished_work" in now else _needs_without_reading(before, attempt)
    reports_restart = occasion is Occasion.LEFT and needs.restarts
    by_maintenance = occasion not in (Occasion.FAILURE, Occasion.INTERRUPTION)
    if by_maintenance:
        # It makes no restart that nobody has asked for, and has to fail if server_maintenance refuses the server.
        needs = _Needs()

    # No other member leaves the DAG after a failure, so the next run checks whether this one has become healthy.
    is_failed_member = occasion is Occasion.FAILURE and "exchange" in before and bool(before["exchange"]["member"])
    has_failed_before = occasion in (Occasion.FAILURE, Occasion.MAINTENANCE_FAILED)
    failure = None if has_failed_before else reinstall.find_failure(now)

    return {
        "stays": needs.stays,
        "untouched": needs.untouched,
        "restarts": needs.restarts,
        "boot_time": needs.boot_time,
        "reports_restart": reports_restart,
        "waits": not is_failed_member and occasion is not Occasion.MAINTENANCE_FAILED,
        "fails_back": by_maintenance,
        "retries": occasion is not Occasion.FAILURE,
        "failure": " ".join(failure or ()),
    }


def _needs_by_reading(now: HostFacts, attempt: Attempt) -> _Needs:
    work = now["unfinished_work"]
    armed_updates = [key for key, job in now["installations"].items() if job["phase"] == "armed"]
    if attempt.begun and armed_updates:
        return _Needs(stays=f"the installer of {', '.join(armed_updates)} may start at any moment.", untouched=True)
    if why := why_it_stays(work):
        return _Needs(stays=why, untouched=bool(work["installing"]))
    # A computer with only the management tools has no maintenance mode, so only its installer's result counts.
    installer_wants_restart = attempt.begun and saved_progress(now).restart_pending
    restarts_for_installer = installer_wants_restart and not now["exchange"].get("unfinished_setup")
    # Custom tasks may make the restart before the original step does.
    boot_time = now["exchange"].get("boot_time") or ""
    return _Needs(restarts=work["restart_pending"] or restarts_for_installer, boot_time=boot_time)


def _needs_without_reading(before: HostFacts, attempt: Attempt) -> _Needs:
    if attempt.may_still_run:
        return _Needs(stays="it cannot be read, and its installer may still be running.", untouched=True)
    # A reading that has failed is no proof that the restart has happened.
    progress = saved_progress(before)
    has_installed = attempt.begun and (progress.installer_started or not attempt.needs_no_restart)
    if has_installed:
        return _Needs(restarts=True, boot_time=attempt.boot_time)
    boot_time = before["exchange"].get("boot_time") if "exchange" in before else None
    return _Needs(restarts=progress.restart_pending, boot_time=boot_time or "")


def why_it_stays(work: UnfinishedWork) -> str:
    """Return why a server that was read cannot return to service, and what ends that, or "" if it can."""
    return work["installing"] or work.get("broken_off", "")
