# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a server still needs after an earlier run has begun with it."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_host_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.chain import _was_returned_unfinished, find_needs
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import Problems
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.updates import Updates
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.waiting_restart import needs_restart_first

KNOWN = load()
CU = "exchange2019-cu15"
SU = "exchangese-rtm-kb5128895"
OLD = {"installed": True, "product": "se", "role": "mailbox", "build": "15.2.2562.17"}
NEW = {**OLD, "build": "15.2.2562.56"}
FINISHED = {"phase": "finished", "exit_code": 0}
REPORTED = {"phase": "finished", "exit_code": 1, "reported": True}
HOOK = {"pending_hooks": [f"after_installation {SU}"]}
HALF_INSTALLED = {"broken_updates": [{"update": SU, "folder": "C:", "half_installed": True}]}
AGAIN = {"reinstall": {"jobs": [SU]}, "maintenance": {"offline": True}}


def updates(*keys):
    return Updates([KNOWN[key] for key in keys], Problems())


def server(exchange, job, **more):
    return read_host_facts({"exchange": exchange, "installations": {SU: job}, **more}, "facts")


NEEDS = {
    "installed": (server(NEW, FINISHED), False),
    "failed": (server(OLD, REPORTED), True),
    "the installer still runs": (server(NEW, {"phase": "running"}), True),
    "cut off before the new build": (server(OLD, {"phase": "interrupted"}), True),
    "its hook is pending": (server(NEW, FINISHED, **HOOK), True),
    "no hook follows a failure": (server(NEW, REPORTED, **HOOK), False),
    "no hook follows a manual update": (server(NEW, {"phase": "none"}, **HOOK), False),
    "superseded": (server(OLD, {**FINISHED, "superseded": True}), False),
    "it replaces a half-installed one": (server(OLD, {"phase": "none"}, **HALF_INSTALLED), True),
    "installed again": (server(NEW, FINISHED, **AGAIN), False),
    "again, by the event log": (server(NEW, {**FINISHED, "exit_code": None}, **AGAIN), False),
    "again, and its hook is pending": (server(NEW, FINISHED, **AGAIN, **HOOK), True),
    "again, and running": (server(NEW, {"phase": "running", "exit_code": None}, **AGAIN), True),
    "again, and failed": (server(NEW, {**FINISHED, "exit_code": 1603}, **AGAIN), True),
    "again, with an unknown exit code": (server(NEW, {**FINISHED, "exit_code": 77}, **AGAIN), True),
    "again, and reported": (server(NEW, {**FINISHED, "reported": True}, **AGAIN), True),
    "the job is that of the first time": (server(NEW, FINISHED, **AGAIN | {"reinstall": {"jobs": []}}), True),
    "the last time is over": (server(NEW, FINISHED, **AGAIN | {"maintenance": None}), True),
}


@pytest.mark.parametrize(("facts", "is_needed"), NEEDS.values(), ids=NEEDS)
def test_whether_the_update_stays_in_the_chain(facts, is_needed):
    problems = Problems()
    assert find_needs("ex1", facts, updates(SU), problems).chain == ((SU,) if is_needed else ())
    assert problems.found == []


FAILED_AGAIN = {"unfinished_work": {"failed_reinstall": {"update": SU, "exit_code": 1603}, "restart_pending": False}}
OBSTACLES = {
    "was interrupted": server(NEW, {"phase": "interrupted"}),
    "has broken off": server(NEW, {"phase": "interrupted"}, **HALF_INSTALLED),
    "was not installed again": server(NEW, REPORTED) | FAILED_AGAIN,
    "unknown phase": server(NEW, {}) | {"installations": {SU: {"phase": "odd"}}},
}


@pytest.mark.parametrize("words", OBSTACLES)
def test_what_a_person_has_to_check_first(words):
    problems = Problems()
    find_needs("ex1", OBSTACLES[words], updates(SU), problems)
    (problem,) = problems.found
    assert words in problem["what"]


STOPPED_STORE = {**OLD, "services": {"MSExchangeIS": {"state": "stopped", "start_type": "auto"}}}
RETURNS = {
    "in service": ({}, True),
    "a service is stopped": ({"exchange": server(STOPPED_STORE, {})["exchange"]}, False),
    "Setup keeps it offline": ({"offline_by_setup": True}, False),
    "no run has reported it": ({"installations": {CU: FINISHED}}, False),
    "no job": ({"installations": {CU: None}}, False),
    "a security update has failed": ({"installations": {SU: REPORTED}}, False),
    "not an update of this run": ({"installations": {"other": REPORTED}}, False),
}


@pytest.mark.parametrize(("changes", "is_explained"), RETURNS.values(), ids=RETURNS)
def test_an_unfinished_setup_that_an_earlier_release_has_returned_to_service(changes, is_explained):
    facts = server(OLD, {}, installations={CU: REPORTED, SU: REPORTED}) | changes
    assert _was_returned_unfinished(facts, updates(CU, SU)) is is_explained


@pytest.mark.parametrize(
    ("job", "is_added"), [({}, True), ({"phase": "running"}, False), ({"restart_pending": True}, False)], ids=str
)
def test_a_begun_installation_gets_no_further_restart_before_it(job, is_added):
    assert needs_restart_first(server(OLD, job) | {"windows_restart": True}) is is_added
