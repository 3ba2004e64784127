# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The maintenance window that a run has resolved at its beginning, for actions and callbacks."""

import time
from collections.abc import Mapping
from typing import Any

from ..formats import run_clock
from ..run.progress import RUN
from ..run.run_state import RunState
from ..settings import dates, window


def window_of_run(variables: Mapping[str, Any]) -> window.Window:
    """Return the window in the variables of a task. It has no ends outside of a run."""
    run = RunState.of(variables.get(RUN))
    try:
        return window.resolve(run.start_after, run.stop_after, time.time())
    except dates.InvalidDate:
        # Ansible hides secrets in what a callback gets, even inside of times.
        return window.Window(None, None)


def set_clock(variables: Mapping[str, Any]) -> None:
    """Show times in the zone of the window. ``variables``: those of a task, or the facts that one has set."""
    if RUN in variables:
        run_clock.use(window_of_run(variables).zone)
