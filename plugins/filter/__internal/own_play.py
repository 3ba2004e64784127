# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters: for a user's play with the role of a topology."""

from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.ansible_config import (
    temporary_folder,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.own_play import smallest_batches
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.run_state import RunState


def is_first_to_end(run: object, host: str) -> bool:
    """Return true for the first host of a run that asks, and false for all others.

    No fact can decide that: with strategy free, a task does not see what the other hosts set at the same moment.
    """
    link = temporary_folder() / f"end-{RunState.of(run).began}"
    with suppress(FileExistsError):
        link.symlink_to(host)
    return link.readlink() == Path(host)


FILTERS: dict[str, Callable[..., object]] = {"is_first_to_end": is_first_to_end, "smallest_batches": smallest_batches}
