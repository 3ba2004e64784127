# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With --limit or --forks, a run is refused with the reason if it would break the order, and works otherwise."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import merge, rehearse

WEB = {"role": "front_end", "load_balanced": "web"}
HOTFIX = "exchange2003-kb912442"


def estate(**changes: Any) -> dict[str, Any]:
    """Return an estate with a single front-end, a set of two, and two back-ends."""
    hosts = {"relay": {"role": "front_end"}, "fe1": WEB, "fe2": WEB, "mbx1": {}, "mbx2": {}}
    return merge({"update": "exchange2003-sp2", "speed": 0, "hosts": hosts}, changes)


def two_organizations() -> dict[str, Any]:
    """Return an estate with two organisations, each with a front-end and a back-end."""
    hosts = {"afe": {"role": "front_end"}, "ambx": {}, "bfe": {"role": "front_end"}, "bmbx": {}}
    written = {"update": "exchange2003-sp2", "speed": 0, "hosts": hosts}
    return {**written, "organizations": {"Alpha & Sons": ["afe", "ambx"], "beta": ["bfe", "bmbx"]}}


def hotfix(*there: str) -> dict[str, Any]:
    """Return an estate for a hotfix that the named hosts already have."""
    written = {"relay": {"role": "front_end", "service_pack": 2}, "mbx1": {"service_pack": 2}}
    hosts = {name: {**host, "hotfixes": ["KB912442"]} if name in there else host for name, host in written.items()}
    return {"update": HOTFIX, "speed": 0, "hosts": hosts}


@pytest.mark.parametrize(
    ("written", "limit", "extra", "named", "words"),
    [
        (estate(), ["mbx1"], {}, {"relay", "fe1", "fe2"}, "does not have exchange2003-sp2"),
        (estate(), ["mbx1", "relay", "dc1"], {}, {"fe1", "fe2"}, "every front-end is updated before any back-end"),
        (estate(), ["fe1", "relay"], {}, {"fe2"}, "members of a pool are updated together"),
        (two_organizations(), ["bmbx"], {}, {"bfe"}, "every front-end is updated before any back-end"),
        (hotfix(), ["mbx1"], {}, {"relay"}, "does not have exchange2003-kb912442"),
        # The front-end's own state takes precedence over the operator's setting.
        (hotfix(), ["mbx1"], {"mailops_exchange_front_ends_done": ["relay"]}, {"relay"}, "does not have"),
    ],
)
def test_a_limit_that_breaks_the_order_is_refused_with_the_reason(
    tmp_path: Path, written: dict[str, Any], limit: list[str], extra: dict[str, Any], named: set[str], words: str
) -> None:
    with bench(complete(written), tmp_path, extra=extra) as lab:
        run = lab.run(limit=limit)
        check = lab.run(check=True, limit=limit)
        assert lab.world.referee.report()["violations"] == []
    assert run.outcome == check.outcome == "refused"
    assert [call for call in [*run.calls, *check.calls] if call["changes"]] == []
    assert {problem["host"] for problem in run.record["problems"]} == named
    assert all(words in problem["what"] and "--limit" in problem["remedy"] for problem in run.record["problems"])


@pytest.mark.parametrize(
    ("written", "limits"),
    [
        (estate(), [["relay"], ["fe1", "fe2"], ["mbx2"], ["mbx1"]]),
        (estate(hosts={"fe2": {"service_pack": 2}}), [["fe1"]]),
        (two_organizations(), [["bfe", "bmbx"]]),
        (hotfix("relay"), [["mbx1"]]),
    ],
)
def test_a_limit_that_keeps_the_order_is_accepted(
    tmp_path: Path, written: dict[str, Any], limits: list[list[str]]
) -> None:
    with bench(complete(written), tmp_path) as lab:
        for limit in limits:
            run = lab.run(limit=limit)
            assert run.outcome == "done", run.record["problems"]
            assert {step["host"] for step in run.record["steps"]} == set(limit)
        lab.settle()
        assert lab.world.referee.report()["violations"] == []


@pytest.mark.parametrize("said", [True, False])
def test_a_front_end_declared_dead_does_not_block_the_run(tmp_path: Path, said: bool) -> None:
    """Its set and the back-ends are updated without it if the operator declares it dead."""
    extra = {"mailops_exchange_dead_members": "FE2"} if said else {}
    with bench(complete(estate()), tmp_path, extra=extra) as lab:
        if said:
            lab.may_break(1, because="the back-ends do not wait for a front-end that is declared dead")
        lab.world.hosts["fe2"].crash(comes_back=False)
        lab.settle()
        run = lab.run(limit=["relay", "fe1", "mbx1", "mbx2"])
        assert run.outcome == ("done" if said else "refused"), run.record["problems"]
        if not said:
            assert all("mailops_exchange_dead_members: [fe2]" in str(each) for each in run.record["problems"])


@pytest.mark.parametrize(
    ("wrong", "found"),
    [
        ({"backups": {"controllers": None}}, ("dc1", "backup_controllers")),
        # The share belongs to the domain controller.
        ({"package": {"missing": True}}, ("relay", "package")),
    ],
)
def test_domain_controllers_are_asked_also_when_the_limit_leaves_them_out(
    tmp_path: Path, wrong: dict[str, Any], found: tuple[str, str]
) -> None:
    with bench(complete(estate(**wrong)), tmp_path) as lab:
        run = lab.run(limit=["relay"])
    assert run.outcome == "refused"
    assert [(problem["host"], problem["what"].partition(":")[0]) for problem in run.record["problems"]] == [found]


def test_a_set_needs_a_fork_for_each_member(tmp_path: Path) -> None:
    with bench(complete(estate()), tmp_path, extra={"ansible_forks": 1}) as lab:
        run = lab.run()
        assert [call for call in run.calls if call["changes"]] == []
        (problem,) = run.record["problems"]
        assert run.outcome == "refused"
        assert "Add --forks 2 or more" in problem["what"]
        # With a single host, no host waits for another.
        assert lab.run(limit=["relay"]).outcome == "done"


def test_ansible_limits_in_the_same_way(tmp_path: Path) -> None:
    """With a pattern and Ansible itself, only the single front-end is updated, and the set is not changed."""
    run = rehearse(tmp_path, estate(), arguments=["--limit", "rel*"])
    assert run.status == 0, run.output[-3000:]
    assert run.record["outcome"] == "done", run.output[-3000:]
    assert run.referee["violations"] == [], run.output[-3000:]
    assert run.referee["installations"] == {"relay": 1}
