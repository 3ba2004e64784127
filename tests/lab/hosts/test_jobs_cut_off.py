# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A detached job runs exactly once, wherever the run that started it is interrupted."""

from functools import partial
from pathlib import Path
from xml.etree.ElementTree import Element

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.jobs import Job
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Output
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.requests import Request
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.tests.lab.hosts.counted_job import FOLDER, runs, start
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_lab import OLD, TODAY, begin, opened

pytestmark = pytest.mark.ci


class Cut(BaseException):
    """The process of the playbook was killed here."""


class Cutting(WindowsSession):
    """A session whose process is killed at the n-th changing call, before or after its effect."""

    at = 0
    before = True
    changed = 0

    def _send(self, call) -> Output:  # type: ignore[no-untyped-def]
        return self._cut(lambda: super(Cutting, self)._send(call)) if call.changes else super()._send(call)

    def _send_wmi(self, request: Request, *, changes: bool) -> Element:
        ask = partial(super()._send_wmi, request, changes=changes)
        return self._cut(ask) if changes else ask()

    def _cut(self, ask):  # type: ignore[no-untyped-def]
        self.changed += 1
        if self.changed == self.at and self.before:
            raise Cut
        output = ask()
        if self.changed == self.at:
            raise Cut
        return output


def changing_calls(lab: Lab) -> int:
    with opened(lab, kind=Cutting) as session:
        start(lab, Job(session, FOLDER, "job"))
        return session.changed


@pytest.mark.release(ci=["True-server2003"])
@pytest.mark.parametrize("system", [TODAY, OLD])
@pytest.mark.parametrize("before", [True, False])
def test_cut_off_at_every_call_it_still_runs_once(tmp_path: Path, system: str, before: bool) -> None:
    first = begin(tmp_path, system=system)
    count = changing_calls(first)
    first.stop()
    assert count >= 6

    for number in range(1, count + 1):
        lab = begin(tmp_path, system=system)
        with opened(lab, kind=Cutting) as session:
            session.at, session.before = number, before
            with pytest.raises(Cut):
                start(lab, Job(session, FOLDER, "job"))

        with opened(lab, WindowsSession) as session:
            job = Job(session, FOLDER, "job")
            phase = job.observe().phase
            assert phase != "interrupted"
            if phase in ("none", "prepared", "armed"):
                start(lab, job)
            state = job.wait(3600, "the setup")
            assert state.phase == "finished", f"call {number}"
            assert state.exit_code == 3010, f"call {number}"
            assert runs(session) == "run\n", f"call {number}"

        lab.stop()
        assert lab.trouble == []


@pytest.mark.parametrize("system", [OLD, TODAY])
@pytest.mark.parametrize("before", [True, False])
def test_clearing_can_be_cut_off_too(tmp_path: Path, system: str, before: bool) -> None:
    for number in (1, 2):
        lab = begin(tmp_path, system=system)
        with opened(lab, kind=Cutting) as session:
            job = Job(session, FOLDER, "job")
            start(lab, job)
            job.wait(3600, "the setup")
            session.changed, session.at, session.before = 0, number, before
            with pytest.raises(Cut):
                job.clear()
        with opened(lab, WindowsSession) as session:
            job = Job(session, FOLDER, "job")
            assert job.observe().phase in ("finished", "none")
            job.clear()
            assert job.observe().phase == "none"
            assert session.run("schtasks /query /fo csv /nh", changes=False).stdout.count("job") == 0
        lab.stop()
