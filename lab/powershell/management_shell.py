# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""PowerShell on an Exchange server, as far as a client's script uses it to run cmdlets for requests in files.

The script itself is not interpreted. Its protocol is played here: ``N.ask`` is renamed to ``N.run``, and its result
appears as ``N.xml``. A real PowerShell runs the same script in ``tests/lab/powershell/test_powershell.py``.
"""

import json
import re
from collections.abc import Iterator
from contextlib import suppress
from datetime import datetime
from typing import Any, cast

from psrpcore.types import serialize_clixml

from ..errors import NO_POWERSHELL, Win32Error
from ..shell.call import Call, program
from ..windows import tasks
from ..windows.systems import TODAY
from .calls import Calls
from .cmdlets import bind, unknown
from .error_records import Problem
from .objects import Thing, write
from .organization import Organization, Server
lazy from ..windows.host import Host

#: The command that the client gives PowerShell.
_COMMAND = re.compile(
    r"(?:\$env:ExchangeInstallPath = '(?P<root>[^']+)'; )?"
    r"& (?P<script>\S+) -Folder (?P<folder>\S+)(?P<snap_in> -SnapIn)?"
)
#: Seconds for loading Exchange's cmdlets. Microsoft estimates less than a minute [V, "Open the Exchange Management
#: Shell"].
_LOADING = 20.0
_IDLE = 900.0
#: Seconds between two events of an idle script. If clients only wait, the clock skips the time until the next event,
#: and a client may have looked for a result right before it appeared.
_LOOK = 15.0
#: The service without which no cmdlet reaches the directory [V, descriptions of Exchange's services].
_DIRECTORY = "MSExchangeADTopology"
_CATEGORIES = {0: "NotSpecified", 5: "InvalidArgument", 6: "InvalidData", 13: "ObjectNotFound"}
_LOST = Problem("PSRemotingTransportException", "The connection to the Exchange server was interrupted.")


class ManagementShell:
    """Exchange's cmdlets on one server."""

    def __init__(self, organization: Organization, here: Server, host: Host, calls: Calls) -> None:
        self._organization = organization
        self._here = here
        self._host = host
        self._calls = calls

    def run(self, call: Call) -> int:
        """Run the client's script until it ends."""
        found = _COMMAND.fullmatch(call.argv[-1]) if call.argv else None
        if found is None:
            return _refuse_other_script(call)
        if not call.disk.exists(found["script"]):
            return 1
        process = self._host.spawn("powershell.exe", call.context.user, "batch", command=" ".join(call.argv))
        try:
            _Script(self, call, found).run()
        finally:
            self._host.end_process(process, 0)
        return 0

    def problem(self, user: str, root: str | None, *, snap_in: bool) -> str:
        """Return why the cmdlets cannot be loaded for an account, or an empty text.

        ``root``: Exchange's folder, if the command names one.
        """
        if not self._host.service_running(_DIRECTORY):
            return "The Active Directory Topology service is not running on the local computer."
        # The shell connects to the nearest server that answers [V, "Exchange Management Shell"].
        if not snap_in and not any(each.serves_management_shell() for each in self._organization.endpoints):
            return "Failed to connect to an Exchange server in the current site."
        # The snap-in does not check management roles.
        if not snap_in and user in self._organization.roles and self._organization.roles[user] is None:
            return f'The user "{user}" isn\'t assigned to any management roles.'
        return ""

    def results(self, user: str, name: str, given: dict[str, Any], *, snap_in: bool) -> Iterator[Thing | Problem]:
        """Yield the output of a cmdlet. Raises Problem for an error that ends it."""
        allowed = None if snap_in else self._organization.roles.get(user)
        if allowed is not None and name.lower() not in {each.lower() for each in allowed}:
            raise unknown(name)
        text = " ".join([name, *(f"-{key} {value}" for key, value in given.items())])
        coming = self._calls.begin(text)
        failed = True
        changes = not name.lower().startswith(("get-", "test-")) and not given.get("WhatIf")
        try:
            if coming.fate == "refuse":
                raise _LOST
            self._organization.refresh()
            cmdlet, parameters = bind(name, list(given.items()), self._here)
            results = cmdlet.run(self._organization, self._here, parameters)
            yield from list(coming.change(self._organization, self._here, name, parameters, results))
            failed = False
        finally:
            coming.end(failed=failed, changes=changes)
        if coming.fate == "drop":
            raise _LOST


class _Script:
    """The client's script in one process."""

    def __init__(self, shell: ManagementShell, call: Call, command: re.Match[str]) -> None:
        self._shell = shell
        self._call = call
        self._files = call.host.files
        self._context = call.context
        self._folder = command["folder"]
        self._root = command["root"]
        self._snap_in = bool(command["snap_in"])
        self._text = self._files.read(command["script"], self._context).decode("ascii")

    def run(self) -> None:
        """Load the cmdlets, and serve requests until somebody ends the script, or nobody has used it for a while."""
        self._call.sleep(_LOADING)
        problem = self._shell.problem(self._context.user, self._root, snap_in=self._snap_in)
        self._write("start", {"Errors": [_plain(Problem("RuntimeException", problem))] if problem else []})
        idle = 0.0

        while idle < _IDLE:
            if not self._call.wait_until(lambda: bool(self._waiting()), _LOOK):
                idle += _LOOK
                continue
            idle = 0.0
            name = self._waiting()[0]
            if name == "end.txt":
                break
            number = name.removesuffix(".ask")
            if self._files.exists(f"{self._folder}\\{number}.run"):
                self._files.delete(f"{self._folder}\\{name}")
                continue
            self._files.rename(f"{self._folder}\\{name}", f"{number}.run")
            request = json.loads(self._files.read(f"{self._folder}\\{number}.run", self._context))
            self._write(number, self._answer(request))

        with suppress(Win32Error):
            tasks.delete(self._call.host, f"mailops-cmdlets-{self._folder.rpartition(chr(92))[2]}")
        with suppress(Win32Error):
            self._files.remove_dir(self._folder, tree=True)

    def _waiting(self) -> list[str]:
        """Return the requests, or the order to end, which comes first."""
        names = self._files.listdir(self._folder, self._context) if self._files.exists(self._folder) else ["end.txt"]
        return ["end.txt"] if "end.txt" in names else [name for name in names if name.endswith(".ask")]

    def _answer(self, request: dict[str, Any]) -> dict[str, Any]:
        name = request["cmdlet"]
        given = dict(request["parameters"])
        objects: list[Any] = []
        errors: list[dict[str, str]] = []
        result = {"Objects": objects, "Warnings": [], "Errors": errors, "Failed": False}
        for key, value in given.items():
            if isinstance(value, dict):
                given[key] = datetime.fromisoformat(value["utc"])

        try:
            # The script names the cmdlets that it runs.
            if f"'{name}'" not in self._text:
                raise Problem("RuntimeException", f"{name} is not among the cmdlets that this script runs")
            for each in self._shell.results(self._context.user, name, given, snap_in=self._snap_in):
                if isinstance(each, Problem):
                    errors.append(_plain(each))
                else:
                    objects.append(_with_fields(each, request["fields"]))
        except Problem as problem:
            errors.insert(0, _plain(problem))
            result["Failed"] = True

        return result

    def _write(self, name: str, result: dict[str, Any]) -> None:
        text = serialize_clixml([result], cast("Any", None)).encode("ascii", "xmlcharrefreplace")
        self._files.write(f"{self._folder}\\{name}.tmp", text, self._context)
        self._files.rename(f"{self._folder}\\{name}.tmp", f"{name}.xml")


def _with_fields(thing: Thing, fields: list[str]) -> Any:
    """Return an object as PowerShell exports it, with the fields that it has of those that were requested."""
    there = {name: value for name, value in thing.properties.items() if name in fields}
    return write(Thing(thing.kinds, thing.text, there or thing.properties), full=True)


def _plain(problem: Problem) -> dict[str, str]:
    category = _CATEGORIES.get(problem.category, "NotSpecified")
    return {"Text": problem.text, "Id": problem.name or problem.kind, "Reason": problem.kind, "Category": category}


@program("powershell", changing=True, systems=TODAY)
def powershell(call: Call) -> int:
    """Run PowerShell on a machine with a management shell; on others nobody needs it."""
    shell = call.world.management_shells.get(call.host.name)
    return _refuse_other_script(call) if shell is None else shell(call)


def _refuse_other_script(call: Call) -> int:
    call.err(f"{NO_POWERSHELL}\r\n")
    return 1
