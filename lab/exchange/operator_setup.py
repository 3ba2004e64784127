# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the operator does when a run calls him for a Setup, with the habits that the estate gives him.

Without habits he follows the prompt: he finds and unpacks the package, waits until the server is as the prompt wants
it, types the commands, runs Setup, and answers No to its restart. Then he reports a failure, or confirms the success,
or deletes the mark that the prompt names if the run still waits.
"""

from collections.abc import Callable, Collection
from enum import StrEnum
from functools import partial
from typing import Any

from ..errors import EstateError, Win32Error
from . import operator_packages
from .exchange55 import group_of, owns
from .installations import cancel as cancel_installer
from .installations import run as run_installer
from .installer import SUCCESS
from .operator_prompt import NOTE, Prompt
lazy from ..windows.host import Host, Process
lazy from ..world import Context

#: Minutes between two things that he does.
_PAUSE = 3
#: Seconds for which he waits for the run to prepare the server again.
_PATIENCE = 600.0
#: Seconds from the end of a Setup until he has typed its confirmation.
_TYPING = 30.0
#: Seconds after which a late operator comes if no run withdraws its call, as after a kill.
_LATEST = 3 * 3600.0
#: Seconds after which he gives up a server that does not come back, or an installer that goes on by itself.
_LONGEST_WAIT = 2 * 3600.0
#: The folder for packages that no prompt has asked for.
_OWN_FOLDER = "C:\\Updates"
_NO_PACKAGE = "the package is not on the server"
_ONLY_UNPACKS = "the package has only unpacked some files"
_NOT_PREPARED = "the server is not as the prompt wants it"


class Habit(StrEnum):
    """A way in which he departs from the prompt. The schema of estates explains each."""

    COMES_LATE = "comes_late"
    RESTARTS_FIRST = "restarts_first"
    OTHER_SERVER_FIRST = "other_server_first"
    BOTH_SERVERS_AT_ONCE = "both_servers_at_once"
    LEAVES = "leaves"
    CANCELS = "cancels"
    LOGS_OFF = "logs_off"
    RUNS_WRONG_PACKAGE = "runs_wrong_package"
    RUNS_LATER_UPDATE = "runs_later_update"
    TRIES_AGAIN = "tries_again"
    ANSWERS_YES = "answers_yes"
    OVERLOOKS_THE_MARK = "overlooks_the_mark"
    REPORTS_NOTHING = "reports_nothing"


def failure_of(code: int) -> str:
    """Return his report about a setup's exit code, or an empty text after a success."""
    return "" if code in (0, 3010) else f"the setup ended with {code}"


def at_console(context: Context, image: str, work: Callable[[], object]) -> Process:
    """Start `work` as a program of the operator, which ends with its host."""
    host = context.host
    process = host.spawn(image, context.user, "interactive")

    def program() -> None:
        try:
            work()
        except (Win32Error, EstateError) as problem:
            context.world.journal.problem(f"{host.name}: the operator could not go on: {problem}")
        host.end_process(process, 0)

    process.background = context.world.clock.spawn(program, f"{host.name}: operator")
    return process


def confirm_soon(host: Host, prompt: Prompt) -> None:
    """Type the confirmations of a prompt, as soon as the server lets him. It may be restarting by then."""
    clock = host.world.clock

    def confirm() -> None:
        clock.sleep(_TYPING)
        if clock.wait_until(lambda: host.up, _LONGEST_WAIT):
            for file in filter(host.files.exists, prompt.confirmations):
                host.files.delete(file)
            host.world.changed()

    if prompt.confirmations:
        clock.spawn(confirm, f"{host.name}: operator's confirmation")


class SetupVisit:
    """His answer to one call. It runs as a background program of its own, because it may outlast a restart."""

    def __init__(
        self,
        host: Host,
        key: str,
        prompt: Prompt,
        habits: Collection[str],
        *,
        has_cd: bool,
        log_on: Callable[[Host], Context],
        stop_service: Callable[[Host, str], None],
        report: Callable[[str], None],
    ) -> None:
        self._host = host
        self._world = host.world
        self._clock = host.world.clock
        self._key = key
        self._prompt = prompt
        self._habits = habits
        self._has_cd = has_cd
        self._log_on = log_on
        self._stop_service = stop_service
        self._report = report
        self._note = host.files.entry(f"{prompt.folder}\\{NOTE}")
        #: What he would report of his last try.
        self._failure = ""
        #: His last try has ended without an error.
        self._has_succeeded = False

    def run(self) -> None:
        """Do everything that he does for this call."""
        self._before_setup()
        self._first_try()
        if Habit.TRIES_AGAIN in self._habits and not self._has_succeeded:
            self._pause()
            self._work_at(self._host, partial(self._follow_prompt, self._install))
        if self._failure and Habit.REPORTS_NOTHING not in self._habits:
            self._report(self._failure)
        if not self._has_succeeded:
            return
        if Habit.ANSWERS_YES in self._habits:
            self._restart()
        if Habit.OVERLOOKS_THE_MARK in self._habits:
            return
        confirm_soon(self._host, self._prompt)
        if self._prompt.marks:
            self._clock.after(_PAUSE * 60, self._delete_marks)

    def _before_setup(self) -> None:
        if Habit.COMES_LATE in self._habits:
            self._clock.wait_until(lambda: not self._is_still_called(), _LATEST)
            self._pause()
        if Habit.RESTARTS_FIRST in self._habits:
            self._restart()
            self._pause()
        if Habit.OTHER_SERVER_FIRST in self._habits and (other := self._other_server()):
            self._work_at(other, partial(self._install_uncalled, other, self._key))
        if Habit.BOTH_SERVERS_AT_ONCE in self._habits and (other := self._other_server()):
            at_console(self._log_on(other), "cmd.exe", partial(self._install_uncalled, other, self._key))

    def _first_try(self) -> None:
        act: Callable[[str], object] = self._install
        if Habit.LEAVES in self._habits:
            act = self._leave
        elif Habit.CANCELS in self._habits:
            act = self._cancel
        elif Habit.LOGS_OFF in self._habits:
            act = self._install_and_log_off
        elif Habit.RUNS_WRONG_PACKAGE in self._habits:
            act = self._install_wrong_package
        elif Habit.RUNS_LATER_UPDATE in self._habits:
            act = self._install_later_update
        self._work_at(self._host, partial(self._follow_prompt, act))

    def _work_at(self, host: Host, work: Callable[[], object]) -> None:
        """Work at a command prompt of a server, until that is done or his session has ended."""
        if self._clock.wait_until(lambda: host.up, _LONGEST_WAIT):
            process = at_console(self._log_on(host), "cmd.exe", work)
            self._clock.sleep_for_ever(lambda: process.ended)

    def _follow_prompt(self, act: Callable[[str], object]) -> None:
        """Follow the steps up to Setup, and call `act` with its program."""
        self._failure = ""
        context = self._log_on(self._host)
        file = self._find_package(context)
        if file is None:
            self._failure = _NO_PACKAGE
            return
        program = operator_packages.unpacked(context, file, self._prompt.folder)
        # On his CD, he would find Setup without being told.
        if program != file and not (self._prompt.says_to_unpack or self._has_cd):
            self._failure = _ONLY_UNPACKS
            return
        # One who comes late disregards when the prompt lets him begin.
        if Habit.COMES_LATE not in self._habits and not self._wait_until_prepared():
            self._failure = _NOT_PREPARED
            return

        for name in self._prompt.services_to_stop:
            self._stop_service(self._host, name)
        act(program)

    def _wait_until_prepared(self) -> bool:
        """Look at the server once a minute. Return whether he may begin."""
        gives_up_at = self._clock.time + _PATIENCE
        while not self._is_prepared():
            if self._clock.time >= gives_up_at:
                return False
            self._clock.sleep(60)
            if not self._is_still_called():
                return False
        return True

    def _is_prepared(self) -> bool:
        host = self._host
        if self._prompt.wants_cluster_service_stopped:
            return host.services["ClusSvc"].state == "stopped"
        if self._prompt.wants_group_on_node:
            group = group_of(host.cluster)
            return group is not None and owns(host, group) and not group.busy
        services = [host.services[name] for name in self._prompt.services_to_be_paused]
        return not any(service.state != "stopped" and service.cause == "boot" for service in services)

    def _find_package(self, context: Context) -> str | None:
        for location in self._prompt.values("package"):
            if found := operator_packages.at_location(context, location, self._key):
                return found
        if not self._has_cd:
            return None
        folder = self._prompt.folder
        setup = operator_packages.find_below(context, folder, self._key, "setup")
        return setup or operator_packages.from_cd(context, folder, self._key)

    # -- what he does with the program

    def _install(self, program: str) -> None:
        """Run an installer to its end. He sees a failed step or a file in use, but reports only an exit code."""
        results = []

        def observe(kind: str, facts: dict[str, Any]) -> None:
            if kind == "installer_ended" and facts["host"] is self._host:
                results.append(facts["success"])

        self._world.observers.append(observe)
        try:
            code = self._run(self._host, program)
        finally:
            self._world.observers.remove(observe)
        self._failure = failure_of(code)
        self._has_succeeded = code in SUCCESS and results[-1:] == [True]

    def _leave(self, program: str) -> None:
        """Go away without a word."""

    def _cancel(self, program: str) -> None:
        cancel_installer(self._log_on(self._host), program)

    def _install_and_log_off(self, program: str) -> None:
        log_off = self._clock.after(45.0 * float(self._host.setup["minutes"]), self._log_off)
        self._install(program)
        log_off.cancel()

    def _log_off(self) -> None:
        """End his programs, the latest one first."""
        user = self._log_on(self._host).user
        for process in reversed(list(self._host.processes)):
            if process.user == user and process.logon == "interactive":
                self._host.kill(process)

    def _install_wrong_package(self, program: str) -> None:
        """Run another package, and notice nothing."""
        self._install_uncalled(self._host, operator_packages.wrong_package(self._world, self._key))

    def _install_later_update(self, program: str) -> None:
        self._install(self._own_copy(self._host, operator_packages.latest_update(self._world, self._key)))

    def _install_uncalled(self, host: Host, key: str) -> None:
        self._run(host, self._own_copy(host, key))

    def _own_copy(self, host: Host, key: str) -> str:
        """Return the program of a package that he has brought to a server himself."""
        context = self._log_on(host)
        folder = f"{_OWN_FOLDER}\\{key}"
        return operator_packages.unpacked(context, operator_packages.from_cd(context, folder, key), folder)

    def _run(self, host: Host, program: str) -> int:
        context = self._log_on(host)
        code = run_installer(context, program, operator_packages.answers(context, program))
        # The windows of a package that returns early are still open.
        self._clock.wait_until(lambda: not host.installing, _LONGEST_WAIT)
        return code

    # -- before and after

    def _pause(self) -> None:
        """Do nothing for a while. The clock leaps to the next event, so a run would miss a pause in one piece."""
        for _minute in range(_PAUSE):
            self._clock.sleep(60)

    def _other_server(self) -> Host | None:
        """Return the first other server that has the same version, and so needs the same update."""
        version = _version_of(self._host)
        others = (host for host in self._world.hosts.values() if host is not self._host)
        return next((host for host in others if _version_of(host) == version), None)

    def _restart(self) -> None:
        """Restart the server, unless it is restarting already, and wait until it has started."""
        host = self._host
        if host.up and not host.is_shutting_down:
            host.shutdown(restart=True, cause="operator")
        self._clock.wait_until(lambda: host.up and host.settled, _LONGEST_WAIT)

    def _is_still_called(self) -> bool:
        return self._host.files.find(f"{self._prompt.folder}\\{NOTE}") is self._note

    def _delete_marks(self) -> None:
        if self._host.up and self._is_still_called():
            for mark in filter(self._host.files.exists, self._prompt.marks):
                self._host.files.delete(mark)


def _version_of(host: Host) -> tuple[str, int | str]:
    return host.product, host.build
