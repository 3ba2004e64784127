# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Performance Optimizer of Exchange 5.5 is run from the control node: its prompts, its log, its runs."""

import re
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.lab.exchange.optimizer import read_answers
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused, Unreadable, WaitTimeout
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55 import (
    optimizer,
    optimizer_by_hand,
    tuning,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55 import (
    services as services55,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55.optimizer_log import (
    Setting,
    read_log,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55.server import (
    OPTIMIZER_FILE,
    read_optimizer_state,
)
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import (
    ANSWERS,
    FULL,
    SP4,
    account,
    down,
    end,
    exchange55_lab,
    opened,
)
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_lab import Breaks, Cut

pytestmark = pytest.mark.ci

SYSTEM = r"SYSTEM\CurrentControlSet\Services\MSExchangeIS\ParametersSystem"


@pytest.fixture
def lab(tmp_path: Path) -> Iterator[Lab]:
    with exchange55_lab(tmp_path, FULL, service_pack=4) as running:
        yield running


def optimized(lab: Lab) -> int:
    """Return the number of completed runs in the optimizer's log on the host."""
    files = lab.world.hosts["mbx1"].files
    path = "C:\\WINNT\\System32\\perfopt.log"
    return files.read(path).decode("ascii").count("finished.\r\n") if files.exists(path) else 0


# -- prompts


def test_unknown_values_are_left_out_of_the_answer_file() -> None:
    assert optimizer.answer_file_lines({}) == ["[Perfwiz]", "Dont Restart=0", "Analyze Disks=0", "Move Files=0"]
    given = {"users": 3, "org_users": "2", "server_type": ["public", "private"], "limit_memory": 256}
    lines = optimizer.answer_file_lines(given)
    assert {"Users=3", "Org Users=2", "Server Type=3", "Limit Memory Usage=256"} < set(lines)
    read = read_answers("\r\n".join(lines))
    assert read.users == 3
    assert read.server_type == 3
    assert read.memory == 256
    assert read.analyze is False
    assert read.move is False


def test_a_site_gives_the_whole_answer() -> None:
    assert optimizer.answer_file_lines({"answer_file": "[perfwiz]\nUsers=1\n"}) == ["[perfwiz]", "Users=1"]


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"users": 6}, "users is 6"),
        ({"org_users": "many"}, "org_users is 'many'"),
        ({"limit_memory": 0}, "limit_memory is 0"),
        ({"server_type": ["postman"]}, "server_type contains 'postman'"),
        ({"speed": 1}, "speed is not one of its settings"),
        ({"answer_file": "Users=1"}, r"no section \[Perfwiz\]"),
        ({"answer_file": "[Perfwiz]", "users": 1}, "both an answer file and individual settings"),
    ],
)
def test_settings_that_mean_nothing(settings: dict[str, Any], message: str) -> None:
    with pytest.raises(Refused, match=message) as caught:
        optimizer.answer_file_lines(settings)
    assert "mailops_exchange_optimizer" in caught.value.remedy


# -- log


def test_the_lines_of_its_log() -> None:
    lines = [
        "11/22/26 21:00:00 Microsoft Exchange Server Performance Optimizer started.",
        "11/22/26 21:00:20 Set # of background threads from 96 to 25",
        "Set Maximum # of information store threads from 100 to 20.",
        "11/22/26 21:00:30 Failed to start MSExchangeKMS: 800FF351",
    ]
    found = read_log(lines, ["failed to start"])
    assert found.entries == [
        Setting("# of background threads", 96, 25),
        Setting("Maximum # of information store threads", 100, 20),
    ]
    assert found.failures == [lines[-1]]


@given(st.lists(st.text()))
def test_any_log_content_can_be_parsed(lines: list[str]) -> None:
    found = read_log(lines, ["failed"])
    assert len(found.entries) + len(found.failures) <= len(lines)


@given(
    st.from_regex(r"[A-Za-z#]([A-Za-z# ]{0,20}[a-z])?", fullmatch=True),
    st.integers(-(2**31), 2**31),
    st.integers(0, 2**31),
)
def test_each_setting_is_read_as_it_was_written(option: str, before: int, after: int) -> None:
    line = f"11/22/26 21:00:20 Set {option} from {before} to {after}"
    assert read_log([line], []).entries == [Setting(option, before, after)]


# -- values that the optimizer sets


NAMES = st.text(st.characters(min_codepoint=32, max_codepoint=126), max_size=12)
VALUES = st.dictionaries(
    st.sampled_from([SYSTEM, r"SYSTEM\X", "A"]),
    st.dictionaries(
        NAMES,
        st.one_of(
            st.tuples(st.just("REG_DWORD"), st.integers(0, 2**32 - 1)).map(list),
            st.tuples(st.just("REG_SZ"), st.text(max_size=9)).map(list),
        ),
    ),
)


@given(VALUES)
def test_the_file_for_regedit_holds_each_number_once(values: tuning.Values) -> None:
    text = tuning.reg_text(values)
    assert text.startswith("REGEDIT4\r\n\r\n")
    assert text.endswith("\r\n")
    found: tuning.Values = {}
    key = ""
    for line in text.split("\r\n")[2:]:
        if line.startswith("["):
            key = line.removeprefix("[HKEY_LOCAL_MACHINE\\").removesuffix("]")
        elif line:
            match = re.fullmatch(r'(@|"(?:[^"\\]|\\.)*")=dword:([0-9a-f]{8})', line)
            assert match, line
            name = "" if match[1] == "@" else re.sub(r"\\(.)", r"\1", match[1][1:-1])
            found.setdefault(key, {})[name] = ["REG_DWORD", int(match[2], 16)]
    numbers = {k: {n: pair for n, pair in entries.items() if pair[0] == "REG_DWORD"} for k, entries in values.items()}
    assert found == {key: entries for key, entries in numbers.items() if entries}


@given(VALUES, VALUES)
def test_the_export_and_what_differs_from_it(values: tuning.Values, others: tuning.Values) -> None:
    assert tuning.parse_export(tuning.export_text("mbx1", values, "now"), "here") == values
    found = tuning.differences(values, others)
    assert tuning.differences(values, values) == []
    for change in found:
        one = values.get(change["key"], {}).get(change["name"])
        other = others.get(change["key"], {}).get(change["name"])
        assert one != other
        assert change["before"] == (one[1] if one else None)
        assert change["after"] == (other[1] if other else None)
    assert tuning.describe_changes(found).count(" -> ") >= len(found)


@pytest.mark.parametrize("text", ["", "[]", "{}", '{"values": {"A": {"b": 5}}}'])
def test_an_export_that_is_none(text: str) -> None:
    with pytest.raises(Unreadable, match=r"tuning\.json does not contain"):
        tuning.parse_export(text, "tuning.json")


# -- runs


def test_the_optimizer_runs_once_if_it_is_required(lab: Lab) -> None:
    with opened(lab) as session:
        assert optimizer.run(session, settings=ANSWERS, **account(lab))["changed"] is False
        optimizer.mark_saved(session, tuning.read_values(session))
        assert optimizer.mark_due(session, SP4) is True
        assert optimizer.mark_due(session, SP4) is False
        said: list[str] = []
        session._tell = said.append
        result = optimizer.run(session, settings=ANSWERS, **account(lab))
        assert result["success"] is True
        assert result["exit_code"] == 0
        changed = {change["name"]: (change["before"], change["after"]) for change in result["changes"]}
        assert changed["Background Threads"] == (96, 25)
        assert {"option": "# of background threads", "before": 96, "after": 25} in result["set"]
        assert [line for line in said if "MSExchangeKMS" in line]
        assert read_optimizer_state(session) is None
        assert optimizer.run(session, settings=ANSWERS, **account(lab))["changed"] is False
        assert session.list_dir(session.run_path(optimizer.FOLDER)) == []
    assert optimized(lab) == 1
    assert down(lab) == []


def test_the_optimizer_is_not_started_while_exchange_is_stopped(lab: Lab) -> None:
    with opened(lab) as session:
        optimizer.mark_due(session, SP4)
        session.run("net stop MSExchangeMTA /yes", changes=True)
        with pytest.raises(Refused, match="MSExchangeMTA on mbx1 is not running"):
            optimizer.run(session, settings=ANSWERS, **account(lab))
        assert (read_optimizer_state(session) or {})["optimizer"] == "due"


def test_the_optimizer_first_starts_services_left_stopped_by_an_earlier_run(lab: Lab) -> None:
    with opened(lab) as session:
        optimizer.mark_due(session, SP4)
        services55.stop(session, 600)
        assert optimizer.run(session, settings=ANSWERS, **account(lab))["success"] is True
    assert down(lab) == []


def test_without_an_account_nothing_begins(lab: Lab) -> None:
    with opened(lab) as session:
        optimizer.mark_due(session, SP4)
        with pytest.raises(Refused, match="an account and its password"):
            optimizer.run(session, settings=ANSWERS)
    assert down(lab) == []


def test_a_hanging_optimizer_is_reported_and_rerun_after_it_was_ended(
    lab: Lab, monkeypatch: pytest.MonkeyPatch
) -> None:
    table = dict(services55.exchange55_data()["services"])
    with monkeypatch.context() as patch:
        # Another process starts Key Management Server, which is not known here as a cause of hanging.
        patch.setitem(optimizer.exchange55_data()["services"], "key_management", "MSExchangeNone")
        with opened(lab) as session:
            optimizer.mark_due(session, SP4)
            with pytest.raises(WaitTimeout) as caught:
                optimizer.run(session, settings=ANSWERS, timeout=2400, **account(lab))
            assert "Its log says" in caught.value.remedy
            assert "MSExchangeKMS: 800FF351" in caught.value.remedy
            assert down(lab) == ["MSExchangeKMS"]
            assert optimizer.restore(session, 600)["after"]["MSExchangeKMS"] == "running"
    assert optimizer.exchange55_data()["services"] == table
    assert optimized(lab) == 0
    assert down(lab) == []
    end(lab, "perfwiz.exe")
    with opened(lab) as session:
        assert optimizer.run(session, settings=ANSWERS, **account(lab))["success"] is True
        assert read_optimizer_state(session) is None
    assert optimized(lab) == 1
    assert down(lab) == []


def test_an_optimizer_interrupted_by_a_restart_is_reported_and_rerun(lab: Lab) -> None:
    world, struck = lab.world, []

    def strike(kind: str, facts: dict[str, Any]) -> None:
        if kind == "optimizer_started" and not struck:
            struck.append(world.clock.after(30, facts["host"].crash))

    world.observers.append(strike)
    with opened(lab) as session:
        optimizer.mark_due(session, SP4)
        result = optimizer.run(session, settings=ANSWERS, **account(lab))
        assert [problem["what"] for problem in result["problems"]] == [
            "the Performance Optimizer was interrupted by a restart of the host"
        ]
        assert optimizer.run(session, settings=ANSWERS, **account(lab))["success"] is True
    assert optimized(lab) == 1
    assert down(lab) == []


@pytest.mark.parametrize("has_started", [True, False])
def test_what_an_earlier_release_has_begun_without_answers_is_finished(lab: Lab, has_started: bool) -> None:
    """A job that runs is awaited, none is started, and Key Management Server runs again in any case."""
    with opened(lab) as session:
        optimizer.mark_due(session, SP4)
        if has_started:
            with pytest.raises(WaitTimeout):
                optimizer.run(
                    session, settings={"answer_file": "[Perfwiz]\nAnalyze Disks=0"}, timeout=1, **account(lab)
                )
        else:
            stopped = {"MSExchangeKMS": {"state": "running", "start_type": "auto"}}
            begun = {"update": SP4, "optimizer": "begun", "tuning_saved": False, "stopped": stopped}
            optimizer.write_json(session, OPTIMIZER_FILE, begun)
            session.stop_service("MSExchangeKMS", 300)
        assert optimizer.run(session)["success"] is True
        assert read_optimizer_state(session) is None
        assert optimizer_by_hand.is_due(session) is not has_started
    assert (optimized(lab), down(lab)) == (int(has_started), [])


def test_a_run_that_is_killed_at_any_moment(tmp_path: Path) -> None:
    with exchange55_lab(tmp_path, FULL, service_pack=4) as lab:
        with pytest.MonkeyPatch.context() as patch:
            counter = Breaks()
            counter.install(patch)
            with opened(lab) as session:
                optimizer.mark_due(session, SP4)
                optimizer.run(session, settings=ANSWERS, **account(lab))

        for number, at in enumerate(range(60, counter.count, counter.count // 3), 2):
            with opened(lab) as session:
                optimizer.mark_due(session, SP4)
            with pytest.MonkeyPatch.context() as patch:
                Breaks(at, kill=True).install(patch)
                # A run with fewer checks ends before that call.
                with suppress(Cut), opened(lab) as session:
                    optimizer.run(session, settings=ANSWERS, **account(lab))
            with opened(lab) as session:
                assert optimizer.run(session, settings=ANSWERS, **account(lab))["success"] is True, at
                assert read_optimizer_state(session) is None, at
            assert (optimized(lab), down(lab)) == (number, []), at

    assert OPTIMIZER_FILE.endswith("optimizer.json")


def test_a_name_that_the_form_cannot_hold_safely_is_a_comment() -> None:
    text = tuning.reg_text({SYSTEM: {"Größe": ["REG_DWORD", 5], "Size": ["REG_DWORD", 6]}})
    assert '\r\n; set by hand: "Größe"=dword:00000005\r\n"Size"=dword:00000006\r\n' in text
