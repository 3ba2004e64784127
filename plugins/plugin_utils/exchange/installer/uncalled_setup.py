# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Setup that no run has asked for: the plan lacked the update, but the server has it when its turn comes.

An operator may have gone ahead, or a tool such as WSUS. That Setup needs the same proof as any other (``setup_proof``).
Nothing says where it begins in its log, so a follow-up task asks a person to read that. The server gets its restart.
"""

from ...formats.host import Exchange, HostFacts
from ...formats.results import FollowUp
from ...formats.update import Update
from ...hosts.boot_times import boot_stamp, has_restarted_since, parse_stamp, read_boot_stamp
from ...wording.follow_up_tasks import task_for
from ..servers.exchange_info import read_exchange
from ..servers.service_startup import read_after_startup
from ..state_files import attempts
from ..state_files.attempts import Attempt
from . import confirmation, installer_processes, marks, setup_proof
from .install_task import InstallTask
from .outcome import Outcome, restart_follows, shows_update_or_pending_msu


def lacking_since(update: Update, planned: HostFacts, after_earlier_step: Exchange | None) -> str | None:
    """Return the plan's boot stamp if no Setup of the update can be known to the run, or else None. Pure.

    ``planned``: the facts that the plan was made from. ``after_earlier_step``: the server after the last installation
    of this run, which may have brought the update along.
    """
    exchange = planned["exchange"]
    installation = planned["installations"].get(update["id"]) or {}
    has_begun = installation.get("phase", "none") != "none" or "attempt" in installation
    # An update of Windows may be listed only after a restart that was pending.
    was_there = shows_update_or_pending_msu(update, exchange) and not exchange.get("failed_setup")
    if has_begun or was_there or (after_earlier_step and shows_update_or_pending_msu(update, after_earlier_step)):
        return None
    return boot_stamp(exchange["boot_time"], exchange.get("uptime"))


def finish(task: InstallTask, since: str, *, needs_proof: bool) -> tuple[Exchange, Outcome]:
    """Wait until that Setup has ended, and save what is due after it. Return the server then, and the outcome.

    Without a proof, a server up to Exchange 2003 gets a confirmation file. A security update gets a mark, and its
    outcome is no success, so that the caller repeats it.
    """
    session = task.session
    installer = task.installer
    installer_processes.wait_for_processes(session, installer, task.limit.remaining_seconds)
    after = read_exchange(session)
    if needs_proof and not session.read_only and _lacks_proof(task, since, after):
        if not session.is_legacy:
            marks.mark_unproven(session, installer)
            return after, Outcome(success=False, restart_required=False)
        confirmation.save(session, installer.key)
        confirmation.announce(session, installer.key, installer.title)

    has_had_restart = has_restarted_since(session, since, after["boot_time"]) and not after["pending_restart"]
    needs_restart = restart_follows(installer.update, installer_asks=True) and not has_had_restart
    if needs_restart and not session.read_only:
        attempts.save(session, installer.key, Attempt(read_boot_stamp(session, after["boot_time"]), "restart_due"))

    # The store may be upgrading its databases. This comes last, so that the restart stays due after a timeout.
    after = read_after_startup(session, task.database_timeout, after)
    return after, Outcome(success=True, restart_required=needs_restart)


def _lacks_proof(task: InstallTask, since: str, after: Exchange) -> bool:
    """Return whether only the version shows the update. A cumulative update has its proof in the registry."""
    if not (task.session.is_legacy or task.installer.kind.is_security_update):
        return False
    planned = parse_stamp(since)
    attempt = Attempt(since, called_at=int(planned.at + (planned.uptime or 0)))
    if task.installer.kind.is_security_update and setup_proof.has_later_level(task.installer, attempt, after):
        return False
    return setup_proof.read_success_time(task.session, task.installer, attempt) is None


def describe_follow_up(host: str, update: Update, log: str) -> FollowUp:
    """Return the follow-up task. ``log``: where Setup has its log."""
    return task_for(
        host,
        f"{update['title']} was installed after the plan, but not by this run, so nobody has checked that "
        f"Setup's log. Look for errors in {log}.",
    )
