# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node is not judged by the events that its cluster has copied from another node."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.data.parity_table import Topology
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import Stage
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import task


@pytest.mark.parametrize("version", ["2003", "2000"])
def test_errors_count_unless_they_name_another_node(tmp_path: Path, version: str) -> None:
    with Stage(Topology(version, "cluster"), tmp_path) as stage:
        stage.build(imitated=False)
        for source, host in (("Other", "ex1"), ("Own", "ex2"), ("Virtual", "ex2")):
            stage.hosts[host].log_event("Application", source, 1, "error", "It has failed.")
        stage.hosts["ex2"].events[-1].computer = "EVS1"
        result = stage.site.run("ex2", [task("server_check")]).succeeded().last
    assert sorted(result["look"]["found"]["events"]) == ["Own 1", "Virtual 1"]
