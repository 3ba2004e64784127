# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a run repeats its preflight checks after it has returned servers to service."""

from collections.abc import Iterable, Mapping

from ..formats.checks import CheckResult
from ..formats.host import HostFacts
from .way_back import WayBack

_CURED_BY_RETURN = frozenset({"dag_members", "dag_copies"})
"""The checks that fail while a member is out of service. The return might only hide the cause of any other failure."""


def repeats_checks(checks: Iterable[CheckResult], ways: Mapping[str, WayBack], hosts: Mapping[str, HostFacts]) -> bool:
    """Return whether the return of a DAG member may have cured all failed checks.

    ``ways``: the decisions for each server that has taken the way back.
    """
    failed = {check["id"] for check in checks if check["result"] == "failed" and not check["overridden"]}
    if not failed or not failed <= _CURED_BY_RETURN:
        return False
    return any(hosts[host]["exchange"]["member"] and not way["stays"] for host, way in ways.items())
