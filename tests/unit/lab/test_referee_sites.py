# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The referee's rules for single Mailbox servers that are out of service at the same time."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.powershell.estate import organizations
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world

#: Two servers in Rome, and one in each of three other sites.
SITES = {"rome1": "Rome", "rome2": "Rome", "milan": "Milan", "turin": "Turin", "bari": "Bari"}


def judged(leaving: str, at_once: int | str = 1, outer: str = "", dead: str = "", **estate: Any) -> list[str]:
    """Return the violations when these servers leave one after the other. One with a minus sign returns."""
    hosts = {
        name: {"product": "2019", "site": site, "internet_facing": name in outer.split()}
        for name, site in SITES.items()
    }
    written = {"speed": 0, "hosts": hosts, "operator": {"sites_at_once": at_once}, **estate}
    world = make_world(complete(written))
    (organization,) = organizations(world).values()
    world.referee.today.begin([organization])
    for name in dead.split():
        world.hosts[name].crash(comes_back=False)
    for name in leaving.split():
        call = world.begin_call("rome2", "shell", "a cmdlet")
        state = "Active" if name.startswith("-") else "Draining"
        organization.servers[name.removeprefix("-")].ask("HubTransport", "Maintenance", state)
        world.end_call(call, 0, True)
    return [f"{each.host}: {each.what}" for each in world.referee.violations if each.rule == 12]


@pytest.mark.parametrize(
    ("leaving", "at_once", "more", "wrong"),
    [
        ("rome1 -rome1 rome2 -rome2 milan", 1, {}, []),
        ("rome1 milan", 1, {}, ["milan: it enters maintenance mode at the same time as rome1, in another site"]),
        ("rome1 milan", 2, {}, []),
        (
            "rome1 milan turin",
            2,
            {},
            ["turin: it enters maintenance mode at the same time as milan, rome1, in another site"],
        ),
        ("rome1 milan turin bari", "most", {}, []),
        (
            "rome1 rome2",
            "most",
            {},
            [
                "rome2: it enters maintenance mode at the same time as rome1, also in Rome",
                "rome2: it enters maintenance mode, and no other server of the site Rome of contoso is left",
            ],
        ),
        ("milan turin", "most", {"hub_sites": ["Milan", "Turin"]}, ["the hub sites"]),
        ("milan turin", "most", {"hub_sites": ["Milan", "Rome"]}, []),
        ("milan turin", "most", {"hub_sites": ["Milan", "Turin", "Bari"], "dead": "bari"}, ["the hub sites"]),
        ("milan turin", "most", {"send_connectors": {"Fax": ["milan", "turin"]}}, ["the Send connector Fax"]),
        ("milan turin", "most", {"send_connectors": {"Fax": ["milan"]}}, []),
        ("milan turin", "most", {"outer": "milan turin"}, ["the internet-facing sites"]),
    ],
)
def test_the_referee_checks_which_servers_may_be_down_together(
    leaving: str, at_once: int | str, more: dict[str, Any], wrong: list[str]
) -> None:
    found = judged(leaving, at_once, **more)
    assert len(found) == len(wrong), found
    assert all(text in said for text, said in zip(wrong, found, strict=True)), found


def test_the_last_server_of_the_organisation_stays() -> None:
    found = judged("rome1 milan turin bari rome2", "most")
    assert found[-1] == "rome2: it enters maintenance mode, and no other server of the site Rome of contoso is left"
    assert "rome2: it enters maintenance mode, and no other server of the organization of contoso is left" in found
