# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Upgrades components of Exchange 5.5 that a service pack does not include (KB 328839, C3).

Mailbox Manager has its own setup. No silent option of it was found, so an operator runs it unless a command line is
set. InterOrg Replication consists of two files: its service is stopped, the files are replaced, and the service is
started again ([I]: Q238573 says that copying installs them). The file version of the service's program shows whether an
upgrade has worked.

Services that are stopped for this, or that ran before a setup, are saved in the same state file as those of Exchange
(``services55``). So the next run starts them if this one is interrupted.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from ....exchange.catalogue.load import fill, fill_folder
from ....exchange.installer.install_checks import CONFLICTING, package_copied
from ....exchange.installer.operator_call import Call, OperatorOptions, stop_if_call_only, wait_for_operator
from ....exchange.installer.setup_job import DEFAULT_REMEDY, ENDED, IDLE, Limit, SetupJob, check_account
from ....formats.results import SetupOutcome
from ....formats.update import Update
from ....hosts.caller import Expected
from ....hosts.console.commands import Raw, command, quote
from ....hosts.errors import CommandFailed, Refused
from ....hosts.jobs import JobState
from ....hosts.process_names import running_on
from ....hosts.session import Session
from ....updates.kinds import kind_of
from ....updates.procedures import procedure_for
from . import services as services55
from .server import Addon, addon_programs, facts, is_due, read_addons

_RIGHTS = "a local administrator"


class AddonOutcome(SetupOutcome):
    """The outcome of the upgrade of an add-on."""

    before: Addon | None
    after: Addon | None
    """None if it is not installed."""


def newest(updates: Sequence[Update]) -> Update | None:
    """Return the last service pack among these updates whose product has add-ons. They are upgraded to its level."""
    packs = [update for update in updates if procedure_for(update).addons and kind_of(update).brings_components]
    return packs[-1] if packs else None


def folder_of(session: Session, name: str) -> str:
    """Return the folder of an add-on's job on a host."""
    return session.own(f"addon-{name.replace('_', '-')}")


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
    hand: OperatorOptions | None = None,
    timeout: float = 3600,
    service_timeout: float = 600,
) -> AddonOutcome:
    """Upgrade one add-on to the level of the service pack in ``updates``. It does nothing if none is installed or due.

    ``method`` (Mailbox Manager): with ``command`` a job runs ``line`` as ``account`` ({folder} is the setup's folder);
    with ``operator`` a person is called, as ``hand`` describes. ``source``: root of the unpacked service pack on the
    host, if it is not in the update's own folder. ``package``: the file to unpack, or a function that returns it. The
    function is called only if something has to be unpacked, because verifying the package takes minutes.
    """
    if name not in facts()["addons"]:
        raise Refused(f"{name} is not a known add-on", remedy=f"Use one of {', '.join(facts()['addons'])}.")
    update = newest(updates)
    if update is None:
        raise Refused(
            "the updates include no Exchange 5.5 service pack",
            remedy="Specify the service pack that contains the add-ons.",
        )
    build = int(update["result"]["build"])
    before = read_addons(session, build).get(name)
    if before is None or not before["due"]:
        return _result(False, [], None, before, before)
    work = _Work(session, name, update, source, package, account, password, service_timeout, Limit(session, timeout))
    title = facts()["addons"][name]["title"]
    if not session.read_only:
        session.progress(f"upgrading {title} ({before['version'] or 'version not known'}) to {update['title']}")
    problems: list[dict[str, str]] = []
    service = facts()["addons"][name]["service"]
    # A refusal has to come before the state file, because restoring its services waits for every running installer.
    job = work.resume_or_refuse() if facts()["addons"][name].get("setup") else None
    services55.save(session, services55.entries_to_save(session.services([service])))
    exit_code: int | None = None
    try:
        if job is not None:
            exit_code, problems = work.by_setup(job, method, line, hand)
        else:
            work.by_copying(service)
    finally:
        # Also after a failure, because an old service is better than none.
        if not work.running:
            services55.restore(session, service_timeout)
    after = read_addons(session, build).get(name)
    if after is None or after["due"]:
        version = (after["version"] if after else None) or "(not known)"
        what = f"{title} is version {version}, but {update['title']} contains a later one ({build})"
        problems.append({"what": what, "remedy": DEFAULT_REMEDY})
    work.end(problems, exit_code)
    return _result(True, problems, exit_code, before, after)


def clear(session: Session, name: str) -> bool:
    """Delete the job of an add-on's setup. Return False if there is none."""
    once = _once(session, name)
    if once.job.observe().phase == "none":
        return False
    once.forget()
    return True


def _once(session: Session, name: str) -> SetupJob:
    title = facts()["addons"][name]["title"]
    return SetupJob(session, folder_of(session, name), f"mailops-addon-{name}", f"the setup of {title}")


class _Work:
    """The upgrade of one add-on."""

    def __init__(
        self,
        session: Session,
        name: str,
        update: Update,
        source: str | None,
        package: str | Callable[[], str | None] | None,
        account: str | None,
        password: str | None,
        service_timeout: float,
        limit: Limit,
    ) -> None:
        self.session, self.name, self.update, self.package = session, name, update, package
        self.account, self.password = account, password
        self.service_timeout, self.limit = service_timeout, limit
        self.table: dict[str, Any] = facts()["addons"][name]
        root = (source or rf"{session.own(update['id'])}\files").rstrip("\\")
        self.folder = rf"{root}\{self.table['folder']}"
        self.source_given = source is not None
        self.once = _once(session, name)
        self.running = False

    # ---- its own setup --------------------------------------------------------------------------------

    def resume_or_refuse(self) -> JobState:
        """Return the state of the setup's job. Raise Refused if it would have to start beside another installer."""
        state = self.once.resume()
        if state.phase in IDLE and (busy := running_on(self.session, [*CONFLICTING, *self.update["processes"]])):
            raise Refused(
                f"{self.table['title']} Setup was not started: {', '.join(busy)} is running on {self.session.host}",
                remedy="Wait for it to finish.",
            )
        return state

    def by_setup(
        self, state: JobState, method: str, line: str | None, hand: OperatorOptions | None
    ) -> tuple[int | None, list[dict[str, str]]]:
        """Run the add-on's setup, and return its exit code (None if an operator ran it) and the problems."""
        setup = f"{self.folder}\\{self.table['setup']}"
        if state.phase in IDLE:
            command_line = (
                None
                if method == "operator"
                else fill_folder(line, self.folder, str(self.table["title"]), "mailops_exchange_addon_commands")
            )
            self._unpack(setup)
            if command_line is None:
                self._by_person(setup, hand)
                return None, []
            state = self._start(self.once, command_line)
        stop_if_call_only(hand)
        state = self._wait_for_end(self.once, state)
        return state.exit_code, self.once.problems(state, self.update["exit_codes"])

    def _by_person(self, setup: str, hand: OperatorOptions | None) -> None:
        session, title = self.session, self.table["title"]
        call = Call(
            about=("addon", str(self.update["id"])),
            computer=session.host,
            task=f"run the setup of {title}",
            steps=(f"Log on to {session.host} as a local administrator.", f"Run {setup}."),
            given={"program": setup},
            reaction_to_failure=f"leaves {title} as it is, and stops",
            remedy=f"Run {setup} on the host manually (or set mailops_exchange_addons: leave).",
        )
        build = int(self.update["result"]["build"])

        def is_upgraded() -> bool | None:
            program = addon_programs(session, [self.name])[self.name]
            return True if program and not is_due(session.file_version(program), build) else None

        wait_for_operator(
            session, call, self.once.job.folder, is_upgraded, self.limit, hand, programs=[self.table["setup"]]
        )

    # ---- files that are copied ------------------------------------------------------------------------

    def by_copying(self, service: str) -> None:
        """Stop the service, and replace its files with those in the service pack."""
        session, files = self.session, self.table["files"]
        program = addon_programs(session, [self.name])[self.name]
        if program is None:
            raise Refused(
                f"the installation folder of {self.table['title']} cannot be read from the service {service}",
                remedy="Copy its files manually, or set mailops_exchange_addons to leave.",
            )
        self._unpack(f"{self.folder}\\{files[-1]}")
        for file in files:
            self._require_file(f"{self.folder}\\{file}")
        if service in services55.current_states(session, [service]):
            session.progress(f"stopping {service}")
            session.stop_service(service, self.service_timeout)
        target = program.rpartition("\\")[0]
        # Copy the program of the service last, because its version proves the upgrade.
        last = program.rpartition("\\")[2].casefold()
        for file in sorted(files, key=lambda file: file.casefold() == last):
            origin, place = f"{self.folder}\\{file}", f"{target}\\{file}"
            line = command("copy", Raw("/y"), Raw("/b"), quote(origin), quote(place))
            session.change(line, f"copying {file} of {self.table['title']}")
            if session.file_size(place) != session.file_size(origin):
                raise CommandFailed(
                    f"{place} was not copied completely on {session.host}",
                    remedy="Check whether the disk is full.",
                )

    # ---- the job --------------------------------------------------------------------------------------

    def end(self, problems: list[dict[str, str]], exit_code: int | None) -> None:
        """Delete the job after a success. After a failure mark it as reported, so that the next run begins again."""
        if not problems:
            clear(self.session, self.name)
        elif self.once.job.observe().phase in ENDED:
            self.once.report(f"exit code {exit_code}")

    def _start(self, once: SetupJob, line: str) -> JobState:
        what = f"to unpack the service pack, or to run the setup of {self.table['title']}"
        check_account(self.account, self.password, what, _RIGHTS)
        return once.start([line.replace("%", "%%")], self.account, self.password, rights=_RIGHTS)

    def _wait_for_end(self, once: SetupJob, state: JobState) -> JobState:
        self.running = state.phase not in ENDED
        state = once.wait(state, self.limit)
        self.running = False
        return state

    def _unpack(self, file: str) -> None:
        """Unpack the service pack if necessary. A person who installed it may have unpacked it elsewhere."""
        once = SetupJob(self.session, self.once.path("unpack"), f"mailops-unpack-{self.name}", "the unpacking")
        state = once.job.observe()
        if state.phase in IDLE:
            if self.session.file_size(file) is not None:
                return
            package = self.package() if callable(self.package) else self.package
            if not self.source_given and self.update["extract"] and package is not None:
                folder = self.session.own(self.update["id"])
                state = self._start(once, fill(self.update["extract"], self.update, package, folder))
        if state.phase != "none":
            self._wait_for_end(once, state)
            once.forget()
        # Only the package is missing if nothing was unpacked.
        unpacks = state.phase == "none" and not self.source_given and self.update["extract"]
        self._require_file(file, package_copied(self.session, self.update) if unpacks else None)

    def _require_file(self, file: str, expected: Expected | None = None) -> None:
        if self.session.file_size(file) is None:
            error = Refused(
                f"{self.table['title']} on {self.session.host} was not upgraded: there is no {file} in the unpacked"
                f" {self.update['title']}",
                remedy="Unpack the whole service pack on the host and set its folder (mailops_exchange_addon_source),"
                " or set mailops_exchange_addons to leave, and upgrade it manually.",
            )
            self.session.caller.stop(error, expected)


def _result(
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
