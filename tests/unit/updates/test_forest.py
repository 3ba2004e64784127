# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The remaining preparation of Active Directory: commands, place, and the groups whose members may run them."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.directory import Preparation
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import Exchange
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.incoming import read_as
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.directory_requirements import (
    DOMAIN_ADMINS,
    ENTERPRISE_ADMINS,
    SCHEMA_ADMINS,
    PendingPreparation,
    find_pending_preparation,
    hosts_able_to_prepare,
    lagging_controllers,
    relevant_controllers,
)
from ansible_collections.mailops.exchange.tests.support.data.defaults import complete_update

UPDATE: dict[str, Any] = complete_update(
    {
        "id": "exchange2019-cu15",
        "title": "Exchange 2019 CU15",
        "directory": {"schema": 17003, "organization": 16763, "domain": 13243},
        "package": {"path": r"\\fs\cu15\Setup.exe"},
        "licence": "/Accept",
    }
)
NEW = (17003, 16763, 13243)
OLD = (17002, 16762, 13242)
HOME = "contoso.example"


def controller(
    name: str, numbers: tuple[int | None, ...] | None, domain: str = HOME, site: str = "Rome"
) -> dict[str, Any]:
    told = None if numbers is None else dict(zip(("schema", "organization", "domain"), numbers, strict=True))
    where = {"name": f"{name}.{domain}", "site": site, "domain": domain}
    return {**where, "numbers": told, "problem": "off" if told is None else None}


def complete(preparation: dict[str, Any]) -> Preparation:
    return read_as(Preparation, preparation, "preparation")


def found(*controllers: dict[str, Any]) -> dict[str, Any]:
    return {"master": {"name": f"dc1.{HOME}", "site": "Rome", "domain": HOME}, "controllers": list(controllers)}


def due(*controllers: dict[str, Any]) -> PendingPreparation:
    left = find_pending_preparation(UPDATE, complete(found(*controllers)))
    assert left is not None
    return left


CHILD = f"child.{HOME}"


@pytest.mark.parametrize(
    ("controllers", "switches", "groups"),
    [
        ([controller("dc1", OLD)], ("/PrepareAD",), (SCHEMA_ADMINS, ENTERPRISE_ADMINS)),
        ([controller("dc1", (17003, 16762, 13243))], ("/PrepareAD",), (ENTERPRISE_ADMINS,)),
        ([controller("dc1", (17003, 16763, 13242))], (f"/PrepareDomain:{HOME}",), (DOMAIN_ADMINS,)),
        (
            [controller("dc1", OLD), controller("dc9", OLD, CHILD)],
            ("/PrepareAD", "/PrepareAllDomains"),
            (SCHEMA_ADMINS, ENTERPRISE_ADMINS),
        ),
        (
            [controller("dc1", (17003, 16763, 13242)), controller("dc9", (17003, 16763, 13242), CHILD)],
            ("/PrepareAllDomains",),
            (ENTERPRISE_ADMINS,),
        ),
        # A domain that was never prepared has no mailboxes.
        ([controller("dc1", OLD), controller("dc9", (17002, 16762, None), CHILD)], ("/PrepareAD",), (518, 519)),
        # If one controller shows the new version, the preparation is done.
        ([controller("dc1", NEW), controller("dc2", OLD)], (), ()),
    ],
)
def test_what_setup_is_told_and_who_may(
    controllers: list[dict[str, Any]], switches: tuple[str, ...], groups: tuple[int, ...]
) -> None:
    left = due(*controllers)
    assert left.switches == switches
    assert [command.split()[1] for command in left.commands()] == list(switches)
    assert left.groups == groups
    assert bool(left.rights) == bool(groups)


def test_a_hybrid_organisation_gives_the_settings_of_exchange_online() -> None:
    hybrid = {**UPDATE, "tenant_configuration": r"\\fs\tenant.xml"}
    left = find_pending_preparation(hybrid, complete(found(controller("dc1", OLD), controller("dc9", OLD, CHILD))))
    assert left is not None
    assert [command.partition("/Accept")[2] for command in left.commands()] == [
        r' /TenantOrganizationConfig:"\\fs\tenant.xml"',
        "",
    ]


def test_nothing_is_left_when_every_controller_shows_it() -> None:
    shown = found(controller("dc1", NEW), controller("dc2", (17003, 16763, 13244)))
    assert find_pending_preparation(UPDATE, complete(shown)) is None
    assert lagging_controllers(UPDATE, complete(shown)) == {}
    assert find_pending_preparation(UPDATE, complete(UPDATE["directory"])) is None, "one that was asked alone"


def test_numbers_that_may_not_be_read_are_no_reason_to_prepare_anything() -> None:
    nothing = dict.fromkeys(("schema", "organization", "domain"))
    assert find_pending_preparation(UPDATE, complete({**nothing, "unknown": ["organization"]})) is None
    assert (
        find_pending_preparation(
            UPDATE, complete({**nothing, "unknown": ["organization"], **found(controller("dc1", None))})
        )
        is None
    )
    left = find_pending_preparation(UPDATE, complete(nothing))
    assert left is not None, "where there are none, it is due"
    assert left.parts == ("schema", "organization", "domain"), "where there are none, it is due"


def test_who_is_late_and_why() -> None:
    shown = found(controller("dc1", NEW), controller("dc2", (17003, 16762, 13243)), controller("dc3", None))
    assert lagging_controllers(UPDATE, complete(shown)) == {
        f"dc2.{HOME}": "organization 16762 instead of 16763",
        f"dc3.{HOME}": "off",
    }


def test_the_members_of_enterprise_admins_may_prepare_a_domain() -> None:
    left = due(controller("dc1", (17003, 16763, 13242)))
    assert left.missing_groups([ENTERPRISE_ADMINS]) == left.missing_groups([DOMAIN_ADMINS]) == []
    assert left.missing_groups([SCHEMA_ADMINS]) == ["Domain Admins"]
    assert due(controller("dc1", OLD)).missing_groups([ENTERPRISE_ADMINS]) == ["Schema Admins"]


def test_where_it_can_be_done() -> None:
    servers = {
        "ex1": {"computer_name": "EX1", "domain": HOME},
        "ex2": {"computer_name": "EX2", "domain": HOME.upper()},
        "edge": {"computer_name": "EDGE", "domain": None},
    }
    sites = {"EX1": "Milan", "EX2": "Rome"}
    assert hosts_able_to_prepare(
        due(controller("dc1", OLD)), read_as(dict[str, Exchange], servers, "servers"), sites
    ) == ["ex2"]
    assert hosts_able_to_prepare(
        due(controller("dc1", (17003, 16763, 13242))), read_as(dict[str, Exchange], servers, "servers"), sites
    ) == ["ex2", "ex1"]


def test_which_domain_controllers_count() -> None:
    rome, milan, paris = (controller(f"dc{n}", NEW, site=site) for n, site in enumerate(("Rome", "Milan", "Paris"), 1))
    every = [rome, milan, paris]
    assert relevant_controllers(every, ["Milan"], rome["name"]) == [rome, milan]
    assert relevant_controllers(every, ["Oslo"], rome["name"]) == every, "a site without any is served by another one"
    assert relevant_controllers(every, ["Milan"], rome["name"], ["DC3"]) == [paris]
