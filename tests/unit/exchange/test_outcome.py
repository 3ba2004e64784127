# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The result of an installer."""

import json
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.outcome import (
    evaluate_installation,
    exit_code_text,
    files_in_use,
    log_problems,
    relevant_phrases,
    shows_whole_update,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import Exchange, no_exchange

SP2 = load()["exchange2003-sp2"]
HOTFIX = load()["exchange2003-kb912442"]
IGNORE = "[12:00:00] === IGNORING PREVIOUS ERRORS === ScIsServiceThere: The operation has completed successfully."
ERROR = "[12:00:00] Error code 0XC0070424 (1060): The specified service does not exist as an installed service."
FINAL = "Setup failed while installing sub-component Microsoft Exchange with error code 0xC0070643"
FAILED_STEP = "  failed, returning error code 5 (Access is denied.). ScCreateProcess"
CLOSING = "  Error code 0X80004002 (16386): No interface."
HARMLESS = "[12:00:00] Entering CAtomWhatever::ScInstall"


def host(service_pack: int = 2, build: int = 7638, hotfixes: tuple[str, ...] = (), restart: bool = False) -> Exchange:
    return no_exchange() | {
        "product": "2003",
        "service_pack": service_pack,
        "build": build,
        "hotfixes": list(hotfixes),
        "pending_restart": restart,
    }


OLD = host(1, 7226)


def what(problems: list[dict[str, str]]) -> str:
    assert all(problem["what"] and problem["remedy"] for problem in problems)
    return " | ".join(problem["what"] for problem in problems)


@pytest.mark.parametrize(("code", "restart"), [(0, False), (3010, True), (1641, True)])
def test_success(code: int, restart: bool) -> None:
    outcome = evaluate_installation(SP2, code, [], OLD, host())
    assert outcome.success is True
    assert outcome.restart_required == restart
    assert outcome.problems == []


def test_an_update_for_current_windows_is_detected_after_the_restart() -> None:
    """Before the restart only the pending restart is visible. Without a pending restart the update must be there."""
    update = {**load()["windows2003-kb831464"], "package": {"file": "windows10.0-kb831464-x64.msu"}, "restart": "asked"}
    outcome = evaluate_installation(update, 3010, [], host(), host(restart=True))
    assert outcome.success is True
    assert outcome.restart_required is True
    assert not evaluate_installation(update, 3010, [], host(), host()).success
    assert evaluate_installation(update, 0, [], host(), host(hotfixes=("KB831464",))).success


@pytest.mark.parametrize("code", [0x800F0838, 0x800F0838 - 2**32])
def test_a_missing_checkpoint_update_is_explained(tmp_path: Path, code: int) -> None:
    entry = {"title": "June", "kb": "KB5060842", "applies": {"os": ["server2025"]}, "package": {"path": "june.msu"}}
    (tmp_path / "site.yml").write_text(json.dumps({"june": entry}), encoding="utf-8")
    outcome = evaluate_installation(load([str(tmp_path / "site.yml")])["june"], code, [], host(), host())
    assert not outcome.success
    assert "0x800F0838" in what(outcome.problems).upper().replace("0X", "0x")
    assert "checkpoint" in what(outcome.problems)
    assert "KB5043080" in outcome.problems[0]["remedy"]


def test_a_code_of_success_without_the_version_is_no_success() -> None:
    outcome = evaluate_installation(SP2, 3010, [], OLD, OLD)
    assert not outcome.success
    assert not outcome.restart_required
    assert "does not show service pack 2" in what(outcome.problems)


def test_a_code_of_failure_with_the_version_is_no_success() -> None:
    outcome = evaluate_installation(SP2, 1603, [], OLD, host())
    assert not outcome.success
    assert "although the exit code means failure" in what(outcome.problems)


def test_a_failure_names_code_and_version() -> None:
    outcome = evaluate_installation(SP2, 1603, [ERROR], OLD, OLD)
    text = what(outcome.problems)
    assert "1603" in text
    assert "0XC0070424" in text
    assert "does not show" in text


def test_a_failure_says_where_the_log_is() -> None:
    remedies = " ".join(
        problem["remedy"] for problem in evaluate_installation(HOTFIX, 1603, [], OLD, OLD, r"C:\x\update.log").problems
    )
    assert r"C:\x\update.log" in remedies


@pytest.mark.parametrize("code", [-1056736444, 3238230852, 4711])
def test_an_unknown_code_is_no_success(code: int) -> None:
    assert "meaning is unknown" in what(evaluate_installation(SP2, code, [], OLD, host()).problems)


def test_a_file_in_use_is_reported_even_if_all_else_succeeded() -> None:
    line = "1.234: FileInUse:: Added to FileList: C:\\Exchsrvr\\bin\\store.exe"
    outcome = evaluate_installation(HOTFIX, 0, [line, IGNORE], OLD, host(hotfixes=("KB912442",)))
    assert not outcome.success
    assert "C:\\Exchsrvr\\bin\\store.exe" in what(outcome.problems)


def test_without_an_exit_code_new_pending_files_ask_for_the_restart() -> None:
    assert evaluate_installation(SP2, None, [], OLD, host(restart=True)).restart_required
    assert not evaluate_installation(SP2, None, [], host(1, 7226, restart=True), host(restart=True)).restart_required


@pytest.mark.parametrize(
    ("key", "shown", "restart"),
    [
        ("exchange2003-sp2", {}, True),
        ("exchange2000-sp3", {"product": "2000", "service_pack": 3}, True),
        ("exchange55-sp4", {"product": "5.5", "service_pack": 4}, False),
        ("exchange2003-kb912442", {"hotfixes": ["KB912442"]}, False),
        ("exchange2019-cu15-kb5128896", {"product": "2019", "build": "15.2.1748.55"}, False),
    ],
)
def test_after_a_command_they_count_only_for_service_packs_of_2000_and_2003(key, shown, restart):
    update = {**load()[key], "restart": "asked"}
    after = host(restart=True) | shown
    outcome = evaluate_installation(update, 0, [], OLD, after)
    assert outcome.success is True
    assert outcome.restart_required == restart
    assert not evaluate_installation(update, 0, [], host(restart=True), after).restart_required


def test_an_update_that_always_needs_a_restart() -> None:
    update = load()["windows2003-kb831464"]
    after = {**OLD, "hotfixes": ["KB831464"]}
    assert evaluate_installation(update, 0, [], OLD, after).restart_required


@pytest.mark.parametrize(
    ("service_pack", "build", "reached"),
    [
        (2, 7638, True),
        (2, 7656, True),
        (2, None, True),
        (2, 7226, False),
        (1, 7638, False),
        (3, 7000, True),
        (0, 6944, False),
    ],
)
def test_the_version_that_counts(service_pack: int, build: int | None, reached: bool) -> None:
    assert (
        shows_whole_update(SP2, no_exchange() | {"product": "2003", "service_pack": service_pack, "build": build})
        is reached
    )


def test_another_product_never_counts() -> None:
    assert not shows_whole_update(SP2, no_exchange() | {**host(), "product": "2000"})
    assert not shows_whole_update(SP2, no_exchange() | {"product": None, "service_pack": None, "build": None})


@given(st.lists(st.sampled_from([ERROR, HARMLESS, IGNORE, FINAL]), max_size=30))
def test_only_errors_that_were_not_taken_back_count(lines: list[str]) -> None:
    problems = log_problems(SP2, lines)
    last = max((index for index, line in enumerate(lines) if line == IGNORE), default=-1)
    still_open = any(line == ERROR for line in lines[last + 1 :])
    assert bool(problems) == (still_open or FINAL in lines)


@given(
    before=st.lists(st.sampled_from([ERROR, HARMLESS, IGNORE]), max_size=10),
    after=st.lists(st.sampled_from([ERROR, HARMLESS, IGNORE]), max_size=10),
    name=st.text(alphabet="abcSTORE.x ", min_size=1).map(str.strip).filter(bool),
)
def test_a_file_in_use_is_never_taken_back(before: list[str], after: list[str], name: str) -> None:
    text = what(log_problems(HOTFIX, [*before, f"x FileInUse:: Added to FileList: {name}", *after]))
    assert f"in use during the installation: {name}" in text


@given(
    code=st.one_of(st.none(), st.integers(-(2**31), 2**32)), log=st.lists(st.sampled_from([ERROR, IGNORE]), max_size=4)
)
def test_an_installation_is_not_successful_while_the_host_shows_the_old_version(
    code: int | None, log: list[str]
) -> None:
    outcome = evaluate_installation(SP2, code, log, OLD, OLD)
    assert not outcome.success
    assert outcome.problems


@given(
    code=st.sampled_from([None, 0, 3010, 1603, 5]),
    log=st.lists(st.sampled_from([ERROR, IGNORE, FINAL]), max_size=4),
    reached=st.booleans(),
)
def test_success_and_problems_exclude_each_other(code: int | None, log: list[str], reached: bool) -> None:
    outcome = evaluate_installation(SP2, code, log, OLD, host() if reached else OLD)
    assert outcome.success is not bool(outcome.problems)
    if outcome.success:
        assert reached
        assert code in (None, 0, 3010)


def test_every_phrase_that_is_judged_is_looked_for() -> None:
    phrases = [phrase.casefold() for phrase in relevant_phrases(SP2)]
    for line in (ERROR, IGNORE, FINAL):
        assert any(phrase in line.casefold() for phrase in phrases)


@pytest.mark.parametrize(
    ("rule", "code", "restart"),
    [("asked", 0, False), ("asked", 3010, True), ("always", 0, True), ("never", 3010, False), ("never", 0, False)],
)
def test_the_rule_of_the_update_says_when_a_restart_follows(rule: str, code: int, restart: bool) -> None:
    outcome = evaluate_installation({**HOTFIX, "restart": rule}, code, [], host(), host(hotfixes=("KB912442",)))
    assert outcome.success is True
    assert outcome.restart_required == restart


@pytest.mark.parametrize("code", [0, 3010, None])
def test_a_file_in_use_is_never_success(code: int | None) -> None:
    lines = ["FileInUse:: Added to FileList: store.exe", "FileInUse:: Added to FileList: store.exe", IGNORE]
    outcome = evaluate_installation(HOTFIX, code, lines, host(), host(hotfixes=("KB912442",)))
    assert not outcome.success
    assert what(outcome.problems).count("store.exe") == 1
    assert files_in_use(HOTFIX, lines) == ["store.exe"]


def test_a_hotfix_whose_log_says_that_it_did_not_complete() -> None:
    outcome = evaluate_installation(
        HOTFIX, 0, ["KB912442 installation did not complete."], host(), host(hotfixes=("KB912442",))
    )
    assert not outcome.success
    assert "did not complete" in what(outcome.problems)


def test_a_hotfix_of_windows_is_seen_by_its_number() -> None:
    fix = load()["windows2003-kb831464"]
    assert not shows_whole_update(fix, host())
    assert shows_whole_update(fix, host(hotfixes=("KB831464",)))
    outcome = evaluate_installation(fix, 0, [], host(), host(hotfixes=("KB831464",)))
    assert outcome.success is True
    assert outcome.restart_required is True


@pytest.mark.parametrize(("code", "text"), [(1603, "1603"), (-2147023838, "0x80070422"), (2149842967, "0x80240017")])
def test_an_hresult_is_printed_in_hexadecimal(code: int, text: str) -> None:
    assert exit_code_text(code) == text


def test_the_log_of_a_failed_hotfix_is_quoted_with_the_lines_before_its_code():
    log = [
        *(f"1.{number}: step {number}" for number in range(9)),
        "9.100: Failed to install catalog files.",
        "9.200: KB912442 installation did not complete.",
        "9.200: Update.exe extended error code = 0xf01e",
    ]
    fetched = [line for line in log if any(phrase in line for phrase in relevant_phrases(HOTFIX))]
    text = what(log_problems(HOTFIX, fetched))
    assert "Failed to install catalog files. / 9.200: KB912442" in text
    assert "0xf01e" in text
    assert "step 4" not in text
    assert log_problems(HOTFIX, fetched[:-2]) == []


@pytest.mark.parametrize("key", ["exchange55-sp4", "exchange2000-sp3", "exchange2003-sp2"])
@pytest.mark.parametrize(
    ("lines", "quoted"),
    [
        ([ERROR, IGNORE, CLOSING], []),
        ([FAILED_STEP, ERROR, IGNORE, CLOSING], [FAILED_STEP]),
        ([ERROR, CLOSING], [ERROR]),
        (["Error code 0X80004005"], ["Error code 0X80004005"]),
        (["Setup failed while X with error code 0x80004002"], ["Setup failed while X with error code 0x80004002"]),
    ],
)
def test_a_failed_step_is_final_and_the_closing_code_decides_nothing(key, lines, quoted):
    said = [problem["what"] for problem in log_problems(load()[key], lines)]
    assert said == [f"the installer log says: {line.strip()}" for line in quoted]


def test_a_site_may_count_the_closing_code() -> None:
    assert log_problems({**SP2, "log": {**SP2["log"], "failure": ["0X80004002"]}}, [CLOSING])


@pytest.mark.parametrize(
    ("phrase", "line", "files"),
    [
        ("FileInUse::", "1.2: FileInUse:: Detection disabled.", []),
        ("FileInUse::", "1.2: FileInUse:: aggiunto a FileList: store.exe", ["store.exe"]),
        ("FileInUse::", "Größe: FILEINUSE:: Added to Filelist: mad.exe\r", ["mad.exe"]),
        ("FileInUse::", "FileInUse:: Added to FileList:", ["(no name in the log)"]),
        ("FileInUse:: Added to FileList:", "FileInUse:: Added to FileList: store.exe", ["store.exe"]),
        ("locked:", "1.2: locked: store.exe", ["store.exe"]),
    ],
)
def test_which_lines_name_a_file_in_use(phrase: str, line: str, files: list[str]) -> None:
    update = {**HOTFIX, "log": {**HOTFIX["log"], "in_use": phrase}}
    assert files_in_use(update, [line]) == files
    assert len(log_problems(update, [line])) == len(files)


@pytest.mark.parametrize(
    ("update", "line", "way_on"),
    [
        (SP2, ERROR, "exchange2003-sp2.log.failure"),
        (HOTFIX, "KB912442 installation did not complete.", "exchange2003-kb912442.log.failure"),
        (HOTFIX, "FileInUse:: Added to FileList: store.exe", r"delete exchange2003-kb912442\in-use.txt"),
    ],
)
def test_a_log_that_alone_contradicts_the_registry_is_quoted_with_a_way_on(update, line, way_on):
    def said(code: int, after: Exchange) -> str:
        problems = evaluate_installation(update, code, [line], OLD, after).problems
        return " ".join(text for problem in problems for text in problem.values())

    updated = host(hotfixes=("KB912442",))
    assert line in said(0, updated)
    assert way_on in said(0, updated)
    assert way_on not in said(1603, updated) + said(0, OLD)


@pytest.mark.parametrize(("code", "advised"), [(0, True), (1603, False)])
def test_a_hotfix_that_succeeds_without_its_registry_key_gets_advice(code: int, advised: bool) -> None:
    outcome = evaluate_installation(HOTFIX, code, [], host(), host())
    assert not outcome.success
    assert ("exchange2003-kb912442.result.hotfix" in outcome.problems[-1]["remedy"]) is advised


@pytest.mark.parametrize("key", ["exchange55-sp4", "exchange2003-sp2"])
def test_a_site_with_its_own_final_phrases_still_notices_a_failed_step(key):
    update = load()[key]
    assert log_problems({**update, "log": {**update["log"], "final": ["Ours"]}}, [FAILED_STEP])
