# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module dag_hold: the automatic failback of a DAG of the lab is paused, and resumed."""

import pytest

from ansible_collections.mailops.exchange.plugins.action import (
    dag_hold,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files.server_record import (
    DAG_LAYOUT,
    write_entries,
)
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import changes, in_our_role
from ansible_collections.mailops.exchange.tests.support.estates.modern import session_to, unchanged
from ansible_collections.mailops.exchange.tests.support.estates.three_members import estate, group, perform
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import failing_cmdlet

pytestmark = pytest.mark.ci


def test_held_and_released() -> None:
    with estate(every=60) as lab:
        predicted = perform(lab, dag_hold, dag="DAG1", check=True)
        assert predicted["changed"] is True
        assert predicted["after"]["moves_home_every"] == 3600
        assert group(lab)["moves_home_every"] == 3600
        for host in ("ex1", "ex2"):
            # The second member gets what the first one has recorded, because automatic moves are off by now.
            noted = {} if host == "ex1" else {"moves_home_every": 3600.0, "databases": {"DB01": "EX1"}}
            held = perform(lab, dag_hold, dag="DAG1", host=host, **noted)
            assert held["failed"] is False, held
            assert held["changed"] is True, held
            assert held["before"] == {"databases": None}, held
            assert held["after"]["databases"]["DB01"] == "EX1"
            assert held["after"]["moves_home_every"] == 3600.0
        assert group(lab)["moves_home_every"] is None
        (command,) = (call for call in changes(lab.world) if call.startswith("Set-DatabaseAvailabilityGroup"))
        assert "-PreferenceMoveFrequency" in command
        assert not perform(lab, dag_hold, dag="DAG1")["changed"]

        kept = perform(lab, dag_hold, dag="DAG1", state="released", keep_note=True)
        assert kept["after"]["dag"] == "DAG1"
        assert group(lab)["moves_home_every"] == 3600
        assert kept["changed"]
        for host in ("ex1", "ex2"):
            assert perform(lab, dag_hold, dag="DAG1", host=host, state="released")["after"] == {"databases": None}
        assert group(lab)["moves_home_every"] == 3600


def test_the_dag_state_file_lists_only_databases_in_use() -> None:
    with estate(databases={"DB01": {}, "OLD02": {"mounted": False}, "RDB": {"recovery": True}}) as lab:
        held = perform(lab, dag_hold, dag="dag1")
        assert held["after"]["databases"] == {"DB01": "EX1"}, held
        assert not perform(lab, dag_hold, dag="DAG1")["failed"]


def test_a_dag_is_not_held_by_a_member_with_the_state_file_of_another_one() -> None:
    with estate() as lab:
        with session_to(lab) as session:
            write_entries(session, {DAG_LAYOUT: {"dag": "OLD", "databases": {}, "moves_home_every": 3600}})
        with unchanged(lab.world):
            result = perform(lab, dag_hold, dag="DAG1")
    assert result["failed"] is True
    assert result["changed"] is False
    assert "belongs to DAG OLD" in result["msg"]


def test_saving_the_layout_leaves_the_failback_on() -> None:
    with estate(every=60) as lab:
        assert perform(lab, dag_hold, dag="DAG1", state="saved")["changed"]
        assert group(lab)["moves_home_every"] == 3600


def test_a_failed_cmdlet_fails_the_task_and_the_interval_stays_saved() -> None:
    with estate(every=60) as lab:
        for state in ("held", "released"):
            with failing_cmdlet(lab.world, "Set-DatabaseAvailabilityGroup"):
                result = perform(lab, dag_hold, dag="DAG1", state=state)
            assert result["failed"]
            assert "Set-DatabaseAvailabilityGroup" in result["msg"]
            assert perform(lab, dag_hold, dag="DAG1", state=state)["changed"]
        assert group(lab)["moves_home_every"] == 3600


@pytest.mark.release
@pytest.mark.parametrize("state", ["saved", "held"])
def test_the_first_layout_and_interval_of_the_task_are_kept(state: str) -> None:
    given = {"dag": "DAG1", "databases": {"DB01": "EX3"}, "moves_home_every": 1800}
    with estate() as lab:
        assert perform(lab, dag_hold, state=state, check=True, **given)["after"] == given
        assert perform(lab, dag_hold, state=state, **given)["after"] == given
        second = perform(lab, dag_hold, state=state, dag="DAG1")
        assert second["changed"] is False
        assert second["after"] == given
        assert perform(lab, dag_hold, state="released", dag="DAG1", check=True)["after"]["databases"] is None
        assert [perform(lab, dag_hold, state="released", dag="DAG1")["changed"] for _run in range(2)] == [True, False]
        assert group(lab)["moves_home_every"] == 1800
        assert "dag is empty" in perform(lab, dag_hold, state=state, dag="")["msg"]


@pytest.mark.release
def test_the_interval_of_the_dag_wins_over_a_saved_one() -> None:
    with estate(every=60) as lab:
        perform(lab, dag_hold, dag="DAG1", state="saved", moves_home_every=1800)
        assert not perform(lab, dag_hold, dag="DAG1", state="released", keep_note=True)["changed"]
        assert perform(lab, dag_hold, dag="DAG1")["after"]["moves_home_every"] == 3600


@pytest.mark.release
def test_a_run_goes_on_if_the_failback_cannot_be_paused() -> None:
    with estate(every=60) as lab, in_our_role(), failing_cmdlet(lab.world, "Set-DatabaseAvailabilityGroup"):
        result = perform(lab, dag_hold, dag="DAG1")
    assert not result["failed"]
    assert "was not paused" in result["warnings"][0]
