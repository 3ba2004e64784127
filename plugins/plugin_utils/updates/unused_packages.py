# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packages on the control node that are for none of the servers, as after the download for another CU."""

from collections.abc import Collection, Iterable
from pathlib import PurePosixPath

from ..formats.host import Exchange
from ..formats.update import Update
from . import levels, security
from .kinds import kind_of
from .patch_baseline import PatchBaseline


def unused_packages(baseline: PatchBaseline, servers: Collection[Exchange]) -> list[Update]:
    """Return the updates whose package fits no server, neither now nor after a cumulative update of the run."""
    builds = [server["build"] for server in servers]
    builds += [entry["result"]["build"] for entry in baseline.updates.specified if kind_of(entry).is_cumulative_update]

    def fits(entry: Update) -> bool:
        if kind_of(entry).is_security_update:
            return any(security.is_for_same_cu(entry, build) for build in builds)
        # A cumulative update of the run may fit only after another one.
        is_planned = kind_of(entry).is_cumulative_update and entry["id"] in baseline.specified_keys
        return is_planned or any(levels.applies(entry, server) for server in servers)

    on_control_node = [
        entry for entry in baseline.catalogue.values() if (entry["package"]["path"] or "").startswith("/")
    ]
    return [entry for entry in on_control_node if servers and not fits(entry)]


def describe_unused(entries: Iterable[Update]) -> str:
    """Return the files with what they are for, as text that follows "No server of this run can use"."""
    return ", ".join(
        f"{PurePosixPath(str(entry['package']['path'])).name} ({entry.get('cumulative_update') or entry['title']})"
        for entry in entries
    )
