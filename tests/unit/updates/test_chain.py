# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The updates that a server still needs: gates and plans agree for any server and any list of updates."""

from dataclasses import replace
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.estate import with_complete_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates import packages_and_levels
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.estate import read_estate
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import Problems
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.updates import Updates, with_required
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import view_of

BUILDS = {
    "5.5": [1960, 2232, 2448, 2650, 2653],
    "2000": [4417, 4712, 5762, 6249],
    "2003": [6944, 7226, 7638],
}
SYSTEMS = {"5.5": ["nt4", "2000"], "2000": ["2000"], "2003": ["2000", "server2003"]}
KNOWN = load()
KEYS = sorted(KNOWN)
FIXES = ["KB831464", "KB870540", "KB894689", "KB912442", "KB931832"]
PHASES = ["none", "prepared", "armed", "running", "finished", "interrupted"]


def server(product: str = "2003", service_pack: int = 1, **changes: Any) -> dict[str, Any]:
    """Return a host with one server in the form of host_info."""
    exchange = {
        "installed": True,
        "computer_name": "MBX1",
        "product": product,
        "service_pack": service_pack,
        "build": BUILDS[product][service_pack],
        "hotfixes": [],
        "os": {"name": "server2003" if product == "2003" else "2000", "service_pack": 2},
        "clustered": False,
        "edition": None,
        "suite_service_pack": None,
    }
    return {
        "exchange": exchange | changes,
        "packages": {},
        "installations": {},
        "note": None,
        "exchange55": {"running": {}},
    }


@st.composite
def servers(draw: st.DrawFn) -> dict[str, Any]:
    product = draw(st.sampled_from(sorted(BUILDS)))
    small = product == "2000" and draw(st.booleans())
    return server(
        product,
        draw(st.integers(0, len(BUILDS[product]) - 1)),
        hotfixes=draw(st.lists(st.sampled_from(FIXES), unique=True, max_size=3)),
        os={"name": draw(st.sampled_from(SYSTEMS[product])), "service_pack": draw(st.sampled_from([0, 2, 4]))},
        clustered=draw(st.booleans()) and not small,
        edition="small_business" if small else None,
        suite_service_pack=draw(st.integers(0, 1)) if small else None,
    )


@st.composite
def lists(draw: st.DrawFn) -> tuple[list[str], set[str]]:
    """Draw updates in any order, and those for which there is a package."""
    keys = draw(st.lists(st.sampled_from(KEYS), unique=True, min_size=1, max_size=4))
    return keys, draw(st.sets(st.sampled_from(["windows2003-kb831464", "exchange2000-kb870540"])))


def catalogue(packages: set[str]) -> dict[str, dict[str, Any]]:
    given = {key: {**KNOWN[key]["package"], "path": rf"\\dc1\updates\{key}.exe"} for key in packages}
    return {**KNOWN, **{key: {**KNOWN[key], "package": package} for key, package in given.items()}}


def planned(found: dict[str, Any], keys: list[str], known: dict[str, dict[str, Any]]) -> tuple[list[str], bool]:
    """Return the updates that the plan installs, and whether it refuses the server or the updates."""
    problems = Problems()
    updates = Updates(with_required(known, keys), problems)
    order, problems = bool(problems.found), Problems()
    host = read_estate(
        with_complete_facts(with_complete_facts({"hosts": {"mbx1": found}})), updates, problems
    ).hosts.get("mbx1")
    # Only problems of the server count, not those of its cluster.
    about = [each for each in problems.found if "cluster" not in each["what"].lower()]
    return [*(host.missing_updates if host else ())], bool(about) or order


def gated(found: dict[str, Any], keys: list[str], known: dict[str, dict[str, Any]]) -> tuple[list[str], bool]:
    """Return the updates that the gates check, and whether they refuse the server."""
    view = view_of(hosts={"mbx1": found}, controllers={}, directory=None, updates=with_required(known, keys), now=0)
    return [each["id"] for each in view.chain("mbx1")], bool(view.install_obstacles() or view.install_obstacles("mbx1"))


@given(servers(), lists(), st.lists(st.tuples(st.integers(0, 3), st.sampled_from(PHASES)), max_size=2))
def test_gates_and_plan_agree(
    found: dict[str, Any], wanted: tuple[list[str], set[str]], begun: list[tuple[int, str]]
) -> None:
    known = catalogue(wanted[1])
    found["installations"] = {wanted[0][number % len(wanted[0])]: {"phase": phase} for number, phase in begun}
    plan, gates = planned(found, wanted[0], known), gated(found, wanted[0], known)
    assert plan[1] == gates[1]
    assert plan[1] or plan[0] == gates[0]


SP2 = "exchange2003-sp2"
ON_SP1 = "exchange2003-sp1-kb912442"
ON_SP2 = "exchange2003-sp2-kb912442"


@pytest.mark.parametrize(
    ("found", "keys", "chain", "refusal"),
    [
        # For a mixed estate both forms of a security hotfix are named, and each server gets its own.
        (server(service_pack=1), [ON_SP1, ON_SP2], [ON_SP1], ""),
        (server(service_pack=2), [ON_SP1, ON_SP2], [ON_SP2], ""),
        # The installed hotfix is for the service pack that is replaced, so the hotfix is installed again.
        (server(service_pack=1, hotfixes=["KB912442"]), [SP2, ON_SP2], [SP2, ON_SP2], ""),
        (server(service_pack=1), [ON_SP1, SP2], [SP2], "which exchange2003-sp2 replaces in the same run"),
        # A later service pack includes the earlier one, whatever follows.
        (server("2000", 2), ["exchange2000-sp1", "exchange2000-sp3"], ["exchange2000-sp3"], ""),
    ],
)
def test_what_they_did_not_agree_on(found: dict[str, Any], keys: list[str], chain: list[str], refusal: str) -> None:
    view = view_of(hosts={"mbx1": found}, controllers={}, directory=None, updates=with_required(KNOWN, keys), now=0)
    assert [each["id"] for each in view.chain("mbx1")] == chain
    assert [refusal in text for text, unused in view.install_obstacles("mbx1")] == ([True] if refusal else [])
    assert planned(found, keys, KNOWN) == (chain, bool(refusal))


def test_every_package_that_is_installed_is_looked_at() -> None:
    """This includes a hotfix that the server has for its previous service pack."""
    packages = {ON_SP2: {"problem": {"what": "the package is damaged", "remedy": "Get it anew."}}}
    found = {**server(service_pack=1, hotfixes=["KB912442"]), "packages": packages}
    view = view_of(
        hosts={"mbx1": found}, controllers={}, directory=None, updates=with_required(KNOWN, [SP2, ON_SP2]), now=0
    )
    known = {
        SP2: {**KNOWN[SP2]["package"], "path": "C:\\E3SP2ENG.EXE"},
        ON_SP2: {**KNOWN[ON_SP2]["package"], "path": "C:\\fix.exe"},
    }
    view = replace(view, updates=[{**each, "package": known.get(each["id"], {})} for each in view.updates])
    (row,) = packages_and_levels.package(view)
    assert row.result == "failed"
    assert "the package is damaged" in row.observed
