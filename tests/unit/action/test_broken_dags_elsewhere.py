# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A broken DAG or database elsewhere does not hide those of the run, and an unread one never passes for none."""

from collections.abc import Iterator
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import dag_info, database_info, layout_info, organization_info
from ansible_collections.mailops.exchange.tests.support.estates.modern import dag, modern_lab, perform

pytestmark = pytest.mark.ci


@pytest.fixture(scope="module", name="lab")
def lab_with_a_broken_dag() -> Iterator[Lab]:
    estate = dag()
    estate["hosts"] |= {name: {"product": "2016"} for name in ("old1", "old2")}
    estate["dags"]["OLD"] = {"members": ["old1", "old2"], "witness": "files", "databases": {"OLDDB": {}}}
    with modern_lab({"host": "old1", "on": "answer Get-MailboxDatabase", "do": "refused"}, **estate) as lab:
        yield lab


def layout(lab: Lab, *hosts: str) -> dict[str, Any]:
    return perform(lab, layout_info, hosts={host: {} for host in hosts})


def test_an_unreadable_dag_outside_the_run_only_warns(lab: Lab) -> None:
    result = layout(lab, "ex1", "ex2")
    assert not result.get("failed")
    assert [*result["dags"]["DAG1"]["databases"]] == ["DB01"]
    assert "the DAG OLD could not be read" in result["warnings"][0]


@pytest.mark.parametrize(("host", "words"), [("old2", "the DAG OLD"), ("files", "FILES is the witness server of OLD")])
def test_it_stops_a_run_with_its_member_or_its_witness(lab: Lab, host: str, words: str) -> None:
    result = layout(lab, "ex1", host)
    assert result["failed"]
    assert words in result["msg"]
    assert result["remedy"]


def test_a_task_for_all_dags_fails_but_returns_the_others(lab: Lab) -> None:
    result = perform(lab, dag_info)
    assert result["failed"] is True
    assert [*result["dags"]] == ["DAG1"]


def test_databases_are_read_by_server(lab: Lab) -> None:
    assert [*perform(lab, organization_info, only=["ex1"], aspects=["databases"])["organization"]["databases"]] == [
        "DB01"
    ]
    assert perform(lab, database_info, only_on=["ex1"])["copies"]["DB01"]["copies"] == ["EX1", "EX2"]


def test_unread_databases_are_not_an_empty_list(lab: Lab) -> None:
    assert perform(lab, organization_info, only=["old1"], aspects=["databases"])["organization"]["databases"] is None
