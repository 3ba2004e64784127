# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Late or missing responses and passing faults of a shell: the host still counts as reachable."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.protocols import soap
from ansible_collections.mailops.exchange.lab.protocols.connections import Reset
from ansible_collections.mailops.exchange.lab.protocols.winrm_operations import Operations
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import ConnectionLost, Unreachable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession

from ...support.sessions.winrm_lab import opened
from ...support.sessions.wire_clients import make


@pytest.mark.ci
@pytest.mark.parametrize("product", ["2003", "2019"])
@pytest.mark.parametrize(
    ("instead", "requests_per_shell"),
    # pypsrp itself asks twice more if the profile was unloaded.
    [(soap.timed_out(), 1), (Reset(), 1), (soap.profile_unloaded(), 3), (soap.invalid_xml(), 1)],
)
@pytest.mark.parametrize("times", [1, 2])
def test_another_shell_is_opened_once(
    monkeypatch: pytest.MonkeyPatch, product: str, instead: Exception, requests_per_shell: int, times: int
) -> None:
    create, asked = Operations._create, []

    def answer(self: Operations, message: soap.Message, user: str) -> bytes:
        asked.append(message)
        found = create(self, message, user)
        if len(asked) <= times * requests_per_shell:
            raise instead
        return found

    monkeypatch.setattr(Operations, "_create", answer)
    hosts: dict[str, Any] = {"n1": {"product": product}}
    with make(hosts=hosts, weather="calm") as lab, opened(lab, WindowsSession) as session:
        if times == 1:
            assert session.run("echo there", changes=False).stdout == "there\n"
        else:
            with pytest.raises(Unreachable):
                session.run("echo there", changes=False)
    assert len(asked) == requests_per_shell + (1 if times == 1 else requests_per_shell)


def refuse_once(monkeypatch, operation, fault):
    """Answer the next request of this kind with a fault. Return a list that gets all such requests."""
    run = Operations.run
    requests = []

    def answer(self, message, user):
        if message.action.endswith(operation):
            requests.append(message)
            if len(requests) == 1:
                raise fault
        return run(self, message, user)

    monkeypatch.setattr(Operations, "run", answer)
    return requests


def test_access_denied_is_not_repeated(monkeypatch):
    requests = refuse_once(monkeypatch, "/Create", soap.access_denied())
    with make(hosts={"n1": {}}, weather="calm") as lab, opened(lab) as session, pytest.raises(Unreachable):
        session.run("echo there", changes=False)
    assert len(requests) == 1


@pytest.mark.parametrize(("operation", "changes"), [("/Command", True), ("/Command", False), ("/Receive", False)])
def test_a_shell_without_its_profile_is_replaced(monkeypatch, operation, changes):
    with make(hosts={"n1": {}}, weather="calm") as lab, opened(lab) as session:
        session.run("echo first", changes=False)
        requests = refuse_once(monkeypatch, operation, soap.profile_unloaded())
        assert session.run("echo there", changes=changes).stdout == "there\n"
    assert requests[0].shell_id != requests[1].shell_id


def test_a_changing_command_that_has_started_is_not_sent_again(monkeypatch):
    with make(hosts={"n1": {}}, weather="calm") as lab, opened(lab) as session:
        session.run("echo first", changes=False)
        requests = refuse_once(monkeypatch, "/Receive", soap.profile_unloaded())
        with pytest.raises(ConnectionLost):
            session.run("echo there", changes=True)
        assert session.mutated
        assert session.shell is None
    assert len(requests) == 1
