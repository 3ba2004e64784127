# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module web_test: the access of web clients to a server of the lab, checked as load balancers do."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import web_test
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.health_pages import PAGES
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.tests.support.estates.world_builder import install
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import make
from ansible_collections.mailops.exchange.tests.support.sessions.preflight_on_lab import running, session_to, written
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import both_timeouts, later

pytestmark = pytest.mark.ci

ESTATE = """
update: exchange-2026-10-su
hosts: {ex1: {product: "2019", protocols: {owa: 500}}}
"""
WELL = dict.fromkeys(PAGES, "")


def on(lab: Lab, *, check: bool = False, **arguments: Any) -> dict[str, Any]:
    """Return the action's result for the server."""
    with session_to(lab, "ex1") as session:
        session.clock = SteppedClock()
        action = make(web_test.ActionModule, {"port": lab.web_port, **arguments}, session, check=check)
        return action.run(task_vars={"inventory_hostname": "ex1"})


def test_a_protocol_that_was_healthy_before_must_be_healthy_again(lab: Lab) -> None:
    assert on(lab)["pages"] == WELL
    with lab.world.clock.lock:
        install(lab.world, "ex1", "exchange2019-cu15-kb5128896")
    missed = on(lab, before=WELL)
    assert missed["failed"]
    assert missed["msg"].startswith(
        "ex1 is less healthy than before its update: clients cannot reach Outlook on the web (500"
    )
    assert "https://ex1/owa/healthcheck.htm" in missed["remedy"]
    told = on(lab, before=WELL, failure="continue")
    assert told["failed"] is False
    assert len(told["warnings"]) == 1
    # In check mode, no earlier task has returned the server to service.
    predicted = on(lab, before=WELL, check=True)
    assert predicted["failed"] is False
    assert predicted["pages"] == missed["pages"]
    assert "server_maintenance" in predicted["expects"][0]
    # It was so before the update, which is therefore not to blame.
    good = on(lab, before={**WELL, "owa": "500 Internal Server Error"})
    assert good["failed"] is False
    assert "owa" not in good["pages"]


def test_no_logon_is_needed(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    with session_to(lab, "ex1") as session:
        # Over WinRM, that is the first thing that a health check asks the server.
        monkeypatch.setattr(type(session), "is_legacy", property(lambda _session: pytest.fail("The server is asked.")))
        action = make(web_test.ActionModule, {"port": lab.web_port, "before": {"ews": ""}}, session)
        assert action.run(task_vars={"inventory_hostname": "ex1"})["pages"] == {"ews": ""}


def test_a_port_that_is_not_reached_stops_nothing(lab: Lab) -> None:
    silent = on(lab, port=lab.web_port + 1)
    assert not silent["failed"]
    assert all(why.startswith("no answer") for why in silent["pages"].values())
    assert not on(lab, before=silent["pages"])["failed"]


@both_timeouts
def test_a_page_that_recovers_late_is_waited_for(tmp_path: Path, timeout: int, in_time: bool) -> None:
    with running(tmp_path, written(ESTATE)) as own:
        with own.world.clock.lock:
            install(own.world, "ex1", "exchange2019-cu15-kb5128896")
        later(own.world, own.world.estate["hosts"]["ex1"]["protocols"].clear)

        result = on(own, before={"owa": ""}, timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
