# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Preparation of Active Directory for a cumulative update, which is done once, and its replication.

The domain controllers show what remains to be done, so a run after an interrupted one continues from there: with the
setup that is running, or with waiting for replication. Setup is started again only if it was interrupted itself. Then
it does what is missing [V, Microsoft's document on preparing Active Directory].
"""

from collections.abc import Callable, Mapping
from typing import TypedDict

from ...formats.directory import Preparation
from ...formats.states import UNSTARTED_PHASES
from ...formats.update import Update
from ...hosts.deadline import Deadline
from ...hosts.errors import CommandFailed, Refused, WaitTimeout
from ...hosts.jobs import JobState
from ...hosts.lost_contact import CONNECTION_ERRORS
from ...hosts.process_names import running_on
from ...hosts.session import Session
from ...hosts.timeouts import how_to_raise
from ...updates.cumulative import DIRECTORY_PARTS
from ...updates.directory_requirements import (
    PendingPreparation,
    find_pending_preparation,
    lagging_controllers,
    numbers_needed,
)
from ...updates.setup_log import LOG_PATH, read_setup_log
from ..directory.ldap_errors import DirectoryError
from . import medium
from .cumulative_progress import SetupProgress
from .operator_call import OperatorOptions, stop_if_call_only, wait_for_operator, withdraw_call
from .prompt_text import Call
from .setup_job import SetupJob
from .setup_troubles import explain, next_attempt_advice, phrases

FOLDER = "directory"
_TITLE = "Active Directory preparation"

ReadDirectory = Callable[[], Preparation]
"""Returns what the domain controllers show now: ``preparation`` of directory_info."""


class PreparationOutcome(TypedDict):
    """The outcome of the preparation."""

    changed: bool
    before: Mapping[str, int | None]
    """The lowest version number of each part (schema, organisation, domains) before the preparation."""
    after: Mapping[str, int | None]
    """The same numbers afterwards."""
    problems: list[dict[str, str]]
    """Why Setup has failed."""


def prepare(
    session: Session,
    update: Update,
    read_directory: ReadDirectory,
    *,
    method: str = "run",
    source: str | None = None,
    share_user: str | None = None,
    share_password: str | None = None,
    account: str | None = None,
    password: str | None = None,
    operator_options: OperatorOptions | None = None,
    timeout: float = 7200,
    replication_timeout: float = 7200,
    files: Session | None = None,
) -> PreparationOutcome:
    """Prepare the directory, or continue an earlier preparation, and wait for replication.

    With the ``method`` ``run``, a job runs Setup as ``account``. ``source`` is the full path of Setup.exe on the
    installation media. With the method ``person``, an operator is called, as ``operator_options`` says.

    ``timeout``: seconds for either method. ``replication_timeout``: seconds until all domain controllers in use show
    the result. ``files``: the session that copies files of the control node, see ``medium.stage``.
    """
    setup = _setup_job(session)
    limit = Deadline(session, timeout)
    pending = find_pending_preparation(update, read_directory())
    required_versions = {part: int(numbers_needed(update)[part]) for part in DIRECTORY_PARTS}
    before = dict(pending.lowest_numbers) if pending else required_versions

    state = setup.job.observe()
    if state.phase == "running":
        # A running setup may already have written everything that is needed.
        stop_if_call_only(operator_options)
        session.progress(f"continuing {_TITLE}, which was already started")
        _wait_until_ended(setup, state, limit)
        pending = find_pending_preparation(update, read_directory())

    if pending is None:
        stop_if_call_only(operator_options)
        clear(session)
        return {"changed": before != required_versions, "before": before, "after": required_versions, "problems": []}

    problems: list[dict[str, str]] = []
    if pending.parts and method == "person":
        _prepare_by_operator(session, pending, read_directory, source, limit, operator_options)
    elif pending.parts:
        problems = _prepare_by_job(
            setup, pending, source, (share_user, share_password), (account, password), limit, operator_options, files
        )
    stop_if_call_only(operator_options)
    if problems:
        return {"changed": False, "before": before, "after": before, "problems": problems}

    _wait_for_replication(session, update, read_directory, replication_timeout)
    clear(session)
    return {"changed": True, "before": before, "after": required_versions, "problems": []}


def clear(session: Session) -> bool:
    """Forget the job and the call of a killed run, and return whether there was a job. Its results stay."""
    withdraw_call(session, session.run_path(FOLDER))
    setup = _setup_job(session)
    if setup.job.observe().phase == "none":
        return False
    setup.forget()
    return True


def _setup_job(session: Session) -> SetupJob:
    return SetupJob(session, session.run_path(FOLDER), "mailops-directory", _TITLE)


def _prepare_by_job(
    setup: SetupJob,
    pending: PendingPreparation,
    source: str | None,
    share_account: tuple[str | None, str | None],
    setup_account: tuple[str | None, str | None],
    limit: Deadline,
    operator_options: OperatorOptions | None,
    files: Session | None,
) -> list[dict[str, str]]:
    """Run setup by a job. Return the problems."""
    session = setup.session
    update = pending.update
    account, password = setup_account

    state = setup.resume()
    if state.phase == "interrupted" and not setup.is_from_this_task:
        setup.forget()
        state = setup.job.observe()

    if state.phase in UNSTARTED_PHASES:
        running_programs = running_on(session, set(update["processes"]))
        if running_programs:
            raise Refused(
                f"{_TITLE} was not started: {', '.join(running_programs)} is running on {session.host}",
                remedy="Wait until it finishes.",
            )

        # Only one copy is made, which the update's own setup uses, too.
        folder = session.run_path(str(update["id"]) if files else FOLDER)
        staging = medium.stage(session, update, source, folder, *share_account, files=files)
        path = staging["after"]["path"]
        medium.prove_again(session, update, str(path), folder)

        # In a command file, a literal percent sign is written twice.
        lines = [line.replace("%", "%%") for line in pending.commands(str(path))]
        session.progress(f"preparing Active Directory for {update['title']} as {account}: {' '.join(pending.switches)}")
        state = setup.start(lines, account, password, rights=f"a member of {pending.rights}", log=LOG_PATH)

    stop_if_call_only(operator_options)
    state = _wait_until_ended(setup, state, limit)
    _was_written, log_lines = setup.job.log_since(phrases())
    run = read_setup_log(log_lines)
    if state.phase == "finished" and state.exit_code == 0 and run is not None and run.result == "succeeded":
        return []

    setup.report(f"exit code {state.exit_code}")
    if state.phase != "finished" or run is None:
        return setup.problems(state) or [
            {
                "what": f"Setup wrote nothing to {LOG_PATH}",
                "remedy": "Check that the setup account can read the installation media (package.path).",
            }
        ]

    troubles = explain(run) or [{"explanation": f"Setup ended with exit code {state.exit_code}", "evidence": LOG_PATH}]
    problems = []
    for trouble in troubles:
        advice = [trouble.get("remedy", "Read its log."), next_attempt_advice(run)]
        problems.append(
            {"what": f"{trouble['explanation']} ({trouble['evidence']})", "remedy": " ".join(filter(None, advice))}
        )
    return problems


def _wait_until_ended(setup: SetupJob, state: JobState, limit: Deadline) -> JobState:
    try:
        return setup.wait(state, limit, SetupProgress(setup.session).poll)
    except WaitTimeout as error:
        error.remedy = f"Setup was not stopped. See {LOG_PATH} on the server. The next run keeps waiting."
        raise


def _prepare_by_operator(
    session: Session,
    pending: PendingPreparation,
    read_directory: ReadDirectory,
    source: str | None,
    limit: Deadline,
    operator_options: OperatorOptions | None,
) -> None:
    """Call an operator, and wait until a domain controller shows the result."""
    title = pending.update["title"]
    call = Call(
        about=("directory", str(pending.update["id"])),
        computer=session.host,
        task=f"prepare Active Directory for {title}",
        user_impact="This takes no server out of service. None is updated until this is done.",
        steps=(
            f"Log on to {pending.place} as a member of {pending.rights}.",
            "Open a command prompt with Run as administrator, and run:",
            *(f"    {command}" for command in pending.commands(source or "")),
        ),
        troubleshooting=(f"Setup logs its steps and errors to {LOG_PATH} on that computer.",),
        paths={"command": pending.commands(source or "")[0]},
        reaction_to_failure="stops without changing any server",
        remedy="Have it prepared.",
    )

    def is_prepared() -> bool | None:
        remaining = find_pending_preparation(pending.update, read_directory())
        return True if remaining is None or not remaining.parts else None

    wait_for_operator(
        session, call, session.run_path(FOLDER), is_prepared, limit, operator_options, tolerate=(DirectoryError,)
    )


def _wait_for_replication(session: Session, update: Update, read_directory: ReadDirectory, timeout: float) -> None:
    """Wait until all domain controllers in use show the result."""
    lagging_before: dict[str, str] = {}

    def is_replicated() -> bool | None:
        lagging = lagging_controllers(update, read_directory())
        if lagging and lagging != lagging_before:
            session.progress(f"waiting for replication to {', '.join(lagging)}")
        lagging_before.clear()
        lagging_before.update(lagging)
        return None if lagging else True

    what = f"every domain controller to show that Active Directory is prepared for {update['title']}"
    try:
        session.wait(is_replicated, what=what, timeout=timeout, tolerate=(DirectoryError, *CONNECTION_ERRORS))
    except WaitTimeout as error:
        if not lagging_before:
            raise
        names = "; ".join(f"{name}: {why}" for name, why in lagging_before.items())
        raise CommandFailed(
            f"Active Directory is prepared for {update['title']}, but this has not replicated to every domain "
            f"controller: {names}{how_to_raise(timeout)}",
            remedy="Check replication (repadmin /showrepl). The next run keeps waiting. If Exchange does not use that "
            "domain controller, list the ones it uses in mailops_exchange_directory_controllers.",
        ) from error
