# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A guard whose reading fails refuses, or says what it has not checked. It keeps no server out of service for that."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.lab.readings.guarded_acts import ACTS
from ansible_collections.mailops.exchange.tests.support.estates.faulty import fail_reading
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import ENTER, LEAVE, PAIR, estate, is_out

CASES = [(name, reading) for name, act in ACTS.items() for reading in act.readings]


@pytest.mark.release(ci=["a second member leaves-Get-ServerComponentState"])
@pytest.mark.parametrize(("name", "reading"), CASES)
def test_a_failed_reading_lets_no_act_pass_in_silence(tmp_path: Path, name: str, reading: str) -> None:
    act = ACTS[name]
    with estate(act.estate, tmp_path) as here:
        if name == "the last copy restarts":
            here.bench.may_break(8, 12, 13, 18, because="a user's restart only warns if the copies cannot be read")
        act.arrange(here)
        was_asked = fail_reading(here.bench, reading, act.unread_on)
        result = here.run(act.host, [act.task]).last
        assert was_asked()
        assert result["failed"] or "not checked" in str(result.get("warnings")), result["msg"]
        assert not result["failed"] or not result["changed"], result["msg"]


@pytest.mark.parametrize(
    "reading",
    [
        *("Get-ServerComponentState", "Get-MailboxServer", "Get-MailboxDatabaseCopyStatus"),
        *("Win32_Process", "Win32_Service", "MSCluster_Node"),
    ],
)
def test_a_failed_reading_keeps_no_server_out_of_service(tmp_path: Path, reading: str) -> None:
    with estate(PAIR, tmp_path) as here:
        here.run("ex2", [ENTER]).succeeded()
        was_asked = fail_reading(here.bench, reading)
        result = here.run("ex2", [LEAVE]).last
        assert was_asked(), result["msg"]
        assert not is_out(here.bench), result["msg"]
