# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What server_maintenance and exchange_services wait for when a server returns, and what they do not."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.powershell.cmdlets import CMDLETS
from ansible_collections.mailops.exchange.lab.powershell.server import REMOVED
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import exchange_services
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import exchange55_lab, opened
from ansible_collections.mailops.exchange.tests.support.estates.single_server import estate, perform, server
from ansible_collections.mailops.exchange.tests.support.faults import delays
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import run
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_messages import handed_over

TRANSPORT = "MSExchangeTransport"


@pytest.fixture
def lab() -> Iterator[Lab]:
    """Yield a lab whose only server is in maintenance mode."""
    with Lab(complete({"speed": 0, "hosts": {"ex1": {"product": "se"}}})) as running, handed_over(running):
        assert not perform(running, "entered")["failed"]
        yield running


def timed(lab: Lab, state: str, **options: Any) -> tuple[dict[str, Any], float]:
    """Return the result of server_maintenance, and its minutes on the lab's clock."""
    began = lab.world.clock.time
    return perform(lab, state, **options), (lab.world.clock.time - began) / 60


@pytest.mark.ci
def test_a_late_shell_is_waited_for_but_not_in_check_mode(lab: Lab) -> None:
    delays.refuse_shell(lab, "ex1", delays.for_minutes(lab, 5))
    assert perform(lab, "left", check=True)["failed"]
    assert perform(lab, "left")["failed"] is False
    assert server(lab).offline is False


@pytest.mark.ci
def test_a_directory_error_hides_no_request_of_setup(lab: Lab) -> None:
    server(lab).ask("ServerWideOffline", "Functional", "Inactive")
    with delays.directory_away(lab, 2):
        result = perform(lab, "left")
    assert result["failed"] is False
    assert result["lifted"] == ["ServerWideOffline"]
    assert server(lab).offline is False


@pytest.mark.release
def test_iis_is_started_again_during_the_wait(lab: Lab) -> None:
    lab.world.hosts["ex1"].services["W3SVC"].state = "stopped"
    lab.world.faults.load([{"host": "ex1", "on": "start W3SVC", "do": "fail", "times": 2}])
    assert not perform(lab, "left")["failed"]


@pytest.mark.release
def test_nothing_waits_before_the_snap_in(lab: Lab) -> None:
    delays.refuse_shell(lab, "ex1", lambda: True)
    _result, minutes = timed(lab, "left", snap_in=True)
    assert server(lab).offline is False
    assert minutes < 10


@pytest.mark.ci
def test_nothing_waits_for_a_role_a_password_or_a_removed_shell(lab: Lab) -> None:
    is_early = delays.for_minutes(lab, 10)
    (organization,) = lab.organizations.values()
    organization.roles[rf"{lab.world.prefix}\exsetup"] = set(CMDLETS) - {"Set-ServerComponentState"}
    assert "role group" in perform(lab, "left")["remedy"]
    assert "password" in perform(lab, "left", password="mistyped")["remedy"]
    delays.refuse_shell(lab, "ex1", lambda: True, REMOVED)
    assert "none of the Exchange servers" in perform(lab, "left", servers=[lab.world.hosts["ex1"].address] * 2)["msg"]
    assert is_early()


@pytest.mark.release(ci=["13-3600-False"])
@pytest.mark.parametrize(("minutes", "setting", "fails"), [(13, None, True), (13, 3600, False), (5, 60, False)])
def test_the_timeout_of_services_only_lengthens_that_of_transport(
    lab: Lab, minutes: int, setting: int | None, fails: bool
) -> None:
    delays.slow_service(lab, "ex1", TRANSPORT, start=minutes, stop=minutes)
    result = perform(lab, "left", service_timeout=setting)
    assert result["failed"] == fails, result
    assert ("mailops_exchange_service_timeout" in result["msg"]) == fails, result


@pytest.mark.release
def test_a_stuck_message_does_not_get_the_timeout_of_services() -> None:
    with estate() as lab:
        result, minutes = timed(lab, "entered", hand_to=["ex9.contoso.example"], service_timeout=3600, timeout=60)
    assert result["messages_left"] == 3
    assert minutes < 10


@pytest.mark.ci
def test_without_a_service_pack_the_store_of_55_is_a_service_like_any_other(tmp_path: Path) -> None:
    with exchange55_lab(tmp_path, speed=0) as lab:
        run(exchange_services.ActionModule, {"state": "stopped"}, opened(lab))
        delays.slow_service(lab, "mbx1", "MSExchangeIS", start=120)
        result = run(exchange_services.ActionModule, {"state": "restored"}, opened(lab))
    assert (
        "10 min waiting for service MSExchangeIS to start (to wait longer, raise mailops_exchange_service_timeout)"
        in result["msg"]
    )
