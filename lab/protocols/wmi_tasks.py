# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The class PS_ScheduledTask, whose static methods create, start and describe scheduled tasks.

Methods and parameters: [V] Microsoft's own description of the class.
"""

import re
import xml.etree.ElementTree as ET
from collections.abc import Callable
from dataclasses import dataclass

from ..errors import Win32Error
from ..windows import tasks
from ..windows.environment import is_system
from ..windows.wmi import SCHEDULER
lazy from ..windows.host import Host

TASK = "http://schemas.microsoft.com/windows/2004/02/mit/task"
INFO = "http://schemas.microsoft.com/wbem/wsman/1/wmi/Root/Microsoft/Windows/TaskScheduler/MSFT_TaskDynamicInfo"
INVALID_DATA = 13
ALREADY_EXISTS = 183
INVALID_DESCRIPTOR = 1338
NO_LOGON_SESSION = 1312
"""Error for a task with a password if a policy forbids storing it [R]."""
#: SCHED_S_TASK_RUNNING, SCHED_S_TASK_HAS_NOT_RUN [V].
RUNNING = 267009
NEVER_RUN = 267011


@dataclass(frozen=True)
class Method:
    """A method of a WMI class.

    ``run`` takes the host, the parameters and the keys of the instance (none for a static method), and returns the
    content of the response.
    """

    run: Callable[[Host, dict[str, str], dict[str, str]], str]
    changes: bool
    #: Key that the journal names, so that calls for two instances are not taken for the same one.
    about: str = ""
    #: Condition to wait for before the response, and the seconds to wait at most. The work continues after that.
    awaits: Callable[[Host, dict[str, str]], tuple[Callable[[], bool], float]] | None = None


class NoInstance(Exception):
    """An error for keys that no instance has."""


RETURNS_0 = "<p:ReturnValue>0</p:ReturnValue>"


def _register(host: Host, given: dict[str, str], unused: dict[str, str]) -> str:
    """Handle RegisterByXml. An account that cannot log on is refused at once; Server 2003 only warns [R].

    The system itself has no password [V, the description of Register-ScheduledTask].
    """
    name = _name(given)
    try:
        task = ET.fromstring(given["Xml"])
    except ET.ParseError as error:
        raise Win32Error(INVALID_DATA, name) from error

    command = task.findtext(f".//{{{TASK}}}Exec/{{{TASK}}}Command")
    if not command:
        raise Win32Error(INVALID_DATA, name)
    arguments = task.findtext(f".//{{{TASK}}}Exec/{{{TASK}}}Arguments")
    user = given["User"]
    password = given.get("Password")
    if not is_system(user):
        host.logon(user, password or "")
        if host.registry.value(*tasks.KEEPS_NO_PASSWORDS) == ("REG_DWORD", 1):
            raise Win32Error(NO_LOGON_SESSION, name)

    descriptor = task.findtext(f"{{{TASK}}}RegistrationInfo/{{{TASK}}}SecurityDescriptor") or ""
    if descriptor and not re.match("[OGDS]:", descriptor):
        raise Win32Error(INVALID_DESCRIPTOR, name)
    if there := host.tasks.get(name.lower()):
        if given.get("Force") != "true":
            raise Win32Error(ALREADY_EXISTS, name)
        # A replaced task is assumed to keep its rights [U].
        descriptor = there.descriptor
        tasks.delete(host, name)

    line = f"{command} {arguments}" if arguments else command
    made = tasks.create(host, name, line, user=user, password=password)
    made.descriptor = descriptor
    made.elevated = task.findtext(f".//{{{TASK}}}RunLevel") == "HighestAvailable"
    return RETURNS_0


def _start(host: Host, given: dict[str, str], unused: dict[str, str]) -> str:
    tasks.run(host, _name(given))
    return RETURNS_0


def _info(host: Host, given: dict[str, str], unused: dict[str, str]) -> str:
    task = tasks.find(host, _name(given))
    result = RUNNING if task.status == "Running" else NEVER_RUN if task.last_run is None else task.last_result
    fields = {"LastTaskResult": result & 0xFFFFFFFF, "NumberOfMissedRuns": 0, "TaskName": task.name, "TaskPath": "\\"}
    content = "".join(f"<p1:{key}>{value}</p1:{key}>" for key, value in fields.items())
    kind = "p1:MSFT_TaskDynamicInfo_Type"
    return f'<p:cmdletOutput xmlns:p1="{INFO}" xsi:type="{kind}">{content}</p:cmdletOutput>{RETURNS_0}'


def _name(given: dict[str, str]) -> str:
    """Return the task's name. The lab has only the scheduler's root folder."""
    if given["TaskPath"] != "\\":
        raise Win32Error(tasks.FILE_NOT_FOUND, given["TaskPath"])
    return given["TaskName"]


METHODS = {
    (SCHEDULER, "ps_scheduledtask", "RegisterByXml"): Method(_register, changes=True),
    (SCHEDULER, "ps_scheduledtask", "StartByPath"): Method(_start, changes=True),
    (SCHEDULER, "ps_scheduledtask", "GetInfoByName"): Method(_info, changes=False),
}
