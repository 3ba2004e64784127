# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The stand-in for ansible.windows.win_updates and for a site's own patch tool, because the lab runs no PowerShell.

Arguments, filters, results and the refusal while a restart is pending follow the module's documentation and source [V,
ansible.windows 3.6.1]. An update is offered until its restart [V, its recording install_reboot_req_no_reboot]. A
cumulative one replaces its predecessor among the hotfixes [I, wazuh/wazuh#14134]. Windows installs on after a lost
connection [V, ansible.windows#531].
"""

import re
import uuid
from collections import Counter
from collections.abc import Collection, Mapping
from typing import Any

from ..tables import table
from .windows_updates import RESTART
lazy from ..windows.host import Host

Offer = dict[str, Any]
Result = dict[str, Any]
AUTOMATIC_UPDATES = (r"HKLM\SOFTWARE\Policies\Microsoft\Windows\WindowsUpdate\AU", "AUOptions", "REG_DWORD", 4)
"""The policy "Auto download and schedule the install" [R]."""
UPDATE_SOURCES: dict[str, tuple[str, str, str, str | int]] = {
    "microsoft_update": (
        r"HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion\WindowsUpdate\Services",
        "DefaultService",
        "REG_SZ",
        "7971f918-a847-4430-9279-4a52d1efe18d",
    ),
    "wsus": (AUTOMATIC_UPDATES[0], "UseWUServer", "REG_DWORD", 1),
}
"""The registry value that shows each source [V, public scripts; the second: R]. Windows Update alone has none."""
REVISION = (r"HKLM\SOFTWARE\Microsoft\Windows NT\CurrentVersion", "UBR", "REG_DWORD")
"""The registry value with the last number of Windows' build."""
KEY = "windows-updates"
"""Its name among the things that a host is installing."""
_MARK = "windows_update"
_FAILED = 0x80070643
_BUSY = 0x80240016
_NO_ANSWER = 0x8024401C
"""ERROR_INSTALL_FAILURE, WU_E_INSTALL_NOT_ALLOWED and WU_E_PT_HTTP_STATUS_REQUEST_TIMEOUT."""
_DAY = 86400.0
_USUAL = {"state": "installed", "category_names": ["CriticalUpdates", "SecurityUpdates", "UpdateRollups"]}
_LOST = {"unreachable": True, "msg": "psrp connection failure: the connection has timed out"}
_NOTHING = {"changed": False, "updates": {}, "filtered_updates": {}}
_NOTHING |= dict.fromkeys(("found_update_count", "installed_update_count", "failed_update_count"), 0)


class UpdateClient:
    """Windows Update on one host."""

    def __init__(self, host: Host, offers: list[Offer], mark_stays: str | None = None) -> None:
        self._host = host
        self._offers = offers
        self._mark_stays = mark_stays
        self._failures: Counter[str] = Counter()
        self._passes: Counter[str] = Counter()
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
        found = [each for each in self._offers if each["kb"] not in there and each["after"] in there]
        return [offer for each in found if (offer := self._for_exchange(each) if "build" in each else each)]

    def _for_exchange(self, offer: Offer) -> Offer | None:
        """Return an update of Exchange if the server lacks it. ``latest`` is the lab's newest, under its KB number."""
        installed = self._host.exchange_build
        packages = self._host.world.packages.security_updates() if offer["build"] == "latest" else [offer]
        lacking = [each for each in packages if installed and _is_for(each["build"], installed)]
        if not lacking:
            return None
        newest = max(lacking, key=lambda each: int(each["build"].rpartition(".")[2]))
        # If no source names its article, the offer keeps the lab's invented number.
        kb = newest["hotfix"] if newest.get("hotfix", "").startswith("KB") else offer["kb"]
        return {**offer, "kb": kb, "title": offer["title"].replace(offer["kb"], kb)}

    def offer(self, kb: str, **more: Any) -> None:
        """Offer a further update from now on. ``more``: its keys, as in an estate."""
        self._offers.append({**table("windows_updates")["usual"], "kb": kb, "title": kb, **more})

    def replaced_by(self, articles: Collection[str]) -> set[str]:
        """Return the hotfixes that Windows no longer lists once these updates have taken effect."""
        return {each["replaces"] for each in self._offers if each["kb"] in articles and each["replaces"]}

    def waiting_hotfixes(self) -> list[str]:
        """Return the updates that Windows lists although they wait for its next start."""
        return [each["kb"] for each in self._waiting if each["listed"]]

    def restarted(self) -> None:
        """Let the updates take effect that have waited for the start of Windows."""
        waiting = self._waiting
        self._waiting = []
        for each in waiting:
            self._take_effect(each)
        if self._mark_stays:
            self._host.pending_restart = True
            self._host.more.restart_mark = self._mark_stays

    def call(self, arguments: Mapping[str, Any]) -> Result:
        """Search, download or install, and return the result. ``timeout`` among the arguments is the task's limit."""
        given = {**_USUAL, **arguments}
        host = self._host
        clock = self._host.world.clock
        faults = host.world.faults
        limit = float(given.get("timeout") or _DAY)
        boot = host.boot_time
        fault = faults.take("windows_update", host=host.name, target=given["state"])
        if not host.up:
            return {**_NOTHING, **_LOST}
        if fault and fault.do == "fail":
            return {**self._error("Searching for updates", _code(fault.settings.get("code", _NO_ANSWER))), **_NOTHING}

        ended: list[Result] = []
        hangs, drops = (bool(fault and fault.do == do) for do in ("hang", "drop"))
        work = None if hangs else clock.spawn(lambda: ended.append(self._session(given)), "Windows Update")
        clock.wait_until(lambda: bool(ended) or not host.up or (drops and bool(host.installing)), limit)
        if work and not ended and not (host.up and host.installing):
            work.kill("the call has ended")

        if drops or not host.up or host.boot_time != boot:
            return {**_NOTHING, **_LOST}
        if not ended:
            return {
                "failed": True,
                "msg": f"Task failed: Timed out after {limit:.0f} second(s).",
                "timedout": {"period": limit},
            }

        return ended[0]

    def _session(self, given: Mapping[str, Any]) -> Result:
        """Do the work of one call on the host."""
        world = self._host.world
        minutes = table("windows_updates")
        world.clock.sleep(minutes["search_minutes"] * 60)
        reasons = [(each, _filtered(each, given)) for each in self.offered()]
        chosen = [each for each, why in reasons if not why]
        rows = {each["kb"]: _row(each) for each in chosen}
        result: Result = {"changed": False, "rebooted": False}
        fetched: set[str] = set()

        if chosen and given["state"] != "searched" and self.reboot_required:
            result |= {"failed": True, "msg": "A reboot is required before more updates can be installed"}
        elif chosen and given["state"] == "installed" and self._host.installing:
            result |= self._error("Installing updates", _BUSY)
        elif chosen and given["state"] != "searched":
            fetched = set(rows) - self._downloaded
            world.clock.sleep(minutes["download_minutes"] * 60 * bool(fetched))
            self._downloaded |= fetched
            done = self._install(chosen) if given["state"] == "installed" else {}
            rows = {kb: {**row, "downloaded": kb in fetched, **done.get(kb, {})} for kb, row in rows.items()}
            result["changed"] = bool(fetched or done)
            if any("failure_msg" in row for row in rows.values()):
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

    def _error(self, action: str, code: int) -> Result:
        msg = f"{action}: Exception from HRESULT: 0x{code:08X}"
        return {"failed": True, "msg": msg, "rebooted": False, "reboot_required": self.reboot_required}

    def run_tool(self, key: str) -> bool:
        """Run a site's own tool, which asks for a restart. Return whether it has succeeded."""
        well = self._work(key, restart=True)
        self.installed |= {key} if well else set()
        return well

    def _install(self, chosen: list[Offer]) -> dict[str, Result]:
        """Install updates, and return the result of each."""
        host = self._host
        good = [each for each in chosen if self._failures[each["kb"]] >= each.get("fails", 0)]
        # It often stays until the next restart [V, rgl/packer-plugin-windows-update#22, #91 and #147].
        host.spawn("TiWorker.exe", "NT AUTHORITY\\SYSTEM")
        if not self._work(KEY, restart=any(each["restart"] for each in good)):
            good = []
        self._failures.update(each["kb"] for each in chosen if each not in good)
        for each in good:
            if each["restart"]:
                self._waiting.append(each)
            else:
                self._take_effect(each)
        why = f"Fatal error during installation (ERROR_INSTALL_FAILURE 0x{_FAILED:08X})"
        failure = {"failure_hresult_code": _FAILED, "failure_msg": why}
        return {each["kb"]: {"installed": True} if each in good else failure for each in chosen}

    def _work(self, key: str, *, restart: bool) -> bool:
        """Take the time of an installation, with its faults. Return whether it has succeeded."""
        host = self._host
        world = self._host.world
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
                host.pending_restart = True
                host.more.restart_mark = _MARK
            return code in (0, RESTART)
        finally:
            host.installing.remove(key)
            well = code in (0, RESTART)
            world.emit("installer_ended", host=host, package=package, exit_code=code, success=well, in_use=False)
            world.changed()

    def _take_effect(self, offer: Offer) -> None:
        self._passes[offer["kb"]] += 1
        if offer["rolls_back"] or self._passes[offer["kb"]] < offer.get("passes", 1):
            return
        self.installed.add(offer["kb"])
        if "revision" in offer:
            self._host.registry.set(*REVISION, offer["revision"])
        kept = [each for each in self._host.hotfixes if each != offer["replaces"]]
        self._host.hotfixes = [*kept, *([offer["kb"]] if offer["listed"] else [])]
        self._host.hotfix_times[offer["kb"]] = self._host.world.clock.now()


def _filtered(offer: Offer, given: Mapping[str, Any]) -> list[str]:
    """Return why the arguments leave an update out. The module looks for its patterns in title and number together."""
    accepted, rejected = (
        any(re.search(each, offer["title"] + offer["kb"], re.IGNORECASE) for each in given.get(name) or ())
        for name in ("accept_list", "reject_list")
    )
    categories = {each.replace(" ", "").casefold() for each in given["category_names"]}
    own = {each.replace(" ", "").casefold() for each in _categories(offer)}
    reasons = {
        "accept_list": bool(given.get("accept_list")) and not accepted,
        "reject_list": rejected,
        "hidden": offer.get("hidden"),
        "category_names": bool(categories) and not categories & {"*", *own},
    }
    return [name for name, holds in reasons.items() if holds]


def _is_for(build: str, installed: str) -> bool:
    """Return whether an update of Exchange to this build is for the cumulative update of a server that lacks it."""
    new, old = ([int(part) for part in each.split(".")] for each in (build, installed))
    return new[:3] == old[:3] and new > old


def _categories(offer: Offer) -> list[str]:
    data = table("windows_updates")
    return [*(data["any_category"] if offer["category"] == "*" else [offer["category"]]), data["product"]]


def _code(given: int | str) -> int:
    return int(given, 16) if isinstance(given, str) else given & 0xFFFFFFFF


def _id(offer: Offer) -> str:
    return str(uuid.uuid5(uuid.NAMESPACE_OID, offer["kb"]))


def _row(offer: Offer) -> dict[str, Any]:
    found = {"id": _id(offer), "title": offer["title"], "kb": [offer["kb"].removeprefix("KB")]}
    return {**found, "categories": _categories(offer), "downloaded": False, "installed": False}
