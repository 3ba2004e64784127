# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load the connection plugins of a lab's inventory in Ansible's main process, whose workers inherit them.

Otherwise the worker of each task imports their libraries again: a third of a rehearsal of Exchange 5.5 or 2000.
"""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

from ansible import context
from ansible.plugins.callback import CallbackBase
from ansible.plugins.loader import connection_loader

#: The inventory that a lab has written, and a file that is only next to such a one.
INVENTORY, MARK = "inventory.yml", "attendance.log"


class CallbackModule(CallbackBase):
    """Loads the plugins as soon as Ansible has loaded it, before any worker exists."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "lab_connections"

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.disabled = True
        for source in map(Path, context.CLIARGS.get("inventory") or ()):
            if source.name == INVENTORY and source.with_name(MARK).is_file():
                text = source.read_text(encoding="utf-8")
                for name in set(re.findall(r"ansible_connection: (mailops\.exchange\.\w+)", text)):
                    connection_loader.get(name, class_only=True)
