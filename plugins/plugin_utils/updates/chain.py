# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The updates that a server still needs. Preflight checks, planner and roles all use this answer."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ..formats.host import Exchange, HostFacts, Windows
from ..formats.states import JOB_PHASES, JobPhase
from ..formats.update import Requirement, Update
from . import cumulative, levels, reinstall, security, task_updates, versions
from .broken_updates import (
    describe_broken_hotfix,
    describe_broken_update,
    describe_failed_setup,
    half_installed_updates,
    manual_setup_hints,
)
from .hotfix_log import effective_log_path
from .kinds import kind_of
from .levels import Level
from .not_upgraded import has_no_update_for
from .paid_updates import NEEDS_CONTRACT
from .problems import Problems
from .procedures import PROCEDURES
from .saved_progress import BEGUN_PHASES, saved_progress
from .serving import find_service_faults
from .updates import Updates
from .waiting_restart import needs_restart_first


@dataclass(frozen=True)
class Needs:
    """The updates that a server still needs."""

    level: Level
    """The level of the server now, or after its next restart."""
    phases: Mapping[str, JobPhase]
    """The phase of the installation of each update."""
    chain: tuple[str, ...]
    """The keys of the updates to install, in this order."""
    required: frozenset[str] = frozenset()
    """The keys of updates that those of the chain require on this server, installed or not."""
    missing: Mapping[str, tuple[str, str]] = field(default_factory=dict)
    """Required updates that the operator has to provide, with problem and remedy. They are also among the problems."""


def _no_exchange_problem(system: Windows) -> tuple[str, str]:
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


def find_needs(host: str, facts: HostFacts, updates: Updates, problems: Problems) -> Needs | None:
    """Return what a server still needs, or None if no update of the run is for it. Add obstacles to ``problems``.

    ``facts``: the data of the host, with ``exchange`` and ``installations``.
    """
    exchange = facts.get("exchange")
    if not exchange or not exchange.get("installed"):
        problems.add(host, *_no_exchange_problem(exchange["os"] if exchange else {}))
        return None
    if "reinstall" in facts:
        return _needs_of_reinstallation(host, facts, updates, problems)

    if failure := reinstall.find_failure(facts):
        # The build hides it from every step. A run without a plan returns the server to service.
        problems.add(host, *failure)

    product = str(exchange["product"])
    if has_no_update_for(updates, product):
        if exchange.get("unfinished_setup"):
            problems.add(host, *cumulative.interrupted_setup_problem(str(exchange["unfinished_setup"])))
        _check_half_installed(host, facts, [], problems)
        return Needs(updates.level_of(exchange), {}, ())
    if product not in PROCEDURES or not updates.for_product(product):
        problems.add(
            host,
            f"The server runs Exchange {product.upper()}; none of the updates ({', '.join(updates.keys)}) is for it.",
            "Remove it from this run or add its update.",
        )
        return None

    has_only_tools = exchange["role"] == "tools"
    has_no_state_file = "maintenance" in facts and not saved_progress(facts).in_maintenance
    is_unexplained = exchange.get("unfinished_setup") == "upgrade" and has_no_state_file and not has_only_tools
    if is_unexplained and not _was_returned_unfinished(facts, updates):
        # A run puts the server into maintenance first and saves that. Without such a state file, the upgrade was not
        # started by a run. A computer with only the management tools needs no maintenance.
        problems.add(host, *cumulative.interrupted_setup_problem("by hand"))

    phases = _installation_phases(host, facts, updates, problems)
    level = _effective_level(facts, updates, phases)
    chain = Chain(host, updates, exchange, level, phases, problems, _waiting_for_hook(facts))
    before_packages, after_packages = _needed_without_package(
        host, facts, updates.for_product(product), level, problems
    )
    if not before_packages and task_updates.PENDING_RESTART in updates.by_id and needs_restart_first(facts):
        before_packages = [task_updates.PENDING_RESTART]

    packages = chain.find()
    if chain.level.has_failed_setup:
        problems.add(host, *describe_failed_setup(exchange))
    entries = [updates.by_id[key] for key in packages]
    _check_broken_hotfixes(host, exchange, entries, problems)
    _check_half_installed(host, facts, entries, problems)
    return Needs(
        level, phases, (*before_packages, *packages, *after_packages), frozenset(chain.required), chain.missing
    )


def _was_returned_unfinished(facts: HostFacts, updates: Updates) -> bool:
    """Return whether a server is in service after a run's failed Setup, as releases up to 1.10.0 could leave it."""
    if find_service_faults(facts) or "offline_by_setup" in facts:
        return False
    failed = [key for key, job in facts["installations"].items() if job and job.get("reported")]
    return any(kind_of(updates.by_id[key]).is_cumulative_update for key in failed if key in updates.by_id)


def _needs_of_reinstallation(host: str, facts: HostFacts, updates: Updates, problems: Problems) -> Needs:
    """Return the security update that a server has, and nothing else but a pending restart before it."""
    level = updates.level_of(facts["exchange"])
    phases = _installation_phases(host, facts, updates, problems)
    # A failure that only the event log shows is what the second installation repairs.
    for broken in half_installed_updates(facts):
        if broken["folder"]:
            problems.add(host, *describe_broken_update(broken))
    if unfinished_setup := facts["exchange"].get("unfinished_setup"):
        problems.add(host, *cumulative.interrupted_setup_problem(str(unfinished_setup)))
    update = reinstall.find_update(host, facts, updates, problems)
    if update is None or (reinstall.has_ended(update, facts) and update["id"] not in _waiting_for_hook(facts)):
        return Needs(level, phases, ())
    restarts = [entry for entry in updates.for_product(str(update["product"])) if kind_of(entry).only_restarts]
    before_package, _tasks = _needed_without_package(host, facts, restarts, level, problems)
    return Needs(level, phases, (*before_package, str(update["id"])))


def _check_broken_hotfixes(host: str, exchange: Exchange, chain: Sequence[Update], problems: Problems) -> None:
    """Add a problem for each broken hotfix that another one would be installed on, before it is repeated."""
    broken = dict(exchange.get("broken_hotfixes", {}))
    for entry in chain:
        if entry["id"] in broken:
            del broken[entry["id"]]
        elif kind_of(entry).is_service_pack:
            return
        elif kind_of(entry).is_exchange_patch:
            for key, file in broken.items():
                problems.add(host, *describe_broken_hotfix(key, file))
            return


def _check_half_installed(host: str, facts: HostFacts, chain: Sequence[Update], problems: Problems) -> None:
    """Add a problem for a half-installed security update, unless the server gets a later build, which replaces it."""
    installed_build = versions.build_numbers(facts["exchange"]["build"])
    if not any(versions.build_numbers(entry["result"].get("build")) > installed_build for entry in chain):
        for broken in half_installed_updates(facts):
            problems.add(host, *describe_broken_update(broken))


def _needed_without_package(
    host: str, facts: HostFacts, entries: Sequence[Update], level: Level, problems: Problems
) -> tuple[list[str], list[str]]:
    """Return the updates without a package that a server needs before its installers, and after them.

    A pending restart comes first, as it may be in their way. Task files come last, so that one restart serves all.
    """
    needed = []
    for entry in entries:
        if kind_of(entry).has_package or not levels.applies(entry, facts["exchange"]):
            continue
        row = task_updates.task_update_facts(facts, str(entry["id"]))
        if levels.has_update(entry, level) and row.get("state") != task_updates.BEGUN:
            continue
        if problem := task_updates.failed_check(entry, row):
            problems.add(host, *problem)
        elif task_updates.is_needed(entry, facts) or entry["id"] in _waiting_for_hook(facts):
            needed.append(entry)
    restarts = [str(entry["id"]) for entry in needed if kind_of(entry).only_restarts]
    return restarts[:1], [str(entry["id"]) for entry in needed if kind_of(entry).installs_by_tasks]


def _waiting_for_hook(facts: HostFacts) -> frozenset[str]:
    """Return the updates whose installer has ended without a reported failure, and whose hook has not finished."""
    keys = set()
    for key, installation in facts["installations"].items():
        if not installation or f"after_installation {key}" not in facts["pending_hooks"]:
            continue
        if installation.get("phase") == "finished" and not installation.get("reported"):
            keys.add(key)
    return frozenset(keys)


def _effective_level(facts: HostFacts, updates: Updates, phases: Mapping[str, JobPhase]) -> Level:
    """Return the level of a server. A service pack of a suite counts from the restart on.

    Until then only Exchange shows the new version. The service pack is not installed again because of that.
    """
    level = updates.level_of(facts["exchange"])
    for key, installation in sorted(facts["installations"].items()):
        entry = updates.by_id.get(key)
        if not entry or not installation or levels.repeats_setup(entry, level):
            continue
        waits_for_restart = phases.get(key) == "finished" and installation.get("restart_pending")
        if waits_for_restart and levels.is_suite(entry) and level.service_pack >= int(entry["result"]["service_pack"]):
            level = updates.level_after(key, level)
        if installation.get("superseded"):
            # Windows has a later update, and does not list this one.
            level = updates.level_after(key, level)
    return level


def _installation_phases(host: str, facts: HostFacts, updates: Updates, problems: Problems) -> dict[str, JobPhase]:
    """Return the phase of each update's installation, and add problems that an operator has to check first."""
    phases = {}
    half_installed = [broken["update"] for broken in half_installed_updates(facts)]
    for key, installation in sorted(facts["installations"].items()):
        if key not in updates.by_id:
            continue
        phase = (installation or {}).get("phase") or "none"
        phases[key] = phase
        if key in half_installed:
            # ``_check_half_installed`` evaluates it.
            continue

        if phase not in JOB_PHASES:
            problems.add(host, f"The installation of {key} is in the unknown phase {phase!r}.", "Check the host.")
        elif phase == "interrupted" and not _can_be_started_again(
            updates.by_id[key], updates.level_of(facts["exchange"])
        ):
            folder = str((installation or {}).get("folder") or f"C:\\Windows\\mailops\\{key}")
            log = _describe_log(updates.by_id[key], folder)
            problems.add(
                host,
                f"The installer of {key} was interrupted: the host went down, or the process was killed.",
                f"Read the end of {log} and check whether the host's Exchange services start. Run the update's setup "
                f"manually until it succeeds, and delete the folder {folder} on the host. "
                + manual_setup_hints(updates.by_id[key], facts["exchange"]),
            )
    return phases


def _describe_log(entry: Update, job_folder: str) -> str:
    """Return where an operator finds the log of an update's installer."""
    log = entry["log"]
    path = f"the newest file in {log['folder']}" if log["folder"] else effective_log_path(entry) or ""
    return path.replace("{folder}", job_folder).replace("{drive}\\", "") or "the installer's log"


def _can_be_started_again(entry: Update, level: Level) -> bool:
    """Return whether an interrupted installer is started again. Otherwise an operator has to check its result first."""
    return kind_of(entry).is_started_again(shows_update=levels.has_update(entry, level))


@dataclass
class Chain:
    """The search for the chain of one host: the keys of the updates that it needs, in the order of installation."""

    host: str
    updates: Updates
    exchange: Exchange
    level: Level
    """The level of the host now, or after its next restart."""
    phases: Mapping[str, JobPhase]
    problems: Problems
    waiting_for_hook: frozenset[str] = frozenset()
    """Updates that stay in the chain for their hook ``after_installation``, which may need maintenance mode."""

    def __post_init__(self) -> None:
        """Start with the current state of the host."""
        self.keys: list[str] = []
        self.required: set[str] = set()
        self.missing: dict[str, tuple[str, str]] = {}
        self.added_service_pack = ""

    def find(self) -> tuple[str, ...]:
        """Return the chain, and add obstacles to the problems.

        Each update is checked against the level that the host will have by then.
        """
        specified = self.updates.for_product(str(self.exchange["product"]))
        entries = self._for_this_server([entry for entry in specified if kind_of(entry).has_package])
        last_service_pack = self.updates.service_pack(str(self.exchange["product"]))
        if last_service_pack and self.level.service_pack > int(last_service_pack["result"]["service_pack"]):
            self.problems.add(
                self.host,
                f"The server already has {levels.describe_service_pack(self.level.service_pack)}, which is newer than "
                f"{last_service_pack['id']}.",
                "Remove the server from this run.",
            )
            return ()
        for index, entry in enumerate(entries):
            if not self._is_needed(entry):
                continue
            if self._has_begun(entry) or self._check_installable(entry, entries, later=entries[index + 1 :]):
                self._append(entry)
        return tuple(self.keys)

    def _for_this_server(self, entries: Sequence[Update]) -> list[Update]:
        """Leave out updates for other servers.

        These are cumulative updates that the server does not need on its way, and security updates for other cumulative
        updates than the one that it will have.
        """
        build = self.level.build
        upgrade_path = self._upgrade_path(entries)
        entries = [entry for entry in entries if not kind_of(entry).is_cumulative_update]
        security_updates = [entry for entry in entries if kind_of(entry).is_security_update]
        if upgrade_path:
            build = upgrade_path[-1]["result"]["build"]
            others = [entry for entry in entries if entry not in security_updates]
            entries = [*others, *upgrade_path, *security_updates]
        chosen = self._choose_security_update(security_updates, build)
        return [entry for entry in entries if entry is chosen or not kind_of(entry).is_security_update]

    def _choose_security_update(self, security_updates: Sequence[Update], build: object) -> Update | None:
        """Return the newest security update that a server with this build can get, or None."""
        chosen = security.newest_for_build(security_updates, build)
        if not chosen:
            return None
        if chosen.get(NEEDS_CONTRACT) and not self._has_begun(chosen):
            # A server that cannot get an update does not stop the others; ``not_upgraded.py`` reports it.
            available = [entry for entry in security_updates if not entry.get(NEEDS_CONTRACT)]
            chosen = security.newest_for_build(available, build)
            return chosen if chosen and not security.has_update(chosen, build) else None
        if problem := security.newer_update_installed(chosen, build):
            self.problems.add(self.host, *problem)
        return chosen

    def _upgrade_path(self, entries: Sequence[Update]) -> list[Update]:
        """Return the cumulative updates that the server still needs, in their order, and the one in progress."""
        cumulative_updates = [entry for entry in entries if kind_of(entry).is_cumulative_update]
        product = str(self.exchange["product"])
        path, obstacle = cumulative.find_upgrade_path(
            cumulative_updates, product, self.level.build, unfinished=self.level.has_unfinished_setup
        )
        if obstacle:
            self.problems.add(self.host, *obstacle)
        elif self.level.has_unfinished_setup and (not path or self.exchange["unfinished_setup"] == "install"):
            self.problems.add(self.host, *cumulative.interrupted_setup_problem(str(self.exchange["unfinished_setup"])))
        in_progress = [entry for entry in cumulative_updates if entry not in path and self._in_progress(entry)]
        return in_progress + path

    def _phase(self, entry: Update) -> JobPhase:
        return self.phases.get(str(entry["id"]), "none")

    def _in_progress(self, entry: Update) -> bool:
        return self._phase(entry) == "running" or entry["id"] in self.waiting_for_hook

    def _has_begun(self, entry: Update) -> bool:
        return self._phase(entry) in BEGUN_PHASES

    def _is_needed(self, entry: Update) -> bool:
        """Return whether the update is missing. It also is while it is being installed, whatever the registry shows."""
        if entry["id"] in self.keys:
            return False
        if self._in_progress(entry):
            return True
        if not levels.is_for_edition(entry, self.exchange):
            return not self._has_other_service_pack(entry)
        if kind_of(entry).is_shown_by_build:
            # The update was chosen for the build that the server will have by then.
            return not levels.has_update(entry, self.level)
        return levels.applies(entry, self.exchange) and not levels.has_update(entry, self.level)

    def _has_other_service_pack(self, entry: Update) -> bool:
        """Return whether another service pack of the run gives this host what ``entry`` gives to another edition."""
        service_pack = int(entry["result"].get("service_pack") or 0)
        return any(
            kind_of(other).is_service_pack
            and levels.is_for_edition(other, self.exchange)
            and int(other["result"]["service_pack"]) >= service_pack
            for other in self.updates.for_product(str(self.exchange["product"]))
        )

    def _append(self, entry: Update) -> None:
        """Add an update to the chain, and continue with the level that it brings."""
        self.keys.append(str(entry["id"]))
        self.level = self.updates.level_after(str(entry["id"]), self.level)
        if kind_of(entry).is_service_pack:
            self.added_service_pack = str(entry["id"])

    def _check_installable(self, entry: Update, entries: Sequence[Update], later: Sequence[Update]) -> bool:
        """Return whether the update can be installed at its place, and add its prerequisites to the chain before it."""
        if not levels.is_for_edition(entry, self.exchange):
            self.problems.add(
                self.host,
                f"{entry['id']} is only for Small Business Server, and the server is not one.",
                "Remove the server from this run, or also specify the Exchange service pack: then each server gets "
                "the one that applies to it.",
            )
            return False
        if missing_choices := cumulative.missing_choices(entry, self.exchange):
            self.problems.add(self.host, *missing_choices)

        obstacle = levels.not_installable_reason(entry, self.level)
        is_patch = kind_of(entry).is_exchange_patch
        if is_patch and obstacle and any(self._is_same_hotfix_for_level(entry, other) for other in entries):
            return False

        if is_patch and not obstacle:
            later_packs = [
                other for other in later if kind_of(other).is_service_pack and not levels.has_update(other, self.level)
            ]
            if later_packs:
                self._report_replaced(entry, str(later_packs[0]["id"]))
                return False
        if is_patch and obstacle and self.added_service_pack and not levels.is_for_service_pack(entry, self.level):
            self._report_replaced(entry, self.added_service_pack)
            return False

        # Its prerequisites may bring what is missing, except for another service pack.
        if obstacle and not (entry["requires"] and levels.is_for_service_pack(entry, self.level)):
            self.problems.add(self.host, *obstacle)
            return False
        # Check all prerequisites, also after the first missing one, to report all problems at once.
        prerequisites_met = [self._add_prerequisite(entry, requirement) for requirement in entry["requires"]]
        if not all(prerequisites_met):
            return False

        obstacle = levels.not_installable_reason(entry, self.level)
        if obstacle:
            self.problems.add(self.host, *obstacle)
        return obstacle is None

    def _is_same_hotfix_for_level(self, entry: Update, other: Update) -> bool:
        """Return whether ``other`` is the same hotfix for the server's level."""
        return (
            other is not entry
            and kind_of(other).is_exchange_patch
            and levels.hotfix_number(other) == levels.hotfix_number(entry)
            and not levels.not_installable_reason(other, self.level)
        )

    def _report_replaced(self, entry: Update, service_pack: str) -> None:
        """Add the problem that a service pack of the same run replaces the level that a hotfix is for."""
        level = " or ".join(
            levels.describe_service_pack(start_level.get("service_pack")) for start_level in entry["from"]
        )
        self.problems.add(
            self.host,
            f"{entry['id']} is for {level or 'the level of the server'}, which {service_pack} replaces in the same "
            "run.",
            f"Remove {entry['id']} from this run, or specify the hotfix for the new service pack, after "
            f"{service_pack}.",
        )

    def _add_prerequisite(self, entry: Update, requirement: Requirement) -> bool:
        """Add a missing prerequisite to the chain. Return False if that is impossible."""
        if requirement["on"] == "cluster" and not self.exchange.get("clustered"):
            return True

        prerequisite = self.updates.by_id.get(str(requirement["update"]))
        if prerequisite is None:
            self.problems.add(
                self.host,
                f"{entry['id']} requires {requirement['update']} first, which is not in the catalogue.",
                f"Add the entry of {requirement['update']} to a catalogue file.",
            )
            return False

        key = str(prerequisite["id"])
        self.required.add(key)
        if key in self.missing or not self._is_needed(prerequisite):
            return True

        if (
            prerequisite.get("prerequisite")
            and not levels.has_package_path(prerequisite)
            and not self._has_begun(prerequisite)
        ):
            self.missing[key] = _missing_prerequisite_problem(entry, prerequisite)
            self.problems.add(self.host, *self.missing[key])
            # Evaluate later updates as if the operator had already provided this one.
            self.level = self.updates.level_after(key, self.level)
            return True

        if not self._has_begun(prerequisite) and not self._check_installable(prerequisite, entries=[], later=[]):
            return False
        self._append(prerequisite)
        return True


def _missing_prerequisite_problem(entry: Update, prerequisite: Update) -> tuple[str, str]:
    """Return the problem and its remedy if ``entry`` requires an update without a package."""
    name = prerequisite["id"] if kind_of(prerequisite).is_service_pack else levels.hotfix_number(prerequisite)
    title = f" ({prerequisite['title']})" if prerequisite["title"] else ""
    restart = " and restart the host" if prerequisite["restart"] == "always" else ""
    return (
        f"{name}{title} is missing on the host; {entry['id']} needs it there first.",
        f"Specify its package (package.path of {prerequisite['id']} in a catalogue file): then this run installs it "
        f"before {entry['id']}. Or install it yourself{restart}.",
    )
