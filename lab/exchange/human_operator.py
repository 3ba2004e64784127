# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The operator who does what cannot be automated: upgrading virtual servers, running a setup.

The operator checks the notes of the runs whenever the world has changed. If a request still exists after the estate's
`reacts_after` seconds, he carries it out. He answers each call once, and a note that is written anew is a new call.
If the note on the server says how to report a failure, he does so. `operator_setup.py` has his habits at a Setup.
"""

import shlex
from functools import partial
from typing import Any
lazy from collections.abc import Callable

from ..windows.clock import Handle
from . import operator_packages
from .installations import run as run_installer
from .operator_prompt import NOTE, Prompt
from .operator_setup import Habit, SetupVisit, at_console, confirm_soon, failure_of
from .servers import upgrade_virtual_server
lazy from ..windows.cluster import Group
lazy from ..windows.files import Entry
lazy from ..windows.host import Host
lazy from ..world import Context, World

#: Folders where a run leaves its notes: on the drive of Windows, or in the folder of Windows.
_BESIDE = "C:\\mailops"
_INSIDE = "mailops"
_STOP_SECONDS = 1800.0

Need = tuple[str, str, str]


class HumanOperator:
    """The operator of the estate, or no operator if `settings` is None."""

    def __init__(self, world: World, settings: dict[str, Any] | None) -> None:
        self._world = world
        self._settings = settings
        self._looking: Handle | None = None
        self._reacting: dict[Need, Handle] = {}
        self._busy: set[Need] = set()
        self._settled: set[Need] = set()
        #: The notes for which he has run a setup.
        self._answered: dict[Need, Entry] = {}
        self._setup_calls = 0
        #: The servers on which a file was in use, and no installer has succeeded since.
        self._with_file_in_use: set[str] = set()
        world.observers.append(self._remember_result)
        self.look_soon()

    def look_soon(self) -> None:
        """Check the estate at the next event of the clock."""
        if self._settings is not None and not (self._looking and self._looking.pending):
            self._looking = self._world.clock.after(0.0, self._look)

    def forget(self) -> None:
        """Retry abandoned requests, because a new run has begun. An old note is no reason to repeat Setup."""
        self._settled.clear()
        self.look_soon()

    def _remember_result(self, kind: str, facts: dict[str, Any]) -> None:
        if kind == "installer_ended" and facts["success"]:
            self._with_file_in_use.discard(facts["host"].name)
        elif kind == "installer_ended" and facts["in_use"]:
            self._with_file_in_use.add(facts["host"].name)

    def _look(self) -> None:
        needs: dict[Need, Callable[[], None]] = {}
        by_hand = {
            "setup": self._setup,
            "directory": self._directory,
            "connector": self._connector,
            "addon": self._addon,
            "confirm": self._confirm,
        }
        if self._wants("upgrades_virtual_servers"):
            for cluster in self._world.clusters.values():
                for group in cluster.groups.values():
                    if self._upgrade_is_asked_for(group):
                        needs["upgrade", cluster.name, group.name] = partial(self._upgrade, group)

        if self._wants("runs_setup"):
            for host in self._world.hosts.values():
                for what, folder, key in self._asked(host) if host.up else []:
                    need = (what, host.name, folder)
                    if what in by_hand and self._answered.get(need) is not host.files.entry(f"{folder}\\{NOTE}"):
                        needs[need] = partial(by_hand[what], host, folder, key)

        self._settled &= set(needs)
        for need in [need for need in self._reacting if need not in needs]:
            self._reacting.pop(need).cancel()
        for need, action in needs.items():
            if need not in self._reacting and need not in self._busy and need not in self._settled:
                self._reacting[need] = self._world.clock.after(self._seconds, partial(self._react, need, action))

    @property
    def _seconds(self) -> float:
        return float((self._settings or {}).get("reacts_after", 60))

    def _wants(self, what: str) -> bool:
        return bool((self._settings or {}).get(what, True))

    def _react(self, need: Need, action: Callable[[], None]) -> None:
        self._reacting.pop(need, None)
        self._busy.add(need)
        action()

    def _done(self, need: Need) -> None:
        self._busy.discard(need)
        if need not in self._answered:
            self._settled.add(need)
        self.look_soon()

    def _at_work(self, host: Host, image: str, need: Need, work: Callable[[], str]) -> None:
        """Run `work` on the host's console, as a program that ends with the host; `work` returns what went wrong."""
        # He has read the note by now, whatever becomes of it.
        report_file = self._report_file(host)
        process = at_console(self._logged_on(host), image, lambda: self._report(host, report_file, work()))
        process.on_end = lambda code: self._done(need)

    def _report(self, host: Host, file: str, failure: str) -> None:
        if failure and file and self._wants("says_what_failed"):
            host.files.write(file, f"{failure} \r\n".encode("ascii", "replace"))

    def _report_file(self, host: Host) -> str:
        """Return the file that a note on the server names for a failure, or an empty text."""
        files = (self._prompt(host, folder).report_file for _kind, folder, _key in self._asked(host))
        return next(filter(None, files), "")

    def _account(self, host: Host) -> str:
        """Return the domain's account for setups, or the local one of a server outside a domain."""
        known = f"{self._world.prefix}\\exsetup"
        return next((name for name in host.administrators if self._world.accounts[name.lower()].computer), known)

    def _logged_on(self, host: Host) -> Context:
        """Return the context for the operator's programs.

        At night the operator works remotely. Remote Desktop reaches the console session on Server 2003, which the run
        asks for, but not on Windows 2000 [V, KB 278845].
        """
        context = host.context(self._account(host), "interactive")
        session = (self._settings or {}).get("session") or ("remote" if host.os == "2000" else "console")
        context.terminal = 2 if session == "remote" and host.service_running("TermService") else 0
        return context

    # -- virtual servers

    def _upgrade_is_asked_for(self, group: Group) -> bool:
        """Return whether a note on the owner of the group asks for the upgrade."""
        server = group.virtual_server
        owner = group.cluster.nodes[group.owner].host
        if server is None or group.busy or not owner.up:
            return False
        return any(name.lower() == server.network_name.lower() for unused, name in self._notes(owner, "virtual_server"))

    def _upgrade(self, group: Group) -> None:
        owner = group.cluster.nodes[group.owner].host
        context = owner.context(self._account(owner), "interactive")

        def work() -> str:
            code, reason = upgrade_virtual_server(context, group.name)
            return f"{code & 0xFFFFFFFF:08x} {reason}" if code else ""

        self._at_work(owner, "CluAdmin.exe", ("upgrade", group.cluster.name, group.name), work)

    # -- setup by hand

    def _notes(self, host: Host, what: str) -> list[tuple[str, str]]:
        """Return the folders in which a note asks for this kind of setup, with the update's key."""
        return [(folder, key) for asked, folder, key in self._asked(host) if asked == what]

    def _asked(self, host: Host) -> list[tuple[str, str, str]]:
        """Return the requests of the notes on a host: the kind, the note's folder, and the update's key."""
        found = []
        for place in self._places(host):
            for entry in host.files.entries(place):
                note = entry.children.get(NOTE.lower())
                if entry.is_dir and note is not None and note.content:
                    first = note.content.decode("ascii", "replace").splitlines()[0]
                    words = [word.strip() for word in first.split(":", 1)]
                    if words[-1] and len(words) == 2:
                        found.append((words[0].lower(), f"{place}\\{entry.name}", words[1]))
        return found

    def _places(self, host: Host) -> list[str]:
        """Return the existing folders of runs."""
        return [place for place in (f"{host.system_root}\\{_INSIDE}", _BESIDE) if host.files.is_dir(place)]

    def _note(self, host: Host, folder: str) -> str:
        """Return the text of the note in a folder."""
        return host.files.read(f"{folder}\\{NOTE}", self._logged_on(host)).decode("latin-1")

    def _prompt(self, host: Host, folder: str) -> Prompt:
        return Prompt(folder, self._note(host, folder))

    def _setup(self, host: Host, folder: str, key: str) -> None:
        need = ("setup", host.name, folder)
        self._answered[need] = host.files.entry(f"{folder}\\{NOTE}")
        self._setup_calls += 1
        prompt = self._prompt(host, folder)
        visit = SetupVisit(
            host,
            key,
            prompt,
            self._habits_at(self._setup_calls),
            has_cd=self._wants("has_cd"),
            log_on=self._logged_on,
            stop_service=self._stop_service,
            report=partial(self._report, host, prompt.report_file),
        )

        def answer() -> None:
            visit.run()
            self._done(need)

        self._world.clock.spawn(answer, f"{host.name}: operator's visit")

    def _habits_at(self, call: int) -> list[str]:
        """Return his habits at a call for a Setup. The first call is number 1."""
        settings = self._settings or {}
        is_habitual = call in settings.get("habits_at_calls", [call])
        return list(settings.get("habits", [])) if is_habitual else []

    def _confirm(self, host: Host, folder: str, key: str) -> None:
        """Say how a Setup has ended. He has seen whether it has reached its last page."""
        need = ("confirm", host.name, folder)
        self._answered[need] = host.files.entry(f"{folder}\\{NOTE}")
        prompt = self._prompt(host, folder)
        if self._wants("answers_questions"):
            if host.more.half_patched or host.more.failed_step or host.name in self._with_file_in_use:
                self._report(host, prompt.report_file, "Setup has not reached its end")
            else:
                confirm_soon(host, prompt)
        self._done(need)

    def _upgrade_component(self, kind: str, host: Host, folder: str, run_setup: Callable[[], str]) -> None:
        """Run the Setup of a component, which returns what went wrong, and confirm its success."""
        prompt = self._prompt(host, folder)

        def work() -> str:
            failure = run_setup()
            if not failure and Habit.OVERLOOKS_THE_MARK not in self._habits_at(self._setup_calls):
                confirm_soon(host, prompt)
            return failure

        self._at_work(host, "cmd.exe", (kind, host.name, folder), work)

    def _connector(self, host: Host, folder: str, key: str) -> None:
        self._upgrade_component("connector", host, folder, partial(self._run_connector, host, folder, key))

    def _directory(self, host: Host, folder: str, key: str) -> None:
        """Run the command that a note gives for preparing the directory, as an operator with the necessary rights."""
        context = self._logged_on(host)
        (line,) = self._prompt(host, folder).values("command")
        program, *arguments = shlex.split(line, posix=False)

        def work() -> str:
            return failure_of(run_installer(context, program.strip('"'), arguments))

        self._answered["directory", host.name, folder] = host.files.entry(f"{folder}\\{NOTE}")
        self._at_work(host, "cmd.exe", ("directory", host.name, folder), work)

    def _addon(self, host: Host, folder: str, key: str) -> None:
        """Run the setup of a component of Exchange 5.5, which the note names."""
        context = self._logged_on(host)
        named = self._prompt(host, folder).values("program")

        def work() -> str:
            return failure_of(max(run_installer(context, program, []) for program in named)) if named else ""

        self._upgrade_component("addon", host, folder, work)

    def _stop_service(self, host: Host, name: str) -> None:
        """Stop a service with all that depends on it, and wait for that."""
        if host.service_running(name):
            host.stop_service(name, dependents=True, cause="operator")
        self._world.clock.wait_until(lambda: host.services[name].state == "stopped", _STOP_SECONDS)

    def _run_connector(self, host: Host, folder: str, key: str) -> str:
        """Run the connector's own setup, from the folder that the note names or from an extracted package."""
        context = self._logged_on(host)
        named = self._prompt(host, folder).values("folder")
        programs = [f"{place}\\setup.exe" for place in named if host.files.exists(f"{place}\\setup.exe", context)]
        elsewhere = (operator_packages.find_below(context, place, key, "connector") for place in self._places(host))
        found = programs[0] if programs else next(filter(None, elsewhere), None)
        if found is None:
            archive = self._archive(host, folder, key)
            run_installer(context, archive, [f"/x:{folder}\\unpacked", "/q"])
            found = operator_packages.find_below(context, folder, key, "connector")
        return failure_of(run_installer(context, found, [])) if found is not None else ""

    def _archive(self, host: Host, folder: str, key: str) -> str:
        """Return the package's file below a folder; if it is missing, copy it from his CD."""
        return operator_packages.from_cd(self._logged_on(host), folder, key)
