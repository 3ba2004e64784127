# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The moments at which an updated server is checked. They are the same for every version of Exchange.

Damage may show late, and no run watches a server in between. So a run reads what is so at fixed moments, whatever it
has noticed.
"""

from dataclasses import dataclass

from ..formats.health import ASPECTS, DATABASES, LASTING_ASPECTS, SERVICES, WEB


@dataclass(frozen=True)
class Moment:
    """One row of ``MOMENTS``."""

    reads: tuple[str, ...]
    """The aspects that may be read. The record and the settings say which of them are."""
    waits: float
    """Seconds for the server to recover."""
    may_change: bool
    """Whether it may start services, and save a failure."""
    is_later: bool = False
    """True if it compares all of the baseline while the change lasts. Any other moment does that only for a server
    that awaits its first check, and afterwards reads what has failed."""
    settles: bool = False
    """True if it reads all that is unsettled, whether that stops the run or not, and so may end a failure."""
    precedes_steps: bool = False
    """True if the run has yet to bring online what an earlier one has left offline."""
    precedes_turn: bool = False
    """True if the turn of a node follows, which brings back a virtual server that a restart has stranded."""
    reports: bool = False
    """True if it also names what fails no run: harmless changes, and databases that are not set to stop it."""


MOMENTS = {
    # Right after the server's own update
    "update": Moment(ASPECTS, waits=900, may_change=True, settles=True),
    # Before the outage of another server
    "outage": Moment(LASTING_ASPECTS, waits=900, may_change=True, is_later=True, precedes_turn=True),
    # When it has got databases, which only its mail test can judge
    "switchover": Moment((), waits=0, may_change=False),
    # When the virtual servers of its cluster have moved
    "failback": Moment((DATABASES,), waits=900, may_change=True, reports=True),
    # At the end of a run
    "end": Moment(LASTING_ASPECTS, waits=900, may_change=True, is_later=True, reports=True),
    # At the start of a run, if a check has failed or is due
    "rerun_start": Moment(ASPECTS, waits=60, may_change=True, settles=True, precedes_steps=True),
    # At the start of a run, if the preflight checks have found it unhealthy
    "start": Moment(LASTING_ASPECTS, waits=900, may_change=True, is_later=True, precedes_steps=True),
    # Before it joins its load balancer's pool
    "pool": Moment((SERVICES, WEB), waits=900, may_change=True),
    # The same for a front-end whose pool is empty, so that no user waits for it
    "empty_pool": Moment((WEB,), waits=0, may_change=False),
    # When it is back in service, and its update waits for the next maintenance window
    "returned": Moment((WEB,), waits=300, may_change=False, reports=True),
    # In the preflight checks, and so in the playbook ready
    "ready": Moment(LASTING_ASPECTS, waits=0, may_change=False, is_later=True, precedes_steps=True),
    # In the playbook verify
    "verify": Moment(LASTING_ASPECTS, waits=0, may_change=False, is_later=True, precedes_steps=True),
}
