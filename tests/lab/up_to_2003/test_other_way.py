# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole runs in which the lab contradicts a belief about old servers that has no source. No server may stay out."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import load_estate
from ansible_collections.mailops.exchange.lab.exchange import installers_55
from ansible_collections.mailops.exchange.lab.programs import net
from ansible_collections.mailops.exchange.lab.wording import load_texts
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES

SOON = {"mailops_exchange_group_timeout": 400}


def example(name: str) -> dict[str, Any]:
    return load_estate(ESTATES / f"{name}.yml") | {"speed": 0, "weather": "calm", "language": "de"}


def reword(monkeypatch: pytest.MonkeyPatch, prefix: str, states: str) -> None:
    """Let the German lab show these states in words that nobody knows."""
    texts = load_texts("de")
    for number, state in enumerate(states.split()):
        keys = [key for key in texts if key.startswith(prefix) and key.endswith(f".{state}")]
        assert keys, state
        for key in keys:
            monkeypatch.setitem(texts, key, f"Zustand{number}")


def assert_in_service(lab: Bench) -> None:
    lab.settle()
    report = lab.world.referee.report()
    assert report["violations"] == []
    for name, final in report["final"].items():
        if name in lab.world.hosts:
            assert final["up"], name
            assert not final["services_down"], name
        else:
            assert {group["state"] for group in final.values()} == {"online"}, name


@pytest.mark.parametrize(
    ("states", "outcome"), [("draining converging", "done"), ("stopped", "stopped"), ("suspended", "stopped")]
)
def test_other_words_of_wlbs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, states: str, outcome: str) -> None:
    reword(monkeypatch, "nlb.state.", states)
    with bench(example("exchange2000_load_balanced"), tmp_path) as lab:
        run = lab.run()
        assert [lab.world.balancing.nlb(lab.world.hosts[name]).state for name in ("fe1", "fe2")] == ["converged"] * 2
        remedies = ["mailops_exchange_rotation: hook" in each["remedy"] for each in run.record["problems"]]
        assert run.outcome == outcome
        assert remedies == [True] * (outcome == "stopped")


@pytest.mark.parametrize("name", ["exchange55_cluster_hotfix", "example"])
@pytest.mark.parametrize(
    ("states", "outcome"),
    [("pending online_pending offline_pending joining down paused", "done"), ("offline partially_online", "stopped")],
)
def test_other_words_of_cluster_exe(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str, states: str, outcome: str
) -> None:
    reword(monkeypatch, "cluster.state.", states)
    with bench(example(name), tmp_path, extra=SOON if outcome == "stopped" else {}) as lab:
        run = lab.run()
        remedies = ["data/words.yml" in each["remedy"] for each in run.record["problems"]]
        assert run.outcome == outcome, run.record["problems"]
        assert remedies == [True] * (outcome == "stopped"), run.record["problems"]
        assert_in_service(lab)


def test_net_stop_ignores_the_english_yes(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    stop = net._stop
    monkeypatch.setattr(net, "_stop", lambda call, name, yes: stop(call, name, yes=False))
    with bench(example("exchange55_single"), tmp_path) as lab:
        (problem,) = lab.run().record["problems"]
        assert "did not stop" in problem["what"]
        assert_in_service(lab)


def test_a_hotfix_begins_long_after_its_package_has_returned(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    begin = installers_55._Course.run

    def late(course: Any) -> int:
        course._context.world.clock.sleep(60)
        return begin(course)

    monkeypatch.setattr(installers_55._Course, "run", late)
    with bench(example("exchange55_hotfix"), tmp_path) as lab:
        (problem,) = lab.run().record["problems"]
        assert "does not show KB894689" in problem["what"]
        lab.world.clock.sleep(3600)

        # The rescue starts nothing if the installer has appeared by then, which is a matter of seconds.
        monkeypatch.setattr(installers_55._Course, "run", begin)
        assert lab.run().outcome == "done"
        assert_in_service(lab)
