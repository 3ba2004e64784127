# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Requirements and results of updates: whether a server has one, whether it can get it, and why not."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Final

from ..formats.host import Exchange
from ..formats.update import LevelState, StartLevel, Update
from . import cumulative, security, versions
from .kinds import KIND_NAMES, kind_of
from .problems import Problems
from .procedures import PROCEDURES, procedure_for

WINDOWS = "windows"
"""Product of an update of Windows. It is for hosts whose Windows its ``applies`` names."""
SUITE_KEYS: Final = ("windows_service_pack", "suite_service_pack")
"""Further keys in the result of a service pack of a suite."""
START_LEVEL_KEYS = frozenset({"service_pack", "build", "hotfix"})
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
    has_unfinished_setup: bool = False
    """True if the setup of a cumulative update has failed halfway, so that the build proves nothing."""
    has_failed_setup: bool = False
    """True if Setup of ``service_pack`` has failed, and has to be repeated."""

    @classmethod
    def of(cls, exchange: Exchange, *, suite: bool = False) -> Level:
        """Return the level of a server. ``suite``: include the service packs of Windows and the suite."""
        suite_service_packs = None
        if suite:
            suite_service_packs = (
                int(exchange["os"].get("service_pack") or 0),
                int(exchange["suite_service_pack"] or 0),
            )
        return cls(
            service_pack=int(exchange["service_pack"] or 0),
            build=exchange["build"],
            hotfixes=frozenset(str(hotfix).upper() for hotfix in exchange["hotfixes"]),
            suite=suite_service_packs,
            has_unfinished_setup=bool(exchange.get("unfinished_setup")),
            has_failed_setup=bool(exchange.get("failed_setup")),
        )

    @property
    def description(self) -> str:
        """The level as text."""
        if self.has_failed_setup:
            return f"{describe_service_pack(self.service_pack)}, whose Setup has failed"
        if self.has_unfinished_setup:
            return f"build {self.build}, and an interrupted Setup"
        return f"build {self.build}" if versions.build_numbers(self.build) else describe_service_pack(self.service_pack)

    @property
    def as_step_state(self) -> LevelState:
        """The level in the form of a plan's step."""
        state: LevelState = {"service_pack": self.service_pack, "build": self.build, "hotfixes": sorted(self.hotfixes)}
        if self.suite is not None:
            state["windows_service_pack"], state["suite_service_pack"] = self.suite
        return state


def check_update(update: Update, problems: Problems) -> None:
    """Add everything to ``problems`` that the planner does not understand in an entry of the catalogue."""
    name = str(update["id"])
    kind = kind_of(update)
    remedy = f"Correct the entry of {name} in the catalogue."
    if kind.name not in KIND_NAMES:
        problems.add("", f"The update {name} is of the unknown kind {update['kind']!r}.", remedy)
        return

    product = str(update["product"])
    if kind.is_for_exchange == (product == WINDOWS):
        problems.add("", f"The update {name} is of the kind {kind.name}, and for the product {product!r}.", remedy)
    elif product not in (*PROCEDURES, WINDOWS):
        problems.add(
            "",
            f"The update {name} is for {product!r}; only updates of Exchange {', '.join(PROCEDURES)} can be planned.",
            f"Choose an update of Exchange {', '.join(PROCEDURES)}.",
        )

    result = update["result"]
    result_key = "build" if kind.is_shown_by_build else kind.shown_by
    if kind.has_package and result.get(result_key) in (None, ""):
        problems.add("", f"The update {name} does not say in its result which {result_key} it brings.", remedy)

    for start_level in update["from"]:
        for key in sorted(set(start_level) - START_LEVEL_KEYS):
            problems.add("", f"The update {name} has the unknown key {key!r} in `from`.", remedy)
    if kind.is_exchange_patch and upgrades_virtual_servers(update) and not result.get("build"):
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
    if update["upgrades_virtual_server"]:
        return True
    return kind_of(update).is_service_pack and procedure.upgrade == "itself"


def is_suite(update: Update) -> bool:
    """Return whether the update is a service pack of a whole suite, including Windows and the suite itself."""
    return any(key in update["result"] for key in SUITE_KEYS)


def is_for_edition(update: Update, exchange: Exchange) -> bool:
    """Return whether the update is for the server's edition. Without ``edition``, it is for all."""
    return update["edition"] in (None, exchange["edition"])


def has_package_path(update: Update) -> bool:
    """Return whether the catalogue names the update's package, so that a run can install it as a prerequisite."""
    return bool(update["package"]["path"])


def hotfix_number(update: Update) -> str:
    """Return the number of a hotfix as KBnnnnnn, or the build of a security update without an article."""
    if kind_of(update).is_shown_by_build:
        return str(update["kb"] or update["result"]["build"])
    number = str(update["result"]["hotfix"]).upper()
    return number if number.startswith("KB") else f"KB{number.lstrip('Q')}"


def has_update(update: Update, level: Level) -> bool:
    """Return whether a server of this level has the update or a later service pack."""
    match kind_of(update).shown_by:
        case "service_pack":
            if repeats_setup(update, level):
                return False
            has_service_pack = level.service_pack >= int(update["result"]["service_pack"])
            return has_service_pack and level.suite == _suite_service_packs_after(update, level)
        case "version":
            return cumulative.has_update(update, level.build) and not level.has_unfinished_setup
        case "build":
            return security.has_update(update, level.build) and not level.has_unfinished_setup
        case "hotfix":
            return hotfix_number(update) in level.hotfixes
        case "tasks" | "restart":
            return update["kb"] in level.hotfixes


def repeats_setup(update: Update, level: Level) -> bool:
    """Return whether the update is the service pack that a server shows, although its Setup has failed."""
    is_own = kind_of(update).is_service_pack and int(update["result"]["service_pack"]) == level.service_pack
    return is_own and level.has_failed_setup


def later_hotfixes(update: Update, hotfixes: Iterable[str]) -> list[str]:
    """Return the hotfixes with a higher KB number than a Windows update. One of them may supersede it.

    The numbers prove nothing: an update of .NET Framework supersedes no cumulative update of Windows.
    """
    own_hotfix = hotfix_number(update)
    numbers = {}
    for hotfix in (own_hotfix, *hotfixes):
        if hotfix.startswith("KB") and hotfix[2:].isdecimal():
            numbers[hotfix] = int(hotfix[2:])
    if own_hotfix not in numbers:
        return []
    return sorted(hotfix for hotfix, number in numbers.items() if number > numbers[own_hotfix])


def _suite_service_packs_after(update: Update, level: Level) -> tuple[int, int] | None:
    """Return the service packs of Windows and the suite after the update. Newer ones remain."""
    if level.suite is None:
        return None
    windows, suite = level.suite
    return (
        max(windows, int(update["result"].get("windows_service_pack") or 0)),
        max(suite, int(update["result"].get("suite_service_pack") or 0)),
    )


def applies(update: Update, exchange: Exchange) -> bool:
    """Return whether the update is for a server's Exchange, edition and Windows, whatever its level.

    The entry's ``edition`` and ``applies`` restrict it.
    """
    kind = kind_of(update)
    if kind.is_cumulative_update:
        is_same_product = str(update["product"]) == str(exchange["product"])
        return is_same_product or cumulative.can_upgrade(update, exchange["product"], exchange["build"])
    if kind.is_for_exchange and str(update["product"]) != str(exchange["product"]):
        return False
    if not is_for_edition(update, exchange):
        return False
    restriction = update["applies"]
    system = exchange["os"]
    if not restriction:
        return True
    if system.get("name") not in restriction["os"]:
        return False
    return int(system.get("service_pack") or 0) in restriction["os_service_pack"]


def not_applicable_reason(update: Update, exchange: Exchange, host: str) -> tuple[str, str] | None:
    """Return why an update is not for a server, or which choice is missing, and what to do, or None if it fits.

    ``host``: the name of the server in the message.
    """
    kind = kind_of(update)
    fits = applies(update, exchange)
    if fits and kind.is_security_update and not security.is_for_same_cu(update, exchange["build"]):
        return security.wrong_cu_problem([update], exchange["build"], exchange["cumulative_update"])
    if fits:
        return cumulative.missing_choices(update, exchange)
    if kind.is_cumulative_update:
        return cumulative.no_upgrade_path(update, str(exchange["product"]), exchange["build"])
    system = exchange["os"]
    installed = f"Exchange {exchange['product'].upper()}" if exchange["product"] else "no Exchange"
    return (
        f"{update['id']} is not for {host}, which has {installed} on Windows {system['name']} with service pack"
        f" {system['service_pack']}",
        "Omit the update for this host, or choose the one for its product and system.",
    )


def level_after(update: Update, level: Level, exchange_hotfixes: frozenset[str] = frozenset()) -> Level:
    """Return the level of a server after the update.

    ``exchange_hotfixes``: the hotfixes of Exchange in this run. After a service pack they have to be reinstalled,
    because a hotfix of the same number for the previous level is gone.
    """
    kind = kind_of(update)
    if kind.is_service_pack:
        result = update["result"]
        pack = int(result["service_pack"])
        build = result.get("build", level.build)
        if pack == level.service_pack and is_suite(update):
            # Only Windows and the suite are updated.
            return replace(level, suite=_suite_service_packs_after(update, level), has_failed_setup=False)
        return Level(pack, build, level.hotfixes - exchange_hotfixes, _suite_service_packs_after(update, level))
    if kind.is_shown_by_build:
        return replace(level, build=update["result"]["build"], has_unfinished_setup=False)
    if kind.has_package:
        return replace(level, hotfixes=level.hotfixes | {hotfix_number(update)})
    return level


def describe_service_pack(service_pack: int | None) -> str:
    """Return a service-pack level as text."""
    return f"service pack {service_pack}" if service_pack else "no service pack"


def not_installable_reason(update: Update, level: Level) -> tuple[str, str] | None:
    """Return why a server of this level cannot get the update, and what to do, or None if it can."""
    if repeats_setup(update, level):
        return None

    name = update["id"]
    start_levels = update["from"]
    service_packs = [int(start["service_pack"]) for start in start_levels if "service_pack" in start]
    if service_packs and level.service_pack < min(service_packs):
        return (
            f"The server has {describe_service_pack(level.service_pack)}; {name} needs at least "
            f"{describe_service_pack(min(service_packs))}.",
            f"Install {describe_service_pack(min(service_packs))} on the server first, or specify it before {name} in "
            "this run.",
        )
    if service_packs and level.service_pack not in service_packs:
        return (
            f"The server already has {describe_service_pack(level.service_pack)}; {name} is for "
            f"{' or '.join(describe_service_pack(pack) for pack in service_packs)}.",
            "Remove the server from this run, or choose the update for its service pack.",
        )

    for_this_pack = [
        start for start in start_levels if int(start.get("service_pack", level.service_pack)) == level.service_pack
    ]
    missing_parts = [missing for start in for_this_pack if (missing := _missing_for_start(start, level))]
    if for_this_pack and len(missing_parts) == len(for_this_pack):
        return (
            f"{name} needs {missing_parts[0]} on the server first.",
            f"Install {missing_parts[0]} on the server first, or specify the update that contains it before {name} in "
            "this run.",
        )
    return None


def is_for_service_pack(update: Update, level: Level) -> bool:
    """Return whether the update is for the server's service pack, whatever else may be missing."""
    service_packs = [
        int(start_level["service_pack"]) for start_level in update["from"] if "service_pack" in start_level
    ]
    return not service_packs or level.service_pack in service_packs


def _missing_for_start(start_level: StartLevel, level: Level) -> str:
    """Return what the server lacks of an entry of ``from``, or "" if nothing."""
    if int(level.build or 0) < int(start_level.get("build") or 0):
        return f"at least build {start_level['build']}"
    if start_level.get("hotfix") and str(start_level["hotfix"]).upper() not in level.hotfixes:
        return str(start_level["hotfix"])
    return ""
