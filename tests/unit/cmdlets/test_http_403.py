# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""HTTP 403 from the PowerShell virtual directory has a remedy of its own."""

import pytest
from pypsrp.exceptions import WinRMTransportError

from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.cmdlet_errors import from_connection_error
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.transport import Endpoint


@pytest.mark.parametrize("scheme", ["http", "https"])
def test_require_ssl_is_named_only_over_http(scheme: str) -> None:
    endpoint = Endpoint("ex1.contoso.example", 80, scheme=scheme)
    error = from_connection_error(WinRMTransportError("http", 403, ""), endpoint, "ex1", may_have_run=False)
    assert "HTTP 403" in error.message
    assert ("Require SSL" in error.remedy) == (scheme == "http")
