# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Services of Exchange 2000 and 2003 that are off on purpose, or whose failure does not stop the mail."""

from typing import Any

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, USUAL, Row

OFF = {"state": "stopped", "start_type": "disabled"}
RESTARTS = {"setup": {"exit_code": 3010}}
FRONT_END = {"role": "front_end", "load_balanced": "web"}
WITHOUT_STORE = {"service_pack": 2, "services": {"MSExchangeIS": OFF}}
RETIRED = {"mailops_exchange_overrides": [{"gate": "services_enabled", "hosts": ["mbx1"], "reason": "It is retired."}]}


def estate(**hosts: Any) -> dict[str, Any]:
    return {"update": "exchange2003-sp2", "hosts": hosts}


def never_starts(service: str) -> list[dict[str, Any]]:
    return [{"host": "mbx1", "on": f"start {service}", "do": "fail", "times": 999}]


ROWS = {
    "two_back_ends_have_no_directory": Row({**estate(mbx1={}, mbx2={}), "directory": {"given": False}}, commands=APPLY),
    "two_front_ends_have_no_pool": Row(estate(fe1={"role": "front_end"}, fe2={"role": "front_end"}), commands=APPLY),
    "a_front_end_has_store_mta_and_smtp_off": Row(
        estate(fe1={**FRONT_END, "services": dict.fromkeys(["MSExchangeIS", "MSExchangeMTA", "SMTPSVC"], OFF)}),
        commands=APPLY,
    ),
    "a_pool_serves_only_smtp": Row(estate(fe1={**FRONT_END, "services": {"W3SVC": OFF}}), commands=APPLY),
    "the_mta_has_not_started_for_years": Row(
        estate(mbx1={"services": {"MSExchangeMTA": {"state": "stopped", "start_type": "auto"}}}),
        commands=APPLY,
        faults=never_starts("MSExchangeMTA"),
    ),
    "a_service_that_mail_does_not_need_stays_stopped": Row(
        estate(mbx1=RESTARTS, mbx2={}),
        lambda lab: lab.run(limit=["mbx1"]),
        APPLY,
        faults=never_starts("MSExchangeMTA"),
    ),
    "a_back_end_is_retired": Row(estate(mbx1=WITHOUT_STORE), commands={"verify": USUAL["verify"]}, settings=RETIRED),
}
