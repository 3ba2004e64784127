# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Guards that rely on keywords of Ansible: ``break_when`` in a loop, and a template in ``check_mode``."""

from pathlib import Path

from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import rehearse, two_nodes


def test_a_failed_failover_test_is_the_last_move(tmp_path: Path) -> None:
    node = {"cluster": "mail", "hotfixes": ["KB831464"]}
    hosts = {name: {**node, "service_pack": 2} for name in ("n1", "n2", "n3")}
    servers = {f"EVS{name[1]}": {"owner": name, "preferred_owners": [name], "service_pack": 2} for name in hosts}
    hosts["n4"] = {**node, "reinstall_needed": True}
    estate = two_nodes(hosts=hosts, clusters={"mail": {"virtual_servers": servers}})
    run = rehearse(tmp_path, estate)
    assert run.status == 2, run.output[-4000:]
    assert run.referee["violations"] == [], run.output[-4000:]
    assert [step["status"] for step in run.record["steps"] if step["step"] == "failover_test"] == ["failed"]


def test_forced_check_mode_changes_nothing(tmp_path: Path) -> None:
    estate = {"speed": 0, **ESTATES["today's server"]}
    forced = ["-e", "mailops_exchange_rehearsal=true"]
    run = rehearse(tmp_path, estate, arguments=forced)
    assert run.record["outcome"] == "planned", run.output[-4000:]
    assert run.changing == [], run.output[-4000:]
