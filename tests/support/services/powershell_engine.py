# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a PowerShell process with sessions over named pipes, as `Enter-PSHostProcess` opens them.

All sessions share the process, as those of Exchange share an application pool. They run one after the other.
"""

import os
import shutil
import socket
import subprocess
import tempfile
import threading
import time
from pathlib import Path

from .powershell_session import Session

INSTALLED = Path(__file__).parents[3] / ".cache" / "powershell" / "bin" / "pwsh"
"""Path to which `make powershell` installs it."""
#: Seconds until the process has started or accepts the next session. This is a timeout of the test, not a measurement.
LIMIT = 180.0
_HERE = Path(__file__).parent
# Otherwise PowerShell would check for updates and send telemetry.
QUIET = {"POWERSHELL_UPDATECHECK": "Off", "POWERSHELL_TELEMETRY_OPTOUT": "1", "DOTNET_CLI_TELEMETRY_OPTOUT": "1"}


def program() -> str | None:
    """Return the path of pwsh."""
    return str(INSTALLED) if INSTALLED.exists() else shutil.which("pwsh")


class Engine:
    """One process. Its files are in a separate folder, with a name that is short enough for a socket."""

    def __init__(self) -> None:
        self._folder = Path(tempfile.mkdtemp(prefix="pwsh-"))
        self._pipe = self._folder / "CoreFxPipe_exchange"
        self._before: tuple[int, int] | None = None
        self._free = threading.Lock()
        folders = {
            "TMPDIR": str(self._folder),
            "HOME": str(self._folder),
            "PSModulePath": str(_HERE / "powershell_modules"),
        }
        command = [program() or "", "-NoLogo", "-NoProfile", "-NonInteractive", "-CustomPipeName", "exchange"]
        self._process = subprocess.Popen(
            [*command, "-Command", "[Threading.Thread]::Sleep(-1)"],
            env={**os.environ, **QUIET, **folders},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
        )

    def session(self) -> Session:
        """Return a new session as soon as the previous one has ended."""
        if not self._free.acquire(timeout=LIMIT):
            raise TimeoutError("the session before this one has not ended")
        return Session(self._connect(), self._free.release)

    def _connect(self) -> socket.socket:
        """Connect to the pipe. It is created anew for each session, and the previous one no longer has a listener."""
        end = time.monotonic() + LIMIT
        while time.monotonic() < end:
            client = socket.socket(socket.AF_UNIX)
            try:
                made = self._pipe.stat()
                if (made.st_ino, made.st_ctime_ns) != self._before:
                    client.connect(str(self._pipe))
                    self._before = made.st_ino, made.st_ctime_ns
                    return client
            except OSError:
                pass
            client.close()
            time.sleep(0.02)
        raise TimeoutError("pwsh does not listen")

    def kill(self) -> None:
        """Kill the process with everything that it runs."""
        self._process.kill()
        self._process.wait()

    def close(self) -> None:
        """Kill the process and remove its files."""
        self.kill()
        shutil.rmtree(self._folder, ignore_errors=True)
