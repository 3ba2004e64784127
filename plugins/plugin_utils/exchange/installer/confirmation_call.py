# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask the operator how the Setups have ended that left no proof, and save a failure that he reports."""

from collections.abc import Mapping, Sequence

from ...formats.host import Exchange, UnconfirmedSetup
from ...formats.update import Update
from ...hosts.deadline import Deadline
from ...hosts.errors import CommandFailed, WaitTimeout
from ...hosts.session import Session
from ...updates.broken_updates import describe_unconfirmed_setup
from ...updates.kinds import kind_of
from ..servers.exchange_info import read_exchange
from . import confirmation, install, unfinished_setups
from .operator_call import (
    OperatorOptions,
    forget_reports,
    forward_late_success_reports,
    read_failure_report,
    wait_for_operator,
    withdraw_call,
)
from .prompt_text import Call


def ask(
    session: Session,
    catalogue: Mapping[str, Update],
    options: OperatorOptions,
    timeout: float,
    *,
    only_service_pack: bool = False,
) -> list[UnconfirmedSetup]:
    """Wait until each such Setup is confirmed, and return those that were not yet. Raises as ``wait_for_operator``."""
    forward_late_success_reports(session, options.terminal)
    exchange = read_exchange(session)
    shown = unfinished_setups.shown_updates(exchange, catalogue)
    unfinished_setups.add_to(session, exchange, catalogue, {})
    setups = exchange.get("unconfirmed_setups", [])
    if only_service_pack:
        setups = [setup for setup in setups if _is_service_pack(setup, shown)]
    if not options.call:
        # He may have answered, in whole or in part, while he was paged.
        for key in {*shown, *confirmation.COMPONENTS} - {setup["key"] for setup in setups}:
            withdraw_call(session, session.run_path(key))
    if not setups:
        return []

    folder = session.run_path(setups[0]["key"])
    call = _describe_call(exchange["computer_name"] or session.host, setups)
    try:
        # A failure that he has reported since the end of Setup counts, so the reports are kept.
        wait_for_operator(
            session,
            call,
            folder,
            lambda: not _still_open(session, setups) or None,
            Deadline(session, timeout),
            options,
            keeps_files=True,
        )
    except WaitTimeout:
        withdraw_call(session, folder)
        raise
    except CommandFailed as error:
        if read_failure_report(session, options.terminal) is not None:
            error.remedy = _save_failures(session, _still_open(session, setups), shown, exchange)
            error.typed_details["failed_setup_of"] = session.host
            forget_reports(session, options.terminal)
            withdraw_call(session, folder)
        raise
    withdraw_call(session, folder)
    return setups


def _is_service_pack(setup: UnconfirmedSetup, shown: Mapping[str, Update]) -> bool:
    return setup["key"] in shown and kind_of(shown[setup["key"]]).is_service_pack


def _still_open(session: Session, setups: Sequence[UnconfirmedSetup]) -> list[UnconfirmedSetup]:
    texts = session.read_texts([setup["file"] for setup in setups])
    return [setup for setup, text in zip(setups, texts, strict=True) if text is not None]


def _describe_call(computer: str, setups: Sequence[UnconfirmedSetup]) -> Call:
    advice = ["If Setup broke off, or nobody has seen its end, report a failure."]
    if len(setups) > 1:
        advice.append("If only some have succeeded, name only their files in the command, and then report a failure.")
    return Call(
        about=("confirm", setups[0]["key"]),
        computer=computer,
        task=f"confirm the success of Setup for {' and '.join(setup['title'] for setup in setups)}",
        steps=[f"Find out how Setup has ended on {computer}. It may write its new version before it is complete."],
        troubleshooting=advice,
        success_files={setup["key"]: [setup["file"]] for setup in setups},
        reaction_to_failure="stops, and each Setup that you have not confirmed has to be repeated",
        remedy=" ".join(describe_unconfirmed_setup(setup)[1] for setup in setups),
    )


def _save_failures(
    session: Session, setups: Sequence[UnconfirmedSetup], shown: Mapping[str, Update], exchange: Exchange
) -> str:
    """Mark the updates as failed, and return the way on. A component has no mark, so its question stays open."""
    failed = [setup["key"] for setup in setups if setup["key"] in shown]
    if any(_is_service_pack(setup, shown) for setup in setups):
        # Where mail waited, they were installed on top of it. Its repetition replaces their files.
        failed += [key for key, update in shown.items() if kind_of(update).is_exchange_patch and key not in failed]
    advice = [install.save_reported_failure(session, shown[key], exchange) for key in failed]
    advice += [
        f"Run Setup for {setup['title']} on the server until it succeeds, and then delete {setup['file']}."
        for setup in setups
        if setup["key"] not in shown
    ]
    return " ".join(advice)
