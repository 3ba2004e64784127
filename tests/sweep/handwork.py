# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the operator does between two runs: all that the last lines ask of a person, and nothing else.

The operator recognises commands, paths and the names of services in the text. All else comes from the record's keys,
so that new wording changes no night.
"""

import re
from collections.abc import Callable

from ansible_collections.mailops.exchange.lab.exchange import installations, operator_packages
from ansible_collections.mailops.exchange.lab.exchange.exchange55 import group_of
from ansible_collections.mailops.exchange.lab.exchange.exchange2000 import has_update
from ansible_collections.mailops.exchange.lab.exchange.installer import SUCCESS
from ansible_collections.mailops.exchange.lab.exchange.security_updates import SecurityUpdate
from ansible_collections.mailops.exchange.lab.powershell.active_manager import carry_out
from ansible_collections.mailops.exchange.lab.windows.context import Context
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.tests.support.faults import administrator
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import Screen
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession
from ansible_collections.mailops.exchange.tests.sweep.mishaps import start_service
from ansible_collections.mailops.exchange.tests.sweep.topologies import Installer, installer_of

_CLUSTER_COMMAND = re.compile(
    r'cluster (?:group|res|node) (?:"[^"]+"|\w+) /(?:online|offline|on|off|resume|(?:move\w*|addowner):"?\w+"?)'
)
_SERVICE_COMMAND = re.compile(r'(?:net start|Start-Service) "?(\w+)')
_MARK_OF_FAILED_SETUP = re.compile(r"[A-Z]:\\\S+-failed\.txt")
_SWITCHOVER = re.compile(r"Move-ActiveMailboxDatabase (?:-Identity )?'?(\w+)'? -ActivateOnServer (\w+)")
_MOUNT = re.compile(r"Mount-Database (?:-Identity )?'?(\w+)")
_SECURITY_UPDATE = "exchangese-rtm-kb5128895"
_CLUSTER_SERVICE = "ClusSvc"
_LONGEST_SETUP = 7200


class Handwork:
    """The operator at the servers. ``tell`` gets each act."""

    def __init__(self, lab: Bench, tell: Callable[[str], None]) -> None:
        self._lab = lab
        self._world = lab.world
        self._tell = tell
        self._problems: list[dict[str, str]] = []
        """Those of all runs so far."""

    def end_hanging_installers(self) -> None:
        """End the installers that still run after the operator's wait, as the manual says for one that hangs."""
        hanging = [host for host in self._world.hosts.values() if host.installing]
        for host in hanging:
            self._tell(f"the operator ends the installer on {host.name}")
            with self._world.clock.lock:
                self._world.mishaps.end_installer(host)
        if hanging:
            self._lab.settle()

    def follow(self, screen: Screen) -> None:
        """Do what the end of a run asks for."""
        record = screen.run.record
        self._problems += record["problems"]
        text = " ".join(f"{screen.last_lines} {screen.heading}".split())
        for command in dict.fromkeys(_CLUSTER_COMMAND.findall(text)):
            self._type_on_cluster(command)
        for database, server in dict.fromkeys(_SWITCHOVER.findall(text)):
            self._switch_over(database, server)
        for database in dict.fromkeys(_MOUNT.findall(text)):
            self._mount(database)

        for name, host in self._world.hosts.items():
            if _needs_setup(screen, name) and (owner := _outdated_owner_of_55(host)):
                self._run_setup(owner)
            problems = [f"{each['what']} {each['remedy']}" for each in record["problems"] if each["host"] == name]
            if _needs_setup(screen, name) and self._run_setup(host):
                self._delete_files_of_setup(host)
            if _has_failed_check(screen, "pending_restart", name):
                self._restart(host)
            services = re.findall(r"\w+", " ".join(problems))
            if re.search(rf"(?i)\b{name}\b", text):
                services += _SERVICE_COMMAND.findall(text)
            for service in dict.fromkeys(services):
                self._start(host, service)

    def _type_on_cluster(self, command: str) -> None:
        # The advice offers to do without a resource only in case it does not start.
        if "/off" in command and not self._world.referee.witness.without_mail():
            return
        nodes = (node for cluster in self._world.clusters.values() for node in cluster.nodes.values())
        if member := next((node for node in nodes if node.member), None):
            self._tell(f"the operator types {command}")
            LabSession(self._world, member.host.name).run(command, changes=True)
            self._lab.settle()

    def _switch_over(self, name: str, server: str) -> None:
        self._tell(f"the operator activates {name} on {server}")
        with self._world.clock.lock:
            organization = administrator.organization(self._lab)
            organization.refresh()
            (dag,) = organization.dags.values()
            (database,) = (each for each in organization.databases if each.name == name)
            if database.server != server.upper():
                carry_out(self._world, dag.moving(database, server.upper(), cause="operator"))
        self._lab.settle()

    def _mount(self, name: str) -> None:
        self._tell(f"the operator mounts {name}")
        with self._world.clock.lock:
            organization = administrator.organization(self._lab)
            organization.refresh()
            for database in organization.databases:
                is_back = database.name == name and not database.mounted and organization.mount(database)
                if is_back and (dag := organization.dags.get(database.group)):
                    dag.tell("database_back", database, "operator")
            self._world.changed()

    def _start(self, host: Host, service: str) -> None:
        if service not in host.services or host.service_running(service) or host.installing:
            return
        # The services of a virtual server are started by its cluster.
        if host.cluster and any(resource.service == service for resource in host.cluster.resources.values()):
            return
        self._tell(f"the operator starts {service} on {host.name}")
        with self._world.clock.lock:
            start_service(host, service)
        self._lab.settle()

    def _delete_files_of_setup(self, host: Host) -> None:
        """Delete what any run has said to delete after a manual Setup."""
        problems = " ".join(each["remedy"] for each in self._problems if each["host"] == host.name)
        folder = rf"{host.system_root}\mailops\{self._world.estate['update']}"
        if re.search(rf"(?i){re.escape(folder)}(?![\\\w])", problems):
            self._tell(f"the operator deletes {folder} on {host.name}")
            LabSession(self._world, host.name).run(f"rmdir /s /q {folder}", changes=True)
        for mark in dict.fromkeys(_MARK_OF_FAILED_SETUP.findall(problems)):
            self._tell(f"the operator deletes {mark} on {host.name}")
            LabSession(self._world, host.name).run(f"del {mark}", changes=True)

    def _run_setup(self, host: Host) -> bool:
        """Run Setup on a server that is up, and return whether it has succeeded."""
        if not host.up:
            return False
        self._tell(f"the operator runs Setup on {host.name}")
        context = host.context(f"{self._world.prefix}\\exsetup", "interactive")
        install = self._install_security_update if host.exchange_build else self._install_up_to_2003
        exit_codes: list[int] = []
        program = self._world.clock.spawn(lambda: exit_codes.append(install(context)))
        self._world.clock.wait_until(lambda: program.done, _LONGEST_SETUP)
        self.end_hanging_installers()
        self._lab.settle()

        if host.pending_restart and not host.exchange_build:
            self._restart(host)
        return any(code in SUCCESS for code in exit_codes)

    def _restart(self, host: Host) -> None:
        self._tell(f"the operator restarts {host.name}")
        with self._world.clock.lock:
            host.shutdown(restart=True, cause="operator")
        self._lab.settle()

    def _install_security_update(self, context: Context) -> int:
        package = self._world.packages.package(_SECURITY_UPDATE)
        return SecurityUpdate(context, "update.exe", package, ["/passive"], ["/passive"]).run()

    def _install_up_to_2003(self, context: Context) -> int:
        host = context.host
        clock = self._world.clock
        if host.clustered and host.product != "5.5" and host.service_running(_CLUSTER_SERVICE):
            host.stop_service(_CLUSTER_SERVICE, cause="command")
            clock.wait_until(lambda: host.services[_CLUSTER_SERVICE].state == "stopped", _LONGEST_SETUP)

        key = self._world.estate["update"]
        folder = rf"C:\Own\{key}"
        program = operator_packages.unpacked(context, operator_packages.from_cd(context, folder, key), folder)
        exit_code = installations.run(context, program, operator_packages.answers(context, program))
        clock.wait_until(lambda: not host.installing, _LONGEST_SETUP)
        if host.clustered:
            start_service(host, _CLUSTER_SERVICE)
        return exit_code


def _outdated_owner_of_55(host: Host) -> Host | None:
    """Return the other node if the manual wants its service pack first, because it owns the group of Exchange 5.5."""
    group = group_of(host.cluster)
    if group is None or installer_of(host) is not Installer.SERVICE_PACK:
        return None
    owner = group.cluster.nodes[group.owner].host
    is_outdated = not has_update(owner, host.world.packages.package(host.world.estate["update"]))
    return owner if owner is not host and is_outdated else None


def _needs_setup(screen: Screen, host: str) -> bool:
    """Return whether the record says that only a person can complete the installation on a server."""
    is_half_installed = screen.run.record["server_states"].get(host) == "half_installed"
    return is_half_installed or _has_failed_check(screen, "version_path", host)


def _has_failed_check(screen: Screen, check: str, host: str) -> bool:
    results = [(gate["id"], gate["host"], gate["result"]) for gate in screen.run.record["gates"]]
    return (check, host, "failed") in results
