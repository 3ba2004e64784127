# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Runs the setup of Active Directory Connector from a service pack exactly once, as a job or by an operator.

No silent option of the setup was found, so an operator runs it unless a command line is set. The version of adc.exe
shows that it has run. A state file on the host exists from before the first change until ``clear`` is called,
after the schema maps have been compared. So they are also compared after an interrupted run.
"""

from collections.abc import Mapping, Sequence
from functools import partial

from ....exchange.catalogue.load import fill_command_line, fill_folder
from ....exchange.installer import confirmation
from ....exchange.installer.install_checks import CONFLICTING_PROGRAMS, expected_package
from ....exchange.installer.operator_call import (
    OperatorOptions,
    stop_if_call_only,
    wait_for_operator,
    withdraw_call,
)
from ....exchange.installer.prompt_text import Call
from ....exchange.installer.setup_job import DEFAULT_REMEDY, SetupJob, check_account
from ....exchange.installer.shares import OpenedShare
from ....exchange.state_files.json_files import read_json, remove_json, write_json
from ....formats.host import Connector
from ....formats.results import SetupOutcome
from ....formats.state_files import SavedConnector
from ....formats.states import ENDED_PHASES, INACTIVE_STATES, UNSTARTED_PHASES
from ....formats.update import Update
from ....hosts.console.commands import Raw, check_name, command, quote
from ....hosts.deadline import Deadline
from ....hosts.errors import CommandFailed, Refused, WaitTimeout
from ....hosts.jobs import JobState
from ....hosts.lost_contact import CONNECTION_ERRORS
from ....hosts.process_names import running_on
from ....hosts.session import Session
from ....wording.advice import RESTART_IF_ASKED
from ..servers.connector import (
    STATE_FILE,
    connector_data,
    has_version,
    matching_service_pack,
    program_of,
    read_connector,
)

FOLDER = confirmation.CONNECTOR
TASK = "mailops-connector"
_SETUP_NAME = "Active Directory Connector Setup"
_REQUIRED_RIGHTS = "a local administrator and Exchange Full Administrator"
_SERVICE_START_SECONDS = 600.0
"""Seconds for the connector's service to run again after its setup."""
_CUSTOM_MAPS_REMEDY = (
    "Apply the customizations to copies of the service pack's own local.map and remote.map (ADC\\I386), put them"
    " on the host, and specify them in mailops_exchange_connector_maps; or list the hashes of the files that Microsoft"
    " shipped in mailops_exchange_connector_shipped_maps, if the installed files are not customized."
)


class ConnectorOutcome(SetupOutcome):
    """The outcome of the upgrade of the connector."""

    restart_required: bool
    before: Connector | None
    after: Connector | None


def upgrade(
    session: Session,
    updates: Sequence[Update],
    *,
    method: str = "operator",
    line: str | None = None,
    maps: Mapping[str, str | None] | None = None,
    shipped: Sequence[str] = (),
    source: str | None = None,
    package: str | None = None,
    share_user: str | None = None,
    share_password: str | None = None,
    account: str | None = None,
    password: str | None = None,
    maps_confirmed: bool = False,
    operator_options: OperatorOptions | None = None,
    files: Session | None = None,
    timeout: float = 3600,
) -> ConnectorOutcome:
    r"""Upgrade the connector, or resume an interrupted upgrade.

    * ``method``: with ``command`` a job runs ``line`` (with {folder} for the setup's folder) as ``account``, and
      unpacks the package first if necessary. With ``operator`` the run asks an operator (``operator_options``).
    * ``maps``: new customised files for ``local`` and ``remote``, which are copied to the setup's folder first.
      ``files``: a session to the same host that can copy them from the control node.
    * ``shipped``: hashes of Microsoft's original map files, in addition to the known ones.
    * ``source``: the setup's folder on the host, by default ``ADC\I386`` below the unpacked service pack.
    * ``package``: the service pack's file on the host.
    * ``maps_confirmed``: an operator has confirmed that the setup's own maps may be used.
    * ``timeout``: seconds until WaitTimeout; the setup continues then.

    Raises Refused if customised maps would be lost.
    """
    limit = Deadline(session, timeout)
    before = read_connector(session, updates, shipped, maps)
    if before is None or not before["due"]:
        return _result(changed=False, before=before, after=before, problems=[], exit_code=None, restart=False)

    update = matching_service_pack(updates, before["version"])
    if update is None:
        raise Refused(
            "no service pack in this run contains this host's version of Active Directory Connector",
            remedy="Specify the service pack that contains the connector.",
        )

    setup_job = _setup_job(session)
    state = setup_job.resume()
    if state.phase in UNSTARTED_PHASES and not has_version(before["version"], update):
        folder = source or rf"{session.run_path(update['id'])}\files\{connector_data()['package_folder']}"
        _check_may_start(session, update, before, maps_confirmed=maps_confirmed)
        if read_json(session, STATE_FILE) is None:
            service_was_running = before["state"] not in INACTIVE_STATES
            write_json(
                session,
                STATE_FILE,
                SavedConnector(update=update["id"], version=before["version"], ran=service_was_running),
            )

        staged = stage_maps(session, maps or {}, share_user, share_password, files)
        if method == "operator":
            _run_by_operator(session, update, before, folder, staged, limit, operator_options)
        else:
            check_account(account, password, f"to run {_SETUP_NAME}", _REQUIRED_RIGHTS)
            lines = _command_lines(session, update, folder, staged, line, package)
            confirmation.forget(session, FOLDER)
            session.progress(f"starting {_SETUP_NAME} from {update['title']} as {account}")
            state = setup_job.start(lines, account, password, rights=_REQUIRED_RIGHTS)

    stop_if_call_only(operator_options)
    if state.phase not in UNSTARTED_PHASES:
        state = setup_job.wait(state, limit)
    # After an interrupted run the upgrade may already be finished.
    return _evaluate_setup(setup_job, updates, update, before, state, shipped, maps, limit)


def clear(session: Session) -> bool:
    """Delete the upgrade's job, and finally its state file. Return False if there was nothing to delete."""
    setup_job = _setup_job(session)
    has_job = setup_job.job.observe().phase != "none"
    if has_job:
        setup_job.forget()
    for name in connector_data()["files"].values():
        session.delete(_job_file(session, name))
    if read_json(session, STATE_FILE) is None:
        return has_job
    withdraw_call(session, session.run_path(FOLDER))
    # The state file is deleted last, because an interrupted run is resumed only while it exists.
    remove_json(session, STATE_FILE)
    return True


def _check_may_start(session: Session, update: Update, connector: Connector, *, maps_confirmed: bool) -> None:
    """Raise Refused if the setup must not start now."""
    if connector["custom_maps"] is not False and not connector["maps_given"] and not maps_confirmed:
        files = connector_data()["files"]
        customised_files = [
            f"{files[kind]} ({origin})" for kind, origin in connector["maps"].items() if origin != "shipped"
        ]
        raise Refused(
            f"Active Directory Connector on {session.host} was not upgraded: its map files are, or may be, customized"
            f" ({', '.join(customised_files)}), and no customized replacements are specified",
            remedy=_CUSTOM_MAPS_REMEDY,
        )
    running_installers = running_on(session, (*CONFLICTING_PROGRAMS, *update["processes"]))
    if running_installers:
        raise Refused(
            f"Active Directory Connector Setup was not started: {', '.join(running_installers)} is running on "
            f"{session.host}",
            remedy="Wait for it to finish.",
        )


def stage_maps(
    session: Session,
    maps: Mapping[str, str | None],
    user: str | None = None,
    password: str | None = None,
    files: Session | None = None,
) -> dict[str, str]:
    """Copy the new customised map files to the job's folder, and return their paths there by file name.

    ``maps``: paths for ``local`` and ``remote``. They are paths on the host or on a share, which ``user`` opens, or
    full paths on the control node. The latter are copied by ``files``, a session to the same host that can copy. Raises
    Refused if a file does not exist.
    """
    staged: dict[str, str] = {}
    for kind, name in connector_data()["files"].items():
        origin = maps.get(kind)
        if not origin:
            continue

        session.make_dir(session.run_path(FOLDER))
        staged[name] = _job_file(session, name)
        if origin.startswith("/"):
            # The file of an earlier run may differ only in the middle. A resumed copy would not detect that.
            (files or session).delete(_job_file(session, name))
            (files or session).put_file(origin, _job_file(session, name))
            continue

        if local_share := session.open_share_on_control_node(origin, user, password):
            with local_share:
                file = local_share.file(origin)
                if file is None:
                    raise _missing_file_error(session, origin)
                session.delete(_job_file(session, name))
                session.put_files({_job_file(session, name): file})
            continue

        origin = check_name(origin, f"path of the customized {name}")
        target = _job_file(session, name)
        with OpenedShare(session, origin, user, password) as share:
            share.read(partial(_copy_on_host, session, origin, target))
    return staged


def _missing_file_error(session: Session, origin: str) -> Refused:
    return Refused(
        f"there is no file {origin} on {session.host}, or it cannot be read from there",
        remedy="Check mailops_exchange_connector_maps: use paths on the host, or on a share that the share user can"
        " read.",
    )


def _copy_on_host(session: Session, origin: str, target: str) -> None:
    """Copy a small file on the host, and check its size."""
    size = session.file_size(origin)
    if size is None:
        raise _missing_file_error(session, origin)
    session.change(
        command("copy", Raw("/y"), Raw("/b"), quote(origin), quote(target)), f"copying {origin} on {session.host}"
    )
    if session.file_size(target) != size:
        raise CommandFailed(
            f"{target} was not copied completely on {session.host}", remedy="Check whether the disk is full."
        )


def _command_lines(
    session: Session,
    update: Update,
    folder: str,
    staged: Mapping[str, str],
    line: str | None,
    package: str | None,
) -> list[str]:
    """Return the lines of the job's command file: unpack if necessary, copy the customised maps, run the setup."""
    setup = f"{folder}\\{connector_data()['setup']}"
    lines = []
    if session.file_size(setup) is None:
        if not update["extract"] or package is None:
            error = Refused(
                f"there is no {setup} on {session.host}, and the service pack cannot be unpacked there",
                remedy="Unpack it on the host and specify its folder ADC\\I386 in mailops_exchange_connector_source, or"
                " use the operator method.",
            )
            # Always ends the task. A user's task in check mode does not fail, but reports the expected state.
            session.caller.stop(error, expected_package(session, update) if update["extract"] else None)
        lines.append(fill_command_line(update["extract"], update, package, session.run_path(update["id"])))
    lines += [
        command("copy", Raw("/y"), Raw("/b"), quote(path), quote(f"{folder}\\{name}")) for name, path in staged.items()
    ]
    lines.append(fill_folder(line, folder, "Active Directory Connector", "mailops_exchange_connector_command"))
    return [text.replace("%", "%%") for text in lines]


def _run_by_operator(
    session: Session,
    update: Update,
    before: Connector,
    folder: str,
    staged: Mapping[str, str],
    limit: Deadline,
    operator_options: OperatorOptions | None,
) -> None:
    """Call an operator to run the setup, and wait for the result."""
    unpacked = session.file_size(f"{folder}\\{connector_data()['setup']}") is not None
    if unpacked:
        for name, path in staged.items():
            _copy_on_host(session, path, f"{folder}\\{name}")
    setup_location = (
        f"{folder}\\{connector_data()['setup']}"
        if unpacked
        else f"ADC\\I386\\{connector_data()['setup']} of {update['title']}"
    )
    steps = [f"Log on to {session.host} as an Exchange Full Administrator."]
    if staged and not unpacked:
        steps.append(f"Copy {' and '.join(staged.values())} into the Setup folder.")
    steps.append(f"Run {setup_location}.")
    steps.append("If Setup asks for a restart, postpone it. Restart the server yourself after the update.")
    call = Call(
        about=("connector", str(update["id"])),
        computer=session.host,
        task="run Active Directory Connector Setup",
        steps=steps,
        success_files={FOLDER: [confirmation.path(session, FOLDER)]},
        paths={"folder": folder} if unpacked else {},
        reaction_to_failure="leaves the connector as it is, and stops",
        remedy=f"Run the connector's Setup from {update['title']} on the host manually. {RESTART_IF_ASKED}",
    )

    def is_upgraded() -> bool | None:
        program = before["program"] or _read_program_path(session)
        return True if program and has_version(session.file_version(program), update) else None

    if operator_options is None or operator_options.call:
        confirmation.save(session, FOLDER, before["program"], before["version"])
    wait_for_operator(
        session,
        call,
        session.run_path(FOLDER),
        is_upgraded,
        limit,
        operator_options,
        programs=[connector_data()["setup"]],
    )
    confirmation.announce(session, FOLDER, confirmation.COMPONENTS[FOLDER])


def _evaluate_setup(
    setup_job: SetupJob,
    updates: Sequence[Update],
    update: Update,
    before: Connector,
    state: JobState,
    shipped: Sequence[str],
    maps: Mapping[str, str | None] | None,
    limit: Deadline,
) -> ConnectorOutcome:
    """Evaluate the setup: its exit code if there is one, the version, and whether the service runs as before."""
    session = setup_job.session
    problems = setup_job.problems(state, update["exit_codes"])
    meaning = None if state.exit_code is None else update["exit_codes"].get(state.exit_code & 0xFFFFFFFF)
    restart = bool(meaning and meaning["success"] and meaning["restart"])
    state_file = read_json(session, STATE_FILE) or {}
    if state_file.get("ran") and not problems:
        problems += _wait_for_service(session, min(max(limit.remaining_seconds, 60.0), _SERVICE_START_SECONDS))
    after = read_connector(session, updates, shipped, maps)
    version = after["version"] if after else None
    if not has_version(version, update):
        what = f"adc.exe is version {version or '(not known)'}, but {update['title']} contains a later one"
        problems.append({"what": what, "remedy": DEFAULT_REMEDY})
    if problems and state.phase in ENDED_PHASES:
        setup_job.report(f"exit code {state.exit_code}")
    return _result(
        changed=True, before=before, after=after, problems=problems, exit_code=state.exit_code, restart=restart
    )


def _wait_for_service(session: Session, timeout: float) -> list[dict[str, str]]:
    """Return a problem if the connector's service, which ran before, does not run again in time."""
    name = connector_data()["service"]

    def is_running() -> bool | None:
        service = session.services([name]).get(name)
        return True if service is not None and service.state == "running" else None

    try:
        session.wait(is_running, what=f"the service {name} to run", timeout=timeout, tolerate=CONNECTION_ERRORS)
    except WaitTimeout:
        what = f"the service {name} was running before the connector's Setup, but is not running now"
        return [{"what": what, "remedy": "Check the host's event logs, and start the service."}]
    return []


def _read_program_path(session: Session) -> str | None:
    key = rf"HKLM\SYSTEM\CurrentControlSet\Services\{connector_data()['service']}"
    return program_of(session.registry_key(key))


def _result(
    *,
    changed: bool,
    before: Connector | None,
    after: Connector | None,
    problems: list[dict[str, str]],
    exit_code: int | None,
    restart: bool,
) -> ConnectorOutcome:
    return {
        "changed": changed,
        "success": not problems,
        "problems": problems,
        "exit_code": exit_code,
        "restart_required": restart,
        "before": before,
        "after": after,
    }


def _job_file(session: Session, name: str) -> str:
    return session.run_path(rf"{FOLDER}\{name}")


def _setup_job(session: Session) -> SetupJob:
    return SetupJob(session, session.run_path(FOLDER), TASK, _SETUP_NAME)
