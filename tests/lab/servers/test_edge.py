# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two Edge Transport servers and a Mailbox server are updated in parallel. Only real runs show which one waits."""

from pathlib import Path

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES, rehearse


def test_somebody_always_takes_the_mail_that_comes_in(tmp_path: Path) -> None:
    run = rehearse(tmp_path, ESTATES / "edge.yml")
    assert run.status == 0, run.output[-3000:]
    assert run.record["outcome"] == "done"
    assert run.referee["violations"] == []
    final = run.referee["final"]
    assert {name: final[name]["build"] for name in final} == {
        **dict.fromkeys(("ex1", "edge1"), "15.2.2562.56"),
        "edge2": "15.2.1748.55",
    }
