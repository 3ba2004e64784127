# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Texts that earlier releases have stored are still written in the same words, and read back."""

from __future__ import annotations

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.custom_tasks import row_names
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers import health_pages
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording import repeated_parts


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
    pages = health_pages.check_pages("ex1.invalid", 443, ["owa"])
    assert pages == {"owa": "no answer (timed out)"}
    assert health_pages.are_silent(pages)
    assert not health_pages.are_silent({**pages, "ecp": "503 Service Unavailable"})


def test_the_parts_that_a_shorter_output_leaves_out():
    unreachable = repeated_parts.not_reachable("timed out")
    assert unreachable == "The host is not reachable: timed out"
    assert repeated_parts.only_cause(unreachable) == "timed out"
    several = repeated_parts.with_first_problem("2 failed.", "clock")
    assert several == "2 failed. The first: clock"
    assert repeated_parts.without_first_problem(several) == "2 failed."


def test_an_expected_value_continues_the_sentence_of_its_problem():
    assert repeated_parts.with_remedy("x is 1", repeated_parts.must_be("a list")) == "x is 1; it must be a list."
    assert repeated_parts.with_remedy("x is 1", "Remove it.") == "x is 1. Remove it."


def test_a_check_an_endpoint_and_a_line_are_removed_again():
    problem = repeated_parts.with_check("channel", "no answer")
    assert repeated_parts.without_check("channel", problem) == "no answer"
    assert repeated_parts.without_check("clock", problem) == "channel: no answer"
    refusal = repeated_parts.with_endpoint("ex1", "https://ex1:5986/wsman", "refused it")
    assert repeated_parts.without_endpoint(refusal) == "refused it"
    assert repeated_parts.file_of(repeated_parts.with_line("group_vars/vault.yml", 3)) == "group_vars/vault.yml"
    assert repeated_parts.file_of("<CLI option '-e'>") == ""
