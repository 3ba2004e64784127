# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""YAML as people write it: unambiguous text is accepted, the rest is refused with its line and a remedy."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.files.text import decode
from ansible_collections.mailops.exchange.plugins.plugin_utils.files.yaml_text import YamlMistake, parse

CLEAN = {"sp2": {"minutes": 45, "package": {"path": "D:\\a b\\x.exe"}}}


@pytest.mark.parametrize(
    "text",
    [
        "sp2:\n  minutes: 45\n  package:\n    path: 'D:\\a b\\x.exe'\n",
        "sp2:\n\tminutes: 45\n\tpackage:\n\t\tpath: 'D:\\a b\\x.exe'\n",
        "sp2:\n  # a comment\n\tminutes: 45\n\tpackage:\n\t\tpath: 'D:\\a b\\x.exe'\n",
        "sp2:\n\t# a comment\n  minutes: 45\n\t\n  package: {path: 'D:\\a b\\x.exe'}\n",
        "sp2:\n  minutes:\t45\t# by hand\n  package:\t{path: 'D:\\a b\\x.exe'}\n",
        "sp2:\n\u00a0\u00a0minutes:\u00a045\n  package:\n  \u00a0 path: 'D:\\a b\\x.exe'\n",
        'sp2: {minutes: 45, package: {path: "D:\\\\a b\\\\x.exe"}}',
        '{"sp2": {"minutes": 45, "package": {"path": "D:\\\\a\\u0020b\\\\x.exe"}}}',
    ],
)
def test_unambiguous_yaml_variants_parse_to_the_same_data(text: str) -> None:
    assert parse(text).data == CLEAN


def test_a_list_of_mappings_that_is_indented_with_tabs() -> None:
    assert parse("a:\n\t- b: 1\n\t\tc: 'x\ty'\n").data == {"a": [{"b": 1, "c": "x\ty"}]}


def mistake(text: str) -> YamlMistake:
    with pytest.raises(YamlMistake) as caught:
        parse(text)
    return caught.value


@pytest.mark.parametrize(
    "written",
    [
        r"\\files.contoso.example\updates\E3SP2ENG.EXE",  # an escape sequence that does not exist
        r"\\files\e3sp2eng.exe",  # form feed and escape, which the parser accepts
        r"C:\new\fix.exe",
        r"C:\updates\new.exe",
        r"D:\x64\setup.exe",
        r"D:\_packages\a.exe",
        "C:\\updates\\",  # the last backslash escapes the quotation mark
        r"{folder}\new\setup.exe /q",
    ],
)
def test_a_windows_path_in_double_quotes(written: str) -> None:
    error = mistake(f'sp2:\n  path: "{written}"\n  minutes: 45\n')
    assert error.line == 2
    assert f"write the path in single quotes: '{written}'" in error.text


@pytest.mark.parametrize("written", [r'"\"{package}\" /quiet"', r'"\\bfailed\\b"', r'"first\nsecond"', '"50 %"'])
def test_other_escapes_are_what_they_are(written: str) -> None:
    assert "\\x" not in str(parse(f"a: {written}").data["a"])


@pytest.mark.parametrize("marks", ["\u201c{}\u201d", "\u201e{}\u201c", "\u2018{}\u2019", "\u00ab{}\u00bb", '\u201c{}"'])
def test_typographic_quotation_marks(marks: str) -> None:
    error = mistake("sp2:\n  path: " + marks.format(r"D:\a.exe"))
    assert error.line == 2
    assert "typographic" in error.text
    assert r"'D:\a.exe'" in error.text


def test_typographic_quotation_marks_inside_a_text_are_text() -> None:
    assert parse("a: Das \u201ealte\u201c Paket").data == {"a": "Das \u201ealte\u201c Paket"}


@pytest.mark.ci
@pytest.mark.parametrize(
    ("text", "line", "words"),
    [
        ("a:\n  b:\n\tc: 2\n", 3, "indented with a tab"),
        ("a: 1\nb: 2\na: 3\n", 3, "twice, first in line 1"),
        ("a: 'x\nb: 1\n", 1, "not closed"),
        ("```yaml\na: 1\n```\n", 1, "character '`'"),
        ("a:\n\tb:\n\t  c: 2\n", 2, "indented with a tab"),
        ("a:\n  b: x\n  \t\tc: 2\n", 3, "indented with a tab"),
        ("a: 1\n\x1a", 2, "special characters are not allowed"),
        ("a: b: c\n", 1, "single quotes"),
        ("a: D:\\new #2\\x.exe\n", 1, r"'D:\new #2\x.exe'"),
        ("a: &a [*a]\n", 1, "contains itself"),
        ("a: 1\n---\nb: 1\n", 2, "another document"),
        ("a: \0\n", 1, "not valid"),
        ("a: 1\nb: 2026-13-45\n", 2, "month"),
        ("[" * 5000, 1, "too deeply"),
    ],
)
def test_a_mistake_has_its_line_and_the_remedy(text: str, line: int | None, words: str) -> None:
    error = mistake(text)
    assert error.line == line
    assert words in error.text


def test_an_old_code_page_does_no_harm_in_a_comment() -> None:
    assert parse(decode("# Jürgen\na: 1\n".encode("cp1252"))).data == {"a": 1}
    error = mistake(decode("# Jürgen\na: für\n".encode("cp1252")))
    assert error.line == 2
    assert "unspecified legacy code page" in error.text


def test_a_hash_without_letters_is_no_number() -> None:
    assert parse("a: " + "0123456701234567" * 4).data == {"a": "0123456701234567" * 4}


def test_the_line_of_a_part() -> None:
    content = parse("a:\n  b:\n    - 1\n    - c: 2\n")
    assert [content.line(place) for place in ("a", "a.b[1].c", "a.b[0].x", "A.B", "x")] == [1, 4, 3, 2, 1]
