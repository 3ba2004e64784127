# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a real Samba smbd on a loopback address and a separate port, with Exchange's values in its registry.

It writes only to a folder of the test, so it does not disturb the system's Samba. There is one exception: as root, its
helpers log their start to the system's log folder before they have read the configuration.
"""

import getpass
import os
import shutil
import signal
import socket
import subprocess
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

ADDRESS = "127.0.0.1"
PASSWORD = 'Lab-only 1%"é'
PROGRAMS = ("smbd", "samba-dcerpcd", "pdbedit", "net", "eventlogadm")
#: Seconds until it listens and offers its pipes. This is a timeout of the test, not a measurement.
LIMIT = 30.0
_CONFIGURATION = """
[global]
  workgroup = CONTOSO
  netbios name = EXNODE
  server min protocol = {protocols[0]}
  server max protocol = {protocols[1]}
  client min protocol = NT1
  security = user
  server signing = {signing}
  ntlm auth = ntlmv2-only
  passdb backend = tdbsam:{folder}/private/passdb.tdb
  private dir = {folder}/private
  state directory = {folder}/state
  lock directory = {folder}/lock
  cache directory = {folder}/cache
  pid directory = {folder}/pid
  ncalrpc dir = {folder}/ncalrpc
  log file = {folder}/log.%m
  smb ports = {port}
  interfaces = lo
  bind interfaces only = yes
  load printers = no
  printcap name = /dev/null
  disable spoolss = yes
  disable netbios = yes
  unix charset = UTF-8
  dos charset = CP850
  eventlog list = Application System
  svcctl list = MSExchangeIS
  rpc start on demand helpers = no
[C$]
  path = {folder}/drive_c
  read only = no
  browseable = no
"""
# Stores owners and access lists like Windows, independent of the files' own permissions (package samba-vfs-modules).
_LISTS = """  vfs objects = acl_tdb
  acl_tdb:ignore system acls = yes
"""


def program(name: str) -> str | None:
    """Return the path of a program. smbd is outside the PATH of a normal user."""
    places = [os.environ.get("PATH", ""), "/usr/sbin", "/usr/libexec/samba", "/usr/lib/samba"]
    return shutil.which(name, path=os.pathsep.join(places))


def missing() -> list[str]:
    """Return the programs that are not installed (Debian packages samba and samba-common-bin)."""
    return [name for name in PROGRAMS if program(name) is None]


def keeps_lists() -> bool:
    """Return whether Samba has the module that stores owners and access lists (Debian package samba-vfs-modules)."""
    return any(Path("/usr/lib").glob("*/samba/vfs/acl_tdb.so"))


@dataclass
class Samba:
    """A running smbd. `drive` is the folder behind C$."""

    folder: Path
    port: int
    user: str
    password: str

    @property
    def drive(self) -> Path:
        return self.folder / "drive_c"

    def tool(self, name: str, *arguments: str, text: str = "") -> str:
        """Run a program of Samba with the configuration of this server, and return its output."""
        done = subprocess.run(
            [program(name) or name, "-s", str(self.folder / "smb.conf"), *arguments],
            input=text,
            capture_output=True,
            text=True,
            timeout=LIMIT,
            check=False,
        )
        assert done.returncode == 0, f"{name} {' '.join(arguments)}: {done.stdout}{done.stderr}"
        return done.stdout

    def set_values(self, key: str, values: Mapping[str, int | str | list[str]]) -> None:
        """Write values to the registry in Samba's own database."""
        self.tool("net", "registry", "createkey", key)
        for name, value in values.items():
            kind = {int: "dword", str: "sz", list: "multi_sz"}[type(value)]
            self.tool(
                "net", "registry", "setvalue", key, name, kind, *(value if isinstance(value, list) else [str(value)])
            )

    def add_event(self, log: str, source: str, number: int, kind: str, moment: int, strings: list[str]) -> None:
        """Write an entry to an event log with Samba's own tool."""
        rows = {
            "LEN": 0,
            "RS1": 1699505740,
            "RCN": 0,
            "TMG": moment,
            "TMW": moment,
            "EID": number,
            "ETP": kind,
            "ECT": 0,
            "RS2": 0,
            "CRN": 0,
            "USL": 0,
            "SRC": source,
            "SRN": "EXNODE",
        }
        text = "".join(f"{name}: {value}\n" for name, value in rows.items())
        text += "".join(f"STR: {string}\n" for string in strings) + "\n"
        self.tool("eventlogadm", "-o", "write", log, text=text)


def _free_port() -> int:
    with socket.socket() as probe:
        probe.bind((ADDRESS, 0))
        number: int = probe.getsockname()[1]
        return number


@contextmanager
def samba(
    folder: Path,
    signing: str = "auto",
    protocols: tuple[str, str] = ("NT1", "NT1"),
    more: str = "",
    *,
    lists: bool = False,
) -> Iterator[Samba]:
    """Run smbd, and stop it with all its child processes afterwards.

    ``more``: lines for its global configuration. ``lists``: see ``keeps_lists``.
    """
    server = Samba(folder, _free_port(), getpass.getuser(), PASSWORD)
    for name in ("private", "state", "state/eventlog", "lock", "cache", "pid", "ncalrpc", "drive_c"):
        (folder / name).mkdir(mode=0o755)
    (folder / "private").chmod(0o700)
    settings = _CONFIGURATION.format(folder=folder, port=server.port, signing=signing, protocols=protocols)
    (folder / "smb.conf").write_text(f"{settings}{_LISTS if lists else ''}[global]\n{more}\n")
    server.tool("pdbedit", "-a", "-t", "-u", server.user, text=f"{PASSWORD}\n{PASSWORD}\n")
    # A separate program serves the pipes. If smbd started it, it would survive smbd.
    processes = [_start(server, name) for name in ("samba-dcerpcd", "smbd")]
    try:
        _await(server, processes)
        yield server
    finally:
        for process in processes:
            _end(process)


def _start(server: Samba, name: str) -> subprocess.Popen[bytes]:
    more = ["--libexec-rpcds"] if name == "samba-dcerpcd" else []
    with (server.folder / f"{name}.log").open("wb") as log:
        return subprocess.Popen(
            [
                *(program(name) or name, "-s", str(server.folder / "smb.conf"), "-l", str(server.folder)),
                *("--foreground", "--no-process-group", "--debug-stdout", *more),
            ],
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            # With a group of its own, its children can be stopped, and nothing else.
            start_new_session=True,
        )


def _end(process: subprocess.Popen[bytes]) -> None:
    """Stop smbd and the servers of its pipes, which are in its process group."""
    for sign in (signal.SIGTERM, signal.SIGKILL):
        with suppress(ProcessLookupError):
            os.killpg(process.pid, sign)
        with suppress(subprocess.TimeoutExpired):
            process.wait(10)
        time.sleep(0.1)


def _await(server: Samba, processes: list[subprocess.Popen[bytes]]) -> None:
    """Wait until smbd listens and offers its pipes."""
    end = time.monotonic() + LIMIT
    while time.monotonic() < end and all(process.poll() is None for process in processes):
        # This pipe exists as soon as all servers of pipes have registered.
        if (server.folder / "ncalrpc" / "np" / "winreg").exists():
            with suppress(OSError):
                socket.create_connection((ADDRESS, server.port), timeout=1).close()
                return
        time.sleep(0.05)
    said = "".join(path.read_text(errors="replace") for path in server.folder.glob("*.log"))
    raise AssertionError(f"smbd does not listen: {said}")
