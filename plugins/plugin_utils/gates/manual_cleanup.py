# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Mitigations and overrides that an administrator has to remove after the update that repairs their cause."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from ..dag.names import quote
from ..formats.organization import SettingOverride
from ..updates.security import parts
from .model import View, read_data


def manual_cleanup(view: View) -> Iterator[str]:
    """Yield the tasks that remain after the run ("SERVER: what, why, and how")."""
    if view.organization is None:
        return
    data, servers = read_data("leftovers.yml"), view.organization["servers"]
    builds = {
        host: _build_after(view, host)
        for host in view.readable_hosts
        if view.is_modern(host) and not view.has_only_tools(host)
    }
    for host, build in builds.items():
        server = servers.get(view.computer(host))
        for name in server["mitigations"] if server else ():
            row = data["mitigations"].get(str(name))
            if row and _includes_repair(row["since"], build):
                how = row["do"].format(server=quote(view.computer(host)))
                yield f"{host}: the mitigation {name} is no longer needed, and stays active: {row['why']}. {how}."
    # Overrides apply to all servers, and a server without the update still needs them.
    for override in view.organization["overrides"] or []:
        row = data["overrides"].get(override["name"])
        if row and _is_set(row, override) and all(_includes_repair(row["since"], build) for build in builds.values()):
            yield f"The override {override['name']} is no longer needed: {row['why']}. {row['do']}."


def _build_after(view: View, host: str) -> str:
    chain = [update for update in view.chain(host) if parts(update["result"].get("build"))]
    return str((chain[-1] if chain else {"result": view.readable_hosts[host]["exchange"]})["result"]["build"])


def _is_set(row: Mapping[str, str], override: SettingOverride) -> bool:
    wanted = row.get("parameter")
    return wanted is None or wanted in {str(each).replace(" ", "").lower() for each in override["parameters"]}


def _includes_repair(since: Iterable[str], build: str) -> bool:
    """Return whether a build contains the repair, by its own cumulative update or because it is newer than all."""
    mine, lines = parts(build), {parts(each)[:3]: parts(each) for each in since}
    return mine >= lines[mine[:3]] if mine[:3] in lines else all(mine[:3] > line for line in lines)
