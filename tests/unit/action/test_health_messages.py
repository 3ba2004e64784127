# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The advice after a failed health check."""

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.standalone_databases import (
    NOT_MOUNTED_ON,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.health.messages import remedies


def test_a_database_that_another_member_does_not_mount_is_switched_over() -> None:
    advice = remedies({"databases": {"DB1": f"{NOT_MOUNTED_ON}EX1"}}, "EX2", ["databases"])
    assert "the Application log on EX1" in advice
    assert "Move-ActiveMailboxDatabase DB1 -ActivateOnServer EX2" in advice
    assert "Mount-Database" not in advice
