# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run that succeeds leaves no update and no pending restart without naming it, whatever Windows Update does."""

import json
import random
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

WANTED = [{"kb": f"KB990010{number}"} for number in range(1, 4)]
NEVER = [
    {"kb": "KB9900201", "title": "Security Update For Exchange Server (KB9900201)"},
    {"kb": "KB9900202", "title": "Windows Server 2025", "category": "Upgrades"},
    {"kb": "KB9900203", "title": "Microsoft .NET Framework 4.8.1 (KB9900203)", "category": "Feature Packs"},
    {"kb": "KB9900204", "hidden": True},
    {"kb": "KB9900205", "title": "Rejected (KB9900205)"},
    {"kb": "KB2267602", "category": "Definition Updates", "restart": False, "rolls_back": True},
]
MAYBE = [
    {"kb": "KB9900301", "category": "Updates"},
    {"kb": "KB9900302", "category": "Säkerhetsuppdateringar"},
    {"kb": "KB9900303", "category": "Drivers", "after": "KB9900101"},
]
HARMLESS = [{}, {"restart": False}, {"fails": 1}, {"passes": 2}, {"after": "KB9900101"}]
FATAL = [{"fails": 2}, {"rolls_back": True}]
HICCUPS = [
    *(
        {"on": f"windows_update {state}", "do": do, "times": 2}
        for state in ("searched", "downloaded", "installed")
        for do in ("fail", "drop")
    ),
    *({"on": "restart", "do": "again", "minutes": minutes} for minutes in (1, 3, 4)),
    {"on": "install", "do": "crash"},
]
FAILURES = [
    {"on": "install", "do": "hang"},
    {"on": "windows_update installed", "do": "hang"},
    {"on": "windows_update installed", "do": "fail", "times": 6},
]


def month(seed: int) -> tuple[dict[str, Any], list[dict[str, Any]], bool]:
    """Return an estate, its faults, and whether a run has to get through them."""
    dice = random.Random(seed)
    kind = seed % 3 != 0
    offers = [{**each, **dice.choice(HARMLESS + ([] if kind else FATAL))} for each in WANTED]
    offers[0].pop("after", None)
    offers += dice.sample(NEVER, 3) + dice.sample(MAYBE, 2)
    host = {"product": "se", "windows_updates": offers}
    if mark := dice.choice([None, None, "servicing", *([] if kind else ["windows_update"])]):
        host["restart_mark_stays"] = mark
    settings = {
        "mailops_exchange_windows_categories": dice.choice([["*"], ["SecurityUpdates"], ["SecurityUpdates", "Typo"]]),
        "mailops_exchange_windows_reject": ["KB 9900205 KB9900999"],
    }
    faults = [{"host": "ex1", **each} for each in dice.sample(HICCUPS + ([] if kind else FAILURES * 2), 2)]
    estate = {"update": "windows-updates", "speed": 0, "language": dice.choice(["en", "de", "it"])}
    return complete({**estate, "settings": settings, "hosts": {"ex1": host}}), faults, kind


@pytest.mark.explore(release=["0"])
@pytest.mark.parametrize("seed", range(24))
def test_nothing_is_left_both_undone_and_unnamed(tmp_path: Path, seed: int) -> None:
    estate, faults, kind = month(seed)
    with bench(estate, tmp_path, faults=faults, imitated=True) as lab:
        record, host = lab.run().record, lab.world.hosts["ex1"]
        client, own = host.more.update_client, record["hosts"]["ex1"]
        serves = not lab.world.referee.today.final(host)["components"]
        assert record["outcome"] == "done" or not kind, record["problems"]
        assert client.installed.isdisjoint(each["kb"] for each in NEVER)
        assert not (serves and host.installing)
        if serves and host.pending_restart:
            assert "restart" in json.dumps([record["due"], record["problems"]])
        if record["outcome"] == "done":
            offered = {each["kb"] for each in client.offered()}
            assert offered == {each["kb"] for each in own["left_out"] if each["reason"]}
            assert client.installed == {each["kb"] for each in own["articles"]} >= {each["kb"] for each in WANTED}
            assert serves
