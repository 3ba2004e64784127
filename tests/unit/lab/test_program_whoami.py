# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program ``whoami``, for domain accounts, local accounts and the system account."""

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.windows import identities
from ansible_collections.mailops.exchange.lab.windows.context import make_context
from ansible_collections.mailops.exchange.tests.support.sessions.console import Console


@pytest.fixture
def console() -> Console:
    return Console("ex1", settings=complete({"speed": 0, "hosts": {"ex1": {"product": "2019"}}}))


def test_an_account_with_its_identifier(console: Console) -> None:
    user = console.context.user
    sid = identities.account_sid(console.world, user)
    assert console.lines("whoami") == [user.lower()]
    assert console.lines("whoami /user /fo csv /nh") == [f'"{user.lower()}","{sid}"']
    assert console.code("whoami /fqdn") == 1


def test_the_system(console: Console) -> None:
    console.context = make_context(console.host, "SYSTEM", cwd="C:\\")
    assert console.lines("whoami /user /fo csv /nh") == ['"nt authority\\system","S-1-5-18"']
