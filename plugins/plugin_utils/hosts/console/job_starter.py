# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Channel-specific part of a detached job (see ``jobs``), and its implementation with cmd.exe and schtasks.exe.

The files of the job and their meaning are the same on every channel. Only the program that starts the job and the way
in which files are written differ.
"""

from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from ..errors import CommandFailed, ConnectionLost, HostError, WaitTimeout
from ..models import Output
from . import files
from . import output as console
from .commands import Raw, check_name, command, quote, secret
lazy from ..session import Session

SYSTEM = "SYSTEM"
"""The account of Windows itself, which has no password."""
_PASSED = 77
_FILE_MISSING = 78
_NO_RIGHTS = 79
"""Exit codes of a trial, which no program returns that fails to start."""
_RIGHTS_CHECK = rf"(reg query HKU\S-1-5-19 >nul 2>nul || exit {_NO_RIGHTS})"
"""Only administrators can read that key, on XP and later, where it always exists [I, many public scripts]."""
NO_FINAL_RESULT = frozenset({None, 0, 0x41301, 0x41303, 0x41325})
"""Last result of a task that has never run, is running, or waits for its start [V, constants of the Task Scheduler]."""
FAILED = 0x80000000
"""Results from this number on are errors of the scheduler, not exit codes."""
_LOGON_WAIT = 60.0
_LOGON_ERRORS = {
    0x8007052E: "the name or the password is wrong",
    0x80070530: "it may not log on at this time",
    0x80070531: "it may not log on at this computer (Log On To, userWorkstations)",
    0x80070532: "its password has expired",
    0x80070533: "it is disabled",
    0x80070569: "it has no right to log on as a batch job",
    0x80070701: "it has expired",
    0x80070773: "its password has to be changed first",
    0x80070775: "it is locked out",
    0x8007078F: "the trust with its domain, or an authentication policy, restricts it to specific computers "
    "(grant it the Allowed to authenticate permission on this server's computer object)",
    0x80070791: "NTLM is disabled",
}
"""Reasons why an account cannot log on, by Windows' error codes [V, MS-ERREF], which the scheduler returns."""


@dataclass(frozen=True)
class JobReading:
    """State of a job on the host: its files, the texts of two of them, and whether it runs.

    ``runs`` is read after ``started`` and before ``exit_text``, so that "started, not running, no exit code" cannot be
    a job that has ended meanwhile.
    """

    prepared: bool
    armed: bool
    started: bool
    boot_text: str | None
    runs: bool
    boot_now: str
    """Current start time of Windows, or empty if it is unknown."""
    exit_text: str | None


@dataclass(frozen=True)
class Trial:
    """Result of an account's logon for a job. A value is None if it was not checked."""

    administrator: bool | None = None
    """True if the account has the rights of an administrator."""
    can_read_file: bool | None = None
    """True if the account can read the file."""


class Starter(ABC):
    """Starter of a job. ``folder``: used by this job alone; ``name``: name of its task in Windows."""

    def __init__(self, session: Session, folder: str, name: str) -> None:
        """Create the starter. Nothing is sent yet."""
        self.session = session
        self.folder = folder
        self.name = name
        self.trusts: Callable[[str], bool] = lambda path: True
        """Returns whether an existing file was written for the job, by its path."""

    def path(self, name: str) -> str:
        """Return the full path of a file of the job."""
        return f"{self.folder}\\{name}"

    @abstractmethod
    def read_status(self) -> JobReading:
        """Return the state of the job. Nothing is changed."""

    @abstractmethod
    def write_all(self, texts: Mapping[str, Sequence[str]]) -> None:
        """Write files in this order (name -> lines). Raises CommandFailed with exit code 9 if the job has started."""

    @abstractmethod
    def create(self, account: str, password: str) -> None:
        """Register the job with Windows, so that ``run`` can start it. Raises the same error as ``write_all``."""

    @abstractmethod
    def arm(self) -> None:
        """Create the token. Raises the same error as ``write_all``."""

    @abstractmethod
    def disarm(self) -> bool:
        """Take the token away. Return False if it was already taken, and the job is starting."""

    @abstractmethod
    def run(self) -> None:
        """Start the job. A lost response is no error, because the token shows whether it has started."""

    @abstractmethod
    def last_error(self) -> str:
        """Return why Windows could not start the job, in brackets, or empty if it is unknown."""

    @abstractmethod
    def remove(self) -> bool:
        """Remove the job from Windows; its files stay. Return whether Windows has no such job now."""

    def is_gone(self) -> bool:
        """Return whether Windows certainly has no such job."""
        return False

    @abstractmethod
    def delete_files(self, names: Sequence[str]) -> None:
        """Delete files of the job in this order."""

    @abstractmethod
    def log_on(self, account: str, password: str, file: str | None = None) -> Trial:
        """Log an account on in the same way as for a job, without any change. Nothing remains on the host.

        ``file``: a file that the job will read. Raises CommandFailed if the logon is refused.
        """

    def cannot_start(self, account: str) -> CommandFailed:
        """Return the error for a job that does not start."""
        return CommandFailed(
            f"the scheduled task {self.name} on {self.session.host} does not start{self.last_error()}",
            remedy=f"check whether {account} may log on as a batch job and its password is right "
            "(C:\\WINDOWS\\Tasks\\SchedLgU.Txt on the host), and whether the Schedule service is running",
        )


class ScheduledTask(Starter):
    """Starter by a scheduled task of Server 2003, with schtasks.exe."""

    def read_status(self) -> JobReading:
        """Return the state of the job in one round trip."""
        token = self.session.token
        lines = [
            *self._existence_lines("run.cmd", "go.txt", "started.txt"),
            files.read_line(self.path("boot.txt"), token),
            "schtasks /query /v /fo csv /nh",
            "wmic os get LastBootUpTime /value <nul",
            files.read_line(self.path("exit.txt"), token),
        ]
        answers = self.session.run_all(lines)

        prepared, armed, started = (answer.stdout.strip() == "yes" for answer in answers[:3])
        boot_file, task_table, boot_time, exit_file = answers[3:]
        return JobReading(
            prepared=prepared,
            armed=armed,
            started=started,
            boot_text=files.content(self.path("boot.txt"), token, boot_file),
            runs=self._task_runs(task_table.stdout),
            boot_now=console.wmic_values(boot_time.stdout).get("LastBootUpTime", ""),
            exit_text=files.content(self.path("exit.txt"), token, exit_file),
        )

    def _existence_lines(self, *names: str) -> list[str]:
        """Return lines that print yes or no for files of the job."""
        return [f"if exist {quote(self.path(name))} (echo yes) else (echo no)" for name in names]

    def _task_runs(self, table: str) -> bool:
        """Return whether the scheduler shows the task as not idle. The status of an idle task is empty [V].

        A task that is missing from the table was deleted by somebody. Then nothing is known, and the job counts as
        running, so that no other one is started in parallel.
        """
        own_tasks = [task for task in console.tasks(table) if task.name.lower() == self.name.lower()]
        return not own_tasks or any(task.status for task in own_tasks)

    def _unless_started(self, line: str) -> str:
        """Return the line, with exit code 9 instead if the job has started, as another run may have done."""
        return f"if exist {quote(self.path('started.txt'))} (exit 9) else ({line})"

    def write_all(self, texts: Mapping[str, Sequence[str]]) -> None:
        """Write files of the job by cmd.exe, in one call if they fit."""
        paths = {self.path(name): lines for name, lines in texts.items()}
        files.write_texts(self.session, paths, unless=self.path("started.txt"))

    def create(self, account: str, password: str) -> None:
        """Create the task. The password is on the command line of schtasks.exe (``/rp``).

        Server 2003 documents no other way to give a task its account without keyboard input. The command line is sent
        encrypted, and Windows stores the password.
        """
        self._create_task(quote(self.path("run.cmd")), account, password, self._unless_started)

    def _create_task(self, program: Raw, account: str, password: str, add_guard: Callable[[str], str]) -> None:
        session = self.session
        # On Server 2003 /create has no /f, and would ask whether to replace a task of that name.
        session.run(add_guard(self._schtasks("/delete", "/f")), changes=True)

        failures: list[CommandFailed] = []
        # Midnight has passed, so the task never starts by itself. Server 2003 needs HH:MM, XP and some service packs
        # HH:MM:SS [R]. There is no date, because its format depends on the host's region.
        for midnight in ("00:00", "00:00:00"):
            line = command(
                "schtasks",
                "/create",
                "/tn",
                quote(self.name),
                "/tr",
                program,
                "/sc",
                "once",
                "/st",
                midnight,
                "/ru",
                quote(account),
                "/rp",
                secret(password),
            )
            try:
                line = add_guard(line)
                session.change(line, f"creating the task {self.name} on {session.host}", secrets=[password])
                return
            except CommandFailed as error:
                failures.append(error)
        raise failures[0]

    def arm(self) -> None:
        """Create the token by cmd.exe. Without ``||`` a failed redirection would end with 0."""
        line = f">{quote(self.path('go.txt'))} (echo go) || exit 1"
        self.session.change(self._unless_started(line), f"arming the job in {self.folder}")

    def disarm(self) -> bool:
        """Take the token away by a rename, which succeeds only once."""
        source = quote(self.path("go.txt"))
        target = quote("prepared.txt")
        output = self.session.run(
            f"(if exist {quote(self.path('prepared.txt'))} del /f /q {quote(self.path('prepared.txt'))}) "
            f"& ren {source} {target}",
            changes=True,
        )
        return output.exit_code == 0

    def run(self) -> None:
        """Start the task at once by schtasks.exe."""
        try:
            output = self.session.run(self._schtasks("/run"), changes=True)
        except ConnectionLost as error:
            # The token shows whether the task has started.
            self.session.trace(f"the token will show the result after: {error}")
            self.session.reconnect()
            return
        if output.exit_code != 0:
            raise CommandFailed(
                f"the task {self.name} on {self.session.host} cannot be run: {console.first_line(output.text)}",
                exit_code=output.exit_code,
                output=output.text,
                remedy="check that the Schedule service is running on the host",
            )

    def last_error(self) -> str:
        """Return the last result if it is an error of the scheduler."""
        result = self._last_result() or 0
        if result < FAILED:
            return ""
        reason = f", {_LOGON_ERRORS[result]}" if result in _LOGON_ERRORS else ""
        return f" (error 0x{result:08x}{reason})"

    def _last_result(self) -> int | None:
        """Return the task's last result as an unsigned number, or None if it is unknown."""
        output = self.session.run("schtasks /query /v /fo csv /nh", changes=False)
        own_tasks = (task for task in console.tasks(output.stdout) if task.name.lower() == self.name.lower())
        result = next((task.last_result for task in own_tasks), None)
        return None if result is None else result & 0xFFFFFFFF

    def log_on(self, account: str, password: str, file: str | None = None) -> Trial:
        """Log an account on by a separate task, whose exit code is the result."""

        def final_result() -> int | None:
            result = self._last_result()
            return None if result in NO_FINAL_RESULT else result

        file_check = f'(if not exist "{check_name(file)}" exit {_FILE_MISSING}) & ' if file else ""
        try:
            self.session.retry_if_lost(
                lambda: self._make_trial(f"/c {_RIGHTS_CHECK} & {file_check}exit {_PASSED}", account, password)
            )
            self.run()
            interval = min(self.session.poll_interval, 2.0)
            result = self.session.wait(
                final_result, what=f"{account} to log on", timeout=_LOGON_WAIT, interval=interval
            )
            if result not in (_PASSED, _FILE_MISSING, _NO_RIGHTS):
                error = self.cannot_start(account)
                error.details["exit_code"] = result
                raise error
        except WaitTimeout:
            raise self._no_result(account) from None
        finally:
            # Windows stores the password as long as the task exists.
            self.remove()
        if result == _NO_RIGHTS:
            return Trial(administrator=False)
        return Trial(administrator=True, can_read_file=result == _PASSED if file else None)

    def _no_result(self, account: str) -> HostError:
        """Return the error for a trial that has shown no final result."""
        return self.cannot_start(account)

    def _make_trial(self, arguments: str, account: str, password: str) -> None:
        self._create_task(Raw(f'"cmd.exe {arguments}"'), account, password, str)

    def remove(self) -> bool:
        """Delete the task, and return whether it is gone. After a start of Windows this needs the scheduler to run."""
        # A missing task has the same exit code as any other error. The list of all tasks shows the difference.
        line = f"{self._schtasks('/delete', '/f')} >nul 2>nul || schtasks /query /fo csv /nh"
        output = self.session.retry_if_lost(lambda: self.session.run(line, changes=True))
        return self._is_missing_from(output)

    def is_gone(self) -> bool:
        """Return whether the list of all tasks lacks the job's."""
        return self._is_missing_from(self.session.run("schtasks /query /fo csv /nh", changes=False))

    def _is_missing_from(self, tasks: Output) -> bool:
        names = console.task_names(tasks.stdout)
        # The list also ends with an error if the scheduler cannot read another task.
        return self.name.lower() not in names and (tasks.exit_code == 0 or bool(names))

    def delete_files(self, names: Sequence[str]) -> None:
        """Delete files of the job with one call."""
        files.delete_all(self.session, [self.path(name) for name in names])

    def _schtasks(self, verb: str, *options: str) -> str:
        return command("schtasks", verb, "/tn", quote(self.name), *options)
