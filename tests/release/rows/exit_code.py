# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers that lack what was specified, and ordinary sites that only resemble them."""

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, USUAL, Command, Row
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import SERVER, SINGLE, SU, install_by_hand
from ansible_collections.mailops.exchange.tests.support.faults.administrator import wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

VERIFY = {"verify": USUAL["verify"]}
WITH_OLD_SERVER = {"update": SU, "hosts": {"ex1": SERVER, "old": {"product": "2019", "build": "15.2.1258.12"}}}
HOTFIX = "exchange2003-kb912442"


def install_at_the_second_attempt(lab: Bench) -> None:
    for _attempt in range(2):
        install_by_hand(lab)
        wait(lab, 3600)


ROWS = {
    "a_server_cannot_get_the_update": Row(WITH_OLD_SERVER, commands={"ready": USUAL["ready"], **APPLY, **VERIFY}),
    "that_server_is_excluded": Row(
        WITH_OLD_SERVER, commands={playbook: Command(playbook, ["ex1"]) for playbook in ("apply", "verify")}
    ),
    "windows_updates_are_delayed": Row(
        {"update": "windows-updates", "hosts": {"ex1": {**SERVER, "update_source": "wsus", "windows_updates": []}}},
        commands=APPLY,
    ),
    "the_run_installs_a_second_release": Row(
        {
            "update": HOTFIX,
            "packages": {HOTFIX: {"file": "Exchange2003-KB912442-v2-x86-ENU.exe"}},
            "hosts": {"s1": {"service_pack": 2, "hotfixes": ["KB831464"]}},
        },
        commands=APPLY | VERIFY,
    ),
    "a_manual_installation_follows_its_rollback": Row(
        SINGLE,
        install_at_the_second_attempt,
        VERIFY,
        faults=[{"host": "ex2", "on": "install", "do": "roll_back", "code": 1603}],
        may_break={11: "the administrator installs without maintenance mode"},
    ),
}
