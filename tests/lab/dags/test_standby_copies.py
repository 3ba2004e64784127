# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A DAG whose only other copies are kept from automatic activation is updated if the operator agrees."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import server_maintenance
from ansible_collections.mailops.exchange.tests.support.estates.ordinary_dags import assert_done, check, estate
from ansible_collections.mailops.exchange.tests.support.estates.three_members import perform
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_messages import handed_over

SETTING = "mailops_exchange_standby_copies"


def two_sites(standby: dict[str, Any], database: dict[str, Any], product: str = "2019") -> dict[str, Any]:
    hosts = {"ex1": {"product": product}, "ex2": {"product": product, "site": "DR", **standby}}
    return estate(hosts, databases={"Staff": {"copies": ["ex1", "ex2"], **database}})


def test_a_run_serves_users_from_the_standby_site_and_keeps_its_settings(tmp_path: Path) -> None:
    found = two_sites({"activation_policy": "Blocked", "max_preferred": 0}, {"activation_suspended": ["ex2"]})
    with bench(found, tmp_path) as lab:
        assert f"{SETTING}: true" in check(lab.run("preflight"), "dag_copies", "failed")
        run = lab.run(extra={SETTING: True})
        assert_done(lab, run)
        dag = next(iter(lab.lab.organizations.values())).dags["MAIL"]
    assert dag.server("ex2").activation_policy == "Blocked"
    assert dag.server("ex2").max_preferred == 0
    assert dag.databases[0].server == "EX1"
    assert dag.databases[0].copies[1].activation_suspended
    assert any("users of Staff will be served from EX2 in the site DR" in notice for notice in run.plan["notices"])


@pytest.mark.parametrize(
    ("standby", "database"),
    [
        ({"activation_policy": "Blocked"}, {}),
        ({"activation_policy": "IntrasiteOnly"}, {}),
        ({"max_preferred": 0}, {}),
        ({}, {"activation_suspended": ["ex2"]}),
    ],
)
def test_maintenance_mode_names_the_standby_copy(standby: dict[str, Any], database: dict[str, Any]) -> None:
    with Lab(two_sites(standby, database)) as lab, handed_over(lab):
        (staff,) = next(iter(lab.organizations.values())).dags["MAIL"].databases
        assert SETTING in perform(lab, server_maintenance, state="entered")["remedy"]
        for state, active in (("entered", "EX2"), ("left", "EX1")):
            done = perform(lab, server_maintenance, state=state, standby_copies=True)
            assert not done["failed"], done
            assert staff.server == active, done


def test_early_builds_of_exchange_2013_never_have_all_members_blocked() -> None:
    found = two_sites({"activation_policy": "Blocked"}, {}, "2013")
    for host in found["hosts"].values():
        host["build"] = "15.0.995.29"
    with Lab(found) as lab, handed_over(lab):
        assert "CU7" in perform(lab, server_maintenance, state="entered", standby_copies=True)["msg"]
        dag = next(iter(lab.organizations.values())).dags["MAIL"]
        assert dag.locates_databases()
        dag.server("ex1").activation_policy = "Blocked"
        assert not dag.locates_databases()
