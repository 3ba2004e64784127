# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook confirm stores each confirmation once, and loses none."""

import json
from types import SimpleNamespace

import pytest
import yaml

from ansible import context
from ansible.errors import AnsibleFilterError
from ansible.parsing.dataloader import DataLoader
from ansible_collections.mailops.exchange.plugins.action import confirmation
from ansible_collections.mailops.exchange.plugins.filter.__internal.settings import setting
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.confirmation_file import (
    find_file,
    usable_confirmations,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts import rehearsal
from ansible_collections.mailops.exchange.plugins.plugin_utils.readiness.stored_confirmations import FILE

from ...support.sessions.action_runner import make

KB = "KB5999901"


@pytest.fixture
def confirm(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PWD", str(tmp_path))
    monkeypatch.setattr(context, "CLIARGS", {})

    def run(check_mode=False, **typed):
        monkeypatch.setattr(confirmation, "load_extra_vars", lambda loader: {"update": KB, "who": "A. Rossi", **typed})
        action = make(confirmation.ActionModule, {}, transport="local", check=check_mode)
        action._templar = SimpleNamespace(template=lambda value: value)
        action._loader = DataLoader()
        return action.run(task_vars={"inventory_hostname": "localhost"})

    return run


def stored():
    return [(each.updates[0], each.who) for each in usable_confirmations([])]


def test_check_mode_writes_nothing_and_a_second_time_changes_nothing(confirm, tmp_path):
    assert confirm(check_mode=True)["changed"]
    assert not list(tmp_path.iterdir())
    assert confirm()["changed"]
    before = (tmp_path / FILE).read_bytes()
    assert not confirm(update="kb5999901")["changed"]
    assert (tmp_path / FILE).read_bytes() == before


def test_another_check_is_stored_for_its_update_and_confirms_no_release_notes(confirm):
    assert confirm(check="edition, organisation_right")["changed"]
    assert not confirm(check="edition")["changed"]
    assert [(each.gate, each.updates) for each in usable_confirmations([])] == [
        ("edition", (KB,)),
        ("organisation_right", (KB,)),
    ]


def test_later_confirmations_are_added(confirm):
    confirm()
    confirm(update="KB 5999902, exchange-2026-10-su", who="B. Meier")
    assert stored() == [(KB, "A. Rossi"), ("KB5999902", "B. Meier"), ("exchange-2026-10-su", "B. Meier")]


@pytest.mark.parametrize(
    ("typed", "words"),
    [
        ({"update": ""}, "update is missing"),
        ({"update": "exchange-newest-su"}, "every future update"),
        ({"update": f"{KB},KB59"}, "has no update KB59"),
        ({"backup": "yes"}, "backup is 'yes'"),
        ({"check": "clock"}, "check is 'clock'"),
        ({"check": "backup_databases"}, "check is 'backup_databases'"),
        ({"update": "", "check": "edition", "backup": "databases"}, "update is missing"),
        ({"update": [KB]}, "update is no text"),
        ({"who": "YOUR NAME"}, "placeholder"),
        ({"who": None}, "who is missing"),
        ({"who": "A.", "_raw_params": "Rossi"}, "quotes are missing"),
    ],
)
def test_bad_input_stores_nothing(confirm, tmp_path, typed, words):
    result = confirm(**typed)
    assert result["failed"]
    assert words in result["msg"]
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize(
    ("text", "mode", "words"),
    [
        ('{"release_notes": [', 0o644, "is damaged"),
        ('{"release_notes": [{"update": "KB5999901"}]}', 0o644, "entry 1 must have"),
        ('{"release_notes": []}', 0o666, "others can change it"),
    ],
)
def test_a_bad_file_is_not_replaced_and_only_warns_a_run(confirm, tmp_path, text, mode, words):
    (tmp_path / FILE).write_text(text)
    (tmp_path / FILE).chmod(mode)
    assert words in confirm()["msg"]
    assert (tmp_path / FILE).read_text() == text
    warnings = []
    assert usable_confirmations(warnings) == []
    assert words in warnings[0]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_file_that_notepad_has_saved_keeps_its_names(confirm, tmp_path, encoding):
    confirm(who="J. Müller")
    (tmp_path / FILE).write_text((tmp_path / FILE).read_text("utf-8"), encoding)
    warnings = []
    assert [entry.who for entry in usable_confirmations(warnings)] == ["J. Müller"]
    assert not warnings


def test_a_file_in_a_legacy_code_page_counts_with_a_warning(confirm, tmp_path):
    confirm(who="J. Müller")
    (tmp_path / FILE).write_text((tmp_path / FILE).read_text("utf-8"), "cp1252")
    warnings = []
    assert [entry.updates for entry in usable_confirmations(warnings)] == [(KB,)]
    assert f"{FILE}, line 5: this is not UTF-8" in warnings[0]
    assert warnings[0] in confirm()["msg"]


def test_the_file_is_next_to_a_folder_of_inventories_and_not_in_it(confirm, tmp_path, monkeypatch):
    (tmp_path / "site/inventory").mkdir(parents=True)
    monkeypatch.setattr(context, "CLIARGS", {"inventory": ["site/inventory"]})
    assert find_file() == tmp_path / "site" / FILE


def test_a_comma_in_a_confirmation_of_the_inventory_is_named_as_the_cause():
    written = yaml.safe_load(
        "[{gate: release_notes, who: A. Rossi, when: 2026-12-01, what: Read, no issue affects us.}]"
    )
    with pytest.raises(AnsibleFilterError, match="Put a text with a comma in quotes"):
        setting(written, "statements")


def test_a_backup_is_added_to_a_file_of_release_1_4_0_and_replaces_the_one_before(confirm, tmp_path):
    old = {"update": KB, "who": "A. Rossi", "when": "2026-12-09 10:00+01:00", "what": "Read the release notes."}
    (tmp_path / FILE).write_text(json.dumps({"release_notes": [old]}))
    (tmp_path / FILE).chmod(0o644)
    assert "counts for 24 hours" in confirm(update=None, backup="system_state,databases")["msg"]
    confirm(update=None, backup="System state", who="B. Meier")
    assert [(each.gate, each.who) for each in usable_confirmations([])] == [
        ("release_notes", "A. Rossi"),
        ("backup_databases", "A. Rossi"),
        ("backup_system_state", "B. Meier"),
    ]


def test_a_confirmation_of_a_rehearsal_counts_only_there(confirm, tmp_path, monkeypatch):
    confirm()
    monkeypatch.setenv(rehearsal.VARIABLE, str(tmp_path / "lab/network.json"))
    assert stored() == [(KB, "A. Rossi")]
    assert str(tmp_path / "lab") in confirm(update="KB5999902")["msg"]
    confirm(update="KB5999903")
    assert [update for update, _who in stored()] == [KB, "KB5999902", "KB5999903"]
    monkeypatch.delenv(rehearsal.VARIABLE)
    assert stored() == [(KB, "A. Rossi")]
