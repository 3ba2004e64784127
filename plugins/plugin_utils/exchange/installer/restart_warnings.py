# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restarts that an installer has asked for, and that no step of a plan makes."""

from collections.abc import Iterable

from ...formats.results import FollowUp
from ...formats.update import Update
from ...hosts.session import Session
from ...updates.kinds import kind_of
from ...wording.follow_up_tasks import task_for
from ..servers.exchange_info import read_exchange
from ..servers.hotfix_keys import hotfixes_showing
from .install import InstallOutcome, observe
from .outcome import shows_whole_update


def warn_of_earlier_restart(session: Session, update: Update, known: Iterable[Update]) -> None:
    """Warn if the server's service pack or cumulative update awaits its restart. Hotfixes may share one."""
    exchange = read_exchange(session, hotfixes_showing(update))
    if shows_whole_update(update, exchange):
        return
    for earlier in known:
        kind = kind_of(earlier)
        if earlier["id"] == update["id"] or not (kind.has_product_setup or kind.is_cumulative_update):
            continue
        is_current = (earlier["product"], earlier["result"].get("build")) == (exchange["product"], exchange["build"])
        if is_current and observe(session, earlier, exchange)["restart_pending"]:
            session.caller.warnings.append(
                f"{session.host}: {earlier['title']} still awaits its restart, which may replace files of "
                f"{update['id']}. Use mailops.exchange.host_restart between the two."
            )


def describe_omitted_restart(host: str, update: Update, outcome: InstallOutcome) -> list[FollowUp]:
    """Return a follow-up task if Setup may lack its restart, or asks for one that its procedure lacks, as in 5.5."""
    if outcome["may_lack_restart"]:
        return [
            task_for(
                host,
                "Somebody has restarted the server while no run was watching. If that was before Setup of "
                f"{update['title']}, restart it again in a maintenance window.",
            )
        ]
    if update["restart"] != "never" or not outcome["success"]:
        return []
    meaning = None if outcome["exit_code"] is None else update["exit_codes"].get(outcome["exit_code"])
    has_become_pending = outcome["after"].get("pending_restart") and not outcome["before"].get("pending_restart")
    if not (has_become_pending or (meaning and meaning["restart"])):
        return []
    return [
        task_for(
            host,
            f"Setup of {update['title']} has asked for a restart, which is no part of its procedure. Restart the "
            "server in a maintenance window, unless that has happened since.",
        )
    ]
