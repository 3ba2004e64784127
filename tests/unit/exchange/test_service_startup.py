# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who waits for a store that was starting when the plan was made."""

from typing import Any
from unittest.mock import Mock, patch

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers import service_startup

UPGRADING = {"product": "2000", "services": {"MSExchangeIS": {"state": "start_pending"}}}
SITUATIONS = {
    "Exchange 2000": ({}, {}, True),
    "Exchange 5.5": ({"product": "5.5"}, {}, True),
    "Exchange 2003 upgrades no databases": ({"product": "2003"}, {}, False),
    "the store runs": ({"services": {"MSExchangeIS": {"state": "running"}}}, {}, False),
    "it hangs after a failed Setup": ({"failed_setup": "exchange2000-sp3"}, {}, False),
    "a user's task": ({}, {"caller.is_ours": False}, False),
    "check mode": ({}, {"read_only": True}, False),
}


@pytest.mark.parametrize(("facts", "task", "waits"), SITUATIONS.values(), ids=SITUATIONS)
def test_only_a_run_waits_and_only_for_an_upgrade(facts: dict[str, Any], task: dict[str, Any], waits: bool) -> None:
    session = Mock(**{"caller.is_ours": True, "read_only": False, **task})

    with patch.object(service_startup, "read_after_startup") as wait:
        service_startup.wait_for_earlier_upgrade(session, {"exchange": UPGRADING | facts}, 600)

    assert wait.called is waits
