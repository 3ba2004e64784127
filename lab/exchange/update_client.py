# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The stand-in for ansible.windows.win_updates and for a site's own patch tool, because the lab runs no PowerShell.

Arguments, filters, results and the refusal while a restart is pending follow the module's documentation and source [V,
ansible.windows 3.6.1]. That an update is offered until its restart: [R]. A cumulative one replaces its predecessor
among the hotfixes [I, wazuh/wazuh#14134].
"""

from __future__ import annotations

import re
import uuid
from collections.abc import Collection, Mapping
from typing import TYPE_CHECKING, Any

from ..tables import table
from .windows_updates import RESTART

if TYPE_CHECKING:
    from ..windows.host import Host

Offer = dict[str, Any]
_MARK = "windows_update"
_FAILED = 0x80070643
"""ERROR_INSTALL_FAILURE as an HRESULT."""
_DAY = 86400.0
_USUAL = {"state": "installed", "category_names": ["CriticalUpdates", "SecurityUpdates", "UpdateRollups"]}


class UpdateClient:
    """Windows Update on one host."""

    def __init__(self, host: Host, offers: list[Offer]) -> None:
        self._host, self._offers = host, offers
        self._downloaded: set[str] = set()
        self._waiting: list[Offer] = []
        #: Articles that have taken effect, and the keys of a site's tools that have run.
        self.installed: set[str] = {each["kb"] for each in offers if each["kb"] in host.hotfixes}

    @property
    def reboot_required(self) -> bool:
        """True if Windows Update waits for a restart."""
        return self._host.pending_restart and self._host.more.restart_mark == _MARK

    def offered(self) -> list[Offer]:
        """Return the updates that a search finds."""
        there = {None, *self.installed}
        return [each for each in self._offers if each["kb"] not in there and each["after"] in there]

    def replaced_by(self, articles: Collection[str]) -> set[str]:
        """Return the hotfixes that Windows no longer lists once these updates have taken effect."""
        return {each["replaces"] for each in self._offers if each["kb"] in articles and each["replaces"]}

    def restarted(self) -> None:
        """Let the updates take effect that have waited for the start of Windows."""
        waiting, self._waiting = self._waiting, []
        for each in waiting:
            self._take_effect(each)

    def call(self, arguments: Mapping[str, Any]) -> dict[str, Any]:
        """Search, download or install, and return the result of the module."""
        given = {**_USUAL, **arguments}
        world, minutes = self._host.world, table("windows_updates")
        world.clock.wait_until(lambda: not self._host.installing, _DAY)
        world.clock.sleep(minutes["search_minutes"] * 60)
        reasons = [(each, _filtered(each, given)) for each in self.offered()]
        chosen = [each for each, why in reasons if not why]
        rows = {each["kb"]: _row(each) for each in chosen}
        result: dict[str, Any] = {"changed": False, "rebooted": False}
        fetched: set[str] = set()
        if chosen and given["state"] != "searched" and self.reboot_required:
            result |= {"failed": True, "msg": "A reboot is required before more updates can be installed"}
        elif chosen and given["state"] != "searched":
            fetched = set(rows) - self._downloaded
            world.clock.sleep(minutes["download_minutes"] * 60 * bool(fetched))
            self._downloaded |= fetched
            done = {"downloaded": True}
            if given["state"] == "installed":
                done |= self._install(chosen)
            rows = {kb: {**row, **done} for kb, row in rows.items()}
            result["changed"] = True
            if "failure_msg" in done:
                result |= {"failed": True, "msg": "Failed to install all updates - see updates for more information"}
        world.emit("windows_update", host=self._host, state=given["state"], downloaded=sorted(fetched))
        return result | {
            "reboot_required": self.reboot_required,
            "updates": {row["id"]: row for row in rows.values()},
            "filtered_updates": {_id(each): {**_row(each), "filtered_reasons": why} for each, why in reasons if why},
            "found_update_count": len(rows),
            "installed_update_count": sum(row["installed"] for row in rows.values()),
            "failed_update_count": sum("failure_msg" in row for row in rows.values()),
        }

    def run_tool(self, key: str) -> bool:
        """Run a site's own tool, which asks for a restart. Return whether it has succeeded."""
        well = self._work(key, restart=True)
        self.installed |= {key} if well else set()
        return well

    def _install(self, chosen: list[Offer]) -> dict[str, Any]:
        if not self._work("windows-updates", restart=any(each["restart"] for each in chosen)):
            why = f"Fatal error during installation (ERROR_INSTALL_FAILURE {_FAILED:#010X})"
            return {"failure_hresult_code": _FAILED, "failure_msg": why}
        for each in chosen:
            if each["restart"]:
                self._waiting.append(each)
            else:
                self._take_effect(each)
        return {"installed": True}

    def _work(self, key: str, *, restart: bool) -> bool:
        """Take the time of an installation, with its faults. Return whether it has succeeded."""
        host, world = self._host, self._host.world
        package = {"key": key, "kind": "tasks", "product": "windows"}
        host.installing.append(key)
        world.emit("installer_started", host=host, package=package, logon="batch")
        code: int | None = None
        try:
            fault = world.faults.take("install", host=host.name)
            world.clock.sleep(_DAY if fault and fault.do == "hang" else float(host.setup["minutes"]) * 60)
            if fault and fault.do == "crash":
                host.crash()
                world.clock.sleep(0)
            elif fault:
                code = 1603
            elif host.up:
                code = RESTART if restart else 0
            if code == RESTART:
                host.pending_restart, host.more.restart_mark = True, _MARK
            return code in (0, RESTART)
        finally:
            host.installing.remove(key)
            well = code in (0, RESTART)
            world.emit("installer_ended", host=host, package=package, exit_code=code, success=well, in_use=False)
            world.changed()

    def _take_effect(self, offer: Offer) -> None:
        if offer["rolls_back"]:
            return
        self.installed.add(offer["kb"])
        kept = [each for each in self._host.hotfixes if each != offer["replaces"]]
        self._host.hotfixes = [*kept, *([offer["kb"]] if offer["listed"] else [])]


def _filtered(offer: Offer, given: Mapping[str, Any]) -> list[str]:
    """Return why the arguments leave an update out. The module looks for its patterns in title and number together."""
    accepted, rejected = (
        any(re.search(each, offer["title"] + offer["kb"], re.IGNORECASE) for each in given.get(name) or ())
        for name in ("accept_list", "reject_list")
    )
    categories = {each.replace(" ", "").casefold() for each in given["category_names"]}
    own = offer["category"].replace(" ", "").casefold()
    reasons = {
        "accept_list": bool(given.get("accept_list")) and not accepted,
        "reject_list": rejected,
        "category_names": bool(categories) and own != "*" and not categories & {"*", own},
    }
    return [name for name, holds in reasons.items() if holds]


def _id(offer: Offer) -> str:
    return str(uuid.uuid5(uuid.NAMESPACE_OID, offer["kb"]))


def _row(offer: Offer) -> dict[str, Any]:
    found = {"id": _id(offer), "title": offer["title"], "kb": [offer["kb"].removeprefix("KB")]}
    return {**found, "categories": [offer["category"]], "downloaded": False, "installed": False}
