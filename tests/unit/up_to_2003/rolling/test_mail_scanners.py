# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which scanners run while an operator is awaited, and where the plan says that mail flows unscanned."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.interfering import is_mail_scanner
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.mail_scanners import (
    able_to_keep_running,
    describe_unscanned_mail,
)

STOP = {"step": "stop_services"}
SPARE = {**STOP, "until_setup": ["SMSMSE"]}
MANUAL = {"step": "install_update", "by_hand": True}
COMMAND = {"step": "install_update"}


def test_only_mail_scanners_are_marked() -> None:
    scanners = ["SMSMSE", "ScanMail_RealTimeScan", "AntigenService", "AVExch32Service"]
    others = ["McShield", "AVUPDService", "SNMP", "BackupExecAgentAccelerator"]
    assert list(filter(is_mail_scanner, scanners + others)) == scanners


def test_a_scanner_stops_with_a_service_that_it_needs() -> None:
    scanners = ["SMSMSE", "ScanMail_Master", "ScanMail_Web"]
    interfering = {
        "running": {name: {} for name in (*scanners, "SNMP")},
        "mail_scanners": scanners,
        "needed_by": {"SNMP": ["ScanMail_Master"], "ScanMail_Master": ["ScanMail_Web"]},
    }
    assert able_to_keep_running(interfering) == ("SMSMSE",)


@pytest.mark.parametrize(
    ("product", "cluster", "steps", "is_said"),
    [
        pytest.param("2003", None, [SPARE, MANUAL, COMMAND], False, id="a command follows"),
        pytest.param("2003", None, [STOP, COMMAND], False, id="nobody is awaited"),
        pytest.param("2003", None, [STOP, COMMAND, MANUAL], True, id="a command comes first"),
        pytest.param("2003", None, [SPARE, MANUAL, MANUAL], True, id="a second prompt"),
        pytest.param("5.5", None, [MANUAL], True, id="an earlier run has stopped it"),
        pytest.param("2003", None, [STOP, MANUAL, {"step": "join_rotation"}], False, id="drained pool"),
        pytest.param("2003", "mail", [STOP, MANUAL], False, id="empty node"),
        pytest.param("5.5", "mail", [STOP, MANUAL], True, id="active node"),
        pytest.param("5.5", "mail", [STOP, MANUAL, {"step": "start_cluster_service"}], False, id="passive node"),
        pytest.param("2019", None, [STOP, MANUAL], False, id="maintenance mode"),
    ],
)
def test_the_plan_says_where_mail_flows_unscanned(
    product: str, cluster: str | None, steps: list[Any], is_said: bool
) -> None:
    turn = {"host": "s1", "cluster": cluster, "steps": steps, "after": []}
    facts = {
        "exchange": {"product": product, "build": "15.2.1748.10" if product == "2019" else 7226},
        "interfering": {"mail_scanners": ["SMSMSE"]},
    }
    notices = describe_unscanned_mail(turn, facts, [step for step in steps if step is MANUAL], custom_setup=False)
    assert ["s1: mail may flow unscanned" in notice and "SMSMSE" in notice for notice in notices] == (
        [True] if is_said else []
    )
