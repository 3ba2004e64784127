# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Statements and overrides: by gate and person, never by a general switch. Others are refused in one sentence."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.model import gates
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.signed_statements import (
    latest_moment,
    read_overrides,
    read_statements,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import (
    NOW,
    RELEASE_NOTES,
    estate,
    failing,
    judged,
    row,
)

BACKUP = {"gate": "backup_system_state", "who": "A. Rossi", "when": "2026-11-22 20:00", "what": "Image by Acme."}


def unproved(*hosts: str) -> dict[str, Any]:
    found = estate()
    for host in hosts:
        found["hosts"][host]["facts"]["backup"]["system_state"] = None
    return found


def test_a_confirmation_replaces_evidence_and_is_recorded() -> None:
    result = judged(unproved("mbx1"), [RELEASE_NOTES, BACKUP])
    assert failing(result) == set()
    found = row(result, "backup_system_state", "mbx1")
    assert found["result"] == "passed"
    assert found["statement"] == [{"who": "A. Rossi", "when": "2026-11-22 20:00", "what": "Image by Acme."}]
    assert found["observed"] == "confirmed by A. Rossi, 2026-11-22 20:00: Image by Acme."
    # If the log proves it, no statement is needed.
    assert row(result, "backup_system_state", "n1")["statement"] is None


def test_a_statement_about_some_hosts_is_for_those_only() -> None:
    said = [RELEASE_NOTES, {**BACKUP, "hosts": ["MBX1"]}]
    assert failing(judged(unproved("mbx1", "n2"), said)) == {("backup_system_state", "n2")}


@pytest.mark.parametrize("kind", ["statement", "override"])
def test_a_name_that_no_server_has_is_seen(kind: str) -> None:
    """Otherwise it would not be visible why the signature does not count."""
    said = {"statements": [RELEASE_NOTES, {**BACKUP, "hosts": ["mbx9"]}]}
    if kind == "override":
        said = {"overrides": [{"gate": "backup_system_state", "reason": "New server.", "hosts": ["mbx9"]}]}
    found = row(judged(unproved("mbx1"), **said), "backup_system_state", "mbx1")
    assert found["result"] == "failed"
    assert found["observed"].endswith(f"; the {kind} names only mbx9")


def test_a_row_of_a_cluster_is_meant_by_its_name_or_by_all_of_its_nodes() -> None:
    given = estate()
    given["hosts"]["n1"]["facts"]["backup"]["engine"]["databases"] = {}
    said = {**BACKUP, "gate": "backup_databases"}
    for hosts, proved in ((["mail"], True), (["n1", "n2"], True), (["n1"], False), (["mbx1"], False)):
        result = judged(given, [RELEASE_NOTES, {**said, "hosts": hosts}])
        assert failing(result) == (set() if proved else {("backup_databases", "mail")})


@pytest.mark.parametrize(
    ("when", "counts"),
    [
        ("2026-11-22", True),
        ("2026-11-22 20:00", True),
        ("2026-11-22T20:00:00+01:00", True),
        # Without a time zone, the author of the statement gets the benefit of the doubt.
        ("2026-11-21 08:00", True),
        ("2026-11-21 08:00+00:00", False),
        ("2026-11-20", False),
        ("2026-12-24", False),
    ],
)
def test_a_statement_on_a_backup_grows_old_as_the_backup_does(when: str, counts: bool) -> None:
    result = judged(unproved("mbx1"), [RELEASE_NOTES, {**BACKUP, "when": when}])
    assert (failing(result) == set()) is counts
    if not counts:
        why = "dated in the future" if when > "2026-12" else "older than 24 hours"
        assert why in row(result, "backup_system_state", "mbx1")["observed"]


def test_an_override_leaves_the_row_failed_with_its_reason() -> None:
    result = judged(unproved("mbx1", "n2"), overrides=[{"gate": "backup_system_state", "reason": "New server."}])
    assert result["verdict"] == "passed"
    assert result["problems"] == []
    found = row(result, "backup_system_state", "mbx1")
    assert found["result"] == "failed"
    assert found["overridden"] == "New server."
    assert row(result, "backup_system_state", "n1")["overridden"] is None


def test_an_override_is_for_its_gate_and_its_hosts() -> None:
    given = unproved("mbx1", "n2")
    given["hosts"]["mbx1"]["facts"]["drift"] = 1000.0
    over = [{"gate": "backup_system_state", "reason": "New server.", "hosts": ["mbx1"]}]
    result = judged(given, overrides=over)
    assert {problem["what"].partition(":")[0] for problem in result["problems"]} == {"backup_system_state", "clock"}
    assert [problem["host"] for problem in result["problems"]] == ["n2", "mbx1"]


@pytest.mark.parametrize(
    ("given", "words"),
    [
        (BACKUP | {"gate": "backups"}, "there is no preflight check 'backups'"),
        (BACKUP | {"gate": "clock"}, "the check clock does not accept a confirmation"),
        (BACKUP | {"who": " "}, "who is missing"),
        (BACKUP | {"what": None}, "what is missing"),
        (BACKUP | {"when": "yesterday"}, "'yesterday' is not a date"),
        ({key: value for key, value in BACKUP.items() if key != "when"}, "when is missing"),
        (BACKUP | {"hosts": []}, "hosts must be a list"),
        (BACKUP | {"hosts": ["*"]}, "hosts must be a list"),
        (BACKUP | {"host": "n1"}, "host is unknown"),
        ("backup_databases", "is not a mapping"),
    ],
)
def test_a_statement_that_is_not_complete_is_refused(given: Any, words: str) -> None:
    with pytest.raises(Refused) as caught:
        read_statements([RELEASE_NOTES, given])
    assert words in caught.value.message
    assert caught.value.message.startswith("mailops_exchange_statements[1]")
    assert caught.value.remedy


@pytest.mark.parametrize(
    ("given", "words"),
    [
        ({"gate": "clock"}, "reason is missing"),
        ({"gate": "clock", "reason": ""}, "reason is missing"),
        ({"gate": "clock", "reason": True}, "reason is missing"),
        ({"gate": "all", "reason": "hurry"}, "there is no preflight check 'all'"),
        ({"gate": "*", "reason": "hurry"}, "there is no preflight check '*'"),
        ({"gate": ["clock"], "reason": "hurry"}, "gate is missing"),
        ({"reason": "hurry"}, "gate is missing"),
        (True, "is not a mapping"),
    ],
)
def test_an_override_without_gate_or_reason_is_refused(given: Any, words: str) -> None:
    with pytest.raises(Refused) as caught:
        read_overrides([given])
    assert words in caught.value.message
    assert caught.value.remedy


@pytest.mark.parametrize("given", [{"gate": "clock", "reason": "hurry"}, "all", True, 1])
def test_a_value_that_is_not_a_list_is_refused(given: Any) -> None:
    for read, name in (
        (read_overrides, "mailops_exchange_overrides"),
        (read_statements, "mailops_exchange_statements"),
    ):
        with pytest.raises(Refused) as caught:
            read(given)
        assert caught.value.message == f"{name} is not a list"
        assert "gate" in caught.value.remedy
        assert read(None) == []


@given(
    st.recursive(
        st.none() | st.booleans() | st.integers() | st.text(max_size=8),
        lambda inner: st.lists(inner) | st.dictionaries(st.sampled_from(["gate", "reason", "hosts", "x"]), inner),
        max_leaves=8,
    )
)
def test_an_override_needs_a_known_check_and_a_reason(entry: Any) -> None:
    try:
        (found,) = read_overrides([entry])
    except Refused as error:
        assert error.message
        assert error.remedy
    else:
        assert found.gate in gates()
        assert found.reason.strip()


def test_a_date_is_its_last_second() -> None:
    assert latest_moment("2026-11-22")[0] - latest_moment("2026-11-22 00:00")[0] == 86399
    assert latest_moment("2026-11-22T21:00:00Z") == (NOW, True)


@pytest.mark.parametrize(
    ("more", "result"),
    [
        ({"stored": "the inventory"}, "warning"),
        ({"stored": "the inventory", "update": ["newest", "exchange2003-sp2"]}, "warning"),
        ({"stored": "the inventory", "update": "exchange2003-sp2"}, "passed"),
        ({}, "passed"),
    ],
)
def test_a_standing_confirmation_of_all_release_notes_gets_a_warning(more: dict[str, Any], result: str) -> None:
    said = {"gate": "release_notes", "who": "A. Rossi", "when": "2026-11-20", "what": "Read them.", **more}
    last_month = {**said, "who": "B. Weber", "update": "exchange2003-sp1"}
    judgement = judged(estate(), [last_month, said])
    found = row(judgement, "release_notes")
    assert judgement["verdict"] == "passed"
    assert found["result"] == result
    assert bool(found["remedy"]) == (result == "warning")
    assert [each["who"] for each in found["statement"]] == ["A. Rossi"]
