# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The doctor's checks on each Windows do not miss programs that a version never had."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts import host_checks
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Output
from ansible_collections.mailops.exchange.tests.support.sessions import winrm_lab
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import FakeSession
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_lab import lab_with_one_host, leftovers, opened

pytestmark = pytest.mark.ci

KITS = "reg, sc, wmic, schtasks, tasklist"


@pytest.mark.parametrize(
    ("kind", "language", "there", "foreign"),
    [
        ("nt4", "de", "found: cluster, wlbs; missing: certutil, fciv;", f"not part of this Windows: {KITS}, nlb;"),
        ("2000", "it", "found: cluster, wlbs; missing: certutil, fciv;", f"not part of this Windows: {KITS}, nlb;"),
        ("server2003", "en", f"found: {KITS}, cluster, certutil, nlb, wlbs; missing: fciv;", ""),
    ],
)
def test_the_programs_of_each_windows(tmp_path: Path, kind: str, language: str, there: str, foreign: str) -> None:
    with lab_with_one_host(tmp_path, kind, language) as lab, opened(lab, read_only=True) as session:
        found = {finding.id: finding for finding in host_checks.examine(session)}
        assert leftovers(session) == []
    assert {name: finding.result for name, finding in found.items()} == dict.fromkeys(found, "ok")
    seen = found["tools"].seen
    assert there in seen
    assert foreign in seen
    assert ("not part of this Windows" in seen) is bool(foreign)
    assert "asks Windows itself" in seen
    assert "is an administrator" in found["rights"].seen


def test_by_winrm_the_programs_are_needed(tmp_path: Path) -> None:
    lab = winrm_lab.begin(tmp_path)
    try:
        with winrm_lab.opened(lab) as session:
            found = host_checks.tools(session)
            assert found.result == "ok"
            assert "asks Windows itself" not in found.seen
    finally:
        lab.stop()


def test_a_program_that_windows_has_and_that_is_gone() -> None:
    """A host that is read by programs must have those that belong to its Windows."""
    session = FakeSession(answer=lambda line: Output(0, ""))
    session.run_all = lambda lines, **unused: [  # type: ignore[method-assign]
        Output(9009 if line.startswith("sc ") else 0, "") for line in lines
    ]
    session.registry_values = lambda key: {"CurrentVersion": ("REG_SZ", "5.2")}  # type: ignore[method-assign]
    session.services = lambda names: {}  # type: ignore[method-assign]
    found = host_checks.tools(session)
    assert found.result == "failed"
    assert "missing: sc" in found.seen
    assert "Restore these Windows programs" in found.remedy
