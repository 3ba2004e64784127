# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange 2000: every topology of the article in every language, and the effects of failures.

Except for one rehearsal with Ansible, the real playbooks and roles run in this process (``bench``). They use the real
wire, because these servers are reached by SMB and RPC.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES, merge, rehearse

LANGUAGES = ["en", "it", "de"]
# Reading back packages takes most of the time, and other tests cover it.
QUICK = {"mailops_exchange_verify_package": "size"}


def estate(name: str, **changes: Any) -> dict[str, Any]:
    """Return an example estate without waits."""
    path = ESTATES / f"exchange2000_{name}.yml"
    written: dict[str, Any] = yaml.safe_load(path.read_text(encoding="utf-8"))
    return merge(written, {"speed": 0, **changes})


@contextmanager
def driven(
    folder: Path,
    name: str,
    faults: list[dict[str, Any]] | None = None,
    settings: dict[str, Any] | None = None,
    **changes: Any,
) -> Iterator[Bench]:
    """Yield a lab with an example estate. ``settings``: variables of the run."""
    given = [{"times": 1, **fault} for fault in faults or []]
    with bench(complete(estate(name, **changes)), folder, faults=given, extra={**QUICK, **(settings or {})}) as lab:
        yield lab


def report(lab: Bench) -> dict[str, Any]:
    """Return the referee's final report, and check that the lab had no errors."""
    lab.settle()
    assert lab.lab.trouble == []
    found: dict[str, Any] = lab.world.referee.report()
    assert found["violations"] == []
    return found


def done(lab: Bench) -> tuple[Ended, dict[str, Any]]:
    """Run the update, and check that it has succeeded without violations."""
    run = lab.run()
    assert run.outcome == "done", run.record["problems"]
    return run, report(lab)


def steps(run: Ended, word: str) -> dict[str, dict[str, Any]]:
    """Return the steps of one kind by host."""
    return {step["host"]: step for step in run.record["steps"] if step["step"] == word}


def levels(referee: dict[str, Any]) -> set[int]:
    """Return the final service packs of all servers."""
    return {host["service_pack"] for host in referee["final"].values() if "product" in host}


@pytest.mark.explore(release=["it"])
@pytest.mark.parametrize("language", LANGUAGES)
def test_b4_active_passive(tmp_path: Path, language: str) -> None:
    with driven(tmp_path, "active_passive", language=language) as lab:
        run, referee = done(lab)
        second = lab.run(check=True)
    assert levels(referee) == {3}
    availability = referee["availability"]["mail/EVS1"]
    assert availability["before_failover_test"]["times"] == 1
    assert availability["times"] == 2
    assert availability["before_failover_test"]["seconds"] > 12 * 60
    assert {step["step"] for step in run.record["steps"]}.isdisjoint({"take_offline", "upgrade_virtual_server"})
    assert {(group["owner"], group["state"]) for group in referee["final"]["mail"].values()} == {("n1", "online")}
    assert second.steps == []


@pytest.mark.explore(release=["de"])
@pytest.mark.parametrize("language", LANGUAGES)
def test_b5_active_active(tmp_path: Path, language: str) -> None:
    with driven(tmp_path, "active_active", language=language) as lab:
        run, referee = done(lab)
    assert levels(referee) == {3}
    begun = {host: step["index"] for host, step in steps(run, "install_update").items()}
    # Both virtual servers are on the node that was updated first before the other node is updated.
    first, second = sorted(begun, key=lambda host: begun[host])
    over = [s for s in run.record["steps"] if s["step"] == "move_group" and s["phase"] == "bring_over"]
    assert {s["host"] for s in over} == {first}
    assert max(s["index"] for s in over) < begun[second]


@pytest.mark.explore(release=["en"])
@pytest.mark.parametrize("language", LANGUAGES)
def test_b1_servers_with_their_hotfixes(tmp_path: Path, language: str) -> None:
    with driven(tmp_path, "single", language=language) as lab:
        referee = done(lab)[1]
    assert levels(referee) == {3}
    for name in ("mbx1", "conf1"):
        assert sorted(referee["final"][name]["hotfixes"]) == ["KB870540", "KB931832"]


@pytest.mark.explore(release=["en"])
@pytest.mark.parametrize("language", LANGUAGES)
def test_b6_small_business_server_by_its_own_pack(tmp_path: Path, language: str) -> None:
    with driven(tmp_path, "sbs", language=language) as lab:
        run = done(lab)[0]
        host = lab.world.hosts["sbs1"]
        assert host.service_pack == 3
        assert host.os_service_pack == 3
        assert host.more.suite_service_pack == 1
    assert set(steps(run, "restart_host")) == {"sbs1"}
    assert steps(run, "verify_host")["sbs1"]["index"] > steps(run, "restart_host")["sbs1"]["index"]
    assert steps(run, "note_backup_due")["sbs1"]["changed"]


@pytest.mark.explore(release=["it"])
@pytest.mark.parametrize("language", LANGUAGES)
def test_b7_conferencing(tmp_path: Path, language: str) -> None:
    with driven(tmp_path, "conferencing", language=language) as lab:
        referee = done(lab)[1]
    assert referee["final"]["conf1"]["services_down"] == []
    assert levels(referee) == {3}


@pytest.mark.explore(release=["it"])
@pytest.mark.parametrize("language", LANGUAGES)
def test_b2_front_ends_first(tmp_path: Path, language: str) -> None:
    with driven(tmp_path, "front_ends", language=language) as lab:
        run = done(lab)[0]
    installed = steps(run, "install_update")
    fronts = [installed[name]["index"] for name in ("fe1", "fe2")]
    assert max(fronts) < min(step["index"] for name, step in installed.items() if not name.startswith("fe"))


@pytest.mark.explore(release=["de"])
@pytest.mark.parametrize("language", LANGUAGES)
def test_b2_the_members_of_a_set_go_one_after_the_other(tmp_path: Path, language: str) -> None:
    with driven(tmp_path, "load_balanced", language=language) as lab:
        run, referee = done(lab)
    joined, left = steps(run, "join_rotation"), steps(run, "leave_rotation")
    first, second = sorted(left, key=lambda host: left[host]["index"])
    assert joined[first]["index"] < left[second]["index"]
    # At least one member of the set served at all times.
    assert referee["sets"]["web"] == {"seconds": 0, "times": 0}


@pytest.mark.explore(release=["de"])
@pytest.mark.parametrize("language", LANGUAGES)
def test_hotfixes_that_need_the_rollup(tmp_path: Path, language: str) -> None:
    with driven(tmp_path, "hotfixes", language=language) as lab:
        referee = done(lab)[1]
    hosts = [host for host in referee["final"].values() if "product" in host]
    assert [sorted(host["hotfixes"]) for host in hosts] == [["KB870540", "KB931832"]] * 4
    assert referee["availability"]["mail/EVS1"]["before_failover_test"]["times"] == 1


@pytest.mark.parametrize("method", ["operator", "command"])
def test_after_a_hotfix_of_the_store_no_older_node_may_own_the_virtual_server(tmp_path: Path, method: str) -> None:
    """An operator installs the hotfix, which is the default without an account, or a command line does."""
    allowed: dict[str, list[str]] = {}
    with driven(tmp_path, "hotfixes", settings={"mailops_exchange_setup_method": method}) as lab:
        group = lab.world.clusters["mail"].groups["EVS1"]

        def watch(kind: str, facts: dict[str, Any]) -> None:
            if kind == "installer_started" and facts["host"].cluster:
                allowed.setdefault(facts["host"].name, list(group.possible_owners))

        lab.world.observers.append(watch)
        run = done(lab)[0]
    first, second = sorted(allowed, key=lambda host: len(allowed[host]), reverse=True)
    assert allowed == {first: ["N1", "N2"], second: [first.upper()]}
    assert set(steps(run, "limit_owners")) == {first}
    assert set(steps(run, "restore_owners")) == {second}


@pytest.mark.explore(release=["active_passive"])
@pytest.mark.parametrize("name", ["active_passive", "active_active", "sbs", "load_balanced"])
def test_check_mode_tells_the_same_steps(tmp_path: Path, name: str) -> None:
    with driven(tmp_path, name) as lab:
        check = lab.run(check=True)
        assert check.outcome == "planned", check.record["problems"]
        assert [call for call in check.calls if call["changes"]] == []
        assert check.steps == done(lab)[0].steps


def test_an_upgrade_that_fails_stops_the_roll_with_mail_online(tmp_path: Path) -> None:
    fault = {"cluster": "mail", "on": "upgrade EVS1", "do": "error", "code": "c1037b44"}
    with driven(tmp_path, "active_passive", [fault]) as lab:
        run = lab.run()
        assert run.outcome == "stopped"
        referee = report(lab)
        assert referee["final"]["mail"]["EVS1"] == {"owner": "n1", "state": "online"}
        assert "n1" not in referee["installations"], "nothing new begins after a failure"
        problem = run.record["problems"][0]
        assert "came back to, N1 and is online" in problem["what"]
        assert "the Cluster service account an Exchange Full Administrator" in problem["remedy"]
        # The next run moves the virtual server again, and installs nothing twice.
        assert levels(done(lab)[1]) == {3}
        assert report(lab)["installations"] == {"n1": 1, "n2": 1}


def test_rehearsed_by_ansible(tmp_path: Path) -> None:
    run = rehearse(tmp_path, estate("active_passive"))
    assert run.status == 0, run.output[-3000:]
    assert (run.record["outcome"], run.referee["violations"], levels(run.referee)) == ("done", [], {3})
    # There is one move, in which virtual server and databases are upgraded, and the failover test.
    assert run.times("mail/EVS1") == (1, 2)
