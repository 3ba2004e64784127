# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run for the other servers, after the mail test of a pilot has failed."""

from ansible_collections.mailops.exchange.tests.release.comparison import Command, Row
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

ESTATE = {
    "update": "exchange2003-sp2",
    "mail_test": "mailtest@contoso.example",
    # The message of 1.14.0 has them.
    "bare_line_feeds": True,
    "hosts": {"mbx1": {}, "mbx2": {}},
}
NO_MAIL = [{"host": "mbx1", "on": "mail", "do": "stay", "times": 99, "after": "install"}]
THE_OTHER = {"apply": Command("apply", limit=["mbx2"])}


def update_the_pilot(lab: Bench) -> None:
    assert lab.run(limit=["mbx1"]).outcome == "stopped"


def update_and_repair_the_pilot(lab: Bench) -> None:
    update_the_pilot(lab)
    lab.world.faults.faults.clear()


ROWS = {
    "mail_flows_again": Row(ESTATE, update_and_repair_the_pilot, THE_OTHER, faults=NO_MAIL),
    "the_site_continues_without_mail": Row(
        ESTATE,
        update_the_pilot,
        {"apply": Command("apply", limit=["mbx2"], extra={"mailops_exchange_mail_failure": "continue"})},
        faults=NO_MAIL,
    ),
    "mail_still_fails": Row(
        ESTATE,
        update_the_pilot,
        THE_OTHER,
        faults=NO_MAIL,
    ),
}
