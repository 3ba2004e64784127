# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Runs command lines on a host without a remote shell: a temporary service starts cmd.exe with a command file.

Each run has its own folder, ``run\<token>`` in the folder of the runs, and a service with the same name. The folder
contains:

=============  =================================================================================================
``line.cmd``   the command lines. ``run.cmd`` runs them, after it has renamed ``go.txt`` to ``started.txt``
``go.txt``     this can be renamed only once, so the lines run at most once, however often the service starts
``busy.txt``   the output of ``run.cmd`` itself, which has the file open while it runs. Exclusive access then fails
``out.txt``    output of the lines. ``err.txt``: their errors. ``exit.txt``: the exit code, complete after a rename
=============  =================================================================================================

After a lost connection these files show the state of the run, and nothing is executed twice.

cmd.exe is no service. If a service does not respond within 30 s, the service control manager ends the process that it
has started [V, widely seen with tools that work this way]. Therefore the first cmd.exe only starts a second one, and
exits.

Only SYSTEM and administrators have access to the folder (``folder_acl``), because SYSTEM executes its files.
"""

import os
import re
import secrets
import socket
import zlib
from collections.abc import Sequence

from ....hosts.console import output as console
from ....hosts.errors import CommandFailed, ConnectionLost, HostError, Unreachable, WaitTimeout
from ....hosts.held_files import rename_in_script
from ....hosts.models import Output
from ....hosts.timeouts import how_to_raise
from ....wording.durations import format_wait
from . import folder_acl
from . import services as rpc_services
from .smb import Broken
from .smb_errors import RpcFailed, SmbFailed
lazy from ....hosts.session import _Call
lazy from .connection import ConnectedSession
lazy from .link import Link

FOLDER = "run"
PREFIX = "mailops-"
_FILES = ("line.cmd", "run.cmd", "go.txt", "off.txt", "started.txt", "busy.txt", "out.txt", "err.txt", "exit.tmp")
_START_SECONDS = 60.0
_UNREACHABLE_SECONDS = 180.0
_FIRST_PAUSE_SECONDS = 0.2
_REAL_GRACE_SECONDS = 20.0
_STALE_SECONDS = 3600.0
_TOKEN = re.compile(r"m([0-9a-f]{8})-(\d+)-[0-9a-f]{8}\Z")
# Tokens for which a session of this process still waits.
_tokens_in_use: set[str] = set()


def control_node_id() -> str:
    """Return eight digits that identify this control node."""
    return f"{zlib.crc32(socket.gethostname().encode()):08x}"


def in_command_file(line: str) -> str:
    """Return a command line in the form for a command file.

    There a ``%`` has to be doubled, except in ``%NAME%``. That has the same meaning in both, unless the variable does
    not exist.
    """
    return re.sub(r"(%[A-Za-z_][A-Za-z0-9_]*%)|%", lambda match: match[1] or "%%", line)


def command_line(path: str, output_file: str) -> str:
    """Return a service's command line that starts a command file as a separate process with ``output_file`` open."""
    return f'%COMSPEC% /c start "" /b %COMSPEC% /c "{path} >{output_file} 2>&1 <nul"'


class Run:
    """One run of one or more command lines."""

    def __init__(self, session: ConnectedSession, lines: Sequence[str], call: _Call) -> None:
        """Prepare the run; nothing is sent yet. Several ``lines`` run one after the other, each with its own exit code.

        ``call.meanwhile`` is called at each check while they run.
        """
        self._session = session
        self._lines = lines
        self._call = call
        self.token = f"m{control_node_id()}-{os.getpid()}-{secrets.token_hex(4)}"
        self._root = session.run_path(FOLDER)
        self.folder = f"{self._root}\\{self.token}"
        self._may_have_started = False
        # No file is deleted while the lines may still run, because cmd.exe reads a command file line by line.
        self._may_clean_up = True

    def _path(self, name: str) -> str:
        return f"{self.folder}\\{name}"

    def result(self) -> Output:
        """Run the lines, and return their output.

        Raises Unreachable if they were not run, ConnectionLost if that is unknown, and WaitTimeout.
        """
        _tokens_in_use.add(self.token)
        mutated = self._session.mutated
        try:
            try:
                self._session.attempt(self._prepare)
            except (RpcFailed, SmbFailed) as error:
                code = error.exit_code if isinstance(error, RpcFailed) else None
                raise _cannot_run(self._session.host, error.message, code) from None

            self._start()
            self._wait()
            return self._session.attempt(self._read_output)
        except Unreachable as error:
            if self._may_have_started and self._call.changes:
                raise ConnectionLost(error.message, remedy=error.remedy, **error.details) from None
            self._session.mutated = mutated
            raise
        finally:
            # If the lines are still running, their files stay. A later run deletes them.
            try:
                if self._may_clean_up:
                    self._clean_up()
            finally:
                _tokens_in_use.discard(self.token)

    # ---- before --------------------------------------------------------------------------------------

    def _prepare(self, link: Link) -> None:
        prepare_root(self._session, link, self._root)
        link.files.make_dir(self.folder)
        encoding = self._session.encoding
        for name, lines in (
            ("line.cmd", self._line_cmd_lines()),
            ("run.cmd", self._run_cmd_lines()),
            ("go.txt", ["go"]),
        ):
            link.files.write_bytes(self._path(name), "".join(f"{line}\r\n" for line in lines).encode(encoding))
        rpc_services.create(
            link.pipes, PREFIX + self.token, command_line(self._path("run.cmd"), self._path("busy.txt"))
        )

    def _run_cmd_lines(self) -> list[str]:
        # Each new cmd.exe first runs the AutoRun command in the registry, whose output must not get into these files.
        template = ">{out} 2>&1" if len(self._lines) > 1 else ">{out} 2>{err}"
        redirection = template.format(out=self._path("out.txt"), err=self._path("err.txt"))
        return [
            "@echo off",
            f"{rename_in_script(self._path('go.txt'), 'started.txt')} || exit",
            f'%COMSPEC% /c "{self._path("line.cmd")} <nul {redirection}"',
            f">{self._path('exit.tmp')} echo %ERRORLEVEL%",
            rename_in_script(self._path("exit.tmp"), "exit.txt"),
        ]

    def _line_cmd_lines(self) -> list[str]:
        text = ["@echo off"]
        if any("!" in line for line in self._lines):
            # The registry may have enabled delayed expansion (!). NT 4.0 supports neither that nor this command, and
            # may say so.
            text.append("setlocal DisableDelayedExpansion >nul 2>&1")
        if len(self._lines) == 1:
            return [*text, "ver >nul", in_command_file(self._lines[0])]
        for index, line in enumerate(self._lines):
            text += ["ver >nul", in_command_file(line), f"echo {self._session.token}{index}:%ERRORLEVEL%:"]
        return text

    # ---- start ---------------------------------------------------------------------------------------

    def _start(self) -> None:
        """Start the service, with retries. The lines still run only once."""
        session = self._session
        for unused in range(3):
            link = session.link()
            self._may_have_started = True
            self._may_clean_up = False
            session.mutated = session.mutated or self._call.changes
            try:
                rpc_services.start(link.pipes, PREFIX + self.token, session.clock.sleep)
            except Broken as error:
                session.trace(f"checking whether it has started after: {error}")
                session.drop()
            except RpcFailed as error:
                # 1053 is normal for a program that is no service. 1056 means that it is just starting.
                if error.exit_code not in (rpc_services.NOT_IN_TIME, rpc_services.ALREADY_RUNNING):
                    self._cancel_start()
                    raise _cannot_run(session.host, error.message, error.exit_code) from None
            if self._has_started():
                return

        if self._cancel_start():
            raise _cannot_run(session.host, f"the service {PREFIX}{self.token} on {session.host} does not start", None)

    def _has_started(self) -> bool:
        """Wait a little until ``go.txt`` is renamed, and return whether the lines have started."""
        session = self._session
        started = session.clock.now()
        pause = _FIRST_PAUSE_SECONDS
        while True:
            if session.attempt(lambda link: link.files.entry(self._path("go.txt"))) is None:
                return True
            if session.clock.now() - started > _START_SECONDS / 3:
                return False
            session.clock.sleep(pause)
            pause = min(pause * 2, 2.0)

    def _cancel_start(self) -> bool:
        """Rename ``go.txt``, so that the lines cannot start later. Return False if they have already started."""
        if self._session.attempt(lambda link: link.files.rename(self._path("go.txt"), self._path("off.txt"))):
            self._may_have_started = False
            self._may_clean_up = True
            return True
        # An earlier attempt may have renamed the file, but its response was lost.
        was_cancelled = self._session.attempt(lambda link: link.files.entry(self._path("off.txt"))) is not None
        self._may_have_started = not was_cancelled
        self._may_clean_up = was_cancelled
        return was_cancelled

    # ---- while it runs -------------------------------------------------------------------------------

    def _wait(self) -> None:
        """Wait for the exit code."""
        session = self._session
        clock = self._session.clock
        started = clock.now()
        pause = _FIRST_PAUSE_SECONDS
        real_start = session.real_time()
        readings_without_process = 0
        unreachable_since = 0.0

        while True:
            try:
                is_running, ended = session.attempt(self._read_status)
                unreachable_since = 0.0
            except Unreachable:
                # The lines may restart the host or its network. Wait a while for it.
                unreachable_since = unreachable_since or clock.now()
                if clock.now() - unreachable_since > _UNREACHABLE_SECONDS and session.real_time() - real_start > 5:
                    raise
                is_running = True
                ended = False
                session.drop()

            if ended:
                self._may_clean_up = True
                return
            if not is_running:
                # Check it several times, because the exit code is written a little after the lines have ended.
                readings_without_process += 1
                if readings_without_process > 2:
                    self._may_clean_up = True
                    raise ConnectionLost(
                        f"a command on {session.host} was interrupted, perhaps by a restart: {self._call.shown[:200]}",
                        remedy="check the state of the host",
                    )
            else:
                readings_without_process = 0

            if self._call.meanwhile is not None:
                self._call.meanwhile()
            elapsed = clock.now() - started
            timeout = self._call.timeout
            if elapsed > timeout and session.real_time() - real_start >= min(timeout, _REAL_GRACE_SECONDS):
                raise WaitTimeout(
                    f"a command on {session.host} did not finish within {format_wait(timeout)}"
                    f"{how_to_raise(timeout)}: {self._call.shown[:200]}",
                    remedy="check on the host what it is waiting for",
                )

            clock.sleep(pause)
            # Users may be waiting, as for a group that moves. The end is noticed a tenth of the duration later.
            pause = min(max(elapsed / 10, _FIRST_PAUSE_SECONDS * 2), max(session.poll_interval, 1.0), 5.0)

    def _read_status(self, link: Link) -> tuple[bool, bool]:
        """Return whether the lines are running, and whether they have ended. With this order, no end is missed."""
        if link.files.entry(self._path("exit.txt")) is not None:
            return False, True
        is_running = link.files.is_in_use(self._path("busy.txt"))
        return bool(is_running), link.files.entry(self._path("exit.txt")) is not None

    # ---- after ---------------------------------------------------------------------------------------

    def _read_output(self, link: Link) -> Output:
        out, err, code = (link.files.read_bytes(self._path(name)) for name in ("out.txt", "err.txt", "exit.txt"))
        match = re.search(rb"-?\d+", code or b"")
        if not match:
            raise CommandFailed(f"a command on {self._session.host} left no exit code: {self._call.shown[:200]}")
        session = self._session
        return Output(console.signed_exit_code(int(match[0])), session.decode(out or b""), session.decode(err or b""))

    def _clean_up(self) -> None:
        """Delete service and folder of the run. If that fails, a later run does it."""
        session = self._session
        try:
            session.attempt(lambda link: remove(link, self._root, self.token))
        except (HostError, Broken) as error:
            session.trace(f"{self.folder} is left behind for now: {error}")


def _cannot_run(host: str, message: str, code: int | None) -> Unreachable:
    # Nothing was executed, as Unreachable always means for a command.
    error = Unreachable(
        f"commands cannot be run on {host}: {message}",
        remedy="check the host's System event log; the account must be an administrator who may create services",
    )
    if code is not None:
        error.details["exit_code"] = code
    return error


def prepare_root(session: ConnectedSession, link: Link, root: str) -> None:
    """Make the folder of all runs, restricted to administrators, and clean it up once in a session."""
    if session.old_runs_removed:
        return
    folder_acl.make(session, link, root.rpartition("\\")[0])
    link.files.make_dir(root)
    remove_old_runs(session, link, root)
    session.old_runs_removed = True


def remove_old_runs(session: ConnectedSession, link: Link, root: str) -> None:
    """Delete the files of interrupted runs, but not those of a run for which a process may still wait."""
    now: float | None = None
    for entry in link.files.list(root) or []:
        match = _TOKEN.match(entry.name)
        if not entry.is_dir or not match or entry.name in _tokens_in_use:
            continue

        if now is None:
            now = session.host_clock(link)
        is_orphan = match[1] == control_node_id() and not _process_exists(int(match[2]))
        if not is_orphan and now - entry.modified < _STALE_SECONDS:
            continue

        folder = f"{root}\\{entry.name}"
        link.files.rename(f"{folder}\\go.txt", f"{folder}\\off.txt")
        started = link.files.entry(f"{folder}\\started.txt") is not None
        if started and link.files.is_in_use(f"{folder}\\busy.txt"):
            session.trace(f"{folder} is left alone: its command still runs")
            continue

        try:
            remove(link, root, entry.name)
            session.trace(f"{folder} of an earlier run has been removed")
        except SmbFailed as error:
            session.trace(f"{folder} is left alone: {error.message}")


def remove(link: Link, root: str, token: str) -> None:
    """Delete the service and the folder of a run, the folder last. While it exists, later runs can find the rest."""
    folder = f"{root}\\{token}"
    rpc_services.delete(link.pipes, PREFIX + token)
    for name in (*_FILES, "exit.txt"):
        link.files.delete(f"{folder}\\{name}")
    for entry in link.files.list(folder) or []:
        link.files.delete(f"{folder}\\{entry.name}")
    link.files.remove_dir(folder)


def _process_exists(process: int) -> bool:
    """Return whether the process that made a run still exists on this control node, and is not this one."""
    if process == os.getpid():
        # Another session of this process made it. The runs for which it waits are in the set.
        return False
    try:
        os.kill(process, 0)
    except ProcessLookupError:
        return False
    except OSError:
        return True
    return True
