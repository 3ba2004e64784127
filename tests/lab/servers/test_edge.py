# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two Edge Transport servers and a Mailbox server are in one run. Only real runs show which one waits."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES, rehearse


def test_somebody_always_takes_the_mail_that_comes_in(tmp_path: Path) -> None:
    run = rehearse(tmp_path, ESTATES / "edge.yml")
    assert run.status == 0, run.output[-3000:]
    assert run.record["outcome"] == "done"
    assert run.referee["violations"] == []
    final = run.referee["final"]
    assert {name: final[name]["build"] for name in final} == {
        **dict.fromkeys(("ex1", "edge1"), "15.2.2562.56"),
        "edge2": "15.2.1748.55",
    }


@pytest.mark.parametrize("canary", ["true", "false"])
def test_an_update_that_stops_mail_stays_on_the_first_edge_server(tmp_path: Path, canary: str) -> None:
    """Beside the only Mailbox server's longer installer, its mail could not be tested."""
    edge = {"product": "se", "role": "edge", "subscribed": True, "setup": {"minutes": 15}}
    hosts = {"ex1": {"product": "se", "setup": {"minutes": 25}}, "edge1": edge, "edge2": edge}
    estate = {"speed": 0, "update": "exchange-2026-10-su", "hosts": hosts}
    faults = [
        {"host": name, "on": "mail", "do": "stay", "times": 9999, "after": "install"} for name in ("edge1", "edge2")
    ]

    run = rehearse(tmp_path, estate, faults=faults, arguments=["-e", f"mailops_exchange_canary={canary}"])

    assert [step["host"] for step in run.record["steps"] if step["step"] == "install_update"] == ["ex1", "edge1"]
    assert "MAIL DOES NOT FLOW through edge1" in run.output
