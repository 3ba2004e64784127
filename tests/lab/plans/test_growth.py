# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cost of a run per server does not grow with the number of servers, because common data are read only once."""

from collections import Counter
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.scopes import Scope

NOT_COUNTED = {
    # It depends on all servers. Ansible itself gives it their saved results, and only the imitation needs variables.
    "exchange_roll_due_at_end",
    # It reads the server's own facts, also as the condition of a loop over its partners.
    "exchange_roll_under_way",
}


def groups(count: int) -> dict[str, Any]:
    """Return an estate with several availability groups of two members."""
    hosts = [f"ex{number}" for number in range(2 * count)]
    members = [hosts[first : first + 2] for first in range(0, len(hosts), 2)]
    dags = {
        f"DAG{number}": {"members": pair, "witness": f"fs{number}", "databases": {f"DB{number}": {"copies": pair}}}
        for number, pair in enumerate(members)
    }
    return complete(
        {
            "speed": 0,
            "update": "exchange-2026-10-su",
            "hosts": {name: {"product": "2019"} for name in hosts},
            "dags": dags,
        }
    )


def looks(folder: Path, count: int, monkeypatch: pytest.MonkeyPatch) -> float:
    """Return how often a server's tasks read ``exchange_roll_facts`` in check mode, on average."""
    asked: Counter[str] = Counter()
    being_evaluated: list[str] = []
    find = Scope._find

    def counted(scope: Scope, name: str) -> Any:
        if NOT_COUNTED.isdisjoint(being_evaluated):
            asked[name] += 1
        being_evaluated.append(name)
        try:
            return find(scope, name)
        finally:
            being_evaluated.pop()

    with monkeypatch.context() as patched, bench(groups(count), folder, imitated=True) as lab:
        patched.setattr(Scope, "_find", counted)
        run = lab.run(check=True)
    assert run.outcome == "planned", run.record["problems"]
    assert asked["exchange_roll_facts"] > 2 * count
    return asked["exchange_roll_facts"] / (2 * count)


def test_no_server_looks_through_all_others(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    few, many = (looks(tmp_path / str(count), count, monkeypatch) for count in (1, 4))
    assert many <= few + 1
