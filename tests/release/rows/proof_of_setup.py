# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ordinary cases beside the rule that a Setup up to Exchange 2003 needs a proof, and the one that it is for."""

from typing import Any

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, USUAL, Row
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra

APPLY_AND_VERIFY = {**APPLY, "verify": USUAL["verify"]}
BY_OPERATOR = {"mailops_exchange_setup_method": "operator"}


def with_servers(topology: str, **keys: Any) -> dict[str, Any]:
    hosts = ESTATES[topology]["hosts"]
    return {**ESTATES[topology], "hosts": {name: host | keys for name, host in hosts.items()}}


ROWS = {
    "an_operator_confirms_a_setup_that_logs_nothing": Row(
        with_servers("2003 cluster", setup={"events": False}),
        commands=APPLY_AND_VERIFY,
        settings=extra("2003 cluster") | BY_OPERATOR,
    ),
    "he_overlooks_the_step_and_answers_the_question": Row(
        ESTATES["5.5 server"] | {"operator": {"habits": ["overlooks_the_mark"]}},
        commands=APPLY_AND_VERIFY,
        settings=BY_OPERATOR,
    ),
    "a_hotfix_of_55_has_a_complete_log": Row(
        with_servers("5.5 server", service_pack=4)
        | {"update": "exchange55-kb894689", "operator": {"runs_setup": False}},
        commands=APPLY_AND_VERIFY,
    ),
    "a_hotfix_follows_a_service_pack_that_no_run_has_installed": Row(
        with_servers("2003 server", service_pack=2) | {"update": "exchange2003-kb912442"}, commands=APPLY_AND_VERIFY
    ),
    "a_setup_dies_unreported": Row(
        ESTATES["5.5 server"] | {"operator": {"habits": ["reports_nothing"]}},
        commands=APPLY,
        settings=BY_OPERATOR,
        faults=[{"host": "s1", "on": "install", "do": "die", "at": "files", "times": 1}],
    ),
}
