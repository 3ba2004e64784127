# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Base class of the actions that read the health of a server."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from ..exchange.catalogue.modern_exchange import CLIENT_ACCESS, MAILBOX
from ..exchange.maintenance.maintenance_base import identify_server
from ..exchange.servers.server_health import HealthCheck
from ..facts.host_status import has_modern_exchange
from ..hosts.addresses import without_brackets
from . import account_options
from .action import Session, display
from .cmdlets import order_shell_servers, shell_for
from .front_end_action import FrontEndAction


class HealthAction(FrontEndAction):
    """An action with the option ``web_port``, and those of the fragment ``shell``."""

    accounts = (account_options.SHELL,)

    @contextmanager
    def health_check(self, session: Session, options: Mapping[str, Any]) -> Iterator[HealthCheck]:
        """Yield the check of the task's host. Without cmdlets, it covers only the event logs."""
        name, role = identify_server(session, options.get("name"))
        if not (options["servers"] and role in (MAILBOX, CLIENT_ACCESS) and has_modern_exchange(session)):
            yield HealthCheck(session, None, name, front_end=session.is_legacy and self.is_front_end())
            return
        shell_options = {**options, "servers": order_shell_servers(options["servers"], name, self._address)}
        with shell_for(session, shell_options, display.vvv) as shell:
            yield HealthCheck(session, shell, name, without_brackets(self._address), options["web_port"])
