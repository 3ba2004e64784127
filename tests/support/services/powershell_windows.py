# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give the lab's WinRM services a real PowerShell, so that Ansible's own connections can run modules there.

psrp opens the session configuration Microsoft.PowerShell, and winrm starts powershell.exe in a shell of cmd.exe.
Everything else stays the lab's, and this PowerShell sees nothing of the simulated Windows.
"""

import base64
import os
import re
import subprocess
import tempfile
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.powershell.organization import Organization, Server
from ansible_collections.mailops.exchange.lab.powershell.shells import CONFIGURATION, RESOURCE
from ansible_collections.mailops.exchange.lab.protocols import soap
from ansible_collections.mailops.exchange.lab.protocols.soap import SHELL, Message
from ansible_collections.mailops.exchange.lab.protocols.winrm import WinrmServer
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab

from .powershell_engine import LIMIT, QUIET, Engine, program
from .powershell_exchange import RealShells

_WINDOWS = f"{RESOURCE}Microsoft.PowerShell"
_EXCHANGE = f"{RESOURCE}{CONFIGURATION}"
_STARTS = re.compile(r"(?i)powershell(?:\.exe)? .*-EncodedCommand (\S+)")


class _Service:
    """Takes the messages for PowerShell out of those to one host."""

    def __init__(self, server: WinrmServer, engine: Engine, home: Path) -> None:
        self._lab, self._home = server.run, home
        here = Server(server.host.name)
        self._shells = RealShells(Organization().add(here), here, engine)
        self._commands: dict[str, tuple[str, bytearray]] = {}

    def run(self, message: Message, user: str) -> bytes:
        if message.resource == _WINDOWS:
            answer = self._shells.run(replace(message, resource=_EXCHANGE), user)
            return answer.replace(_EXCHANGE.encode(), _WINDOWS.encode())
        parts = [] if message.body is None else [*message.body.iter()]
        operation = message.action.rpartition("/")[2]
        if operation == "Command" and (starts := _STARTS.match(" ".join(each.text or "" for each in parts).strip())):
            self._commands[command := str(uuid.uuid4()).upper()] = starts[1], bytearray()
            return self._answer(message, f"<rsp:CommandId>{command}</rsp:CommandId>")
        command = next((each.get("CommandId", "") for each in parts if each.get("CommandId")), "")
        if command not in self._commands:
            return self._lab(message, user)
        script, typed = self._commands[command]
        if operation == "Send":
            typed += b"".join(base64.b64decode(each.text or "") for each in parts if each.tag == f"{{{SHELL}}}Stream")
        return self._answer(message, self._output(command, script, typed) if operation == "Receive" else "")

    def _output(self, command: str, script: str, typed: bytearray) -> str:
        done = subprocess.run(
            [program() or "", "-NoProfile", "-NonInteractive", "-EncodedCommand", script],
            input=typed,
            env={**os.environ, **QUIET, "HOME": str(self._home)},
            capture_output=True,
            timeout=LIMIT,
        )
        streams = "".join(
            f'<rsp:Stream Name="{name}" CommandId="{command}">{base64.b64encode(data).decode()}</rsp:Stream>'
            for name, data in (("stdout", done.stdout), ("stderr", done.stderr))
        )
        code = f"<rsp:ExitCode>{done.returncode}</rsp:ExitCode>"
        state = f'CommandId="{command}" State="{SHELL}/CommandState/Done"'
        return f"{streams}<rsp:CommandState {state}>{code}</rsp:CommandState>"

    @staticmethod
    def _answer(message: Message, content: str) -> bytes:
        name = f"{message.action.rpartition('/')[2]}Response"
        return soap.answer(message, f"{SHELL}/{name}", f"<rsp:{name}>{content}</rsp:{name}>")


@contextmanager
def with_powershell(lab: Lab, folder: Path) -> Iterator[None]:
    """Let the hosts of a running lab answer with PowerShell within the block. ``folder``: a new one for its files."""
    folder.mkdir()
    # Ansible looks for the interpreter by this name.
    (folder / "powershell").symlink_to(Path(program() or "").resolve())
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("PATH", f"{folder}:{os.environ['PATH']}")
        # Python would follow TEMP, and the path of a socket of Ansible would become too long.
        patch.setenv("TMPDIR", tempfile.gettempdir())
        patch.setenv("TEMP", str(folder))
        engine = Engine()
        try:
            for server in lab.services.values():
                if isinstance(server, WinrmServer):
                    patch.setattr(server, "run", _Service(server, engine, folder).run)
            yield
        finally:
            engine.close()
