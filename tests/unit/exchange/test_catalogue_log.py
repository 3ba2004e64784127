# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The key log of a catalogue file: an empty one, the forms of its path, and phrases that no command line takes."""

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.installer_logs import with_log_folder
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.log_path_problems import find_log_path_problem
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import machine, server_session

SP2 = "exchange2003-sp2"


def loaded(folder, *entries, key=SP2):
    """Return an update after one file for each entry."""
    files = [folder / f"site{number}.yml" for number in range(len(entries))]
    for file, entry in zip(files, entries, strict=True):
        file.write_text(yaml.safe_dump({key: entry}))
    return load([str(file) for file in files])[key]


@pytest.mark.parametrize(
    "key", [SP2, "exchange55-sp4", "exchange2003-kb912442", "exchange2019-cu15", "exchangese-rtm-kb5128895"]
)
def test_an_empty_log_keeps_the_built_in_checks(tmp_path, key):
    update = loaded(tmp_path, {"log": None}, key=key)
    assert update["log"] == load()[key]["log"]


@pytest.mark.parametrize(("written", "is_kept"), [("", True), ("# own.log", True), ("null", False)])
def test_only_a_written_null_removes_the_built_in_path(tmp_path, written, is_kept):
    file = tmp_path / "site.yml"
    file.write_text(f"{SP2}:\n  log:\n    path: {written}\n")
    update = load([str(file)])[SP2]
    assert bool(update["log"]["path"]) == is_kept


def test_an_empty_log_keeps_the_keys_of_other_files(tmp_path):
    update = loaded(tmp_path, {"log": {"path": r"C:\own.log"}}, {"log": None}, {"log": {"failure": ["gave up"]}})
    assert update["log"]["path"] == r"C:\own.log"


@pytest.mark.parametrize("variable", ["%SystemRoot%", "%systemroot%", "%SYSTEMROOT%", "%windir%", "%WinDir%"])
def test_each_name_of_the_windows_folder_works(tmp_path, variable):
    update = loaded(tmp_path, {"log": {"path": rf"{variable}\own.log"}})
    assert find_log_path_problem(update) is None
    assert with_log_folder(server_session(), update)["log"]["path"] == r"C:\WINDOWS\own.log"


@pytest.mark.parametrize(
    ("path", "channel", "by_job", "only_warns"),
    [
        (r"%TEMP%\own.log", "winrm", False, False),
        (r"%TEMP%\own.log", "rpc", False, False),
        (r"%windir%\%COMPUTERNAME%.log", "winrm", True, False),
        (r"C:\own!.log", "winrm", True, False),
        (r"C:\own!.log", "rpc", True, False),
        (r"\\files\logs\own.log", "rpc", True, False),
        ("own.log", "rpc", True, False),
        ("own.log", "winrm", True, True),
        ("C:\\Logs\\", "winrm", True, True),
    ],
)
def test_a_wrong_path_loads_and_is_reported_with_file_and_key(tmp_path, path, channel, by_job, only_warns):
    update = loaded(tmp_path, {"log": {"path": path}}, {"minutes": 5})
    problem = find_log_path_problem(update, over_rpc=channel == "rpc", by_job=by_job)
    assert problem.what.startswith(str(tmp_path / "site0.yml"))
    assert f"{SP2}.log.path" in problem.what
    assert problem.only_warns == only_warns


def test_an_operators_log_needs_no_command_line_over_rpc(tmp_path):
    update = loaded(tmp_path, {"log": {"path": r"C:\own!.log"}})
    assert find_log_path_problem(update, over_rpc=True, by_job=False) is None


def test_no_built_in_path_has_a_problem():
    assert [key for key, update in load().items() if find_log_path_problem(update)] == []


@pytest.mark.parametrize(
    ("phrase", "numbers"), [("installation FAILED!", [2]), ('"store" is 100% full', [3]), ("!!!", [4]), ("%!", [])]
)
def test_a_phrase_is_found_as_a_whole(phrase, numbers):
    session = server_session()
    text = b'Installation failed? No\r\nInstallation failed!\r\n"store" is 100% full\r\n!!! stop\r\n'
    machine(session).files.append(r"C:\own.log", text)

    _total, hits = session.search_lines(r"C:\own.log", [phrase])

    assert [number for number, _line in hits] == numbers
