# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tasks of one run share what they have verified."""

import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.run_folder import RunFacts


def test_of_tasks_that_begin_together_only_one_verifies_a_fact(tmp_path: Path) -> None:
    def verify(facts: RunFacts) -> bool:
        with facts.exclusively("paused"):
            known = facts.knows("paused")
            time.sleep(0.02)
            facts.remember("paused")
        return not known

    with ThreadPoolExecutor(3) as tasks:
        assert sum(tasks.map(verify, [RunFacts(tmp_path) for unused in range(3)])) == 1
