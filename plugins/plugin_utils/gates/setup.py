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
from ..formats.host import DirectoryServer, SetupPrerequisites
from ..formats.incoming import read_as
from ..formats.update import Update
from ..hosts.process_names import running
from ..updates.broken_updates import half_installed_updates
from ..updates.kinds import kind_of
from ..updates.security import parts
from .model import FAILED, INFORMATION, PASSED, WARNING, Finding, View, join_names, read_data

_CHECK_MANUALLY = "Check it manually before the run."
_PACKAGES_BACK = (
    "Restore it with Microsoft's script FixInstallerCache.ps1 and the installation media of the installed cumulative "
    "update, not a newer one."
)
_PATCHES_BACK = (
    "For a security update, get its .msp file from the Microsoft Update Catalog, and copy it to the path and name "
    "shown."
)
_DATABASE_BACK = (
    "Assign each a database in the Exchange Management Shell: Set-Mailbox NAME -Database DATABASE, with -Arbitration "
    "for a SystemMailbox and the like, or -PublicFolder for a public folder mailbox. Do not delete it."
)
_DATABASES = "Check in the Exchange Management Shell: Get-Mailbox -Arbitration | Format-List Name, Database"
_WITHOUT_POLICY = (
    'Exempt the server from the policy "Turn on Script Execution" during the update, and run gpupdate there.'
)


def prerequisites(view: View) -> Iterator[Finding]:
    """Check that Windows has the .NET Framework, runtimes, features and services that setup needs."""
    yield from _script_policy(view)
    for host, updates in _due(view):
        seen = view.facts(host).get("setup")
        if seen is None:
            yield Finding(host, WARNING, "the Windows prerequisites could not be read", _CHECK_MANUALLY)
            continue
        lost = seen["lost_folders"]
        wrong = [
            *_framework(seen["framework"], updates),
            *_programs(seen["found"], updates[-1], bare=not view.asked_for_cmdlets(host)),
            *((f"the folder {each} is missing", f"Create the folder {each}; it may be empty.") for each in lost),
            *_rights(seen),
            *_shared_ports(view, host),
            *([] if _has_unfinished_setup(view, host) else _services(view, host)),
        ]
        if wrong:
            said, remedies = zip(*wrong, strict=True)
            yield Finding(host, FAILED, "; ".join(said), " ".join(dict.fromkeys(remedies)))
        else:
            yield Finding(host, PASSED, f"Windows meets the prerequisites of {updates[-1]['title']}")
        if agents := seen["foreign_agents"]:
            yield Finding(
                host,
                WARNING,
                f"third-party transport agents: {join_names(agents)}. One that does not load in the new version "
                "keeps transport from starting",
                f"Make sure that their vendors support {updates[-1]['title']}. If transport does not start "
                f"afterwards: Disable-TransportAgent {quote(agents[0])}.",
            )


def _script_policy(view: View) -> Iterator[Finding]:
    """Yield a warning for servers that get only a security update, and whose scripts Group Policy restricts.

    Update rollups of Exchange 2010 and 2013 fail then, because they stop WMI, which PowerShell needs under that policy
    [V, KB 2810617]. Today's security updates stop WMI, too; whether they still fail is unknown.
    """
    upgraded = dict(_due(view))
    for host in view.open:
        patched = host not in upgraded and any(kind_of(each).one_of_many for each in view.chain(host))
        if patched and (seen := view.facts(host).get("setup")) and seen.get("script_policy"):
            what = "Group Policy sets the PowerShell execution policy, which can make a security update fail halfway"
            yield Finding(host, WARNING, f"{what} (KB 2810617)", _WITHOUT_POLICY)


def installer_packages(view: View) -> Iterator[Finding]:
    """Check that Windows still has the packages of the installed version, which it needs to patch or replace it."""
    for host in view.open:
        needed = {kind_of(each).replaced_packages for each in view.chain(host)} - {""}
        if not needed:
            continue
        seen = view.facts(host).get("setup")
        if seen is None:
            yield Finding(host, WARNING, "the Windows Installer cache could not be read", _CHECK_MANUALLY)
            continue
        packages = [each for each in seen["lost_packages"] if "all" in needed or "Exchange" in each]
        if lost := [*packages, *seen["lost_patches"]]:
            remedies = [_PACKAGES_BACK] if packages else []
            remedies += [_PATCHES_BACK] if seen["lost_patches"] else []
            said = f"the Windows Installer cache lacks the package of {join_names(lost)}"
            yield Finding(host, FAILED, said, " ".join(remedies))
        else:
            yield Finding(host, PASSED, "the packages of the installed version are cached")


def open_files(view: View) -> Iterator[Finding]:
    """Check that no program keeps files of Exchange open, apart from an installation of this collection."""
    table = read_data("setup.yml")["open_files"]
    for host, unused in _due(view):
        processes = view.facts(host)["processes"]
        if processes is None:
            yield Finding(host, WARNING, "the processes could not be read", _CHECK_MANUALLY)
            continue
        busy = running(processes, table)
        if not busy:
            yield Finding(host, PASSED, "no running program would block Setup")
        elif view.state(host).installing:
            yield Finding(host, INFORMATION, f"{join_names(busy)} is running, as is the Setup that this run resumes")
        else:
            remedies = dict.fromkeys(table[image.lower()] for image in busy)
            yield Finding(host, FAILED, f"{join_names(busy)} runs", " ".join(remedies))


def coexistence(view: View) -> Iterator[Finding]:
    """Check that the organisation has no server with which setup refuses to coexist."""
    updates = {str(each["id"]): each for host, some in _due(view) if not view.is_edge(host) for each in some}
    if not updates:
        return
    servers = {**view.directory_servers, **_own_servers(view)}
    last = max(updates.values(), key=lambda each: parts(each["result"]["build"]))
    refused = [row for row in read_data("setup.yml")["refuses"] if _since(row["from"], last)]
    blocking = {name: row for name, entry in sorted(servers.items()) for row in refused if _is_of(entry, row)}
    if blocking:
        said = join_names([f"{name} ({row['title']})" for name, row in blocking.items()])
        announced = all(row.get("announced") for row in blocking.values())
        sure = ", as Microsoft has announced" if announced else ""
        in_place = any(row.get("in_place") for row in blocking.values())
        yield Finding(
            "",
            FAILED,
            f"Setup of {last['title']} does not allow coexistence with {said}{sure}",
            "Move what these servers still hold, and uninstall Exchange there. If one no longer exists, remove its "
            "leftovers from Active Directory."
            + (
                " Exchange 2019 CU14 and CU15 can be upgraded in place to Subscription Edition first, in a separate "
                "run."
                if in_place
                else ""
            )
            + (
                " If its release notes allow coexistence with them, override the check with that reason."
                if announced
                else ""
            ),
        )
    elif view.directory is not None:
        yield Finding("", PASSED, f"no server blocks coexistence with {last['title']}")


def system_mailboxes(view: View) -> Iterator[Finding]:
    """Check that none of Exchange's own mailboxes has lost its database."""
    lost = view.directory.get("lost_mailboxes") if view.directory else None
    if lost is None or not any(view.asked_for_cmdlets(host) for host, _updates in _due(view)):
        return
    if lost["names"] is None:
        yield Finding("", WARNING, f"it is unknown whether one has lost its database: {lost['problem']}", _DATABASES)
    elif lost["names"]:
        yield Finding("", FAILED, f"without a database: {join_names(lost['names'])}", _DATABASE_BACK)
    else:
        yield Finding("", PASSED, "none has lost its database")


def unfit_windows(view: View) -> Iterator[Finding]:
    """Check that the cumulative update supports this version of Windows. Unknown versions are left to setup."""
    systems = read_data("setup.yml")["windows"]
    known = {each for some in systems.values() for each in some}
    for host, updates in _due(view):
        name, last = view.readable_hosts[host]["exchange"]["os"].get("name"), updates[-1]
        if name in known and name not in systems.get(str(last["product"]), known):
            way = (
                "Install the management tools on a computer with one of these, or with Windows 10 or later."
                if view.has_only_tools(host)
                else (
                    "Set up a new server on one of these and move the mailboxes there: Exchange does not support an "
                    "in-place upgrade of Windows."
                )
            )
            yield Finding(
                host,
                FAILED,
                f"{last['title']} does not run on Windows {name}, only on {join_names(systems[str(last['product'])])}",
                f"{way} Remove this {'computer' if view.has_only_tools(host) else 'server'} from the run.",
                certain=True,
            )


def without_role(view: View, host: str) -> Finding | None:
    """Return a finding if the setup account is certainly not in the role group that setup requires, or None."""
    account = view.logon
    if account.get("organization_management") is not False or host not in dict(_due(view)):
        return None
    if not view.asked_for_cmdlets(host):
        return None
    return Finding(
        host,
        FAILED,
        f"{view.tried_account} is not in the Organization Management role group, which Setup requires for a "
        "cumulative update",
        f"Add {view.tried_account} to Organization Management, at least during the update.",
        certain=True,
    )


def _due(view: View) -> Iterator[tuple[str, list[Update]]]:
    """Yield the open hosts that get cumulative updates, with these in their order."""
    for host in view.open:
        if cumulative := [each for each in view.chain(host) if kind_of(each).whole]:
            yield host, cumulative


def _has_unfinished_setup(view: View, host: str) -> bool:
    """Return whether a setup has stopped and disabled services, which the run will restore."""
    facts = view.readable_hosts[host]
    return view.state(host).installing or bool(
        facts["exchange"].get("unfinished_setup") or half_installed_updates(facts)
    )


def _framework(release: int | None, updates: list[Update]) -> Iterator[tuple[str, str]]:
    """Yield problems with .NET Framework: too old for one of the updates, or too new for an old update."""
    table = read_data("setup.yml")
    order: dict[str, int] = table["releases"]
    version = next((name for name, number in reversed(order.items()) if (release or 0) >= number), None)
    have = f".NET Framework {version}" if version else "no .NET Framework that is new enough"
    for update in updates:
        rows = [row for row in table["framework"].get(str(update["product"]), []) if row["build"] <= _third(update)]
        if not rows:
            continue
        least, newest = rows[-1]["least"], rows[-1]["newest"]
        if (release or 0) < order[least]:
            yield (
                f"the server has {have}, and {update['title']} requires {least}",
                f"Install .NET Framework {least} and restart the server. If its current cumulative update does not "
                "support that version, do so immediately before this run.",
            )
        elif newest and version and order[version] > order[newest]:
            yield (
                f"the server has {have}, and {update['title']} supports {newest} at most",
                f"Omit {update['id']} from this run, and go directly to a later cumulative update.",
            )


def _programs(installed: list[str], update: Update, *, bare: bool) -> Iterator[tuple[str, str]]:
    """Yield the missing programs. ``bare``: an Edge Transport server, or a computer with only the management tools."""
    for word, row in read_data("setup.yml")["programs"].items():
        wanted = _since(row["from"], update) and not _since(row.get("until") or {}, update)
        if wanted and word not in installed and (row["edge"] or not bare):
            yield f"{row['title']} is missing", f"Install {row['title']}: {row['get']}."


def _rights(seen: SetupPrerequisites) -> Iterator[tuple[str, str]]:
    """Yield rights that setup needs, and that a policy or an administrator has removed."""
    if seen.get("event_log_closed"):
        yield (
            "administrators cannot write to the Application event log, so Setup would stop at its first entry",
            "Give them that right in CustomSD under "
            "HKLM\\SYSTEM\\CurrentControlSet\\Services\\EventLog\\Application, or in the policy that sets it.",
        )
    if seen.get("script_policy"):
        yield (
            "Group Policy sets the PowerShell execution policy, which makes Setup fail or refuse to start",
            _WITHOUT_POLICY,
        )


def _shared_ports(view: View, host: str) -> Iterator[tuple[str, str]]:
    """Yield receive connectors of two transport services with the same binding, at which setup fails halfway.

    [V, practical365.com on receive connector conflicts]
    """
    server = view.organization_servers.get(view.computer(host))
    bound: dict[str, dict[str, str]] = {}
    for each in (server.get("connectors") if server else None) or []:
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
    left_out = {name.casefold() for name in view.readable_hosts[host]["exchange"].get("left_disabled", {})}
    left_out |= {name.casefold() for name in table["not_on_edge"] if view.is_edge(host)}
    left_out |= {name.casefold() for name in table["not_with_tools"] if view.has_only_tools(host)}
    services = {name.casefold(): each for name, each in (view.facts(host).get("services") or {}).items()}
    known = {name: each for name, each in services.items() if name not in left_out}
    for name in table["running"]:
        if known.get(name.casefold(), {}).get("state", "running") not in ("running", "start_pending"):
            yield f"the service {name} is not running", f"Start {name}, and set it to start automatically."
    for name, usual in table["start_types"].items():
        start_type = known.get(name.casefold(), {}).get("start_type")
        if start_type == "disabled" or (name in table["automatic"] and start_type not in ("auto", None)):
            said = "is disabled" if start_type == "disabled" else "does not start automatically"
            yield f"the service {name} {said}", f"Restore the start type of {name}: sc config {name} start= {usual}."
    seen = view.facts(host).get("setup")
    for name in seen["deleted_services"] if seen else ():
        yield (
            f"the service {name} is marked for deletion",
            "Close programs that hold services open (services.msc, Task Manager, monitoring), and restart the server.",
        )


def _own_servers(view: View) -> dict[str, DirectoryServer]:
    """Return the organisation's servers in this run, in the form of the directory."""
    return {
        view.computer(host): read_as(
            DirectoryServer,
            {"product": view.product(host), "serial_number": f"Version {facts['exchange']['build']}"},
            host,
        )
        for host, facts in view.readable_hosts.items()
        if view.is_modern(host) and view.asked_for_cmdlets(host)
    }


def _is_of(server: DirectoryServer, row: Mapping[str, Any]) -> bool:
    """Return whether a server from the directory matches a row, by its product or its version."""
    if "product" in row:
        return bool(server["product"] == row["product"])
    return f"Version {row['version']}" in str(server.get("serial_number"))


def _since(table: Mapping[str, int], update: Update) -> bool:
    """Return whether a table of products and builds applies to an update."""
    return _third(update) >= table.get(str(update["product"]), 1 << 31)


def _third(update: Update) -> int:
    """Return the part of a build that identifies its cumulative update."""
    return parts(update["result"]["build"])[2]
