# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers that a run does not upgrade as far as the operator may expect: each is reported."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.follow_up import planned_follow_up_tasks
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.runbook import runbook
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.update_keys import update_keys
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import NoPlan
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.updates import with_required
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.follow_up_tasks import describe_task
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.installed_builds import server

KNOWN = {key: {**entry, "choices": dict.fromkeys(entry["choices"], False)} for key, entry in load().items()}
ALL_ON_SE = ("exchangese-rtm", "exchange-2026-10-su")


def plan(found: dict[str, Any], *names: str, **others: dict[str, Any]) -> dict[str, Any]:
    keys = [key for name in names for key in update_keys(name, KNOWN)]
    return make_plan({"hosts": {"ex1": found, **others}, "directory": None}, with_required(KNOWN, keys), {})


@pytest.mark.parametrize("names", [ALL_ON_SE, ALL_ON_SE[:1]])
@pytest.mark.parametrize(
    ("found", "instead"),
    [
        (server("2016", "15.1.2507.6"), "move the mailboxes"),
        # It already has its security update, so nothing at all is done there.
        (server("2016", "15.1.2507.77"), "move the mailboxes"),
        (server("2016", "15.1.2507.6", "edge"), "Edge Transport server"),
        (server("2016", "15.1.2507.6", "tools"), "Uninstall the management tools"),
        # Subscription Edition cannot be installed in the same organisation.
        (server("2013", "15.0.1497.48"), "new servers with Exchange 2019 CU14"),
    ],
)
def test_a_server_that_stays_on_an_older_exchange_is_reported_with_a_remedy(
    found: dict[str, Any], instead: str, names: tuple[str, ...]
) -> None:
    other = server("2019", "15.2.1748.10")
    other["exchange"]["computer_name"] = "EX2"
    made, stays = plan(found, *names, ex2=other), f"stays on Exchange {found['exchange']['product']}."
    (task,) = made["staying"]
    text = describe_task(task)
    assert text.startswith(f"ex1: {stays}")
    assert "Subscription Edition RTM" in text
    assert instead in text
    assert task in made["due"]
    assert stays in runbook(made)
    done = [{"host": "ex1", "step": "install_update", "status": "ok"}]
    assert task in planned_follow_up_tasks(made, done, [])
    assert task not in planned_follow_up_tasks(made, done, [task])


def test_a_run_that_can_update_no_server_is_refused() -> None:
    with pytest.raises(NoPlan) as refused:
        plan(server("2016", "15.1.2507.6"), "exchangese-rtm")
    (problem,) = refused.value.problems
    assert problem["what"].startswith("The server stays on Exchange 2016. It cannot be upgraded in place")


@pytest.mark.parametrize(
    ("found", "names"),
    [
        (server("2019", "15.2.1748.24"), ALL_ON_SE),
        (server("se", "15.2.2562.56"), ALL_ON_SE),
        # Each product gets its own newest update.
        (server("2016", "15.1.2507.6"), ("exchange2016-cu23", "exchange2019-cu15", "exchange-2026-10-su")),
        (server("2019", "15.2.1748.24"), ("exchange2016-cu23", "exchange-2026-10-su")),
        (server("2016", "15.1.2507.6"), ("exchange-2026-10-su",)),
    ],
)
def test_a_server_that_gets_or_has_the_update_is_not_behind(found: dict[str, Any], names: tuple[str, ...]) -> None:
    assert plan(found, *names)["staying"] == []


def test_the_own_cumulative_update_does_not_lead_on_to_subscription_edition() -> None:
    """For Exchange 2019 it does, so an operator may expect the same here."""
    assert plan(server("2016", "15.1.2507.6"), "exchange2016-cu23", *ALL_ON_SE)["staying"]


def test_a_server_that_needs_another_update_first_is_refused() -> None:
    with pytest.raises(NoPlan) as refused:
        plan(server("2019", "15.2.1258.28"), *ALL_ON_SE)
    words = "Also specify the newest cumulative update of the server's current version, before it"
    assert any(words in problem["remedy"] for problem in refused.value.problems)


@pytest.mark.parametrize("found", [server("se", "15.2.2562.17"), server("2019", "15.2.1748.24")])
def test_a_newer_server_is_left_as_it_is_and_named(found: dict[str, Any]) -> None:
    made = plan(found, "exchange2016-cu23")
    assert made["changes"] is False
    assert made["staying"] == []
    assert [text for text in made["notices"] if text.startswith("ex1: skipped, because its Exchange is newer")]
