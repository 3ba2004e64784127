# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: say which update each file in a package folder is, on the control node."""

from typing import Any

from ..plugin_utils.actions.base.action import ControlAction
from ..plugin_utils.actions.folders import control_file, folders
from ..plugin_utils.exchange.catalogue.folder_report import examine_folders
from ..plugin_utils.hosts.errors import Refused, sentence


class ActionModule(ControlAction):
    """Fails if a file would stop a run, or if there is no package at all."""

    def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
        """Read the folders, and show the result for each file."""
        sources = [control_file(source.strip(), "package_sources") for source in options["sources"]]
        report = examine_folders(sources, folders())
        if lines := report.lines():
            self._show_wrapped(*lines)
        if report.refused:
            problems = [sentence(problem) for problem, _remedy in report.refused]
            remedies = dict.fromkeys(remedy for _problem, remedy in report.refused)
            raise Refused("\n".join(problems), remedy="\n".join(remedies))
        if not report.recognized:
            raise Refused(
                f"there is no package of an update in {', '.join(sources)}",
                remedy="Save Microsoft's .msp, .exe, .msu or .iso directly in the folder.",
            )
        return {"changed": False, "msg": f"Packages that a run can install: {len(report.recognized)}."}
