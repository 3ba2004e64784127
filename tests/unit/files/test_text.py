# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files as saved by Notepad, PowerShell and old programs: they are read, or refused with the line."""

import codecs
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.files.text import decode, read_text
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused

TEXT = "# Pakete für Exchange\npath: 'D:\\Öffentlich\\a.exe'\n"
SAVED = {
    "utf-8": TEXT.encode(),
    "utf-8 with its mark": codecs.BOM_UTF8 + TEXT.encode(),
    "Unicode of Notepad": codecs.BOM_UTF16_LE + TEXT.encode("utf-16-le"),
    "Unicode big endian": codecs.BOM_UTF16_BE + TEXT.encode("utf-16-be"),
    "UTF-16 that lost its mark": TEXT.encode("utf-16-le"),
    "UTF-32": codecs.BOM_UTF32_LE + TEXT.encode("utf-32-le"),
    "lines of Windows": TEXT.replace("\n", "\r\n").encode(),
    "lines of an old Mac": TEXT.replace("\n", "\r").encode(),
}


@pytest.mark.parametrize("way", SAVED)
def test_the_same_text_however_it_was_saved(tmp_path: Path, way: str) -> None:
    file = tmp_path / "site.yml"
    file.write_bytes(SAVED[way])
    assert read_text(file) == TEXT


@given(text=st.text(st.characters(exclude_categories=("Cs", "Cc"))).map("a{}\n".format))
def test_a_mark_says_what_follows_it(text: str) -> None:
    for encoding in ("utf-8-sig", "utf-16", "utf-32"):
        assert decode(text.encode(encoding)) == text


@pytest.mark.parametrize("code_page", ["cp1252", "cp850", "cp1251"])
def test_an_old_code_page_is_refused_with_the_line_and_what_to_do(tmp_path: Path, code_page: str) -> None:
    file = tmp_path / "site.yml"
    file.write_bytes("a: 1\nb: Ж\n".encode(code_page) if code_page == "cp1251" else "a: 1\nb: ü\n".encode(code_page))
    with pytest.raises(Refused, match=f"{file}, line 2: .*unspecified legacy code page") as caught:
        read_text(file)
    assert "UTF-8" in caught.value.remedy
