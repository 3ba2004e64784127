# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Base class of actions with updates: it finds the catalogue entries of the updates that the user names."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from ansible.errors import AnsibleError

from ..exchange.catalogue import load as catalogue
from ..exchange.catalogue.catalogue_file import names_no_file
from ..exchange.catalogue.harmful import harmful
from ..exchange.catalogue.modern_exchange import level, read_installed
from ..formats.update import Update
from ..hosts.errors import Refused
from ..hosts.session import Session
from ..settings.update_keys import is_newest, update_keys
from ..updates import security
from ..updates.kinds import kind_of
from ..updates.paid_updates import OUT_OF_REACH, needs_contract
from ..updates.updates import with_required
from .action import ControlAction
from .folders import control_file, folders


class UpdateAction(ControlAction):
    """An action with the options ``update`` or ``updates``, and ``catalogue``.

    If it works on a host, ``HostAction`` is its second base class.
    """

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
        """Return these entries with the updates that they require. ``packaged``: see ``with_required``."""
        known = self.known_updates(options, options["updates"])
        return with_required(known, options["updates"], packaged=packaged)

    def known_updates(self, options: dict[str, Any], keys: list[str]) -> dict[str, Update]:
        """Return the whole catalogue. Raises the same errors as ``update`` if one of the keys is unknown.

        Keys in another spelling, numbers of KB articles and names of releases are replaced in ``options`` by the keys
        of the catalogue.
        """
        files = [self._site_catalogue(path) for path in options["catalogue"]]
        known = catalogue.load(files, folders())
        meant = {key: update_keys(key, known) for key in keys}
        away = [key for meant_keys in meant.values() for key in meant_keys if names_no_file(known[key])]
        if away:
            # Load it again to raise the error that names the folders searched.
            catalogue.load(files, folders(), away)
        newest = {one for key, meant_keys in meant.items() if is_newest(key) for one in meant_keys}
        known |= {key: {**known[key], security.OR_NEWER: True} for key in newest}
        if options.get("update"):
            options["update"] = meant.get(options["update"], [options["update"]])[0]
        if options.get("updates"):
            options["updates"] = list(dict.fromkeys(one for key in options["updates"] for one in meant.get(key, [key])))
        if options.get("verify"):
            verify = "sha256" if options["verify"] == "hash" else "size"
            # A whole medium has no known hash. It is verified by its version.
            known = {
                key: update if kind_of(update).whole else {**update, "package": {**update["package"], "verify": verify}}
                for key, update in known.items()
            }
        known |= {key: {**each, OUT_OF_REACH: True} for key, each in known.items() if needs_contract(each)}
        made = {key: each for key, each in known.items() if kind_of(each).one_of_many}
        served = security.last_packages(list(made.values()))
        known |= {key: {**each, security.SERVED: served} for key, each in made.items()}
        if options.get("copy_medium"):
            known = {
                key: {**update, "package": {**update["package"], "copy": True}} if kind_of(update).whole else update
                for key, update in known.items()
            }
        return known

    def harmful_updates(self, options: dict[str, Any]) -> dict[str, Any]:
        """Return the updates that are known to harm Exchange, including those of the custom catalogue."""
        return harmful([self._site_catalogue(path) for path in options["catalogue"]])

    def settle(self, session: Session, options: dict[str, Any]) -> None:
        """Replace the name of a release by its security update for this host. Raises Refused if there is none."""
        name = options.get("update")
        if not name or not (security.is_release(str(name)) or name == security.FOLDER):
            return
        installed = read_installed(session)
        if installed is None:
            raise Refused(
                f"{name} is for Exchange 2013 and later, which {session.host} does not have",
                remedy="Remove it for this host",
            )
        entries = self.named_updates({"catalogue": options["catalogue"], "updates": [name]})
        own = [entry for entry in entries if entry["product"] == installed.product]
        update = security.choose(own, installed.build)
        if update is None:
            what, remedy = security.unfit(own or entries, installed.build, level(installed.build)[1])
            raise Refused(what, remedy=remedy)
        options["update"] = str(update["id"])

    def _site_catalogue(self, path: str) -> str:
        """Return the full path of a custom catalogue file. Search last where Ansible looks for files of a role."""
        try:
            return control_file(path, "mailops_exchange_catalogue")
        except Refused:
            with suppress(AnsibleError):
                return str(self._find_needle("files", path))
            raise
