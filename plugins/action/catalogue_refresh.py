# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: write a catalogue file with the builds from Microsoft's Security Update Guide, on the control node."""

from datetime import UTC, date, datetime
from os.path import expanduser
from pathlib import Path
from typing import Any

from ..plugin_utils.actions import guide_sources
from ..plugin_utils.actions.base.action import ControlAction
from ..plugin_utils.actions.folders import control_file, folders
from ..plugin_utils.exchange.catalogue import catalogue_file, guide_file, guide_months
from ..plugin_utils.exchange.catalogue.check import CatalogueError
from ..plugin_utils.exchange.catalogue.guide_document import Document, document_id
from ..plugin_utils.exchange.catalogue.security_updates import catalogue_date
from ..plugin_utils.files import atomic_files
from ..plugin_utils.files.paths import exists
from ..plugin_utils.hosts import rehearsal
from ..plugin_utils.hosts.errors import Refused
from ..plugin_utils.updates.guide import Guide
from ..plugin_utils.updates.versions import build_numbers

_OTHER_FILE_REMEDY = "Specify another file in catalogue_file, or delete this one."


class ActionModule(ControlAction):
    """Replaces the file as a whole, and only if the documents prove the current builds."""

    def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
        """Read the documents, and write the file."""
        path = rehearsal.divert(_destination(options["dest"]))
        today = datetime.now(UTC).date()
        try:
            old = _read_existing_guide(path)
            documents = self._read_documents(options["source"].strip(), today)
            new, notes = guide_months.make_guide(documents, catalogue_date(), today)
            new = guide_months.keep_unclear_builds(old, new) if old else new
            if old and (lost := guide_months.builds_taken_back(old, new)):
                raise Refused(
                    f"the documents lack builds that the file already has: {', '.join(lost)}",
                    remedy="Get the documents again. If Microsoft has withdrawn these updates, delete the file first.",
                )
        except Refused as error:
            raise Refused(f"{path} was not written: {error.message}", remedy=error.remedy) from None

        text = guide_file.as_text(new)
        if new == old:
            outcome = "is up to date"
        elif self._task.check_mode:
            outcome = "would be written"
        else:
            _write(path, text)
            outcome = "was written"

        message = f"{path} {outcome}, with Microsoft's builds as of {new.checked}."
        lines = [
            *notes,
            *_describe_newest_builds(new),
            message,
            "It counts if it is listed in mailops_exchange_catalogue.",
        ]
        self._show_wrapped(*lines)

        result: dict[str, Any] = {"changed": new != old, "msg": message}
        if new.unclear:
            result["warnings"] = [f"Microsoft's documents have rows that cannot be understood. {path} lists them."]
        if self._task.diff:
            result["diff"] = {"before": guide_file.as_text(old) if old else "", "after": text}
        return result

    def _read_documents(self, source: str, today: date) -> list[Document]:
        if "://" not in source:
            documents, others = guide_sources.read_saved(Path(control_file(source, "catalogue_source")))
            if others:
                self._say(f"not read, because they are not named like documents: {', '.join(others)}")
            return documents
        guide_sources.check_address(source)
        documents = []
        for month in guide_months.months_to_read(catalogue_date(), today):
            self._say(f"downloading {document_id(month)}")
            if document := guide_sources.download(source, month):
                documents.append(document)
        return documents


def _destination(given: str) -> Path:
    """Return the file where the other playbooks look for it: an existing one, or a new one in the working folder."""
    if exists(given, folders()):
        return Path(control_file(given, "catalogue_file"))
    # Path.expanduser fails for an unknown user.
    return Path(*folders().working[:1], expanduser(given))  # noqa: PTH111


def _read_existing_guide(path: Path) -> Guide | None:
    """Return the content of an earlier file. Raises Refused for one with anything else, which would be lost."""
    if not exists(str(path), folders()):
        return None
    try:
        file = catalogue_file.read(str(path))
        if set(file.content.data or ()) - {catalogue_file.GUIDE}:
            raise Refused("it has entries of your own", remedy=_OTHER_FILE_REMEDY)
        return guide_file.parse_guide(file)
    except CatalogueError as error:
        raise Refused(f"it is damaged, or another kind of file ({error})", remedy=_OTHER_FILE_REMEDY) from None


def _write(path: Path, text: str) -> None:
    try:
        atomic_files.write(path, text)
    except OSError as error:
        raise Refused(
            f"{path} was not written: {error.strerror or error}",
            remedy="Specify a file in an existing folder that you can write to (catalogue_file).",
        ) from None


def _describe_newest_builds(guide: Guide) -> list[str]:
    """Return a line for the newest build of each cumulative update and of each Windows Server."""
    newest = {
        update.cumulative_update: update
        for update in sorted(guide.exchange, key=lambda entry: build_numbers(entry.build))
    }
    exchange = [f"{name}: {update.build} ({update.kb})" for name, update in newest.items()]
    windows = [
        f"Windows Server {name.removeprefix('server')}: {row.build} ({row.kb})" for name, row in guide.windows.items()
    ]
    if not exchange and not guide.unclear:
        exchange = ["Exchange: no security update that the collection does not know"]
    return [*exchange, *windows]
