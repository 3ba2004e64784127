# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which updates, if a server has them at its turn, were installed by a Setup that no run has asked for."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.uncalled_setup import lacking_since
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import no_exchange

SP2 = load()["exchange2003-sp2"]
BOOT = "20261122101500.500000+060"
OLD: Any = {**no_exchange(), "product": "2003", "service_pack": 1, "build": 7226, "boot_time": BOOT, "uptime": 600}
NEW: Any = {**OLD, "service_pack": 2, "build": 7638}


@pytest.mark.parametrize(
    ("planned", "installation", "after_earlier_step", "is_uncalled"),
    [
        pytest.param(OLD, {"phase": "none"}, None, True, id="the plan lacked it"),
        pytest.param(OLD, {"phase": "none"}, OLD, True, id="after another update"),
        pytest.param({**NEW, "failed_setup": "mark"}, {"phase": "none"}, None, True, id="repaired after the plan"),
        pytest.param(OLD, {"phase": "none"}, NEW, False, id="an earlier step has brought it along"),
        pytest.param(NEW, {"phase": "none"}, None, False, id="the plan had it"),
        pytest.param(OLD, {"phase": "running"}, None, False, id="a job was running"),
        pytest.param(OLD, {"phase": "none", "attempt": "waiting"}, None, False, id="an operator was called"),
    ],
)
def test_only_an_update_that_the_run_knows_nothing_of_is_uncalled(
    planned: Any, installation: Any, after_earlier_step: Any, is_uncalled: bool
) -> None:
    facts: Any = {"exchange": planned, "installations": {SP2["id"]: installation}}
    assert lacking_since(SP2, facts, after_earlier_step) == (f"{BOOT} uptime 600" if is_uncalled else None)
