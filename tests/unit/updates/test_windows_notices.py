# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An operator learns of each Windows update that is left out: as a notice, or as a follow-up task if in doubt."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_hosts
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.windows_notices import follow_up_tasks, notices
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.windows_offers import (
    ACCEPT_SETTING,
    CATEGORIES_SETTING,
    REASON_TEXTS,
    REJECT_SETTING,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.follow_up_tasks import describe_task


def searched(**answer: Any) -> dict[str, Any]:
    return {"update_tasks": {"windows-updates": {"answer": answer}}}


def left_out(reason: str) -> dict[str, Any]:
    offer = {"kb": "KB5000001", "kbs": ["KB5000001"], "title": "First", "categories": ["Tools", "Windows"]}
    return searched(left_out=[{**offer, "reason": reason}])


@pytest.mark.parametrize("reason", REASON_TEXTS)
def test_each_reason_is_either_a_notice_or_a_follow_up_task(reason: str) -> None:
    hosts = read_hosts({"ex2": left_out(reason), "ex1": left_out(reason), "ex3": {}}, "hosts")
    sentence = f"First (KB5000001) is left out: {REASON_TEXTS[reason].format('Tools, Windows')}."
    tasks = [text.partition(f" Write {CATEGORIES_SETTING} ")[:2] for text in map(describe_task, follow_up_tasks(hosts))]
    if reason in ("unknown_category", "mistyped_category"):
        expected = [(f"{host}: {sentence}", f" Write {CATEGORIES_SETTING} ") for host in ("ex1", "ex2")]
        assert notices(hosts) == []
        assert tasks == expected
    else:
        assert notices(hosts) == [f"ex1, ex2: {sentence}"]
        assert tasks == []


INSTALLED = {"exchange": {"hotfixes": ["KB5000001"]}}
ACCEPTED, REJECTED = (searched(unmatched=[[setting, "KB5000001"]]) for setting in (ACCEPT_SETTING, REJECT_SETTING))
#: Case -> the facts of ex1 and ex2, and a part of the one follow-up task, if there is one.
CASES: dict[str, tuple[Any, Any, str]] = {
    "nothing is special": ({"installations": {"msu": {"phase": "finished"}}}, searched(), ""),
    "Windows has declined a package": (
        {"installations": {"msu": {"superseded": True}}},
        {},
        "ex1: Windows has declined msu",
    ),
    "a restart has not helped": (
        {},
        {"survived_restart": ["a", "b"]},
        "ex2: a restart is still pending after the last one (a, b)",
    ),
    "a check has failed": (
        {"update_tasks": {"agent": {"not_checked": "No route."}}},
        {},
        "earlier run's result counts: No route.",
    ),
    "an entry matches nowhere": (ACCEPTED, ACCEPTED, f"Check {ACCEPT_SETTING}: 'KB5000001'"),
    "it matches on another server": (ACCEPTED, searched(unmatched=[]), ""),
    "another server gets no Windows updates": (ACCEPTED, {}, f"Check {ACCEPT_SETTING}"),
    "an accepted update is installed": (ACCEPTED, ACCEPTED | INSTALLED, ""),
    "a rejected update is installed": (REJECTED, REJECTED | INSTALLED, f"Check {REJECT_SETTING}"),
}


@pytest.mark.parametrize("case", CASES)
def test_the_follow_up_tasks(case: str) -> None:
    ex1, ex2, part = CASES[case]
    tasks = map(describe_task, follow_up_tasks(read_hosts({"ex1": ex1, "ex2": ex2}, "hosts")))
    assert [part in each for each in tasks] == [True] * bool(part)
