# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The warning of stores that are in use, and set not to mount at start-up."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import estate, judged

CASES = {
    "server": ("MBX1", {}, ["mbx1"]),
    "virtual-server": ("EVS1", {}, ["mail"]),
    "box-is-clear": ("MBX1", {"mount_at_startup": True}, []),
    "recovery-storage-group": ("MBX1", {"recovery": True}, []),
    "not-in-use": ("MBX1", {"file": "D:\\old.edb"}, []),
}


@pytest.mark.parametrize(("server", "store", "warned"), CASES.values(), ids=CASES)
def test_who_is_warned(server: str, store: dict[str, Any], warned: list[str]) -> None:
    given = estate()
    given["directory"]["servers"][server]["databases"][0] |= {"mount_at_startup": False, **store}
    rows = [row for row in judged(given)["gates"] if row["id"] == "services_enabled"]
    assert [(row["host"], row["result"]) for row in rows] == [(host, "warning") for host in warned]
