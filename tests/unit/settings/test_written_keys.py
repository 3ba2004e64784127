# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The search for keys in a text of any format."""

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import settings
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.written_keys import (
    NOT_FOR_EVERY_RUN,
    UNKNOWN,
    written_keys,
)


@pytest.mark.parametrize(
    ("text", "values"),
    [
        ("KEY: at four", ["at four"]),
        ("\tKEY : 'at four' # late", ["at four"]),
        ('{"a": 1, "KEY": "at four"}', ["at four"]),
        ("- KEY: true", [True]),
        ("KEY\N{FULLWIDTH COLON}4", [4]),
        ("ex1 KEY\N{FULLWIDTH EQUALS SIGN}4", [4]),
        ("ex1 KEY=4 a=b", [4]),
        ("KEY:\n\n  # late\n  at four\nnext: 1", ["at four"]),
        ("KEY:\n- a\n- b\nnext: 1", [["a", "b"]]),
        ("KEY: >-\n  at\n  four", ["at four"]),
        ("KEY:\nnext: 1", [None]),
        *((f"KEY: {value}", [UNKNOWN]) for value in ("*alias", "[a", "ENC[AES256_GCM,data:a]", "!vault |\n  a")),
        ("# KEY: 4", []),
        ("; KEY=4", []),
        ("a: 1 # , KEY: 4", []),
        ("a: '{{ KEY }}'", []),
        ("a: '{{ KEY == 4 }}'", []),
        ("old_KEY: 4", []),
        ("KEY_old: 4", []),
        (f"KEY: 4  {NOT_FOR_EVERY_RUN}\nKEY: 5", [5]),
        (f"KEY: 4\n  {NOT_FOR_EVERY_RUN}\nKEY: 5", []),
    ],
)
def test_a_key_is_found_with_its_value(text, values):
    assert [key.value for key in written_keys(text, "KEY".__eq__)] == values


@given(st.dictionaries(st.sampled_from(sorted(settings())), st.sampled_from([True, 7, "a b", ["a", "b"], {"a": 1}])))
def test_each_setting_of_a_valid_file_is_found(variables):
    text = "".join(yaml.safe_dump({name: value}) for name, value in variables.items())
    as_block = written_keys(text, settings().get)
    assert {key.name: key.value for key in as_block} == variables
    as_flow = written_keys(yaml.safe_dump(variables, default_flow_style=True), settings().get)
    assert [key.name for key in as_flow] == sorted(variables)


@given(st.text(alphabet="KEY:= \n\t\r-#'\"[]{},&*!|>?%a1"))
def test_any_text_can_be_searched(text):
    for key in written_keys(f"KEY:{text}", "KEY".__eq__):
        assert "KEY" in f"KEY:{text}".splitlines()[key.line - 1]
