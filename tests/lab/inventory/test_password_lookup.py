# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A password comes from a secret store, for which the lookup ``pipe`` stands."""

from pathlib import Path

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench


def test_the_plan_shows_the_notice_and_refuses_nothing(tmp_path: Path) -> None:
    with bench(complete({"speed": 0, **ESTATES["today's server"]}), tmp_path) as lab:
        variables = lab._inventory["all"]["children"]["exchange_servers"]["vars"]
        store = tmp_path / "Token1"
        store.write_text(variables["ansible_password"], encoding="utf-8")
        variables["from_store"] = f"{{{{ lookup('ansible.builtin.pipe', 'cat {store}') }}}}"
        variables["ansible_password"] = "{{ from_store }}"
        run = lab.run("plan")
    assert run.status == 0
    assert sum("ansible_password comes from a lookup" in notice for notice in run.plan["notices"]) == 1
    assert "Token1" not in str([run.plan, run.record, run.said])
