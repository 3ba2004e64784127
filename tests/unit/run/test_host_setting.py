# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The setting of a server for which another one runs a task."""

from typing import Any

import pytest
from jinja2 import Environment

from ansible_collections.mailops.exchange.plugins.filter.__internal.run import host_setting

PORT = "mailops_exchange_web_port"


@pytest.mark.parametrize(
    ("other", "current", "play", "port"),
    [
        pytest.param({PORT: 0}, {PORT: 1}, {}, 0, id="its own"),
        pytest.param({}, {}, {PORT: "8443"}, 8443, id="that of the play"),
        pytest.param({}, {PORT: 1}, {}, 443, id="not that of the current host"),
        pytest.param({}, {}, {}, 443, id="the default"),
    ],
)
def test_which_value_counts(other: Any, current: Any, play: Any, port: int) -> None:
    variables = {"inventory_hostname": "ex1", "hostvars": {"ex1": current, "ex2": other}, **current, **play}
    context = Environment(autoescape=True).from_string("").new_context(variables)
    assert host_setting(context, "ex2", "web_port") == port
