# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The level of each host (product, build, hotfixes) before and after a run, and the KB articles that it has got."""

from collections.abc import Mapping
from typing import Any, Final

from ...formats.host import Exchange
from ...formats.states import LEVEL_STEPS
from ..data_format import RecordedHost, RecordedStep, ServerLevel
from ..scrub import scrub

HOST_KEYS: Final = ("product", "version", "version_shown", "service_pack", "build", "hotfixes", "role")


class HostLevels:
    """Collects the key ``hosts`` of a record."""

    def __init__(self) -> None:
        self._hosts: dict[str, RecordedHost] = {}

    @property
    def names(self) -> list[str]:
        """The hosts that have been read, in alphabetical order."""
        return sorted(self._hosts)

    def add_reading(self, host: str, exchange: Exchange) -> None:
        """Add the level of a host. The first one is that before the run, the last one that after it."""
        level = scrub({key: exchange.get(key) for key in HOST_KEYS})
        entry = self._hosts.setdefault(host, {"before": level, "after": level})
        entry["after"] = level

    def add_level_after(self, step: RecordedStep) -> None:
        """Add the level that a step has left on its host. It counts until the host is read again."""
        entry = self._hosts.get(step["host"])
        if entry is None or step["step"] not in LEVEL_STEPS or step["status"] != "ok":
            return
        after = step.get("after") or {}
        level: ServerLevel = {}
        for key in HOST_KEYS:
            if key in after:
                level[key] = after[key]
        if level:
            entry["after"] = _with_changes(entry["after"], level)

    def add_articles(self, host: str, result: Mapping[str, Any]) -> None:
        """Add the KB articles that a task has installed, and those that it has left out."""
        entry = self._hosts.get(host)
        if entry is None:
            return
        if result.get("articles"):
            entry["articles"] = [*entry.get("articles", ()), *scrub(result["articles"])]
        if result.get("left_out"):
            entry["left_out"] = scrub(result["left_out"])

    def to_dict(self, predicted_levels: Mapping[str, Any]) -> dict[str, RecordedHost]:
        """Return the hosts. predicted_levels: in check mode, the level that the plan predicts for each host."""
        hosts: dict[str, RecordedHost] = {}
        for name, entry in sorted(self._hosts.items()):
            hosts[name] = entry.copy()
            if name in predicted_levels:
                hosts[name]["predicted"] = _with_changes(entry["before"], scrub(predicted_levels[name]))
        return hosts


def _with_changes(level: ServerLevel, changes: ServerLevel) -> ServerLevel:
    """Return a changed level. The text for a new version is unknown until the host is read again."""
    has_new_version = any(key in changes and changes.get(key) != level.get(key) for key in ("service_pack", "build"))
    if has_new_version:
        return {**level, "version_shown": None, **changes}
    return {**level, **changes}
