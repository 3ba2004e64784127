# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The README's playbook and its example's commands update the cluster of KB 328839, also after a failed Setup."""

import re
from pathlib import Path

from ansible_collections.mailops.exchange.tests.support.estates.without_defaults import unaided
from ansible_collections.mailops.exchange.tests.support.playbooks.example_site import (
    CLUSTER_EXAMPLE,
    EXAMPLES_PAGE,
    ExampleSite,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.guide_files import printed_commands
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT, serving, two_nodes

FAILED_SETUP = {"host": "n2", "on": "install", "do": "exit", "code": 1603, "times": 1}


def test_the_files_and_commands_work_as_printed(tmp_path: Path) -> None:
    environment = {"ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".cache/tree")}
    *preparation, update, verify = printed_commands(EXAMPLES_PAGE, CLUSTER_EXAMPLE)
    with serving(tmp_path, unaided(two_nodes(logon="typed", content_filter=False)), [FAILED_SETUP]) as lab:
        site = ExampleSite(ROOT / "examples" / CLUSTER_EXAMPLE, tmp_path / "site", lab, environment)
        for command in preparation:
            site.run(command)
        site.run(update, status=2)
        output = site.run(update)
        site.run(verify)

    assert re.findall(r"(n\d) is in service\.", output) == ["n2", "n1"], output
    assert re.search(r"^CHANGE RECORD .*: done", output, re.MULTILINE), output
    site.assert_updated("n2", "n2", "n1")
