# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The task scheduler of a host. The command of a task runs as a background program under the task's account."""

from dataclasses import dataclass

from ..errors import Win32Error
from .clock import Handle
from .systems import TODAY
lazy from .host import Host, Process

FILE_NOT_FOUND = 2
FILE_EXISTS = 80
SERVICE_NOT_ACTIVE = 1062
LOGON_TYPE_NOT_GRANTED = 1385
#: Registry key and value of a policy that forbids storing passwords [V, published security templates].
KEEPS_NO_PASSWORDS = (r"HKLM\SYSTEM\CurrentControlSet\Control\Lsa", "DisableDomainCreds")
#: Last result of a task that never ran. After a failed logon it is the error as HRESULT [R].
NEVER_RAN = 0


@dataclass(eq=False)
class Task:
    """A scheduled task. `status`: "" (ready), Running, or Could not start. Times are simulated epoch seconds."""

    name: str
    command: str
    schedule: str
    start_time: str
    user: str
    creator: str
    refusal: int = 0
    #: Runs with all rights of its account, also those that User Account Control would remove.
    elevated: bool = False
    #: Security descriptor as SDDL, or empty if the folder's rights apply.
    descriptor: str = ""
    status: str = ""
    last_run: float | None = None
    last_result: int = NEVER_RAN
    next_run: float | None = None
    process: Process | None = None
    timer: Handle | None = None

    @property
    def account_valid(self) -> bool:
        """True if the account could log on when the task was created."""
        return self.refusal == 0


def create(
    host: Host,
    name: str,
    command: str,
    *,
    user: str,
    password: str | None = None,
    schedule: str = "once",
    start: float | None = None,
    start_time: str = "00:00:00",
    creator: str = "",
) -> Task:
    """Create a task; `start`: the epoch seconds of its start. If that has passed, only `run` starts it.

    Raises Win32Error 80 if the name is taken. If the account cannot log on, the task is still created, but `refusal`
    has the error (1326 wrong password, 1330 expired, 1909 locked out): the console program warns, and the task cannot
    start [R]. Without the right to log on as a batch job (1385) only the start fails [R].
    """
    _scheduler(host)
    if name.lower() in host.tasks:
        raise Win32Error(FILE_EXISTS, name)
    task = Task(name, command, schedule, start_time, user, creator)
    if user.upper() in ("", "SYSTEM", "NT AUTHORITY\\SYSTEM"):
        task.user = "NT AUTHORITY\\SYSTEM"
    else:
        try:
            task.user = host.logon(user, password or "").name
        except Win32Error as problem:
            task.refusal = problem.code
    host.tasks[name.lower()] = task
    if start is not None and start > host.world.clock.time:
        task.next_run = start
        task.timer = host.world.clock.at(start, lambda: _due(host, task))
    host.world.changed()
    return task


def find(host: Host, name: str) -> Task:
    """Return a task by its name in any case; raises Win32Error 2."""
    _scheduler(host)
    task = host.tasks.get(name.lower().lstrip("\\"))
    if task is None:
        raise Win32Error(FILE_NOT_FOUND, name)
    return task


def query(host: Host) -> list[Task]:
    """Return all tasks in the order of their names; raises Win32Error 1062 if the scheduler is stopped."""
    _scheduler(host)
    return [host.tasks[name] for name in sorted(host.tasks)]


def run(host: Host, name: str) -> None:
    """Start a task now. If it is already running, it is not started a second time [R]."""
    task = find(host, name)
    if task.status != "Running":
        _start(host, task)


def end(host: Host, name: str) -> None:
    """End the running program of a task, with the programs that this has started."""
    task = find(host, name)
    if task.process is not None:
        host.kill(task.process)


def delete(host: Host, name: str) -> None:
    """Delete a task; its program continues if it is running."""
    task = find(host, name)
    if task.timer:
        task.timer.cancel()
    del host.tasks[task.name.lower()]
    host.world.changed()


def _scheduler(host: Host) -> None:
    if "Schedule" in host.services and not host.service_running("Schedule"):
        raise Win32Error(SERVICE_NOT_ACTIVE, "Schedule")


def hresult(code: int) -> int:
    """Return a Win32 error as the signed number of an HRESULT."""
    return code - 0x7FF90000


def _batch_refusal(host: Host, user: str) -> int:
    """Return the error of a batch logon on the host now, or 0 if it succeeds, as for administrators and the system."""
    account = host.world.accounts.get(user.lower())
    if account is None:
        return 0
    return account.refusal or (0 if host.is_administrator(account.name) else LOGON_TYPE_NOT_GRANTED)


def _due(host: Host, task: Task) -> None:
    task.next_run = None
    if host.up and host.service_running("Schedule") and task.status != "Running":
        _start(host, task)


def _start(host: Host, task: Task) -> None:
    world = host.world
    task.last_run = world.clock.time
    world.changed()
    refusal = task.refusal or _batch_refusal(host, task.user)
    if refusal:
        task.status = "Could not start"
        task.last_result = hresult(refusal)
        return
    task.status = "Running"
    # Before User Account Control an account always has all its rights.
    elevated = task.elevated or host.os not in TODAY
    context = host.context(task.user, "batch", cwd=f"{host.system_root}\\system32", elevated=elevated)
    process = host.spawn("cmd.exe", task.user, "batch")
    task.process = process

    def ended(exit_code: int) -> None:
        task.process = None
        task.status = ""
        task.last_result = exit_code
        world.changed()

    def program() -> None:
        exit_code = world.run_program(context, task.command)
        host.end_process(process, exit_code)

    process.on_end = ended
    process.background = world.clock.spawn(program, f"{host.name}: {task.name}")
    context.process = process
