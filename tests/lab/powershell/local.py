# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the script of the local shell with a real PowerShell. A folder of this machine is the server."""

import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets import local_shell
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Output
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.transport import Endpoint
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession

from ...support.services.powershell_engine import QUIET, program

_MODULES = Path(__file__).parents[2] / "support/services/powershell_modules"
_OWN = "'Get-Missing', 'Get-Noted', 'Get-Received', 'Start-Work', 'Test-Behaviour', 'Test-Work', "
"""Names of the tests, which the script would refuse."""
_FILES = {
    # Microsoft's shell opens a session on a server, and imports its cmdlets [V: "Exchange Management Shell"]. Here
    # `ssh` is a PowerShell on its standard streams.
    "bin/RemoteExchange.ps1": """function Connect-ExchangeServer([switch]$Auto, $ClientApplication) {
        $session = New-PSSession -HostName ex1 -SSHTransport
        Invoke-Command -Session $session { Import-Module Exchange -DisableNameChecking }
        $imported = Import-PSSession $session -Module Exchange -AllowClobber -DisableNameChecking
        Import-Module $imported -Global -DisableNameChecking }""",
    "bin/ssh": f"#!/bin/sh\nexec {program()} -sshs -NoLogo -NoProfile\n",
    "bin/schtasks.exe": '#!/bin/sh\necho "$@" >> "$ExchangeInstallPath/schtasks.txt"\n',
    "modules/SnapIns/SnapIns.psm1": """function Add-PSSnapin { [CmdletBinding()] param($Name)
        Import-Module Exchange -Global -DisableNameChecking }""",
}


class Server(WindowsSession):
    """The session to a server that is a folder of this machine."""

    def __init__(self) -> None:
        super().__init__(Endpoint("ex1"), poll_interval=0.05)
        self.root = Path(tempfile.mkdtemp(prefix="server-"))
        for name, text in _FILES.items():
            file = self.root / name
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text, "ascii")
            file.chmod(0o755)
        self._run_folder = str(self.root / "place")
        self.known_root = str(self.root)

    def scratch_session(self) -> WindowsSession:
        return self

    def make_dir(self, path: str) -> None:
        _file(path).mkdir(parents=True)

    def write_text(self, path: str, lines: Sequence[str]) -> None:
        new = _file(f"{path}.new")
        new.write_text("".join(f"{line}\r\n" for line in lines), "ascii")
        new.rename(_file(path))

    def read_text(self, path: str) -> str | None:
        return _file(path).read_text("ascii") if _file(path).exists() else None

    def file_names(self, folder: str) -> list[str] | None:
        return [each.name for each in _file(folder).iterdir()] if _file(folder).exists() else None

    def processes(self) -> list[tuple[str, int]]:
        return []

    def run(self, line: str, **options: Any) -> Output:
        command, path = re.fullmatch(r'(dir|rd) .*?"([^"]+)".*', line).groups()  # type: ignore[union-attr]
        if command == "rd":
            shutil.rmtree(_file(path), ignore_errors=True)
            return Output(0, "", "")
        return Output(0, "\n".join(self.file_names(path) or []), "")

    def close(self) -> None:
        """Keep the folder."""

    def remove(self) -> None:
        """Remove the folder."""
        shutil.rmtree(self.root, ignore_errors=True)


class Task:
    """A scheduled task, as far as the local shell uses it."""

    running: dict[str, subprocess.Popen[bytes]] = {}

    def __init__(self, session: Server, folder: str, name: str) -> None:
        self.session, self.folder, self.name = session, folder, name

    def path(self, name: str) -> str:
        return f"{self.folder}\\{name}"

    def start_program(self, unused_program: str, arguments: str, account: str, password: str) -> None:
        """Run the arguments as Windows does, with more allowed cmdlets in the script."""
        options, code = re.fullmatch(r'(.*) -Command "(.*)"', arguments).groups()  # type: ignore[union-attr]
        script = _file(code.split()[1])
        script.write_text(script.read_text("ascii").replace("$allowed = ", f"$allowed = {_OWN}", 1), "ascii")
        root = self.session.root
        folders = {
            "ExchangeInstallPath": f"{root}/",
            "HOME": str(root),
            "PATH": f"{root}/bin:{os.environ['PATH']}",
            "PSModulePath": f"{root}/modules:{_MODULES}",
        }
        with (root / "output.txt").open("ab") as output:
            self.running[self.name] = subprocess.Popen(
                [program() or "", *options.split(), "-Command", code.replace("\\", "/")],
                env={**os.environ, **QUIET, **folders},
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
            )

    def is_running(self) -> bool:
        return self.name in self.running and self.running[self.name].poll() is None

    def end_program(self) -> None:
        if self.is_running():
            self.running[self.name].kill()
            self.running[self.name].wait()

    def remove(self) -> bool:
        return self.running.pop(self.name, None) is None

    def last_error(self) -> str:
        return ""


@contextmanager
def local_server() -> Iterator[Server]:
    """Yield a server on which local shells can be opened."""
    server = Server()
    with pytest.MonkeyPatch.context() as patched:
        patched.setattr(local_shell, "WindowsTask", Task)
        patched.setattr(local_shell, "to_down_level_name", lambda session, account: account)
        patched.setattr(local_shell, "_POLL_SECONDS", 0.05)
        patched.setattr(local_shell, "_QUIET_SECONDS", 0.2)
        yield server
    server.remove()


def _file(path: str) -> Path:
    return Path(path.replace("\\", "/"))
