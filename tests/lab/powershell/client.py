# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let a real PowerShell send requests to Exchange's endpoint.

On Linux, PowerShell has no WS-Management. Therefore it writes to a named pipe, as for another process, and pypsrp
forwards the messages.
"""

import base64
import os
import shutil
import socket
import subprocess
import tempfile
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from xml.etree import ElementTree as ET

from pypsrp.exceptions import WinRMError, WSManFaultError
from pypsrp.shell import SignalCode, WinRS
from pypsrp.wsman import OptionSet, WSMan

from ...support.services.powershell_engine import LIMIT, QUIET, program
from ...support.services.powershell_session import NOBODY, PACKET

_NAMESPACE = "http://schemas.microsoft.com/powershell"
_NOTHING_YET = 2150858793


class Carrier:
    """One session. ``connect`` opens a new connection to the endpoint, as each waiting request needs its own."""

    def __init__(self, pipe: socket.socket, connect: Callable[[], WSMan]) -> None:
        self._pipe, self._connect = pipe, connect
        self._writing = threading.Lock()
        self._shell: WinRS | None = None
        self._begun: set[str] = set()

    def serve(self) -> None:
        """Forward messages until PowerShell closes the pipe, or the endpoint refuses one."""
        with suppress(OSError, WinRMError), self._pipe, self._pipe.makefile("rb") as lines:
            for line in lines:
                found = PACKET.match(line.decode().strip())
                assert found is not None, line
                target = None if found[2] == NOBODY else found[2].upper()
                if found[1] == "Data":
                    self._send(target, base64.b64decode(found[3]))
                elif found[1] == "Close" and target is None:
                    self._open().close()
                elif found[1] in ("Close", "Signal"):
                    self._open().signal(SignalCode.TERMINATE, target)
                self._write(f"<{found[1]}Ack PSGuid='{found[2]}' />")

    def _open(self) -> WinRS:
        assert self._shell is not None
        return self._shell

    def _send(self, target: str | None, data: bytes) -> None:
        if self._shell is None:
            resource = f"{_NAMESPACE}/Microsoft.Exchange"
            self._shell = WinRS(self._connect(), resource, input_streams="stdin pr", output_streams="stdout")
            opening = ET.Element("creationXml", xmlns=_NAMESPACE)
            opening.text = base64.b64encode(data).decode()
            options = OptionSet()
            options.add_option("protocolversion", "2.3", {"MustComply": "true"})
            self._shell.open(options, opening)
        elif target is None or target in self._begun:
            self._shell.send("stdin", data, command_id=target)
            return
        else:
            self._begun.add(target)
            self._shell.command("", [base64.b64encode(data).decode()], command_id=target)
        threading.Thread(target=self._receive, args=(target,), daemon=True).start()

    def _receive(self, target: str | None) -> None:
        shell, state = WinRS(self._connect(), self._open().resource_uri), ""
        shell.id, shell._selector_set = self._open().id, self._open()._selector_set
        while not str(state).endswith("Done"):
            try:
                state, _code, streams = shell.receive("stdout", command_id=target)
            except WSManFaultError as fault:
                if fault.code == _NOTHING_YET:
                    continue
                # The endpoint has ended the session, so the transport ends, too.
                with suppress(OSError):
                    self._pipe.shutdown(socket.SHUT_RDWR)
                return
            if streams["stdout"]:
                data = base64.b64encode(streams["stdout"]).decode()
                self._write(f"<Data Stream='Default' PSGuid='{(target or NOBODY).lower()}'>{data}</Data>")

    def _write(self, line: str) -> None:
        with self._writing, suppress(OSError):
            self._pipe.sendall(line.encode() + b"\n")


@contextmanager
def carried(connect: Callable[[], WSMan]) -> Iterator[Callable[[str], str]]:
    """Yield a function that runs a script in PowerShell. There, the pipe ``exchange`` leads to the endpoint."""
    folder = Path(tempfile.mkdtemp(prefix="pwsh-"))
    listener = socket.socket(socket.AF_UNIX)
    listener.bind(str(folder / "CoreFxPipe_exchange"))
    listener.listen()

    def accept() -> None:
        with suppress(OSError):
            while True:
                threading.Thread(target=Carrier(listener.accept()[0], connect).serve, daemon=True).start()

    def run(script: str) -> str:
        (folder / "asks.ps1").write_text(script, encoding="utf-8")
        command = [program() or "", "-NoLogo", "-NoProfile", "-NonInteractive", "-File", str(folder / "asks.ps1")]
        own = {"TMPDIR": str(folder), "HOME": str(folder), "NO_COLOR": "1"}
        done = subprocess.run(
            command, env={**os.environ, **QUIET, **own}, capture_output=True, text=True, timeout=2 * LIMIT, check=False
        )
        assert done.returncode == 0, done.stderr
        assert not done.stderr, done.stderr
        return done.stdout

    threading.Thread(target=accept, daemon=True).start()
    try:
        yield run
    finally:
        with suppress(OSError):
            listener.shutdown(socket.SHUT_RDWR)
        listener.close()
        shutil.rmtree(folder, ignore_errors=True)
