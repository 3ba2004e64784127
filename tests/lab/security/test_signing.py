# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""SMB 1 is signed by default. A server that cannot sign is refused before any change, with a way past that works."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.protocols.smb_connection import Connection
from ansible_collections.mailops.exchange.lab.protocols.smb_packet import Message
from ansible_collections.mailops.exchange.tests.support.estates.topologies import (
    ESTATES,
    NT4,
    QUICK,
    WINDOWS_2000,
    extra,
)
from ansible_collections.mailops.exchange.tests.support.faults.moments import during_setup, fault_at
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, calm_bench
from ansible_collections.mailops.exchange.tests.support.playbooks.obedient_operator import Operator
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import Site

SP2 = "exchange2003-sp2"
NEGOTIATE_AND_LOGON = (0x72, 0x73)
CANNOT_SIGN: dict[str, tuple[str, dict[str, Any]]] = {
    "NT 4.0": ("exchange55-sp4", NT4),
    "2000": ("exchange2000-sp3", WINDOWS_2000),
    "2000 hangs up": ("exchange2000-sp3", {**WINDOWS_2000, "smb_signing": "hangs_up"}),
    "2003 SP1 with WinRM": (SP2, {"os_service_pack": 1}),
}
CAN_SIGN: dict[str, tuple[str, dict[str, Any]]] = {
    "2003 SP2 with WinRM": (SP2, {}),
    "2003 SP2 by RPC": (SP2, {"channel": "rpc"}),
    "NT 4.0 with signing enabled": ("exchange55-sp4", {**NT4, "smb_signing": "enabled"}),
}


def forget_the_choice(lab: Bench) -> None:
    """Remove the line that the lab writes for a server that cannot sign."""
    for variables in lab._inventory["all"]["children"]["exchange_servers"]["hosts"].values():
        del variables["mailops_exchange_signing"]


@pytest.mark.explore(ci=["2003 SP2 with WinRM"], release=["2003 SP2 by RPC", "NT 4.0 with signing enabled"])
@pytest.mark.parametrize(("update", "host"), CAN_SIGN.values(), ids=CAN_SIGN)
def test_every_message_is_signed_without_a_setting(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, update: str, host: dict[str, Any]
) -> None:
    are_signed = set()
    handle = Connection._handle

    def watch(connection: Connection, message: Message) -> Any:
        if message.command not in NEGOTIATE_AND_LOGON:
            are_signed.add(any(message.signature))
        return handle(connection, message)

    monkeypatch.setattr(Connection, "_handle", watch)
    with calm_bench(tmp_path, {"update": update, "hosts": {"s1": host}}, imitated=True, extra=QUICK) as lab:
        assert "mailops_exchange_signing" not in str(lab._inventory)
        assert lab.run().outcome == "done"
    assert are_signed == {True}


@pytest.mark.parametrize(("update", "host"), CANNOT_SIGN.values(), ids=CANNOT_SIGN)
def test_a_server_that_cannot_sign_is_refused_unchanged(tmp_path: Path, update: str, host: dict[str, Any]) -> None:
    with calm_bench(tmp_path, {"update": update, "hosts": {"s1": host}}, imitated=True, extra=QUICK) as lab:
        forget_the_choice(lab)
        screen = Operator(lab).type("apply")
        assert screen.run.outcome == "refused"
        assert not any(call["changes"] for call in screen.run.calls)
        assert "EnableSecuritySignature" in screen.last_lines
        assert "when_possible" in screen.last_lines
        assert "when_possible" not in screen.command

        lab._inventory["all"]["children"]["exchange_servers"]["vars"]["mailops_exchange_signing"] = "when_possible"
        assert lab.run("plan").outcome == "planned"


@pytest.mark.parametrize(("kind", "check"), [("2000", "logon"), ("2003 SP1 with WinRM", "signing")])
def test_the_doctor_reports_it_once(tmp_path: Path, kind: str, check: str) -> None:
    update, host = CANNOT_SIGN[kind]
    task = {"mailops.exchange.connection_doctor": {}}
    with calm_bench(tmp_path, {"update": update, "hosts": {"s1": host}}, wire=True) as lab:
        forget_the_choice(lab)
        (failed,) = [row for row in Site(lab, tmp_path).run("s1", [task]).last["checks"] if row["result"] == "failed"]
    assert failed["id"] == check
    assert "when_possible" in failed["remedy"]


@pytest.mark.parametrize("topology", ["2000 server", "2000 cluster"])
def test_the_refusal_of_an_interrupted_update_has_the_rerun_that_finishes_it(tmp_path: Path, topology: str) -> None:
    with calm_bench(tmp_path, ESTATES[topology]) as lab:
        operator = Operator(lab, extra(topology))
        with fault_at(lab, during_setup(lab), "kill"):
            assert operator.type("apply").run.killed
        forget_the_choice(lab)

        refusal = operator.type("apply")
        assert refusal.run.outcome == "refused"
        assert "-e mailops_exchange_signing=when_possible" in refusal.command
        assert operator.type(refusal.command).run.outcome == "done"
