# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight check that a run will be able to see what an update does to a server."""

from collections.abc import Iterator

from ..formats.states import CheckVerdict
from ..updates.broken_updates import half_installed_updates
from ..updates.service_table import WEB_SERVICE
from ..wording.names import ByName
from .model import FAILED, PASSED, WARNING, Finding, View

_WEB = "web"
_ALL = "all"
"""Stands for each check, if the trial has failed as a whole."""


def health_readable(view: View) -> Iterator[Finding]:
    """Check that each health check that is set to stop can be read. One that is not read would pass every update."""
    for host, facts in view.hosts_to_update.items():
        tried = facts.get("unreadable_health") or {}
        unreadable = {check: why for check, why in tried.items() if why}
        if tried and not unreadable:
            yield Finding(host, PASSED, "its health checks can be read")
        result: CheckVerdict = WARNING if _needs_repair(view, host) else FAILED
        for check, why in unreadable.items():
            subject = "its health checks" if check == _ALL else f"its health check {check}"
            yield Finding(host, result, f"{subject} cannot be read: {why}", _remedy(check))


def _needs_repair(view: View, host: str) -> bool:
    """Return whether the server is broken already. That explains a missing reading, and its update may be the cure."""
    facts = view.hosts[host]
    web_service = ByName(facts["exchange"]["services"]).get(WEB_SERVICE)
    is_web_server_down = view.is_modern(host) and web_service is not None and web_service.get("state") != "running"
    return (
        is_web_server_down or "reinstall" in facts or host in view.failed_health or bool(half_installed_updates(facts))
    )


def _remedy(check: str) -> str:
    if check == _ALL:
        return "Remove the cause. To update without the health checks, override this check."
    if check == _WEB:
        return (
            "Open that port for the control node, or correct mailops_exchange_web_port. To update without this check,"
            " set it to 0."
        )
    return f"Remove the cause. To update without this check, set mailops_exchange_{check}_failure: continue."
