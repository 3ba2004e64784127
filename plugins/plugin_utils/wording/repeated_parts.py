# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parts that several messages share."""

from pathlib import Path


def not_reachable(cause: str) -> str:
    """Return the message for a host that is not reachable."""
    return f"The host is not reachable: {cause}" if cause else "The host is not reachable."


def with_line(path: str | Path, line: int | None) -> str:
    """Return a place in a file."""
    return f"{path}, line {line}" if line else str(path)
