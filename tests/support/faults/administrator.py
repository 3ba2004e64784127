# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manual work of an administrator on the lab's servers between two runs."""

import json
import shlex
from collections.abc import Callable
from contextlib import nullcontext
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.manual_commands import end_maintenance_commands
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended

PLACE = r"C:\Windows\mailops"
STATE_FILE = rf"{PLACE}\roll\server.json"
MONTH = 35 * 86400.0


def organization(lab: Bench) -> Any:
    """Return the only organisation."""
    (found,) = lab.lab.organizations.values()
    return found


def server(lab: Bench, name: str) -> Any:
    """Return a server as Exchange knows it."""
    return organization(lab).find(name.upper())


def wait(lab: Bench, seconds: float) -> None:
    """Let time pass."""
    with lab.world.clock.lock:
        lab.world.clock.sleep(seconds)


def after(lab: Bench, event: str, seconds: float, do: Callable[[], object] | None = None) -> None:
    """Do something so long after the first such event. By default, kill the run."""
    seen = []

    def observe(kind: str, unused: Any) -> None:
        if kind == event and not seen:
            seen.append(kind)
            lab.world.clock.after(seconds, do or (lambda: kill(lab)))

    lab.world.observers.append(observe)


def kill(lab: Bench) -> None:
    """Kill the run, if there is one."""
    if lab.world.kill_controller:
        lab.world.kill_controller("run")


def disable(lab: Bench, name: str, service: str) -> None:
    """Disable and stop a service."""
    with lab.world.clock.lock:
        lab.world.hosts[name].service_manager.configure(service, "disabled")
        lab.world.hosts[name].service_manager.set_at_once(service, "stopped", "boot")


def put_back(lab: Bench, name: str) -> None:
    """Wait for an installer, restart after it, and type the commands that a run prints. The state file stays."""
    lab.settle()
    host = lab.world.hosts[name]
    if host.pending_restart:
        with lab.world.clock.lock:
            host.shutdown(cause="boot")
        lab.settle()
    saved = json.loads(host.files.read(STATE_FILE)) if host.files.exists(STATE_FILE) else {}
    if host.role == "edge":
        type_commands(lab, name, ["Start-Service MSExchangeTransport"])
    elif "maintenance" in saved:
        stopped = saved.get("other_services")
        type_commands(lab, name, end_maintenance_commands(name.upper(), saved["maintenance"], services=stopped))
    elif policy := saved.get("group", {}).get("policy"):
        type_commands(lab, name, [f"Set-MailboxServer {name.upper()} -DatabaseCopyAutoActivationPolicy {policy}"])


def type_commands(lab: Bench, name: str, lines: list[str]) -> None:
    """Carry out commands on a server. Raises AssertionError for an unknown one."""
    host = lab.world.hosts[name]
    with lab.world.clock.lock:
        for line in lines:
            match shlex.split(line):
                case ["Set-ServerComponentState", at, "-Component", component, "-Requester", who, "-State", state]:
                    server(lab, at).ask(component, who, state)
                case ["Set-MailboxServer", at, "-DatabaseCopyAutoActivationPolicy", policy]:
                    server(lab, at).activation_policy = policy
                case ["Set-MailboxServer", at, "-DatabaseCopyActivationDisabledAndMoveNow", "$false"]:
                    server(lab, at).move_now = False
                case ["Resume-ClusterNode", at]:
                    if host in (cluster := lab.world.failover[server(lab, at).group]).paused:
                        cluster.resume(host)
                case ["sc.exe", "config", service, "start=", word]:
                    host.service_manager.configure(service, "manual" if word == "demand" else "auto")
                case ["Start-Service", service]:
                    host.service_manager.set_at_once(service, "running", "boot")
                case ["Restart-Service", service]:
                    for state in ("stopped", "running"):
                        host.service_manager.set_at_once(service, state, "boot")
                case _:
                    raise AssertionError(f"unknown command: {line}")


def unavailable(lab: Bench) -> list[str]:
    """Return what the witness misses on the servers that are up, their other stopped services, and offline groups."""
    world, found = lab.world, []
    final = world.referee.report()["final"]
    for name in (name for name, host in world.hosts.items() if host.up):
        lacking = [lack.name for lack in world.referee.witness.lacks(name)]
        found += [f"{name}: {each}" for each in dict.fromkeys([*final[name]["services_down"], *lacking])]
    groups = (group for cluster in world.clusters.values() for group in cluster.groups.values())
    return found + [group.name for group in groups if group.state != "online"]


def left_behind(lab: Bench) -> list[str]:
    """Return the scheduled tasks, jobs and state files of runs on all servers."""
    found = []
    for name, host in lab.world.hosts.items():
        found += [f"{name}: {task.name}" for task in host.tasks.values() if "mailops" in task.name]
        for folder in host.files.listdir(PLACE) if host.files.exists(PLACE) else ():
            files = host.files.listdir(rf"{PLACE}\{folder}") if host.files.is_dir(rf"{PLACE}\{folder}") else []
            found += [
                f"{name}: {folder}/{file}"
                for file in files
                if folder in ("roll", "cmdlets") or file in ("run.cmd", "go.txt", "started.txt", "exit.txt")
            ]
    return found


def maintain(lab: Bench, host: str, state: str, **more: Any) -> Ended:
    with lab.world.referee.allow_one_restart(host) if state == "restarted" else nullcontext():
        return lab.run("maintenance", limit=[host], extra={"maintenance": state, **more})
