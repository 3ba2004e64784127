# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A value in a printed command or setting reaches Ansible as the same text, and is not evaluated."""

import shlex

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from ansible.parsing.dataloader import DataLoader
from ansible.parsing.splitter import parse_kv
from ansible.template import Templar, trust_as_template
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.commands import (
    extra_variable,
    list_setting,
    quote_word,
)

PIECES = (
    "{{ 6 * 7 }}",
    "{% if 1 %}",
    "{#",
    "#jinja2:",
    "'",
    '"',
    "\\",
    "\\x7b",
    "\n",
    "\x1b",
    "\u2028",
    "x=1",
    *" $`!@,:]ä\U0001f4e7a",
)
TEXTS = st.lists(st.sampled_from(PIECES), min_size=1, max_size=5).map("".join)


def evaluate(argument: str) -> object:
    """Return the variables of an argument of -e, as ``load_extra_vars`` reads them and a task gets them."""
    loader = DataLoader()
    trusted = trust_as_template(argument)
    return Templar(loader=loader).template(loader.load(trusted) if argument[0] == "{" else parse_kv(trusted))


def test_quotes_alone_would_not_do() -> None:
    assert evaluate("name='{{ 6 * 7 }}'") == {"name": 42}


@settings(max_examples=150)
@given(TEXTS)
@example("{{ 6 * 7 }}")
def test_a_value_of_an_option_stays_text(text: str) -> None:
    (argument,) = shlex.split(quote_word(extra_variable("name", text)))
    assert evaluate(argument) == {"name": text}


@settings(max_examples=50)
@given(TEXTS.filter(lambda text: text != "!"))  # Ansible cannot load `!unsafe "!"`, and no real name is that.
@example("{{ 6 * 7 }}")
def test_a_name_in_a_setting_stays_text(text: str) -> None:
    assert evaluate(f"{{{list_setting('names', text)}}}") == {"names": [text]}


@pytest.mark.parametrize(
    ("value", "expected"), [("KB1,KB2", "name=KB1,KB2"), ("", "name="), ("Ada Rossi", "\"name='Ada Rossi'\"")]
)
def test_an_ordinary_value_is_written_as_a_person_would(value: str, expected: str) -> None:
    assert quote_word(extra_variable("name", value)) == expected
