# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Upgrades components of Exchange 5.5 that a service pack does not include (KB 328839, C3).

Mailbox Manager has its own setup. No silent option of it was found, so an operator runs it unless a command line is
set. InterOrg Replication consists of two files: its service is stopped, the files are replaced, and the service is
started again ([I]: Q238573 says that copying installs them). The file version of the service's program shows whether an
upgrade has worked.

Microsoft has Mailbox Manager in another download than the service pack [V, Q249834], and the archive of that waits at a
dialog [V, Q241757]. So the built-in ``extract`` is never used here. Without the site's files, an add-on stays as it is.

Services that are stopped for this, or that ran before a setup, are saved in the same state file as those of Exchange
(``services55``). So the next run starts them if this one is interrupted.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any

from ....exchange.catalogue.load import builtin_updates, fill_command_line, fill_folder
from ....exchange.installer import confirmation
from ....exchange.installer.install_checks import CONFLICTING_PROGRAMS, expected_package
from ....exchange.installer.operator_call import OperatorOptions, ServerLost, stop_if_call_only, wait_for_operator
from ....exchange.installer.prompt_text import Call
from ....exchange.installer.setup_job import DEFAULT_REMEDY, SetupJob, check_account
from ....formats.results import FollowUp, SetupOutcome
from ....formats.states import ENDED_PHASES, UNSTARTED_PHASES
from ....formats.update import Update
from ....hosts.caller import Expected
from ....hosts.console.commands import Raw, command, quote
from ....hosts.deadline import Deadline
from ....hosts.errors import CommandFailed, Refused
from ....hosts.jobs import JobState
from ....hosts.process_names import running_on
from ....hosts.session import Session
from ....updates.kinds import kind_of
from ....updates.procedures import procedure_for
from ....wording.advice import RESTART_IF_ASKED
from ....wording.follow_up_tasks import task_for
from . import services as services55
from .server import Addon, addon_programs, exchange55_data, is_due, read_addons

_REQUIRED_RIGHTS = "a local administrator"


class AddonOutcome(SetupOutcome):
    """The outcome of the upgrade of an add-on."""

    before: Addon | None
    after: Addon | None
    """None if it is not installed."""


def newest_service_pack(updates: Sequence[Update]) -> Update | None:
    """Return the last service pack among these updates whose product has add-ons. They are upgraded to its level."""
    service_packs = [update for update in updates if procedure_for(update).addons and kind_of(update).brings_components]
    return service_packs[-1] if service_packs else None


def has_own_extract(update: Update) -> bool:
    """Return whether the site has given the line that unpacks a service pack."""
    built_in = builtin_updates().get(update["id"])
    return bool(update["extract"]) and (built_in is None or update["extract"] != built_in["extract"])


def task_without_files(host: str, name: str, update: Update) -> FollowUp:
    """Return the follow-up task for an add-on whose new files the site has not supplied."""
    addon = exchange55_data()["addons"][name]
    return task_for(
        host,
        f"upgrade {addon['title']} to {update['title']}, from {addon['folder']} of its CD or its support files."
        " Or set mailops_exchange_addon_source to the folder that contains ENG.",
    )


def job_folder(session: Session, name: str) -> str:
    """Return the folder of an add-on's job on a host."""
    return session.run_path(f"addon-{name.replace('_', '-')}")


def upgrade(
    session: Session,
    name: str,
    updates: Sequence[Update],
    *,
    method: str = "operator",
    line: str | None = None,
    source: str | None = None,
    package: str | Callable[[], str | None] | None = None,
    account: str | None = None,
    password: str | None = None,
    operator_options: OperatorOptions | None = None,
    timeout: float = 3600,
    service_timeout: float = 600,
) -> AddonOutcome:
    """Upgrade one add-on to the level of the service pack in ``updates``. It does nothing if none is installed or due.

    ``method`` (Mailbox Manager): with ``command`` a job runs ``line`` as ``account`` ({folder} is the setup's folder);
    with ``operator`` the run asks an operator to do it (``operator_options``), and waits. ``source``: root of the
    unpacked service pack on the host, if it is not in the update's own folder. ``package``: the file to unpack, or a
    function that returns it. The function is called only if something has to be unpacked, because verifying the package
    takes minutes. Without any files of the add-on, nothing changes, and it is still due afterwards.
    """
    if name not in exchange55_data()["addons"]:
        raise Refused(f"{name} is not a known add-on", remedy=f"Use one of {', '.join(exchange55_data()['addons'])}.")
    update = newest_service_pack(updates)
    if update is None:
        raise Refused(
            "the updates include no Exchange 5.5 service pack",
            remedy="Specify the service pack that contains the add-ons.",
        )

    build = int(update["result"]["build"])
    before = read_addons(session, build).get(name)
    if before is None or not before["due"]:
        return _result(changed=False, problems=[], exit_code=None, before=before, after=before)

    addon_upgrade = _AddonUpgrade(
        session, name, update, source, package, account, password, service_timeout, Deadline(session, timeout)
    )
    if not addon_upgrade.has_source():
        stop_if_call_only(operator_options)
        return _result(changed=False, problems=[], exit_code=None, before=before, after=before)

    title = exchange55_data()["addons"][name]["title"]
    if not session.read_only:
        session.progress(f"upgrading {title} ({before['version'] or 'version not known'}) to {update['title']}")

    problems: list[dict[str, str]] = []
    service = exchange55_data()["addons"][name]["service"]
    # A refusal has to come before the state file, because restoring its services waits for every running installer.
    job_state = addon_upgrade.resume_or_refuse() if exchange55_data()["addons"][name].get("setup") else None
    services55.save(session, services55.entries_to_save(session.services([service])))
    exit_code: int | None = None
    is_lost = False
    try:
        if job_state is not None:
            exit_code, problems = addon_upgrade.run_setup(job_state, method, line, operator_options)
        else:
            addon_upgrade.replace_files(service)
    except ServerLost:
        is_lost = True
        raise
    finally:
        # Also after a failure, because an old service is better than none. On a lost server, a later run does it.
        if not addon_upgrade.job_is_running and not is_lost:
            services55.restore(session, service_timeout)

    after = read_addons(session, build).get(name)
    if after is None or after["due"]:
        version = (after["version"] if after else None) or "(not known)"
        what = f"{title} is version {version}, but {update['title']} contains a later one ({build})"
        problems.append({"what": what, "remedy": DEFAULT_REMEDY})
    addon_upgrade.close_job(problems, exit_code)
    return _result(changed=True, problems=problems, exit_code=exit_code, before=before, after=after)


def clear(session: Session, name: str) -> bool:
    """Delete the job of an add-on's setup. Return False if there is none."""
    setup_job = _setup_job(session, name)
    if setup_job.job.observe().phase == "none":
        return False
    setup_job.forget()
    return True


def _setup_job(session: Session, name: str) -> SetupJob:
    title = exchange55_data()["addons"][name]["title"]
    return SetupJob(session, job_folder(session, name), f"mailops-addon-{name}", f"the setup of {title}")


@dataclass
class _AddonUpgrade:
    """The upgrade of one add-on."""

    session: Session
    name: str
    update: Update
    source: str | None
    package: str | Callable[[], str | None] | None
    account: str | None
    password: str | None = field(repr=False)
    service_timeout: float
    limit: Deadline

    def __post_init__(self) -> None:
        self.addon_data: dict[str, Any] = exchange55_data()["addons"][self.name]
        root = (self.source or rf"{self.session.run_path(self.update['id'])}\files").rstrip("\\")
        self.folder = rf"{root}\{self.addon_data['folder']}"
        self.unpacks = self.source is None and has_own_extract(self.update)
        self.setup_job = _setup_job(self.session, self.name)
        self.job_is_running = False

    def has_source(self) -> bool:
        """Return whether the site has named a folder or a line that unpacks, or the files are there anyway."""
        if self.source is not None or self.unpacks:
            return True
        program = self.addon_data.get("setup") or self.addon_data["files"][-1]
        return self.session.file_size(f"{self.folder}\\{program}") is not None

    # ---- its own setup --------------------------------------------------------------------------------

    def resume_or_refuse(self) -> JobState:
        """Return the state of the setup's job. Raise Refused if it would have to start beside another installer."""
        state = self.setup_job.resume()
        if state.phase in UNSTARTED_PHASES and (
            running_installers := running_on(self.session, [*CONFLICTING_PROGRAMS, *self.update["processes"]])
        ):
            raise Refused(
                f"{self.addon_data['title']} Setup was not started: {', '.join(running_installers)} is running on "
                f"{self.session.host}",
                remedy="Wait for it to finish.",
            )
        return state

    def run_setup(
        self, state: JobState, method: str, line: str | None, operator_options: OperatorOptions | None
    ) -> tuple[int | None, list[dict[str, str]]]:
        """Run the add-on's setup, and return its exit code (None if an operator ran it) and the problems."""
        setup = f"{self.folder}\\{self.addon_data['setup']}"
        if state.phase in UNSTARTED_PHASES:
            command_line = None
            if method != "operator":
                title = str(self.addon_data["title"])
                command_line = fill_folder(line, self.folder, title, "mailops_exchange_addon_commands")
            self._unpack(setup)
            if command_line is None:
                self._run_by_operator(setup, operator_options)
                return None, []
            confirmation.forget(self.session, confirmation.MAILBOX_MANAGER)
            state = self._start(self.setup_job, command_line)
        stop_if_call_only(operator_options)
        state = self._wait_for_end(self.setup_job, state)
        return state.exit_code, self.setup_job.problems(state, self.update["exit_codes"])

    def _run_by_operator(self, setup: str, operator_options: OperatorOptions | None) -> None:
        session = self.session
        title = self.addon_data["title"]
        key = confirmation.MAILBOX_MANAGER
        call = Call(
            about=("addon", str(self.update["id"])),
            computer=session.host,
            task=f"run the setup of {title}",
            steps=(
                f"Log on to {session.host} as a local administrator.",
                f"Run {setup}.",
            ),
            success_files={key: [confirmation.path(session, key)]},
            paths={"program": setup},
            reaction_to_failure=f"leaves {title} as it is, and stops",
            remedy=f"Run {setup} on the host manually (or set mailops_exchange_addons: leave). {RESTART_IF_ASKED}",
        )
        build = int(self.update["result"]["build"])

        def is_upgraded() -> bool | None:
            program = addon_programs(session, [self.name])[self.name]
            return True if program and not is_due(session.file_version(program), build) else None

        if operator_options is None or operator_options.call:
            program = addon_programs(session, [self.name])[self.name]
            confirmation.save(session, key, program, session.file_version(program) if program else None)
        wait_for_operator(
            session,
            call,
            self.setup_job.job.folder,
            is_upgraded,
            self.limit,
            operator_options,
            programs=[self.addon_data["setup"]],
        )
        confirmation.announce(session, key, title)

    # ---- files that are copied ------------------------------------------------------------------------

    def replace_files(self, service: str) -> None:
        """Stop the service, and replace its files with those in the service pack."""
        session = self.session
        files = self.addon_data["files"]
        program = addon_programs(session, [self.name])[self.name]
        if program is None:
            raise Refused(
                f"the installation folder of {self.addon_data['title']} cannot be read from the service {service}",
                remedy="Copy its files manually, or set mailops_exchange_addons to leave.",
            )

        self._unpack(f"{self.folder}\\{files[-1]}")
        for file in files:
            self._require_file(f"{self.folder}\\{file}")

        if service in services55.current_states(session, [service]):
            session.progress(f"stopping {service}")
            session.stop_service(service, self.service_timeout)

        install_folder = program.rpartition("\\")[0]
        # Copy the program of the service last, because its version proves the upgrade.
        program_file = program.rpartition("\\")[2].casefold()
        for file in sorted(files, key=lambda file: file.casefold() == program_file):
            origin = f"{self.folder}\\{file}"
            target = f"{install_folder}\\{file}"
            # NT 4.0 may lack /y [U]. The line runs in a command file, where copy asks nothing.
            line = command("copy", Raw("/b"), quote(origin), quote(target))
            session.change(line, f"copying {file} of {self.addon_data['title']}")
            if session.file_size(target) != session.file_size(origin):
                raise CommandFailed(
                    f"{target} was not copied completely on {session.host}",
                    remedy="Check whether the disk is full.",
                )

    # ---- the job --------------------------------------------------------------------------------------

    def close_job(self, problems: list[dict[str, str]], exit_code: int | None) -> None:
        """Delete the job after a success. After a failure mark it as reported, so that the next run begins again."""
        if not problems:
            clear(self.session, self.name)
        elif self.setup_job.job.observe().phase in ENDED_PHASES:
            self.setup_job.report(f"exit code {exit_code}")

    def _start(self, job: SetupJob, line: str) -> JobState:
        purpose = f"to unpack the service pack, or to run the setup of {self.addon_data['title']}"
        check_account(self.account, self.password, purpose, _REQUIRED_RIGHTS)
        return job.start([line.replace("%", "%%")], self.account, self.password, rights=_REQUIRED_RIGHTS)

    def _wait_for_end(self, job: SetupJob, state: JobState) -> JobState:
        self.job_is_running = state.phase not in ENDED_PHASES
        state = job.wait(state, self.limit)
        self.job_is_running = False
        return state

    def _unpack(self, file: str) -> None:
        """Unpack the service pack if necessary. A person who installed it may have unpacked it elsewhere."""
        if not self.unpacks:
            # Do not wait for a job of release 1.7.0, which may hang at the archive's dialog.
            self._require_file(file)
            return

        unpack_job = SetupJob(
            self.session, self.setup_job.path("unpack"), f"mailops-unpack-{self.name}", "the unpacking"
        )
        state = unpack_job.job.observe()
        if state.phase in UNSTARTED_PHASES:
            if self.session.file_size(file) is not None:
                return
            package = self.package() if callable(self.package) else self.package
            if self.update["extract"] and package is not None:
                folder = self.session.run_path(self.update["id"])
                state = self._start(unpack_job, fill_command_line(self.update["extract"], self.update, package, folder))
        if state.phase != "none":
            self._wait_for_end(unpack_job, state)
            unpack_job.forget()

        # Only the package is missing if nothing was unpacked.
        only_package_is_missing = state.phase == "none"
        self._require_file(file, expected_package(self.session, self.update) if only_package_is_missing else None)

    def _require_file(self, file: str, expected: Expected | None = None) -> None:
        if self.session.file_size(file) is None:
            error = Refused(
                f"{self.addon_data['title']} on {self.session.host} was not upgraded: there is no {file} in the "
                "unpacked"
                f" {self.update['title']}",
                remedy="Unpack its support files on the host and set their folder (mailops_exchange_addon_source),"
                " or set mailops_exchange_addons to leave, and upgrade it manually.",
            )
            # Always ends the task. A user's task in check mode does not fail, but reports the expected state.
            self.session.caller.stop(error, expected)


def _result(
    *,
    changed: bool,
    problems: list[dict[str, str]],
    exit_code: int | None,
    before: Addon | None,
    after: Addon | None,
) -> AddonOutcome:
    return {
        "changed": changed,
        "success": not problems,
        "problems": problems,
        "exit_code": exit_code,
        "before": before,
        "after": after,
    }
