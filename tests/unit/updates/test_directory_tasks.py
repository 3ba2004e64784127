# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The follow-up task for a server whose old version Active Directory still shows."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import no_exchange
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.follow_up import directory_tasks

SP2 = {"product": "2003", "service_pack": 2, "build": 7638}
CU15 = {"product": "2019", "build": "15.2.1748.55"}
CASES = {
    "old-service-pack": (SP2, {"service_pack": 1}, True),
    "same-service-pack": (SP2, {"service_pack": 2}, False),
    "unreadable": (SP2, {"service_pack": None}, False),
    "node": (SP2 | {"clustered": True}, {"service_pack": 1}, False),
    "5.5": (SP2 | {"product": "5.5"}, {"service_pack": 1}, False),
    "old-cu": (CU15, {"full_build": "15.2.1544.4"}, True),
    "security-update": (CU15, {"full_build": "15.2.1748.10"}, False),
    "edge": (CU15 | {"role": "edge"}, {"full_build": "15.2.1544.4"}, False),
}


@pytest.mark.parametrize("case", CASES)
def test_only_a_proven_older_version_is_named(case: str) -> None:
    exchange, entry, is_named = CASES[case]
    hosts: Any = {"ex1": {"exchange": {**no_exchange(), "computer_name": "ex1", **exchange}}}
    assert bool(directory_tasks(hosts, (), {"EX1": entry})) == is_named
    assert directory_tasks(hosts, ["ex1"], {"EX1": entry}) == []
