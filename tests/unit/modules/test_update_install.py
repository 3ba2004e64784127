# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module update_install, from its options to the installer that runs on a server of the lab."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import (
    update_install,
)
from ansible_collections.mailops.exchange.tests.unit.action.runner import run
from ansible_collections.mailops.exchange.tests.unit.modules.servers import changes
from ansible_collections.mailops.exchange.tests.unit.up_to_2003.exchange.support55 import (
    FULL,
    SP4,
    lab_of,
    opened,
)

pytestmark = pytest.mark.ci


@pytest.fixture
def lab(tmp_path: Path) -> Iterator[Lab]:
    with lab_of(tmp_path, FULL) as running:
        yield running


@pytest.mark.parametrize(
    ("peer", "said"),
    [({"installing": []}, "peers[0] lacks the key node"), ({"node": "N2", "cluster": "up"}, "peers[0].cluster is a")],
)
def test_a_report_of_another_node_in_a_wrong_form_starts_nothing(lab: Lab, peer: dict[str, Any], said: str) -> None:
    result = run(update_install.ActionModule, {"update": SP4, "peers": [peer]}, opened(lab))
    assert result["failed"] and said in result["msg"]
    assert not result["changed"] and changes(lab.world) == []
