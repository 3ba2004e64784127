# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A name in mailops_exchange_keep_services that no server has."""

from copy import deepcopy

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import PAIR
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

KEPT = ["acmemon", "Acme*", "Acme Monitor", "perfmon.exe", "AcmeMno"]


@pytest.mark.parametrize("playbook", ["ready", "plan"])
def test_only_a_name_that_no_server_has_gets_a_warning(tmp_path, capsys, playbook):
    estate = deepcopy(PAIR)
    estate["hosts"]["ex1"] = {**estate["hosts"]["ex1"], "services": {"AcmeMon": {"display_name": "Acme Monitor"}}}
    with bench(complete({**estate, "speed": 0, "weather": "calm"}), tmp_path) as lab:
        run = lab.run(playbook, extra={"mailops_exchange_keep_services": KEPT})
    assert run.status == 0
    assert "keep_services has AcmeMno, but no server" in " ".join(capsys.readouterr().out.split())
