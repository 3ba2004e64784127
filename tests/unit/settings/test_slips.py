# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restrictions that Ansible would ignore, and the ordinary commands that look like them."""

from datetime import datetime

import pytest

from ansible import context
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.settings.typed_options import connection_problems
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import slips, window

GROUPS = {"all": ["ex1", "ex2.contoso.example", "mail", "ex4", "DC1"], "DAG1": ["ex1", "ex4"], "Spare": ["ex4"]}
SELECTED = {"ex1": "10.0.0.1", "ex2.contoso.example": "ex2.contoso.example", "mail": "ex3.contoso.example"}


@pytest.mark.parametrize(
    ("pattern", "correction"),
    [
        ("!EX1", "!ex1"),
        ("!ex1.contoso.example", "!ex1"),
        ("!10.0.0.1", "!ex1"),
        ("!ex2", "!ex2.contoso.example"),
        ("!EX3.contoso.example", "!mail"),
        ("!EX*", "!ex1,!ex2.contoso.example"),
        ("!dag1", "!DAG1"),
    ],
)
def test_an_exclusion_in_another_spelling_gets_the_right_one(pattern, correction):
    (problem,) = slips.missed_exclusions(["all", pattern], GROUPS, SELECTED)
    assert problem["remedy"].endswith(f"write {correction}.")


@pytest.mark.parametrize("pattern", ["!ex4", "!EX4", "!spare", "!dc1", "!ex9", "!ex11", "!ex2.old.example", "!", "EX1"])
def test_an_exclusion_that_means_no_server_of_the_run_is_no_slip(pattern):
    assert not list(slips.missed_exclusions([pattern], GROUPS, SELECTED))


@pytest.mark.parametrize(
    ("given", "in_force", "is_slip"),
    [
        ("22:00", None, True),
        ("22:00", "Saturday 22:00", True),
        ("tonight", None, True),
        ("22:00", "22:00", False),
        (" ", "22:00", False),
        (None, None, False),
    ],
)
def test_a_time_without_its_prefix(given, in_force, is_slip):
    assert bool(list(slips.ignored_time("start_after", given, in_force))) == is_slip


@pytest.mark.parametrize(
    ("name", "remedy"),
    [
        ("heck", "For check mode, write --check."),
        ("onfirm", "Correct it, or remove it."),
        ("psrp", ""),
        ("ssh", ""),
        ("mailops.exchange.winrm", ""),
    ],
)
def test_the_option_c_names_a_connection(monkeypatch, name, remedy):
    monkeypatch.setattr(context, "CLIARGS", {"connection": name})
    assert "".join(problem["remedy"] for problem in connection_problems()) == remedy


@pytest.mark.parametrize(
    ("stop", "end"),
    [("04:00", "2027-01-06 04:00-05:00"), ("04:00 Asia/Tokyo", "2027-01-06 04:00+09:00"), ("+6h", "2027-01-05 18:00Z")],
)
def test_the_end_keeps_the_zone_of_a_removed_start(stop, end):
    now = datetime.fromisoformat("2027-01-05 12:00Z").timestamp()
    resolved = window.resolve("", stop, now, "Saturday 22:00 America/New_York")
    assert resolved.start is None
    assert resolved.closes == datetime.fromisoformat(end).timestamp()
