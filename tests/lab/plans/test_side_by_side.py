# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns of several servers run in parallel, and the waits of one take no time from another."""

from pathlib import Path

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import rehearse, two_nodes

# The virtual server is taken offline by many remote procedure calls while an installation runs on another server.
MINUTES = 23
OLD = {"os": "2000", "product": "2003"}
HOSTS = {"mbx0": {**OLD, "setup": {"minutes": MINUTES}}, "n1": {**OLD, "service_pack": 2}, "n2": OLD}
ESTATE = two_nodes(hosts=HOSTS, clusters={"mail": {"virtual_servers": {"EVS1": {"owner": "n2"}}}})


def test_an_installation_takes_no_time_from_another_server(tmp_path: Path) -> None:
    run = rehearse(tmp_path, ESTATE)
    assert run.status == 0, run.output
    assert run.referee["availability"]["mail/EVS1"]["seconds"] < MINUTES * 60
