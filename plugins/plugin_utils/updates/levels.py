# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Requirements and results of updates: whether a server has one, whether it can get it, and why not."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Final

from ..formats.host import Exchange
from ..formats.update import LevelState, StartLevel, Update
from . import cumulative, security
from .kinds import NAMES, kind_of
from .problems import Problems
from .procedures import PROCEDURES, procedure_for

WINDOWS = "windows"
"""Product of an update of Windows. It is for hosts whose Windows its ``applies`` names."""
SUITE_WORDS: Final = ("windows_service_pack", "suite_service_pack")
"""Further keys in the result of a service pack of a suite."""
NEEDED_BEFORE = frozenset({"service_pack", "build", "hotfix"})
"""Keys that an entry of the update's ``from`` may have."""


@dataclass(frozen=True)
class Level:
    """The installed versions on a server."""

    service_pack: int
    """The service pack of Exchange."""
    build: int | str | None
    """A number, or since Exchange 2013 a text of four parts, which grows with each security update."""
    hotfixes: frozenset[str]
    """Their numbers (KBnnnnnn)."""
    suite: tuple[int, int] | None = None
    """The service packs of Windows and of the suite itself (Small Business Server), or None.

    They only count on a server for which the run has a service pack of the suite, because that brings all three (KB
    328839: B6).
    """
    unfinished: bool = False
    """True if the setup of a cumulative update has failed halfway, so that the build proves nothing."""

    @classmethod
    def of(cls, exchange: Exchange, *, suite: bool = False) -> Level:
        """Return the level of a server. ``suite``: include the service packs of Windows and the suite."""
        fixes = frozenset(str(fix).upper() for fix in exchange["hotfixes"])
        windows = int(exchange["os"].get("service_pack") or 0)
        more = (windows, int(exchange["suite_service_pack"] or 0)) if suite else None
        pack, unfinished = int(exchange["service_pack"] or 0), bool(exchange.get("unfinished_setup"))
        return cls(pack, exchange["build"], fixes, more, unfinished)

    @property
    def description(self) -> str:
        """The level as text."""
        if self.unfinished:
            return f"build {self.build}, and an interrupted Setup"
        return f"build {self.build}" if security.parts(self.build) else words_of(self.service_pack)

    @property
    def words(self) -> LevelState:
        """The level in the form of a plan's step."""
        state: LevelState = {"service_pack": self.service_pack, "build": self.build, "hotfixes": sorted(self.hotfixes)}
        if self.suite is not None:
            state["windows_service_pack"], state["suite_service_pack"] = self.suite
        return state


def check_update(update: Update, problems: Problems) -> None:
    """Add everything to ``problems`` that the planner does not understand in an entry of the catalogue."""
    name, kind = str(update["id"]), kind_of(update)
    remedy = f"Correct the entry of {name} in the catalogue."
    if kind.name not in NAMES:
        problems.add("", f"The update {name} is of the unknown kind {update['kind']!r}.", remedy)
        return
    product = str(update["product"])
    if kind.of_exchange == (product == WINDOWS):
        problems.add("", f"The update {name} is of the kind {kind.name}, and for the product {product!r}.", remedy)
    elif product not in (*PROCEDURES, WINDOWS):
        problems.add(
            "",
            f"The update {name} is for {product!r}; only updates of Exchange {', '.join(PROCEDURES)} can be planned.",
            f"Choose an update of Exchange {', '.join(PROCEDURES)}.",
        )
    result = update["result"]
    wanted = "build" if kind.by_build else kind.told_by
    if kind.has_package and result.get(wanted) in (None, ""):
        problems.add("", f"The update {name} does not say in its result which {wanted} it brings.", remedy)
    for entry in update["from"]:
        for word in sorted(set(entry) - NEEDED_BEFORE):
            problems.add("", f"The update {name} has the unknown key {word!r} in `from`.", remedy)
    if kind.for_level and upgrades_virtual_servers(update) and not result.get("build"):
        problems.add(
            "",
            f"The hotfix {name} upgrades virtual servers, but its result has no build to recognize an upgraded one.",
            f"Specify result.build in the catalogue entry of {name}.",
        )


def upgrades_virtual_servers(update: Update) -> bool:
    """Return whether virtual servers have to be upgraded to the level of the update.

    For Exchange 2003, service packs require it [V, KB 328839], and hotfixes only if they change exsetdata.dll [V,
    Windows IT Pro], which the catalogue says. Virtual servers of Exchange 2000 upgrade themselves after every service
    pack, whatever the catalogue says [V, evand blog and KB 887722]. Exchange 5.5 has none.
    """
    procedure = procedure_for(update)
    if procedure.upgrade == "none":
        return False
    pack = kind_of(update).new_level
    said = bool(update["upgrades_virtual_server"])
    return said or (pack and procedure.upgrade == "itself")


def is_suite(update: Update) -> bool:
    """Return whether the update is a service pack of a whole suite, including Windows and the suite itself."""
    return any(word in update["result"] for word in SUITE_WORDS)


def for_edition(update: Update, exchange: Exchange) -> bool:
    """Return whether the update is for the server's edition. Without ``edition``, it is for all."""
    return update["edition"] in (None, exchange["edition"])


def package_given(update: Update) -> bool:
    """Return whether the catalogue names the update's package, so that a run can install it as a prerequisite."""
    return bool(update["package"]["path"])


def hotfix_of(update: Update) -> str:
    """Return the number of a hotfix as KBnnnnnn, or the build of a security update without an article."""
    if kind_of(update).by_build:
        return str(update["kb"] or update["result"]["build"])
    number = str(update["result"]["hotfix"]).upper()
    return number if number.startswith("KB") else f"KB{number.lstrip('Q')}"


def has(update: Update, level: Level) -> bool:
    """Return whether a server of this level has the update or a later service pack."""
    match kind_of(update).told_by:
        case "service_pack":
            there = level.service_pack >= int(update["result"]["service_pack"])
            return there and level.suite == _suite_after(update, level)
        case "version":
            return cumulative.has_update(update, level.build) and not level.unfinished
        case "build":
            return security.has_update(update, level.build) and not level.unfinished
        case "hotfix":
            return hotfix_of(update) in level.hotfixes
        case "tasks" | "restart":
            return update["kb"] in level.hotfixes


def later_hotfixes(update: Update, hotfixes: Iterable[str]) -> list[str]:
    """Return the hotfixes with a higher KB number than a Windows update. One of them may supersede it.

    The numbers prove nothing: an update of .NET Framework supersedes no cumulative update of Windows.
    """
    numbers = {fix: int(fix[2:]) for fix in (hotfix_of(update), *hotfixes) if fix[:2] == "KB" and fix[2:].isdecimal()}
    return sorted(fix for fix, number in numbers.items() if number > numbers.get(hotfix_of(update), number))


def _suite_after(update: Update, level: Level) -> tuple[int, int] | None:
    """Return the service packs of Windows and the suite after the update. Newer ones remain."""
    if level.suite is None:
        return None
    windows, suite = (
        max(level.suite[0], int(update["result"].get("windows_service_pack") or 0)),
        max(level.suite[1], int(update["result"].get("suite_service_pack") or 0)),
    )
    return windows, suite


def applies(update: Update, exchange: Exchange) -> bool:
    """Return whether the update is for a server's Exchange, edition and Windows, whatever its level.

    The entry's ``edition`` and ``applies`` restrict it.
    """
    kind = kind_of(update)
    if kind.whole:
        own = str(update["product"]) == str(exchange["product"])
        return own or cumulative.leads_from(update, exchange["product"], exchange["build"])
    if kind.of_exchange and str(update["product"]) != str(exchange["product"]):
        return False
    if not for_edition(update, exchange):
        return False
    wanted, system = update["applies"], exchange["os"]
    if not wanted:
        return True
    if system.get("name") not in wanted["os"]:
        return False
    return int(system.get("service_pack") or 0) in wanted["os_service_pack"]


def not_applicable_reason(update: Update, exchange: Exchange, host: str) -> tuple[str, str] | None:
    """Return why an update is not for a server, or which choice is missing, and what to do, or None if it fits.

    ``host``: the name of the server in the message.
    """
    kind, fits = kind_of(update), applies(update, exchange)
    if fits and kind.one_of_many and not security.for_cumulative(update, exchange["build"]):
        return security.unfit([update], exchange["build"], exchange["cumulative_update"])
    if fits:
        return cumulative.missing_choices(update)
    if kind.whole:
        return cumulative.no_upgrade_path(update, str(exchange["product"]), exchange["build"])
    system = exchange["os"]
    there = f"Exchange {exchange['product'].upper()}" if exchange["product"] else "no Exchange"
    return (
        f"{update['id']} is not for {host}, which has {there} on Windows {system['name']} with service pack"
        f" {system['service_pack']}",
        "Omit the update for this host, or choose the one for its product and system.",
    )


def level_after(update: Update, level: Level, own: frozenset[str] = frozenset()) -> Level:
    """Return the level of a server after the update.

    ``own``: the hotfixes of Exchange in this run. After a service pack they have to be reinstalled, because a hotfix of
    the same number for the previous level is gone.
    """
    kind = kind_of(update)
    if kind.new_level:
        result = update["result"]
        pack, build = int(result["service_pack"]), result.get("build", level.build)
        if pack == level.service_pack and is_suite(update):
            # Only Windows and the suite are updated.
            return replace(level, suite=_suite_after(update, level))
        return Level(pack, build, level.hotfixes - own, _suite_after(update, level))
    if kind.by_build:
        return replace(level, build=update["result"]["build"], unfinished=False)
    return replace(level, hotfixes=level.hotfixes | {hotfix_of(update)}) if kind.has_package else level


def words_of(service_pack: int | None) -> str:
    """Return a service-pack level as text."""
    return f"service pack {service_pack}" if service_pack else "no service pack"


def not_installable_reason(update: Update, level: Level) -> tuple[str, str] | None:
    """Return why a server of this level cannot get the update, and what to do, or None if it can."""
    name, entries = update["id"], update["from"]
    packs = [int(entry["service_pack"]) for entry in entries if "service_pack" in entry]
    if packs and level.service_pack < min(packs):
        return (
            f"The server has {words_of(level.service_pack)}; {name} needs at least {words_of(min(packs))}.",
            f"Install {words_of(min(packs))} on the server first, or specify it before {name} in this run.",
        )
    if packs and level.service_pack not in packs:
        return (
            f"The server already has {words_of(level.service_pack)}; {name} is for "
            f"{' or '.join(words_of(pack) for pack in packs)}.",
            "Remove the server from this run, or choose the update for its service pack.",
        )
    fitting = [entry for entry in entries if int(entry.get("service_pack", level.service_pack)) == level.service_pack]
    lacking = [missing for entry in fitting if (missing := _lacking(entry, level))]
    if fitting and len(lacking) == len(fitting):
        return (
            f"{name} needs {lacking[0]} on the server first.",
            f"Install {lacking[0]} on the server first, or specify the update that contains it before {name} in this "
            "run.",
        )
    return None


def for_pack(update: Update, level: Level) -> bool:
    """Return whether the update is for the server's service pack, whatever else may be missing."""
    packs = [int(entry["service_pack"]) for entry in update["from"] if "service_pack" in entry]
    return not packs or level.service_pack in packs


def _lacking(entry: StartLevel, level: Level) -> str:
    """Return what the server lacks of an entry of ``from``, or "" if nothing."""
    if int(level.build or 0) < int(entry.get("build") or 0):
        return f"at least build {entry['build']}"
    if entry.get("hotfix") and str(entry["hotfix"]).upper() not in level.hotfixes:
        return str(entry["hotfix"])
    return ""
