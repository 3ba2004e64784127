# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Detached jobs on hosts without schtasks.exe. A temporary service with the job's account starts each job once."""

from collections.abc import Mapping, Sequence
from functools import partial

from ....hosts.console.job_starter import JobReading, Starter, Trial
from ....hosts.errors import CommandFailed, ConnectionLost, Refused
from . import file_operations
from . import services as rpc_services
from .commands import PREFIX, command_line
from .smb_errors import RpcFailed, SmbFailed
lazy from .connection import ConnectedSession
lazy from .link import Link

_LOGON_FAILED = 1069
_PROCESS_ABORTED = 1067
_SERVICE_RIGHT = (
    "check the account's password, and grant it the right `log on as a service` on the host, "
    "because the installer is started by a service that runs as that account"
)


class ServiceStarter(Starter):
    """Starts the command file of a job by a service that exists only for this job.

    The password is sent encrypted as a parameter of the call, and is on no command line. Windows stores it, like that
    of every service, until the service is deleted.
    """

    session: ConnectedSession

    def __init__(self, session: ConnectedSession, folder: str, name: str) -> None:
        """Create the starter; nothing is sent yet."""
        super().__init__(session, folder, name)
        # Replace letters that the name of a service must not contain, or that cause problems.
        self._service_name = PREFIX + "".join(
            letter if letter.isalnum() or letter in "-." else "_" for letter in name.removeprefix(PREFIX)
        )
        self._start_error = 0

    def read_status(self) -> JobReading:
        """Read the state of the job by SMB, in the order that ``JobReading`` requires."""

        session = self.session
        busy_file = self.path("busy.txt")
        prepared, armed, started = (
            file_operations.entry(session, self.path(name)) is not None for name in ("run.cmd", "go.txt", "started.txt")
        )
        boot_file = file_operations.bytes_of(session, self.path("boot.txt"))
        is_running = bool(
            started and session.attempt_and_record("held", busy_file, lambda link: link.files.is_in_use(busy_file))
        )
        exit_file = file_operations.bytes_of(session, self.path("exit.txt"))

        decode = session.decode
        return JobReading(
            prepared,
            armed,
            started,
            None if boot_file is None else decode(boot_file),
            is_running,
            self.session.boot_time() if started or boot_file is not None else "",
            None if exit_file is None else decode(exit_file),
        )

    def _refuse_if_started(self, link: Link) -> None:
        if link.files.entry(self.path("started.txt")) is not None:
            raise CommandFailed(f"the job in {self.folder} on {self.session.host} has started", exit_code=9)

    def write_all(self, texts: Mapping[str, Sequence[str]]) -> None:
        """Write files of the job one after the other."""
        for name, lines in texts.items():
            self._write(name, lines)

    def _write(self, name: str, lines: Sequence[str]) -> None:
        """Write a file of the job by SMB, first under another name."""
        self.session.check_text("\n".join(lines))
        data = "".join(f"{line}\r\n" for line in lines).encode(self.session.encoding)

        def write(link: Link) -> None:
            self._refuse_if_started(link)
            link.files.write_bytes(self.path(f"{name}.new"), data)
            link.files.delete(self.path(name))
            link.files.rename(self.path(f"{name}.new"), self.path(name))

        self.session.alter(f"writing {self.path(name)}", write)

    def create(self, account: str, password: str) -> None:
        """Create the service, and delete an earlier one, which may have another password."""
        line = command_line(self.path("run.cmd"), self.path("busy.txt"))

        def create(link: Link) -> None:
            self._refuse_if_started(link)
            rpc_services.delete(link.pipes, self._service_name)
            rpc_services.create(link.pipes, self._service_name, line, account, password)

        try:
            self.session.alter(f"creating the service {self._service_name}", create)
        except RpcFailed as error:
            raise CommandFailed(error.message, exit_code=error.exit_code, remedy=_SERVICE_RIGHT) from None

    def arm(self) -> None:
        """Write the file that lets the job start."""

        def arm(link: Link) -> None:
            self._refuse_if_started(link)
            link.files.write_bytes(self.path("go.txt"), b"go\r\n")

        self.session.alter(f"arming the job in {self.folder}", arm)

    def disarm(self) -> bool:
        """Rename that file, so that the job cannot start. After a lost response the new name shows the result."""

        def disarm(link: Link) -> bool:
            if link.files.entry(self.path("go.txt")) is None:
                return link.files.entry(self.path("started.txt")) is None
            link.files.delete(self.path("prepared.txt"))
            return link.files.rename(self.path("go.txt"), self.path("prepared.txt")) or (
                link.files.entry(self.path("started.txt")) is None
            )

        return bool(self.session.alter(f"disarming the job in {self.folder}", disarm))

    def run(self) -> None:
        """Start the service. Error 1053, a timeout of its response, is normal, because the service is only cmd.exe."""
        session = self.session

        def start(link: Link) -> None:
            rpc_services.start(link.pipes, self._service_name, session.clock.sleep)

        try:
            session.alter(f"starting the service {self._service_name}", start, idempotent=False)
        except ConnectionLost as error:
            # The renamed file shows whether the job has started, even without the response.
            session.trace(f"still checking after: {error}")
        except RpcFailed as error:
            self._start_error = error.exit_code or 0
            if self._start_error in (rpc_services.NOT_IN_TIME, rpc_services.ALREADY_RUNNING):
                self._start_error = 0
                return
            if self.disarm():
                raise CommandFailed(
                    f"the job in {self.folder} cannot be started: {error.message}",
                    exit_code=error.exit_code,
                    remedy=_SERVICE_RIGHT if error.exit_code == _LOGON_FAILED else error.remedy,
                ) from None

    def last_error(self) -> str:
        """Return the error code of the service control manager as text."""
        return f" (error {self._start_error})" if self._start_error else ""

    def remove(self) -> bool:
        """Delete the service. The programs that it has started continue."""
        self.session.alter(
            f"deleting the service {self._service_name}",
            lambda link: rpc_services.delete(link.pipes, self._service_name),
        )
        return True

    def log_on(self, account: str, password: str, file: str | None = None) -> Trial:
        """Try the logon with a temporary service. If cmd.exe fails to respond as a service, it has logged on."""
        session = self.session
        start = partial(rpc_services.start, name=self._service_name, sleep=session.clock.sleep)

        def create_service(link: Link) -> None:
            rpc_services.delete(link.pipes, self._service_name)
            rpc_services.create(link.pipes, self._service_name, "%COMSPEC% /c exit", account, password)

        try:
            session.alter(f"creating the service {self._service_name}", create_service)
            session.alter(f"starting the service {self._service_name}", lambda link: start(link.pipes))
        except RpcFailed as error:
            if error.exit_code not in (rpc_services.NOT_IN_TIME, rpc_services.ALREADY_RUNNING, _PROCESS_ABORTED):
                raise CommandFailed(
                    f"{account} cannot log on for a job on {session.host}: {error.message}",
                    exit_code=error.exit_code,
                    remedy=_SERVICE_RIGHT if error.exit_code == _LOGON_FAILED else error.remedy,
                ) from None
        finally:
            self.remove()
        return Trial()

    def delete_files(self, names: Sequence[str]) -> None:
        """Delete files of the job by SMB, and also the output of its shell."""

        def delete(link: Link) -> None:
            for name in (*names[:-1], "busy.txt", *names[-1:]):
                link.files.delete(self.path(name))

        try:
            self.session.alter(f"deleting the files of the job in {self.folder}", delete)
        except SmbFailed as error:
            raise Refused(
                f"a file of the job in {self.folder} on {self.session.host} cannot be deleted: {error.message}",
                remedy="a process that the job started may still be running; wait for it to finish",
            ) from None

    def cannot_start(self, account: str) -> CommandFailed:
        """Return the exception for a service that does not start."""
        return CommandFailed(
            f"the service {self._service_name} on {self.session.host} does not start{self.last_error()}",
            remedy=f"for {account}: {_SERVICE_RIGHT}",
        )
