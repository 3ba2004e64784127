# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Update packages and their installers.

A package's file unpacks a service pack, or installs an update. It waits in simulated time, so it runs in a background
program (a task) or in a foreground call. The lab's own rule, as no source describes it [U]: a service pack's update.exe
accepts `/unattend` or `/unattendfile FILE`; without them it hangs if no user sees its window.
"""

import re
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any

from ..errors import EstateError, Win32Error
from ..faults import BUSY
from ..tables import table
from ..windows import content
from ..windows.files import ACCESS_DENIED, Entry
from .dialogs import dialog
from .media import place_medium
from .programs import set_exchange_files
from .servers import for_windows_of
lazy from ..faults import Fault
lazy from ..windows.files import Volume
lazy from ..windows.host import Process
lazy from ..world import Context, World

FATAL = 1603
#: 0xC0000005 as the command prompt shows it: Windows has ended the program after an access violation [V, NTSTATUS].
DIED = -1073741819
#: Windows Installer's ERROR_INSTALL_USEREXIT [R]
CANCELLED = 1602
#: Seconds for which a user reads the first page of an installer that he then cancels.
FIRST_PAGE = 60.0
#: Exit codes of Windows Installer: a restart is necessary, or the installer itself has started one [R].
ASKS = 3010
RESTARTS = 1641
SUCCESS = (0, RESTARTS, ASKS)
#: Faults after which an installer logs no result, and starts no service.
WITHOUT_RESULT = ("crash", "hang", "die")
_QUIET = ("/quiet", "/passive", "/q", "/u")
_NO_RESTART = ("/norestart", "/z")
#: The lab's packages are this many times smaller than the real ones, because some hosts have no program for hashes, so
#: the client reads the whole file back.
_PART = 256


class Packages:
    """All packages that the lab knows. The share has all of them, not only those of the estate's updates."""

    def __init__(self, world: World, catalogue: dict[str, Any]) -> None:
        self._world = world
        # If two packages have the same file name, the share has that of the first.
        self._packages: dict[str, dict[str, Any]] = {**catalogue, **table("packages")["packages"], **catalogue}

    @property
    def keys(self) -> list[str]:
        """The keys of all packages."""
        return list(self._packages)

    def store_versions(self, product: str) -> dict[str, str]:
        """Return hotfix -> the version of store.exe that it brings, for the packages of the estate that give one."""
        packages = [each for each in self._packages.values() if each["product"] == product]
        return {package["hotfix"]: package["store_version"] for package in packages if "store_version" in package}

    def security_updates(self) -> list[dict[str, Any]]:
        """Return the packages of the security updates of Exchange 2013 and later."""
        return [each for each in self._packages.values() if each.get("form") == "security_update"]

    def medium_of(self, build: str) -> dict[str, Any] | None:
        """Return the cumulative update of a build, by its first three parts, or None if there is no medium."""
        line = build.rpartition(".")[0]
        found = (each for each in self._packages.values() if each["kind"] == "cumulative_update")
        return next((each for each in found if str(each["build"]).rpartition(".")[0] == line), None)

    def package(self, key: str) -> dict[str, Any]:
        """Return a package: file, size, sha256, kind, product, from, service_pack or hotfix; raises EstateError."""
        found = self.described(key)
        if "sha256" not in found:
            found["sha256"] = content.sha256(found["seed"], found["size"])
        return found

    def described(self, key: str) -> dict[str, Any]:
        """Return a package without its hash, which takes long to calculate; `seed`: the source of its content."""
        if key not in self._packages:
            raise EstateError(f"update: there is no package {key}; expected one of {', '.join(self._packages)}")
        found = dict(self._packages[key])
        found["key"] = key
        found["language"] = None
        language = self.language(key)
        for marks in table("packages")["languages"]:
            # the mark of English in the name is replaced by that of the language: ENG, ENU, ENGLISH
            if f"{marks['en']}." in found["file"]:
                found["file"] = found["file"].replace(f"{marks['en']}.", f"{marks[language]}.")
                found["language"] = language
        if not (self._world.estate.get("package") or {}).get("real_size"):
            found["size"] = -(-found["size"] // _PART)
        found["seed"] = f"{found['file'].upper()}:{found['size']}"
        return found

    def language(self, key: str) -> str:
        """Return the language of a package: the estate's, unless it sets another one for its updates."""
        estate = self._world.estate
        given = estate.get("updates") or estate.get("update") or []
        wanted = (estate.get("package") or {}).get("language") if key in given else None
        return str(wanted or self._world.language)

    def fault(self, key: str) -> dict[str, Any]:
        """Return the defects of the package on the share that the estate asks for: `hash`, `missing`."""
        estate = self._world.estate
        given = estate.get("updates") or estate.get("update") or []
        return dict(estate.get("package") or {}) if key in given else {}

    def place(self, volume: Volume) -> None:
        """Put every package's file on a volume."""
        for key in self._packages:
            package = self.described(key)
            wrong = self.fault(key)
            if wrong.get("missing"):
                continue
            if package["kind"] == "cumulative_update":
                place_medium(volume, package, wrong)
                continue
            part = "archive" if package["kind"] == "service_pack" else "hotfix"
            entry = Entry(package["file"], content=None, virtual_size=package["size"])
            entry.virtual_sha256 = package.get("sha256", "")
            entry.seed = package["seed"]
            entry.tag = {"package": key, "part": part}
            if wrong.get("hash") == "wrong":
                entry.virtual_sha256 = ""
                entry.seed = f"{package['seed']}:altered"
                entry.tag["altered"] = True
            volume.root.children.setdefault(package["file"].lower(), entry)


@contextmanager
def unless_denied() -> Iterator[None]:
    """Ignore denied access to a log: an account that may not install anything may not write there either."""
    try:
        yield
    except Win32Error as problem:
        if problem.code != ACCESS_DENIED:
            raise


class Installation:
    """A run of an installer on a host."""

    def __init__(
        self, context: Context, image: str, package: dict[str, Any], arguments: list[str], switches: list[str]
    ) -> None:
        self._context = context
        self._world = context.world
        self._host = context.host
        self._image = image
        self._package = package
        self._arguments = arguments
        self._switches = switches
        self._service_pack = package["kind"] == "service_pack"
        self._in_use = False
        self._has_failed_step = False
        self._process: Process

    def run(self) -> int:
        """Install, and notify the observers of the start and the end (exit code None: it was interrupted)."""
        host = self._host
        package = self._package
        if self._kept_out():
            return BUSY

        others = [process.image.lower() for process in host.processes]
        self._start_process()
        host.installing.append(package["key"])
        self._world.emit("installer_started", host=host, package=package, logon=self._context.logon)
        if fault := self._world.faults.take("clock", host=host.name):
            self._step_clock_later(float(fault.settings["seconds"]))

        code: int | None = None
        try:
            code = self._work(others)
            return code
        finally:
            host.installing.remove(package["key"])
            success = code in SUCCESS and not self._in_use and not self._has_failed_step
            self._world.emit(
                "installer_ended", host=host, package=package, exit_code=code, success=success, in_use=self._in_use
            )
            host.end_process(self._process, 1 if code is None else code)
            self._world.changed()

    def cancel(self) -> None:
        """Show the first page, on which the user cancels. That begins the log, and installs nothing."""
        self._start_process()
        try:
            self._show_first_page()
        finally:
            self._host.end_process(self._process, CANCELLED)

    def _show_first_page(self) -> None:
        self._open_log()
        self._wait(FIRST_PAGE)
        if not self._service_pack:
            self._fail(CANCELLED, "The user has cancelled the installation.")

    def _start_process(self) -> None:
        context = self._context
        command = " ".join([self._image, *self._arguments])
        self._process = self._host.spawn(
            self._image, context.user, context.logon, session=context.terminal, command=command
        )
        self._process.is_installer = True

    def _step_clock_later(self, seconds: float) -> None:
        """Set the host's clock ahead or back when half of the installer's time has passed."""
        host = self._host

        def step() -> None:
            host.clock_skew += seconds

        self._world.clock.after(30.0 * float(host.setup["minutes"]), step)

    def _kept_out(self) -> bool:
        """Return whether another installation prevents this one from starting."""
        return self._world.faults.other_installation(self._host.name)

    # -- installation

    def _work(self, others: list[str]) -> int:
        host = self._host
        package = self._package
        if package.get("without_log_switch") and any(switch.startswith("/log") for switch in self._switches):
            return FATAL

        self._open_log()
        refusal = self._refusal(others)
        if refusal:
            self._wait(5)
            return self._fail(FATAL, refusal)
        if not self._context.interactive and not self._unattended():
            return dialog(self._context, self._process)

        fault = self._world.faults.take("install", host=host.name)
        if fault and fault.refuses:
            self._wait(5)
            return self._fail(int(fault.settings.get("code", FATAL)), "Setup cannot continue.")

        seconds = float(host.setup["minutes"]) * 60
        for other in self._world.faults.elsewhere(host.name):
            self._world.clock.after(seconds / 3, self._world.hosts[other.name].crash)

        stopped = self._stop_services()
        if self._wait(seconds / 2):
            return 1
        if fault and fault.settings.get("at") == "files":
            # No source says when Setup writes the new version [U], so a fault can strike before that and after it.
            self._replace_files()
            host.more.half_patched = True
            # It may look complete, so a run may make the restart that a complete one would need.
            self._tell_of_session(is_done=False)
        if fault and fault.do == "hang":
            self._log("Waiting for the user.")
        if fault and fault.do in WITHOUT_RESULT:
            return self._end_without_result(fault)

        self._log_routine_error()
        if self._wait(seconds / 2):
            return 1
        if fault and fault.do == "services_stopped":
            # No source says whether a failed Setup starts the services again [U], so the lab plays both.
            return self._fail(FATAL, "Fatal error during installation.")

        code = int(fault.settings["code"]) if fault and fault.do == "exit" else int(host.setup["exit_code"])
        if package.get("restart") == "always" and code == 0:
            code = ASKS

        held = str(fault.settings.get("file", "store.exe")) if fault and fault.do == "file_in_use" else self._held()
        component_fails = bool(fault and fault.do == "component_fails")
        if held:
            self._in_use = True
            code = code if code in SUCCESS else 0
            self._log(f"FileInUse:: Added to FileList: {held}", plain=True)
        elif code in SUCCESS and component_fails:
            # The operator cancels the step, and Setup goes on [V, KB 296095]. That the registry shows the service pack
            # afterwards is an assumption [U].
            self._has_failed_step = True
            self._log_failed_step(FATAL, "Fatal error during installation.")
            self._log_routine_error()
            self._succeed()
            self._log_closing_entry()
        elif code in SUCCESS:
            self._succeed()
            if package["product"] != "windows":
                host.more.half_patched = False
        else:
            self._fail(code, "Fatal error during installation.")

        self._start_services(stopped)
        return self._finish(code)

    def _end_without_result(self, fault: Fault) -> int:
        """Let the server crash, or the installer hang or die."""
        if fault.do == "crash":
            self._host.crash()
            self._world.clock.sleep(0)
            return 1
        if fault.do == "hang":
            return dialog(self._context, self._process)
        return DIED

    def _tell_of_session(self, *, is_done: bool) -> None:
        """Tell the referee that an operator's service pack shows its version."""
        host = self._host
        if self._service_pack and self._context.interactive and not host.clustered:
            # After a setup in a session of Terminal Services the article asks for a restart [V, KB 328839]. On Windows
            # 2000 and over RPC the session cannot be seen, so a run may restart the server in any case.
            unseen = host.os == "2000" or host.channel == "rpc" or not is_done
            self._world.emit("seated", host=host, needed=is_done and bool(self._context.terminal), unseen=unseen)

    def _finish(self, code: int) -> int:
        """Handle the restart that the installation needs: the installer starts it, or leaves it pending."""
        host = self._host
        done = code in SUCCESS and not self._in_use
        if done:
            self._tell_of_session(is_done=True)
        if code == ASKS and done:
            host.pending_restart = True
        quiet = self._service_pack or any(s in _NO_RESTART for s in self._switches)
        forced = "/forcerestart" in self._switches or code == RESTARTS
        if (code == ASKS and not quiet and not self._context.interactive) or (forced and code in SUCCESS):
            host.pending_restart = True
            host.shutdown(restart=True, delay=5, cause="installer")
        self._world.changed()
        return code

    def _held(self) -> str:
        """Return a file to be replaced that another program locks, or an empty text."""
        return ""

    def _wait(self, seconds: float) -> bool:
        """Let time pass; return True if the process was ended meanwhile."""
        return self._world.clock.wait_until(lambda: self._process.ended, seconds)

    def _unattended(self) -> bool:
        if self._service_pack:
            return any(s.startswith("/unattend") for s in self._switches)
        return any(s in _QUIET for s in self._switches)

    def _refusal(self, others: list[str]) -> str:
        """Return why the package cannot be installed here now, or an empty text."""
        host = self._host
        package = self._package
        account = self._context.account
        windows = package["product"] == "windows"
        allowed = account is not None and host.is_administrator(account.name) and (windows or account.exchange_admin)
        if windows and self._context.user.upper() == "NT AUTHORITY\\SYSTEM":
            allowed = True

        if not allowed or (self._context.logon == "network" and not windows):
            return "Access is denied. The account cannot reach Active Directory as Exchange Full Administrator."
        if windows:
            return "" if for_windows_of(host, package) else "This update is not for this version of Windows."
        if package["product"] != host.product or host.service_pack not in package["from"]:
            return f"This update is not for the Exchange that is installed here (build {host.build})."
        if package["language"] not in (None, host.language):
            return "This update is for another language of Exchange."
        if package.get("content_filter") and not self._may_make_the_object():
            return "The first one of the organisation needs an Exchange Administrator of the organisation."

        if self._service_pack:
            conflicts = [image for image in others if image in table("packages")["conflicting_processes"]]
            if conflicts:
                return f"Another instance of setup is running: {conflicts[0]}."
            file = self._answer_file()
            if file is not None and not host.files.exists(file, self._context):
                return f"The answer file {file} cannot be read."
            # A generated one begins with this section [V, github.com/gagomes/xenrt]. That others fail is assumed [U].
            if file and b"[version]" not in host.files.read(file, self._context).replace(b"\0", b"").lower():
                return f"{file} is no answer file."

        return ""

    def _may_make_the_object(self) -> bool:
        """Return whether the account may create the organisation's object of the first Exchange 2003 SP2, or it exists.

        Setup checks that right first [V].
        """
        account = self._context.account
        directory = self._world.directory_model
        return directory.has_content_filter(self._host) or (account is not None and account.organization_admin)

    def _answer_file(self) -> str | None:
        for index, switch in enumerate(self._switches):
            if switch.startswith("/unattendfile"):
                text = self._arguments[index]
                after = text[len("/unattendfile") :].lstrip(":=")
                return (after or " ".join(self._arguments[index + 1 : index + 2])).strip('"')
        return None

    # -- effects

    def _stop_services(self) -> list[str]:
        """Stop Exchange's services on a server that is not clustered, and return those that were running."""
        host = self._host
        if host.clustered or self._package["product"] == "windows":
            return []
        names = [n for n in table("services")["stopped_by_setup"] if host.service_running(n)]
        for name in names:
            if host.service_running(name):
                host.stop_service(name, dependents=True, cause="installer")
        self._world.clock.wait_until(lambda: not any(self._pending(name) for name in names), 600)
        return names

    def _start_services(self, names: list[str]) -> None:
        host = self._host
        for name in reversed(names):
            if host.services[name].state == "stopped" and host.services[name].start_type != "disabled":
                host.start_service(name, cause="installer")
        self._world.clock.wait_until(lambda: not any(self._pending(name) for name in names), 600)

    def _pending(self, name: str) -> bool:
        return self._host.services[name].state.endswith("_pending")

    def _replace_files(self) -> None:
        """Let the server show the new version."""
        host = self._host
        package = self._package
        if self._service_pack:
            folder = table("products")["products"][host.product]["updates"]
            for hotfix in host.hotfixes:
                # registered under the service pack after the old one, and under no later one
                if hotfix not in table("products")["windows_hotfixes"]:
                    host.hotfix_folders.setdefault(hotfix, f"{folder}\\SP{host.service_pack + 1}")

            host.service_pack = int(package["service_pack"])
            host.more.failed_step = self._has_failed_step
            set_exchange_files(host)
            if package.get("content_filter"):
                self._world.directory_model.add_content_filter(host)

            if not host.clustered:
                self._world.directory_model.set_level(host.computer_name, host.product, host.service_pack)
        else:
            if package["hotfix"] not in host.hotfixes:
                host.hotfixes.append(package["hotfix"])
            # Windows lists updates such as KB925902-v2 [V, a published systeminfo of Server 2003]. That the ending is
            # the one in the package's name, also for Exchange: [I, from their common installer].
            if release := re.search(r"-KB\d+(-v\d+)-", package["file"], re.IGNORECASE):
                host.more.hotfix_endings[package["hotfix"]] = release[1]
            if package["product"] != "windows":
                folder = table("products")["products"][host.product]["updates"]
                host.hotfix_folders[package["hotfix"]] = f"{folder}\\SP{host.service_pack + 1}"
                set_exchange_files(host)

    def _succeed(self) -> None:
        self._replace_files()
        if self._service_pack:
            text = "Exchange Setup completed successfully."
            self._log("Setup completed successfully.")
            self._log_event("Application", "MSExchangeSetup", 1001, "information", text)
            return

        number = self._package["hotfix"]
        self._log_end_of_hotfix()
        self._log_event("System", "NtServicePack", 4377, "information", f"{number} was installed.", [number])

    def _fail(self, code: int, reason: str) -> int:
        if not self._service_pack:
            # The cause precedes the codes [V, published logs of update.exe].
            self._log(reason)
            self._log(f"{self._package['hotfix']} installation did not complete.")
            self._log(f"Update.exe extended error code = 0x{0xF200 + code % 256:x}")
            if code == FATAL:
                self._log("Update.exe return code was masked to 0x643 for MSI custom action compliance.")
            return code
        self._log_failed_step(code, reason)
        self._log_closing_entry()
        self._log_event(
            "Application",
            "MSExchangeSetup",
            1002,
            "error",
            f"Exchange Server component failed. {reason}",
            ["Microsoft Exchange", reason],
        )
        return code

    # -- the log

    def _log_event(self, log: str, source: str, number: int, kind: str, text: str, strings: Sequence[str] = ()) -> None:
        """Write an event of the installer, unless the estate has switched them off.

        Microsoft lists the events of MSExchangeSetup for Exchange 2010; 2000 and 2003 may write them [U]. No source
        shows an event of an installer of 5.5, so these write none.
        """
        if self._host.setup.get("events", True) and self._host.product != "5.5":
            self._host.log_event(log, source, number, kind, text, strings)

    @property
    def _log_path(self) -> str:
        if self._service_pack:
            # For 5.5 it is on the drive on which Exchange is installed [V, Q158545], later on that of Windows [V, for
            # C:].
            old = self._package["product"] == "5.5"
            drive = self._host.exchange_drive if old else self._host.system_root[:2]
            return f"{drive}\\Exchange Server Setup{'' if old else ' Progress'}.log"
        for argument in self._arguments:
            if argument.lower().startswith("/log:"):
                return argument[5:].strip('"')
        return f"{self._host.system_root}\\{self._package['hotfix']}.log"

    def _open_log(self) -> None:
        if not self._service_pack:
            self._log("update.exe (version 6.2.29.0)")
            self._log(f"Hotfix started with following command line: {' '.join(self._arguments)}")
            return
        self._log("********** Beginning Exchange Server setup actions **********")
        self._log(f"{self._image} started for {self._package['key']} as {self._context.user}")
        text = f"Exchange Setup (build {self._host.build}) was started."
        build = [str(self._host.build)]
        self._log_event("Application", "MSExchangeSetup", 1000, "information", text, build)

    def _log_routine_error(self) -> None:
        """Log a missing service, which Setup expects and revokes [V, Exchange team blog of 2004-04-07]."""
        if self._service_pack and self._package["product"] != "5.5":
            self._log("Entering CAtomServices::ScStopAtomServices")
            self._log("Error code 0XC0070424 (1060): The specified service does not exist as an installed service.")
            self._log("=== IGNORING PREVIOUS ERRORS === CServiceManager::ScStopService")

    def _log_failed_step(self, code: int, reason: str) -> None:
        """Log a command of Setup that has failed [V for the layout, KB 296095 and KB 822583; U for Exchange 5.5]."""
        self._log(f"Process has exited with 0x{code & 0xFFFFFFFF:06x}")
        self._log("The command")
        self._log("  regsvr32 /s cdowfevt.dll", plain=True)
        self._log(f"  failed, returning error code {code} ({reason}). ScCreateProcess", plain=True)
        self._log(f"  Error code 0XC007{code & 0xFFFF:04X} ({code}): {reason}", plain=True)

    def _log_closing_entry(self) -> None:
        """Log the last entry of a failed Setup [V, KB 307785]. No log of a good one is published."""
        if self._service_pack and self._package["product"] != "5.5":
            self._log("CComBOIFacesFactory::QueryInterface")
            self._log("  Error code 0X80004002 (16386): No interface.", plain=True)

    def _log_end_of_hotfix(self) -> None:
        self._log(f"{self._package['hotfix']} installation completed.")

    def _log(self, text: str, plain: bool = False) -> None:
        if self._service_pack:
            stamp = self._host.local_time.strftime("[%H:%M:%S] ")
        else:
            stamp = f"{self._world.clock.time - self._process.started:.3f}: "
        stamp = "" if plain else stamp
        folder = self._log_path.rpartition("\\")[0]
        with unless_denied():
            if len(folder) > 2:
                self._host.files.make_dirs(folder, self._context)
            self._write(f"{stamp}{text}\r\n")

    def _write(self, text: str) -> None:
        """Write to Setup's log. No source says whether it is ANSI or UTF-16 [U], so the estate decides."""
        files = self._host.files
        path = self._log_path
        encoding = self._host.setup.get("log", "ansi") if self._service_pack else "ansi"
        if encoding == "utf-16":
            mark = b"" if files.exists(path) else b"\xff\xfe"
            files.append(path, mark + text.encode("utf-16-le"), self._context)
        elif encoding == "ansi":
            files.append(path, text.encode("ascii", "replace"), self._context)
