# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""At a terminal, apply asks for the confirmations that are missing, and stores them after its yes."""

import json
from copy import deepcopy
from datetime import UTC, datetime, timedelta
from functools import partial

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.readiness.stored_confirmations import FILE
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.unconfirmed import find_unconfirmed
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import SERVER, SINGLE, report
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import cancel_the_wait
from ansible_collections.mailops.exchange.tests.support.playbooks.person import person_at_terminal

NOTHING_CONFIRMED = {"mailops_exchange_ask": "always", "mailops_exchange_statements": []}


@pytest.fixture
def operator(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with person_at_terminal() as person:
        yield person


def site(folder, estate=SINGLE):
    return bench(complete({**deepcopy(estate), "speed": 0, "weather": "calm"}), folder, extra=NOTHING_CONFIRMED)


def window_in(hours):
    return {"mailops_exchange_start_after": f"{datetime.now(UTC) + timedelta(hours=hours):%Y-%m-%d %H:%M} UTC"}


def test_one_run_confirms_and_updates_and_only_its_yes_stores_anything(tmp_path, operator):
    with site(tmp_path) as lab:
        assert lab.run().outcome == "refused"
        assert len(operator.asked) == 3
        assert not (tmp_path / FILE).exists()

        operator.answer = "yes\n"
        run = lab.run()
    assert run.outcome == "done"
    stored = json.loads((tmp_path / FILE).read_text())
    assert [(entry["update"], entry["who"]) for entry in stored["release_notes"]] == [("KB5128895", "Dana")]
    assert [entry["check"] for entry in stored["backups"]] == ["backup_system_state"]
    assert {row["id"] for row in run.record["gates"] if row["statement"]} == {"release_notes", "backup_system_state"}


def test_no_to_a_confirmation_fails_the_check_without_another_question(tmp_path, operator):
    operator.confirms = "no\n"
    with site(tmp_path) as lab:
        run = lab.run()
    assert "backup_system_state" in report(run)
    assert len(operator.asked) == 1
    assert not operator.questions


def test_nothing_is_asked_if_another_check_refuses_the_run(tmp_path, operator):
    with site(tmp_path, {**SINGLE, "hosts": {"ex2": {**SERVER, "pending_restart": True}}}) as lab:
        assert "pending_restart" in report(lab.run())
    assert not operator.asked


def test_check_mode_an_approved_run_a_job_and_ready_ask_for_nothing(tmp_path, operator):
    with site(tmp_path) as lab:
        digest = lab.run(check=True).plan["digest"]
        assert lab.run(extra={"approved_plan": digest}).outcome == "refused"
        assert lab.run(extra={"awx_job_id": 7}).outcome == "refused"
        assert lab.run("ready").status
    assert not operator.asked


@pytest.mark.parametrize(("hours", "lists"), [(3, {"release_notes", "backups"}), (30, {"release_notes"})])
def test_a_run_that_waits_asks_for_a_backup_only_if_that_lasts_until_the_window(tmp_path, operator, hours, lists):
    operator.answer = "yes\n"
    with site(tmp_path) as lab:
        assert lab.run(extra=window_in(hours), between=partial(cancel_the_wait, lab)).killed
    assert set(json.loads((tmp_path / FILE).read_text())) == lists
    assert ("Preflight checks: passed" in operator.questions[0]) is ("backups" in lists)
    assert ("confirm -e backup=system_state" in " ".join(operator.questions[0].split())) is ("backups" not in lists)


@pytest.mark.parametrize("is_administrator", [True, False])
def test_doctor_and_ready_agree_on_the_exchange_role_and_nobody_is_to_vouch_for_it(
    tmp_path, operator, is_administrator
):
    estate = {
        "update": "exchange2003-sp2",
        "hosts": {"mbx1": {"hotfixes": ["KB831464"]}},
        "accounts": {"exsetup": dict.fromkeys(["not_exchange_admin", "not_organization_admin"], not is_administrator)},
    }
    with site(tmp_path, estate) as lab:
        account = {"ansible_user": "CONTOSO\\exsetup", "ansible_password": lab.lab.password("exsetup")}
        account |= {"mailops_exchange_setup_user": "", "mailops_exchange_setup_password": ""}
        doctor = lab.run("doctor", extra=account)
        ready = lab.run("ready", extra=account)
        refused = lab.run(extra=account)
    assert (doctor.status == 0) is is_administrator
    assert ("is not an Exchange administrator" in report(ready)) is not is_administrator
    assert find_unconfirmed(ready.record).checks == ["release_notes"]
    assert "setup_account" not in refused.situation.to_confirm
    assert bool(operator.asked) is is_administrator
