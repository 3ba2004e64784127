# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server whose Exchange is switched off, and the ordinary cases beside it."""

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, USUAL, Row
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import SERVER, SU

COMMANDS = {"verify": USUAL["verify"], **APPLY}
RETIRED = {"mailops_exchange_overrides": [{"gate": "services_enabled", "hosts": ["ex2"], "reason": "It is retired."}]}


def with_disabled(*services: str) -> dict[str, object]:
    host = {**SERVER, "build": "15.2.2562.56", "start_types": dict.fromkeys(services, "disabled")}
    return {"update": SU, "hosts": {"ex2": host}}


ROWS = {
    "exchange_is_switched_off": Row(
        with_disabled("MSExchangeIS", "MSExchangeTransport"),
        commands=COMMANDS,
    ),
    "a_server_is_retired": Row(
        with_disabled("MSExchangeIS", "MSExchangeTransport"), commands=COMMANDS, settings=RETIRED
    ),
    "a_service_is_off_that_mail_does_not_need": Row(with_disabled("MSExchangeEdgeSync"), commands=COMMANDS),
}
