# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Updates of an Edge Transport server, run in this process: full queues, a failed installer, a cumulative update.

``test_examples.py`` covers check mode and a whole run with other servers (estate edge), and ``test_faults.py`` kills.
"""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench

DONE = {"edge1": "15.2.1748.55"}


def judged(lab: Bench) -> list[str]:
    return [each["what"] for each in lab.world.referee.report()["violations"]]


def builds(lab: Bench) -> dict[str, str]:
    return {name: host.exchange_build for name, host in lab.world.hosts.items()}


def alone(**more: Any) -> dict[str, Any]:
    """Return an estate with a single Edge Transport server."""
    edge = {"product": "2019", "build": "15.2.1748.24", "role": "edge", "setup": {"minutes": 15}, **more}
    return complete({"speed": 0, "update": "exchange-2026-10-su", "hosts": {"edge1": edge}})


def test_messages_that_do_not_drain_in_time_stay_in_the_queue(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """The operator sets how long the run waits for the queue."""
    slow = {"mailops_exchange_queue_timeout": 300}
    with bench(alone(queue_minutes=None), tmp_path, extra=slow) as lab:
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert lab.world.referee.report()["final"]["edge1"]["messages_left"] == 40
        assert judged(lab) == []
    said = capsys.readouterr().out
    assert "40 messages stay" in said


def test_a_certificate_that_ends_is_found_in_the_registry(tmp_path: Path) -> None:
    with bench(alone(certificate_ends=5), tmp_path) as lab:
        gates = lab.run("preflight").record["gates"]
    (found,) = [row for row in gates if row["id"] == "certificates"]
    assert found["result"] == "warning"
    assert found["observed"].partition(" expires")[0] == "CN=edge1.contoso.example"


def test_after_a_broken_installer_it_takes_mail_on_its_old_build(tmp_path: Path) -> None:
    fault = {"host": "edge1", "on": "install", "do": "services_disabled", "code": 1603}
    with bench(alone(), tmp_path, faults=[fault]) as lab:
        failed = lab.run()
        assert failed.outcome == "stopped"
        assert "1603" in failed.record["problems"][0]["what"]
        assert (builds(lab), judged(lab)) == ({"edge1": "15.2.1748.24"}, [])
        done = lab.run()
        assert done.outcome == "done", done.record["problems"]
        assert (builds(lab), judged(lab)) == (DONE, [])


def test_a_cumulative_update_is_followed_by_a_new_subscription(tmp_path: Path) -> None:
    """The security update is installed in the same maintenance. The directory does not need to be prepared."""
    older = alone(build="15.2.1544.25", setup={"minutes": 60})
    older |= {"update": ["exchange2019-cu15", "exchange-2026-10-su"], "directory": {"prepared_for": None}}
    with bench(complete(older), tmp_path) as lab:
        check, run = lab.run(check=True), lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert check.steps == run.steps
        assert (builds(lab), judged(lab)) == (DONE, [])
        assert [text for text in run.record["due"] if text.startswith("edge1: renew the Edge subscription")]
        assert lab.run("verify").status == 0


def test_maintenance_for_other_work(tmp_path: Path) -> None:
    """The server stays out of service until the operator ends it. A pause set by others is left alone."""
    said = {"maintenance": "entered"}
    with bench(alone(), tmp_path, extra=said) as lab:
        services = lab.world.hosts["edge1"].services
        states = []
        for said["maintenance"] in ("entered", "left"):
            assert lab.run("maintenance", limit=["edge1"]).record["problems"] == []
            states.append(services["MSExchangeTransport"].state)
        assert (states, judged(lab)) == (["paused", "running"], [])
        lab.world.hosts["edge1"].service_manager.pause("MSExchangeTransport")
        refused = lab.run("preflight")
        (problem,) = refused.record["problems"]
        assert problem["what"].startswith("in_service: ")
        assert "sc continue" in problem["remedy"]


def test_a_local_account_without_rights_is_reported_with_a_remedy(tmp_path: Path) -> None:
    """Windows accepts the account as an administrator only if a policy allows it."""
    with bench(alone(filtered_token=True), tmp_path, wire=True) as lab:
        refused = lab.run("preflight")
    (problem,) = refused.record["problems"]
    assert problem["what"].startswith("channel: ")
    assert "LocalAccountTokenFilterPolicy" in problem["remedy"]
