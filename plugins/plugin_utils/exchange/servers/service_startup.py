# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Services of Exchange that are starting, above all a store that upgrades its databases.

After an update the Information Store upgrades the databases before it accepts connections [V, KB 328839]. For large
databases that can take hours, during which the service is start_pending although setup has ended long before. That is
normal, so there is a separate timeout for it.
"""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from ...formats.host import Exchange, HostFacts, ServiceFacts
from ...hosts.errors import HostError, WaitTimeout
from ...hosts.long_waits import longer_once
from ...hosts.lost_contact import CONNECTION_ERRORS
from ...hosts.session import Session
from ...updates.procedures import procedure_of
from ...updates.service_table import STORE
from ...wording.names import ByName, is_among
from ..catalogue.known_services import exchange_services
from .exchange_info import read_exchange

DATABASE_TIMEOUT = 14400
"""Default seconds for a store to upgrade its databases."""
INTERVAL = 30.0
"""Seconds between two checks of something that takes minutes or hours."""
UPGRADED = 1185
"""Event: a database was upgraded to a version of the store."""
# The sources are [V] for 5.5 (Q244976: MSExchangeIS Private, MSExchangeIS Public), [R] for 2000, as is the number.
SOURCES = ("MSExchangeIS Mailbox Store", "MSExchangeIS Public Store", "MSExchangeIS Private", "MSExchangeIS Public")
_KEY_MANAGEMENT = "MSExchangeKMS"
"""It may wait for its password, so it is not waited for as long as a store."""
_CLOCK_TOLERANCE = 300.0
DATABASE_UPGRADE_REMEDY = (
    "This is normal while the service is starting and its databases show disk activity. Let it finish. "
    "To wait longer, raise mailops_exchange_database_timeout."
)
_HANGING_STORE_REMEDY = (
    "If it hangs without disk activity, look for the cause in the Application log, and restart the server yourself."
)


def starting_services(services: Mapping[str, ServiceFacts]) -> list[str]:
    """Return the services of Exchange that are starting, from the result of ``read_exchange``."""
    of_exchange = ByName(exchange_services())
    starting = [name for name, service in services.items() if service["state"] == "start_pending"]
    return sorted(name for name in starting if name in of_exchange and not is_among(name, [_KEY_MANAGEMENT]))


@contextmanager
def database_upgrade(session: Session, *, usual: float, longer: float) -> Iterator[float]:
    """Yield the seconds for a store that may upgrade its databases, and give a timeout its remedy.

    ``usual`` counts instead of ``longer`` after a wait for that store has timed out in this run.
    """
    try:
        with longer_once(session, "the start of the store", usual=usual, longer=longer) as seconds:
            # A plain number, because the remedy names the setting.
            yield float(seconds)
    except WaitTimeout as error:
        error.remedy = f"{DATABASE_UPGRADE_REMEDY} {_HANGING_STORE_REMEDY}"
        raise


def read_after_startup(session: Session, timeout: float, exchange: Exchange | None = None) -> Exchange:
    """Return the facts of Exchange once none of its services is starting any more, or at once if none is.

    ``exchange``: a result from just now. The caller has to check the services, because one that fails becomes stopped
    again. Raises WaitTimeout after ``timeout`` seconds, with the remedy.
    """
    exchange = exchange or read_exchange(session)
    all_starting = set(starting_services(exchange["services"]))
    if not all_starting:
        return exchange
    began_at = session.clock.now()

    def read_if_settled() -> Exchange | None:
        current = read_exchange(session)
        starting = starting_services(current["services"])
        all_starting.update(starting)
        return None if starting else current

    names = ", ".join(sorted(all_starting))
    explanation = "; the store may be upgrading its databases" if is_among(STORE, all_starting) else ""
    session.progress(f"{names}: starting{explanation}")
    with database_upgrade(session, usual=timeout, longer=timeout) as seconds:
        exchange = session.wait(
            read_if_settled,
            what=f"{names} to start",
            timeout=seconds,
            interval=max(INTERVAL, session.poll_interval),
            tolerate=CONNECTION_ERRORS,
        )
    if is_among(STORE, all_starting):
        report_upgraded_databases(session, began_at)
    return exchange


def may_upgrade_databases(exchange: Exchange) -> bool:
    """Return whether a store is starting that may be upgrading its databases. After a failed Setup it hangs instead."""
    if not procedure_of(exchange["product"]).upgrades_databases or exchange.get("failed_setup"):
        return False
    return is_among(STORE, starting_services(exchange["services"]))


def wait_for_earlier_upgrade(session: Session, planned: HostFacts | None, timeout: float) -> None:
    """Wait for a store that was upgrading its databases when the run made its plan from the facts ``planned``.

    Each installation of the run itself ends with ``read_after_startup``. A user's task does not wait, so that it can
    restart a server whose store hangs.
    """
    if session.caller.is_ours and not session.read_only and planned and may_upgrade_databases(planned["exchange"]):
        read_after_startup(session, timeout)


def report_upgraded_databases(session: Session, since: float) -> None:
    """Report how many databases the store has upgraded, if the event log contains that. It proves nothing."""
    try:
        events = session.events(
            "Application", source=list(SOURCES), ids=[UPGRADED], since=since - _CLOCK_TOLERANCE, limit=500
        )
    except HostError:
        return
    if events:
        session.progress(f"the store has upgraded {len(events)} databases (event {UPGRADED})")
