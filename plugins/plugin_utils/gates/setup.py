# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gates on prerequisites of updates for Exchange 2013 and later, without which setup fails (D12).

The prerequisites are in data/setup.yml.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ..dag.names import quote
from ..hosts.process_names import running
from ..updates.kinds import kind_of
from ..updates.security import parts
from .model import FAILED, INFORMATION, PASSED, WARNING, Finding, View, join_names, read_data

_LOOK = "Check it by hand before the run begins."
_PACKAGES_BACK = (
    "Restore it with Microsoft's script FixInstallerCache.ps1 and the medium of the cumulative update that is "
    "installed now, not of a newer one."
)
_PATCHES_BACK = (
    "That of a security update is its .msp file, from the Microsoft Update Catalog: copy it to the place named, under "
    "the name it has there."
)
_DATABASE_BACK = (
    "Give each a database again, in the Exchange Management Shell: Set-Mailbox NAME -Database DATABASE, with "
    "-Arbitration for a SystemMailbox and the like, with -PublicFolder for one of public folders. Do not delete it. "
    "Then start again."
)
_DATABASES = "See in the Exchange Management Shell: Get-Mailbox -Arbitration | Format-List Name, Database"
_WITHOUT_POLICY = 'Take the server out of the policy "Turn on Script Execution" for the night, and run gpupdate there.'
Update = Mapping[str, Any]


def prerequisites(view: View) -> Iterator[Finding]:
    """Check that Windows has the .NET Framework, runtimes, features and services that setup needs."""
    yield from _script_policy(view)
    for host, updates in _due(view):
        seen = view.facts(host).get("setup")
        if seen is None:
            yield Finding(host, WARNING, "what setup asks of Windows could not be read", _LOOK)
            continue
        lost = seen.get("lost_folders") or []
        wrong = [
            *_framework(seen["framework"], updates),
            *_programs(seen["found"], updates[-1], bare=not view.asked_for_cmdlets(host)),
            *((f"the folder {each} is not there", f"Make the folder {each}; it may be empty.") for each in lost),
            *_rights(seen),
            *_shared_ports(view, host),
            *([] if _has_unfinished_setup(view, host) else _services(view, host)),
        ]
        if wrong:
            said, remedies = zip(*wrong, strict=True)
            yield Finding(host, FAILED, "; ".join(said), " ".join(dict.fromkeys(remedies)))
        else:
            yield Finding(host, PASSED, f"Windows has what the setup of {updates[-1]['title']} asks for")
        if agents := seen.get("foreign_agents"):
            yield Finding(
                host,
                WARNING,
                f"transport agents of other makers: {join_names(agents)}. One that does not load in the new version"
                " keeps transport from starting",
                f"See that their makers support {updates[-1]['title']}. If transport does not start afterwards:"
                f" Disable-TransportAgent {quote(agents[0])}.",
            )


def _script_policy(view: View) -> Iterator[Finding]:
    """Yield a warning for servers that get only a security update, and whose scripts Group Policy restricts.

    Update rollups of Exchange 2010 and 2013 fail then, because they stop WMI, which PowerShell needs under that policy
    [V, KB 2810617]. Today's security updates stop WMI, too; whether they still fail is unknown.
    """
    upgraded = dict(_due(view))
    for host in view.open:
        patched = host not in upgraded and any(kind_of(each).one_of_many for each in view.chain(host))
        if patched and (view.facts(host).get("setup") or {}).get("script_policy"):
            what = "Group Policy sets which PowerShell scripts may run, which can make a security update fail halfway"
            yield Finding(host, WARNING, f"{what} (KB 2810617)", _WITHOUT_POLICY)


def installer_packages(view: View) -> Iterator[Finding]:
    """Check that Windows still has the packages of the installed version, which it needs to patch or replace it."""
    for host in view.open:
        needed = {kind_of(each).replaced_packages for each in view.chain(host)} - {""}
        if not needed:
            continue
        seen = view.facts(host).get("setup")
        packages = [each for each in (seen or {}).get("lost_packages", []) if "all" in needed or "Exchange" in each]
        if seen is None:
            yield Finding(host, WARNING, "the packages in the folder Installer of Windows could not be read", _LOOK)
        elif lost := [*packages, *seen.get("lost_patches", [])]:
            remedies = [_PACKAGES_BACK] if packages else []
            remedies += [_PATCHES_BACK] if seen.get("lost_patches") else []
            said = f"Windows has lost the package of {join_names(lost)}"
            yield Finding(host, FAILED, said, f"{' '.join(remedies)} Then start again.")
        else:
            yield Finding(host, PASSED, "the packages of the installed version are there")


def open_files(view: View) -> Iterator[Finding]:
    """Check that no program keeps files of Exchange open, apart from an installation of this collection."""
    table = read_data("setup.yml")["open_files"]
    for host, unused in _due(view):
        processes = view.facts(host).get("processes")
        if processes is None:
            yield Finding(host, WARNING, "the processes could not be read", _LOOK)
            continue
        busy = running(processes, table)
        if not busy:
            yield Finding(host, PASSED, "no program that setup would wait for")
        elif view.state(host).installing:
            yield Finding(host, INFORMATION, f"{join_names(busy)} runs, as the setup that this run goes on with does")
        else:
            remedies = dict.fromkeys(table[image.lower()] for image in busy)
            yield Finding(host, FAILED, f"{join_names(busy)} runs", f"{' '.join(remedies)} Then start again.")


def coexistence(view: View) -> Iterator[Finding]:
    """Check that the organisation has no server with which setup refuses to coexist."""
    updates = {str(each["id"]): each for host, some in _due(view) if not view.is_edge(host) for each in some}
    if not updates:
        return
    told = (view.directory or {}).get("servers")
    servers = {**(told or {}), **_own_servers(view)}
    last = max(updates.values(), key=lambda each: parts(each["result"]["build"]))
    refused = [row for row in read_data("setup.yml")["refuses"] if _since(row["from"], last)]
    found = {name: row for name, entry in sorted(servers.items()) for row in refused if _is_of(entry, row)}
    if found:
        said = join_names([f"{name} ({row['title']})" for name, row in found.items()])
        announced = all(row.get("announced") for row in found.values())
        sure = ", as Microsoft has announced" if announced else ""
        in_place = any(row.get("in_place") for row in found.values())
        yield Finding(
            "",
            FAILED,
            f"the setup of {last['title']} refuses to work beside {said}{sure}",
            "Move what these servers still hold, and uninstall Exchange there. If one no longer exists, remove the "
            "rest of it from Active Directory."
            + (
                " CU14 and CU15 of Exchange 2019 become Subscription Edition in place, by a run of their own before."
                if in_place
                else ""
            )
            + (
                " Where its release notes say that it works beside them, override the gate with that as the reason."
                if announced
                else ""
            ),
        )
    elif told is not None:
        yield Finding("", PASSED, f"no server beside which the setup of {last['title']} refuses to work")


def system_mailboxes(view: View) -> Iterator[Finding]:
    """Check that none of Exchange's own mailboxes has lost its database."""
    found = (view.directory or {}).get("lost_mailboxes")
    if found is None or not any(view.asked_for_cmdlets(host) for host, _updates in _due(view)):
        return
    if found["names"] is None:
        yield Finding("", WARNING, f"whether one has lost its database is not known: {found['problem']}", _DATABASES)
    elif found["names"]:
        yield Finding("", FAILED, f"without a database: {join_names(found['names'])}", _DATABASE_BACK)
    else:
        yield Finding("", PASSED, "none has lost its database")


def unfit_windows(view: View) -> Iterator[Finding]:
    """Check that the cumulative update supports this version of Windows. Unknown versions are left to setup."""
    systems = read_data("setup.yml")["windows"]
    known = {each for some in systems.values() for each in some}
    for host, updates in _due(view):
        name, last = (view.readable_hosts[host]["exchange"].get("os") or {}).get("name"), updates[-1]
        if name in known and name not in systems.get(str(last["product"]), known):
            way = (
                "Install the management tools on a computer with one of these, or with Windows 10 or later."
                if view.has_only_tools(host)
                else "Set up a new server on one of these and move the mailboxes there: Windows is not upgraded under "
                "Exchange."
            )
            yield Finding(
                host,
                FAILED,
                f"{last['title']} does not run on Windows {name}, but on {join_names(systems[str(last['product'])])}",
                f"{way} Take this {'computer' if view.has_only_tools(host) else 'server'} out of the run.",
                certain=True,
            )


def without_role(view: View, host: str) -> Finding | None:
    """Return a finding if the setup account is certainly not in the role group that setup requires, or None."""
    account = (view.directory or {}).get("account") or {}
    if account.get("organization_management") is not False or host not in dict(_due(view)):
        return None
    if not view.asked_for_cmdlets(host):
        return None
    return Finding(
        host,
        FAILED,
        f"{view.tried_account} is not in Exchange's role group Organization Management, and the setup of a cumulative "
        "update refuses to begin without that",
        f"Add {view.tried_account} to Organization Management, at least for the night, and start again.",
        certain=True,
    )


def _due(view: View) -> Iterator[tuple[str, list[Update]]]:
    """Yield the open hosts that get cumulative updates, with these in their order."""
    for host in view.open:
        if found := [each for each in view.chain(host) if kind_of(each).whole]:
            yield host, found


def _has_unfinished_setup(view: View, host: str) -> bool:
    """Return whether a setup has stopped and disabled services, which the run will restore."""
    return view.state(host).installing or bool(view.readable_hosts[host]["exchange"].get("unfinished_setup"))


def _framework(found: int | None, updates: list[Update]) -> Iterator[tuple[str, str]]:
    """Yield problems with .NET Framework: too old for one of the updates, or too new for an old update."""
    table = read_data("setup.yml")
    order: dict[str, int] = table["releases"]
    version = next((name for name, number in reversed(order.items()) if (found or 0) >= number), None)
    have = f".NET Framework {version}" if version else "no .NET Framework that is new enough"
    for update in updates:
        rows = [row for row in table["framework"].get(str(update["product"]), []) if row["build"] <= _third(update)]
        if not rows:
            continue
        least, newest = rows[-1]["least"], rows[-1]["newest"]
        if (found or 0) < order[least]:
            yield (
                f"there is {have}, and {update['title']} asks for {least}",
                f"Install .NET Framework {least} and restart the server. Where the cumulative update that it has now "
                "is not made for that version, do so immediately before this run.",
            )
        elif newest and version and order[version] > order[newest]:
            yield (
                f"there is {have}, and {update['title']} runs with {newest} at most",
                f"Leave {update['id']} out of this run, and go to a later cumulative update at once.",
            )


def _programs(found: list[str], update: Update, *, bare: bool) -> Iterator[tuple[str, str]]:
    """Yield the missing programs. ``bare``: an Edge Transport server, or a computer with only the management tools."""
    for word, row in read_data("setup.yml")["programs"].items():
        wanted = _since(row["from"], update) and not _since(row.get("until") or {}, update)
        if wanted and word not in found and (row["edge"] or not bare):
            yield f"{row['title']} is missing", f"Install {row['title']}: {row['get']}."


def _rights(seen: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield rights that setup needs, and that a policy or an administrator has removed."""
    if seen.get("event_log_closed"):
        yield (
            "administrators may not write to the event log Application, and setup stops at its first entry there",
            r"Give them that right in CustomSD below HKLM\SYSTEM\CurrentControlSet\Services\EventLog\Application, or "
            "in the policy that sets it.",
        )
    if seen.get("script_policy"):
        yield (
            "Group Policy sets which PowerShell scripts may run, and setup fails or refuses to start with that",
            _WITHOUT_POLICY,
        )


def _shared_ports(view: View, host: str) -> Iterator[tuple[str, str]]:
    """Yield receive connectors of two transport services with the same binding, at which setup fails halfway.

    [V, practical365.com on receive connector conflicts]
    """
    server = ((view.organization or {}).get("servers") or {}).get(view.computer(host)) or {}
    bound: dict[str, dict[str, str]] = {}
    for each in server.get("connectors") or []:
        for binding in each["bindings"]:
            bound.setdefault(binding, {}).setdefault(each["role"], each["name"])
    for names in dict.fromkeys(tuple(each.values()) for each in bound.values() if len(each) > 1):
        where = join_names([binding for binding, each in bound.items() if tuple(each.values()) == names])
        yield (
            f"the receive connectors {' and '.join(names)} belong to different transport services, and share {where}",
            "Give the one that was added later the TransportRole of the other (Set-ReceiveConnector), or another port.",
        )


def _services(view: View, host: str) -> Iterator[tuple[str, str]]:
    """Yield services that do not run or start as setup requires."""
    table = read_data("setup.yml")["services"]
    # Services that an update has left disabled have a gate of their own, services_enabled, with one remedy for all.
    left_out = {name.casefold() for name in view.readable_hosts[host]["exchange"].get("left_disabled") or {}}
    left_out |= {name.casefold() for name in table["not_on_edge"] if view.is_edge(host)}
    left_out |= {name.casefold() for name in table["not_with_tools"] if view.has_only_tools(host)}
    services = {name.casefold(): each for name, each in (view.facts(host).get("services") or {}).items()}
    known = {name: each for name, each in services.items() if name not in left_out}
    for name in table["running"]:
        if known.get(name.casefold(), {}).get("state", "running") not in ("running", "start_pending"):
            yield f"the service {name} does not run", f"Start {name}, and have it start with Windows."
    for name, usual in table["start_types"].items():
        found = known.get(name.casefold(), {}).get("start_type")
        if found == "disabled" or (name in table["automatic"] and found not in ("auto", None)):
            said = "is disabled" if found == "disabled" else "does not start with Windows"
            yield f"the service {name} {said}", f"Restore the start type of {name}: sc config {name} start= {usual}."
    for name in (view.facts(host).get("setup") or {}).get("deleted_services", []):
        yield (
            f"Windows is about to delete the service {name}",
            "Close what shows or holds services (services.msc, Task Manager, monitoring), and restart the server.",
        )


def _own_servers(view: View) -> dict[str, dict[str, str]]:
    """Return the organisation's servers in this run, in the form of the directory."""
    return {
        view.computer(host): {"product": view.product(host), "serial_number": f"Version {found['exchange']['build']}"}
        for host, found in view.readable_hosts.items()
        if view.is_modern(host) and view.asked_for_cmdlets(host)
    }


def _is_of(server: Mapping[str, Any], row: Mapping[str, Any]) -> bool:
    """Return whether a server from the directory matches a row, by its product or its version."""
    if "product" in row:
        return bool(server.get("product") == row["product"])
    return f"Version {row['version']}" in str(server.get("serial_number"))


def _since(table: Mapping[str, int], update: Update) -> bool:
    """Return whether a table of products and builds applies to an update."""
    return _third(update) >= table.get(str(update["product"]), 1 << 31)


def _third(update: Update) -> int:
    """Return the part of a build that identifies its cumulative update."""
    return parts(update["result"]["build"])[2]
