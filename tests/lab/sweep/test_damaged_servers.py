# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An updated server is damaged after its own check, while all its services run."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.sweep.named_nights import play_night


@pytest.mark.parametrize("mishap", ["database", "pages", "delivery"])
def test_the_run_stops_and_is_finished_after_the_cure(tmp_path: Path, mishap: str) -> None:
    seen, findings = play_night(f"se-two/{mishap}/s1/s2.install_update+250", tmp_path)
    assert seen["runs"][0]["outcome"] == "stopped"
    assert seen["runs"][-1]["outcome"] == "done"
    assert findings == []


def test_the_members_of_a_dag_wait_only_once_for_a_lost_database(tmp_path: Path) -> None:
    seen, _findings = play_night("dag/database/ex3/ex1.remove_databases_note", tmp_path)
    assert [run["outcome"] for run in seen["runs"]] == ["stopped", "done"]
    assert 15 < seen["runs"][0]["closing_minutes"] < 20
