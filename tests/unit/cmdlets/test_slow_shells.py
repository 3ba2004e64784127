# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers that are reachable, but respond too late, as with the first shell after a restart: the request is retried."""

import pytest

from ansible_collections.mailops.exchange.lab.protocols import soap
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreachable
from ansible_collections.mailops.exchange.tests.unit.cmdlets.lab_shell import DRAIN, shell

from ...support.estates.exchange_site import ADMIN, served


@pytest.mark.parametrize(("late", "servers"), [(1, ["ex1"]), (2, ["ex1", "ex2"])])
def test_a_shell_that_opens_late_is_requested_again(
    monkeypatch: pytest.MonkeyPatch, late: int, servers: list[str]
) -> None:
    with served() as site:
        left = [late]
        for name in servers:
            shells = site.endpoints[name].shells
            create = shells._create

            def open_late(message: soap.Message, user: str, create: object = create) -> bytes:
                answer: bytes = create(message, user)  # type: ignore[operator]
                left[0] -= 1
                if left[0] >= 0:
                    raise soap.timed_out()
                return answer

            monkeypatch.setitem(shells._actions, f"{soap.TRANSFER}/Create", open_late)
        with shell(site, *servers) as opened:
            assert opened.ask("Get-ExchangeServer")
        assert sum(site.endpoints[name].shells.open_shells(ADMIN) for name in servers) <= late - 1


def test_not_for_ever(monkeypatch: pytest.MonkeyPatch) -> None:
    with served() as site:
        tried = []

        def never(message: soap.Message, user: str) -> bytes:
            tried.append(message)
            raise soap.timed_out()

        monkeypatch.setitem(site.endpoints["ex1"].shells._actions, f"{soap.TRANSFER}/Create", never)
        with shell(site) as opened, pytest.raises(Unreachable, match="did not finish the operation in time"):
            opened.ask("Get-ExchangeServer")
        assert len(tried) == 2


def test_a_trial_whose_answer_comes_too_late_is_made_again(monkeypatch: pytest.MonkeyPatch) -> None:
    """A rehearsed cmdlet changes nothing, so it can be repeated."""
    with served() as site:
        shells = site.endpoints["ex1"].shells
        tried = []

        def answer_late(message: soap.Message, user: str) -> bytes:
            tried.append(shells._command(message, user))
            if len(tried) == 1:
                raise soap.timed_out()
            return tried[-1]

        monkeypatch.setitem(shells._actions, f"{soap.SHELL}/Command", answer_late)
        with shell(site) as opened:
            opened.what_if("Set-ServerComponentState", Identity="ex2", **DRAIN)
            assert not opened.mutated
        assert len(tried) == 2
