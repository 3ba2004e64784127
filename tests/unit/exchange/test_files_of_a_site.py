# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hash files, answer files and names of updates, as people save and type them."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.check import CatalogueError
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.update_keys import UnknownUpdate, update_key

SP2 = "exchange2003-sp2"
HASH = "0123456789abcdef" * 4
OTHER = HASH[::-1]


@pytest.fixture
def catalogue(tmp_path: Path):
    """Return a function that loads the text of a catalogue file."""

    def read(text: str):
        (tmp_path / "site.yml").write_text(text, encoding="utf-8")
        return load([str(tmp_path / "site.yml")])

    return read


def certutil(name: str, digest: str) -> str:
    return f"SHA256-Hash von {name}:\r\n{digest}\r\nCertUtil: -hashfile-Befehl wurde erfolgreich ausgeführt.\r\n"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16", "cp850", "cp1252"])
@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("E3SP2DEU.EXE", f"{OTHER}  E3SP2ENG.EXE\n{HASH}  E3SP2DEU.EXE\n"),
        ("E3SP2ENG (1).EXE", f"{HASH}  E3SP2ENG (1).EXE\n{OTHER}  E3SP2ENG.EXE\n"),
        ("renamed.exe", f"{HASH}  E3SP2ENG.EXE\n{OTHER}  not-renamed.exe\n"),
        ("", f"{HASH}  E3SP2ENG.EXE\n{OTHER}  E3SP2DEU.EXE\n"),
        ("renamed.exe", certutil("E3SP2DEU.EXE", HASH)),
        ("geprüft.exe", certutil("E3SP2ENG.EXE", OTHER) + certutil("geprüft.exe", HASH)),
    ],
)
def test_a_package_gets_its_own_hash(tmp_path: Path, catalogue, name: str, text: str, encoding: str) -> None:
    (tmp_path / "all.sha256").write_bytes(text.encode(encoding))
    updates = catalogue(rf"{SP2}: {{package: {{path: 'D:\sp\{name}', sha256: all.sha256}}}}")
    assert updates[SP2]["package"]["sha256"] == HASH


@pytest.mark.parametrize(
    "value",
    [
        "|\n    [Version]\n    Password=Canary",
        "|\n    Password=Canary\n    [Version]",
        ">\n    [Version]\n    Password=Canary",
        "\n    [Version]\n    Password=Canary",
        "\n[Version]\nPassword=Canary",
        r'"[Version]\r\nPassword=Canary"',
        r'"[Version] Password=Canary Path=C:\Program Files"',
        "['[Version]', Password=Canary]",
        "{Password: Canary}",
    ],
)
def test_the_pasted_text_of_an_answer_file_is_not_printed(catalogue, value: str) -> None:
    with pytest.raises(CatalogueError) as caught:
        catalogue(f"{SP2}:\n  answer_file: {value}\n")
    assert "Canary" not in str(caught.value)


@pytest.mark.parametrize("name", ["[old] sp2.ini", "site=rome/sp2.ini"])
def test_an_answer_file_may_have_an_odd_name(tmp_path: Path, catalogue, name: str) -> None:
    assert catalogue(f"{SP2}: {{answer_file: '{name}'}}")[SP2]["answer_file"] == str(tmp_path / name)


def test_a_name_is_read_in_any_letter_case(catalogue) -> None:
    updates = catalogue("Exchange2000-KB123456: {requires: [{update: Exchange2000-KB870540, on: any}]}")
    update = updates[update_key("EXCHANGE2000-kb123456", updates)]
    assert update["id"] == "exchange2000-kb123456"
    assert update["requires"] == [{"update": "exchange2000-kb870540", "on": "any"}]
    with pytest.raises(CatalogueError, match="appears twice"):
        catalogue("exchange2000-KB123456: {}\nexchange2000-kb123456: {}")


@pytest.mark.parametrize(
    "name", ["exchange2000-kb959897", "Exchange5.5-KB959897", "exchange2003-sp1-kb959897", "KB959897", "Q959897"]
)
def test_an_unknown_hotfix_gets_an_entry_to_paste_and_no_other_hotfix(catalogue, name: str) -> None:
    with pytest.raises(UnknownUpdate) as caught:
        update_key(name, load())
    assert "Did you mean" not in caught.value.remedy
    updates = catalogue(caught.value.remedy.split('"')[1])
    update = updates[update_key(name, updates)]
    assert update["result"] == {"hotfix": "KB959897"}
    assert update["command"]


def test_a_built_in_hotfix_with_the_same_number_is_named() -> None:
    with pytest.raises(UnknownUpdate) as caught:
        update_key("exchange2003-sp2-kb931832", load())
    assert "it has exchange2003-kb931832" in caught.value.remedy
