# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Waits that last hours, because giving up would restore nothing. Each runs out at most once per server and run."""

from collections.abc import Iterator
from contextlib import contextmanager

from .errors import WaitTimeout
from .session import Session


@contextmanager
def longer_once(session: Session, what: str, *, usual: float, longer: float) -> Iterator[float]:
    """Yield the ``longer`` timeout, or the ``usual`` one if a wait for ``what`` has timed out in this run."""
    fact = f"{what} on {session.host} has timed out"
    try:
        yield usual if session.run_facts.knows(fact) else longer
    except WaitTimeout:
        session.run_facts.remember(fact)
        raise
