# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""reg.exe ends with 1 both for a key that does not exist, and if a policy forbids it."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Output
from ansible_collections.mailops.exchange.tests.support.sessions.scripted_session import Scripted

KEY = r"HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion\Component Based Servicing\RebootPending"


def test_a_refused_key_is_not_absent():
    session = Scripted(lambda line: Output(1, "", "ERROR: Registry editing has been disabled by your administrator."))
    with pytest.raises(Unreadable, match=r"reg\.exe refuses .* has been disabled") as raised:
        session.registry_values(KEY)
    assert "Prevent access to registry editing tools" in raised.value.remedy


def test_an_absent_key_costs_a_session_one_further_query():
    lines = []

    def answer(line):
        lines.append(line)
        return Output(1 if "RebootPending" in line else 0, "")

    session = Scripted(answer)
    assert session.registry_values(KEY) is None
    assert session.registry_values(KEY) is None
    assert len(lines) == 3
