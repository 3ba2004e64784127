# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run keeps to the servers and times that a command line or a survey means, with the real Ansible."""

from copy import deepcopy
from datetime import UTC, datetime, timedelta

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import PAIR, SERVER, SINGLE, interrupt
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

START = "mailops_exchange_start_after"
LATER = f"{datetime.now(UTC) + timedelta(days=3):%A} 22:00"
WINDOW = {START: f"{LATER} America/New_York", "mailops_exchange_stop_after": "04:00"}
JOB = {"awx_job_id": 7, "awx_job_launch_type": "manual"}


def site(folder, estate):
    return bench(complete({**deepcopy(estate), "speed": 0, "weather": "calm"}), folder)


def set_in_inventory(lab, settings):
    lab._inventory["all"]["children"]["exchange_servers"]["vars"].update(settings)


def assert_refused(run, text):
    assert run.status
    assert text in str(run.record["problems"])
    assert not [call for call in run.calls if call["changes"]]


@pytest.mark.parametrize("playbook", ["apply", "maintenance"])
def test_an_exclusion_in_capitals_changes_nothing(tmp_path, playbook):
    with site(tmp_path, SINGLE) as lab:
        assert_refused(lab.run(playbook, limit=["!EX2"]), "!EX2 does not exclude ex2")


@pytest.mark.parametrize("window", [{}, WINDOW], ids=["now", "before_the_window"])
def test_a_slip_lets_an_interrupted_server_return_and_starts_nothing(tmp_path, window):
    with site(tmp_path, PAIR) as lab:
        interrupt(lab)
        run = lab.run(limit=["!EX1"], extra={"stop_after": "03:00", **window})
        assert run.status
        assert all(text in str(run.record["problems"]) for text in ("!EX1", "stop_after is no setting"))
        assert {lab.world.referee.witness.state(host) for host in ("ex1", "ex2")} == {"in_service"}
        assert not [step for step in run.record["steps"] if step["step"] == "begin_maintenance"]


def test_a_forwarded_time_and_the_exclusion_of_a_retired_server_are_no_slips(tmp_path):
    with site(tmp_path, SINGLE) as lab:
        set_in_inventory(lab, {START: "{{ start_after }} Europe/Berlin"})
        assert lab.run(check=True, limit=["!ex9"], extra={"start_after": LATER}).status == 0


def test_update_now_ends_in_the_zone_of_the_window(tmp_path, capsys):
    with site(tmp_path, SINGLE) as lab:
        set_in_inventory(lab, WINDOW)
        run = lab.run("plan", extra={START: ""})
    assert "04:00 America/New_York" in " ".join([capsys.readouterr().out, *run.said])


def test_a_job_acts_outside_the_window_only_after_yes_and_no_slip_stops_the_return(tmp_path):
    answers = {**JOB, "maintenance_server": "ex2", "maintenance": "entered"}
    with site(tmp_path, SINGLE) as lab:
        set_in_inventory(lab, WINDOW)
        assert_refused(
            lab.run("maintenance", extra={**answers, "ignore_window": "no"}), '"Ignore the maintenance window"'
        )
        assert lab.run("maintenance", extra={**answers, "ignore_window": "yes"}).status == 0
        assert lab.world.referee.witness.state("ex2") != "in_service"
        assert lab.run("maintenance", limit=["!EX2"], extra={"maintenance": "left", "start_after": LATER}).status == 0
        assert lab.world.referee.witness.state("ex2") == "in_service"


def test_a_job_reinstalls_only_on_the_server_of_its_survey(tmp_path):
    hosts = {name: {**SERVER, "build": "15.2.2562.56"} for name in ("ex1", "ex2")}
    with site(tmp_path, {**PAIR, "hosts": hosts}) as lab:
        set_in_inventory(lab, WINDOW)
        assert_refused(lab.run("reinstall", extra={**JOB, "reinstall_server": " , "}), "The survey names no server")
        run = lab.run("reinstall", extra={**JOB, "reinstall_server": "EX2", "ignore_window": "yes"})
        assert run.status == 0
        assert [step["host"] for step in run.record["steps"] if step["step"] == "install_update"] == ["ex2"]
        assert not lab.world.referee.report()["violations"]
