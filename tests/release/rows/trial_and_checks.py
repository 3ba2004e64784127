# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ordinary cases beside what stops a run: the setup trial, a wrong log path, a due check, an unfinished Setup."""

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, Command, Row
from ansible_collections.mailops.exchange.tests.release.rows.packages import READY, SP2, with_keys
from ansible_collections.mailops.exchange.tests.support.estates.topologies import BY_TOOL, ESTATES
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

SERVER = ESTATES["2003 server"]
WITHOUT_SETUP_RIGHTS = {
    **ESTATES["2003 cluster"],
    "hosts": {name: {"cluster": "mail", "setup_rights": False} for name in ("n1", "n2")},
}


def configure_a_role_for_an_older_build(lab: Bench) -> None:
    lab.world.hosts["s1"].more.configured_builds["MailboxRole"] = "15.2.1258.12"


ROWS = {
    "an_operator_needs_no_account_for_a_job": Row(
        WITHOUT_SETUP_RIGHTS, commands=READY, settings={"mailops_exchange_setup_method": "operator"}
    ),
    "only_the_upgrade_tool_needs_the_account": Row(
        ESTATES["2003 cluster"], commands=APPLY, settings={**BY_TOOL, "mailops_exchange_setup_method": "operator"}
    ),
    "an_excluded_server_with_5_5_is_healthy": Row(
        {**ESTATES["5.5 server"], "hosts": dict.fromkeys(("s1", "s2"), ESTATES["5.5 server"]["hosts"]["s1"])},
        commands={"apply": Command("apply", limit=["s2"])},
    ),
    "an_unused_entry_has_a_wrong_log_path": Row(
        SERVER, with_keys("exchange55-sp4", log={"path": r"%TEMP%\own.log"}), READY
    ),
    "a_good_setup_has_an_empty_log_key": Row(SERVER, with_keys(SP2, log=None), APPLY),
    "a_server_that_was_updated_by_hand_gets_no_mail_test": Row(
        {
            "update": SP2,
            "mail_test": "mailtest@contoso.example",
            "bare_line_feeds": True,
            "hosts": {"s1": {"service_pack": 2}, "s2": {}},
        },
        commands=APPLY,
        faults=[{"host": "s1", "on": "mail", "do": "stay", "times": 99}],
    ),
    "one_role_of_a_healthy_server_has_another_version": Row(
        ESTATES["today's server"], configure_a_role_for_an_older_build, READY
    ),
}
