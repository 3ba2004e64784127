# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read whether an installer has changed a member of an Exchange 2003 pool. Nothing is changed."""

from collections.abc import Collection, Sequence

from ..exchange.installer import marks
from ..exchange.installer.installer import Installer
from ..exchange.servers.exchange_info import read_exchange
from ..formats.host import Exchange, HostFacts, Installation
from ..formats.pool_member import MemberState
from ..formats.states import BUSY_PHASES, OUT_OF_POOL
from ..formats.update import Update
from ..hosts.process_names import running_on
from ..hosts.session import Session
from ..updates import levels
from ..updates.kinds import kind_of
from .shared_reads import read_updates


def read_member(session: Session, updates: Sequence[Update], before: HostFacts, *, serves_web: bool) -> MemberState:
    """Return the state of the member. ``before``: its facts from the beginning of the run."""
    packaged = {
        update["id"]: update
        for update in updates
        if kind_of(update).has_package and levels.applies(update, before["exchange"])
    }
    installers = [Installer(update, session.run_folder) for update in packaged.values()]

    # The processes come first, so that a Setup that ends meanwhile shows in the level.
    programs = running_on(session, [program for installer in installers for program in installer.programs])
    exchange = read_exchange(session)
    installations = read_updates(session, exchange, packaged, None, installed=True)["installations"]
    mark_texts = [session.read_text(marks.path(installer)) for installer in installers]
    files_in_use = [name for text in mark_texts for name in marks.parse_files_in_use(text)]

    missing_updates = _missing_exchange_updates(packaged.values(), exchange)
    return {
        "has_new_level": exchange["service_pack"] != before["exchange"]["service_pack"]
        or missing_updates != _missing_exchange_updates(packaged.values(), before["exchange"]),
        "missing_updates": missing_updates,
        "unfinished": describe_unfinished(exchange, before, installations.values(), programs, files_in_use),
        "serves_web": serves_web,
    }


def describe_unfinished(
    exchange: Exchange,
    before: HostFacts,
    installations: Collection[Installation],
    programs: Sequence[str],
    files_in_use: Sequence[str],
) -> str:
    """Return what an installer has left unfinished, as text that follows the server's name, or "". Pure."""
    if programs or any(installation["phase"] in BUSY_PHASES for installation in installations):
        return "has a running Setup"
    if exchange.get("failed_setup"):
        return "has a Setup that is marked as failed"
    if files_in_use:
        return "had a file in use during Setup"
    if any(installation.get("unproven") for installation in installations):
        return "has a Setup that is marked as failed"

    has_served_with_it = (
        before["exchange"]["pending_restart"] and (before["rotation"] or {}).get("state") not in OUT_OF_POOL
    )
    if any(installation.get("restart_pending") for installation in installations) or (
        exchange["pending_restart"] and not has_served_with_it
    ):
        return "needs a restart"

    if any(installation["phase"] == "interrupted" for installation in installations):
        return "has a Setup that was interrupted"
    if any(installation.get("attempt") == "failed" for installation in installations):
        return "has a failed Setup that no run has reported yet"
    return ""


def is_back_unchanged(facts: HostFacts, updates: Collection[Update]) -> bool:
    """Return whether a front-end is in its pool again, and has only got Windows' prerequisites of its update. Pure."""
    rotation = facts["rotation"] or {}
    if rotation.get("state") != "in" or rotation["method"] == "none" or facts["interfering"]["note"]:
        return False
    of_windows = [update["id"] for update in updates if not kind_of(update).is_for_exchange]
    jobs = {
        key: job for key, job in facts["installations"].items() if job["phase"] != "none" and not job.get("reported")
    }
    return bool(jobs and _missing_exchange_updates(updates, facts["exchange"])) and all(
        key in of_windows and job["phase"] == "finished" and not job.get("restart_pending") for key, job in jobs.items()
    )


def _missing_exchange_updates(updates: Collection[Update], exchange: Exchange) -> list[str]:
    level = levels.Level.of(exchange)
    return [
        update["id"]
        for update in updates
        if kind_of(update).is_for_exchange and levels.applies(update, exchange) and not levels.has_update(update, level)
    ]
