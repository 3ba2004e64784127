# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module adc_schema_maps: the maps in the lab's directory are exported, and compared with their export."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action.adc_schema_maps import ActionModule
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base import action as base_action
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.controller import (
    Directory,
    DirectoryError,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.directory import schema_maps
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import directory_options
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import run

pytestmark = pytest.mark.ci

ONE = "msExchServer1SchemaMap"
TWO = "msExchServer2SchemaMap"
STEP = {"step": "export_schema_maps", "host": "mbx1", "object": "mbx1", "before": {}, "after": {}}


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    estate = {"speed": 0, "hosts": {"mbx1": None}, "directory_connector": {"host": "mbx1", "custom_maps": True}}
    with Lab(complete(estate)) as running:
        yield running


@pytest.fixture
def policy(lab: Lab) -> Iterator[dict[str, Any]]:
    """Yield the attributes of the policy in the directory, and restore them afterwards."""
    (entry,) = [each for each in lab.world.directory if each["dn"].startswith("CN=Default ADC Policy")]
    kept = {name: list(values) for name, values in entry["attributes"].items()}
    yield entry["attributes"]
    entry["attributes"].clear()
    entry["attributes"].update(kept)


@pytest.fixture
def options(lab: Lab, tmp_path: Path) -> dict[str, Any]:
    """Return the arguments of the action."""
    return {"host": "mbx1", "folder": str(tmp_path / "record"), "directory": directory_options(lab, tmp_path)}


def act(options: dict[str, Any], state: str, check: bool = False, **more: Any) -> dict[str, Any]:
    result: dict[str, Any] = run(ActionModule, {**options, "state": state, **more}, check=check, transport="local")
    return result


def test_both_attributes_are_read(lab: Lab, options: dict[str, Any]) -> None:
    name, maps = schema_maps.read_maps(Directory(**options["directory"]))
    assert name.startswith("CN=Default ADC Policy,CN=Active Directory Connections,CN=Microsoft Exchange")
    assert set(maps) == {ONE, TWO}
    assert b"Custom-Employee" in maps[TWO][0]


def test_a_missing_policy_is_reported(options: dict[str, Any], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(schema_maps.policy_data(), "policy", "CN=Nothing,CN=Services")
    with pytest.raises(DirectoryError, match="CN=Nothing"):
        schema_maps.read_maps(Directory(**options["directory"]))


def test_exported_and_unchanged(options: dict[str, Any], policy: dict[str, Any]) -> None:
    result = act(options, "exported")
    assert result["failed"] is False
    assert result["changed"] is True
    path, back = map(Path, result["files"])
    assert back.read_text() == schema_maps.ldif_text(*schema_maps.parse_export(path.read_text(), "x"))
    assert act(options, "exported")["changed"] is False
    compared = act(options, "compared")
    assert compared["failed"] is False
    assert compared["differences"] == []
    assert "due" not in compared
    assert result["before"] == {"exported": False}
    assert result["after"] == {"exported": True}
    assert "due" not in result
    assert not compared["changed"]
    assert act(options, "compared", step=STEP)["changed"]
    back.unlink()
    assert act(options, "exported")["changed"]
    assert back.exists()


def test_an_export_that_notepad_has_saved_again(options: dict[str, Any], policy: dict[str, Any]) -> None:
    path = Path(act(options, "exported")["files"][0])
    path.write_bytes(path.read_text(encoding="utf-8").replace("\n", "\r\n").encode("utf-16"))
    assert act(options, "compared")["differences"] == []


def test_a_difference_becomes_a_follow_up_task_with_a_restore_command(
    options: dict[str, Any], policy: dict[str, Any]
) -> None:
    act(options, "exported")
    policy[TWO] = [policy[TWO][0].replace("Custom-Employee", "Standard")]
    compared = act(options, "compared")
    assert compared["failed"] is False, "whether that is wrong only a person knows"
    assert [each["attribute"] for each in compared["differences"]] == [TWO]
    assert "ldapmodify -f" in compared["due"][0]
    assert "connector-maps-mbx1.ldif" in compared["due"][0]


def test_an_export_that_others_could_have_written_is_not_recommended(
    options: dict[str, Any], policy: dict[str, Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    path, back = map(Path, act(options, "exported")["files"])
    kept, before = back.read_text(), policy[ONE]
    policy[ONE] = ["another"]

    def way() -> str:
        [due] = act(options, "compared")["due"]
        return str(due)

    back.write_text(kept.replace("replace: ", "delete: "))
    assert "ldapmodify" not in way()
    assert f"Review {back} before" in way()
    back.write_text(kept)
    assert "ldapmodify" in way()
    path.chmod(0o666)
    assert "ldapmodify" not in way()
    policy[ONE] = before
    assert "someone else may have written" in act(options, "compared")["msg"]
    assert act(options, "exported")["changed"] is True, "what others can have written is not safe"
    policy[ONE] = ["another"]
    assert "ldapmodify" in way()
    # In AWX all jobs can write to the folder, mostly as the same user.
    monkeypatch.setattr(base_action, "load_extra_vars", lambda loader: {"awx_job_id": 7})
    assert "ldapmodify" not in way()


def test_an_export_of_earlier_is_kept(options: dict[str, Any], policy: dict[str, Any]) -> None:
    act(options, "exported")
    policy[ONE] = ["another"]
    assert act(options, "exported")["changed"] is True
    kept = sorted(path.name for path in Path(options["folder"]).glob("connector-maps-mbx1-*"))
    assert [name.rpartition(".")[2] for name in kept] == ["json", "ldif"]


def test_once_the_setup_was_begun_the_first_export_counts(options: dict[str, Any], policy: dict[str, Any]) -> None:
    act(options, "exported")
    policy[ONE] = ["another"]
    assert act(options, "exported", begun=True)["changed"] is False
    assert [each["attribute"] for each in act(options, "compared")["differences"]] == [ONE]


def test_an_export_of_another_person_counts_once_the_setup_was_begun(
    options: dict[str, Any], policy: dict[str, Any]
) -> None:
    Path(act(options, "exported")["files"][0]).chmod(0o666)
    policy[ONE] = ["another"]
    assert act(options, "exported", begun=True)["changed"] is False
    [due] = act(options, "compared")["due"]
    assert "someone else may have written it" in due
    assert "ldapmodify" not in due


def test_a_late_export_is_reported(options: dict[str, Any]) -> None:
    assert "only after Setup had started" in act(options, "exported", begun=True)["due"][0]


def test_check_mode_writes_and_compares_nothing(options: dict[str, Any]) -> None:
    assert act(options, "exported", check=True, step=STEP)["changed"] is True
    assert act(options, "compared", check=True, step=STEP)["failed"] is False
    assert not Path(options["folder"]).exists()


def test_a_step_says_the_same_in_a_run_that_goes_on(options: dict[str, Any]) -> None:
    act(options, "exported")
    assert act(options, "exported", step=STEP)["changed"] is True


def test_a_comparison_without_an_export_fails(options: dict[str, Any]) -> None:
    result = act(options, "compared")
    assert result["failed"] is True
    assert "no export" in result["msg"]


def test_without_a_directory(options: dict[str, Any]) -> None:
    result = act({**options, "directory": {}}, "exported")
    assert result["failed"] is True
    assert "mailops_exchange_connector to leave" in result["remedy"]


def test_a_refused_logon_exports_nothing(options: dict[str, Any]) -> None:
    result = act(options, "exported", directory={**options["directory"], "password": "mistyped"})

    assert result["failed"]
    assert not Path(options["folder"]).exists()


def test_a_folder_that_cannot_be_written_is_refused(options: dict[str, Any]) -> None:
    Path(options["folder"]).touch()
    result = act(options, "exported")
    assert result["failed"]
    assert "cannot be written" in result["msg"]
