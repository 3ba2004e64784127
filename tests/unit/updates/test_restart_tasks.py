# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The follow-up task for a server that was updated between two runs, and awaits its restart."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import no_exchange
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.follow_up import restart_tasks
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.waiting_restart import SERVICING_RESTART_REASON

CATALOGUE = load()
SP2 = "exchange2003-sp2"
SU = "exchangese-rtm-kb5128895"
LEGACY = {"product": "2003", "service_pack": 2, "build": 7638}
MODERN = {"product": "se", "service_pack": 0, "build": CATALOGUE[SU]["result"]["build"]}
AFTER_WSUS = {"restart_reasons": [SERVICING_RESTART_REASON]}
AFTER_SETUP = {"restart_reasons": ["files are to be renamed at the next start"]}


@pytest.mark.parametrize(
    ("key", "exchange", "more_facts", "planned", "is_named"),
    [
        pytest.param(SP2, LEGACY, {}, [], True, id="updated by hand"),
        pytest.param(SP2, {**LEGACY, "pending_restart": False}, {}, [], False, id="restarted since"),
        pytest.param(SP2, LEGACY, {}, ["ex1"], False, id="the plan finishes it"),
        pytest.param(SU, LEGACY, {}, ["ex2"], False, id="the update is for other servers"),
        pytest.param(SU, MODERN, {}, ["ex2"], True, id="ahead of its partner"),
        pytest.param(SU, MODERN, {}, [], False, id="between two updates of Exchange"),
        pytest.param(SU, MODERN, {"windows_restart": True}, ["ex2"], False, id="Windows updates say it"),
        pytest.param(SU, MODERN, AFTER_WSUS, ["ex2"], False, id="Windows updates that the run does not ask for"),
        pytest.param(SU, MODERN, AFTER_SETUP, ["ex2"], True, id="only files wait"),
    ],
)
def test_a_pending_restart_is_named_only_where_it_may_be_that_of_a_setup(
    key: str, exchange: Any, more_facts: Any, planned: list[str], is_named: bool
) -> None:
    exchange = {**no_exchange(), "pending_restart": True, **exchange}
    facts = {"exchange": exchange, "installations": {key: {"phase": "none"}}, **more_facts}
    assert bool(restart_tasks({"ex1": facts}, planned, CATALOGUE)) is is_named
