# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Estates in which many preflight checks find their fault at once, so that one reading of them tests all of these."""

import os
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from copy import deepcopy
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from unittest.mock import patch

import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks import user_tasks
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.roles import ROOT

SU = "exchange-2026-10-su"
UPDATED = {"product": "se", "build": "15.2.2562.56"}
Results = dict[tuple[str, str], set[str]]
"""Check and host -> the results of its findings."""

_OF_WINDOWS = (
    *("reg.exe", "sc.exe", "ldap", "Win32_Service", "Win32_Process", "Win32_OperatingSystem", "Win32_Volume"),
    *("Win32_NTLogEvent", "Win32_MountPoint", "Win32_Group", "CIM_DataFile"),
)
_OF_EXCHANGE = ("Get-ExchangeServer", "Get-MailboxServer", "Get-ServerComponentState", "Get-MailboxDatabase")


@dataclass(frozen=True)
class FaultyEstate:
    """An estate, the checks that have to find a fault in it, and the readings that they need."""

    estate: dict[str, Any]
    checks: str
    readings: Sequence[str]
    arrange: Callable[[Any], object] = lambda lab: None


def stop_service(lab: Any, host: str, service: str) -> None:
    with lab.world.clock.lock:
        lab.world.hosts[host].service_manager.set_at_once(service, "stopped", "boot")


def _dag(partner: dict[str, Any], **more: Any) -> dict[str, Any]:
    dag = {"members": ["ex1", "ex2"], "databases": {"DB01": {"copies": ["ex2", "ex1"]}}, **more}
    return {"update": SU, "hosts": {"ex1": {**UPDATED, **partner}, "ex2": {"product": "se"}}, "dags": {"DAG1": dag}}


_NEGLECTED = {"backups": {"running": True}, "clock_skew": 900, "free_mb": 200}
ESTATES = {
    "standalone": FaultyEstate(
        {
            "update": "exchange2019-cu13-kb5049233",
            "auth_certificate": {"ends": -168},
            "backups": {"databases": 30},
            "hosts": {
                "ex1": {
                    **_NEGLECTED,
                    "product": "2019",
                    "build": "15.2.1258.12",
                    "automatic_updates": True,
                    "certificate_ends": 5,
                    "components": {"HubTransport": {"Maintenance": "Draining"}},
                    "lacks": ["installer_package"],
                    "pending_restart": "servicing",
                    "processes": ["ExSetup.exe"],
                    "setup_rights": False,
                    "start_types": {"MSExchangeTransport": "disabled"},
                }
            },
        },
        "auth_certificate automatic_updates backup_databases backup_running certificates clock disk_space in_service"
        " installer_packages pending_restart services_enabled setup_account setup_running supported",
        (
            *_OF_WINDOWS,
            *_OF_EXCHANGE,
            *("Get-AuthConfig", "Get-ExchangeCertificate", "Get-TransportService", "whoami.exe"),
            *("Get-ServerComponentState LocalStates", "Get-ExchangeCertificate RawData", "Win32_Service StartMode"),
            *(f"Get-MailboxDatabase {field}" for field in ("Server", "BackupInProgress", "LastFullBackup")),
        ),
    ),
    "cumulative update": FaultyEstate(
        {
            "update": ["exchange2013-cu23", "exchange2019-cu15"],
            "directory": {"prepared_for": "exchange2019-cu14", "lost_mailbox": True},
            "accounts": {"exsetup": {"not_schema_admin": True, "not_enterprise_admin": True}},
            "hosts": {
                "ex1": {
                    "product": "2019",
                    "build": "15.2.1544.36",
                    "hotfixes": ["KB5126651"],
                    "lost_certificate": True,
                    "processes": ["powershell.exe"],
                    "services": {"MSDTC": "stopped"},
                },
                "old1": {"product": "2013"},
            },
        },
        "certificates coexistence directory_prepared harmful_updates open_files prerequisites security_fixes"
        " system_mailboxes",
        (
            *("reg.exe", "ldap", "Win32_Service", "Win32_Process", "Win32_QuickFixEngineering", "CIM_DataFile"),
            *("Get-ExchangeServer", "Get-ReceiveConnector"),
        ),
    ),
    "DAG": FaultyEstate(
        _dag(
            {"node_state": "paused", "components": {"MapiProxy": {"HealthAPI": "Inactive"}}},
            witness=None,
            databases={"DB01": {"copies": ["ex2", "ex1"], "states": {"ex1": "Suspended"}}},
        ),
        "client_cover dag_copies dag_majority dag_members",
        (
            *_OF_EXCHANGE,
            *("Get-DatabaseAvailabilityGroup", "Get-MailboxDatabaseCopyStatus", "MSCluster_Node"),
            *("Get-MailboxDatabaseCopyStatus Status", "Get-DatabaseAvailabilityGroup WitnessShareInUse"),
            "Get-ServerComponentState LocalStates",
        ),
    ),
    "stopped partner": FaultyEstate(
        _dag({}),
        "client_cover",
        ("Win32_Service", "Win32_Service State"),
        lambda lab: stop_service(lab, "ex1", "MSExchangeFrontEndTransport"),
    ),
    "2003 cluster": FaultyEstate(
        {
            "update": "exchange2003-sp2",
            "content_filter": False,
            "accounts": {"exsetup": {"not_organization_admin": True}},
            "backups": {"databases": 30, "system_state": None, "controllers": 48},
            "package": {"missing": True},
            "hosts": {
                "n1": {
                    **_NEGLECTED,
                    "cluster": "mail",
                    "os_service_pack": 0,
                    "pending_restart": True,
                    "processes": ["xcopy.exe", "perfmon.exe"],
                },
                "n2": {"cluster": "mail", "node_state": "paused"},
            },
            "clusters": {
                "mail": {
                    "msdtc": "offline",
                    "virtual_servers": {"EVS1": {"owner": "n1", "failback": True, "possible_owners": ["n1"]}},
                    "other_groups": {"File Share": {"owner": "n1", "state": "failed"}},
                }
            },
        },
        "backup_controllers backup_databases backup_running backup_system_state clock cluster_groups cluster_nodes"
        " disk_space failback iis_fix interfering_services msdtc organisation_right package pending_restart"
        " possible_owners setup_running",
        (
            *("reg.exe", "sc.exe", "cluster.exe", "wmic.exe", "tasklist.exe", "net.exe", "ldap"),
            *("Win32_NTLogEvent", "Win32_LogicalDisk", "Win32_Service", "Win32_OperatingSystem", "Win32_Group"),
        ),
    ),
    "2003 cluster without its quorum": FaultyEstate(
        user_tasks.estate("gate_quorum"), "quorum", ("reg.exe", "cluster.exe")
    ),
}


@contextmanager
def uncached_bench(estate: dict[str, Any], **options: Any) -> Iterator[Bench]:
    """Yield a lab, with a control node that has cached nothing about its servers."""
    completed = complete({**deepcopy(estate), "speed": 0, "weather": "calm"})
    with (
        TemporaryDirectory() as folder,
        patch.dict(os.environ, ANSIBLE_HOME=f"{folder}/.ansible"),
        bench(completed, Path(folder), imitated=True, **options) as lab,
    ):
        yield lab


def fail_reading(lab: Any, reading: str, hosts: Sequence[str] = ()) -> Callable[[], bool]:
    """Let a source be refused, or lack a field, for all or some hosts. Return a function that tells if it was asked."""
    fault = {"on": f"answer {reading}", "do": "missing" if " " in reading else "refused", "times": 99999}
    lab.world.faults.load([{"host": host, **fault} for host in hosts or lab.world.machines])
    return lambda: any(loaded.struck for loaded in lab.world.faults.faults)


def run_checks(lab: Bench) -> Results:
    """Run the playbook preflight, without its tasks for AWX, which the imitation of Ansible lacks."""
    plays = yaml.safe_load((ROOT / "playbooks/preflight.yml").read_text(encoding="utf-8"))
    for play in plays:
        play["tasks"] = [task for task in play["tasks"] if "awx_" not in str(task.get("when"))]
    playbook = lab.processes.folder.with_name("checks")
    playbook.with_suffix(".yml").write_text(yaml.safe_dump(plays), encoding="utf-8")
    results: Results = {}
    record = lab.run(playbook).record
    if record["problems"] and not record["gates"]:
        # No server could be read.
        results["", ""] = {"failed"}
    for row in record["gates"]:
        results.setdefault((row["id"], row["host"].casefold()), set()).add(
            "confirmed" if row["statement"] else row["result"]
        )
    return results


@cache
def usual_results(name: str) -> Results:
    """Return what the checks say about an estate if every reading works."""
    with uncached_bench(ESTATES[name].estate) as lab:
        ESTATES[name].arrange(lab)
        return run_checks(lab)
