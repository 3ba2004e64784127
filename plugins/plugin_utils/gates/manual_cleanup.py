# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What an administrator has to see to after an update: a failed end of Setup, mitigations, a trial, and overrides."""

from collections.abc import Iterable, Iterator, Mapping

from ..formats.organization import SettingOverride
from ..formats.results import FollowUp
from ..updates import product_key
from ..updates.kinds import kind_of
from ..updates.setup_log import LOG_PATH
from ..updates.versions import build_numbers
from ..wording.follow_up_tasks import task_for
from .model import View, read_data


def manual_cleanup(view: View) -> Iterator[FollowUp | str]:
    """Yield the tasks that remain after the run: what, why, and how."""
    yield from _late_failures(view)
    yield from _protections_and_licences(view)
    yield from _needless_workarounds(view)


def _late_failures(view: View) -> Iterator[FollowUp]:
    for host, facts in view.readable_hosts.items():
        for key, installation in facts["installations"].items():
            if installation and installation.get("failed_late"):
                yield task_for(
                    host,
                    f"Setup for {key} has failed after its last role, so no run repeats it. Read the end of "
                    f"{LOG_PATH}, and complete the step that has failed.",
                )


def _protections_and_licences(view: View) -> Iterator[FollowUp]:
    """Name what the cmdlets show. Only Microsoft's current list says which mitigations a server needs."""
    for host in view.readable_hosts:
        server = view.organization_servers.get(view.computer_name(host))
        if server is None:
            continue

        blocked = server.get("blocked_mitigations", [])
        if blocked:
            yield task_for(
                host,
                f"It has blocked mitigations: {', '.join(blocked)}. Compare them with Microsoft's current list "
                "(Get-Mitigations.ps1), and unblock those that it still needs.",
            )

        # The service also lists its own test, which protects nothing [V, Microsoft's page on the service].
        applied = [name for name in server["mitigations"] if name not in blocked and not name.startswith("PING")]
        # V: microsoft/CSS-Exchange, issue 378
        if applied and any(kind_of(update).is_cumulative_update for update in view.chain(host)):
            yield task_for(
                host,
                f"A cumulative update can erase mitigations. Afterwards, check that these are back: "
                f"{', '.join(applied)} (Get-Mitigations.ps1, and the rules of URL Rewrite in IIS).",
                "mitigations",
            )

        if product_key.has_new_keys(server["version"]) and product_key.is_trial(server["edition"]):
            yield task_for(host, product_key.TRIAL_EDITION)


def _needless_workarounds(view: View) -> Iterator[str]:
    if view.organization is None:
        return

    table = read_data("leftovers.yml")
    builds = {
        host: _build_after(view, host)
        for host in view.readable_hosts
        if view.is_modern(host) and not view.has_only_tools(host)
    }

    # Overrides apply to all servers, and a server without the update still needs them.
    for override in view.organization["overrides"] or []:
        entry = table["overrides"].get(override["name"])
        if (
            entry
            and _has_listed_parameter(entry, override)
            and all(_includes_repair(entry["since"], build) for build in builds.values())
        ):
            yield f"The override {override['name']} is no longer needed: {entry['why']}. {entry['do']}."


def _build_after(view: View, host: str) -> str:
    """Return the build of Exchange that a host has after the run."""
    for update in reversed(view.chain(host)):
        if build_numbers(update["result"].get("build")):
            return str(update["result"]["build"])
    return str(view.readable_hosts[host]["exchange"]["build"])


def _has_listed_parameter(entry: Mapping[str, str], override: SettingOverride) -> bool:
    required_parameter = entry.get("parameter")
    return required_parameter is None or required_parameter in {
        str(parameter).replace(" ", "").lower() for parameter in override["parameters"]
    }


def _includes_repair(repaired_builds: Iterable[str], build: str) -> bool:
    """Return whether a build contains the repair, by its own cumulative update or because it is newer than all."""
    first_repaired_by_cu = {build_numbers(repaired)[:3]: build_numbers(repaired) for repaired in repaired_builds}
    installed_cu = build_numbers(build)[:3]
    if installed_cu in first_repaired_by_cu:
        return build_numbers(build) >= first_repaired_by_cu[installed_cu]
    return all(installed_cu > cu for cu in first_repaired_by_cu)
