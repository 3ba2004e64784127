# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gates on what an update requires of the server and its organisation: KB831464 (A6), Windows, edition, a right."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from ..formats.update import Update
from .model import FAILED, PASSED, WARNING, Finding, View, join_names, read_data
from .setup import unfit_windows
from .windows_updates import maybe_superseded

IIS_FIX = "KB831464"
OBJECT = "UCE Content Filter"
_STATE = "who, when, what (mailops_exchange_statements)"
RIGHT = (
    "Give the account that runs Setup the Exchange Administrator role on the organization (Exchange System Manager: "
    "Delegate control)."
)


def join_sentences(objections: Sequence[tuple[str, str]]) -> str:
    """Join sentences to one observation."""
    texts = [text.removesuffix(".") for text, unused in objections]
    return "; ".join(f"the{text[3:]}" if text.startswith("The ") else text for text in texts)


def iis_fix(view: View) -> Iterator[Finding]:
    """Check that hosts with Windows Server 2003 have KB831464 or get it first, if an update requires it."""
    for host in view.open:
        key, needs = fix_of(view, host), view.needs(host)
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


def fix_of(view: View, host: str) -> str | None:
    """Return the key of KB831464 if an update requires it on this host."""
    needs = view.needs(host)
    fixes = {str(each["id"]) for each in view.updates if str(each["result"].get("hotfix")).upper() == IIS_FIX}
    return next(iter(fixes & needs.required), None) if needs else None


def windows_level(view: View) -> Iterator[Finding]:
    """Check that the update supports this Windows and its service pack."""
    yield from unfit_windows(view)
    yield from maybe_superseded(view)
    for host in view.open:
        system = view.readable_hosts[host]["exchange"]["os"]
        pack = int(system.get("service_pack") or 0)
        asked = {
            str(update["id"]): int(row["least"])
            for update in view.chain(host)
            for row in asked_by(update, "windows")
            if row["system"] == system.get("name")
        }
        short = {key: least for key, least in asked.items() if pack < least}
        if short:
            key, least = max(short.items(), key=lambda each: each[1])
            have = f"service pack {pack}" if pack else "no service pack"
            yield Finding(
                host,
                FAILED,
                f"Windows {system['name']} has {have}; {key} requires service pack {least}",
                f"Install Windows service pack {least} on the server. If the release notes of {key} allow "
                f"the installed one, confirm it: {_STATE}.",
            )
        elif asked:
            yield Finding(host, PASSED, f"Windows {system['name']} has service pack {pack}")


def edition(view: View) -> Iterator[Finding]:
    """Check that the service pack is meant for the server's edition of Exchange."""
    for host in view.open:
        own = view.readable_hosts[host]["exchange"]["edition"]
        keys = [
            str(update["id"])
            for update in view.chain(host)
            if any(row["edition"] == own for row in asked_by(update, "editions"))
        ]
        if keys:
            yield Finding(
                host,
                FAILED,
                f"the server is an Exchange {view.product(host)} Conferencing Server, to which {join_names(keys)} "
                "reportedly does not apply: it has its own updates",
                f"Remove the server from this run. If the release notes allow the update, confirm it: {_STATE}.",
            )


def organisation_right(view: View) -> Iterator[Finding]:
    """Check that the setup account may create the object that the first Exchange 2003 SP2 of an organisation needs."""
    due = {host: [each for each in view.chain(host) if asked_by(each, "objects")] for host in view.open}
    updates = {str(each["id"]): each for some in due.values() for each in some}
    if not updates:
        return
    organisations = view.directory["organizations"] if view.directory else None
    first = f"the first {join_names(list(updates))} in an organization creates the object {OBJECT} in Active Directory"
    if not organisations:
        yield Finding("", WARNING, f"{first}; without the directory it is unknown whether it exists", RIGHT)
        return
    wanted = _organisations(view, [host for host, some in due.items() if some], organisations)
    lacking = [name for name in wanted if not organisations[name].get("content_filter")]
    account = view.logon
    able = account.get("may_add_content_filter", {})
    refused = [name for name in lacking if able.get(name) is False]
    if not lacking:
        yield Finding(
            "", PASSED, f"{OBJECT} already exists; the first {join_names(list(updates))} would have to create it"
        )
    elif not all(view.by_job(each) for each in updates.values()):
        names = join_names(lacking)
        text = f"{first}; nobody has confirmed that the operator who runs Setup is Exchange Administrator of {names}"
        yield Finding("", FAILED, text, f"{RIGHT} Then confirm it: {_STATE}.")
    elif refused:
        text = f"{first}, and {view.tried_account} lacks the permission for that in {join_names(refused)}"
        yield Finding("", FAILED, text, RIGHT, certain=True)
    elif all(able.get(name) for name in lacking):
        yield Finding("", PASSED, f"{first}, and {view.tried_account} has the permission for that")
    else:
        yield Finding(
            "", WARNING, f"{first}; it is unknown whether the setup account has the permission for that", RIGHT
        )


def asked_by(update: Update, what: str) -> list[Mapping[str, Any]]:
    """Return the requirements of an Exchange service pack: the matching rows of ``what`` in data/conditions.yml."""
    number = update["result"].get("service_pack")
    if number is None:
        return []
    return [
        row
        for row in read_data("conditions.yml")[what]
        if row["product"] == str(update["product"]) and int(number) >= row["service_pack"]
    ]


def _organisations(view: View, hosts: Sequence[str], known: Collection[str]) -> list[str]:
    """Return the organisations of these hosts' servers, or all of them if the directory does not know."""
    names = {str(view.readable_hosts[host]["exchange"]["computer_name"] or host).upper() for host in hosts}
    for cluster in view.clusters:
        if set(cluster.members) & set(hosts):
            groups = cluster.state["groups"].values()
            names |= {str(row["network_name"]).upper() for row in groups if row["network_name"]}
    servers = view.directory_servers
    own = {servers[name]["organization"] for name in names if name in servers}
    return sorted(name for name in known if name in own) or sorted(known)
