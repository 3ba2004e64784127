# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After each result of win_updates follows another call, a restart or the end, and no missing update ends well."""

import re
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.task_updates import article_names, read_articles
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.windows_calls import (
    CALL,
    DOWNLOADED,
    END,
    INSTALLED,
    MAX_CALLS,
    PAUSES,
    RESTART,
    RETRY,
    SEARCHED,
    WINDOWS_UPDATE_RESTART_REASON,
    Calls,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.windows_offers import (
    EXCHANGE_TITLE_PATTERN,
    Selection,
)

SELECTION = Selection(["SecurityUpdates"], reject=["Preview"])


def update(title: str, number: int) -> dict[str, Any]:
    return {"title": title, "kb": [str(number)], "categories": ["Security Updates"]}


A = update("First", 5000001)
B = update("Second", 5000002)
REJECTED = update("Preview", 5000003)
WAITS = {"reboot_required": True}
MARK = {"marks": ["files are to be renamed"]}


def answer(*offered: Any, installed: Any = (), failed: Any = (), selected: Any = (), **keys: Any) -> dict[str, Any]:
    """Return a result of win_updates. ``offered``: updates that the call has not selected. ``marks``: see ``take``."""
    error = {"failure_hresult_code": 0x80070070, "failure_msg": "No room"}
    rows = [*selected, *({**each, "installed": True} for each in installed), *(each | error for each in failed)]
    return {"updates": dict(enumerate(rows)), "filtered_updates": dict(enumerate(offered)), **keys}


def begun(goal: str = INSTALLED) -> Calls:
    calls = Calls(goal)
    calls.select([] if goal == SEARCHED else read_articles([A]))
    return calls


DONE = answer(installed=[A])
FAILS = answer(failed=[A])
NOTHING = answer(REJECTED)
BLOCKED = answer(selected=[A], **WAITS)
#: Case -> each result with what follows it; the updates that are installed in the end, and a part of the problem.
INSTALLATIONS: dict[str, tuple[list[tuple[Any, str]], list[Any], str]] = {
    "the last call installs nothing": ([(DONE, CALL), (NOTHING, END)], [A], ""),
    "the update is no longer offered": ([(NOTHING, END)], [], ""),
    "an update asks for a restart": ([(DONE | WAITS, RESTART), (NOTHING, END)], [A], ""),
    "only the registry asks for it": ([(DONE | MARK, RESTART), (NOTHING, END)], [A], ""),
    "an update appears after the restart": (
        [(DONE | WAITS, RESTART), (answer(B), CALL), (answer(installed=[B], **WAITS), RESTART), (NOTHING, END)],
        [A, B],
        "",
    ),
    "an update needs a second pass": ([(DONE, CALL), (answer(A), CALL), (DONE, CALL), (NOTHING, END)], [A], ""),
    "an update is rolled back twice": (
        [(DONE | WAITS, RESTART), (answer(A), CALL), (DONE | WAITS, RESTART), (answer(A), END)],
        [],
        "First (KB5000001): it was installed twice",
    ),
    "an update fails once": ([(FAILS, RETRY), (DONE, CALL), (NOTHING, END)], [A], ""),
    "an update fails twice": ([(FAILS, RETRY), (FAILS, END)], [], "First (KB5000001): No room"),
    "another one is installed beside it": (
        [(FAILS, RETRY), (answer(installed=[B], failed=[A]), CALL), (answer(A), END)],
        [B],
        "First (KB5000001): No room",
    ),
    "a restart is pending at first": ([(BLOCKED, RESTART), (answer(A), CALL), (DONE, CALL), (NOTHING, END)], [A], ""),
    "a restart does not unblock Windows": ([(BLOCKED, RESTART), (answer(A, **WAITS), END)], [], "installs nothing"),
    "an installation needs two restarts": (
        [(DONE | WAITS, RESTART), (answer(B, **WAITS), RESTART), (answer(B), CALL)],
        [A],
        "",
    ),
    "but not three": (
        [(DONE | WAITS, RESTART), (answer(B, **WAITS), RESTART), (answer(B, **WAITS), END)],
        [A],
        "installs nothing",
    ),
    "Windows still waits, with nothing to install": ([(DONE | WAITS, RESTART), (NOTHING | WAITS, END)], [A], ""),
    "Windows waits again after the next installation": (
        [(DONE | WAITS, RESTART), (answer(installed=[B], **WAITS), RESTART)],
        [A, B],
        "",
    ),
    "a new mark appears later": (
        [(DONE | WAITS, RESTART), (answer(B), CALL), (answer(installed=[B], **MARK), RESTART)],
        [A, B],
        "",
    ),
    "a mark survives the restart": (
        [
            (DONE | MARK, RESTART),
            (answer(B, **MARK), CALL),
            (answer(installed=[B], **MARK), CALL),
            (NOTHING | MARK, END),
        ],
        [A, B],
        "",
    ),
}
DOWNLOADS: dict[str, tuple[list[tuple[Any, str]], list[Any], str]] = {
    "one call is enough": ([(answer(B, selected=[A], **WAITS), END)], [], ""),
    "it fails once": ([(FAILS, RETRY), (answer(selected=[A]), END)], [], ""),
    "another one fails": ([(answer(selected=[A], failed=[B]), RETRY)], [], ""),
    "it fails twice": ([(FAILS, RETRY), (answer(failed=[A, B]), END)], [], "First (KB5000001): No room"),
}
CASES = {
    INSTALLED: INSTALLATIONS,
    DOWNLOADED: DOWNLOADS,
    SEARCHED: {"one call is enough": ([(answer(A, **WAITS), END)], [], "")},
}


@pytest.mark.parametrize(("goal", "case"), [(goal, case) for goal, cases in CASES.items() for case in cases])
def test_what_follows_each_result(goal: str, case: str) -> None:
    results, installed, problem = CASES[goal][case]
    calls = begun(goal)
    for result, follows in results:
        assert calls.evaluate_result(result, SELECTION, result.get("marks", ())) == follows
    assert calls.installed == read_articles(installed)
    assert problem in calls.problem
    assert bool(calls.problem) == bool(problem)
    assert bool(calls.remedy) == bool(problem)


@pytest.mark.parametrize(
    ("result", "state", "selected"),
    [
        (answer(B, REJECTED, installed=[A]), INSTALLED, [B]),
        (answer(B, failed=[A]), INSTALLED, [A, B]),
        (DONE, SEARCHED, []),
        (answer(B, installed=[A], **WAITS), SEARCHED, []),
    ],
)
def test_a_call_selects_only_what_the_last_one_has_shown(result: Any, state: str, selected: list[Any]) -> None:
    calls = begun()
    calls.evaluate_result(result, SELECTION)
    arguments = calls.arguments(SELECTION)
    accepted = re.compile("|".join(arguments.pop("accept_list")))
    assert [each for each in (A, B, REJECTED) if accepted.search(f"{each['title']}KB{each['kb'][0]}")] == selected
    assert arguments == {"state": state, "category_names": ["*"], "reject_list": [EXCHANGE_TITLE_PATTERN]}


@pytest.mark.parametrize(
    ("goal", "results", "expected"), [(INSTALLED, [], True), (INSTALLED, [FAILS], False), (DOWNLOADED, [], False)]
)
def test_accepted_definitions_are_only_in_the_first_installation(goal: str, results: Any, expected: bool) -> None:
    calls, selection = begun(goal), Selection(["*"], accept=["KB2267602", "First"])
    for result in results:
        calls.evaluate_result(result, selection)
    assert ("KB2267602" in calls.arguments(selection)["accept_list"]) == expected


@pytest.mark.parametrize(
    ("reject", "searches", "expected"),
    [([], False, True), (["KB2267602"], False, False), (["Intelligence"], True, False), (["Preview"], True, True)],
)
def test_the_reject_list_also_excludes_accepted_definitions(reject: list[str], searches: bool, expected: bool) -> None:
    calls, selection = Calls(INSTALLED), Selection(["*"], accept=["KB2267602", "First"], reject=reject)
    calls.begin(read_articles([A]), selection)
    assert (calls.state == SEARCHED) == searches
    if searches:
        assert calls.evaluate_result(answer(A, update("Security Intelligence Update", 2267602)), selection) == CALL
    assert calls.state == INSTALLED
    assert calls.asked == read_articles([A])
    assert ("KB2267602" in calls.arguments(selection)["accept_list"]) == expected


@pytest.mark.parametrize(("goal", "accept"), [(INSTALLED, []), (DOWNLOADED, ["KB2267602", "First"])])
def test_the_first_call_selects_the_planned_updates_that_are_not_rejected(goal: str, accept: list[str]) -> None:
    calls = Calls(goal)
    calls.begin(read_articles([A, REJECTED]), Selection(["*"], accept, ["Preview"]))
    assert calls.state == goal
    assert calls.asked == read_articles([A])


def test_only_the_reject_list_is_refused_for_an_entry_that_is_no_pattern() -> None:
    calls = Calls(SEARCHED)
    assert calls.evaluate_result(answer(A), Selection(["*"], accept=["*First*"])) == END
    assert calls.problem == ""


def test_the_marks_that_survive_a_restart_are_known() -> None:
    calls = begun()
    calls.evaluate_result(DONE | WAITS, SELECTION, ["gone", "stays"])
    calls.evaluate_result(NOTHING | WAITS, SELECTION, ["stays"])
    assert calls.survived == [WINDOWS_UPDATE_RESTART_REASON, "stays"]


@pytest.mark.parametrize(
    ("result", "expected"),
    [
        (DONE, False),
        ({"unreachable": True}, True),
        ({"failed": True, "msg": "0x80072EE2"}, True),
        ({"failed": True, **WAITS}, True),
        (answer(selected=[A]) | {"failed": True}, True),
        (FAILS | {"failed": True}, False),
        (BLOCKED | {"failed": True}, False),
    ],
)
def test_a_call_has_failed_unless_an_update_or_a_restart_explains_it(result: Any, expected: bool) -> None:
    assert begun().has_failed(result) is expected


def test_a_call_is_repeated_once_for_each_pause_since_the_last_result() -> None:
    calls = begun()
    calls.count_failure("timeout")
    calls.evaluate_result(FAILS, SELECTION)
    assert [calls.count_failure("timeout") for _call in range(len(PAUSES) + 1)] == [*[RETRY] * len(PAUSES), END]
    assert f"{len(PAUSES) + 1} times in a row: timeout" in calls.problem
    assert calls.remedy


@pytest.mark.parametrize(
    ("goal", "result", "installed"),
    [(INSTALLED, NOTHING, ["KB5000001"]), (INSTALLED, FAILS, []), (DOWNLOADED, NOTHING, [])],
)
def test_a_lost_call_has_installed_what_is_no_longer_offered(goal: str, result: Any, installed: list[str]) -> None:
    calls = begun(goal)
    calls.count_failure("timeout")
    calls.evaluate_result(result, SELECTION)
    assert article_names(calls.installed) == installed
    assert calls.changed == (goal == INSTALLED)


def test_ever_new_updates_have_an_end() -> None:
    calls = Calls(INSTALLED)
    updates = [update(f"Update {number}", 5000000 + number) for number in range(MAX_CALLS)]
    assert [calls.evaluate_result(answer(installed=[each]), SELECTION) for each in updates] == [
        *[CALL] * (MAX_CALLS - 1),
        END,
    ]
    assert f"after {MAX_CALLS} calls" in calls.problem


def test_failures_between_the_results_end_long_before_ansible_runs_out_of_includes() -> None:
    calls = Calls(INSTALLED)
    actions: list[str] = []
    for number in range(MAX_CALLS):
        actions += [calls.count_failure("it is busy") for _pause in PAUSES]
        actions.append(calls.evaluate_result(answer(installed=[update(f"No. {number}", number)]), SELECTION))
    assert 100 < actions.index(END) < 150
