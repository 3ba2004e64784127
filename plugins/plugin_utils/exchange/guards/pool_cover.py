# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the last working front-end in a pool whose members are updated one at a time, as with Exchange 2000."""

from collections.abc import Iterable, Mapping

from ...formats.host import Exchange, ServiceFacts
from ...formats.incoming import read_as
from ...formats.states import AUTOMATIC_BUT_STOPPED
from ...hosts.errors import Refused
from ...updates.service_table import WEB_SERVICE


def check_a_member_stays(host: str, readings: Iterable[Mapping[str, object]]) -> None:
    """Raise Refused if a front-end works, and all its partners are known not to.

    ``readings``: the results of ``exchange_info`` for it and its partners, each with its host as ``item``. A pool for
    SMTP or POP3 alone has no automatic web service.
    """
    web_services = {str(reading["item"]): _web_service(reading) for reading in readings}
    works = web_services.pop(host, {}).get("state") == "running"
    partner_states = {(service.get("start_type"), service.get("state")) for service in web_services.values()}
    if works and partner_states == {AUTOMATIC_BUT_STOPPED}:
        partners = ", ".join(web_services)
        raise Refused(
            f"{host} stays in service, because it is the last working member of its pool: {WEB_SERVICE} is stopped "
            f"on {partners}",
            remedy=f"Start it there (net start {WEB_SERVICE}). To accept the downtime instead, list {partners} in "
            "mailops_exchange_dead_members.",
            rule="one-away",
        )


def _web_service(reading: Mapping[str, object]) -> ServiceFacts:
    """Return the web service of a server. It is empty if the server was not read."""
    return read_as(Exchange, reading.get("exchange"), "cover.readings")["services"].get(WEB_SERVICE, {})
