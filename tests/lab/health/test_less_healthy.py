# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""If an update makes a server less healthy, the next server waits, unless the operator wants to continue."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

ESTATE = {
    "update": "exchange-2026-10-su",
    "speed": 0,
    "hosts": {"ex1": {"product": "2019", "health_sets": ["OWA"]}, "ex2": {"product": "2019"}},
    "databases": {"DB01": {"host": "ex1"}},
}
DISMOUNTED = {"host": "ex1", "on": "mount DB01", "do": "fail", "times": 99}


@pytest.mark.explore(release=["stop-continue", "continue-continue"])
@pytest.mark.parametrize(
    ("databases", "health"), [("stop", "continue"), ("continue", "continue"), ("continue", "stop")]
)
def test_the_next_server_waits_unless_the_site_wants_it(tmp_path: Path, databases: str, health: str) -> None:
    extra = {"mailops_exchange_databases_failure": databases, "mailops_exchange_health_failure": health}
    # The dismounted database has the only health mailbox of ex1, so the mail test fails, too.
    extra["mailops_exchange_mail_failure"] = "continue"
    with bench(complete(ESTATE), tmp_path, faults=[DISMOUNTED], extra=extra) as lab:
        run = lab.run()
        builds = [each["build"] for each in lab.world.referee.report()["final"].values()]
        due = " ".join(run.record["due"])
    if "stop" not in (databases, health):
        assert run.outcome == "done"
        assert len({*builds}) == 1
        assert "mounted before the update, but not now: DB01" in due
        assert "the health set OWA is Unhealthy" in due
        return
    assert run.outcome == "stopped"
    assert len({*builds}) == 2
    wrong = "mounted before the update, but not now: DB01" if databases == "stop" else "the health set OWA is Unhealthy"
    assert wrong in run.record["problems"][0]["what"]
