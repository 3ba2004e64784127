# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The state file of a service pack whose Setup has failed, although the registry shows its version.

Only the file's existence counts. It is named after the version, so that a run with any updates finds it, and a later
service pack makes it void. It does not expire: only a successful Setup or an operator deletes it.
"""

from ...formats.host import Exchange
from ...formats.update import Update
from ...hosts.caller import Expected
from ...hosts.errors import Refused
from ...hosts.session import Session
from ...updates.broken_updates import describe_failed_setup
from ...updates.kinds import kind_of
from .outcome import Outcome


def find(session: Session, exchange: Exchange) -> str:
    """Return the path of the state file if Setup of the host's service pack has failed, or else an empty text."""
    if not session.is_legacy or not exchange["service_pack"]:
        return ""
    path = path_of(session, exchange)
    return "" if session.read_text(path) is None else path


def must_repeat(session: Session, update: Update, exchange: Exchange) -> bool:
    """Return whether the update is the host's service pack, and its Setup has failed there."""
    return is_own_service_pack(update, exchange) and bool(find(session, exchange))


def refuse_if_found(session: Session, exchange: Exchange) -> None:
    """Raise Refused if the host's service pack is unfinished. In check mode an earlier task may repeat its Setup."""
    if path := find(session, exchange):
        what, remedy = describe_failed_setup({**exchange, "failed_setup": path})
        session.caller.refuse(Refused(what, remedy=remedy), expect_success(session))


def expect_success(session: Session) -> Expected:
    """Return the state in which a host's Setup has been repeated or confirmed."""
    return Expected(f"Setup has succeeded on {session.host}", "update_install")


def save(session: Session, update: Update, outcome: Outcome, after: Exchange) -> Outcome:
    """Save or forget the failure of a service pack. Return the outcome, with the way on after a saved failure."""
    if not is_own_service_pack(update, after):
        return outcome
    path = path_of(session, after)
    if outcome.success:
        if find(session, after):
            session.delete(path)
        return outcome
    session.write_text(path, ["Setup of this service pack has failed. Delete this file after a manual repair."])
    return outcome.with_mark(*describe_failed_setup({**after, "failed_setup": path}))


def is_own_service_pack(update: Update, exchange: Exchange) -> bool:
    """Return whether the update is the service pack that the host shows."""
    return kind_of(update).is_service_pack and update["result"]["service_pack"] == exchange["service_pack"]


def path_of(session: Session, exchange: Exchange) -> str:
    """Return the path of the state file for the host's service pack."""
    product = str(exchange["product"]).replace(".", "")
    return session.run_path(f"exchange{product}-sp{exchange['service_pack']}-failed.txt")
