# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A custom playbook installs an update of Windows on Server 2019, from its package to the restart."""

from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import serving, write

ESTATE = {
    "update": "windows2019-kb5066586",
    "speed": 0,
    "hosts": {"ex1": {"product": "2019", "os": "server2019", "setup": {"minutes": 25}, "services": {"UPS": "running"}}},
}
INSTALL = {
    "update": "{{ mailops_exchange_update }}",
    "catalogue": "{{ mailops_exchange_catalogue }}",
    "account": "{{ mailops_exchange_setup_user }}",
    "password": "{{ mailops_exchange_setup_password }}",
}
PACKAGE = {
    "update": "{{ mailops_exchange_update }}",
    "catalogue": "{{ mailops_exchange_catalogue }}",
    "share_user": "{{ mailops_exchange_share_user }}",
    "share_password": "{{ mailops_exchange_share_password }}",
}


# From time to time an answer is lost after the call has taken effect.
LOST = [{"host": "ex1", "on": f"call {number}", "do": "drop"} for number in range(8, 150, 13)]


def that(*conditions: str) -> dict[str, Any]:
    return {"ansible.builtin.assert": {"that": list(conditions)}}


TASKS: list[dict[str, Any]] = [
    {"ansible.builtin.raw": "ver", "register": "version"},
    that("'10.0.17763' in version.stdout"),
    {"mailops.exchange.exchange_info": {}, "register": "seen"},
    that("seen.exchange.os.name == 'server2019'", "seen.msg == 'Exchange 2019 CU15, build 15.2.1748.10.'"),
    {"mailops.exchange.interfering_services": {"state": "stopped"}, "register": "stopped"},
    {"mailops.exchange.update_package": PACKAGE},
    {"mailops.exchange.update_install": INSTALL, "register": "second"},
    that("second is changed", "second.exit_code == 3010", "second.restart_required"),
    {
        "mailops.exchange.host_restart": {
            "reason": "an update of Windows",
            "required": "{{ second.restart_required }}",
            "boot_time": "{{ second.boot_time }}",
        }
    },
    {"mailops.exchange.update_install": INSTALL, "register": "third"},
    that("third is not changed", "third.after.hotfixes == ['KB5066586']", "not third.restart_required"),
    {
        "mailops.exchange.update_install": {
            "update": INSTALL["update"],
            "catalogue": INSTALL["catalogue"],
            "state": "cleared",
        }
    },
    {"mailops.exchange.interfering_services": {"state": "restored"}},
]


def test_an_update_of_windows_by_the_single_modules(tmp_path: Path) -> None:
    play = write(tmp_path, "own.yml", [{"hosts": "exchange_servers", "gather_facts": False, "tasks": TASKS}])
    with serving(tmp_path, ESTATE, LOST) as lab:
        run = lab.play(str(play))
        assert run.status == 0, run.output[-3000:]
        calls = [entry["call"] for entry in run.journal]
    assert sum("StartByPath" in call for call in calls) == 1, "the installer was started once"
    assert not any("wmic" in call or "powershell" in call.lower() or "/rp" in call for call in calls)
