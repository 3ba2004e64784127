# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An availability group behind the endpoints of a running lab, for a client that is not the collection's own."""

from contextlib import ExitStack

import pytest
from pypsrp.exceptions import WSManFaultError
from pypsrp.powershell import PowerShell

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.tests.unit.lab.pypsrp_client import client

MEMBERS = ("ex1", "ex2", "ex3")


def group(speed: float) -> Lab:
    databases = {f"DB{number}": {"copies": ["ex1", "ex2"]} for number in range(1, 5)}
    dags = {"DAG1": {"members": list(MEMBERS), "databases": databases}}
    return Lab(complete({"speed": speed, "hosts": {name: {"product": "se"} for name in MEMBERS}, "dags": dags}))


def states(shell: PowerShell) -> set[str]:
    return {each.adapted_properties["Status"] for each in shell.output}


# With a running clock, the second client has to ask before the move is over.
@pytest.mark.parametrize("speed", [0, 20])
def test_a_long_move_goes_on_while_others_are_answered(speed: float) -> None:
    with group(speed) as lab, ExitStack() as stack:
        moving, asking = client(lab, "ex2", stack), client(lab, "ex3", stack)
        move = moving("Move-ActiveMailboxDatabase", wait=False, Server="ex1", Confirm=False)
        if speed:
            assert {"Dismounting", "Mounting"} & states(asking("Get-MailboxDatabaseCopyStatus", Identity="*"))
        move.end_invoke()
        assert [each.adapted_properties["ActiveServerAtEnd"] for each in move.output] == ["ex2"] * 4
        assert states(asking("Get-MailboxDatabaseCopyStatus", Server="ex2")) == {"Mounted"}
        assert lab.trouble == []


def test_shells_end_with_their_server() -> None:
    with group(0) as lab, ExitStack() as stack:
        asking = client(lab, "ex2", stack)
        assert len(asking("Get-MailboxServer").output) == 3
        with lab.world.clock.lock:
            lab.world.hosts["ex2"].shutdown()
            lab.world.clock.sleep(1800)
        with pytest.raises(WSManFaultError, match="shell"):
            asking("Get-MailboxServer")
        assert lab.trouble == []
