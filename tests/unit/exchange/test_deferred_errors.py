# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Errors that do not stop the return of a server to service."""

from unittest.mock import Mock

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.deferred_errors import (
    DeferredErrors,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed, ConnectionLost


def test_a_response_that_comes_too_late_is_no_failure() -> None:
    """The task begins again, and finds out what was done. It once ended the night of an availability group."""
    deferred = DeferredErrors()
    assert deferred.attempt(Mock())
    assert not deferred.attempt(Mock(side_effect=CommandFailed("the service does not start")))
    with pytest.raises(ConnectionLost):
        deferred.attempt(Mock(side_effect=ConnectionLost("it did not finish the operation in time")))
    with pytest.raises(CommandFailed, match="ex1 serves, but: the service does not start"):
        deferred.raise_if_any("ex1 serves, but")
