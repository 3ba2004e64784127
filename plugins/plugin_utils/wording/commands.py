# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parts of the commands and settings that a person copies. A text in them stays text, wherever it comes from.

Quotes for the shell are not enough: Ansible splits the argument of ``-e`` again, and evaluates it as a template.
"""

import re
import shlex

NOT_IN_COMMAND_LINE = re.compile(r'["%!\x00-\x1f\x7f]')
"""The characters that cmd.exe interprets even between quotes."""
_NEEDS_NO_QUOTES = re.compile(r"[\w.,:/@+-]*")
_SPECIAL_TO_ANSIBLE = re.compile(r"""[{}#'"\\]""")
"""Templates, their header ``#jinja2:``, and what ends or escapes a quoted value."""
_SPECIAL_TO_WINDOWS = re.compile(r'["%!$`\u201c-\u201e]|\\$')
_PLAIN_IN_YAML = re.compile(r"\w[\w.-]*")


def quote_word(word: str) -> str:
    """Return a word for the shell. If it contains single quotes, put it in double ones, as a person would."""
    return f'"{word}"' if "'" in word and not re.search(r'["$`\\!]', word) else shlex.quote(word)


def windows_name(name: str) -> str:
    """Return a name in quotes for cluster.exe. If cmd.exe or PowerShell would interpret it, return a placeholder."""
    return f'"{name}"' if name.isprintable() and not _SPECIAL_TO_WINDOWS.search(name) else '"ITS NAME"'


def extra_variable(name: str, value: str) -> str:
    """Return the argument of ``-e`` that sets a variable to exactly this text. It is not yet quoted for the shell."""
    if _NEEDS_NO_QUOTES.fullmatch(value):
        return f"{name}={value}"
    if value.isprintable() and not _SPECIAL_TO_ANSIBLE.search(value):
        return f"{name}='{value}'"
    return f"{{{name}: {_unsafe(value)}}}"


def list_setting(name: str, item: str) -> str:
    """Return the line of an inventory that sets a list with one name in it."""
    return f"{name}: [{item if _PLAIN_IN_YAML.fullmatch(item) else _unsafe(item)}]"


def _unsafe(text: str) -> str:
    """Return a text in YAML, with the tag that keeps Ansible from evaluating it."""
    escaped = text.replace("\\", "\\\\").replace('"', '\\"')
    one_line = "".join(letter if letter.isprintable() else f"\\U{ord(letter):08x}" for letter in escaped)
    return f'!unsafe "{one_line}"'
