# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Healthy servers of the lab whose shell, services, web pages or domain controller are late."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any
from unittest.mock import patch

from ansible_collections.mailops.exchange.lab.powershell.answer_faults import OddAnswers
from ansible_collections.mailops.exchange.lab.powershell.error_records import Problem
from ansible_collections.mailops.exchange.lab.powershell.server import POOL_STOPPED, UP
from ansible_collections.mailops.exchange.lab.protocols.http import Response
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab

Condition = Callable[[], bool]


def for_minutes(lab: Lab, minutes: float) -> Condition:
    """Return a condition that holds from now on, for so long."""
    until = lab.world.clock.time + 60 * minutes
    return lambda: lab.world.clock.time < until


def after_restart(lab: Lab, name: str, minutes: float) -> Condition:
    """Return a condition that holds in the first minutes after each start of a host."""
    periods: list[Condition] = []

    def observe(kind: str, facts: dict[str, Any]) -> None:
        if kind == "up" and facts["host"].name == name:
            periods.append(for_minutes(lab, minutes))

    lab.world.observers.append(observe)
    return lambda: any(period() for period in periods)


def _endpoint(lab: Lab, name: str) -> Any:
    (organization,) = lab.organizations.values()
    return next(endpoint for endpoint in organization.endpoints if endpoint.server.name.lower() == name)


def refuse_shell(lab: Lab, name: str, condition: Condition, state: str = POOL_STOPPED) -> None:
    """Let IIS refuse remote PowerShell while the condition holds, by default with 503."""
    endpoint = _endpoint(lab, name)
    usual = endpoint._state
    endpoint._state = lambda: state if usual() == UP and condition() else usual()


def refuse_pages(lab: Lab, name: str, condition: Condition) -> None:
    """Let the health pages answer 503 while the condition holds."""
    endpoint = _endpoint(lab, name)
    usual = endpoint.pages
    endpoint.pages = lambda request: Response(503) if condition() else usual(request)


def slow_service(lab: Lab, name: str, service: str, *, start: float = 0, stop: float = 0) -> None:
    """Let a service take so many minutes longer to start, and to stop on a command."""
    manager: Any = lab.world.hosts[name].service_manager
    usual_start = manager._starting
    usual_stop = manager._stopping

    def delay(subject: Any, minutes: float) -> Iterator[float]:
        if minutes and service in [each.name for each in (subject if isinstance(subject, list) else [subject])]:
            yield 60.0 * minutes

    def starting(subject: Any, cause: str) -> Iterator[Any]:
        yield from delay(subject, start)
        yield from usual_start(subject, cause)

    def stopping(subject: Any, cause: str) -> Iterator[Any]:
        yield from delay(subject, stop if cause == "command" else 0)
        yield from usual_stop(subject, cause)

    manager._starting = starting
    manager._stopping = stopping


@contextmanager
def directory_away(lab: Lab, minutes: float, **first: str) -> Iterator[list[str]]:
    """Let all cmdlets fail for a while, from the ``first`` one with these parameters. Yield those that have failed."""
    usual = OddAnswers.change
    periods: list[Condition] = []
    failed: list[str] = []

    def change(answers: OddAnswers, cmdlet: str, parameters: Any, results: Any) -> Iterator[Any]:
        if not periods and first.items() <= parameters.items() and not parameters.get("WhatIf"):
            periods.append(for_minutes(lab, minutes))
        if periods and periods[0]():
            failed.append(cmdlet)
            raise Problem(
                "SuitabilityDirectoryException", "Active Directory error 0x51. The LDAP server is unavailable."
            )
        yield from usual(answers, cmdlet, parameters, results)

    with patch.object(OddAnswers, "change", change):
        yield failed
