# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Texts that earlier releases have stored are still written in the same words, and read back."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.custom_tasks import row_names
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers import health_pages


@pytest.mark.parametrize(
    ("written", "stored", "is_item"),
    [
        (row_names.item_row_name(row_names.file_item("hooks/a.yml"), "PLACE"), "The file a.yml in PLACE", True),
        (row_names.item_row_name(row_names.role_item("mute"), "PLACE"), "The role mute in PLACE", True),
        (row_names.list_name("PLACE"), "The list of the files in PLACE", False),
    ],
)
def test_the_rows_of_custom_tasks(written, stored, is_item):
    assert written == stored
    assert row_names.is_item_of(stored, "PLACE") is is_item
    assert not row_names.is_item_of(stored, "OTHER")


def test_a_health_page_without_an_answer(monkeypatch):
    def time_out(*_arguments):
        raise TimeoutError("timed out")

    monkeypatch.setattr(health_pages, "connect", time_out)
    pages = health_pages.check_pages("ex1.invalid", 443)
    assert pages["owa"] == "no answer (timed out)"
    assert health_pages.are_silent(pages)
    assert not health_pages.are_silent({**pages, "ecp": "503 Service Unavailable"})
