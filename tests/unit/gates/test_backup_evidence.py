# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Evidence of backups: event numbers and insertion strings, never sentences."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.facts import backup_evidence
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.backup import merge_backups
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Event

HOUR = 3600.0
NOW = 1_795_381_200.0
PRIV = "D:\\Exchsrvr\\mdbdata\\priv1.edb"
PUB = "D:\\Exchsrvr\\mdbdata\\pub1.edb"
KEY = PRIV.casefold()
PUB_KEY = PUB.casefold()


def as_events(rows: list[dict[str, Any]]) -> list[Event]:
    return [Event(**{"type": "unknown", **row, "strings": tuple(row["strings"])}) for row in rows]


def databases(rows: list[dict[str, Any]], now: float) -> Any:
    return backup_evidence.database_backups(as_events(rows), now)


def system_state(rows: list[dict[str, Any]], now: float) -> float | None:
    return backup_evidence.system_state_backup_age(as_events(rows), now)


def event(number: int, age: float, *strings: str, group: str = "First Storage Group", **more: Any) -> dict[str, Any]:
    """Return an event of the engine from ``age`` hours ago, with strings as on 2000 and 2003."""
    said = ["Information Store", "2956", f"{group}: ", *strings]
    return {"time": NOW - age * HOUR, "source": "ESE BACKUP", "id": number, "strings": said, "text": "", **more}


def full(age: float, *files: str, group: str = "First Storage Group", end: int = 213) -> list[dict[str, Any]]:
    """Return the events of a full backup that began ``age`` hours ago and took an hour."""
    rows = [event(210, age, group=group)]
    rows += [event(number, age - 0.5, file, group=group) for file in files for number in (220, 221)]
    return [*rows, event(223, age - 0.8, "E000001.log", "E00000F.log", group=group), event(end, age - 1, group=group)]


def test_a_full_backup_names_its_databases() -> None:
    found = databases(full(7, PRIV, PUB, PRIV.replace(".edb", ".stm")), NOW)
    assert set(found["databases"]) == {KEY, PUB_KEY}
    assert found["databases"][KEY] == {"file": PRIV, "group": "First Storage Group", "age": 6.0, "spoiled": False}
    assert found["running"] == []
    assert found["failed"] == {}


def test_a_backup_that_was_cut_off_has_ended_and_spoils_no_earlier_one() -> None:
    found = databases([*full(80, PRIV), *full(7, PRIV, end=226)], NOW)
    assert found["databases"][KEY]["age"] == 79.0
    assert found["databases"][KEY]["spoiled"] is False
    assert found["running"] == []
    assert found["failed"] == {}


def test_the_backups_of_two_virtual_servers_may_overlap() -> None:
    first = [{**row, "computer": "N1"} for row in full(7, PRIV)]
    second = [{**row, "computer": "EVS2"} for row in full(6.3, PUB)]
    assert set(databases([*first, *second], NOW)["databases"]) == {KEY, PUB_KEY}


def test_the_newest_full_backup_counts() -> None:
    found = databases([*full(30, PRIV, PUB), *full(7, PRIV)], NOW)["databases"]
    assert found[KEY]["age"] == 6.0
    assert found[PUB_KEY]["age"] == 29.0


@pytest.mark.parametrize("start", [211, 212])
def test_an_incremental_backup_or_a_shadow_copy_is_none(start: int) -> None:
    rows = full(7, PRIV)
    rows[0]["id"] = start
    assert databases(rows, NOW)["databases"] == {}


@pytest.mark.parametrize("end", [214, 215])
def test_a_backup_that_failed_is_none(end: int) -> None:
    found = databases(full(7, PRIV, end=end), NOW)
    assert found["databases"] == {}
    assert found["failed"] == {"First Storage Group": 6.0}


def test_a_later_failure_spoils_the_evidence() -> None:
    found = databases([*full(12, PRIV), *full(3, PRIV, end=214)], NOW)["databases"]
    assert found[KEY]["age"] == 11.0
    assert found[KEY]["spoiled"] is True
    found = databases([*full(12, PRIV), *full(3, PRIV, end=214, group="Second")], NOW)["databases"]
    assert found[KEY]["spoiled"] is False


def test_a_file_that_is_not_complete_is_not_backed_up() -> None:
    rows = full(7, PRIV, PUB)
    rows.insert(-1, event(222, 6.2, PUB, "1000", "9000"))
    assert set(databases(rows, NOW)["databases"]) == {KEY}


def test_a_backup_under_way_is_seen_and_a_dead_one_is_not() -> None:
    assert databases([event(210, 0.2)], NOW)["running"] == ["First Storage Group"]
    assert databases([event(210, 30)], NOW)["running"] == []
    assert databases(full(7, PRIV)[:-1], NOW)["running"] == ["First Storage Group"]


def test_a_channel_without_strings_still_shows_the_path() -> None:
    rows = full(7, PRIV)
    for row in rows:
        row |= {"strings": [], "text": f"Information Store (2956) Fine del backup del file {row['strings'][-1]}."}
    assert set(databases(rows, NOW)["databases"]) == {KEY}


def test_other_sources_prove_nothing() -> None:
    assert databases([{**row, "source": "MSExchangeIS"} for row in full(7, PRIV)], NOW)["databases"] == {}


def test_nodes_put_their_evidence_together() -> None:
    first, second = databases(full(30, PRIV), NOW), databases(full(7, PRIV), NOW)
    assert merge_backups([first, second])[KEY]["age"] == 6.0
    failed = databases(full(3, end=214), NOW)
    assert merge_backups([second, failed])[KEY]["spoiled"] is True
    assert merge_backups([failed, databases(full(2, PRIV), NOW)])[KEY]["spoiled"] is False
    assert merge_backups([databases([], NOW), databases([], NOW)]) == {}


def saved(what: str, age: float = 6.0, **more: Any) -> dict[str, Any]:
    row = {"time": NOW - age * HOUR, "source": "NTBackup", "id": 8001, "type": "information", "text": ""}
    return {**row, "strings": [what, "Normal"], **more}


@pytest.mark.parametrize(
    "word", ["System State", "Systemstatus", "Stato del sistema", "'System State'", "SYSTEM STATE"]
)
def test_the_system_state_in_the_languages_of_the_table(word: str) -> None:
    assert system_state([saved(word)], NOW) == 6.0


@pytest.mark.parametrize(
    "row",
    [
        saved("C:"),
        saved("System State", id=8000),
        saved("System State", type="error"),
        saved("System State", source="MyBackup"),
        saved("System State of nothing"),
        saved("C:", text="End Backup of 'C:' after System State"),
    ],
)
def test_what_does_not_prove_the_system_state(row: dict[str, Any]) -> None:
    assert system_state([row], NOW) is None


def alone(*ends: tuple[int, str], what: str = "System State") -> list[dict[str, Any]]:
    """Return the events of a job that saves one thing: its beginning, then ``ends`` as (number, kind)."""
    rows = [saved(what, 6.2, id=8000), *(saved(what, 6.0, id=number, type=kind) for number, kind in ends)]
    return [row if row["id"] != 8019 else {**row, "strings": []} for row in rows]


@pytest.mark.parametrize(
    ("rows", "age"),
    [
        (alone((8001, "information"), (8019, "information")), 6.0),
        # The last set of a job may have no end of its own.
        (alone((8019, "information")), 6.0),
        (alone((8019, "success")), 6.0),
        ([saved("C:", 6.5, id=8000), saved("C:", 6.3), *alone((8019, "information"))], 6.0),
        ([*alone((8019, "information"))][::-1], 6.0),
        (alone((8019, "error")), None),
        (alone((8001, "error"), (8019, "information")), None),
        (alone((8019, "information"), what="C:"), None),
        (alone(), None),
        # Something else was saved afterwards, and the end of the job refers to that.
        ([*alone(), saved("C:", 6.1, id=8000), saved("", 6.0, id=8019, strings=[])], None),
        ([saved("", 6.0, id=8019, strings=[])], None),
    ],
)
def test_a_system_state_that_is_saved_alone(rows: list[dict[str, Any]], age: float | None) -> None:
    assert system_state(rows, NOW) == age


def test_the_newest_system_state_counts() -> None:
    rows = [saved("System State", 30), saved("System State", 5), saved("C:", 1)]
    assert system_state(rows, NOW) == 5.0


def test_without_strings_the_quoted_name_counts() -> None:
    row = saved("", strings=[], text="End Backup of 'System State' 'Verify: Off' 'Mode: Replace' 'Type: Normal'")
    assert system_state([row], NOW) == 6.0
    assert system_state([{**row, "text": "The System State was not saved"}], NOW) is None


numbers = st.sampled_from([210, 211, 212, 213, 214, 215, 220, 221, 222, 223, 224])
events = st.builds(
    lambda number, age, file, group: event(number, age, file, group=group),
    numbers,
    st.floats(0, 200),
    st.sampled_from([PRIV, PUB]),
    st.sampled_from(["A", "B"]),
)


@given(st.lists(events, max_size=25), st.randoms(use_true_random=False))
def test_what_counts_has_a_beginning_its_file_and_a_good_end(rows: list[dict[str, Any]], random: Any) -> None:
    found = databases(rows, NOW)
    for entry in found["databases"].values():
        own = [row for row in rows if row["strings"][2] == f"{entry['group']}: "]
        moment = NOW - entry["age"] * HOUR
        assert any(row["id"] == 213 and abs(row["time"] - moment) < 1 for row in own)
        assert any(row["id"] == 210 and row["time"] <= moment + 1 for row in own)
        assert any(row["id"] == 221 and entry["file"] in row["strings"] and row["time"] <= moment + 1 for row in own)
        if entry["spoiled"]:
            assert any(row["id"] in (214, 215, 222) and row["time"] > moment - 1 for row in own)
    if len({row["time"] for row in rows}) == len(rows):
        # The order of the events does not matter.
        random.shuffle(rows)
        assert databases(rows, NOW) == found
    # A failure now makes all backups of its storage group invalid.
    after = databases([*rows, event(214, 0, group="A")], NOW + 1)["databases"]
    assert all(entry["spoiled"] for entry in after.values() if entry["group"] == "A")
