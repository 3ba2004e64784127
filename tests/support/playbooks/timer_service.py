# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A stand-in for systemd, which runs the commands of a generated service (systemd.service, systemd.exec)."""

import os
import re
import shutil
import signal
import subprocess
from collections.abc import Mapping
from pathlib import Path
from typing import Any

PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin"
"""What systemd gives to a service."""
_WORD = re.compile(r"""'((?:\\.|[^'\\])*)'|"((?:\\.|[^"\\])*)"|(\S+)""")


class ServiceRun:
    """One run of ``unit``, such as exchange@apply.service. ``runtime``: the folder that stands for /run."""

    def __init__(self, text: str, unit: str, runtime: Path, environment: Mapping[str, str]) -> None:
        prefix, _at, instance = unit.removesuffix(".service").partition("@")
        self._specifiers = {"%": "%", "n": unit, "p": prefix, "i": instance}
        self._settings: dict[str, list[str]] = {}
        for key, value in re.findall(r"^(\w+)=(.*)$", text.replace("\\\n", " "), re.MULTILINE):
            self._settings.setdefault(key, []).append(value)
        self._folder = runtime / self._resolve(self._settings["RuntimeDirectory"][0])
        own = [word.partition("=") for line in self._settings.get("Environment", ()) for word in self._words(line)]
        self._environment = {
            "PATH": PATH,
            **environment,
            **{name: value for name, _equals, value in own},
            "RUNTIME_DIRECTORY": str(self._folder),
        }

    def start(self, output: Any) -> subprocess.Popen[bytes]:
        """Start ExecStart in a session of its own. ``output``: what stands for the journal."""
        self._folder.mkdir(parents=True)
        streams = {"stdin": subprocess.DEVNULL, "stdout": output, "stderr": output}
        return subprocess.Popen(
            self._command("ExecStart"), cwd="/", env=self._environment, start_new_session=True, **streams
        )

    def stop_post(self, status: int) -> subprocess.CompletedProcess[str]:
        """Run ExecStopPost after a main process that has ended with this ``returncode``."""
        if status < 0:
            result = {"EXIT_CODE": "killed", "EXIT_STATUS": signal.Signals(-status).name.removeprefix("SIG")}
        else:
            result = {"EXIT_CODE": "exited", "EXIT_STATUS": str(status)}
        try:
            return subprocess.run(
                self._command("ExecStopPost"),
                input="".join(f"{self._resolve(line)}\n" for line in self._settings["StandardInputText"]),
                cwd="/",
                env={**self._environment, **result},
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                encoding="utf-8",
                timeout=300,
                check=False,
            )
        finally:
            shutil.rmtree(self._folder)

    def _command(self, key: str) -> list[str]:
        (line,) = self._settings[key]
        # No variable of a command is set, so systemd would make each of them empty.
        return [re.sub(r"\$(\$)|\$\{\w+\}|^\$\w+$", r"\1", word) for word in self._words(line)]

    def _words(self, line: str) -> list[str]:
        return [self._resolve("".join(forms)) for forms in _WORD.findall(line)]

    def _resolve(self, text: str) -> str:
        """Resolve escapes and specifiers."""
        unescaped = os.fsdecode(os.fsencode(text).decode("unicode_escape").encode("latin-1"))
        return re.sub(r"%(.)", lambda found: self._specifiers[found[1]], unescaped)
