# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The file of a capture: its content, its permissions, and the files that it does not overwrite."""

import stat
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.capture import save
from ansible_collections.mailops.exchange.plugins.plugin_utils.capture.answer_entries import MARK, programs
from ansible_collections.mailops.exchange.plugins.plugin_utils.capture.document import write
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.console.combined_lines import join_lines
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Output

TOKEN = "M0123456789ab"
#: A password that is also part of words, with characters that YAML, XML and cmd.exe escape.
SECRET = "Gänse\"%port%'füß"


def program(line: str, output: str, server: str = "ex1") -> dict[str, Any]:
    return {"server": server, "program": line, "exit_code": 0, "page": "cp850", "output": output}


def test_a_line_of_several_questions_comes_apart() -> None:
    line = join_lines(["sc query x", f"if exist c:\\a (echo yes) else (echo {TOKEN}absent)"], TOKEN)
    output = Output(0, f"first\n{TOKEN}0:1060:\n{TOKEN}absent\n{TOKEN}1:0:\n")
    found = list(programs("ex1", "cp437", TOKEN, line, output))
    assert [(each["program"], each["exit_code"], each["output"]) for each in found] == [
        ("sc query x", 1060, "first\n"),
        (f"if exist c:\\a (echo yes) else (echo {MARK}absent)", 0, f"{MARK}absent\n"),
    ]


def test_no_secret_and_no_name_is_in_the_file() -> None:
    entries = [
        program("type c:\\mailops\\note", f"Transport {SECRET}\nKennwort: {SECRET}; EX1.contoso.example"),
        {
            "server": "ex1",
            "cmdlet": "Get-MailboxServer",
            "parameters": {"Identity": "EX1"},
            "objects": [{"is": "object", "type": "A.B", "text": SECRET, "properties": {"Name": "EX1", "Note": SECRET}}],
        },
    ]
    found = write(entries, hosts={"ex1": ["10.1.2.3"]}, names=["CONTOSO\\admin"], secrets=[SECRET])
    read = yaml.safe_load(found.text)
    assert found.servers == 1
    assert found.questions == 2
    assert list(read["servers"]) == ["server1"]
    told = yaml.safe_dump(read["answers"], allow_unicode=True, width=1000).casefold()
    assert not [word for word in ("gänse", "füß", "contoso", "ex1", "kennwort") if word in told]
    assert "transport removed" in told
    assert read["answers"][1]["objects"][0]["properties"]["Name"] == "SERVER1"


def test_pages_of_one_answer_are_one_answer() -> None:
    first = {"server": "ex1", "namespace": "root/cimv2", "wmi": "SELECT Name FROM Win32_Service", "instances": []}
    more = {"server": "ex1", "namespace": "root/cimv2", "more": True, "instances": [{"Name": "W32Time"}]}
    read = yaml.safe_load(write([first, more, dict(more)], hosts={"ex1": []}).text)
    assert [each["instances"] for each in read["answers"]] == [[{"Name": "W32Time"}] * 2]


def test_the_file_is_for_its_owner_and_replaces_nothing_but_a_capture(tmp_path: Path) -> None:
    text = write([program("ver", "")], hosts={"ex1": []}).text
    path = tmp_path / "exchange.capture"
    save(path, text)
    save(path, text)
    assert stat.S_IMODE(path.stat().st_mode) == 0o600
    other = tmp_path / "inventory.yml"
    other.write_text("all: {}\n", encoding="utf-8")
    with pytest.raises(Refused, match="is not a capture"):
        save(other, text)
    with pytest.raises(Refused, match="no such folder"):
        save(tmp_path / "missing" / "file", text)
    assert sorted(each.name for each in tmp_path.iterdir()) == ["exchange.capture", "inventory.yml"]
