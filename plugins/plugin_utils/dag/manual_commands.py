# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands with which an administrator takes a server out of maintenance mode, with or without its state file."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from ..formats.state_files import SavedMaintenance, SavedMember, ServiceEntry
from .names import quote

_REQUESTER, _ACTIVE = "Maintenance", "Active"
_TRANSPORT, _WIDE, _CALLS, _COPIES = "HubTransport", "ServerWideOffline", "UMCallRouter", "HighAvailability"
USUAL_POLICY = "Unrestricted"
_START_WORDS = {"auto": "auto", "manual": "demand"}


def end_maintenance_commands(
    server: str,
    saved: SavedMaintenance | None = None,
    *,
    requests: Iterable[tuple[str, str]] = (),
    member: bool = False,
    services: Mapping[str, ServiceEntry] | None = None,
) -> list[str]:
    """Return the commands in the order of Microsoft's procedure. All texts are quoted, as they come from the server.

    ``saved``: the entry ``maintenance`` of the state file. Without it, the commands set Exchange's defaults, for the
    ``requests`` (component, requester) that are not active, and for a ``member`` of a DAG. ``services``: services that
    were disabled, with their ``start_type`` and ``state`` from before.
    """
    name, saved = quote(server), saved or {}
    first = service_commands(services or {})
    if saved.get("apart") and not saved.get("offline"):
        return [*first, "Start-Service ClusSvc", f"Resume-ClusterNode {name}"]
    node = saved.get("member") or ({"policy": USUAL_POLICY} if member else None)
    before = saved.get("components") or {}
    states = {
        (component, _REQUESTER): (before[component] or {}).get(_REQUESTER) or _ACTIVE
        for component in (_WIDE, *([_COPIES] if node else []), _CALLS, _TRANSPORT)
        if component in before
    }
    states = states or dict.fromkeys([*requests] or [(_WIDE, _REQUESTER), (_TRANSPORT, _REQUESTER)], _ACTIVE)
    if node and not before and not requests:
        states[_COPIES, _REQUESTER] = _ACTIVE
    last: list[str] = []
    for (component, requester), state in sorted(states.items(), key=lambda each: each[0][0] != _WIDE):
        (last if component == _TRANSPORT else first).append(set_state_command(server, component, requester, state))
    last += ["Restart-Service MSExchangeTransport"] if last else []
    return [*first, *member_commands(server, node), *last]


def member_commands(server: str, saved: SavedMember | None) -> list[str]:
    """Return the commands that let a DAG member host active databases again. ``saved``: ``paused`` and ``policy``."""
    if not saved:
        return []
    name, policy = quote(server), quote(saved["policy"])
    resume = [] if saved.get("paused") else [f"Resume-ClusterNode {name}"]
    return [*resume, f"Set-MailboxServer {name} -DatabaseCopyAutoActivationPolicy {policy}"]


def failback_command(dag: str, seconds: float) -> str:
    """Return the command that lets a DAG fail its databases back by itself again, at this interval."""
    minutes, second = divmod(round(seconds), 60)
    hours, minute = divmod(minutes, 60)
    span = f"{hours // 24}.{hours % 24:02}:{minute:02}:{second:02}"
    return f"Set-DatabaseAvailabilityGroup {quote(dag)} -PreferenceMoveFrequency {span} -SkipDagValidation"


def service_commands(services: Mapping[str, ServiceEntry]) -> list[str]:
    """Return the commands that enable services, and start those that were running."""
    enabled = {quote(name): was for name, was in services.items() if was.get("start_type") in _START_WORDS}
    words = {
        name: "delayed-auto" if was.get("delayed") else _START_WORDS[str(was["start_type"])]
        for name, was in enabled.items()
    }
    return [
        *(f"sc.exe config {name} start= {word}" for name, word in words.items()),
        *(f"Start-Service {name}" for name, was in enabled.items() if was.get("state") != "stopped"),
    ]


def set_state_command(server: str, component: str, requester: str, state: str) -> str:
    """Return the command that requests the state of a component."""
    return (
        f"Set-ServerComponentState {quote(server)} -Component {quote(component)} -Requester {quote(requester)}"
        f" -State {quote(state)}"
    )
