# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The trace of Exchange's cmdlets shows texts of servers."""

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.cmdlets import exchange_shell


def test_control_codes_do_not_reach_the_terminal() -> None:
    said: list[str] = []
    options = {"cmdlets": "remote", "servers": ["ex1"], "transport": "kerberos", "timeout": 60}
    options |= dict.fromkeys(("user", "password", "scheme", "port", "ca_file", "validate_certs"))
    exchange_shell(options, read_only=True, trace=said.append)._runner.trace("a\x1b[2Jwarning")
    assert "warning" in said[0]
    assert "\x1b" not in said[0]
