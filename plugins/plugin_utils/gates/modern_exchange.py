# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gates on Exchange 2013 and later: its cmdlets, its maintenance, its certificates, its support (D6, D12)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime

from ..dag.manual_commands import end_maintenance_commands
from ..dag.names import quote
from ..formats.organization import CertificateFacts, Certificates, ComponentFacts, OrganizationServer
from ..updates import security
from ..updates.broken_updates import half_installed_updates
from ..updates.kinds import kind_of
from . import edge, windows_updates
from .authentication import NOT_THIS_UPDATE, USE
from .model import FAILED, INFORMATION, PASSED, WARNING, Finding, View, hours, join_names

MAINTENANCE, SETUP = "Maintenance", "Functional"
"""Requesters of a component's state: an administrator, and Exchange's own setup [V]."""
_KINDS = {"auto": "automatic", "manual": "manual"}
_LOGS = "pla"
"""Exchange uses this service for its performance logs, and also works without it."""
NIGHT = 24.0
"""Hours for which a certificate must remain valid: the night, and the morning on which it can be renewed."""
SOON = 30 * 24.0
"""Hours before its end from which the gate warns that a certificate should be renewed."""
_WEB_SITES = {"443": ("front end", "Default Web Site"), "444": ("back end", "Exchange Back End")}
"""Port -> what IIS serves there, and the name of that site in IIS Manager."""
_ANY_ADDRESS = ("0.0.0.0", "[::]")


def remote_shell(view: View) -> Iterator[Finding]:
    """Check that Exchange's cmdlets respond, as they are needed to put servers into maintenance and to end it."""
    # A server on which an installer works or has failed halfway may not respond until that is complete. An earlier run
    # has already put it into maintenance.
    hosts = [
        host
        for host in view.open
        if view.is_modern(host)
        and view.asked_for_cmdlets(host)
        and not view.readable_hosts[host]["exchange"].get("unfinished_setup")
        if not (view.state(host).installing and view.state(host).out)
        if not (half_installed_updates(view.readable_hosts[host]) and view.state(host).offline)
    ]
    if not hosts:
        return
    if view.organization is None:
        yield Finding(
            "",
            FAILED,
            f"{join_names(hosts)} cannot be put into maintenance mode: "
            f"{view.organization_error or 'Exchange was not asked'}",
            view.organization_remedy
            or (
                "Check that the account is in Organization Management, and that mailops_exchange_shell lists Mailbox "
                "servers by FQDN."
            ),
        )
    elif lacking := view.organization["lacking"]:
        yield Finding(
            "",
            FAILED,
            f"the account lacks permission for {join_names(lacking)}, so {join_names(hosts)} cannot be put into "
            "maintenance mode",
            "Make the account a member of Organization Management, or of role groups that hold these cmdlets "
            f"(Get-ManagementRole -Cmdlet {lacking[0]}).",
        )
    else:
        yield Finding("", PASSED, f"{view.organization.get('asked') or 'Exchange'} responds for {join_names(hosts)}")


def services_enabled(view: View) -> Iterator[Finding]:
    """Check that no other update has left services disabled, and that those are enabled that update Windows."""
    for host in view.open:
        if needed := windows_updates.disabled_services(view, host):
            yield needed
        if not view.is_modern(host) or view.has_only_tools(host):
            continue
        exchange = view.readable_hosts[host]["exchange"]
        left = exchange.get("left_disabled", {})
        down = [
            name
            for name, each in exchange["services"].items()
            if each.get("start_type") == "auto" and each.get("state") == "stopped"
        ]
        if left and (
            view.state(host).installing or view.state(host).in_maintenance or exchange.get("unfinished_setup")
        ):
            yield Finding(host, INFORMATION, "an installation has disabled its services; the run restores them")
        elif list(left) == [_LOGS]:
            command = f"ansible-playbook mailops.exchange.maintenance --limit {host} -e maintenance=left"
            what = f"{_LOGS} is disabled, a leftover of earlier updates: Exchange cannot write its performance logs"
            yield Finding(host, WARNING, what, f"Start it again: {command}.")
        elif left:
            usual = {kind: [name for name, was in left.items() if was == kind] for kind in ("auto", "manual")}
            said = "; ".join(f"{', '.join(names)} (usually {_KINDS[kind]})" for kind, names in usual.items() if names)
            remedy = (
                "Restore and start them: ansible-playbook mailops.exchange.maintenance --limit "
                f"{host} -e maintenance=left. Afterwards, disable again what you had disabled before."
            )
            yield Finding(host, FAILED, f"disabled, as after a failed update: {said}", remedy)
        elif down:
            remedy = f"The System log of {host} shows why. The run does not wait for them."
            yield Finding(host, WARNING, f"set to start automatically, but not running: {', '.join(down)}", remedy)
        elif not needed:
            yield Finding(host, PASSED, "no update has left services disabled")


def in_service(view: View) -> Iterator[Finding]:
    """Check that no administrator and no other program has put the server into maintenance."""
    yield from edge.in_service(view)
    shown = {host for host, unused_server in _servers(view)}
    for host in view.open:
        if (
            view.organization is not None
            and view.is_modern(host)
            and view.asked_for_cmdlets(host)
            and host not in shown
        ):
            what = f"Exchange's cmdlets do not show {view.computer(host)}: {_asked_of(view)}"
            remedy = "Check Get-ExchangeServer; a server in another organization needs a separate run."
            yield Finding(host, FAILED, what, remedy)
    for host, server in _servers(view):
        name, components = server["name"], server.get("components")
        if components is None:
            # Settings of others could then be neither left alone nor restored.
            result = INFORMATION if view.under_way(host) else FAILED
            yield Finding(
                host, result, "could not read which requester made its components inactive", _how_to_check(name)
            )
            continue
        asked = {component: _inactive_requesters(each) for component, each in components.items()}
        held = {component: who[MAINTENANCE] for component, who in asked.items() if MAINTENANCE in who}
        rest = {component: who for component, who in asked.items() if who and component not in held}
        if held and view.state(host).in_maintenance:
            yield Finding(host, INFORMATION, view.maintenance_message(host))
        elif held:
            said = ", ".join(f"{component} is {state}" for component, state in held.items())
            member = bool(view.readable_hosts[host]["exchange"].get("member"))
            requests = [(component, MAINTENANCE) for component in held]
            back = "; ".join(end_maintenance_commands(name, requests=requests, member=member))
            remedy = f"Ask who is working on it. If it was left in maintenance mode by mistake: {back}."
            yield Finding(
                host, FAILED, f"the server was put into maintenance mode outside this collection: {said}", remedy
            )
        elif left := [component for component, who in rest.items() if SETUP in who]:
            text = f"a failed Setup left {join_names(left)} inactive; the run restores that"
            yield Finding(host, INFORMATION, text)
        elif rest:
            said = ", ".join(f"{component} by {' and '.join(who)}" for component, who in rest.items())
            yield Finding(host, WARNING, f"components are inactive, and stay that way: {said}", _how_to_check(name))
        else:
            yield Finding(host, PASSED, "the server is in service")


def certificates(view: View) -> Iterator[Finding]:
    """Check that no certificate used by a service of Exchange expires during the night or was deleted.

    An expired one stops the Setup of a cumulative update halfway [V, practical365.com, "Expired Certificates Cause
    Exchange Cumulative Updates to Fail"], and has made a service crash after a security update [V, CSS-Exchange,
    "Emerging issues" of March 2022]. No source says that it harms an update of Windows or a restart.
    """
    lost = {host: list(_lost_certificates(view, host)) for host in view.open}
    for rows in lost.values():
        yield from rows
    stores: list[tuple[str, Certificates, str]] = [
        *((host, server, f"-Server {quote(server['name'])} in the") for host, server in _servers(view)),
        # Edge Transport servers belong to no organisation, so only their own shell shows their certificates.
        *((host, store, f"on {host}, in its own") for host, store in edge.certificates(view)),
    ]
    for host, server, there in stores:
        listed, unread = server.get("certificates"), server.get("unread_certificates")
        advice = f"Run Get-ExchangeCertificate {there} Exchange Management Shell"
        if listed is None:
            yield Finding(host, WARNING, "the certificates of its services could not be read", f"{advice}.")
            continue
        ending: list[str] = []
        soon: list[str] = []
        unknown: list[str] = []
        for each in listed:
            if USE in each["services"]:
                # All servers share this certificate, which has a gate of its own.
                continue
            uses = _uses(view, host, each)
            left = (datetime.fromisoformat(each["ends"]).timestamp() - view.now) / 3600
            if uses and left < SOON:
                (ending if left < NIGHT + view.ahead else soon).append(
                    f"{_certificate_name(each)} (for {', '.join(uses)}) {_when(left)}"
                )
            elif not uses and abs(left) < SOON and not _has_successor(each, listed, view.now):
                # Servers keep certificates that expired long ago. If a service still used one, its failure would have
                # been noticed.
                unknown.append(f"{_certificate_name(each)} {_when(left)}, and it is unknown what uses it")
        if unread:
            unknown.append(f"{unread} of its certificates could not be read")
        if ending:
            remedy = "Renew it, and assign the new one to the same services (Enable-ExchangeCertificate)."
            if view.changes_exchange(host):
                yield Finding(host, FAILED, "; ".join(ending), remedy)
            else:
                yield Finding(host, WARNING, "; ".join(ending), f"{remedy} {NOT_THIS_UPDATE}")
        if soon:
            yield Finding(host, WARNING, "; ".join(soon), "Renew it within a few days.")
        if unknown:
            yield Finding(host, WARNING, "; ".join(unknown), f"{advice}, and renew those that a service uses.")
        management = _web_management(view, host)
        if management:
            yield management
        if not (ending or soon or unknown or management or lost[host]):
            yield Finding(host, PASSED, "its service certificates are valid for the next 30 days")


def supported(view: View) -> Iterator[Finding]:
    """Check that the server's cumulative update still gets security updates."""
    for host in view.open:
        exchange = view.readable_hosts[host]["exchange"]
        # If no update of the run is for this server, the gate on its level says so, with the same remedy.
        if not view.is_modern(host) or view.install_obstacles(host) or view.runs_no_installer(host):
            continue
        builds = [exchange["build"], *(each["result"]["build"] for each in view.chain(host) if kind_of(each).whole)]
        mine = max(security.parts(build)[:3] for build in builds)
        living = {
            security.parts(update["result"]["build"])[:3]: str(update["cumulative_update"])
            for update in view.newest
            if update["product"] == exchange["product"]
        }
        later = {build: name for build, name in living.items() if build > mine}
        name = exchange["cumulative_update"] or f"build {exchange['build']}"
        if len(builds) > 1:
            name = "the cumulative update of this run"
        if later and mine not in living:
            yield Finding(
                host,
                FAILED,
                f"{name} no longer gets security updates: vulnerabilities found since its last one stay unpatched",
                f"Install {later[max(later)]} on the server first. If that has to wait, override this check with a "
                "reason (mailops_exchange_overrides).",
            )
        else:
            yield Finding(host, PASSED, f"{name} gets security updates")


def _servers(view: View) -> Iterator[tuple[str, OrganizationServer]]:
    """Yield the open hosts with Exchange 2013 or later, and what the cmdlets report of them, if they were called."""
    servers = view.organization_servers
    for host in view.open:
        server = servers.get(view.computer(host)) if view.is_modern(host) and view.asked_for_cmdlets(host) else None
        if server is not None:
            yield host, server


def _asked_of(view: View) -> str:
    return f"{(view.organization and view.organization.get('asked')) or 'the server'} was asked"


def _inactive_requesters(component: ComponentFacts) -> dict[str, str]:
    """Return who has requested a state other than active: requester -> state, from the registry and the directory."""
    return {**(component["directory"] or {}), **(component["registry"] or {})}


def _uses(view: View, host: str, certificate: CertificateFacts) -> list[str]:
    """Return the services that use a certificate, as reported by Exchange and by IIS on the host."""
    bound = certificate.get("thumbprint") in (view.facts(host).get("web_certificates") or [])
    return sorted({*certificate["services"], *(["IIS"] if bound else [])})


def _has_successor(certificate: CertificateFacts, others: Sequence[CertificateFacts], now: float) -> bool:
    """Return whether a later certificate for the same names exists. Then the old one is not in use."""
    names = {*(certificate["names"] or [certificate["subject"]])}
    return any(
        names <= {*(each["names"] or [each["subject"]])}
        and datetime.fromisoformat(each["ends"]).timestamp() - now >= SOON * 3600
        for each in others
        if each is not certificate
    )


def _lost_certificates(view: View, host: str) -> Iterator[Finding]:
    """Yield a finding for each IIS site of Exchange whose certificate was deleted or has no private key.

    The site works until Windows restarts. Then Outlook on the web is blank and no remote shell opens [V, vcloudnine.de
    and blog.terenceluk.com, on blank pages after a certificate was changed].
    """
    if not view.is_modern(host) or not view.asked_for_cmdlets(host):
        return
    bindings = [name.rpartition(":") for name in view.facts(host).get("lost_web_certificates") or []]
    for port, (end, site) in _WEB_SITES.items():
        lost = {f"port {port}" if each[0] in _ANY_ADDRESS else "".join(each) for each in bindings if each[2] == port}
        if lost:
            yield Finding(
                host,
                FAILED,
                f"IIS' {end} ({join_names(sorted(lost))}) is bound to a certificate that was deleted or has no private"
                " key; it fails after the next restart",
                f"Bind another one in IIS Manager ({site}, Bindings).",
            )


def _web_management(view: View, host: str) -> Finding | None:
    """Return a finding if the Web Management Service of IIS does not run, or None.

    It stops if its certificate is missing, and then updates of Exchange can fail [V, Microsoft's page on the
    certificates of Exchange, WMSVC].
    """
    services = {name.casefold(): each for name, each in (view.facts(host).get("services") or {}).items()}
    service = services.get("wmsvc", {})
    if (service.get("start_type"), service.get("state")) != ("auto", "stopped"):
        return None
    return Finding(
        host,
        WARNING,
        "the Web Management Service (WMSVC) is not running, possibly because its certificate is missing: that can "
        "block an update",
        "Choose a certificate for it (IIS Manager, Management Service), and start it.",
    )


def _certificate_name(certificate: CertificateFacts) -> str:
    """Return the subject of a certificate, or its names if the subject is empty."""
    return str(certificate["subject"] or join_names(certificate["names"]) or certificate.get("thumbprint"))


def _when(rest: float) -> str:
    return f"expired {hours(-rest)} ago" if rest < 0 else f"expires in {hours(rest)}"


def _how_to_check(name: str) -> str:
    return f"Check Get-ServerComponentState {quote(name)}."
