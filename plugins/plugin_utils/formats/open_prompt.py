# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a task that waits for an operator tells the change record, in case the run is interrupted."""

from typing import NamedTuple


class OpenPrompt(NamedTuple):
    """A prompt at which the run waits."""

    host: str
    awaited: str
    """Such as "an operator at N1 to run Setup"."""
    is_before_outage: bool
    """True if the work stops Exchange, and had not done so when the host was last read."""
