# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parts of the preflight checks for Edge Transport servers, which have neither remote cmdlets nor a domain."""

from collections.abc import Iterator

from ..dag.offline_advice import describe_other_requests, how_to_bring_online
from ..formats.components import SETUP_REQUESTER, offline_requesters
from ..formats.organization import Certificates
from ..updates.kinds import kind_of
from ..updates.service_table import TRANSPORT
from ..wording.names import ByName
from .model import FAILED, INFORMATION, PASSED, WARNING, Finding, View

MEDIUM_BYTES = 6500 * 2**20
"""Size of unpacked installation media in bytes: that of Exchange 2019 CU12 has 6,267,277,312 [V]."""
GET_FULL_RIGHTS = (
    "Log on as the built-in local Administrator, or set LocalAccountTokenFilterPolicy to 1 (a DWORD under "
    "HKLM\\SOFTWARE\\Microsoft\\Windows\\CurrentVersion\\Policies\\System). Otherwise Windows removes administrator "
    "rights from other local accounts that connect remotely."
)
"""The remedy for missing rights [V, Microsoft's documents on WinRM and on User Account Control]."""


def in_service(view: View) -> Iterator[Finding]:
    """Check that nobody else has paused the transport service, or taken the server offline."""
    for host in view.hosts_to_update:
        if not view.is_edge(host):
            continue

        service = ByName(view.readable_hosts[host]["exchange"]["services"]).get(TRANSPORT, {})
        state = service.get("state")
        registry = view.readable_hosts[host].get("component_requests", {})
        if view.progress(host).in_maintenance:
            yield Finding(host, INFORMATION, view.maintenance_message(host))
        elif state == "paused":
            remedy = f"Ask who is working on it. If it was left paused by mistake: sc continue {TRANSPORT}"
            yield Finding(host, FAILED, "its transport service was paused outside this collection", remedy)
        elif requesters := offline_requesters(registry):
            yield _offline_finding(view, host, requesters)
        elif state == "running" and (requests := describe_other_requests(view.computer_name(host), registry)):
            yield Finding(host, WARNING, "components are inactive, and stay that way", requests)
        elif state == "running":
            yield Finding(host, PASSED, "the server accepts mail")
        else:
            yield Finding(
                host, WARNING, f"its transport is {state or 'missing'}, and stays that way", f"Check {TRANSPORT}."
            )


def _offline_finding(view: View, host: str, requesters: list[str]) -> Finding:
    """Refuse an offline server, unless the run resumes the Setup that has taken it offline."""
    facts = view.readable_hosts[host]
    runs_setup = any(kind_of(update).is_cumulative_update for update in view.chain(host))
    if requesters == [SETUP_REQUESTER] and facts["exchange"]["unfinished_setup"] and runs_setup:
        return Finding(host, INFORMATION, "a Setup that has broken off left it offline; the run resumes that Setup")
    observed = f"it was taken offline outside this collection, by request of {' and '.join(requesters)}"
    by_setup = facts.get("offline_by_setup")
    remedy = how_to_bring_online(view.computer_name(host), facts["component_requests"], by_setup)
    if not by_setup or by_setup["setup"] == "ended":
        remedy += " To update it while it stays offline, override the check in_service (mailops_exchange_overrides)."
    return Finding(host, FAILED, observed, remedy)


def certificates(view: View) -> Iterator[tuple[str, Certificates]]:
    """Yield the certificates in each server's own store, in the form in which a cmdlet reports them."""
    for host in view.hosts_to_update:
        if view.is_edge(host):
            yield host, view.facts(host).get("store") or {}


def setup_account(view: View, host: str) -> Finding:
    """Evaluate the account for the setup on an Edge Transport server, where no domain account can log on.

    SYSTEM installs what it can. The connection account runs the Setup of a cumulative update.
    """
    if all(kind_of(update).installs_as_system for update in view.chain(host)):
        return Finding(host, PASSED, "the SYSTEM account installs the update")
    trial = view.trial_result(host).get("account") or {}
    opening = "the connection account runs Setup for the cumulative update"
    if trial.get("problem"):
        return Finding(
            host, FAILED, f"{opening}, and cannot log on as a batch job: {trial['problem']}", trial["remedy"]
        )
    if trial.get("administrator"):
        return Finding(host, PASSED, f"{opening}, and logged on as a batch job with administrator rights")
    return Finding(host, INFORMATION, f"{opening}; {trial.get('left_out') or 'its logon for a job was not tried'}")
