# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Work that ansible-playbook does once, so that the workers that it forks for each task and host inherit the result."""

from __future__ import annotations

import inspect
from contextlib import suppress
from functools import cache

from ansible.plugins.loader import connection_loader, filter_loader

from ..exchange.catalogue import load as catalogue
from ..hosts.run_folder import RunFacts
from .ansible_config import temporary_folder
from .kerberos import load_kerberos_configuration

RPC_IS_USED = "a host has the connection rpc"
"""A fact of the run. Only a worker learns a host's connection, which may be a template."""


def warm_up() -> None:
    """Load what the workers use. This is called for each action, before its first task."""
    _load_common_parts()
    if RunFacts(temporary_folder()).knows(RPC_IS_USED):
        connection_loader.get("mailops.exchange.rpc", class_only=True)


@cache
def _load_common_parts() -> None:
    # The workers log on, and playbooks of users do not begin with `start_check`.
    with suppress(Exception):
        load_kerberos_configuration()
    connection_loader.get("mailops.exchange.winrm", class_only=True)
    filter_loader.get("mailops.exchange.setting")
    catalogue.load()
    # For a loop without items, ansible-core 2.21 reads the stack. The first reading resolves the paths of all modules.
    inspect.stack()
