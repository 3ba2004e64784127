# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A partner whose services are stopped and manual, with the overrides that do and do not call it retired."""

from typing import Any

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, Row
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import SERVER, SU
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

SERVICES = ("MSExchangeTransport", "MSExchangeFrontEndTransport", "W3SVC")
PARTNER = {**SERVER, "build": "15.2.2562.56", "start_types": dict.fromkeys(SERVICES, "manual")}
ESTATE = {"update": SU, "hosts": {"ex1": PARTNER, "ex2": SERVER}}


def stop_services(lab: Bench) -> None:
    with lab.world.clock.lock:
        for name in SERVICES:
            lab.world.hosts["ex1"].service_manager.set_at_once(name, "stopped", "boot")


def override(**scope: list[str]) -> dict[str, Any]:
    return {"mailops_exchange_overrides": [{"gate": "services_enabled", "reason": "It is removed in March.", **scope}]}


ROWS = {
    "the_override_names_it": Row(
        ESTATE,
        stop_services,
        APPLY,
        override(hosts=["ex1"]),
    ),
    "the_override_is_for_all_hosts": Row(ESTATE, stop_services, APPLY, override()),
}
