# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Paths on the control node: relative to the inventory, then to the working folder."""

from pathlib import Path

import pytest

from ansible import context
from ansible.errors import AnsibleFilterError
from ansible_collections.mailops.exchange.plugins.filter.__internal.control_file import FILTERS
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import folders as control_folders
from ansible_collections.mailops.exchange.plugins.plugin_utils.files.paths import Folders, find, name_problem
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused

SETTING = "mailops_exchange_hooks"


@pytest.fixture
def site(tmp_path: Path) -> Path:
    for name in ("inventory", "project", "elsewhere"):
        (tmp_path / name).mkdir()
    return tmp_path


def folders(site: Path) -> Folders:
    return Folders((str(site / "inventory"),), (str(site / "project"),))


def refusal(path: str, where: Folders) -> Refused:
    with pytest.raises(Refused) as caught:
        find(path, SETTING, where)
    return caught.value


def test_the_file_beside_the_inventory_comes_before_the_one_in_the_working_folder(site: Path) -> None:
    (site / "project/a.yml").touch()
    assert find("a.yml", SETTING, folders(site)) == str(site / "project/a.yml")
    (site / "inventory/a.yml").touch()
    assert find("a.yml", SETTING, folders(site)) == str(site / "inventory/a.yml")


def test_a_missing_file_is_reported_in_one_sentence(site: Path) -> None:
    error = refusal("a.yml", folders(site))
    assert error.message == (
        f"{SETTING} names a.yml, which is neither beside the inventory ({site}/inventory) nor in the working folder"
        f" ({site}/project)"
    )
    assert "full path" in error.remedy


def test_one_folder_for_both_is_named_once(site: Path) -> None:
    message = refusal("a.yml", Folders((str(site),), (str(site),))).message
    assert message.count(str(site)) == 1


def test_without_an_inventory_file_only_the_working_folder_is_named(site: Path) -> None:
    message = refusal("a.yml", Folders((), (str(site),))).message
    assert str(site) in message
    assert "beside the inventory" not in message


def test_a_full_path_that_is_not_there_names_no_other_place(site: Path) -> None:
    assert refusal("/none/a.yml", folders(site)).message == f"{SETTING} names /none/a.yml, which does not exist"


@pytest.mark.parametrize(
    "written", ["hooks/a b.yml", " hooks/a b.yml\n", "./hooks/a b.yml", "hooks\\a b.yml", "\u00a0hooks/a b.yml"]
)
def test_a_path_is_taken_as_people_write_it(site: Path, written: str) -> None:
    (site / "project/hooks").mkdir()
    (site / "project/hooks/a b.yml").touch()
    assert find(written, SETTING, folders(site)) == str(site / "project/hooks/a b.yml")


def test_home_variables_and_addresses_are_full_paths(site: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = site / "elsewhere/a b.yml"
    file.touch()
    monkeypatch.setenv("HOME", str(site))
    monkeypatch.setenv("SITE", str(site / "elsewhere"))
    for written in (
        "~/elsewhere/a b.yml",
        "$SITE/a b.yml",
        "${SITE}/a b.yml",
        f"file://{site}/elsewhere/a%20b.yml",
        f"file://localhost{site}/elsewhere/a%20b.yml",
    ):
        assert find(written, SETTING, folders(site)) == str(file)


@pytest.mark.parametrize(
    "written",
    [
        "C:\\updates\\a.yml",
        "c:/updates/a.yml",
        "\\\\files\\updates\\a.yml",
        "file:///C:/updates/a.yml",
        "file://files/updates/a.yml",
    ],
)
def test_a_path_of_windows_is_called_so(site: Path, written: str) -> None:
    error = refusal(written, folders(site))
    assert "the Windows path" in error.message
    assert "ansible-playbook" in error.remedy


def test_a_control_character_is_the_escape_of_double_quotes(site: Path) -> None:
    error = refusal("hooks\night.yml", folders(site))
    assert "'hooks\\night.yml'" in error.message
    assert "single quotes" in error.remedy


def test_an_option_that_ansible_has_completed_is_looked_for_beside_the_inventory_too(site: Path) -> None:
    (site / "inventory/ca.pem").touch()
    assert find(f"{site}/project/ca.pem", SETTING, folders(site)) == str(site / "inventory/ca.pem")


@pytest.mark.parametrize(
    ("sources", "expected"),
    [
        (["mbx1,"], []),
        (["{site}/inventory/hosts.yml", "{site}/elsewhere/more.yml"], ["inventory", "elsewhere"]),
        (["{site}/inventory"], ["inventory", "."]),
        (["{site}/not/there"], []),
    ],
)
def test_the_folders_of_a_run(
    site: Path, monkeypatch: pytest.MonkeyPatch, sources: list[str], expected: list[str]
) -> None:
    for name in ("inventory/hosts.yml", "elsewhere/more.yml"):
        (site / name).touch()
    monkeypatch.setattr(context, "CLIARGS", {"inventory": [source.format(site=site) for source in sources]})
    monkeypatch.chdir(site / "project")
    monkeypatch.setenv("PWD", str(site / "project"))
    assert control_folders.folders() == Folders(
        tuple(str(site / name) if name != "." else str(site) for name in expected), (str(site / "project"),)
    )


def test_a_program_that_starts_ansible_elsewhere_leaves_its_own_folder_as_the_last(
    site: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(site / "project")
    monkeypatch.setenv("PWD", str(site / "elsewhere"))
    assert control_folders.folders().working == (str(site / "project"), str(site / "elsewhere"))


def test_the_filter_of_the_roles(site: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(site / "project")
    monkeypatch.setenv("PWD", str(site / "project"))
    (site / "project/a.yml").touch()
    control_file = FILTERS["control_file"]
    assert control_file("a.yml", SETTING) == str(site / "project/a.yml")
    with pytest.raises(AnsibleFilterError, match=f"{SETTING} names b"):
        control_file("b.yml", SETTING)


def test_an_answer_file_is_its_text_or_the_name_of_a_file(site: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(site / "project")
    monkeypatch.setenv("PWD", str(site / "project"))
    (site / "project/perfopt.inf").write_bytes("[Perfwiz]\r\nUsers=1\r\n".encode("utf-16"))
    read = control_folders.site_settings({"answer_file": "perfopt.inf"})
    assert read == {"answer_file": "[Perfwiz]\nUsers=1\n"}
    for settings in ({"users": 2}, {"answer_file": "[Perfwiz]"}, {"answer_file": "; ours\n[Perfwiz]\nUsers=1"}):
        assert control_folders.site_settings(settings) == settings
    with pytest.raises(Refused, match=r"answer_file names none\.inf"):
        control_folders.site_settings({"answer_file": "none.inf"})
    (site / "project/perfopt.inf").write_bytes("; Jürgen\r\n[Perfwiz]\r\n".encode("cp1252"))
    assert control_folders.site_settings({"answer_file": "perfopt.inf"}) == {"answer_file": "\n[Perfwiz]\n"}
    (site / "project/perfopt.inf").write_bytes("; Jürgen\r\n[Perfwiz]\r\nStore=D:\\Büro\r\n".encode("cp1252"))
    with pytest.raises(Refused, match="line 3: this is not UTF-8"):
        control_folders.site_settings({"answer_file": "perfopt.inf"})
    (site / "project/perfopt.inf").write_text("\n")
    with pytest.raises(Refused, match="which is empty"):
        control_folders.site_settings({"answer_file": "perfopt.inf"})


def test_the_authority_of_the_directory(site: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(site / "project")
    monkeypatch.setenv("PWD", str(site / "project"))
    (site / "project/ca.pem").write_text("-----BEGIN CERTIFICATE-----\n", encoding="utf-8")
    options = {"state": "x", "directory": {"uri": "ldaps://dc1", "ca_file": "ca.pem"}}
    assert control_folders.with_ca_file(options)["directory"]["ca_file"] == str(site / "project/ca.pem")
    with pytest.raises(Refused, match=r"ca_file names none\.pem"):
        control_folders.with_ca_file({"ca_file": "none.pem"})


@pytest.mark.parametrize(
    ("job", "named", "there", "stays"),
    [(0, "", False, True), (7, "", False, False), (7, "records", False, False), (7, "records", True, True)],
)
def test_a_job_of_awx_leaves_only_what_is_in_a_mounted_folder(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, job: int, named: str, there: bool, stays: bool
) -> None:
    folder = tmp_path / named if named else None
    if there and folder:
        folder.mkdir()
    monkeypatch.setattr(control_folders, "load_extra_vars", lambda loader: {"awx_job_id": job} if job else {})
    monkeypatch.setattr(control_folders, "_named_record_folder", lambda: str(folder or ""))
    control_folders.is_record_kept.cache_clear()
    try:
        assert control_folders.is_record_kept() is stays
        assert control_folders.outlives_run((folder or tmp_path) / "rehearsal") is stays
    finally:
        control_folders.is_record_kept.cache_clear()


@pytest.mark.parametrize(
    ("name", "problem"),
    [
        ("exchange2019-kb5128896-x64-en (1).msp", ""),
        ("Sicherheitsupdate für März \u2013 R&D's copy, v1+2 [final].exe", ""),
        ("console.js", ""),
        (r"KB5128895\..\..\backup.exe", "has the character \\ in"),
        ("a.exe:b.exe", "has the character : in"),
        ("a?.exe", "has the character ? in"),
        ("a\n.exe", r"has the character '\n' in"),
        ("a\u202e.exe", r"has the character '\u202e' in"),
        ("a\udcff.exe", r"has the character '\udcff' in"),
        ("..", "ends with a dot"),
        ("a.exe ", "or a blank"),
        ("NUL.exe", "device"),
        ("com1", "device"),
    ],
)
def test_a_file_name_has_to_mean_one_file_on_a_server(name: str, problem: str) -> None:
    assert problem in name_problem(name)
    assert bool(problem) == bool(name_problem(name))
