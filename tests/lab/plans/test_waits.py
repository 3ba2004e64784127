# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run's waits for its maintenance window and for the hooks between waves, by a clock that the test can set."""

from datetime import UTC, datetime, timedelta

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.next_step import Cause
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.control_clock import CLOCK
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

HOUR = 3600
DAY = 24 * HOUR


def site(folder, *servers, **options):
    hosts = {name: {"hotfixes": ["KB831464"]} for name in servers}
    estate = {"update": "exchange2003-sp2", "hosts": hosts, "speed": 0, "weather": "calm"}
    return bench(complete(estate), folder, **options)


def window(hours):
    opens = datetime.now(UTC).replace(microsecond=0) + timedelta(hours=hours)
    return opens, {"mailops_exchange_start_after": opens.isoformat(), "mailops_exchange_stop_after": "+2h"}


def installations(lab):
    return {host: count for host, count in lab.world.referee.report()["installations"].items() if count}


def set_back_once(seconds, condition):
    """Return a function for ``between``."""
    steps = [seconds]

    def set_back(_kill):
        if steps and condition():
            CLOCK.ahead -= steps.pop()

    return set_back


@pytest.mark.parametrize("step_back", [0, HOUR])
def test_the_update_begins_when_the_window_opens_after_many_pieces(tmp_path, monkeypatch, step_back):
    opens, settings = window(hours=10)
    wait = CLOCK.wait
    ends = []

    def wait_and_set_back(seconds):
        wait(seconds)
        CLOCK.ahead -= step_back if len(CLOCK.waits) == 3 else 0
        ends.append(CLOCK.now(UTC))

    monkeypatch.setattr(CLOCK, "wait", wait_and_set_back)
    with site(tmp_path, "mbx1", imitated=True) as lab:
        assert lab.run(extra=settings).outcome == "done"
    assert max(CLOCK.waits) == 180
    assert ends[-1] >= opens
    assert ends[-3] < opens


def test_nothing_is_changed_if_the_clock_is_set_back_by_more_than_the_wait_makes_up_for(tmp_path):
    _opens, settings = window(hours=1)
    with site(tmp_path, "mbx1") as lab:
        run = lab.run(extra=settings, between=set_back_once(2 * DAY, lambda: CLOCK.waits))
    assert run.outcome == "refused"
    assert "Check that clock" in run.record["problems"][0]["what"]
    assert not [call for call in run.calls if call["changes"]]


def test_no_further_server_begins_if_the_clock_is_set_back_in_the_window(tmp_path):
    _opens, settings = window(hours=-1)
    with site(tmp_path, "mbx1", "mbx2", extra={"mailops_exchange_canary": True}, imitated=True) as lab:
        run = lab.run(extra=settings, between=set_back_once(DAY, lambda: installations(lab)))
        assert run.outcome == "stopped"
        assert installations(lab) == {"mbx1": 1}
        assert lab.run(extra=settings).outcome == "done"
        assert lab.world.referee.report()["violations"] == []


def hook(folder, tasks):
    """Return a hook before the wave. The servers alternate after each task, so its length makes the other one wait."""
    file = write(folder, "hook.yml", [{"ansible.builtin.debug": {"msg": "watching"}} for _task in range(tasks)])
    return {"mailops_exchange_hooks": {"before_wave": str(file)}}


def test_a_hook_before_a_wave_may_take_four_hours(tmp_path):
    with site(tmp_path, "mbx1", "mbx2", side_by_side=True) as lab:
        assert lab.run(extra=hook(tmp_path, 350)).outcome == "done"
    assert sum(CLOCK.waits) >= 4 * HOUR
    assert CLOCK.waits[0] == 5
    assert max(CLOCK.waits) == 180


def test_the_wait_for_a_hook_has_an_end(tmp_path):
    with site(tmp_path, "mbx1", "mbx2", side_by_side=True) as lab:
        run = lab.run(extra=hook(tmp_path, 500))
        assert "mbx2" not in installations(lab)
    assert run.outcome == "stopped"
    assert "has run for six hours on mbx1" in str(run.record["problems"])
    assert round(sum(CLOCK.waits) / HOUR) == 6


def test_no_update_begins_if_the_window_ends_during_a_hook_before_its_wave(tmp_path):
    _opens, settings = window(hours=-1)
    settings |= hook(tmp_path, 1)
    with site(tmp_path, "mbx1", "mbx2") as lab:
        run = lab.run(extra=settings, between=set_back_once(-2 * HOUR, lambda: "mbx1: watching" in lab.said))
        assert installations(lab) == {}
        assert run.situation.cause is Cause.WINDOW_ENDED
        assert lab.run(extra=settings).outcome == "done"
