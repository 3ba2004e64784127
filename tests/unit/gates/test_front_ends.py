# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The check ``directory`` warns if the inventory leaves front-ends or their pools unknown, and never refuses that."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.run import directory
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import (
    HOTFIX,
    SP4,
    estate,
    node,
    single,
    view_of,
)

NO_ROLES = 'mailops_exchange_directory: {uri: "ldap://dc1"}'
NO_POOL = "mailops_exchange_load_balanced: web"
FRONT_END = {"front_end": True}
MEMBER = {"rotation": {"set": "web", "method": "nlb", "state": "in"}}
ALONE = {"rotation": {"set": "relay", "method": "none", "state": "in"}}
NODE = {"exchange": {"clustered": True}}
UPDATED = {"exchange": {"hotfixes": ["KB912442"]}}
OF_2000 = {"exchange": {"product": "2000"}}
OF_55 = {"exchange": {"product": "5.5"}}
OF_2019 = {"exchange": {"product": "2019", "build": "15.2.1748.39"}}


def finding_for(*servers: dict[str, Any], **given: Any) -> Any:
    """Return the finding for a hotfix of the servers n1, n2 and so on, by default without a directory."""
    hosts = {}
    for number, own in enumerate(servers, 1):
        name = f"n{number}"
        facts = node(name) if own is NODE else single(name)
        hosts[name] = facts | own | {"exchange": facts["exchange"] | {"service_pack": 2} | own.get("exchange", {})}
    updates = [HOTFIX, {**HOTFIX, "id": "exchange2000-kb912442", "product": "2000"}, SP4]
    without_directory = {"hosts": hosts, "updates": updates, "directory": None, "directory_given": False}
    (finding,) = directory(view_of(**estate() | without_directory | given))
    return finding


@pytest.mark.parametrize(
    ("servers", "line"),
    [
        pytest.param([{}, {}], NO_ROLES, id="two of 2003"),
        pytest.param([OF_2000, OF_2000], NO_ROLES, id="two of 2000"),
        pytest.param([NODE, NODE, {}], NO_ROLES, id="one beside a cluster"),
        pytest.param([FRONT_END, FRONT_END], NO_POOL, id="two front-ends"),
        pytest.param([FRONT_END | OF_2000, FRONT_END | OF_2000], NO_POOL, id="two front-ends of 2000"),
        pytest.param([FRONT_END, FRONT_END, MEMBER], NO_POOL, id="two beside a pool"),
    ],
)
def test_the_warning_has_the_line_to_add(servers: list[dict[str, Any]], line: str) -> None:
    finding = finding_for(*servers)
    assert finding.result == "warning"
    assert line in finding.remedy


@pytest.mark.parametrize(
    "servers",
    [
        pytest.param([{}], id="one server"),
        pytest.param([NODE, NODE], id="a lone cluster"),
        pytest.param([OF_55, OF_55, {}], id="5.5"),
        pytest.param([OF_2019, OF_2019, {}], id="2013 and later"),
        pytest.param([UPDATED, UPDATED], id="nothing to install"),
        pytest.param([FRONT_END, {}], id="a named front-end"),
        pytest.param([{"front_end": False}] * 2, id="named back-ends"),
        pytest.param([MEMBER, MEMBER, FRONT_END, {}], id="a pool and a relay"),
        pytest.param([FRONT_END | ALONE, FRONT_END], id="independent front-ends"),
        pytest.param([FRONT_END | UPDATED, FRONT_END | UPDATED, {}], id="updated front-ends"),
    ],
)
def test_ordinary_inventories_get_no_warning(servers: list[dict[str, Any]]) -> None:
    assert finding_for(*servers).result == "information"


@pytest.mark.parametrize(("front_ends", "result"), [("N1 N2", "warning"), ("N1", "passed"), ("FE1 FE2", "passed")])
def test_the_directory_shows_the_front_ends_of_the_run(front_ends: str, result: str) -> None:
    names = ("N1", "N2", "FE1", "FE2")
    servers = {name: {"name": name, "product": "2003", "front_end": name in front_ends} for name in names}
    assert finding_for({}, {}, directory={"servers": servers}, directory_given=True).result == result


def test_the_warning_does_not_hide_a_directory_that_cannot_be_read() -> None:
    finding = finding_for(FRONT_END, FRONT_END, directory_given=True, directory_error="wrong password")
    assert finding.result == "failed"
    assert finding.observed == "wrong password"


@pytest.mark.parametrize(
    ("names", "address"),
    [
        (["pdc", "firewalled", "dc2"], "dc2.contoso.example"),
        (["pdc", "firewalled"], "firewalled"),
        (["pdc"], "DOMAIN-CONTROLLER"),
        ([], "DOMAIN-CONTROLLER"),
    ],
)
def test_the_line_has_the_likeliest_controller(names: list[str], address: str) -> None:
    known = {
        "pdc": {"facts": {"system": "nt4"}},
        "firewalled": {"unreachable": "timed out"},
        "dc2": {"facts": {"system": "server2003"}},
    }
    controllers = {name: known[name] for name in names}
    finding = finding_for({}, {}, controllers=controllers, controller_addresses={"dc2": "dc2.contoso.example"})
    assert finding.result == "warning"
    assert f'"ldap://{address}"' in finding.remedy
