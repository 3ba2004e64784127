# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replay of a capture, whichever folder a release uses for its own files."""

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal import replay_console
from ansible_collections.mailops.exchange.lab.rehearsal.replay_book import Book, read

BESIDE = "C:\\mailops"
INSIDE = "C:\\Windows\\mailops"
READ = 'if exist "{0}\\roll\\a.json" (type "{0}\\roll\\a.json") else (echo M000000000000absent)'


def book(*answers: dict[str, object]) -> Book:
    return Book({"capture": 1, "answers": [{"server": "ex1", **each} for each in answers]})


def said(found: Book, line: str) -> str:
    answer = found.program("ex1", line)
    assert answer is not None
    return answer[1]


@pytest.mark.parametrize("captured", [BESIDE, INSIDE, "D:\\WINNT\\mailops", "%SystemRoot%\\mailops"])
@pytest.mark.parametrize("asked", [BESIDE, INSIDE, "%SystemRoot%\\mailops"])
def test_either_place_answers(captured: str, asked: str) -> None:
    found = book({"program": READ.format(captured), "output": ["{}"], "at": "2026-12-01T10:00:00+00:00"})
    assert said(found, READ.format(asked).replace("M000000000000", "Mabcabcabcabc")) == "{}"
    assert found.when("ex1", READ.format(asked)) == "2026-12-01T10:00:00+00:00"


def test_its_own_place_goes_first() -> None:
    found = book(
        {"program": READ.format(BESIDE), "output": ["left"]}, {"program": READ.format(INSIDE), "output": ["now"]}
    )
    assert said(found, READ.format(BESIDE)) == "left"
    assert said(found, READ.format(INSIDE)) == "now"


def test_files_that_wmi_is_asked_for() -> None:
    query = "SELECT Version FROM CIM_DataFile WHERE Name='{}\\\\x\\\\a.exe'"
    found = book({"wmi": query.format("C:\\\\mailops"), "namespace": "root/cimv2", "instances": [{"Version": "1"}]})
    assert found.wmi("ex1", "root/cimv2", query.format("c:\\\\windows\\\\mailops"), {}) is not None
    keys = {"Path": f"{INSIDE}\\roll"}
    found = book({"wmi": "X.Get", "namespace": "root/cimv2", "keys": keys, "result": {"ReturnValue": "0"}})
    assert found.wmi("ex1", "root/cimv2", "X.Get", {"Path": f"{BESIDE}\\roll"}) is not None


@pytest.mark.parametrize("other", ["C:\\Windows\\mailopsy", "C:\\Users\\a\\mailops", "C:\\Windows"])
def test_other_folders_are_others(other: str) -> None:
    assert book({"program": f'dir "{BESIDE}"'}).program("ex1", f'dir "{other}"') is None


def test_a_replay_reports_no_files_of_an_earlier_release() -> None:
    found = book({"program": READ.format(BESIDE), "output": ["{}"]})
    line = 'echo Mabcabcabcabcroot%SystemRoot%& (if exist "C:\\mailops\\" echo Mabcabcabcableft)'
    assert replay_console.run(found, "ex1", line)[:2] == (0, "Mabcabcabcabcroot%SystemRoot%\n")
    assert found.unanswered == {}


def test_the_runs_own_folder_is_there_where_its_rights_were_asked() -> None:
    line = r'(if exist "%SystemRoot%\mailops\" (echo Mabcabcabcabcown& dir /b /a:l "%SystemRoot%\mailops*" 2>nul))'
    rights = {
        "wmi": "Win32_LogicalFileSecuritySetting.GetSecurityDescriptor",
        "namespace": "root/cimv2",
        "keys": {"Path": "D:\\WINNT\\mailops"},
        "result": {"ReturnValue": "0"},
    }
    for found, answer in ((book(), ""), (book(rights), "Mabcabcabcabcown\n")):
        assert replay_console.run(found, "ex1", line)[:3] == (0, answer, "")
        assert found.unanswered == {}


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        (READ.format(INSIDE), (0, "M000000000000absent\n", "")),
        (r'if exist "C:\Windows\mailops\x\run.cmd" (echo yes) else (echo no)', (0, "no\n", "")),
        (r'reg query "HKLM\SOFTWARE\Microsoft\Rpc"', (1, "", "")),
        (r'reg query "HKCU\Software\Microsoft\Command Processor"', (1, "", "")),
        (r'reg query "HKLM\SYSTEM\CurrentControlSet\Services\EventLog\Application"', (1, "", "")),
    ],
)
def test_data_that_only_later_releases_query_is_absent_and_reported(line: str, expected: tuple[int, str, str]) -> None:
    found = book()
    assert replay_console.run(found, "ex1", line)[:3] == expected
    assert list(found.unanswered) == [f"ex1: {line}"]


@pytest.mark.parametrize("line", [READ.format("C:\\site"), r'reg query "HKLM\SOFTWARE\Microsoft\Rpc\Internet"', "ver"])
def test_any_other_question_without_an_answer_fails(line: str) -> None:
    assert replay_console.run(book(), "ex1", line)[0] == replay_console.UNKNOWN


def test_packages_that_the_site_had() -> None:
    name, update = "Exchange2019-KB5128896-x64-en.msp", "exchange2019-cu15-kb5128896"
    path, other = f"{INSIDE}\\{update}\\{name}", f"{INSIDE}\\{update}\\new\\setup.exe"
    sized = f'if exist "{path}" (for %I in ("{path}") do @echo %~zI) else (echo no)'
    called = {"asked": "file", "of": "C:\\WINNT\\mailops\\exchange55-kb894689\\Name1.Name2.exe", "answer": None}
    found = book({"program": sized}, called, {"program": f'dir "{other}"'})
    assert found.packages == {update: name, "exchange55-kb894689": "Name1.Name2.exe"}


def test_a_capture_of_an_earlier_release_lacks_the_size_of_volumes() -> None:
    found = book({"wmi": "SELECT DeviceID, FreeSpace FROM Win32_Volume", "namespace": "root/cimv2", "instances": []})
    assert found.wmi("ex1", "root/cimv2", "SELECT DeviceID, FreeSpace, Capacity FROM Win32_Volume", {}) is not None


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le"])
def test_a_capture_that_was_saved_on_windows_is_read(tmp_path, encoding):
    file = tmp_path / "site.capture"
    file.write_text("capture: 1\r\nanswers:\r\n- {server: ex1, program: ver, output: [1\u00a0024 Größe]}\r\n", encoding)
    assert said(read(file), "ver") == "1\u00a0024 Größe"


def test_a_capture_of_one_component_still_shows_a_manual_maintenance() -> None:
    tree = r"SOFTWARE\Microsoft\ExchangeServer\v15\ServerComponentStates"
    output = [rf"HKEY_LOCAL_MACHINE\{tree}\ServerWideOffline", "    Maintenance    REG_SZ    1:0:639000000000000000"]
    found = book({"program": rf'reg query "HKLM\{tree}\ServerWideOffline"', "output": output})
    line = rf'reg query "HKLM\{tree}" /s'
    assert replay_console.run(found, "ex1", line)[:2] == (0, "\n".join(output))
    assert replay_console.run(book({"program": "ver"}), "ex1", line)[:2] == (1, "")
