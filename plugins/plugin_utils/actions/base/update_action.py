# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Base class of actions with updates: it finds the catalogue entries of the updates that the user names."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import UTC, date, datetime
from typing import Any

from ansible.errors import AnsibleError

from ...exchange.catalogue import load as catalogue
from ...exchange.catalogue.catalogue_file import refers_to_missing_file
from ...exchange.catalogue.check import CatalogueError
from ...exchange.catalogue.guide_file import newest_guide
from ...exchange.catalogue.harmful import harmful
from ...exchange.catalogue.modern_exchange import product_and_cu, read_installed
from ...exchange.installer.install_checks import expected_earlier_update
from ...formats.update import Update
from ...hosts.errors import Refused, sentence
from ...hosts.session import Session
from ...run.progress import RUN
from ...run.run_state import RunState
from ...settings.update_keys import UnknownUpdate, is_newest, update_keys
from ...updates import security, versions
from ...updates.guide import Guide, with_published
from ...updates.kinds import kind_of
from ...updates.paid_updates import NEEDS_CONTRACT, needs_contract
from ...updates.patch_baseline import PatchBaseline
from ...updates.updates import with_required
from ..folders import control_file, folders
from ..plan import planned_catalogue
from ..plan.planned_catalogue import Catalogue
from .action import ControlAction


class UpdateAction(ControlAction):
    """An action with the options ``update`` or ``updates``, and ``catalogue``.

    If it works on a host, ``HostAction`` is its second base class.

    A server's return to service must not depend on a package folder or a catalogue file. So in the collection's roles
    a fault of these fails no task: it is added to ``catalogue_faults``, which the preflight checks and the plan refuse.
    """

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Begin without a catalogue."""
        self.catalogue_faults: dict[str, str] = {}
        """What is wrong with package folders and catalogue files -> its remedy."""
        self._catalogues: dict[tuple[str, ...], dict[str, Update]] = {}
        return super().run(tmp, task_vars)

    @property
    def defers_catalogue_faults(self) -> bool:
        """True if a later task reports the faults of package folders and catalogue files."""
        return self._task_variables.get("ansible_collection_name") == "mailops.exchange"

    @property
    def follows_plan(self) -> bool:
        """True if the task is a part of a run that has started."""
        return self._run.started

    @property
    def _run(self) -> RunState:
        return RunState.of(self._task_variables.get(RUN))

    def update(self, options: dict[str, Any]) -> Update:
        """Return the catalogue entry of the update. The option ``verify`` can change how its package is verified.

        Raises CatalogueError for a mistake in the catalogue. Raises Refused for an unknown update and for a missing
        file of the custom catalogue.
        """
        return self.known_updates(options, [options["update"]])[options["update"]]

    def named_updates(self, options: dict[str, Any]) -> list[Update]:
        """Return the entries of the option ``updates`` in their order. Raises the same errors as ``update``."""
        known = self.known_updates(options, options["updates"])
        return [known[key] for key in options["updates"]]

    def updates_of_run(self, options: dict[str, Any], *, packaged: bool = False) -> list[Update]:
        """Return these entries with their prerequisites. ``packaged``: leave out prerequisites without a package."""
        known = self.known_updates(options, options["updates"])
        return with_required(known, options["updates"], packaged=packaged)

    def known_updates(self, options: dict[str, Any], keys: list[str]) -> dict[str, Update]:
        """Return the whole catalogue. Raises the same errors as ``update`` if one of the keys is unknown.

        Keys in another spelling, numbers of KB articles and names of releases are replaced in ``options`` by the keys
        of the catalogue. If a deferred fault leaves it open what they mean, ``updates`` becomes empty.
        """
        try:
            known, keys_by_name = self._with_keys(options, keys)
        except (CatalogueError, Refused) as error:
            if options.get("update") or (isinstance(error, UnknownUpdate) and not self.catalogue_faults):
                raise
            self._defer(error)
            known = catalogue.load()
            keys_by_name = {}
            options["updates"] = []

        newest = {
            catalogue_key for key, meant_keys in keys_by_name.items() if is_newest(key) for catalogue_key in meant_keys
        }
        known |= {key: {**known[key], security.OR_NEWER: True} for key in newest}

        if options.get("update"):
            options["update"] = keys_by_name.get(options["update"], [options["update"]])[0]
        if options.get("updates"):
            options["updates"] = list(
                dict.fromkeys(
                    catalogue_key for key in options["updates"] for catalogue_key in keys_by_name.get(key, [key])
                )
            )

        if options.get("verify"):
            known = {key: _with_verification(update, options["verify"]) for key, update in known.items()}

        known |= {key: {**entry, NEEDS_CONTRACT: True} for key, entry in known.items() if needs_contract(entry)}
        security_updates = {key: entry for key, entry in known.items() if kind_of(entry).is_security_update}
        last_by_cu = security.last_update_by_cu(list(security_updates.values()))
        known |= {key: {**entry, security.LAST_UPDATE_BY_CU: last_by_cu} for key, entry in security_updates.items()}

        if options.get("copy_medium"):
            known = {
                key: {**update, "package": {**update["package"], "copy": True}}
                if kind_of(update).is_cumulative_update
                else update
                for key, update in known.items()
            }
        return known

    def harmful_updates(self, options: dict[str, Any]) -> dict[str, Any]:
        """Return the updates that are known to harm Exchange, including those of the custom catalogue."""
        if planned := self._read_copy(options["catalogue"]):
            return planned.harms
        try:
            return harmful([self._site_catalogue(path) for path in options["catalogue"]])
        except (CatalogueError, Refused) as error:
            self._defer(error)
            return harmful()

    def patch_baseline(self, options: dict[str, Any], known: Mapping[str, Update], built_in: date) -> PatchBaseline:
        """Return what the servers are compared with.

        ``known``: the result of ``known_updates``. ``built_in``: the date of the collection's own catalogue.
        """
        today = datetime.now(UTC).date()
        guide = self._guide(options, built_in, today)
        return PatchBaseline(
            catalogue=with_published(known, guide),
            today=today,
            specified_keys=options["updates"],
            catalogue_date=max(built_in, guide.checked) if guide else built_in,
            harms=self.harmful_updates(options),
            guide=guide,
        )

    def _guide(self, options: dict[str, Any], built_in: date, today: date) -> Guide | None:
        try:
            return newest_guide([self._site_catalogue(path) for path in options["catalogue"]], built_in, today)
        except (CatalogueError, Refused) as error:
            # A file that changes after the plan must not stop the run.
            if not self.follows_plan:
                self._defer(error)
            return None

    def keep_catalogues(self, sources: Mapping[str, dict[str, str]]) -> None:
        """Let the later tasks of the run use the catalogues that this task has read.

        ``sources``: key of an update -> ``planned`` of its package.
        """
        for setting, updates in self._catalogues.items():
            with_sources = updates.copy()
            for key in sources.keys() & updates.keys():
                with_sources[key] = {**updates[key], "package": {**updates[key]["package"], "planned": sources[key]}}
            planned = Catalogue(with_sources, self.harmful_updates({"catalogue": setting}))
            try:
                planned_catalogue.save(self._run, setting, planned)
            except OSError as error:
                # The later tasks would read the files again, and take whatever is there by then.
                what = f"The catalogue of this run cannot be saved in Ansible's temporary folder: {error.strerror}."
                self.catalogue_faults[what] = (
                    "Free space on the control node, or set ANSIBLE_LOCAL_TEMP to another folder."
                )

    def _with_keys(self, options: dict[str, Any], names: list[str]) -> tuple[dict[str, Update], dict[str, list[str]]]:
        """Return the catalogue, and the keys for each name. Raises the same errors as ``update``."""
        known = dict(self._catalogue(tuple(options["catalogue"])))
        keys_by_name = {name: update_keys(name, known) for name in names}
        without_file = [key for keys in keys_by_name.values() for key in keys if refers_to_missing_file(known[key])]
        if without_file and not self.follows_plan:
            # Load it again to raise the error that names the folders searched.
            catalogue.load([*map(self._site_catalogue, options["catalogue"])], folders(), without_file, [])
        return known, keys_by_name

    def _catalogue(self, setting: tuple[str, ...]) -> dict[str, Update]:
        """Return the catalogue with the files and folders of a setting. A task reads them only once."""
        if setting not in self._catalogues:
            planned = self._read_copy(setting)
            self._catalogues[setting] = planned.updates if planned else self._read_catalogue(setting)
        return self._catalogues[setting]

    def _read_copy(self, setting: Sequence[str]) -> Catalogue | None:
        return planned_catalogue.read(self._run, setting) if self.follows_plan else None

    def _read_catalogue(self, setting: Sequence[str]) -> dict[str, Update]:
        errors: list[CatalogueError] = []
        files = [self._site_catalogue(path) for path in setting]
        try:
            return catalogue.load(files, folders(), unusable=errors)
        finally:
            for error in errors:
                self._defer(error)

    def _defer(self, error: CatalogueError | Refused) -> None:
        """Add an error to ``catalogue_faults``, or raise it if no later task would report it."""
        if not self.defers_catalogue_faults:
            raise error
        self.catalogue_faults[sentence(str(error))] = sentence(error.remedy, capital=True)

    def resolve_options(self, session: Session, options: dict[str, Any]) -> None:
        """Replace the name of a release by its security update for this host. Raises Refused if there is none."""
        name = options.get("update")
        if not name or not self._stands_for_several(str(name), options):
            return

        installed = read_installed(session)
        if installed is None:
            raise Refused(
                f"{name} is for Exchange 2013 and later, which {session.host} does not have",
                remedy="Remove it for this host",
            )

        entries = self.named_updates({"catalogue": options["catalogue"], "updates": [name]})
        product_entries = [entry for entry in entries if entry["product"] == installed.product]
        update = security.newest_for_build(product_entries, installed.build)
        if update is None:
            what, remedy = security.wrong_cu_problem(
                product_entries or entries, installed.build, product_and_cu(installed.build)[1]
            )
            # In check mode, an earlier task may be about to install a cumulative update that the release is for.
            after_earlier_update = [
                candidate
                for candidate in entries
                if expected_earlier_update(session, candidate, installed.product, installed.build)
            ]
            update = max(
                after_earlier_update or entries,
                key=lambda candidate: versions.build_numbers(candidate["result"]["build"]),
            )
            expected = expected_earlier_update(session, update, installed.product, installed.build)
            session.caller.refuse(Refused(what, remedy=remedy), expected)

        options["update"] = str(update["id"])

    def _stands_for_several(self, name: str, options: dict[str, Any]) -> bool:
        """Return whether a name stands for the packages of several builds. A user may spell it in another way."""
        if security.is_release(name) or name == security.ALL_IN_FOLDER:
            return True
        if self._caller.is_ours or not self.is_public:
            return False
        return len(self.named_updates({"catalogue": options["catalogue"], "updates": [name]})) > 1

    def _site_catalogue(self, path: str) -> str:
        """Return the full path of a custom catalogue file. Search last where Ansible looks for files of a role."""
        try:
            return control_file(path, "mailops_exchange_catalogue")
        except Refused:
            with suppress(AnsibleError):
                return str(self._find_needle("files", path))
            raise


def _with_verification(update: Update, option: str) -> Update:
    """Return an update whose package is verified as the option ``verify`` says.

    ``hash`` is the setting's default, so an entry without a hash keeps its own ``package.verify``.
    """
    if kind_of(update).is_cumulative_update:
        # A whole medium has no known hash. It is verified by its version.
        return update
    package = update["package"].copy()
    if option == "size":
        package["verify"] = "size"
    elif package["sha256"]:
        package["verify"] = "sha256"
    return {**update, "package": package}
