# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The updates that a server still needs. Gates, planner and roles all use this answer."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ..formats.host import Exchange, HostFacts, Windows
from ..formats.update import Requirement, Update
from . import cumulative, levels, security, task_updates
from .broken_updates import describe_broken_update, half_installed_updates
from .kinds import kind_of
from .levels import Level
from .not_upgraded import has_no_update_for
from .paid_updates import OUT_OF_REACH
from .problems import Problems
from .procedures import PROCEDURES
from .saved_progress import BEGUN, saved_progress
from .updates import Updates
from .waiting_restart import needs_restart_first

INSTALLATION_PHASES = frozenset({"none", "prepared", "interrupted"}) | BEGUN


@dataclass(frozen=True)
class Needs:
    """The updates that a server still needs."""

    level: Level
    """The level of the server now, or after its next restart."""
    phases: Mapping[str, str]
    """The phase of the installation of each update."""
    chain: tuple[str, ...]
    """The keys of the updates to install, in this order."""
    required: frozenset[str] = frozenset()
    """The keys of updates that those of the chain require on this server, installed or not."""
    missing: Mapping[str, tuple[str, str]] = field(default_factory=dict)
    """Required updates that the operator has to provide, with problem and remedy. They are also among the problems."""


def _no_exchange(system: Windows) -> tuple[str, str]:
    """Return what is wrong with a host on which no Exchange was found, and what to do.

    Windows Server 2008 R2 and 2012 can also run Exchange 2013 and 2016 [V, the vendor's matrix], but this collection
    does not support that.
    """
    if system.get("name") != "unknown":
        return "Exchange is not installed on the host.", "Remove the host from this run."
    return (
        f"Its Windows (version {system.get('version')}, build {system.get('build')}) is not supported. This "
        "collection supports Exchange on Windows Server 2012 R2 to 2025, and Server 2003 and older.",
        "Remove the host from this run, and update it manually; better, move its mailboxes to a newer server.",
    )


def find_needs(name: str, facts: HostFacts, updates: Updates, problems: Problems) -> Needs | None:
    """Return what a server still needs, or None if no update of the run is for it. Add obstacles to ``problems``.

    ``facts``: the data of the host, with ``exchange`` and ``installations``.
    """
    exchange = facts.get("exchange")
    if not exchange or not exchange.get("installed"):
        problems.add(name, *_no_exchange(exchange["os"] if exchange else {}))
        return None
    product = str(exchange["product"])
    if has_no_update_for(updates, product):
        if exchange.get("unfinished_setup"):
            problems.add(name, *cumulative.broken_off(str(exchange["unfinished_setup"])))
        _check_half_installed(name, facts, [], problems)
        return Needs(updates.level_of(exchange), {}, ())
    if product not in PROCEDURES or not updates.of(product):
        problems.add(
            name,
            f"The server runs Exchange {product.upper()}; none of the updates ({', '.join(updates.keys)}) is for it.",
            "Remove it from this run or add its update.",
        )
        return None
    alone = exchange["role"] == "tools"
    untouched = "maintenance" in facts and not saved_progress(facts).in_maintenance
    if exchange.get("unfinished_setup") == "upgrade" and untouched and not alone:
        # A run puts the server into maintenance first and saves that. Without such a state file, the upgrade was not
        # started by a run. A computer with only the management tools needs no maintenance.
        problems.add(name, *cumulative.broken_off("by hand"))
    phases = _phases(name, facts, updates, problems)
    level = _level(facts, updates, phases)
    chain = Chain(name, updates, exchange, level, phases, problems, _before_hook(facts))
    first, last = _without_package(name, facts, updates.of(product), level, problems)
    if not first and task_updates.PENDING_RESTART in updates.by_id and needs_restart_first(facts):
        first = [task_updates.PENDING_RESTART]
    packages = chain.find()
    _check_half_installed(name, facts, [updates.by_id[key] for key in packages], problems)
    return Needs(level, phases, (*first, *packages, *last), frozenset(chain.required), chain.missing)


def _check_half_installed(name: str, facts: HostFacts, chain: Sequence[Update], problems: Problems) -> None:
    """Add a problem for a half-installed security update, unless the server gets a later build, which replaces it."""
    installed = security.parts(facts["exchange"]["build"])
    if not any(security.parts(entry["result"].get("build")) > installed for entry in chain):
        for broken in half_installed_updates(facts):
            problems.add(name, *describe_broken_update(broken))


def _without_package(
    name: str, facts: HostFacts, entries: Sequence[Update], level: Level, problems: Problems
) -> tuple[list[str], list[str]]:
    """Return the updates without a package that a server needs before its installers, and after them.

    A pending restart comes first, as it may be in their way. Task files come last, so that one restart serves all.
    """
    needed = []
    for entry in entries:
        if kind_of(entry).has_package or not levels.applies(entry, facts["exchange"]):
            continue
        row = task_updates.row_of(facts, str(entry["id"]))
        if levels.has(entry, level) and row.get("state") != task_updates.BEGUN:
            continue
        if problem := task_updates.failed_check(entry, row):
            problems.add(name, *problem)
        elif task_updates.is_needed(entry, facts) or entry["id"] in _before_hook(facts):
            needed.append(entry)
    first = [str(entry["id"]) for entry in needed if kind_of(entry).only_restarts]
    return first[:1], [str(entry["id"]) for entry in needed if kind_of(entry).by_tasks]


def _before_hook(facts: HostFacts) -> frozenset[str]:
    """Return the updates whose installer has ended without a reported failure, and whose hook has not finished."""
    return frozenset(
        key
        for key, row in facts["installations"].items()
        if f"after_installation {key}" in facts["pending_hooks"]
        and (row or {}).get("phase") == "finished"
        and not row.get("reported")
    )


def _level(facts: HostFacts, updates: Updates, phases: Mapping[str, str]) -> Level:
    """Return the level of a server. A service pack of a suite counts from the restart on.

    Until then only Exchange shows the new version. The service pack is not installed again because of that.
    """
    level = updates.level_of(facts["exchange"])
    for key, installation in sorted(facts["installations"].items()):
        entry = updates.by_id.get(key)
        waits = phases.get(key) == "finished" and (installation or {}).get("restart_pending")
        if entry and waits and levels.is_suite(entry) and level.service_pack >= int(entry["result"]["service_pack"]):
            level = updates.level_after(key, level)
        if entry and (installation or {}).get("superseded"):
            # Windows has a later update, and does not list this one.
            level = updates.level_after(key, level)
    return level


def _phases(name: str, facts: HostFacts, updates: Updates, problems: Problems) -> dict[str, str]:
    """Return the phase of each update's installation, and add problems that an operator has to check first."""
    phases = {}
    half_installed = [broken["update"] for broken in half_installed_updates(facts)]
    for key, installation in sorted(facts["installations"].items()):
        if key not in updates.by_id:
            continue
        phase = phases[key] = str((installation or {}).get("phase") or "none")
        if key in half_installed:
            # ``_check_half_installed`` judges it.
            continue
        if phase not in INSTALLATION_PHASES:
            problems.add(name, f"The installation of {key} is in the unknown phase {phase!r}.", "Check the host.")
        elif phase == "interrupted" and not _begins_again(updates.by_id[key], updates.level_of(facts["exchange"])):
            known = updates.by_id[key]["log"]
            path = f"the newest file in {known['folder']}" if known["folder"] else str(known["path"] or "")
            folder = str((installation or {}).get("folder") or f"C:\\Windows\\mailops\\{key}")
            log = path.replace("{folder}", folder).replace("{drive}\\", "") or "the installer's log"
            problems.add(
                name,
                f"The installer of {key} was interrupted: the host went down, or the process was killed.",
                f"Read the end of {log} and check whether the host's Exchange services start. Run the update's setup "
                f"manually until it succeeds, and delete the folder {folder} on the host.",
            )
    return phases


def _begins_again(entry: Update, level: Level) -> bool:
    """Return whether an interrupted installer is started again. Otherwise an operator has to check its result first."""
    kind = kind_of(entry)
    return kind.resumes or (kind.repeats and not levels.has(entry, level))


@dataclass
class Chain:
    """The search for the chain of one host: the keys of the updates that it needs, in the order of installation."""

    host: str
    updates: Updates
    exchange: Exchange
    level: Level
    """The level of the host now, or after its next restart."""
    phases: Mapping[str, str]
    problems: Problems
    before_hook: frozenset[str] = frozenset()
    """Updates that stay in the chain for their hook ``after_installation``, which may need maintenance mode."""

    def __post_init__(self) -> None:
        """Start with the current state of the host."""
        self.keys: list[str] = []
        self.required: set[str] = set()
        self.missing: dict[str, tuple[str, str]] = {}
        self.replaced_by = ""

    def find(self) -> tuple[str, ...]:
        """Return the chain, and add obstacles to the problems.

        Each update is checked against the level that the host will have by then.
        """
        named = self.updates.of(str(self.exchange["product"]))
        entries = self._for_this_one([entry for entry in named if kind_of(entry).has_package])
        last = self.updates.service_pack(str(self.exchange["product"]))
        if last and self.level.service_pack > int(last["result"]["service_pack"]):
            self.problems.add(
                self.host,
                f"The server already has {levels.words_of(self.level.service_pack)}, which is newer than {last['id']}.",
                "Remove the server from this run.",
            )
            return ()
        for number, entry in enumerate(entries):
            if self._needs(entry) and (self._has_begun(entry) or self._may(entry, entries, entries[number + 1 :])):
                self._take(entry)
        return tuple(self.keys)

    def _for_this_one(self, entries: Sequence[Update]) -> list[Update]:
        """Leave out updates for other servers.

        These are cumulative updates that the server does not need on its way, and security updates for other cumulative
        updates than the one that it will have.
        """
        way, build = self._way(entries), self.level.build
        entries = [entry for entry in entries if not kind_of(entry).whole]
        made = [entry for entry in entries if kind_of(entry).one_of_many]
        if way:
            build = way[-1]["result"]["build"]
            entries = [*(entry for entry in entries if entry not in made), *way, *made]
        if not made:
            return list(entries)
        # A server that cannot get an update does not stop the others; `not_upgraded.why_left` reports it.
        own = security.choose(made, build)
        if own and own.get(OUT_OF_REACH) and not self._has_begun(own):
            own = security.choose([entry for entry in made if not entry.get(OUT_OF_REACH)], build)
            own = own if own and not security.has_update(own, build) else None
        elif own and (newer := security.newer_update_installed(own, build)):
            self.problems.add(self.host, *newer)
        return [entry for entry in entries if entry is own or not kind_of(entry).one_of_many]

    def _way(self, entries: Sequence[Update]) -> list[Update]:
        """Return the cumulative updates that the server still needs, in their order, and the one in progress."""
        whole = [entry for entry in entries if kind_of(entry).whole]
        product, build = str(self.exchange["product"]), self.level.build
        way, missing = cumulative.find_way(whole, product, build, unfinished=self.level.unfinished)
        if missing:
            self.problems.add(self.host, *missing)
        elif self.level.unfinished and (not way or self.exchange["unfinished_setup"] == "install"):
            self.problems.add(self.host, *cumulative.broken_off(str(self.exchange["unfinished_setup"])))
        return [entry for entry in whole if entry not in way and self._in_progress(entry)] + way

    def _phase(self, entry: Update) -> str:
        return self.phases.get(str(entry["id"]), "none")

    def _in_progress(self, entry: Update) -> bool:
        return self._phase(entry) == "running" or entry["id"] in self.before_hook

    def _has_begun(self, entry: Update) -> bool:
        return self._phase(entry) in BEGUN

    def _needs(self, entry: Update) -> bool:
        """Return whether the update is missing. It also is while it is being installed, whatever the registry shows."""
        if entry["id"] in self.keys:
            return False
        if self._in_progress(entry):
            return True
        if not levels.for_edition(entry, self.exchange):
            return not self._served_otherwise(entry)
        if kind_of(entry).by_build:
            # The update was chosen for the build that the server will have by then.
            return not levels.has(entry, self.level)
        return levels.applies(entry, self.exchange) and not levels.has(entry, self.level)

    def _served_otherwise(self, entry: Update) -> bool:
        """Return whether another service pack of the run gives this host what ``entry`` gives to another edition."""
        pack = int(entry["result"].get("service_pack") or 0)
        return any(
            kind_of(other).new_level
            and levels.for_edition(other, self.exchange)
            and int(other["result"]["service_pack"]) >= pack
            for other in self.updates.of(str(self.exchange["product"]))
        )

    def _take(self, entry: Update) -> None:
        self.keys.append(str(entry["id"]))
        self.level = self.updates.level_after(str(entry["id"]), self.level)
        if kind_of(entry).new_level:
            self.replaced_by = str(entry["id"])

    def _may(self, entry: Update, entries: Sequence[Update], later: Sequence[Update]) -> bool:
        """Return whether the update can be installed at its place, and add its prerequisites to the chain before it."""
        if not levels.for_edition(entry, self.exchange):
            self.problems.add(
                self.host,
                f"{entry['id']} is only for Small Business Server, and the server is not one.",
                "Remove the server from this run, or also specify the Exchange service pack: then each server gets "
                "the one that applies to it.",
            )
            return False
        if undecided := cumulative.missing_choices(entry):
            self.problems.add(self.host, *undecided)
        unfit, for_level = levels.not_installable_reason(entry, self.level), kind_of(entry).for_level
        if unfit and for_level and any(self._same(entry, other) for other in entries):
            return False
        if for_level and not unfit:
            packs = [other for other in later if kind_of(other).new_level and not levels.has(other, self.level)]
            if packs:
                self._add_replaced(entry, str(packs[0]["id"]))
                return False
        if unfit and self.replaced_by and for_level and not levels.for_pack(entry, self.level):
            self._add_replaced(entry, self.replaced_by)
            return False
        # Its prerequisites may bring what is missing, except for another service pack.
        if unfit and not (entry["requires"] and levels.for_pack(entry, self.level)):
            self.problems.add(self.host, *unfit)
            return False
        # Check all prerequisites, also after the first missing one, to report all problems at once.
        there = [self._require(entry, need) for need in entry["requires"]]
        if False in there:
            return False
        unfit = levels.not_installable_reason(entry, self.level)
        if unfit:
            self.problems.add(self.host, *unfit)
        return unfit is None

    def _same(self, entry: Update, other: Update) -> bool:
        """Return whether ``other`` is the same hotfix for the server's level."""
        return (
            other is not entry
            and kind_of(other).for_level
            and levels.hotfix_of(other) == levels.hotfix_of(entry)
            and not levels.not_installable_reason(other, self.level)
        )

    def _add_replaced(self, entry: Update, pack: str) -> None:
        level = " or ".join(levels.words_of(need.get("service_pack")) for need in entry["from"])
        self.problems.add(
            self.host,
            f"{entry['id']} is for {level or 'the level of the server'}, which {pack} replaces in the same run.",
            f"Remove {entry['id']} from this run, or specify the hotfix for the new service pack, after {pack}.",
        )

    def _require(self, entry: Update, need: Requirement) -> bool:
        """Add a missing prerequisite to the chain. Return False if that is impossible."""
        if need["on"] == "cluster" and not self.exchange.get("clustered"):
            return True
        wanted = self.updates.by_id.get(str(need["update"]))
        if wanted is None:
            self.problems.add(
                self.host,
                f"{entry['id']} requires {need['update']} first, which is not in the catalogue.",
                f"Add the entry of {need['update']} to a catalogue file.",
            )
            return False
        key = str(wanted["id"])
        self.required.add(key)
        if key in self.missing or not self._needs(wanted):
            return True
        if wanted.get("prerequisite") and not levels.package_given(wanted) and not self._has_begun(wanted):
            self.missing[key] = _missing(entry, wanted)
            self.problems.add(self.host, *self.missing[key])
            # Judge later updates as if the operator had already provided this one.
            self.level = self.updates.level_after(key, self.level)
            return True
        if not self._has_begun(wanted) and not self._may(wanted, [], []):
            return False
        self._take(wanted)
        return True


def _missing(entry: Update, wanted: Update) -> tuple[str, str]:
    """Return the problem and its remedy if ``entry`` requires an update without a package."""
    what = wanted["id"] if kind_of(wanted).new_level else levels.hotfix_of(wanted)
    title = f" ({wanted['title']})" if wanted["title"] else ""
    restart = " and restart the host" if wanted["restart"] == "always" else ""
    return (
        f"{what}{title} is missing on the host; {entry['id']} needs it there first.",
        f"Specify its package (package.path of {wanted['id']} in a catalogue file): then this run installs it before "
        f"{entry['id']}. Or install it yourself{restart}.",
    )
