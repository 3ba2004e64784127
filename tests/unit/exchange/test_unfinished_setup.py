# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which signs prove an unfinished cumulative update, and which runs in Setup's log speak against an operator."""

from types import SimpleNamespace

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import unfinished_setup
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.modern_exchange import ROLE_KEYS
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.cumulative_outcome import (
    find_operators_problems,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import no_exchange
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.registry_fields import Key

OLD = "15.2.1544.4"
NEW = "15.2.1748.10"


def run(*texts, exit_code=None):
    """Return the lines of one run of Setup. The wizard ends with 0 even after an error."""
    start = ["Starting Microsoft Exchange Server 2019 Setup", f"Setup version: {NEW}."]
    end = [] if exit_code is None else [f"CurrentResult setupbase.maincore:396: {exit_code}"]
    return [f"[01/02/2027 03:04:05.0006] [1] {text}" for text in (*start, *texts, *end)]


REMOVES = "Removing MSI package with code '4934d1ea'."
ERROR = "[ERROR] The disk is on fire."
STOPS = (ERROR, "[ERROR-REFERENCE] Id=Step___1", "Setup is stopping now because of one or more critical errors.")
GOOD = run(REMOVES, "The Exchange Server setup operation completed successfully.", exit_code=0)
GOOD_WIZARD = run(REMOVES, ERROR, exit_code=0)
FAILED = run(REMOVES, ERROR, exit_code=1)
FAILED_WIZARD = run(REMOVES, *STOPS, exit_code=0)
REFUSED = run("[REQUIRED] Restart first.", "Exchange Server installation failed during prereq check.", exit_code=1)

#: Case -> configured and unpacked version of each role, whether Setup keeps the server offline, the log; the result.
SIGNS = {
    "the files are gone": ([(OLD, "")], True, FAILED, "upgrade"),
    "before the first role": ([(OLD, NEW)], True, FAILED, "upgrade"),
    "cut off between two roles": ([(NEW, NEW), (OLD, NEW)], False, run(REMOVES), "upgrade"),
    "the log was moved away": ([(OLD, NEW)], True, [], "upgrade"),
    "a second try was refused": ([(OLD, NEW)], False, FAILED + REFUSED, "upgrade"),
    "only language packs are gone": ([(OLD, OLD)], True, FAILED, "upgrade"),
    "nothing was removed": ([(OLD, OLD)], True, run(*STOPS, exit_code=1), ""),
    "behind the last role": ([(NEW, NEW)], True, FAILED, ""),
    "only the log": ([(OLD, OLD)], False, FAILED, ""),
    "only the versions": ([(OLD, NEW), (OLD, NEW)], False, [], ""),
    "one role differs after a good Setup": ([(NEW, NEW), (OLD, NEW)], True, FAILED + GOOD, ""),
    "one role differs after a harmless error": ([(NEW, NEW), (OLD, NEW)], False, GOOD_WIZARD, ""),
    "a security update": ([(NEW, "15.2.1748.55")], True, [], ""),
}


@pytest.mark.parametrize("case", SIGNS)
def test_two_signs_are_the_proof(case):
    versions, is_offline, log, expected = SIGNS[case]
    roles = []
    for path, (configured, unpacked) in zip(ROLE_KEYS, versions, strict=False):
        values = {"ConfiguredVersion": configured, "UnpackedVersion": unpacked}
        roles.append(Key(path, "ex1", {name: ("REG_SZ", text) for name, text in values.items() if text}))
    request = {"Functional": ("REG_SZ", "1:0:639000000000000000" if is_offline else "1:1:639000000000000000")}
    session = SimpleNamespace(
        registry_key=lambda path: Key(path, "ex1", request),
        search_lines=lambda path, phrases: (len(log), list(enumerate(log, 1))),
    )

    assert unfinished_setup.read(session, roles, may_be_offline=True) == expected


def operators_problems(log, build):
    after = {**no_exchange(), "product": "2019", "build": build, "role": "mailbox"}
    return find_operators_problems(load()["exchange2019-cu15"], log, after)


GOOD_LOGS = {
    "no log": [],
    "a harmless error": GOOD_WIZARD,
    "a second try": FAILED + GOOD,
    "opened again": GOOD + run(),
    "opened again and cancelled": GOOD + run(exit_code=1),
    "opened again and refused": GOOD + REFUSED,
}


@pytest.mark.parametrize("case", GOOD_LOGS)
def test_an_operators_good_setup_has_no_problem(case):
    assert operators_problems(GOOD_LOGS[case], NEW) == []


@pytest.mark.parametrize(("build", "remedy"), [(OLD, "resumes where it failed"), (NEW, "no run repeats it")])
@pytest.mark.parametrize("log", [FAILED, FAILED_WIZARD, FAILED + run(exit_code=0)])
def test_an_operators_failure_has_setups_own_error(log, build, remedy):
    (problem,) = operators_problems(log, build)
    assert "The disk is on fire" in problem["what"]
    assert remedy in problem["remedy"]


@pytest.mark.parametrize(
    ("actions", "expected"),
    [(["BuildToBuildUpgrade"], "upgrade"), (["BuildToBuildUpgrade", "Install"], "install"), ([], "")],
)
def test_a_watermark_is_proof_alone_and_a_server_in_service_is_asked_nothing(actions, expected):
    versions = dict.fromkeys(("ConfiguredVersion", "UnpackedVersion"), ("REG_SZ", OLD))
    marks = [{"Watermark": ("REG_SZ", "Step___1"), "Action": ("REG_SZ", action)} for action in actions]
    roles = [Key(ROLE_KEYS[0], "ex1", versions | mark) for mark in ({}, *marks)]
    assert unfinished_setup.read(None, roles, may_be_offline=False) == expected


@pytest.mark.parametrize("values", [{}, {"Functional": ("REG_SZ", "damaged")}], ids=["missing", "unreadable"])
def test_an_unknown_request_is_no_second_sign(values):
    role = Key(ROLE_KEYS[0], "ex1", {"ConfiguredVersion": ("REG_SZ", OLD)})
    session = SimpleNamespace(
        registry_key=lambda path: Key(path, "ex1", values), search_lines=lambda path, phrases: (0, [])
    )
    assert unfinished_setup.read(session, [role], may_be_offline=True) == ""
