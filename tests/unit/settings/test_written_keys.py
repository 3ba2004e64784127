# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The search for settings in a text that is never parsed."""

from __future__ import annotations

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import settings
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.written_keys import settings_in_text

KEY = "mailops_exchange_start_after"


@pytest.mark.parametrize(
    ("text", "values"),
    [
        ("KEY: 22:00", ["22:00"]),
        ("\tKEY :\xa0'22:00' # late", ["22:00"]),
        ('{"a": 1, "KEY": "22:00"}', ["22:00"]),
        ("- KEY: 22:00", ["22:00"]),
        ("KEY=22:00", ["22:00"]),
        ("KEY:\n\n  # late\n  22:00", ["?"]),
        ("KEY:\n- 22:00", ["?"]),
        ("KEY: >-\n  22:00", [">-"]),
        *((f"KEY: {parsed}", ["?"]) for parsed in ("{{ start }}", "[&a [*a]]", "'[[2026-01-01: x]]'", "a: 1")),
        *((f"KEY: {blank}\nnext: 1", []) for blank in ("", "''", '""', "~", "Null", "[]", "{}", "# 22:00")),
        ("# KEY: 22:00", []),
        ("a: 1 # , KEY: 22:00", []),
        ("a: see KEY: 22:00", []),
        ("a: '{{ KEY }}'", []),
        ("old_KEY: 22:00", []),
        ("KEY_old: 22:00", []),
    ],
)
def test_a_setting_counts_only_as_a_key_with_a_value(text, values):
    assert [found.value for found in settings_in_text(text.replace("KEY", KEY))] == values


@given(
    st.dictionaries(st.sampled_from(sorted(settings())), st.sampled_from([True, 7, "a b", ["a", "b"], {"a": 1}])),
    st.booleans(),
)
def test_each_setting_of_a_valid_file_is_found(variables, is_flow):
    text = yaml.safe_dump(variables, default_flow_style=is_flow, sort_keys=False)
    assert [found.name for found in settings_in_text(text)] == list(variables)
