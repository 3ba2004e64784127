# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""The Performance Optimizer of Exchange 5.5, which has to run after each service pack (KB 328839, C2).

It runs without a window if it gets an answer file [V, Q175283]. It stops the running services of Exchange, sets
registry values and starts the services again. It cannot start Key Management Server, and would hang [V, Q263718].
Therefore that service is stopped before and started afterwards. On a cluster the registry checkpoints restore the old
values [V, Q278464]. There it is a task for an operator, and this module refuses to run it.

Its own defaults tune a server for fewer than 500 users and a private store alone [V, Q175283], which can shut down the
Internet Mail Service [V for 4.0 and 5.0, Q169686]. So without the site's answers it is left to an operator, too.

The state file ``optimizer.json`` on the host has the progress, in case a run is interrupted: ``due`` from before the
service pack; ``begun``, with all services of Exchange that were running; and it is deleted when the optimizer has ended
and all of these run again.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from ....exchange.installer.setup_job import SetupJob, check_account
from ....exchange.servers.exchange_info import SETUP_KEY, WINDOWS_KEY, read_version_facts
from ....exchange.servers.hotfix_keys import NO_HOTFIXES
from ....exchange.state_files.json_files import path_of, remove_json, write_json
from ....formats.host import Exchange
from ....formats.results import ServiceChanges, SetupOutcome
from ....formats.state_files import SavedOptimizer
from ....formats.states import BUSY_PHASES, UNSTARTED_PHASES
from ....hosts import logs
from ....hosts.console.commands import command, quote
from ....hosts.deadline import Deadline
from ....hosts.errors import HostError, Refused, WaitTimeout
from ....hosts.jobs import JobState
from ....hosts.lost_contact import CONNECTION_ERRORS
from ....hosts.session import Session
from ....hosts.timeouts import at_least
from . import optimizer_by_hand, tuning
from . import services as services55
from .optimizer_log import Log, read_log
from .server import OPTIMIZER_FILE, exchange55_data, read_optimizer_state

FOLDER = "optimizer"
TASK = "mailops-optimizer"
ANSWERS_FILE = "perfopt.inf"
SETTINGS = ("users", "org_users", "server_type", "limit_memory")
_NAME = "the Performance Optimizer"
_REQUIRED_RIGHTS = "a local administrator"
_SERVER_TYPE_FLAGS = {"public": 1, "private": 2, "connectors": 4, "several_servers": 8, "pop3": 16}
_MAXIMUM = {"users": 5, "org_users": 4}
_NOT_ENDED = "not ended in time"
_EMPTY_STATE: SavedOptimizer = {"update": None, "optimizer": None, "tuning_saved": False, "stopped": {}}


class OptimizerOutcome(SetupOutcome):
    """The outcome of the optimizer."""

    set: list[dict[str, str]]
    """The values that it has set, from its log."""
    changes: list[tuning.ValueChange]
    """The values that differ from the saved ones."""


def has_answers(settings: Mapping[str, Any] | None) -> bool:
    """Return whether the site has given the server's size and functions, or an answer file."""
    specified = _specified(settings)
    return "answer_file" in specified or ("users" in specified and "server_type" in specified)


def _specified(settings: Mapping[str, Any] | None) -> dict[str, Any]:
    return {name: value for name, value in (settings or {}).items() if value not in (None, "", [])}


def answer_file_lines(settings: Mapping[str, Any] | None) -> list[str]:
    """Return the lines of the answer file. ``settings``: the known settings of the server; all are optional.

    ``users`` (0 to 5) and ``org_users`` (0 to 4) are numbers as in Perfopt.inf, ``server_type`` lists the functions of
    the server, and ``limit_memory`` is in megabytes. Alternatively, ``answer_file`` is the complete text. A missing
    setting is not written, so that the program uses its own default. Disks are never analysed and files never moved [I,
    for a run after a service pack], and the services are started again. Raises Refused for invalid settings.
    """
    specified = _specified(settings)
    answer_file = specified.pop("answer_file", None)
    unknown = sorted(set(specified) - set(SETTINGS))
    if unknown:
        raise _invalid_setting(
            f"{unknown[0]} is not one of its settings", f"Use one of answer_file, {', '.join(SETTINGS)}"
        )

    if answer_file is not None:
        if specified:
            raise _invalid_setting("both an answer file and individual settings are specified", "Use only one")
        lines = str(answer_file).replace("\r\n", "\n").strip("\n").split("\n")
        if not any(line.strip().casefold() == "[perfwiz]" for line in lines):
            raise _invalid_setting("the answer file has no section [Perfwiz]", "Begin it with the line [Perfwiz]")
        return lines

    lines = ["[Perfwiz]"]
    for name, key in (("users", "Users"), ("org_users", "Org Users")):
        if name in specified:
            lines.append(f"{key}={_whole_number(name, specified[name], _MAXIMUM[name])}")
    if "server_type" in specified:
        lines.append(f"Server Type={_server_type_flags(specified['server_type'])}")
    lines += ["Dont Restart=0", "Analyze Disks=0", "Move Files=0"]
    if "limit_memory" in specified:
        lines.append(
            f"Limit Memory Usage={_whole_number('limit_memory', specified['limit_memory'], 1 << 20, minimum=1)}"
        )
    return lines


def mark_due(session: Session, update: str, before: Exchange | None = None) -> bool:
    """Save before a service pack that the Performance Optimizer is due after it. Return False if that is already saved.

    The state file of an unfinished run is not changed. The current level of the host is saved as well. While it stays
    the same, the service pack is not installed, and nothing is due (see ``server.optimizer_due``).

    ``before``: the host before the service pack, if that is installed already.
    """
    state_file = read_optimizer_state(session)
    if state_file is not None and state_file["optimizer"] is not None:
        return False
    exchange = before or read_version_facts(session, NO_HOTFIXES)
    level = [exchange["service_pack"], exchange["build"]]
    _write_state_file(session, {**(state_file or _EMPTY_STATE), "update": update, "optimizer": "due", "level": level})
    return True


def mark_saved(session: Session, values: tuning.Values) -> None:
    """Add the registry values to the state file before the optimizer changes them, so that the host has a copy."""
    state_file = read_optimizer_state(session) or _EMPTY_STATE
    _write_state_file(session, {**state_file, "tuning_saved": True, "tuning": values})


def saved_values(session: Session) -> tuning.Values | None:
    """Return the saved registry values, or None if there are none."""
    state_file = read_optimizer_state(session) or _EMPTY_STATE
    values = state_file.get("tuning")
    return dict(values) if state_file["tuning_saved"] and values and tuning.is_values(values) else None


def run(
    session: Session,
    *,
    settings: Mapping[str, Any] | None = None,
    account: str | None = None,
    password: str | None = None,
    timeout: float = 3600,
    service_timeout: float = 600,
) -> OptimizerOutcome:
    """Run the optimizer, or resume an interrupted run, and evaluate its result. It does nothing if none is due.

    ``account``: a local administrator, for the job. ``timeout``: seconds until WaitTimeout; the optimizer continues
    then. Without answers in ``settings``, none is started: it is saved as a task for an operator.
    """
    limit = Deadline(session, timeout)
    answer_lines = answer_file_lines(settings)
    state_file = read_optimizer_state(session)
    if state_file is None or state_file["optimizer"] is None:
        return _result(changed=False, problems=[], exit_code=None, log=Log(), changes=[])

    services55.check_not_clustered(session)
    setup_job = _setup_job(session)
    state = setup_job.job.observe()
    has_ended_late = setup_job.failure_report == _NOT_ENDED and state.phase == "finished" and state.exit_code == 0
    if not has_ended_late:
        # If an earlier run had stopped waiting, and the optimizer has ended since, evaluate it. Any other reported job
        # is replaced.
        state = setup_job.resume()

    if state.phase in UNSTARTED_PHASES:
        # An interrupted run may have left services stopped. All of them have to run when the optimizer starts [I].
        services55.restore(session, service_timeout)
        if not has_answers(settings):
            restore(session, service_timeout)
            optimizer_by_hand.mark(session, state_file["update"] or "")
            _forget(setup_job)
            return _result(changed=True, problems=[], exit_code=None, log=Log(), changes=[])
        state = _start_job(setup_job, state_file, answer_lines, account, password, service_timeout)

    try:
        state = setup_job.wait(state, limit)
        _wait_for_program(session, at_least(limit.remaining_seconds, 60.0))
    except WaitTimeout as error:
        error.remedy = _hang_remedy(session)
        setup_job.report(_NOT_ENDED)
        raise
    return _evaluate_job(setup_job, state, service_timeout)


def restore(session: Session, timeout: float) -> ServiceChanges:
    """Start the services that the optimizer has stopped, unless it is still running. For `rescue`; idempotent."""
    state_file = read_optimizer_state(session)
    if state_file is None or not state_file["stopped"]:
        return {"changed": False, "before": {}, "after": {}}
    setup_job = _setup_job(session)
    hangs = setup_job.failure_report == _NOT_ENDED
    if hangs and _core_services_run(session):
        # It hangs because it cannot start Key Management Server. By then it has started all others [V, Q263718].
        session.progress("the Performance Optimizer has not finished; starting the services that it left stopped")
    elif _is_running(session) or setup_job.job.observe().phase in BUSY_PHASES:
        session.progress("the Performance Optimizer is still running, and will start the services that it has stopped")
        return {"changed": False, "before": {}, "after": {}}
    before, missing_services = services55.start_again(session, state_file["stopped"], timeout, OPTIMIZER_FILE)
    after = {name: entry["state"] for name, entry in state_file["stopped"].items() if name not in missing_services}
    return {"changed": before != after, "before": before, "after": after}


def _start_job(
    setup_job: SetupJob,
    state_file: SavedOptimizer,
    answer_lines: Sequence[str],
    account: str | None,
    password: str | None,
    service_timeout: float,
) -> JobState:
    """Save the running services, stop Key Management Server, and start the job."""
    session = setup_job.session
    check_account(account, password, f"to run {_NAME}", _REQUIRED_RIGHTS)
    if _is_running(session):
        raise Refused(
            f"the Performance Optimizer was not started: it is already running on {session.host}",
            remedy="Wait for it to finish.",
        )

    exchange_data = exchange55_data()
    running = services55.services_to_stop(session)
    # The services of an earlier attempt count as well, because it may have left some of them stopped.
    to_restart = {**running, **state_file["stopped"]}
    not_running = [name for name in exchange_data["services"]["core"] if name not in to_restart]
    if not_running:
        raise Refused(
            f"the Performance Optimizer was not started: {', '.join(not_running)} on {session.host} is not running",
            remedy="Start the Exchange services: the Optimizer restarts only those that were running (Q263718).",
        )

    program, log = _program_and_log_paths(session)
    if session.file_size(program) is None:
        raise Refused(
            f"there is no {program} on {session.host}",
            remedy="Locate the Performance Optimizer, run it manually, then delete"
            f" {path_of(session, OPTIMIZER_FILE)} on the host.",
        )

    _write_state_file(session, {**state_file, "optimizer": "begun", "stopped": to_restart})
    left_stopped = sorted(set(to_restart) - set(running))
    if left_stopped:
        services55.start_again(
            session, {name: to_restart[name] for name in left_stopped}, service_timeout, OPTIMIZER_FILE
        )

    key_management = exchange_data["services"]["key_management"]
    if key_management in to_restart:
        session.progress(f"stopping {key_management}, which would make the Performance Optimizer hang (Q263718)")
        session.stop_service(key_management, service_timeout)

    session.make_dir(session.run_path(FOLDER))
    session.write_text(_job_file(session, ANSWERS_FILE), answer_lines)
    session.progress(f"starting the Performance Optimizer: {', '.join(answer_lines[1:])}")
    # The program has to run in its own folder [V, Q175283]. A command file needs a literal percent sign doubled.
    program_folder = program.rpartition("\\")[0]
    command_lines = [
        f"cd /d {quote(program_folder)}",
        command(quote(program), "-f", _job_file(session, ANSWERS_FILE)),
    ]
    return setup_job.start(
        [line.replace("%", "%%") for line in command_lines], account, password, rights=_REQUIRED_RIGHTS, log=log
    )


def _evaluate_job(setup_job: SetupJob, state: JobState, service_timeout: float) -> OptimizerOutcome:
    """Evaluate an ended run, and start the services that ran before."""
    session = setup_job.session
    state_file = read_optimizer_state(session) or _EMPTY_STATE
    failure_phrases = exchange55_data()["optimizer"]["failure"]
    log = read_log(setup_job.job.log_lines(["Set ", *failure_phrases]), failure_phrases)
    remedy = "Check the host and its Perfopt.log, and fix the cause."
    # Its exit codes are not documented. That only 0 means success is [U].
    problems = setup_job.problems(state, remedy=remedy)
    problems += [{"what": f"its log says: {line}", "remedy": remedy} for line in log.failures]
    services55.start_again(session, state_file["stopped"], service_timeout, OPTIMIZER_FILE)
    saved = saved_values(session)
    changes = tuning.differences(saved, tuning.read_values(session)) if saved is not None else []
    if problems:
        setup_job.report(f"exit code {state.exit_code}")
    else:
        _forget(setup_job)
    return _result(changed=True, problems=problems, exit_code=state.exit_code, log=log, changes=changes)


def _forget(setup_job: SetupJob) -> None:
    session = setup_job.session
    setup_job.forget()
    session.delete(_job_file(session, ANSWERS_FILE))
    # This state file is deleted last, because an interrupted run is resumed only while it exists.
    remove_json(session, OPTIMIZER_FILE)


def _program_and_log_paths(session: Session) -> tuple[str, str | None]:
    """Return the paths of the program, below the install root, and of its log, below the folder of Windows."""
    setup, windows = session.registry_keys([SETUP_KEY, WINDOWS_KEY])
    install_root = setup.value("Services", "").rstrip("\\")
    system_root = windows.value("SystemRoot", "").rstrip("\\")
    if not install_root:
        raise Refused(
            f"the Exchange installation folder on {session.host} cannot be read from {SETUP_KEY}",
            remedy="Run the Performance Optimizer manually.",
        )
    optimizer_data = exchange55_data()["optimizer"]
    return (
        f"{install_root}\\{optimizer_data['program']}",
        f"{system_root}\\{optimizer_data['log']}" if system_root else None,
    )


def _core_services_run(session: Session) -> bool:
    states = services55.current_states(session, exchange55_data()["services"]["core"])
    return all(state == "running" for state in states.values())


def _is_running(session: Session) -> bool:
    image = exchange55_data()["optimizer"]["image"].casefold()
    return any(name.casefold() == image for name, unused in session.processes())


def _wait_for_program(session: Session, timeout: float) -> None:
    def has_ended() -> bool | None:
        return None if _is_running(session) else True

    session.wait(has_ended, what="the Performance Optimizer to finish", timeout=timeout, tolerate=CONNECTION_ERRORS)


def _hang_remedy(session: Session) -> str:
    """Return a remedy for an optimizer that does not end, with the last failure in its log."""
    log_quote = ""
    try:
        log = _program_and_log_paths(session)[1]
        failure_phrases = exchange55_data()["optimizer"]["failure"]
        lines = logs.new_lines(session, log, 0, failure_phrases) if log else []
        log_quote = f" Its log says: {lines[-1].strip()}." if lines else ""
    except HostError as error:
        session.progress(f"its log cannot be read: {error.message}")
    image = exchange55_data()["optimizer"]["image"]
    return (
        f"It was left running: {image} may be waiting for input in a hidden window (with Key Management Server it"
        f" hangs, Q263718).{log_quote} Check that all Exchange services are running, end {image} on the host "
        "(kill.exe or"
        " Task Manager). This runs the Performance Optimizer again."
    )


def _result(
    *, changed: bool, problems: list[dict[str, str]], exit_code: int | None, log: Log, changes: list[tuning.ValueChange]
) -> OptimizerOutcome:
    return {
        "changed": changed,
        "success": not problems,
        "problems": problems,
        "exit_code": exit_code,
        "set": [vars(entry) for entry in log.entries],
        "changes": changes,
    }


def _whole_number(name: str, value: Any, maximum: int, minimum: int = 0) -> int:
    text = str(value).strip()
    if isinstance(value, bool) or not (text.isascii() and text.isdecimal()) or not minimum <= int(text) <= maximum:
        raise _invalid_setting(f"{name} is {value!r}", f"Specify a whole number from {minimum} to {maximum}")
    return int(text)


def _server_type_flags(value: Any) -> int:
    if not isinstance(value, str | list):
        value = repr(value)
    names = [value] if isinstance(value, str) else value
    for name in names:
        if name not in _SERVER_TYPE_FLAGS:
            raise _invalid_setting(f"server_type contains {name!r}", f"Use one of {', '.join(_SERVER_TYPE_FLAGS)}")
    return sum(_SERVER_TYPE_FLAGS[name] for name in set(names))


def _invalid_setting(what: str, remedy: str) -> Refused:
    return Refused(f"settings of the Performance Optimizer: {what}", remedy=f"{remedy} (mailops_exchange_optimizer).")


def _write_state_file(session: Session, state_file: SavedOptimizer) -> None:
    write_json(session, OPTIMIZER_FILE, state_file)


def _job_file(session: Session, name: str) -> str:
    return session.run_path(rf"{FOLDER}\{name}")


def _setup_job(session: Session) -> SetupJob:
    return SetupJob(session, session.run_path(FOLDER), TASK, _NAME)
