# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files that are replaced at the next start: those that matter for an update, and their description."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.preflight import read_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.concurrent_work import HARMLESS_FILE_RENAMES
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.console.output import registry_data
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.pending_renames import (
    affects_folders,
    describe_renames,
    pairs,
)
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import judged, row
from ansible_collections.mailops.exchange.tests.support.sessions import preflight_on_lab
from ansible_collections.mailops.exchange.tests.unit.gates.modern_estate import estate, update

FOLDERS = (r"C:\Windows", r"D:\Exchange\V15\\", "")
CHROME = r"\??\C:\Program Files\Google\Chrome\Temp\scoped_dir1\old_chrome.exe"


@pytest.mark.parametrize(
    ("entry", "minded"),
    [
        ([CHROME, ""], False),
        ([r"\??\C:\Windows\Temp\x.tmp"], False),
        ([r"\??\C:\Temp\a", r"!\??\C:\Program Files\Acme\a.dll"], False),
        ([r"\??\C:\Temp\a", r"!\??\c:\windows\System32\a.dll"], True),
        ([r"\??\D:\Exchange\V15\Bin\a.dll", r"\??\D:\Old\a.dll"], True),
        ([r"\??\C:\Temp\a", r"*1\??\C:\WindowsOld\a.dll"], False),
    ],
)
def test_what_takes_the_place_of_files_of_windows_or_exchange_is_minded(entry: list[str], minded: bool) -> None:
    (found,) = pairs(entry)
    assert affects_folders(found, FOLDERS) is minded


def test_names_that_begin_with_0_are_whole_also_as_reg_exe_prints_them() -> None:
    """reg.exe joins texts with a backslash and a 0."""
    left, library = r"\??\C:\Windows\Temp\0b1c.tmp", [r"\??\C:\Temp\01", r"!\??\C:\Windows\System32\a.dll"]
    for values in ([left, "", *library], registry_data("REG_MULTI_SZ", "\\0".join([left, "", *library, "", ""]))):
        assert isinstance(values, list)
        assert pairs(values) == [(left[4:], ""), (r"C:\Temp\01", r"C:\Windows\System32\a.dll")]


def test_the_first_are_told_and_those_that_matter_before_the_others() -> None:
    library = [r"\??\C:\Temp\a", r"!\??\C:\Windows\a.dll"]
    assert describe_renames(pairs([CHROME, "", *library, CHROME, "", CHROME]), FOLDERS) == [
        r"C:\Temp\a becomes C:\Windows\a.dll",
        *[r"C:\Program Files\Google\Chrome\Temp\scoped_dir1\old_chrome.exe is deleted"] * 2,
        "1 more",
    ]


def test_a_browsers_old_file_keeps_back_cumulative_updates_alone(tmp_path: Path) -> None:
    written = preflight_on_lab.written("hosts: {ex1: {product: se, pending_restart: left_over}}")
    with preflight_on_lab.running(tmp_path, written) as lab, preflight_on_lab.session_to(lab, "ex1") as session:
        facts = read_facts(session)
    assert facts["pending_restart"] == [HARMLESS_FILE_RENAMES]
    older = {"product": "2019", "build": "15.2.1544.4", "cumulative_update": "CU14"}
    for changes, key, result in (
        ({}, "exchangese-rtm-kb5128895", "information"),
        (older, "exchange2019-cu15", "failed"),
    ):
        given = {**estate(), "updates": [update(key)]}
        given["hosts"]["ex1"]["exchange"] |= changes
        given["hosts"]["ex1"]["facts"] |= {name: facts[name] for name in ("pending_restart", "waiting_files")}
        found = row(judged(given), "pending_restart", "ex1")
        assert found["result"] == result, found
        assert r"Google\Chrome" in found["observed"], found
