# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state of servers in a running lab, as a failed run reports it at its end."""

from collections.abc import Iterator
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import host_status
from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.host_status import (
    read_host_status as how_it_stands,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import Endpoint
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.failure_status import estate_status_lines
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.tests.support.data.defaults import plan_with_virtual_servers
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import FakeConnection, make
from ansible_collections.mailops.exchange.tests.support.sessions.preflight_on_lab import running, session_to, written

AT = "2026-11-22T02:41:00.000Z"
# Every Exchange version and connection, with a stopped service, a server that is down, and a group that is offline.
ESTATE = """
hosts:
  mbx1: {}
  mbx2: {channel: rpc}
  mbx3: {os: "2000"}
  mbx4: {}
  old1: {os: nt4}
  n1: {cluster: mail}
  n2: {cluster: mail}
clusters:
  mail: {virtual_servers: {EVS1: {owner: n1}, EVS2: {owner: n2, state: offline}}}
"""


@pytest.fixture(scope="module")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    with running(tmp_path_factory.mktemp("lab"), written(ESTATE)) as started:
        with started.world.clock.lock:
            started.world.hosts["mbx3"].service_manager.set_at_once("MSExchangeIS", "stopped", "command")
            started.world.hosts["mbx4"].crash(comes_back=False)
        yield started


def standing(lab: Lab, name: str) -> dict[str, Any]:
    """Return the state of a machine. The action never fails."""
    with session_to(lab, name) as session:
        action = make(host_status.ActionModule, {})
        action._connection = FakeConnection(session)
        found = action.run(task_vars={"inventory_hostname": name})
    assert found["failed"] is False
    assert found["changed"] is False
    assert found.get("unreachable") is None
    return dict(found["standing"])


def test_the_status_of_every_server_is_read(lab: Lab) -> None:
    found = {name: standing(lab, name) for name in lab.world.hosts}
    assert {name: each.get("exchange") for name, each in found.items()} == {
        "mbx1": "running",
        "mbx2": "running",
        "mbx3": "partly",
        "mbx4": None,
        "old1": "running",
        "n1": None,
        "n2": None,
    }
    assert {name: each["stopped"] for name, each in found.items() if each.get("stopped")} == {"mbx3": ["MSExchangeIS"]}
    assert [name for name, each in found.items() if each["problem"]] == ["mbx4"]

    servers = {"EVS1": {"owner": "N1", "state": "online"}, "EVS2": {"owner": "N2", "state": "offline"}}
    assert found["n1"]["cluster"] == {"name": "mail", "node": "N1", "service": "running", "virtual_servers": servers}
    record = Record(AT)
    record.plan_made(plan_with_virtual_servers("mail/EVS1", "mail/EVS2"))
    for name, each in found.items():
        record.status_read(name, each, AT)

    said = estate_status_lines(record.to_dict()["standing"])
    assert said[0].endswith("NO MAIL: mail/EVS2. UNKNOWN: mbx4.")
    assert "mbx3: Exchange is partly running; still stopped: MSExchangeIS" in said


@pytest.mark.ci
@pytest.mark.parametrize(
    ("host", "account", "needed"),
    [
        ({"product": "2013", "role": "client_access"}, r"contoso\exadmin", "MSExchangeFrontEndTransport"),
        ({"product": "2019", "role": "edge"}, r"ex1\edgeadmin", "MSExchangeTransport"),
    ],
)
def test_the_status_of_a_current_server_without_databases_depends_on_its_services(
    host: dict[str, Any], account: str, needed: str
) -> None:
    with Lab(complete({"speed": 0, "hosts": {"ex1": host}})) as started:
        server, own = started.world.hosts["ex1"], started.world.accounts[account]
        way = Endpoint(server.address, server.port, user=own.name, password=own.password)
        session: Any = WindowsSession(way, host="ex1", clock=SteppedClock())
        assert how_it_stands(session)["exchange"] == "running"
        with started.world.clock.lock:
            server.service_manager.set_at_once(needed, "stopped", "command")
        found = how_it_stands(session)
        assert found["exchange"] == "stopped"
        assert found["stopped"] == [needed]
