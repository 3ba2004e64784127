# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Detached jobs on modern Windows: a scheduled task that is created and started by WMI.

The password is a parameter in an encrypted message, and on no command line. Class, methods and parameters: [V]
Microsoft's own description of PS_ScheduledTask, which exists since Server 2012.
"""

from collections.abc import Mapping
from xml.etree.ElementTree import Element, SubElement, tostring

from ...accounts import PASSWORD_STORAGE_REMEDY
from ...console import files
from ...console import output as console
from ...console.job_starter import NO_FINAL_RESULT, SYSTEM, JobReading, ScheduledTask
from ...errors import AccountRefused, CommandFailed, ConnectionLost, HostError, Unreadable, refuses_password
from ...typed_fields import NotKnown
from ...wmi_fields import Row
from .requests import literal
from .values import Instance
lazy from .session import WindowsSession

NAMESPACE = "root/Microsoft/Windows/TaskScheduler"
CLASS = "PS_ScheduledTask"
_SCHEMA = "http://schemas.microsoft.com/windows/2004/02/mit/task"
_TASK_FOLDER = "\\"
_SYSTEM_ID = "S-1-5-18"
_ADMINISTRATORS_ONLY = "D:P(A;;FA;;;BA)(A;;FA;;;SY)"
"""Only administrators and the system may change the task, or run another program by it."""
_RUNNING = 4
_QUEUED = 2
_IDLE_STATES = frozenset({1, 3})
"""Disabled, and ready."""
_PASSWORD_NOT_STORED = 1312
"""ERROR_NO_SUCH_LOGON_SESSION: a task with a password cannot be created, because a policy forbids storing passwords. It
does not mean that the name or the password is wrong [R]."""
_NEVER_RUN = 0x41303
"""Last result of a task that has never run."""
_LIST_TASKS = "schtasks /query /v /fo csv /nh"
_SETTINGS = {
    # One instance; no end after three days, which is the default; also on a machine that runs on battery.
    "MultipleInstancesPolicy": "IgnoreNew",
    "ExecutionTimeLimit": "PT0S",
    "DisallowStartIfOnBatteries": "false",
    "StopIfGoingOnBatteries": "false",
    # By default a task has less than normal priority (7), with which a setup takes much longer [V, TaskSettings].
    "Priority": "5",
}


def description(command: str, account: str, arguments: str = "") -> str:
    """Return the XML of a task that runs a command on request, elevated, and without a user's session."""
    task = Element("Task", version="1.2", xmlns=_SCHEMA)
    SubElement(SubElement(task, "RegistrationInfo"), "SecurityDescriptor").text = _ADMINISTRATORS_ONLY
    principal = SubElement(SubElement(task, "Principals"), "Principal", id="Author")
    # Exported tasks of the system name it by its identifier, and have no logon type [V].
    SubElement(principal, "UserId").text = _SYSTEM_ID if account == SYSTEM else account
    if account != SYSTEM:
        SubElement(principal, "LogonType").text = "Password"
    SubElement(principal, "RunLevel").text = "HighestAvailable"
    settings = SubElement(task, "Settings")
    for name, value in _SETTINGS.items():
        SubElement(settings, name).text = value
    action = SubElement(SubElement(task, "Actions", Context="Author"), "Exec")
    SubElement(action, "Command").text = command
    if arguments:
        SubElement(action, "Arguments").text = arguments
    return tostring(task, encoding="unicode")


def check_task_lists(session: WindowsSession) -> None:
    """Raise Unreadable unless both WMI and schtasks.exe report the tasks in a form that shows whether a job runs."""
    rows = session.wmi.read("SELECT State FROM MSFT_ScheduledTask", namespace=NAMESPACE, has_fallback=True)
    states = {row["State"] for row in rows}
    if states and states.isdisjoint({*_IDLE_STATES, _RUNNING, _QUEUED}):
        raise Unreadable(f"WMI on {session.host} reports no known state of a task")
    listed = console.tasks(session.run(_LIST_TASKS, changes=False).stdout)
    if rows and all(task.last_result is None for task in listed):
        raise Unreadable(f"schtasks.exe on {session.host} reports no last result of a task")


class WindowsTask(ScheduledTask):
    """Starter by a scheduled task: created by WMI, or by schtasks.exe on Server 2003."""

    session: WindowsSession
    _wmi_is_silent = False
    """True if WMI has not responded during the current check, so that it is not queried again."""
    _unread_result = ""
    """Why WMI has not reported the task's last result."""

    def read_status(self) -> JobReading:
        """Read the files in one round trip, then the task's state if it matters.

        The state comes from WMI, or from schtasks.exe while Exchange's setup has stopped WMI. A job that may not have
        ended counts as running.
        """
        session = self.session
        if not session.is_after_server_2003():
            return super().read_status()

        token = session.token
        texts = [files.read_line(self.path(name), token) for name in ("boot.txt", "exit.txt")]
        answers = session.run_all([*self._existence_lines("run.cmd", "go.txt", "started.txt"), *texts])
        prepared, armed, started = (answer.stdout.strip() == "yes" for answer in answers[:3])
        boot_file, exit_file = answers[3:]
        boot_text = files.content(self.path("boot.txt"), token, boot_file)
        exit_text = self._trusted_exit_text(files.content(self.path("exit.txt"), token, exit_file))

        self._wmi_is_silent = False
        runs = started and exit_text is None and self._may_be_running()
        if started and exit_text is None and not runs:
            # The job may have ended since the files were read.
            exit_text = self._trusted_exit_text(session.read_text(self.path("exit.txt")))

        boot_now = "" if boot_text is None or self._wmi_is_silent else self._boot_time()
        return JobReading(
            prepared=prepared,
            armed=armed,
            started=started,
            boot_text=boot_text,
            runs=runs,
            boot_now=boot_now,
            exit_text=exit_text,
        )

    def _trusted_exit_text(self, exit_text: str | None) -> str | None:
        """Return the exit code, unless somebody else may have written it."""
        return None if exit_text is not None and not self.trusts(self.path("exit.txt")) else exit_text

    def _may_be_running(self, *, if_missing: bool = True) -> bool:
        """Return whether the program of the task may be running. ``if_missing``: the result without a task."""
        condition = f"TaskName={literal(self.name)} AND TaskPath={literal(_TASK_FOLDER)}"
        try:
            rows = self.session.wmi.read(
                f"SELECT State FROM MSFT_ScheduledTask WHERE {condition}", namespace=NAMESPACE, has_fallback=True
            )
        except NotKnown as error:
            # An unknown state does not mean that an installer has ended.
            self.session.trace(f"asking schtasks.exe after: {error}")
            return self._may_be_running_by_schtasks(if_missing=if_missing)
        except Unreadable as error:
            self.session.trace(f"asking schtasks.exe after: {error}")
            self._wmi_is_silent = True
            return self._may_be_running_by_schtasks(if_missing=if_missing)
        states = {row["State"] for row in rows}
        if not states <= {*_IDLE_STATES, _RUNNING, _QUEUED}:
            return self._may_be_running_by_schtasks(if_missing=if_missing)
        return bool(states & {_RUNNING, _QUEUED}) if rows else if_missing

    def _may_be_running_by_schtasks(self, *, if_missing: bool) -> bool:
        """Return whether the job may still run, by the numbers of schtasks.exe, which translates its words."""
        output = self.session.run(_LIST_TASKS, changes=False)
        own_tasks = [task for task in console.tasks(output.stdout) if task.name.lower() == self.name.lower()]
        if not own_tasks:
            return if_missing
        return any(task.last_result in NO_FINAL_RESULT - {0, _NEVER_RUN} for task in own_tasks)

    def _boot_time(self) -> str:
        try:
            return self.session.boot_time()
        except Unreadable:
            return ""

    def create(self, account: str, password: str) -> None:
        """Create the task. An existing one is deleted, because it may have another password or changed rights."""
        session = self.session
        if not session.is_after_server_2003():
            super().create(account, password)
            return
        if session.run(self._unless_started(self._schtasks("/delete", "/f")), changes=True).exit_code == 9:
            raise CommandFailed(f"the job in {self.folder} on {session.host} has started", exit_code=9)
        self._register(description(self.path("run.cmd"), account), account, password)

    def _register(self, xml: str, account: str, password: str) -> None:
        task: dict[str, str | bool] = {
            # True would keep the rights of an existing task.
            "Force": False,
            "Xml": xml,
            "User": account,
        }
        if account != SYSTEM:
            task["Password"] = password

        try:
            self._call("RegisterByXml", task, secret=account != SYSTEM)
        except CommandFailed as error:
            if (error.exit_code or 0) & 0xFFFF == _PASSWORD_NOT_STORED:
                host = self.session.host
                raise CommandFailed(
                    f"{host} is not allowed to store passwords, but a job that runs as {account} needs one: "
                    f"{error.message}",
                    exit_code=error.exit_code,
                    remedy=PASSWORD_STORAGE_REMEDY,
                ) from None
            raise CommandFailed(
                f"the scheduled task {self.name} cannot be created on {self.session.host} for {account}: "
                f"{error.message}",
                exit_code=error.exit_code,
                remedy=f"check the name and password of {account}, and that the account is not locked out",
            ) from None

    def run(self) -> None:
        """Start the task now. A lost response is no error, because the token shows whether it has started."""
        if not self.session.is_after_server_2003():
            super().run()
            return
        try:
            self._call("StartByPath", {})
        except ConnectionLost as error:
            self.session.trace(f"the token will show the result after: {error}")
            self.session.reconnect()

    def start_program(self, program: str, arguments: str, account: str, password: str) -> None:
        """Create the task, and have it run a program now. Raises CommandFailed."""
        try:
            self._register(description(program, account, arguments), account, password)
        except CommandFailed as error:
            if not refuses_password(error.exit_code):
                raise
            raise AccountRefused(error.message, remedy=error.remedy, **error.details) from None
        self.run()

    def is_running(self) -> bool:
        """Return whether the program of the task is running, or may be. Without a task it has ended."""
        return self._may_be_running(if_missing=False)

    def end_program(self) -> None:
        """End the program of the task, if it is running."""
        self.session.run(self._schtasks("/end"), changes=True)

    def _make_trial(self, arguments: str, account: str, password: str) -> None:
        if self.session.is_after_server_2003():
            self.remove()
            self._register(description("cmd.exe", account, arguments), account, password)
        else:
            super()._make_trial(arguments, account, password)

    def _last_result(self) -> int | None:
        if not self.session.is_after_server_2003():
            return super()._last_result()
        try:
            wmi = self.session.wmi
            info = wmi.call(CLASS, "GetInfoByName", self._task_arguments(), namespace=NAMESPACE)["cmdletOutput"]
            if not isinstance(info, Mapping):
                raise NotKnown(f"{CLASS}.GetInfoByName on {self.session.host} has returned no object")
            # An embedded object may be wrapped in an element named after its class [U].
            inner = next((value for value in info.values() if isinstance(value, Mapping)), info)
            return int(Row("MSFT_TaskDynamicInfo", self.session.host, inner)["LastTaskResult"])
        except Unreadable as error:
            self.session.trace(f"asking schtasks.exe after: {error}")
            self._unread_result = error.message
            return super()._last_result()

    def _no_result(self, account: str) -> HostError:
        if not self.session.is_after_server_2003() or self._last_result() is not None:
            return super()._no_result(account)
        return Unreadable(
            f"neither WMI nor schtasks.exe reports the result of the task {self.name} on {self.session.host} in a "
            f"known form ({self._unread_result})",
            remedy="this says nothing about the account. Please report it, with the file of doctor -e capture=FILE. "
            "mailops_exchange_setup_trial: false skips this test",
        )

    def cannot_start(self, account: str) -> CommandFailed:
        """Return the error for a task that does not start."""
        if not self.session.is_after_server_2003():
            return super().cannot_start(account)
        return CommandFailed(
            f"the scheduled task {self.name} on {self.session.host} does not start{self.last_error()}",
            remedy=f"check whether {account} may log on as a batch job on the host, whether the Schedule service is "
            "running, and what the event log Microsoft-Windows-TaskScheduler/Operational says",
        )

    def _task_arguments(self) -> dict[str, str | bool]:
        return {"TaskName": self.name, "TaskPath": _TASK_FOLDER}

    def _call(self, method: str, arguments: Mapping[str, str | bool], *, secret: bool = False) -> Instance:
        what = f"{CLASS}.{method} {self.name}"
        return self.session.change_by_wmi(
            what, CLASS, method, {**arguments, **self._task_arguments()}, namespace=NAMESPACE, secret=secret
        )
