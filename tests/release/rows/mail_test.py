# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The mail test that needs no setting, and the refusal of a wrong address."""

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, Command, Row

SERVER = {"update": "exchange2003-kb912442", "bare_line_feeds": True, "hosts": {"mbx1": {"service_pack": 2}}}
READY_AND_APPLY = {"ready": Command("ready"), **APPLY}
STAYS = {"host": "mbx1", "on": "mail", "do": "stay", "times": 99}

ROWS = {
    "mail_was_stuck_before": Row(SERVER, commands=READY_AND_APPLY, faults=[STAYS]),
    "a_good_address_is_behind_a_closed_port": Row(
        SERVER,
        commands=READY_AND_APPLY,
        settings={"mailops_exchange_mail_test": "mailtest@contoso.example", "mailops_exchange_mail_port": 9},
    ),
    "the_update_stops_mail": Row(
        SERVER,
        commands=APPLY,
        faults=[{**STAYS, "after": "install"}],
    ),
    "the_address_is_mistyped": Row(
        SERVER,
        commands={"ready": Command("ready")},
        settings={"mailops_exchange_mail_test": "mailtest@contosso.example"},
    ),
}
