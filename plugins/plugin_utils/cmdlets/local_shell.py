# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Cmdlets in the Exchange Management Shell of the server itself, for servers without remote PowerShell.

A scheduled task starts ``data/exchange_cmdlets.ps1``, which runs one named cmdlet for each request. Requests and
results are files in a folder below ``C:\Windows\mailops\cmdlets``. A result stays there until it is read, so a
lost connection neither loses a result nor repeats a cmdlet.

An open PowerShell keeps Exchange's setup from starting. So the script ends with the session of its task, and after some
minutes without a request; ``end_local_shells`` ends what is left.
"""

import json
import re
import secrets
from collections.abc import Mapping
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, cast

from ..hosts.computer import to_down_level_name
from ..hosts.console.commands import quote
from ..hosts.errors import (
    LOGON_REFUSED,
    WRONG_SETTINGS,
    CommandFailed,
    ConnectionLost,
    HostError,
    PasswordRefused,
    Refused,
    Unreachable,
    WaitTimeout,
)
from ..hosts.process_names import running_on
from ..hosts.run_folder import NAME
from ..hosts.session import Session
from ..hosts.wait import Progress
from ..hosts.winrm.wmi.session import WindowsSession
from ..hosts.winrm.wmi.tasks import WindowsTask
from . import psrp
from .result_fields import fields
from .runner import Outcome, Runner

with suppress(ImportError):  # reported by psrp.require()
    from psrpcore.types import ErrorCategory, ErrorCategoryInfo, ErrorRecord, NETException, deserialize_clixml

FOLDER = "cmdlets"
"""Below the folder of the runs."""
TASK = "mailops-cmdlets-"
"""Beginning of the task's name; the rest is the name of the shell's folder."""
SCRIPT = Path(__file__).with_name("data") / "exchange_cmdlets.ps1"
PROGRAM = "powershell.exe"
_SETUP_PROGRAMS = ("exsetup.exe", "exsetupui.exe")
_CONNECTION_ERRORS = (ConnectionLost, Unreachable)
_SESSION_LOST = "PSRemotingTransportException"
"""Reason of an error: Microsoft's shell has lost its own session on an Exchange server [V: seen in 7.6]."""
_POLL_SECONDS = 0.5
"""Seconds between two checks for a result. The script looks for requests every 0.1 seconds."""
_QUIET_SECONDS = 10.0
"""Seconds without a result after which it is checked whether the script is still running, and then again."""
_END_SECONDS = 30.0
"""Seconds that the script has to end by itself."""


class ScriptNotWritten(HostError):
    """The shell cannot start, because its files cannot be written. Mostly the drive is full."""


class LocalShell(Runner):
    """Runs cmdlets on the host of ``session``, as ``account``.

    ``snap_in``: load Exchange's cmdlets into the process. That works without IIS, and Microsoft does not support it.
    """

    def __init__(
        self,
        session: Session,
        account: str,
        password: str,
        *,
        snap_in: bool = False,
        limit: float = 600.0,
        trace: Progress | None = None,
    ) -> None:
        """Nothing is sent yet. Raises Refused for a host that is not reached by WinRM."""
        super().__init__(session.clock, limit, trace)
        if not isinstance(session, WindowsSession):
            raise Refused(
                f"{session.host} is not connected over WinRM, so its Exchange Management Shell cannot be started",
                remedy="use the connection mailops.exchange.winrm",
            )
        # The files of the shell are there in check mode too, and are no change of the host.
        self._session = session.scratch_session()
        self._account = account
        self._password = password
        self._snap_in = snap_in
        self._task: WindowsTask | None = None
        self._request_number = 0

    @property
    def server(self) -> str:
        """The host, as the inventory calls it."""
        return self._session.host

    def run(self, cmdlet: str, parameters: Mapping[str, Any]) -> Outcome:
        """Run one cmdlet in the open shell, or in a new one."""
        while True:
            is_new = self._task is None
            task = self._task or self._open()
            self._request_number += 1
            name = f"{self._request_number:06}"
            request = {"cmdlet": cmdlet, "parameters": parameters, "fields": list(fields().get(cmdlet, ()))}
            cmdlet_has_begun = False

            # The folder is gone if the script has ended, for example because nobody has used it for a while.
            with suppress(CommandFailed):
                self._session.write_text(task.path(f"{name}.ask"), [json.dumps(request, default=_write_time)])
                result = self._read_result(task, name, f"{cmdlet} on {self.server}")
                if result is not None:
                    return self._outcome(cmdlet, result)
                cmdlet_has_begun = self._session.read_text(task.path(f"{name}.ask")) is None

            self.close()
            if is_new or cmdlet_has_begun:
                raise ConnectionLost(
                    f"the Exchange Management Shell on {self.server} ended while it was running {cmdlet}",
                    remedy="the next run first checks what was done",
                )
            self.trace("opening a new shell, because the last one ended")

    def _open(self) -> WindowsTask:
        """Start the script, and wait until Exchange's cmdlets are loaded. Raises Unreachable if they are not."""
        psrp.require()
        session = self._session
        name = secrets.token_hex(4)
        if running_on(session, _SETUP_PROGRAMS):
            raise Unreachable(
                f"Exchange Setup is running on {self.server}, and an open PowerShell session could make it fail",
                remedy="wait until it has finished",
            )

        remove_dead_shells(session)
        task = _shell_task(session, name)
        try:
            session.make_dir(task.folder)
            session.write_text(task.path(SCRIPT.name), SCRIPT.read_text("ascii").splitlines())
        except CommandFailed as error:
            raise ScriptNotWritten(
                f"the script for the Exchange Management Shell cannot be written on {self.server}: {error.message}",
                remedy=f"free some space on the drive of {session.run_folder}",
            ) from None

        # With -File, application control refuses a script that it allows otherwise [V: PowerShell's issue 20508].
        command = f"& {task.path(SCRIPT.name)} -Folder {task.folder}{' -SnapIn' if self._snap_in else ''}"
        arguments = f'-NoProfile -NonInteractive -Command "{command}"'
        program = rf"{session.system_root}\System32\WindowsPowerShell\v1.0\{PROGRAM}"

        self._task = task
        self._request_number = 0
        try:
            account = to_down_level_name(session, self._account)
            with session.trying(account, self._password, session.host):
                task.start_program(program, arguments, account, self._password)
            started = self._read_result(task, "start", f"the Exchange Management Shell on {self.server}")
        except CommandFailed as error:
            why = LOGON_REFUSED if isinstance(error, PasswordRefused) else ""
            raise Unreachable(error.message, remedy=error.remedy, why=why) from None
        except WaitTimeout as error:
            raise Unreachable(error.message, remedy="check that the Exchange services are running there") from None

        if started is None:
            raise Unreachable(
                f"PowerShell exited on {self.server} before it read the script{task.last_error()}",
                remedy=f"check that {self._account} is an administrator of the server, and that its execution policy "
                "and application control allow the script (docs/security.md has its hash)",
                why=WRONG_SETTINGS,
            )
        if started["Errors"]:
            reasons = "; ".join(dict.fromkeys(_error_text(start_error) for start_error in reversed(started["Errors"])))
            raise Unreachable(
                f"the Exchange Management Shell does not open on {self.server}: {reasons}",
                remedy="open it there manually; it needs IIS on an Exchange server",
            )
        return task

    def _read_result(self, task: WindowsTask, name: str, what: str) -> dict[str, Any] | None:
        """Wait for a result, and return None if none can come because the script has ended. Raises WaitTimeout."""
        session = self._session
        path = task.path(f"{name}.xml")
        last_seen_running = self.clock.now()

        def poll() -> str | None:
            nonlocal last_seen_running
            try:
                text = session.read_text(path)
                if text is None and self.clock.now() - last_seen_running > _QUIET_SECONDS:
                    if not task.is_running():
                        return session.read_text(path) or ""
                    last_seen_running = self.clock.now()
                return text
            except _CONNECTION_ERRORS:
                session.reconnect()
                raise

        text = session.wait(poll, what=what, timeout=self.limit, tolerate=_CONNECTION_ERRORS, interval=_POLL_SECONDS)
        if not text:
            return None
        try:
            content: dict[str, Any] = deserialize_clixml(text, cast("Any", None))[0]
        except Exception as error:
            # For a text that is incomplete or no XML, the library raises exceptions of many types.
            raise ConnectionLost(
                f"a result from {self.server} cannot be read: {type(error).__name__}",
                remedy="check the current state",
            ) from None
        return content

    def _outcome(self, cmdlet: str, result: Mapping[str, Any]) -> Outcome:
        errors = result["Errors"]
        warnings = [str(warning) for warning in result["Warnings"]]
        if session_error := next((error for error in errors if error["Reason"] == _SESSION_LOST), None):
            raise ConnectionLost(
                f"{cmdlet} on {self.server}: {_error_text(session_error)}", remedy="check the current state"
            )
        return Outcome(
            objects=result["Objects"],
            warnings=warnings,
            errors=[_error_record(error) for error in errors],
            ended=True,
            failed=result["Failed"],
        )

    def leave(self) -> None:
        """End the shell, in which a cmdlet may still be running."""
        self.close()

    def close(self) -> None:
        """End the shell. Never raises."""
        task = self._task
        self._task = None
        try:
            if task is not None:
                _end_shell(self._session, task)
        except HostError as error:
            self.trace(f"the Exchange Management Shell on {self.server} could not be ended: {error}")
        self._session.close()


def is_command_line(line: str) -> bool:
    """Return whether a command line is that of a local shell."""
    return f"\\{NAME}\\{FOLDER}\\".casefold() in line.casefold()


def end_local_shells(session: Session) -> None:
    """End every shell of this kind on a host, for example that of an interrupted run, before a setup starts there."""
    if isinstance(session, WindowsSession) and session.is_after_server_2003():
        for name in _shell_names(session):
            _end_shell(session, _shell_task(session, name))


def dead_shells(session: WindowsSession) -> list[WindowsTask]:
    """Return the shells that were interrupted by a restart or a crash of the host, so that their files are left."""
    return [task for name in _shell_names(session) if not (task := _shell_task(session, name)).is_running()]


def remove_dead_shells(session: WindowsSession) -> None:
    """Remove the tasks and the files of ``dead_shells``."""
    for task in dead_shells(session):
        _remove_shell(session, task)


def list_shells_command(session: Session) -> str:
    """Return the command line that lists the folders of shells."""
    return f"dir /b /a:d {quote(session.run_path(FOLDER))} 2>nul"


def _shell_names(session: WindowsSession) -> list[str]:
    """Return the names of the folders that shells have on a host."""
    output = session.run(list_shells_command(session), changes=False)
    return re.findall(r"^[0-9a-f]{8}$", output.stdout, re.MULTILINE)


def _shell_task(session: WindowsSession, name: str) -> WindowsTask:
    return WindowsTask(session, session.run_path(rf"{FOLDER}\{name}"), f"{TASK}{name}")


def _end_shell(session: WindowsSession, task: WindowsTask) -> None:
    """Have a script end, which removes its task and its folder, or end it."""

    def has_ended() -> bool | None:
        return True if session.file_names(task.folder) is None else None

    if task.is_running():
        with suppress(WaitTimeout, CommandFailed):
            session.write_text(task.path("end.txt"), ["end"])
            session.wait(
                has_ended, what="the Exchange Management Shell to end", timeout=_END_SECONDS, interval=_POLL_SECONDS
            )
            return
    _remove_shell(session, task)


def _remove_shell(session: WindowsSession, task: WindowsTask) -> None:
    """End the program of a task, and delete the task and its folder."""
    task.end_program()
    session.retry_if_lost(task.remove)
    session.run(f"rd /s /q {quote(task.folder)}", changes=True)


def _write_time(value: Any) -> dict[str, str]:
    """Write a time as JSON, which has no type for it."""
    if not isinstance(value, datetime):
        raise TypeError(f"{type(value).__name__} is not a valid type for a cmdlet parameter")
    return {"utc": f"{value.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}"}


def _error_text(error: Mapping[str, Any]) -> str:
    return " ".join(str(error["Text"]).split())


def _error_record(error: Mapping[str, Any]) -> Any:
    """Return an error in the form in which remote PowerShell sends it."""
    category = getattr(ErrorCategory, str(error["Category"]), ErrorCategory.NotSpecified)
    info = ErrorCategoryInfo(Category=category, Reason=str(error["Reason"]))
    exception = NETException(Message=str(error["Text"]))
    return ErrorRecord(Exception=exception, CategoryInfo=info, FullyQualifiedErrorId=str(error["Id"]))
