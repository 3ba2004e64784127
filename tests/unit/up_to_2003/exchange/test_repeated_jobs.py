# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A task that is repeated after it has lost its server reads the result of its job, and does not start it again."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.setup_job import SetupJob
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.caller import Caller
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.deadline import Deadline
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed, Unreachable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.jobs import Job
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.installer import virtual_server
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import setup_account
from ansible_collections.mailops.exchange.tests.support.estates.upgradable_cluster import WorldDirectory, ready

STARTS = "C:\\starts.txt"
FAILING = f"echo started>>{STARTS} & cmd /c exit 3"


def starts(session):
    return session.read_text(STARTS).count("started")


def upgrade(session):
    update = load()["exchange2003-sp2"]
    account = setup_account(session.world)
    virtual_server.upgrade(
        session, "EVS1", update, WorldDirectory(session), method="command", command=FAILING, **account
    )


def lose(*unused, **options):
    raise Unreachable("n1 does not answer")


LOSSES = {
    "after its start": (SetupJob, "wait"),
    "before the job is removed": (Job, "clear"),
    "after the job is removed": (virtual_server, "recent_events"),
}


@pytest.mark.parametrize(("owner", "name"), LOSSES.values(), ids=LOSSES)
def test_a_failed_upgrade_command_is_started_once(monkeypatch, owner, name):
    session = ready()
    with monkeypatch.context() as patch, pytest.raises(Unreachable):
        patch.setattr(owner, name, lose)
        upgrade(session)
    session.clock.sleep(60)
    session.caller.jobs.begin_repetition()

    with pytest.raises(CommandFailed, match="failed with exit code 3"):
        upgrade(session)

    assert starts(session) == 1


def failed_setup(session):
    """Run a Setup that fails, as each installer does, and return its exit code."""
    setup = SetupJob(session, session.run_path("job"), "mailops-job", "Setup")
    state = setup.resume()
    if state.phase == "none":
        state = setup.start([FAILING], *setup_account(session.world).values(), rights="an administrator")
    state = setup.wait(state, Deadline(session, 600))
    setup.report("it has failed")
    return state.exit_code


def test_a_reported_failure_is_read_again_by_the_repetition():
    session = ready()
    failed_setup(session)
    session.caller.jobs.begin_repetition()

    assert failed_setup(session) == 3
    assert starts(session) == 1


def test_the_repetition_starts_a_job_that_only_an_earlier_run_has_started():
    session = ready()
    failed_setup(session)
    session.caller = Caller()
    session.caller.jobs.begin_repetition()

    failed_setup(session)

    assert starts(session) == 2
