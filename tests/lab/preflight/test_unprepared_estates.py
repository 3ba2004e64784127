# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Typical estates of Exchange 2000 and 5.5 pass all gates without preparation, in every language."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.sessions.preflight_on_lab import example, judged, running

OLD = (
    "exchange2000_single",
    "exchange2000_front_ends",
    "exchange2000_active_passive",
    "exchange2000_active_active",
    "exchange2000_sbs",
    "exchange55_single",
    "exchange55_cluster",
    "exchange55_cluster_hotfix",
    "exchange55_sbs",
    "mixed",
)


# These estates have two front-ends, and their inventories name no pool.
WITHOUT_POOL = ("exchange2000_front_ends", "mixed")
LANGUAGES = ("en", "de", "it")
# Each estate is tested in one of the languages, and the mixed one in all of them.
UNTOUCHED = [(name, LANGUAGES[number % 3]) for number, name in enumerate(OLD)] + [("mixed", "de"), ("mixed", "it")]


@pytest.mark.explore(release=["exchange55_cluster-en", "mixed-de"])
@pytest.mark.parametrize(("name", "language"), UNTOUCHED)
def test_untouched_every_gate_is_open(tmp_path: Path, name: str, language: str) -> None:
    with running(tmp_path, example(name, language=language)) as lab:
        result = judged(lab, tmp_path)
        assert result["problems"] == []
        # The first Exchange 2003 SP2 of an organisation requires an additional right. This is reported, but closes no
        # gate.
        open_rows = [row for row in result["gates"] if row["id"] != "organisation_right"]
        # Exchange 5.5 shows only the backups of NTBackup, and most of these estates have no answers for its Optimizer.
        of_55 = [host.name for host in lab.world.hosts.values() if host.product == "5.5"]
        open_rows = [
            row for row in open_rows if row["host"] not in of_55 or row["id"] not in ("backup_running", "optimizer")
        ]
        findings = [row for row in open_rows if row["result"] not in ("passed", "information")]
        if name in WITHOUT_POOL:
            (warning,) = findings
            assert warning["result"] == "warning"
            assert "fe1, fe2 have no pool" in warning["observed"]
        else:
            assert findings == []
        assert not [entry for entry in lab.world.journal.entries if entry["changes"]]
