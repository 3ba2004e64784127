# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Show the collection's own lines to the operator, without breaking output that a program reads."""

from __future__ import annotations

from typing import Any

from ansible import constants


def show(display: Any, text: str, **options: Any) -> None:
    """Display a text. It goes to standard error if the stdout callback writes JSON, as ansible.posix.json does."""
    callback = str(vars(constants)["DEFAULT_STDOUT_CALLBACK"])
    if "json" in callback.rpartition(".")[2]:
        options["stderr"] = True
    display.display(text, **options)
