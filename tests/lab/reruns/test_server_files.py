# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table in docs/development/server-files.md has the files that whole runs write on the servers, and no others."""

from pathlib import Path

from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.estates.without_defaults import unaided
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import calm_bench
from ansible_collections.mailops.exchange.tests.support.playbooks.server_files import (
    listed_files,
    matching,
    unlisted,
    written_files,
)

TOPOLOGIES = ("5.5 server", "2003 cluster", "2003 front ends", "cumulative update", "availability group")
RUNS = [
    *((ESTATES[name], extra(name)) for name in TOPOLOGIES),
    ({**unaided(ESTATES["2003 server"]), "directory_connector": {"host": "s1", "by_hand": True}}, {}),
    (ESTATES["today's server"], {"mailops_exchange_cmdlets": "local"}),
]
NOT_WRITTEN = {
    # Only after a failure or a killed run.
    *(r"<job>\go.txt", r"<job>\prepared.txt", r"<job>\reported.txt"),
    *(r"<update>\in-use.txt", "<name>-failed.txt", "FAILED.txt"),
    # Only after an earlier release.
    *(r"roll\maintenance.json", r"roll\exchange-services.json", r"roll\databases.json", r"earlier-<name>\..."),
    # Only for updates of Windows.
    *(r"roll\superseded.json", r"roll\restart_marks.json", r"<update>\<name>.msu"),
    # Only with a setting or an agent that these estates lack.
    *(r"roll\approved.json", r"roll\hooks.json", r"roll\services.json", r"<update>\medium\..."),
    *(r"<update>\answers.txt", r"<update>\unpacked.txt", r"connector\<name>.map", r"optimizer\perfopt.inf"),
}


def test_whole_runs_write_the_files_of_the_table(tmp_path: Path) -> None:
    with written_files() as written:
        for number, (estate, settings) in enumerate(RUNS):
            folder = tmp_path / str(number)
            folder.mkdir()
            with calm_bench(folder, estate, extra=settings, imitated=True) as lab:
                assert lab.run().outcome == "done"

    assert unlisted(written) == set()
    assert {listed for listed in listed_files() if not matching(listed, written)} == NOT_WRITTEN
