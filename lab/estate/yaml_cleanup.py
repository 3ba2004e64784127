# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read YAML files as people write them: encodings, blanks, and mistakes that YAML itself would accept."""

from __future__ import annotations

import unicodedata
from contextlib import suppress

import yaml

from . import file_limits

#: First bytes of a file -> its encoding. Notepad calls UTF-16 "Unicode", and Windows PowerShell writes it with `>`.
SIGNATURES = {
    b"\xff\xfe\x00\x00": "utf-32",
    b"\x00\x00\xfe\xff": "utf-32",
    b"\xff\xfe": "utf-16",
    b"\xfe\xff": "utf-16",
    b"\xef\xbb\xbf": "utf-8-sig",
}
SPACES = dict.fromkeys(map(ord, "\u00a0\u2007\u202f\u3000"), " ")
QUOTES = "\u201c\u201d\u201e\u201f\u2018\u2019\u201a\u201b\u00ab\u00bb\u2039\u203a"
SINGLE = "write it in single quotes, where a backslash is a backslash"


class YamlMistake(Exception):
    """A mistake that the author of the file has to correct. `line` counts from 1."""

    def __init__(self, line: int, text: str) -> None:
        super().__init__(text)
        self.line = line


def encoding_of(content: bytes) -> str:
    """Return the encoding that the first bytes of a file show, or else UTF-8."""
    encoding = next((name for start, name in SIGNATURES.items() if content.startswith(start)), "utf-8")
    if encoding == "utf-8" and b"\x00" in content[:2]:
        return "utf-16-le" if content[1:2] == b"\x00" else "utf-16-be"
    return encoding


def text_of(content: bytes) -> str:
    """Return the text of a file with ordinary blanks. Raises YamlMistake if the file does not show its encoding."""
    encoding = encoding_of(content)
    if encoding == "utf-8":
        content = b"\n".join(_readable(number, line) for number, line in enumerate(content.split(b"\n"), 1))
    text = content.decode(encoding, "replace")
    # macOS may write an umlaut as two characters, but a name must be the same everywhere.
    text = unicodedata.normalize("NFC", text).translate(SPACES)
    return _without_tabs("\n".join(text.rstrip("\x1a").splitlines()) + "\n")


def _readable(number: int, line: bytes) -> bytes:
    """Return a line if it is UTF-8. A comment in an old code page is dropped, any other line raises YamlMistake."""
    try:
        line.decode("utf-8")
    except UnicodeDecodeError as error:
        if not line.lstrip().startswith(b"#"):
            raise YamlMistake(number, "uses a legacy code page, not UTF-8; expected a file saved as UTF-8") from error
        return b"#"
    return line


def _without_tabs(text: str) -> str:
    """Return the text with its tabs expanded. Raises YamlMistake if the structure depends on the width of a tab."""
    if "\t" not in text:
        return text
    readings: dict[str, str] = {}
    for width in (2, 4, 8):
        expanded = text.expandtabs(width)
        with suppress(yaml.YAMLError):
            file_limits.measure(expanded, yaml.BaseLoader, file_limits.ESTATE)
            readings.setdefault(repr(yaml.load(expanded, Loader=yaml.BaseLoader)), expanded)
    if len(readings) > 1:
        number = next(number for number, line in enumerate(text.split("\n"), 1) if "\t" in line)
        raise YamlMistake(number, "contains a tab, whose width is ambiguous; expected spaces")
    return next(iter(readings.values()), text.expandtabs(2))


def find_mistake(node: yaml.ScalarNode) -> str | None:
    """Return a mistake in how a text is written that YAML accepts, or None if there is none."""
    value = str(node.value)
    if node.style == '"' and any(unicodedata.category(character) == "Cc" for character in value):
        return f"contains a control character, caused by a backslash in double quotes; {SINGLE}"
    if node.style is None and len(value) > 1 and value[0] in QUOTES and value[-1] in QUOTES + '"':
        return f"is in typographic quotation marks, which YAML treats as part of the value; expected '{value[1:-1]}'"
    return None


def explain(error: yaml.MarkedYAMLError, text: str) -> tuple[int, str]:
    """Return the line of a parser error, and what to do about it."""
    quoted = "quoted scalar" in (error.context or "")
    mark = (error.context_mark if quoted else error.problem_mark) or error.context_mark
    number = mark.line if mark else 0
    line = text.split("\n")[number]
    if line.lstrip().startswith("```"):
        return number + 1, "is Markdown, not YAML; expected no such line"
    if quoted and "\\" in line:
        return number + 1, f"contains a backslash in double quotes; {SINGLE}"
    if any(character in QUOTES for character in line):
        return number + 1, "contains typographic quotation marks; expected ' or \""
    return number + 1, f"is not valid YAML: {error.problem or error}"
