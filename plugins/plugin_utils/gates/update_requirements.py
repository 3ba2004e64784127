# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight checks on what an update requires: KB831464, Windows, edition, a right in the organisation.

Requirement: A6 in docs/development/kb328839.md.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from ..formats.update import Update
from ..wording.lists import join_names
from .model import FAILED, PASSED, WARNING, Finding, View, read_data
from .setup import unfit_windows
from .windows_updates import maybe_superseded

IIS_FIX = "KB831464"
CONTENT_FILTER = "UCE Content Filter"
"""The object that the first Exchange 2003 SP2 of an organisation creates in Active Directory."""
GRANT_ORGANIZATION_RIGHT = (
    "Give the account that runs Setup the Exchange Administrator role on the organization (Exchange System Manager: "
    "Delegate control)."
)


def join_sentences(objections: Sequence[tuple[str, str]]) -> str:
    """Join sentences to one observation."""
    texts = [text.removesuffix(".") for text, _remedy in objections]
    return "; ".join(f"the{text[3:]}" if text.startswith("The ") else text for text in texts)


def iis_fix(view: View) -> Iterator[Finding]:
    """Check that hosts with Windows Server 2003 have KB831464 or get it first, if an update requires it."""
    for host in view.hosts_to_update:
        key = iis_fix_key_for(view, host)
        needs = view.needs(host)
        system = view.readable_hosts[host]["exchange"]["os"]
        if key is None or needs is None or system.get("name") != "server2003":
            continue
        if int(system.get("service_pack") or 0):
            yield Finding(host, PASSED, f"included in Windows service pack {system['service_pack']}")
        elif key in needs.missing:
            yield Finding(host, FAILED, join_sentences([needs.missing[key]]), needs.missing[key][1])
        elif key in needs.chain:
            yield Finding(host, PASSED, f"{IIS_FIX} is installed first, with its restart")
        else:
            yield Finding(host, PASSED, f"{IIS_FIX} is installed")


def iis_fix_key_for(view: View, host: str) -> str | None:
    """Return the key of KB831464 if an update requires it on this host."""
    needs = view.needs(host)
    keys = {str(update["id"]) for update in view.updates if str(update["result"].get("hotfix")).upper() == IIS_FIX}
    return next(iter(keys & needs.required), None) if needs else None


def windows_level(view: View) -> Iterator[Finding]:
    """Check that the update supports this Windows and its service pack."""
    yield from unfit_windows(view)
    yield from maybe_superseded(view)

    for host in view.hosts_to_update:
        system = view.readable_hosts[host]["exchange"]["os"]
        service_pack = int(system.get("service_pack") or 0)
        required_packs = {
            str(update["id"]): int(row["least"])
            for update in view.chain(host)
            for row in service_pack_conditions(update, "windows")
            if row["system"] == system.get("name")
        }
        unmet = {key: least for key, least in required_packs.items() if service_pack < least}

        if unmet:
            key, least = max(unmet.items(), key=lambda item: item[1])
            installed = f"service pack {service_pack}" if service_pack else "no service pack"
            yield Finding(
                host,
                FAILED,
                f"Windows {system['name']} has {installed}; {key} requires service pack {least}",
                f"Install Windows service pack {least} on the server. If the release notes of {key} allow "
                "the installed one, confirm it.",
            )
        elif required_packs:
            yield Finding(host, PASSED, f"Windows {system['name']} has service pack {service_pack}")


def edition(view: View) -> Iterator[Finding]:
    """Check that the service pack is meant for the server's edition of Exchange."""
    for host in view.hosts_to_update:
        server_edition = view.readable_hosts[host]["exchange"]["edition"]
        keys = [
            str(update["id"])
            for update in view.chain(host)
            if any(row["edition"] == server_edition for row in service_pack_conditions(update, "editions"))
        ]
        if keys:
            yield Finding(
                host,
                FAILED,
                f"the server is an Exchange {view.product(host)} Conferencing Server, to which {join_names(keys)} "
                "reportedly does not apply: it has its own updates",
                "Remove the server from this run. If the release notes allow the update, confirm it.",
            )


def organisation_right(view: View) -> Iterator[Finding]:
    """Check that the setup account may create the object that the first Exchange 2003 SP2 of an organisation needs."""
    updates_by_host = {
        host: [update for update in view.chain(host) if service_pack_conditions(update, "objects")]
        for host in view.hosts_to_update
    }
    updates = {str(update["id"]): update for of_host in updates_by_host.values() for update in of_host}
    if not updates:
        return

    organisations = view.directory["organizations"] if view.directory else None
    explanation = (
        f"the first {join_names(list(updates))} in an organization creates the object {CONTENT_FILTER} in Active "
        "Directory"
    )
    if not organisations:
        yield Finding(
            "",
            WARNING,
            f"{explanation}; without the directory it is unknown whether it exists",
            GRANT_ORGANIZATION_RIGHT,
        )
        return

    relevant = _organisations_of(view, [host for host, of_host in updates_by_host.items() if of_host], organisations)
    without_filter = [name for name in relevant if not organisations[name].get("content_filter")]
    logon = view.logon
    may_create = logon.get("may_add_content_filter", {})
    refused = [name for name in without_filter if may_create.get(name) is False]

    if not without_filter:
        yield Finding(
            "",
            PASSED,
            f"{CONTENT_FILTER} already exists; the first {join_names(list(updates))} would have to create it",
        )
    elif not all(
        view.is_installed_by_job(host, update) for host, of_host in updates_by_host.items() for update in of_host
    ):
        names = join_names(without_filter)
        text = (
            f"{explanation}; nobody has confirmed that the operator who runs Setup is Exchange Administrator of {names}"
        )
        yield Finding("", FAILED, text, f"{GRANT_ORGANIZATION_RIGHT} Then confirm it.")
    elif refused:
        text = f"{explanation}, and {view.tried_account} lacks the permission for that in {join_names(refused)}"
        yield Finding("", FAILED, text, GRANT_ORGANIZATION_RIGHT, cannot_be_confirmed=True)
    elif all(may_create.get(name) for name in without_filter):
        yield Finding("", PASSED, f"{explanation}, and {view.tried_account} has the permission for that")
    else:
        yield Finding(
            "",
            WARNING,
            f"{explanation}; it is unknown whether the setup account has the permission for that",
            GRANT_ORGANIZATION_RIGHT,
        )


def service_pack_conditions(update: Update, section: str) -> list[Mapping[str, Any]]:
    """Return the requirements of an Exchange service pack: the matching rows of ``section`` in data/conditions.yml."""
    service_pack = update["result"].get("service_pack")
    if service_pack is None:
        return []
    return [
        row
        for row in read_data("conditions.yml")[section]
        if row["product"] == str(update["product"]) and int(service_pack) >= row["service_pack"]
    ]


def _organisations_of(view: View, hosts: Sequence[str], known: Collection[str]) -> list[str]:
    """Return the organisations of these hosts' servers, or all of them if the directory does not know."""
    names = {str(view.readable_hosts[host]["exchange"]["computer_name"] or host).upper() for host in hosts}
    for cluster in view.clusters:
        if set(cluster.members) & set(hosts):
            groups = cluster.state["groups"].values()
            names |= {str(group["network_name"]).upper() for group in groups if group["network_name"]}
    servers = view.directory_servers
    of_servers = {servers[name]["organization"] for name in names if name in servers}
    return sorted(name for name in known if name in of_servers) or sorted(known)
