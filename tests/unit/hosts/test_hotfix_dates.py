# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The date of an installed Windows update is read in every form that was reported, and no text raises an error."""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.hotfix_dates import (
    installed_on,
    newest_installation,
)


@pytest.mark.parametrize(
    ("text", "day"),
    [
        ("2/27/2020", "2020-02-27"),
        ("12/9/2026", "2026-12-09"),
        ("23/10/2013", "2013-10-23"),
        ("23-10-2013", "2013-10-23"),
        ("10-23-2013", "2013-10-23"),
        # Both readings are possible, so the earlier one counts.
        ("12-09-2026", "2026-09-12"),
        ("09.12.2026", "2026-09-12"),
        ("20131023", "2013-10-23"),
        (" 2013/10/23", "2013-10-23"),
        ("01d15614cbaee92c", "2016-01-23"),
        *((text, "None") for text in ("", "soon", "13/13/2026", "1/1/1601", "10cd4bf3009a2541", "ffffffffffffffff")),
    ],
)
def test_forms(text, day):
    assert str(installed_on(text)) == day


@given(st.dates(date(2000, 1, 1), date(2199, 1, 1)))
def test_no_form_makes_a_server_look_newer(day):
    assert installed_on(f"{day.month}/{day.day}/{day.year}") == installed_on(f"{day:%Y%m%d}") == day
    assert max(installed_on(f"{day:%d-%m-%Y}"), installed_on(f"{day:%m-%d-%Y}")) <= day


@given(st.text("0123456789abcdef/-. ", max_size=17))
def test_a_text_that_cannot_be_read_hides_no_other_date(text):
    assert newest_installation([text, "10/29/2018", "2/27/2020"]) >= "2020-02-27"
