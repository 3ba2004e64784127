# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Facts from a playbook are completed, and a wrong form is refused where it enters."""

import pytest

from ansible_collections.mailops.exchange.plugins.action import (
    estate_file,
    patch_report,
    preflight,
    rolling_plan,
    setup_trial,
)
from ansible_collections.mailops.exchange.plugins.filter.__internal.run import FILTERS
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.estate import with_complete_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import no_facts, read_host_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.incoming import WrongForm
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.saved_progress import saved_progress
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import run

WRONG = {"exchange": {"hotfixes": "KB1"}}


def test_missing_parts_are_completed():
    facts = read_host_facts({"exchange": {"product": "2019"}}, "facts")
    assert facts["installations"] == {}
    assert facts["cluster"] is None
    assert facts["interfering"]["held"] == {}
    assert facts["exchange"]["product"] == "2019"
    assert facts["exchange"]["hotfixes"] == []


@pytest.mark.parametrize("given", [None, "", {}, {"exchange": None}, {"exchange": {}}])
def test_a_host_without_facts_counts_as_not_read(given):
    assert read_host_facts(given, "facts") == no_facts()
    assert {"exchange", "maintenance", "at_work"}.isdisjoint(no_facts())


def test_an_empty_part_does_not_become_unfinished_work():
    facts = read_host_facts({"note": {}, "dag_note": {}, "unwell": {}, "cluster": {}, "maintenance": {}}, "facts")
    assert not saved_progress(facts).begun_here_or_in_dag
    assert facts["unwell"] is None
    assert facts["cluster"] is None
    assert facts["maintenance"] is None


@pytest.mark.parametrize("articles", ["KB1", ["KB1", {"kb": "KB2"}], {"KB1": "a title"}])
def test_the_answer_of_a_custom_task_stays_as_it_is(articles):
    rows = {"key": {"answer": {"needed": ["yes"], "articles": articles}}}
    assert read_host_facts({"update_tasks": rows}, "facts")["update_tasks"] == rows


def test_an_empty_directory_is_none():
    assert with_complete_facts({"directory": {}}) == {
        **{part: {} for part in ("hosts", "dags", "inventory", "absent", "absent_sets")},
        "routes": {"hub_sites": [], "send_connectors": {}},
        "directory": None,
    }


@pytest.mark.parametrize(
    ("name", "arguments"),
    [
        ("summary", [WRONG]),
        ("role_steps", [[], [], WRONG]),
        ("pending_hooks", [{"ex1": WRONG}]),
        ("shell_host", [{"ex1": WRONG}, "ex1"]),
        ("domain_host", [{"ex1": WRONG}, "ex1"]),
        ("remote_shell", [[WRONG["exchange"]]]),
        ("survey", [["ex1"], {"ex1": {"exchange_roll_facts": WRONG}}]),
        ("describe_needed_repairs", [{"hosts": {"ex1": WRONG}}]),
        ("with_covering_servers", [["ex1"], {"hosts": {"ex1": WRONG}}]),
    ],
)
def test_a_filter_names_the_part_with_a_wrong_form(name, arguments):
    with pytest.raises(Exception, match=r"\.hotfixes is a single value\. Expected is a list\."):
        FILTERS[name](*arguments)


def test_a_wrong_dag_is_named():
    with pytest.raises(WrongForm, match=r"^estate\.dags\.DAG1\.members is a list\. Expected is a mapping\.$"):
        with_complete_facts({"dags": {"DAG1": {"members": ["EX1"]}}})


UPDATES = {"updates": ["exchange2003-sp2"]}


@pytest.mark.parametrize(
    ("action", "arguments", "part"),
    [
        (preflight, {**UPDATES, "hosts": {"n1": WRONG}}, "hosts.n1.exchange.hotfixes"),
        (preflight, {**UPDATES, "hosts": {}, "controllers": {"dc1": {"facts": "x"}}}, "controllers.dc1.facts"),
        (preflight, {**UPDATES, "hosts": {}, "directory": {"servers": "x"}}, "directory.servers"),
        (preflight, {**UPDATES, "hosts": {}, "organization": {"lacking": "x"}}, "organization.lacking"),
        (preflight, {**UPDATES, "hosts": {}, "dags": {"DAG1": "x"}}, "dags.DAG1"),
        (rolling_plan, {**UPDATES, "estate": {"hosts": {"n1": WRONG}}}, "estate.hosts.n1.exchange.hotfixes"),
        (patch_report, {"hosts": {"n1": WRONG}}, "hosts.n1.exchange.hotfixes"),
        (estate_file, {**UPDATES, "path": "unused.yml", "hosts": {"n1": WRONG}}, "hosts.n1.exchange.hotfixes"),
        (
            estate_file,
            {**UPDATES, "path": "unused.yml", "hosts": {}, "directory": {"servers": "x"}},
            "directory.servers",
        ),
        (rolling_plan, {**UPDATES, "estate": {"hosts": {}}, "gates": [{"leaves_out": "n1"}]}, "gates[0].leaves_out"),
        (setup_trial, {**UPDATES, "found": WRONG}, "found.exchange.hotfixes"),
    ],
)
def test_a_module_refuses_a_wrong_form(action, arguments, part):
    result = run(action.ActionModule, arguments)
    assert result["failed"] is True
    assert result["changed"] is False
    assert result["msg"].lower().startswith(f"{part.lower()} is a single value. expected is a "), result
