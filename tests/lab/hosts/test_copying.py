# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Copying a package over SMB 3 when the network fails, and the server keeps the file open for the lost connection."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.copying import CopyingSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import Endpoint
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabClock

pytestmark = pytest.mark.ci

REMOTE = r"C:\Windows\update.msp"
CONTENT = bytes(range(256)) * 64


@contextmanager
def cut_for(minutes: float) -> Iterator[tuple[Lab, CopyingSession]]:
    faults = [{"host": "mx1", "on": "copy", "do": "cut", "minutes": minutes}]
    with Lab(complete({"speed": 0, "weather": "calm", "hosts": {"mx1": {"product": "2016"}}}), faults) as lab:
        host = lab.world.hosts["mx1"]
        way = Endpoint(host.address, host.port, user=rf"{lab.world.prefix}\exadmin", password=lab.password("exadmin"))
        with CopyingSession(way, lab.smb_port, host="mx1", clock=LabClock(lab.world)) as session:
            yield lab, session
        assert lab.trouble == []


def test_a_copy_waits_until_the_server_has_closed_the_file(tmp_path: Path) -> None:
    (package := tmp_path / "update.msp").write_bytes(CONTENT)
    with cut_for(2) as (lab, session):
        begun = lab.world.clock.time
        session.put_file(str(package), REMOTE)
        assert lab.world.hosts["mx1"].files.read(REMOTE) == CONTENT
        assert 120 <= lab.world.clock.time - begun < 180


def test_a_file_that_stays_in_use_ends_the_copy(tmp_path: Path) -> None:
    (package := tmp_path / "update.msp").write_bytes(CONTENT)
    with cut_for(120) as (_lab, session), pytest.raises(CommandFailed, match="is in use") as raised:
        session.put_file(str(package), REMOTE)
    assert "Get-SmbOpenFile" in raised.value.remedy
