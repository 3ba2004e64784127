# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reruns on Exchange 2003 and earlier, when a server is no longer as the failed run has saved it."""

from collections.abc import Callable

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, Row
from ansible_collections.mailops.exchange.tests.support.estates.topologies import NT4, WINDOWS_2000
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

WITH_POP3 = {"services": {"POP3Svc": {"state": "running", "start_type": "auto"}}, "setup": {"exit_code": 3010}}
FRONT_END = {**WINDOWS_2000, **WITH_POP3, "role": "front_end", "load_balanced": "web"}
OF_5_5 = {**NT4, "services": {"MSExchangeIMC": "running"}}
POP3_NEVER_STARTS = {"host": "ex1", "on": "start POP3Svc", "do": "fail", "times": 999}


def fail_the_mail_test_and_kill_the_next_run(lab: Bench) -> None:
    def kill_when_stopped(kill: Callable[[], None]) -> None:
        if not lab.world.hosts["ex2"].service_running("MSExchangeIS"):
            kill()

    assert lab.run(limit=["ex1"]).outcome == "stopped"
    assert lab.run(limit=["ex2"], extra={"mailops_exchange_mail_failure": "continue"}, between=kill_when_stopped).killed


def turn_pop3_off_after_a_failure(start_type: str) -> Callable[[Bench], None]:
    def arrange(lab: Bench) -> None:
        assert lab.run().outcome == "stopped"
        host = lab.world.hosts["ex1"]
        with lab.world.clock.lock:
            host.services["POP3Svc"].start_type = start_type
            host.service_manager.set_at_once("POP3Svc", "stopped", "boot")
        # So the exit code shows whether a run has switched it on again.
        lab.world.faults.load([dict(POP3_NEVER_STARTS)])

    return arrange


def dismount_the_public_store_for_good(lab: Bench) -> None:
    host = lab.world.hosts["ex1"]
    store = host.databases[-1]
    lab.world.stores.dismount(host, store)
    lab.world.stores.mounted_by_hand.add(store)
    (entry,) = [each for each in lab.world.directory_model.entries if each["dn"].startswith(f"CN={store.name},")]
    entry["attributes"]["msExchEDBOffline"] = ["TRUE"]


ROWS = {
    "a_held_server_has_exchange_stopped": Row(
        {
            "update": "exchange55-sp4",
            "mail_test": "mailtest@contoso.example",
            "bare_line_feeds": True,
            "hosts": {"ex1": OF_5_5, "ex2": OF_5_5},
        },
        fail_the_mail_test_and_kill_the_next_run,
        APPLY,
        faults=[{"host": "ex1", "on": "mail", "do": "stay", "times": 99, "after": "install"}],
    ),
    "pop3_is_disabled_after_a_failed_setup": Row(
        {"update": "exchange2003-sp2", "hosts": {"ex1": WITH_POP3}},
        turn_pop3_off_after_a_failure("disabled"),
        APPLY,
        faults=[{"host": "ex1", "on": "install", "do": "exit", "code": 1603, "times": 1}],
    ),
    "pop3_of_a_front_end_is_set_to_manual": Row(
        {"update": "exchange2000-sp3", "hosts": {"ex1": FRONT_END, "ex2": FRONT_END}},
        turn_pop3_off_after_a_failure("manual"),
        APPLY,
        faults=[POP3_NEVER_STARTS],
    ),
    "a_store_is_dismounted_on_purpose": Row(
        {"update": "exchange2003-sp2", "hosts": {"ex1": {}}}, dismount_the_public_store_for_good, APPLY
    ),
}
