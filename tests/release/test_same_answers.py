# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""This checkout answers as the last release does, or the row lists the difference with its reason."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.release.comparison import all_rows, ask, unlisted_differences
from ansible_collections.mailops.exchange.tests.release.history import commit_of, last_version
from ansible_collections.mailops.exchange.tests.release.last_release import LastRelease
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT

VERSION = last_version(ROOT)
ROWS = all_rows()
HABITS = [name for name in ROWS if not name.startswith(("example-", "random_estate-"))]
#: Each topology, and each kind of update.
EXAMPLES = [
    *("active_active", "antivirus", "connector", "front_ends_hardware", "one_node_updated", "sp_and_hotfixes"),
    *("exchange2000_active_passive", "exchange2000_load_balanced", "exchange2000_single"),
    *("exchange55_cluster", "exchange55_cluster_hotfix", "exchange55_single"),
    *("dag", "dag_cu", "edge", "exchange2013", "exchange_se_windows", "exchange_to_se", "management_tools"),
]


@pytest.fixture(scope="module")
def last_release(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LastRelease]:
    with closing(LastRelease(commit_of(ROOT, VERSION), tmp_path_factory.mktemp("released"))) as release:
        yield release


@pytest.mark.explore(release=[*HABITS, *(f"example-{name}" for name in EXAMPLES), "random_estate-0", "random_estate-1"])
@pytest.mark.parametrize("name", ROWS)
def test_row(tmp_path: Path, last_release: LastRelease, name: str) -> None:
    row = ROWS[name]
    new = ask(row, tmp_path / "new")
    old = last_release.kept_answers(name)
    # A kept answer may be older than a function that the row calls, so it is never the proof of a difference.
    if old is None or unlisted_differences(old, new, row.intended, VERSION):
        old = last_release.ask(name, tmp_path / "old")
    differences = unlisted_differences(old, new, row.intended, VERSION)
    if differences:
        pytest.fail("\n".join(differences), pytrace=False)
