# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A slow WMI that exceeds the timeout of a response: the session waits for it, or uses sc.exe."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.protocols import soap, wmi
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Service
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession

from ...support.sessions.winrm_lab import TODAY, begin, opened


@pytest.fixture
def lab(tmp_path: Path) -> Iterator[Lab]:
    running = begin(tmp_path, system=TODAY)
    yield running
    running.stop()


@pytest.fixture(params=[False, True], ids=["query goes on", "query ends"])
def after_a_timeout(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    """Let the lab keep or end a query whose response has timed out. What WinRM does is unsure."""
    pull = wmi.WmiOperations._pull

    def forgetting(service: Any, message: Any, user: str) -> bytes:
        try:
            return pull(service, message, user)
        except soap.Fault:
            service._contexts.clear()
            raise

    if request.param:
        monkeypatch.setattr(wmi.WmiOperations, "_pull", forgetting)


@pytest.mark.usefixtures("after_a_timeout")
@pytest.mark.parametrize("seconds", [30, 90])
def test_a_slow_class_is_waited_for(lab: Lab, seconds: float) -> None:
    host = lab.world.hosts["n1"]
    with opened(lab, WindowsSession) as session:
        usual = session.windows_updates(), session.all_services()
        host.slow_wmi = {"win32_quickfixengineering": seconds, "win32_service": seconds}
        assert (session.windows_updates(), session.all_services()) == usual


def test_services_are_asked_of_another_program(lab: Lab) -> None:
    lab.world.hosts["n1"].slow_wmi = {"win32_service": 9999.0}
    with opened(lab, WindowsSession) as session:
        found = session.one_service("TrendServer")
        assert isinstance(found, Service)
        assert found.state == "running"
        assert session.pending_services() == []


@pytest.mark.usefixtures("after_a_timeout")
def test_unresponsive_wmi_is_not_an_unreachable_host(lab: Lab) -> None:
    lab.world.hosts["n1"].slow_wmi = {"win32_service": 9999.0}
    with opened(lab, WindowsSession) as session:
        with pytest.raises(Unreadable, match="WMI on n1 does not respond in time") as caught:
            session.all_services()
        assert "mailops_exchange_operation_timeout" in caught.value.remedy
        assert session.boot_time()
