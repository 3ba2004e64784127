# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Preparation of Active Directory for a cumulative update, which is done once, and its replication.

The domain controllers show what remains to be done, so a run after an interrupted one continues from there: with the
setup that is running, or with waiting for replication. Setup is started again only if it was interrupted itself. Then
it does what is missing [V, Microsoft's document on preparing Active Directory].
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TypedDict

from ...formats.directory import Preparation
from ...formats.update import Update
from ...hosts.errors import CommandFailed, Refused, WaitTimeout
from ...hosts.jobs import JobState
from ...hosts.lost_contact import GONE
from ...hosts.process_names import running_on
from ...hosts.session import Session
from ...updates.cumulative import PARTS
from ...updates.directory_requirements import Due, find_due, late, numbers_needed
from ..directory.ldap_errors import DirectoryError
from . import medium
from .cumulative_progress import SetupProgress
from .operator_call import Call, OperatorOptions, stop_if_call_only, wait_for_operator
from .setup_job import IDLE, Limit, SetupJob
from .setup_log import PATH, read_setup_log
from .setup_troubles import explain, phrases, way_on

FOLDER = "directory"
_WHAT = "Active Directory preparation"

ReadDirectory = Callable[[], Preparation]
"""Returns what the domain controllers show now: ``preparation`` of directory_info."""


class PreparationOutcome(TypedDict):
    """The outcome of the preparation."""

    changed: bool
    before: Mapping[str, int | None]
    after: Mapping[str, int | None]
    """With ``before``: the lowest number of each part."""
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
    hand: OperatorOptions | None = None,
    timeout: float = 7200,
    replication_timeout: float = 7200,
    files: Session | None = None,
) -> PreparationOutcome:
    """Prepare the directory, or continue an earlier preparation, and wait for replication.

    ``method`` ``run``: a job runs setup from the medium (``source``: full path of its Setup.exe) as ``account``.
    ``person``: an operator is called, as ``hand`` says. ``timeout``: seconds for either; ``replication_timeout``:
    seconds until all domain controllers in use show the result. ``files``: see ``medium.stage``.
    """
    once, limit = _once(session), Limit(session, timeout)
    due = find_due(update, read_directory())
    wanted = {part: int(numbers_needed(update)[part]) for part in PARTS}
    before = dict(due.found) if due else wanted
    state = once.job.observe()
    if state.phase == "running":
        # A running setup may already have written everything that is needed.
        stop_if_call_only(hand)
        session.progress(f"continuing {_WHAT}, which was already started")
        _wait_until_ended(once, state, limit)
        due = find_due(update, read_directory())
    if due is None:
        stop_if_call_only(hand)
        clear(session)
        return {"changed": before != wanted, "before": before, "after": wanted, "problems": []}
    problems: list[dict[str, str]] = []
    if due.parts and method == "person":
        _by_person(session, due, read_directory, source, limit, hand)
    elif due.parts:
        problems = _by_job(once, due, source, (share_user, share_password), (account, password), limit, hand, files)
    stop_if_call_only(hand)
    if problems:
        return {"changed": False, "before": before, "after": before, "problems": problems}
    _wait_for_all(session, update, read_directory, replication_timeout)
    clear(session)
    return {"changed": True, "before": before, "after": wanted, "problems": []}


def clear(session: Session) -> bool:
    """Forget the job, and return whether there was one. Its results stay."""
    once = _once(session)
    if once.job.observe().phase == "none":
        return False
    once.forget()
    return True


def _once(session: Session) -> SetupJob:
    return SetupJob(session, session.own(FOLDER), "mailops-directory", _WHAT)


def _by_job(
    once: SetupJob,
    due: Due,
    source: str | None,
    share: tuple[str | None, str | None],
    login: tuple[str | None, str | None],
    limit: Limit,
    hand: OperatorOptions | None,
    files: Session | None,
) -> list[dict[str, str]]:
    """Run setup by a job. Return the problems."""
    session, update = once.session, due.update
    state = once.resume()
    if state.phase == "interrupted":
        once.forget()
        state = once.job.observe()
    if state.phase in IDLE:
        busy = running_on(session, set(update["processes"]))
        if busy:
            raise Refused(
                f"{_WHAT} was not started: {', '.join(busy)} is running on {session.host}",
                remedy="Wait until it finishes.",
            )
        # Only one copy is made, which the update's own setup uses, too.
        folder = session.own(str(update["id"]) if files else FOLDER)
        path = medium.stage(session, update, source, folder, *share, files=files)["after"]["path"]
        medium.prove_again(session, update, str(path), folder)
        lines = [line.replace("%", "%%") for line in due.commands(str(path))]
        session.progress(f"preparing Active Directory for {update['title']} as {login[0]}: {' '.join(due.switches)}")
        state = once.start(lines, *login, rights=f"a member of {due.rights}", log=PATH)
    stop_if_call_only(hand)
    state = _wait_until_ended(once, state, limit)
    run = read_setup_log(once.job.log_since(phrases())[1])
    if state.phase == "finished" and state.exit_code == 0 and run is not None and run.result == "succeeded":
        return []
    once.report(f"exit code {state.exit_code}")
    if state.phase != "finished" or run is None:
        return once.problems(state) or [
            {
                "what": f"Setup wrote nothing to {PATH}",
                "remedy": "Check that the setup account can read the installation media (package.path).",
            }
        ]
    troubles = explain(run) or [{"explanation": f"Setup ended with exit code {state.exit_code}", "evidence": PATH}]
    return [
        {
            "what": f"{each['explanation']} ({each['evidence']})",
            "remedy": " ".join(filter(None, [each.get("remedy", "Read its log."), way_on(run)])),
        }
        for each in troubles
    ]


def _wait_until_ended(once: SetupJob, state: JobState, limit: Limit) -> JobState:
    try:
        return once.wait(state, limit, SetupProgress(once.session).poll)
    except WaitTimeout as error:
        error.remedy = f"Setup was not stopped. See {PATH} on the server. The next run keeps waiting."
        raise


def _by_person(
    session: Session,
    due: Due,
    read_directory: ReadDirectory,
    source: str | None,
    limit: Limit,
    hand: OperatorOptions | None,
) -> None:
    """Call an operator, and wait until a domain controller shows the result."""
    title = due.update["title"]
    call = Call(
        about=("directory", str(due.update["id"])),
        computer=session.host,
        task=f"prepare Active Directory for {title}",
        away="This takes no server out of service. None is updated until this is done.",
        steps=(
            f"Log on to {due.place} as a member of {due.rights}.",
            "Open a command prompt with Run as administrator, and run:",
            *(f"    {command}" for command in due.commands(source or "")),
        ),
        trouble=(f"Setup logs its steps and errors to {PATH} on that computer.",),
        given={"command": due.commands(source or "")[0]},
        after="stops without changing any server",
        remedy="Have it prepared.",
    )

    def is_prepared() -> bool | None:
        left = find_due(due.update, read_directory())
        return True if left is None or not left.parts else None

    wait_for_operator(session, call, session.own(FOLDER), is_prepared, limit, hand, tolerate=(DirectoryError,))


def _wait_for_all(session: Session, update: Update, read_directory: ReadDirectory, timeout: float) -> None:
    """Wait until all domain controllers in use show the result."""
    behind: dict[str, str] = {}

    def is_replicated() -> bool | None:
        lagging = late(update, read_directory())
        if lagging and lagging != behind:
            session.progress(f"waiting for replication to {', '.join(lagging)}")
        behind.clear()
        behind.update(lagging)
        return None if lagging else True

    what = f"every domain controller to show that Active Directory is prepared for {update['title']}"
    try:
        session.wait(is_replicated, what=what, timeout=timeout, tolerate=(DirectoryError, *GONE))
    except WaitTimeout as error:
        if not behind:
            raise
        names = "; ".join(f"{name}: {why}" for name, why in behind.items())
        raise CommandFailed(
            f"Active Directory is prepared for {update['title']}, but this has not replicated to every domain "
            f"controller: {names}",
            remedy="Check replication (repadmin /showrepl). The next run keeps waiting. If Exchange does not use that "
            "domain controller, list the ones it uses in mailops_exchange_directory_controllers.",
        ) from error
