# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible updates the cluster of KB 328839, so that `make test` also shows that roles and modules fit together."""

from pathlib import Path

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.predictions import final_as_planned
from ansible_collections.mailops.exchange.tests.support.playbooks.server_files import unlisted, written_files


def test_the_cluster_of_the_article_is_updated_as_planned(tmp_path: Path) -> None:
    with bench(complete({"speed": 0, **ESTATES["2003 cluster"]}), tmp_path, extra=extra("2003 cluster")) as lab:
        with written_files() as written:
            run = lab.run()
        assert run.status == 0, run.record["problems"]
        assert run.outcome == "done", run.record["problems"]
        lab.settle()
        final_as_planned(lab, run)
        report = lab.world.referee.report()
    assert report["violations"] == []
    assert report["installations"] == {"n1": 1, "n2": 1}
    assert r"roll\owners.json" in written
    assert unlisted(written) == set()
