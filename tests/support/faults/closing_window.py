# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A maintenance window that ends in the middle of a run."""

from collections.abc import Mapping
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.tests.support.playbooks import templates

END = "mailops_exchange_stop_after"
OPEN = "2099-01-01 00:00"
CLOSED = "2000-01-01 00:00"
CU = {
    "update": ["exchangese-rtm", "exchange-2026-10-su"],
    "speed": 0,
    "directory": {"prepared_for": "exchange2019-cu14"},
    "hosts": {"ex1": {"product": "2019", "build": "15.2.1544.25"}},
}


def close_window(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let ``now()`` of Ansible's templates, and of their imitation, be later than ``OPEN``."""
    later = SimpleNamespace(now=lambda zone=None: datetime(2100, 1, 1, tzinfo=zone))
    monkeypatch.setattr("ansible._internal._templating._jinja_plugins.datetime", SimpleNamespace(datetime=later))
    monkeypatch.setattr(templates, "datetime", later)


def close_window_after(monkeypatch: pytest.MonkeyPatch, step: str) -> None:
    """Let the window end as soon as such a step is done."""
    step_done = Record.step_done

    def watch(self: Record, host: str, result: Mapping[str, Any], at: str, **more: Any) -> None:
        if (result.get("step") or {}).get("step") == step:
            close_window(monkeypatch)
        step_done(self, host, result, at, **more)

    monkeypatch.setattr(Record, "step_done", watch)
