# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module adc_info: what it reads about Active Directory Connector on a server of the lab."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.action.adc_info import ActionModule
from ansible_collections.mailops.exchange.tests.support.estates.connector import HASHES, OWN, make
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import machine, run_task, server_session
from ansible_collections.mailops.exchange.tests.support.estates.modern import unchanged
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import both_timeouts, failing, responds_late

pytestmark = pytest.mark.ci


def server_with(**connector: Any) -> LabSession:
    """Return a server with SP2, whose connector has SP1 unless its settings differ."""
    return LabSession(make(**connector), "mbx1")


def adc_info(server: LabSession, /, *, check_mode: bool = False, **options: Any) -> dict[str, Any]:
    with unchanged(server.world):
        return run_task(
            server, ActionModule, {"updates": ["exchange2003-sp2"], "shipped_maps": HASHES, **options}, check_mode
        )


def test_a_server_without_the_connector() -> None:
    result = adc_info(server_session())

    assert result["failed"] is False
    assert result["connector"] is None


def test_a_connector_as_shipped_is_read_alike_in_check_mode() -> None:
    server = server_with()

    result = adc_info(server)

    connector = result["connector"]
    assert any("MSADC" in line for line in server.lines)
    assert connector["version"] == "6.5.7226.0"
    assert connector["due"] is True
    assert connector["begun"] is False
    assert connector["custom_maps"] is False
    assert connector["maps_given"] is True
    assert not result["changed"]
    assert "due" not in result
    assert adc_info(server, check_mode=True)["connector"] == connector


def test_customized_maps_have_to_be_given() -> None:
    server = server_with(custom_maps=True)

    connector = adc_info(server)["connector"]

    assert connector["maps"] == {"local": "custom", "remote": "shipped"}
    assert connector["custom_maps"] is True
    assert connector["maps_given"] is False
    assert adc_info(server, maps={"local": OWN["local"]})["connector"]["maps_given"]


def test_without_hashes_it_is_unknown_whether_they_are_customized() -> None:
    connector = adc_info(server_with(), shipped_maps=[])["connector"]

    assert connector["custom_maps"] is None
    assert connector["maps_given"] is False


def test_a_connector_with_the_service_pack_needs_no_upgrade() -> None:
    assert adc_info(server_with(service_pack=2))["connector"]["due"] is False


def test_a_hotfix_needs_no_upgrade() -> None:
    connector = adc_info(server_with(), updates=["exchange2003-kb912442"])["connector"]

    assert connector["due"] is False
    assert connector["update"] is None


def test_a_connector_that_is_left_old_is_a_follow_up_task() -> None:
    (task,) = adc_info(server_with(), leave=True)["due"]

    assert "mbx1" in task
    assert "Connector" in task
    assert "due" not in adc_info(server_with(service_pack=2), leave=True)


def test_an_invalid_hash_is_refused() -> None:
    result = adc_info(server_with(), shipped_maps=["abc"])

    assert result["failed"]
    assert "not a valid map file hash" in result["msg"]


@both_timeouts
def test_a_host_that_is_starting_is_waited_for(timeout: int, in_time: bool) -> None:
    server = server_with()
    responds_late(machine(server))

    assert ("connector" in adc_info(server, reach_timeout=timeout)) is in_time


def test_a_failed_reading_is_no_server_without_the_connector() -> None:
    with failing("reg query"):
        result = adc_info(server_with())

    assert result["failed"]
    assert "connector" not in result
