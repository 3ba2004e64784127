# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The installer of a security update of Exchange 2013 and later.

It stops and disables the services of Exchange, and leaves them so if it fails [V, Microsoft's support pages on failed
updates]. Exit codes: Windows Installer's own [V]. Its events after a failure: [V, published event logs]; error 1921:
[V, Windows Installer's table of errors]. Which services exactly, that this error is the one, and the text of its log:
[R].

The .exe knows /passive and /silent, and stops at any other switch [one report: st03psn/EXpress, commit 53e40b0]; its
exit code then: [U]. Without /norestart, Windows Installer restarts Windows if it needs to [V, its command-line
options]. The log of the .exe, and the name of an update in events: [V, Microsoft Q&A 1158449].
"""

from functools import cached_property

from ..windows import installer_service
from ..windows.environment import is_system
from ..windows.failover import SERVICE as CLUSTER
from .dialogs import dialog
from .installer import CANCELLED, FATAL, FIRST_PAGE, RESTARTS, SUCCESS, WITHOUT_RESULT, Installation
from .modern_exchange import service_rows
from .programs import set_exchange_files

WRONG_PRODUCT = 1642
OLDER = 1648
UNKNOWN_SWITCH = 87
_INSTALLER = "msiexec.exe"
_QUIET = ("/qn", "/quiet", "/passive", "/silent")
_OF_THE_EXE = ("/passive", "/silent")
_PRODUCT = "Microsoft Exchange Server"
#: Services that it stops besides Exchange's own [V, the vendor's manual; reports on CSS-Exchange for the lists of
#: services; reports of servers on which they were left disabled].
_OTHERS = (
    *("W3SVC", "IISADMIN", "winmgmt", "RemoteRegistry", "pla", CLUSTER),
    *("HealthService", "OMCFG", "MOM", "OnePoint"),
)


class SecurityUpdate(Installation):
    """A run of the installer; its package is for one cumulative update."""

    def run(self) -> int:
        """Install by Windows Installer."""
        code = super().run()
        if code == RESTARTS and "/norestart" not in self._switches:
            self._host.shutdown(restart=True, delay=5, cause="installer")
            if self._host.setup.get("exit_code_lost"):
                # The restart ends the caller, too.
                self._world.clock.sleep(installer_service.LINGERS)
        return code

    def _start_process(self) -> None:
        if self._image.lower().endswith(".msp"):
            self._image = _INSTALLER
        super()._start_process()

    def _show_first_page(self) -> None:
        with installer_service.transaction(self._host, f"{self._package['hotfix']}.msp", self._process.pid):
            self._log("=== Verbose logging started ===")
            self._wait(FIRST_PAGE)
            self._log_events(CANCELLED)
            self._ended(CANCELLED)

    @property
    def _is_exe(self) -> bool:
        return self._image != _INSTALLER

    def _work(self, others: list[str]) -> int:
        with installer_service.transaction(self._host, f"{self._package['hotfix']}.msp", self._process.pid):
            return self._patch()

    def _patch(self) -> int:
        host = self._host
        world = self._world
        if self._is_exe and any(switch not in _OF_THE_EXE for switch in self._switches):
            return UNKNOWN_SWITCH

        self._log("=== Verbose logging started ===")
        if not any(switch in _QUIET for switch in self._switches):
            return dialog(self._context, self._process)
        if refused := self._refused():
            self._wait(5)
            return self._ended(refused)

        fault = world.faults.take("install", host=host.name)
        if fault and fault.refuses:
            self._wait(5)
            return self._ended(int(fault.settings.get("code", FATAL)))

        seconds = float(host.setup["minutes"]) * 60
        found = {row["name"]: host.services[row["name"]] for row in service_rows(host.product, host.role)}
        found |= {name: host.services[name] for name in _OTHERS if name in host.services}
        types = {name: service.start_type for name, service in found.items()}
        running = [name for name in found if host.services[name].state in ("running", "paused")]
        for service in found.values():
            service.start_type = "disabled"

        for name in running:
            if host.services[name].state in ("running", "paused"):
                host.stop_service(name, dependents=True, cause="installer")
        world.clock.wait_until(lambda: not any(self._pending(name) for name in running), 600)
        if self._wait(seconds):
            return 1

        if fault and fault.settings.get("at") == "files":
            # The new ExSetup.exe is in place, and nothing rolls it back.
            self._replace_files()
        if fault and fault.do in WITHOUT_RESULT:
            return self._end_without_result(fault)
        if fault and fault.do == "roll_back":
            # Windows Installer restores the original state after a failure [V, its page "Rollback Installation"].
            self._restore_services(types, running)
            self._log_events(FATAL)
            return self._ended(FATAL)

        code = int(host.setup["exit_code"])
        if fault and fault.do in ("exit", "services_disabled"):
            code = int(fault.settings.get("code", FATAL))
        if code not in SUCCESS:
            self._log_events(code)
            return self._ended(code)

        self._replace_files()
        self._restore_services(types, running)
        host.more.half_patched = False
        host.pending_restart = host.pending_restart or code != 0
        text = f"Product: {_PRODUCT} - Update '{self._name}' installed successfully."
        self._log_event("Application", "MsiInstaller", 1022, "information", text, [_PRODUCT, self._name])
        return self._ended(code)

    def _restore_services(self, start_types: dict[str, str], running: list[str]) -> None:
        for name, start_type in start_types.items():
            self._host.services[name].start_type = start_type
        self._start_services(running[::-1])

    def _replace_files(self) -> None:
        self._host.exchange_build = str(self._package["build"])
        self._host.more.half_patched = True
        set_exchange_files(self._host)

    def _refused(self) -> int:
        """Return the exit code with which the installer refuses to start, or 0."""
        host = self._host
        account = self._context.account
        allowed = is_system(self._context.user) or (account is not None and host.is_administrator(account.name))
        if not allowed or self._context.logon == "network":
            return FATAL
        builds = host.exchange_build, str(self._package["build"])
        installed, brought = (tuple(map(int, build.split("."))) for build in builds)
        if installed[:3] != brought[:3]:
            return WRONG_PRODUCT
        return OLDER if installed > brought else 0

    def _log_events(self, code: int) -> None:
        """Log the events of a failure: a service that could not be stopped, and the path of the log."""
        if code == FATAL:
            service = "'Microsoft Exchange Search Host Controller' (HostControllerService)"
            text = f"Product: {_PRODUCT} -- Error 1921. Service {service} could not be stopped. Verify that you have"
            text += " sufficient privileges to stop system services."
            self._log_event("Application", "MsiInstaller", 11921, "error", text, [text])
        words = [_PRODUCT, self._name, str(code), self._log_path]
        text = f"Product: {words[0]} - Update '{words[1]}' could not be installed. Error code {code}. Additional"
        text += f" information is available in the log file {self._log_path}."
        self._log_event("Application", "MsiInstaller", 1023, "error", text, words)

    def _ended(self, code: int) -> int:
        self._log(f"MainEngineThread is returning {code}")
        return code

    @property
    def _name(self) -> str:
        return f"Security Update for Exchange Server ({self._package['hotfix']}) {self._package['build']}"

    @cached_property
    def _log_path(self) -> str:
        """The path from ``/l*v FILE``. The .exe writes below Exchange's folder, and names its log by the time."""
        if self._is_exe:
            name = self._host.local_time.strftime("ExchangeUpdate_%Y-%m-%d-%H%M%S.log")
            return f"{self._host.exchange_root}\\Logging\\Update\\msi\\{name}"
        following = iter(self._arguments)
        for argument in following:
            if argument.lower().startswith("/l"):
                return next(following, "").strip('"')
        return f"{self._host.system_root}\\Temp\\{self._package['hotfix']}.log"
