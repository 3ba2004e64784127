# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the roles are told about the work that an earlier run has left on a server."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_host_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.server_summary import summarise

SE = {"product": "se", "role": "mailbox", "build": "15.2.2562.17"}


def summary_of(**facts):
    return summarise(read_host_facts({"exchange": SE, **facts}, "facts"), host="ex1")


@pytest.mark.parametrize(
    ("job", "unfinished_setup", "answers"),
    [
        ({"phase": "running"}, "", ["to_finish", "busy"]),
        ({"phase": "armed"}, "upgrade", ["busy"]),
        ({"phase": "finished"}, "", []),
        ({"phase": "finished"}, "upgrade", ["to_finish"]),
        ({"phase": "interrupted"}, "upgrade", ["to_finish"]),
        ({"phase": "finished", "state": "begun"}, "upgrade", []),
    ],
    ids=str,
)
def test_the_installations_that_have_to_be_finished(job, unfinished_setup, answers):
    jobs = {"update": job, "other": {"phase": "none"}, "unread": {}}
    summary = summary_of(exchange={**SE, "unfinished_setup": unfinished_setup}, installations=jobs)
    assert [key for key in ("to_finish", "busy") if summary[key]] == answers


STOPPED = {"services": {"MSExchangeIS": {"state": "stopped", "start_type": "auto"}}}
OLD_AND_STOPPED = {"exchange": {"product": "2003", "build": 7638, **STOPPED}}
OUT = {"set": "web", "method": "nlb", "state": "out"}
STATES = {
    "in service": ({}, []),
    "left in maintenance mode": ({"maintenance": {"offline": True}}, ["without_mail", "cannot_wait"]),
    "stopped by a person": (OLD_AND_STOPPED, ["left_alone"]),
    "stopped by Setup": (
        OLD_AND_STOPPED | {"installations": {"sp2": {"phase": "running"}}},
        ["without_mail", "must_finish", "cannot_wait"],
    ),
    "out of its pool": ({"rotation": OUT}, ["left_alone"]),
    "kept out of it": ({"rotation": {**OUT, "kept_out": True}}, ["kept_out", "left_alone"]),
    "back in it": ({"rotation": {**OUT, "state": "in", "kept_out": True}}, []),
}


@pytest.mark.parametrize(("facts", "answers"), STATES.values(), ids=STATES)
def test_whose_business_a_server_is(facts, answers):
    summary = summary_of(**facts)
    keys = ("without_mail", "must_finish", "cannot_wait", "kept_out", "left_alone")
    assert [key for key in keys if summary[key]] == answers
