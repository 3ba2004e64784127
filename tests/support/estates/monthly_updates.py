# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Helpers for the tests of Windows updates and of a site's own patch tool."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

MONTH = ["KB890830", "KB9900101", "KB9900102"]


class Seen:
    """The restarts in a lab, and the calls of Windows Update: host, state, downloads, who was in maintenance mode."""

    def __init__(self, lab: Bench) -> None:
        self.lab = lab
        self.restarts: list[str] = []
        self.calls: list[tuple[str, str, list[str], list[str]]] = []
        lab.world.observers.append(self._take)

    def _take(self, kind: str, facts: dict[str, Any]) -> None:
        world = self.lab.world
        if kind == "shutdown":
            self.restarts.append(facts["host"].name)
        elif kind == "windows_update":
            out = [name for name, host in world.hosts.items() if world.referee.today.final(host).get("components")]
            self.calls.append((facts["host"].name, facts["state"], facts["downloaded"], out))

    def installed(self, host: str) -> list[str]:
        client = self.lab.world.hosts[host].more.update_client
        assert client is not None
        return sorted(client.installed)

    def violations(self) -> list[dict[str, Any]]:
        self.lab.settle()
        return list(self.lab.world.referee.report()["violations"])


def kill_when(moment: Callable[[], object]) -> Callable[[Callable[[], None]], None]:
    return lambda kill: kill() if moment() else None


def site_tool(folder: Path, tasks: list[dict[str, Any]], check: list[dict[str, Any]] | None = None) -> dict[str, Any]:
    """Return the settings for an update that is a task file."""
    entry = {"title": "The site's tool", "tasks": "patch.yml", **({"check": "check.yml"} if check else {})}
    for name, content in (("site.yml", {"site-tool": entry}), ("patch.yml", tasks), ("check.yml", check or [])):
        (folder / name).write_text(yaml.safe_dump(content), encoding="utf-8")
    return {"mailops_exchange_update": "site-tool", "mailops_exchange_catalogue": [str(folder / "site.yml")]}
