# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Restore services at once if the next step cannot be done."""

from collections.abc import Callable, Iterable, Mapping

from ...formats.state_files import SavedService
from ...hosts.errors import CommandFailed, HostError, WaitTimeout, sentence
from ...hosts.session import Session

SERVICE_ERRORS = (CommandFailed, WaitTimeout)
"""The errors of a service that does not start or stop."""


def restore_each(
    session: Session,
    names: Iterable[str],
    put_back: Callable[[str], object],
    state_file_hint: str,
    state_file: Mapping[str, SavedService],
) -> None:
    """Restore each service, even if another one fails. Raises CommandFailed for all failed ones at the end.

    ``state_file_hint``: the end of the remedy, which says where the previous state is saved. The state file stays, and
    its contents are in the error's details under ``note``.
    """
    problems: list[HostError] = []
    for name in names:
        try:
            put_back(name)
        except SERVICE_ERRORS as error:
            problems.append(error)
            session.progress(error.message)
    if problems:
        # A service that is known to start slowly needs no further start.
        advice = next((error.remedy for error in problems if isinstance(error, WaitTimeout) and error.remedy), "")
        advice = sentence(advice) or "Check the server's event logs, and start the service."
        raise CommandFailed(
            "; ".join(error.message for error in problems),
            exit_code=getattr(problems[0], "exit_code", None),
            remedy=f"{advice} {state_file_hint}",
            note=dict(state_file),
        )


def restore_after_error(error: CommandFailed | WaitTimeout, put_back: Callable[[], object]) -> CommandFailed:
    """Call ``put_back``, and return ``error`` extended by its result."""
    try:
        put_back()
        outcome = "everything that was stopped is running again"
    except HostError as restore_error:
        outcome = f"not everything that was stopped is running again: {restore_error.message}"
    return CommandFailed(
        f"{error.message}; {outcome}",
        exit_code=getattr(error, "exit_code", None),
        output=getattr(error, "output", ""),
        remedy=error.remedy or "Check the host's event logs.",
    )
