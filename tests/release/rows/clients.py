# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server that is the last one for a client protocol: only a fault of its partner keeps it in service."""

from typing import Any

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, USUAL, Row
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import PAIR, SERVER

COMMANDS = {"ready": USUAL["ready"], **APPLY}


def without_outlook(requester: str) -> dict[str, Any]:
    """Return a DAG of two, whose updated member does not serve Outlook."""
    partner = {**SERVER, "build": "15.2.2562.56", "components": {"MapiProxy": {requester: "Inactive"}}}
    return {**PAIR, "hosts": {"ex1": partner, "ex2": SERVER}}


ROWS = {
    "outlook_is_offline_on_the_partner": Row(without_outlook("HealthAPI"), commands=COMMANDS),
    "the_site_has_sidelined_outlook_there": Row(without_outlook("Sidelined"), commands=COMMANDS),
}
