# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Custom catalogue files, as people write them."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.check import CatalogueError
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.files.paths import Folders

HASH = "0123456789abcdef" * 4
SHARE = r"\\files\updates\E3SP2ENG.EXE"


@pytest.fixture
def site(tmp_path: Path) -> Path:
    return tmp_path / "site-updates.yml"


def package(site: Path, text: str, folders: Folders | None = None) -> dict[str, Any]:
    site.write_text(text, encoding="utf-8")
    found: dict[str, Any] = load([str(site)], folders, ["exchange2003-sp2"])["exchange2003-sp2"]["package"]
    return found


def test_a_file_of_notepad_is_read_like_a_clean_one(site: Path) -> None:
    text = f"# für Jürgen\nexchange2003-sp2:\n  package:\n    path: '{SHARE}'\n    size: 113246208\n"
    clean = package(site, text)
    for encoding in ("utf-8-sig", "utf-16"):
        site.write_bytes(text.replace("\n", "\r\n").encode(encoding))
        assert load([str(site)])["exchange2003-sp2"]["package"] == clean


def test_keys_and_values_in_another_spelling(site: Path) -> None:
    written = package(
        site, f"Exchange2003-SP2: {{Package: {{Path: '{SHARE}', SHA-256: '{HASH.upper()}', Size: '113.246.208'}}}}"
    )
    assert written["path"] == SHARE
    assert written["sha256"] == HASH
    assert written["size"] == 113246208
    site.write_text("exchange2003-sp2: {minutes: '45', kb: Q889387, product: 2003}", encoding="utf-8")
    update = load([str(site)])["exchange2003-sp2"]
    assert update["minutes"] == 45
    assert update["kb"] == "KB889387"
    assert update["product"] == "2003"


@pytest.mark.parametrize(
    ("size", "expected"),
    [("113,246,208", 113246208), ("113 246 208", 113246208), ("'108 MB (113,246,208 bytes)'", 113246208), ("'7'", 7)],
)
def test_a_size_as_windows_shows_it(site: Path, size: str, expected: int) -> None:
    assert package(site, f"exchange2003-sp2:\n  package:\n    size: {size}\n")["size"] == expected


@pytest.mark.parametrize(
    ("written", "path"),
    [
        ("//files/updates/E3SP2ENG.EXE", SHARE),
        ("file://files/updates/E3SP2ENG.EXE", SHARE),
        (r" \\files\updates\E3SP2ENG.EXE ", SHARE),
        (r'"\\files\updates\E3SP2ENG.EXE"', SHARE),
        (r"\\\\files\\updates\\E3SP2ENG.EXE", SHARE),
        ("\\\\files\\updates\\", "\\\\files\\updates\\"),
        ("D:/updates/E3SP2ENG.EXE", r"D:\updates\E3SP2ENG.EXE"),
        ("/srv/updates/E3SP2ENG.EXE", "/srv/updates/E3SP2ENG.EXE"),
    ],
)
def test_the_path_of_a_package(site: Path, written: str, path: str) -> None:
    assert package(site, f"exchange2003-sp2: {{package: {{path: '{written}'}}}}")["path"] == path


def test_a_package_and_its_hash_beside_the_inventory(site: Path, tmp_path: Path) -> None:
    inventory = tmp_path / "inventory"
    (inventory / "packages").mkdir(parents=True)
    (inventory / "packages/E3SP2ENG.EXE").touch()
    # PowerShell writes the output of a program in this encoding.
    (inventory / "SHA256SUMS").write_bytes(f"{HASH[::-1]} a.exe\r\n{HASH} E3SP2ENG.EXE\r\n".encode("utf-16"))
    text = "exchange2003-sp2: {package: {path: packages/E3SP2ENG.EXE, sha256: SHA256SUMS}}"
    found = package(site, text, Folders((str(inventory),)))
    assert found["path"] == str(inventory / "packages/E3SP2ENG.EXE")
    assert found["sha256"] == HASH
    with pytest.raises(CatalogueError, match=f"not in .*{tmp_path}"):
        load([str(site)], needed=["exchange2003-sp2"])
    assert load([str(site)])["exchange2003-sp2"]["package"]["path"] == "packages/E3SP2ENG.EXE", "for another night"


@pytest.mark.parametrize(
    ("entry", "key", "words"),
    [
        ("packge: {}", ".packge", "did you mean package?"),
        ("package: {sha25: x}", ".package.sha25", "did you mean sha256?"),
        ("path: x", ".path", "below package"),
        ("package: {}\n  Package: {}", ".Package", "twice"),
        ("package: {sha256: " + HASH[:40] + "}", ".package.sha256", "SHA-1"),
        ("package: {size: 108 MB}", ".package.size", "a number of bytes"),
        (r"package: {path: '\files\updates\a.exe'}", ".package.path", r"'\\files\updates\a.exe' in single quotes"),
        ("package: {path: a.exe}", ".package.path", "is not in"),
        ("package: {path: '{{ share }}/a.exe'}", ".package.path", "variables are not expanded"),
        ('package: {path: "\\\\files\\e3.exe"}', ".package.path", r"single quotes: '\\files\e3.exe'"),
    ],
)
def test_a_mistake_has_file_line_and_key(site: Path, entry: str, key: str, words: str) -> None:
    with pytest.raises(CatalogueError) as caught:
        package(site, f"# ours\nexchange2003-sp2:\n  {entry}\n")
    assert caught.value.key == f"exchange2003-sp2{key}"
    assert words in str(caught.value)
    assert str(caught.value).startswith(f"{site}, line {4 if 'twice' in words else 3}: ")


def test_a_misspelt_id_is_no_new_update(site: Path) -> None:
    site.write_text("exchange2003-sp3: {minutes: 45}", encoding="utf-8")
    with pytest.raises(CatalogueError, match="did you mean exchange2003-sp2"):
        load([str(site)])


def test_a_new_update_may_be_called_nearly_like_a_known_one(site: Path) -> None:
    site.write_text("exchange-2003-sp2: {title: Ours}", encoding="utf-8")
    with pytest.raises(CatalogueError, match=r"exchange-2003-sp2\.kind"):
        load([str(site)])
