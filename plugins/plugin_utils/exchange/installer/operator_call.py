# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Calls for an operator at a server, for work that only a person can do, and the wait for its result.

The call says what to do and where, what users miss meanwhile, what to do if it goes wrong, and how long the run waits.
It is shown on the terminal, and on the server itself in ``WAITING-FOR-OPERATOR.txt``. An operator whose attempt fails
reports that in a file on the server or next to the change record. Then the run stops waiting.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import NotRequired, Protocol, TypedDict, TypeVar

from ...formats import run_clock
from ...hosts.errors import CommandFailed, HostError, Unreadable, WaitTimeout
from ...hosts.legacy_folder import ROOT
from ...hosts.lost_contact import GONE
from ...hosts.process_names import running_on
from ...hosts.session import Session
from ...hosts.wait import duration
from .setup_job import Limit

T = TypeVar("T")

WAITING_FILE = "WAITING-FOR-OPERATOR.txt"
FAILED_FILE = "FAILED.txt"
"""File in which an operator at the server reports a failure. It is the same for all calls."""
_FAILED_FILES = (FAILED_FILE, f"{FAILED_FILE}.txt", FAILED_FILE.removesuffix(".txt"))
"""Explorer hides the extension of a file, and Notepad appends its own."""
REMIND = 900.0
"""Seconds after which the call is repeated, for operators who come to the terminal later."""


@dataclass(frozen=True)
class Call:
    """Work that an operator is asked to do."""

    about: tuple[str, str]
    """Kind and subject of the call, for the first line of the file on the server: ``setup: exchange2003-sp2``."""
    computer: str
    """Name of the server."""
    task: str
    """The work, as an infinitive."""
    steps: Sequence[str]
    """How to do it."""
    remedy: str
    """Advice if no operator came."""
    after: str
    """Reaction of the collection's playbooks to a failure, as the end of a sentence: "the run ..."."""
    away: str = ""
    """Outage for users until then, as a sentence."""
    given: Mapping[str, str] = field(default_factory=dict)
    """Paths and similar values by name."""
    trouble: Sequence[str] = ()
    """Advice if something is not as expected."""


class CallData(TypedDict):
    """A ``Call`` as modules return it, for the tasks that page an operator."""

    computer: str
    task: str
    away: str
    steps: list[str]
    trouble: list[str]
    given: dict[str, str]
    until: str
    """How long the run waits, in words."""
    text: list[str]
    """The whole call as lines."""
    file: NotRequired[str]
    """The file on the server that has this text."""


class OperatorTerminal(Protocol):
    """Terminal from which an operator watches the run."""

    place: str
    """File in which an operator there can report a failure, or "" if there is none."""

    def show(self, lines: Sequence[str], *, again: bool) -> None:
        """Show a call prominently. ``again``: it is a reminder of the same call."""

    def word(self) -> str | None:
        """Return the text that an operator has written into that file, or None if there is none."""

    def clear(self) -> None:
        """Remove that file."""


class OperatorCalled(Exception):
    """An operator has been called, and the caller does not want to wait. ``call`` contains the details."""

    def __init__(self, call: CallData | None) -> None:
        """Create the exception. ``call``: None if no operator is needed."""
        super().__init__(call["task"] if call else "no operator is needed")
        self.call = call


class ProgressTerminal:
    """Terminal that only shows progress messages, one for each line, and cannot report a failure."""

    place = ""

    def __init__(self, session: Session) -> None:
        self._session = session

    def show(self, lines: Sequence[str], *, again: bool) -> None:
        """Show the call once, without reminders."""
        for line in filter(None, lines if not again else ()):
            self._session.progress(line.strip())

    def word(self) -> None:
        """Return None, because no failure can be reported."""

    def clear(self) -> None:
        """Do nothing."""


@dataclass
class OperatorOptions:
    """Options for a call. ``wait``: whether to wait for the result. ``call``: whether to call at all."""

    desk: OperatorTerminal | None = None
    call: bool = True
    wait: bool = True


def stop_if_call_only(hand: OperatorOptions | None) -> None:
    """Raise OperatorCalled if only a call is wanted, because a job is running that needs no operator."""
    if hand is not None and not hand.wait:
        raise OperatorCalled(None)


def wait_for_operator(
    session: Session,
    call: Call,
    folder: str,
    seen: Callable[[], T | None],
    limit: Limit,
    hand: OperatorOptions | None = None,
    *,
    programs: Sequence[str] = (),
    tolerate: tuple[type[Exception], ...] = (),
    absence: float | None = None,
) -> T:
    """Call an operator, wait until ``seen`` returns the proof of the work, and return that.

    ``folder``: on the host, for the file with the call. ``programs``: programs that must have ended then. ``tolerate``:
    transient errors of ``seen``. ``absence``: seconds after which the run gives up an unreachable host, if the work
    does not restart it. Raises WaitTimeout if no operator came in time, CommandFailed if one reports a failure, and
    OperatorCalled if ``hand`` says not to wait.
    """
    hand = hand or OperatorOptions()
    if session.caller.is_custom:
        call = replace(call, after="fails at this task, which undoes nothing")
    desk = hand.desk or ProgressTerminal(session)
    state_file = f"{folder}\\{WAITING_FILE}"
    failed = [session.own(name) for name in _FAILED_FILES]
    if session.earlier is not None:
        # The operator may have been called by an earlier release, which uses that path.
        failed += [rf"{ROOT}\{name}" for name in _FAILED_FILES]
    places = (failed[0], desk.place)
    lines = words(call, format_deadline(limit, session.clock.now()), places)
    if hand.call:
        # Reports on an earlier call say nothing about this one.
        desk.clear()
        _forget(session, failed)
        session.make_dir(folder)
        session.write_text(state_file, [*_head(call), "", *lines])
        desk.show(lines, again=False)
    if not hand.wait:
        raise OperatorCalled(_call_data(call, format_deadline(limit, session.clock.now()), lines, state_file))
    shown = answered = session.clock.now()

    def read_status() -> T | None:
        nonlocal shown, answered
        try:
            proof = seen()
            if proof is None:
                _raise_if_reported_failed(session, desk, call, failed)
            answered = session.clock.now()
        except GONE as error:
            away = session.clock.now() - answered
            if absence is not None and away > absence:
                raise CommandFailed(
                    f"{call.computer} has not responded for {duration(away)} while waiting for an operator to "
                    f"{call.task}",
                    remedy="Check its console and bring it back online.",
                ) from error
            raise
        except tolerate:
            _raise_if_reported_failed(session, desk, call, failed)
            raise
        if proof is None and session.clock.now() - shown >= REMIND and limit.rest > 60:
            shown = session.clock.now()
            desk.show(words(call, format_deadline(limit, shown), places), again=True)
        return proof

    try:
        proof = session.wait(
            read_status,
            what=f"an operator to {call.task}",
            timeout=limit.rest,
            tolerate=(*GONE, *tolerate),
        )
        if programs:
            _wait_for_programs(session, programs, limit)
        return proof
    except WaitTimeout as error:
        error.remedy = call.remedy
        raise
    finally:
        desk.clear()
        _forget(session, [state_file, *failed])


def format_deadline(limit: Limit, now: float) -> str:
    """Return the time when the limit ends, with its time zone, and the remaining duration."""
    moment, left = run_clock.at(limit.at), round(max(limit.at - now, 0.0) / 60) * 60
    return f"{moment:%H:%M} ({run_clock.zone_name(moment)}), {duration(left)} from now"


def words(call: Call, end: str, places: tuple[str, str]) -> list[str]:
    """Return the call as lines, for the terminal and for the file on the server.

    ``places``: files in which an operator can report a failure: on the server, and at the terminal ("" if there is
    none).
    """
    there, here = places
    lines = [f"An operator is needed at {call.computer}: {call.task}.", *([call.away] if call.away else []), ""]
    lines += [f"{number}. {step}" for number, step in enumerate(call.steps, 1)]
    if call.trouble:
        lines += ["", *call.trouble]
    lines += ["", f"If it fails, report the failure. The run then {call.after}."]
    lines += [f"At a command prompt on {call.computer}:", f"    echo what it said > {there}"]
    if here:
        lines += ["or on the computer where the playbook runs:", f"    echo what it said > {here}"]
    return [*lines, "", f"The run detects when you are done. It waits until {end}."]


def _head(call: Call) -> list[str]:
    """Return the lines of the file that programs may read."""
    about, key = call.about
    return [f"{about}: {key}", f"host: {call.computer}", *(f"{name}: {value}" for name, value in call.given.items())]


def _call_data(call: Call, until: str, text: list[str], file: str) -> CallData:
    return {
        "computer": call.computer,
        "task": call.task,
        "away": call.away,
        "steps": list(call.steps),
        "trouble": list(call.trouble),
        "given": dict(call.given),
        "until": until,
        "text": text,
        "file": file,
    }


def _raise_if_reported_failed(session: Session, desk: OperatorTerminal, call: Call, files: Sequence[str]) -> None:
    """Raise CommandFailed if an operator has reported a failure, in one of the files or at the terminal."""
    report = desk.word()
    if report is None:
        report = next(iter(_read(session, files).values()), None)
    if report is None:
        return
    text = " ".join(report.split())[:300]
    raise CommandFailed(
        f"the operator at {call.computer} could not {call.task}{f': {text}' if text else ', and gave no reason'}",
        output=text,
        remedy="Fix the cause.",
    )


def _read(session: Session, paths: Sequence[str]) -> dict[str, str]:
    """Return the texts of the files that exist, except for untrusted ones in the folder of an earlier release."""
    texts = zip(paths, session.read_texts(paths), strict=True)
    return {path: text for path, text in texts if text is not None and _counts(session, path)}


def _counts(session: Session, path: str) -> bool:
    if session.earlier is None or not path.startswith(ROOT):
        return True
    try:
        return session.earlier.believes(path)
    except Unreadable:
        # While a setup has WMI stopped, the owner cannot be read. The next check tries again.
        return False


def _wait_for_programs(session: Session, programs: Sequence[str], limit: Limit) -> None:
    """Wait until none of these programs runs."""

    def have_ended() -> bool | None:
        return None if running_on(session, programs) else True

    what = f"{', '.join(programs)} to end"
    session.wait(have_ended, what=what, timeout=max(limit.rest, 60.0), tolerate=GONE)


def _forget(session: Session, paths: Sequence[str]) -> None:
    """Delete the files that exist."""
    try:
        for path in _read(session, paths):
            session.delete(path)
    except HostError as error:
        session.progress(f"{' or '.join(paths)} may be left behind: {error.message}")
