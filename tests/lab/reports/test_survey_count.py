# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A survey reads the facts of all servers, so the number of surveys must not grow with the servers."""

import cProfile
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import calm_bench


def count_surveys(folder: Path, playbook: str, servers: int) -> int:
    hosts = {f"ex{number}": {"hotfixes": ["KB831464"]} for number in range(servers)}
    estate = {"update": "exchange2003-sp2", "hosts": hosts}
    with calm_bench(folder, estate, extra=QUICK) as lab, cProfile.Profile() as profile:
        lab.run(playbook)
    return sum(entry.callcount for entry in profile.getstats() if getattr(entry.code, "co_name", "") == "survey")


@pytest.mark.parametrize("playbook", ["ready", "verify"])
def test_a_further_server_adds_no_survey(tmp_path_factory: pytest.TempPathFactory, playbook: str) -> None:
    for_one = count_surveys(tmp_path_factory.mktemp("one"), playbook, 1)
    assert for_one > 0
    assert count_surveys(tmp_path_factory.mktemp("two"), playbook, 2) == for_one
