# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data of real servers that become an estate.

tests/lab/rehearsals/test_dress_rehearsal.py tests how well it matches them.
"""

import re
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.estate.rules import REACHING, REACHING_TOO
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.dag import read_dag_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_host_facts, read_hosts
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.concurrent_work import HARMLESS_FILE_RENAMES
from ansible_collections.mailops.exchange.plugins.plugin_utils.scenario_export import groups, machines
from ansible_collections.mailops.exchange.plugins.plugin_utils.scenario_export.anonymise import anonymise_estate
from ansible_collections.mailops.exchange.plugins.plugin_utils.scenario_export.document import document
from ansible_collections.mailops.exchange.plugins.plugin_utils.scenario_export.estate import not_modelled
from ansible_collections.mailops.exchange.plugins.plugin_utils.scenario_export.observed_servers import (
    EstateNames,
    ObservedServers,
    valid_computer_name,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.scenario_export.settings import (
    NOT_COPIED,
    NOT_SIMULATED,
    model_settings,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import PREFIX, settings

ESTATE: dict[str, Any] = {
    "domain": "acme.test",
    "settings": {
        f"{PREFIX}statements": [
            {
                "gate": "release_notes",
                "who": "Ada Acme",
                "when": "2026-11-20",
                "what": "Asked Zoe",
                "hosts": ["acme-a.acme.test"],
            }
        ],
        f"{PREFIX}dead_members": ["ACME-B"],
    },
    "hosts": {
        "acme-a": {"inventory_name": "acme-a.acme.test", "site": "Acme HQ", "load_balanced": "acme web"},
        "acme-b": {"node_state": "down", "backups": {"databases": 6}},
    },
    "dags": {
        "ACMEDAG": {
            "members": ["acme-a", "acme-b"],
            "witness": "acme-fs",
            "databases": {
                "Acme 1": {"copies": ["acme-b", "acme-a"], "states": {"acme-b": "Failed"}, "active": "acme-a"}
            },
        }
    },
    "organizations": {"Acme": ["acme-a", "acme-b"]},
    "hub_sites": ["Acme HQ"],
    "send_connectors": {"Acme Internet": ["acme-a"]},
}


def test_an_estate_to_give_away_has_no_name_and_the_same_structure() -> None:
    found = anonymise_estate(ESTATE)
    assert not re.search("acme|ada|zoe", document(found, [], when="", name=""), re.IGNORECASE)
    first, second = found["hosts"]
    group = found["dags"]["DAG1"]
    assert group["members"] == [first, second] == next(iter(found["organizations"].values()))
    assert group["databases"]["DB1"] == {"copies": [second, first], "states": {second: "Failed"}, "active": first}
    assert found["settings"][f"{PREFIX}statements"][0]["hosts"] == [first]
    assert found["settings"][f"{PREFIX}dead_members"] == [second]


def test_the_file_says_what_the_estate_does() -> None:
    assert yaml.safe_load(document(ESTATE, ["A difference."], when="now", name="estate.yml")) == ESTATE


def test_server_data_stays_plain_text_in_the_export() -> None:
    class Unsafe(str):
        """A text with a type of its own, like Ansible's tagged ones."""

    said = "x\n  hosts: {{ 7 * 6 }}\x07\u2028y"
    estate = {**ESTATE, "settings": {f"{PREFIX}statements": [{"who": Unsafe(said)}]}}
    text = document(estate, [said], when="now", name="estate.yml")
    assert yaml.safe_load(text) == estate
    assert "# - x hosts: (( 7 * 6 )) y\n" in text


def test_names_of_the_inventory_lead_to_those_of_the_computers() -> None:
    computers = {"ex1": "EX1", "ex2.acme.test": "EX2", "third": "MAIL_3", "4711": "4711"}
    hosts = {
        name: {"exchange": {"installed": True, "computer_name": it, "clustered": False}}
        for name, it in computers.items()
    }
    names = EstateNames(ObservedServers(hosts=hosts, controllers={"ex2.acme.test": {}, "dc_1": {}}))
    assert list(names.hosts.values()) == ["ex1", "ex2", "mail-3", "h4711"]
    assert names.controllers == {"ex2.acme.test": "ex2", "dc_1": "dc-1"}
    assert names.all_of(["MAIL_3", "NOBODY", "ex2"]) == ["mail-3", "ex2"]
    assert valid_computer_name("a" * 20) == "a" * 15


def test_an_unread_member_is_left_out_and_reported() -> None:
    """As with --limit, the group continues without it, and so do the databases with copies elsewhere."""
    copy = {"preference": 1, "status": "Healthy", "activation_suspended": False, "lag": 0}
    databases = {
        "DB1": {"active": "EX2", "copies": {"EX1": copy, "EX2": {**copy, "preference": 2}}},
        "DB2": {"active": "EX2", "copies": {"EX2": copy}},
    }
    dags = {"DAG1": {"members": {"EX1": {}, "EX2": {}}, "manager": "EX2", "databases": databases}}
    seen = ObservedServers(
        hosts=read_hosts(
            {"ex1": {"exchange": {"installed": True, "computer_name": "EX1", "clustered": False}}}, "hosts"
        ),
        dags=read_dag_facts(dags, "dags"),
    )
    found = groups.dag_models(seen, EstateNames(seen))["DAG1"]
    assert found["members"] == ["ex1"]
    assert found["databases"] == {"DB1": {"copies": ["ex1"]}}
    assert "DAG1 is in the model without EX2, which this run does not read." in not_modelled(seen)


def test_no_secret_and_no_way_to_a_server_goes_along() -> None:
    """A new setting is included automatically, unless it holds a secret or a path."""
    said = {name: "x" for name in settings()}
    common, own = model_settings(
        ObservedServers(
            hosts=read_hosts({"ex1": {"exchange": {"installed": True, "clustered": False}}}, "hosts"),
            settings_by_host={"ex1": said},
        )
    )
    assert own == {"ex1": {}}
    assert common
    assert not [name for name in common if settings()[name].secret or settings()[name].type == "path"]
    # The lab refuses settings that could lead it to a real server, but accepts these.
    assert not REACHING & set(common)
    assert not [name for name in common if name.startswith(REACHING_TOO)]
    assert {f"{PREFIX}{name}" for name in (*NOT_COPIED, *NOT_SIMULATED)} <= set(settings())


def test_an_unstoppable_service_is_unstoppable_on_the_model_too() -> None:
    def found(display: str) -> dict[str, str]:
        return {"display_name": display, "state": "running", "start_type": "auto"}

    names = {"ekrn": "ESET Antivirus", "SmcService": "SmcService", "SNMP": "SNMP", "WinDefend": "Defender Antivirus"}
    services = {name: found(display) for name, display in names.items()}
    read = {"facts": {"services": services}, "interfering": {"held": {"ekrn": "it cannot be stopped"}}}
    assert machines.services(read_host_facts(read, "ex1"), modern=True) == {
        "ekrn": {"state": "running", "display_name": "ESET Antivirus", "refuses": "protected"},
        "SmcService": {"state": "running", "refuses": "protected"},
        "SNMP": "running",
    }, "and Defender is on the model by itself"


@pytest.mark.parametrize(
    ("system", "drift", "skew"),
    [
        ("nt4", 3600.4, 1800),
        ("2000", -3600, -1800),
        ("2000", 900.4, 900),
        ("server2003", 3600, 3600),
        (None, -9e5, -9e5),
    ],
)
def test_a_wrong_clock_does_not_keep_the_rehearsal_from_logging_on(system, drift, skew) -> None:
    assert machines.machine({"system": system, "drift": drift, "processes": []})["clock_skew"] == skew


def test_old_files_hide_no_restart_that_is_needed() -> None:
    renames = "files are to be renamed at the next start"
    for pending, mark in (
        ([], None),
        ([HARMLESS_FILE_RENAMES], "left_over"),
        ([HARMLESS_FILE_RENAMES, renames], "renames"),
    ):
        assert machines.pending_restart({"pending_restart": pending}) == mark


def test_the_model_has_the_services_that_the_site_lists() -> None:
    services = {
        "AcmeMonitor": {"display_name": "AcmeMonitor", "state": "running", "start_type": "auto"},
        "faxd": {"display_name": "Acme Fax", "state": "stopped", "start_type": "manual"},
        "SmcService": {"display_name": "SmcService", "state": "running", "start_type": "auto"},
        "WinDefend": {"display_name": "Defender Antivirus", "state": "running", "start_type": "auto"},
        "Unlisted": {"display_name": "Unlisted", "state": "running", "start_type": "auto"},
    }
    host = read_host_facts({"facts": {"services": services}, "interfering": {}}, "ex1")
    assert machines.services(host, ["Acme*", "acme fax", "SmcService", "Win*"], modern=True) == {
        "AcmeMonitor": "running",
        "faxd": {"state": "stopped", "display_name": "Acme Fax"},
        "SmcService": "running",
    }


def test_an_estate_to_give_away_has_no_name_of_the_sites_services() -> None:
    services = {
        "AcmeMonitor": "running",
        "faxd": {"state": "running", "display_name": "Acme Fax"},
        "AcRelay": {"state": "running", "display_name": "Acme Relay", "needs": ["AcmeMonitor", "SNMP"]},
        "SNMP": "running",
    }
    estate = {
        "settings": {f"{PREFIX}interfering_services": ["Acme*", "Acme Fax", "AcmeElsewhere"]},
        "hosts": {
            "ex1": {
                "services": services,
                "processes": ["mmc.exe"],
                "settings": {f"{PREFIX}keep_services": ["Acme Fax", "snm*", "mmc.exe", "AcmeOld"]},
            }
        },
    }
    found = anonymise_estate(estate)
    (host,) = found["hosts"].values()
    assert host["services"] == {
        "Service1": "running",
        "Service2": {"state": "running"},
        "Service3": {"state": "running", "needs": ["Service1", "SNMP"]},
        "SNMP": "running",
    }
    assert found["settings"] == {f"{PREFIX}interfering_services": ["Service1", "Service2"]}
    assert host["settings"] == {f"{PREFIX}keep_services": ["SNMP", "Service2", "mmc.exe"]}
    assert "AcmeMonitor" in estate["hosts"]["ex1"]["services"], "the estate with names is unchanged"
