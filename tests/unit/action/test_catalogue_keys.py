# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A key of a site's catalogue entry changes only itself, and plans of earlier releases stay approved."""

import copy
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.action.update_package import ActionModule
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.tests.support.data.planner_dags import DagWorld
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import make
from ansible_collections.mailops.exchange.tests.unit.action.site import Site

SERVICE_PACK = "exchange2003-sp2"
SECURITY_UPDATE = "exchange2019-cu15-kb5128896"
CUMULATIVE_UPDATE = "exchange2019-cu15"
ONE_OF_EACH_KIND = [
    *("exchange55-sp4", "exchange55-kb894689", "exchange2000-sp3", "exchange2000-kb870540"),
    *(SERVICE_PACK, "exchange2003-kb912442", "windows2003-kb831464"),
    *(SECURITY_UPDATE, "exchangese-rtm-kb5128895", CUMULATIVE_UPDATE),
]
HASH = "ab" * 32
UNKNOWN_CODE = {"meaning": "the package could not be opened", "success": False, "restart": False}
KEYS: dict[tuple[str | int, ...], Any] = {
    ("exit_codes", 1619): UNKNOWN_CODE,
    ("exit_codes", 0, "remedy"): "Call the vendor.",
    ("log", "path"): r"C:\own.log",
    ("log", "folder"): r"C:\own",
    ("log", "success"): ["all is well"],
    ("log", "final"): ["gave up"],
    ("log", "ignore"): "never mind",
    ("log", "in_use"): "locked",
    ("package", "size"): 4711,
    ("package", "verify"): "size",
}


def read_catalogue(folder: Path, entries: dict[str, Any], verify: str | None = "hash") -> dict[str, Any]:
    """Return the catalogue as a task sees it. The roles pass ``verify``, whose default is ``hash``."""
    file = folder / "catalogue.yml"
    file.write_text(yaml.safe_dump(entries), encoding="utf-8")
    action = make(ActionModule, {})
    known: dict[str, Any] = {}

    def read(_options: dict[str, Any]) -> dict[str, Any]:
        known.update(action.known_updates({"catalogue": [str(file)] if entries else [], "verify": verify}, []))
        return {}

    action._task.args = {"update": SERVICE_PACK}
    action._attempt = read
    result = action.run(task_vars={"inventory_hostname": "mbx1"})
    assert not result["failed"], result
    return known


def with_key(entry: dict[Any, Any], path: tuple[str | int, ...], value: Any) -> dict[Any, Any]:
    changed = copy.deepcopy(entry)
    parent = changed
    for name in path[:-1]:
        parent = parent.setdefault(name, {})
    parent[path[-1]] = value
    return changed


@pytest.mark.parametrize("path", KEYS, ids=lambda path: ".".join(map(str, path)))
def test_a_key_changes_only_itself(tmp_path: Path, path: tuple[str | int, ...]) -> None:
    built_in = copy.deepcopy(read_catalogue(tmp_path, {}))
    changed = read_catalogue(tmp_path, {key: with_key({}, path, KEYS[path]) for key in ONE_OF_EACH_KIND})
    for key, update in changed.items():
        assert update == (with_key(built_in[key], path, KEYS[path]) if key in ONE_OF_EACH_KIND else built_in[key])


def test_what_follows_from_a_key_stays(tmp_path: Path) -> None:
    log = {"failure": ["gave up"]}
    known = read_catalogue(
        tmp_path,
        {
            SECURITY_UPDATE: {"package": {"file": "su.exe"}, "log": log},
            CUMULATIVE_UPDATE: {"choices": {"diagnostic_data": True}, "log": log},
            "windows-fix": {
                "title": "A fix",
                "kind": "windows_hotfix",
                "product": "windows",
                "from": [],
                "kb": "KB5000001",
                "applies": {"os": ["server2022"], "os_service_pack": [0]},
                "package": {"file": "fix.msu"},
            },
        },
    )
    assert known[SECURITY_UPDATE]["command"] == '"{package}" /passive'
    assert known[SECURITY_UPDATE]["log"]["folder"].endswith(r"Logging\Update\msi")
    assert known[CUMULATIVE_UPDATE]["command"].endswith("_DiagnosticDataON")
    assert known["windows-fix"]["result"] == {"hotfix": "KB5000001"}


def test_licence_is_only_for_the_preparation_of_active_directory(tmp_path: Path) -> None:
    update = read_catalogue(tmp_path, {CUMULATIVE_UPDATE: {"licence": "/Own"}})[CUMULATIVE_UPDATE]
    assert update["licence"] == "/Own"
    assert update["command"] == load()[CUMULATIVE_UPDATE]["command"]


def test_a_new_cumulative_update_keeps_its_defaults_and_asks_no_further_question(tmp_path: Path) -> None:
    entry = {
        "result": {"build": "15.2.9000.1"},
        "package": {"path": r"\\files\cu\Setup.exe"},
        "upgrades": {"2019": "15.2.1748.10"},
        "choices": {"diagnostic_data": False},
    }
    update = read_catalogue(tmp_path, {"exchangese-cu9": entry})["exchangese-cu9"]
    assert update["upgrades"].keys() == {"2019", "se"}
    assert update["choices"] == {"diagnostic_data": False}


@pytest.mark.parametrize(
    ("package", "option", "expected"),
    [
        ({"verify": "size"}, "hash", "size"),
        ({"verify": "size", "sha256": HASH}, "hash", "sha256"),
        ({"verify": "size", "sha256": HASH}, None, "size"),
        ({}, "hash", "sha256"),
        ({"sha256": HASH}, "size", "size"),
    ],
)
def test_verify_size_counts_for_an_entry_without_a_hash(
    tmp_path: Path, package: dict[str, str], option: str | None, expected: str
) -> None:
    known = read_catalogue(tmp_path, {SERVICE_PACK: {"package": package}}, option)
    assert known[SERVICE_PACK]["package"]["verify"] == expected


MSP = {"path": r"\\files\updates\su.msp", "sha256": HASH}
FAILURE = {"failure": ["gave up"]}


@pytest.mark.ci
def test_only_another_log_path_ends_the_approval(tmp_path: Path) -> None:
    world = DagWorld()
    world.server("ex1")
    site = Site(tmp_path, world, {"update": SECURITY_UPDATE})
    site.settings["catalogue"] = [site.write("catalogue.yml", {SECURITY_UPDATE: {"package": MSP}})]
    digest = site.plan()["digest"]

    site.write("catalogue.yml", {SECURITY_UPDATE: {"package": MSP, "log": FAILURE}})
    assert not site.plan(approved_digest=digest)["failed"]
    site.write("catalogue.yml", {SECURITY_UPDATE: {"package": MSP, "log": {**FAILURE, "path": r"C:\own.log"}}})
    assert site.plan(approved_digest=digest)["differences"] == ["The command lines are not the approved ones"]
