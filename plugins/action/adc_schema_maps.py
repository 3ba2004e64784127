# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: export the schema maps of Active Directory Connector, or compare them with their export."""

import re
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from ..plugin_utils.actions.base.action import ControlAction
from ..plugin_utils.actions.base.results import format_epoch
from ..plugin_utils.actions.folders import record_folder
from ..plugin_utils.exchange.directory.controller import Directory
from ..plugin_utils.files import atomic_files
from ..plugin_utils.files.text import decode
from ..plugin_utils.hosts import rehearsal
from ..plugin_utils.hosts.clock import Clock
from ..plugin_utils.hosts.errors import Refused
from ..plugin_utils.up_to_2003.exchange.directory import schema_maps
from ..plugin_utils.wording.follow_up_tasks import task_for


class ActionModule(ControlAction):
    """Writes the maps to a file next to the change record, or compares them with that file."""

    def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
        """Export or compare the maps. Check mode only reads the directory."""
        if not (options["directory"] or {}).get("uri"):
            raise Refused(
                "the schema maps of Active Directory Connector cannot be read without the directory",
                remedy="Configure the directory (mailops_exchange_directory), or set mailops_exchange_connector to"
                " leave",
            )
        name = re.sub(r"[^\w.-]", "-", options["host"])
        folder = (
            rehearsal.divert(Path(options["folder"]).expanduser().absolute()) if options["folder"] else record_folder()
        )
        export_file = folder / f"connector-maps-{name}.json"
        ldif_file = folder / f"connector-maps-{name}.ldif"
        if options["state"] == "exported":
            return self._export(options, folder, export_file, ldif_file)
        return self._compare(options, export_file, ldif_file)

    def _export(self, options: dict[str, Any], folder: Path, export_file: Path, ldif_file: Path) -> dict[str, Any]:
        policy, maps = schema_maps.read_maps(Directory(**options["directory"]))
        planned = bool(options["step"])
        exported, is_trusted = _read_export(export_file) if export_file.exists() else (None, False)
        is_unchanged = exported == (policy, maps) and _restores_maps(ldif_file, policy, maps)

        # An upgrade that has begun may already have changed the maps. Then the earlier export counts, even one by
        # another user. The comparison warns if another user could have written the file.
        keeps_export = exported is not None and (options["begun"] or (is_trusted and is_unchanged))
        result = {
            # The step means that the maps are saved on the control node, whether by this run or an earlier one.
            "changed": planned or not keeps_export,
            "before": {"exported": not planned and keeps_export},
            "after": {"exported": True},
            "files": [str(export_file), str(ldif_file)],
            "attributes": {name: sum(map(len, values)) for name, values in maps.items()},
        }

        if self._task.check_mode:
            return {**result, "msg": f"The schema maps would be exported to {export_file}."}
        if keeps_export:
            return {**result, "msg": f"The schema maps are already in {export_file}."}

        try:
            folder.mkdir(parents=True, exist_ok=True)
            if export_file.exists():
                _archive_earlier_export(export_file, ldif_file)
            atomic_files.write(ldif_file, schema_maps.ldif_text(policy, maps))
            atomic_files.write(
                export_file, schema_maps.export_text(options["host"], policy, maps, format_epoch(Clock().now()))
            )
        except OSError as error:
            raise Refused(
                f"the schema maps cannot be written to {folder}: {error.strerror or error}",
                remedy="Check that the folder is writable and has free space",
            ) from error

        if options["begun"]:
            result["due"] = [
                task_for(
                    options["host"],
                    "the schema maps of Active Directory Connector were exported only after Setup "
                    "had started, so they may not be the originals.",
                )
            ]
        return {**result, "msg": f"The schema maps are in {export_file}; {ldif_file.name} restores them."}

    def _compare(self, options: dict[str, Any], export_file: Path, ldif_file: Path) -> dict[str, Any]:
        changed = bool(options["step"])
        result: dict[str, Any] = {
            "changed": changed,
            "before": {"compared": not changed},
            "after": {"compared": True},
            "files": [str(export_file), str(ldif_file)],
        }

        if self._task.check_mode:
            return {**result, "msg": "The schema maps would be compared with their export."}
        if not export_file.exists():
            raise Refused(
                f"there is no export of the schema maps in {export_file}",
                remedy="Copy the earlier run's export there from the control node that made it",
            )

        (policy, before), is_trusted = _read_export(export_file)
        # Other jobs of AWX usually have the same user and the same folder.
        is_trusted = is_trusted and not self._is_awx_job
        differences = schema_maps.differences(before, schema_maps.read_maps(Directory(**options["directory"]))[1])
        if not differences:
            reference = (
                "they were before the upgrade"
                if is_trusted
                else f"in {export_file}, which someone else may have written"
            )
            return {**result, "differences": [], "msg": f"The schema maps are as {reference}."}

        advice = f"To restore the earlier ones: ldapmodify -f {ldif_file}"
        if not (is_trusted and _restores_maps(ldif_file, policy, before)):
            advice = f"Review {ldif_file} before you restore from it: someone else may have written it."
        follow_up = (
            f"{options['host']}: the schema maps of Active Directory Connector differ from those before its "
            f"upgrade: {schema_maps.describe_differences(differences)}. Check whether the service pack changed them,"
            f" or customized rules are missing. {advice}"
        )
        return {**result, "differences": differences, "due": [follow_up], "msg": follow_up}


def _read_export(path: Path) -> tuple[tuple[str, schema_maps.Maps], bool]:
    """Return the exported maps from a file, and whether only this user can have written it."""
    try:
        content, is_trusted = atomic_files.read(path)
        return schema_maps.parse_export(decode(content), str(path)), is_trusted
    except OSError as error:
        raise Refused(f"{path} cannot be read: {error}", remedy="Move the file away") from error


def _restores_maps(ldif_file: Path, policy: str, maps: schema_maps.Maps) -> bool:
    """Return whether a file restores exactly these maps."""
    try:
        return atomic_files.read(ldif_file)[0] == schema_maps.ldif_text(policy, maps).encode()
    except OSError:
        return False


def _archive_earlier_export(path: Path, ldif_file: Path) -> None:
    """Rename the files of an earlier upgrade after the time when they were written."""
    stamp = datetime.fromtimestamp(path.stat().st_mtime, UTC).strftime("%Y%m%dT%H%M%SZ")
    for file in (path, ldif_file):
        if file.exists():
            file.replace(file.with_name(f"{file.stem}-{stamp}{file.suffix}"))
