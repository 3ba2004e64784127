# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Late or missing responses to the first request of a session, for a shell: the host still counts as reachable."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.protocols import soap
from ansible_collections.mailops.exchange.lab.protocols.connections import Reset
from ansible_collections.mailops.exchange.lab.protocols.winrm_operations import Operations
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreachable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession

from ..lab.wire_clients import make
from .lab_support import opened


@pytest.mark.parametrize("product", ["2003", "2019"])
@pytest.mark.parametrize("instead", [soap.timed_out(), Reset()])
@pytest.mark.parametrize("times", [1, 2])
def test_another_shell_is_opened_once(
    monkeypatch: pytest.MonkeyPatch, product: str, instead: Exception, times: int
) -> None:
    create, asked = Operations._create, []

    def answer(self: Operations, message: soap.Message, user: str) -> bytes:
        asked.append(message)
        found = create(self, message, user)
        if len(asked) <= times:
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
    assert len(asked) == 2
