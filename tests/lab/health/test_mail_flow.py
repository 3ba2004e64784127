# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""If mail does not flow after an update, the next server waits until an operator has checked that."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

ESTATE = {
    "update": "exchange2003-kb912442",
    "speed": 0,
    "mail_test": "mailtest@contoso.example",
    "hosts": {"mbx1": {"service_pack": 2}, "mbx2": {"service_pack": 2}},
}


@pytest.mark.parametrize("failure", ["stop", "continue"])
def test_the_next_server_is_not_begun_unless_the_site_wants_it(tmp_path: Path, failure: str) -> None:
    stays = {"host": "mbx1", "on": "mail", "do": "stay", "times": 99}
    extra = {"mailops_exchange_lanes": 1, "mailops_exchange_mail_failure": failure}
    with bench(complete(ESTATE), tmp_path, faults=[stays], extra=extra) as lab:
        run = lab.run()
        assert run.record["mail"]["mbx1"]["result"] == "stuck"
        assert "MAIL DOES NOT FLOW through mbx1" in run.record["due"][-1]
        final = lab.world.referee.report()["final"]
        if failure == "continue":
            assert run.outcome == "done"
            assert run.record["mail"]["mbx2"]["result"] == "through"
            return

        assert run.outcome == "stopped"
        assert "The update itself is installed" in run.record["problems"][0]["remedy"]
        assert run.record["standing"]["away"] == []
        assert final["mbx1"]["hotfixes"] == ["KB912442"]
        assert final["mbx2"]["hotfixes"] == []

        # The operator has repaired it, so the repeated test passes, and the other servers follow.
        lab.world.faults.faults.clear()
        again = lab.run()
        assert again.outcome == "done"
        assert list(again.record["mail"]) == ["mbx1", "mbx2"]
