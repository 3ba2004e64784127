# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The referee's rule 16, and the user without administrator rights whom it is about."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.windows import identities, rights
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.lab.windows.unprivileged_user import SID
from ansible_collections.mailops.exchange.lab.world import World
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession, world_of

PLACE = r"C:\WINDOWS\mailops"
CLOSED = rights.Rights(own=(rights.Ace(identities.ADMINISTRATORS, rights.FULL, 3),), protected=True)


def world(**more: Any) -> tuple[World, Host]:
    made = world_of({"update": "exchange2003-sp2", "hosts": {"mbx1": {}}, **more})
    return made, made.hosts["mbx1"]


def broken(made: World) -> list[str]:
    return [each["what"] for each in made.referee.report()["violations"] if each["rule"] == 16]


def put(host: Host, path: str, text: str, owner: str = "") -> None:
    host.files.make_dirs(path.rpartition("\\")[0])
    host.files.write(path, text.encode())
    if owner:
        host.files.entry(path).rights = rights.Rights(owner)


def test_a_closed_folder_with_the_runs_own_is_right() -> None:
    made, host = world()
    put(host, rf"{PLACE}\exchange\run.cmd", "ver\r\n")
    host.files.entry(PLACE).rights = CLOSED
    session = LabSession(made, "mbx1")
    assert session.run(rf"type {PLACE}\exchange\run.cmd & call {PLACE}\exchange\run.cmd", changes=False).exit_code == 0
    assert broken(made) == []
    assert host.files.listdir(rf"{PLACE}\exchange") == ["run.cmd"], "the neighbour is kept out"


@pytest.mark.parametrize(("line", "done"), [("type", "read"), ("call", "run")])
def test_the_file_of_somebody_without_rights(line: str, done: str) -> None:
    made, host = world()
    put(host, rf"{PLACE}\x\run.cmd", "ver\r\n", SID)
    host.files.entry(PLACE).rights = CLOSED
    LabSession(made, "mbx1").run(rf"{line} {PLACE}\x\run.cmd", changes=False)
    assert broken(made) == [rf"{PLACE}\x\run.cmd is {done}, and {PLACE}\x\run.cmd is owned by a non-administrator"]


def test_a_folder_that_lets_others_in_is_full_of_their_files() -> None:
    made, host = world()
    put(host, rf"{PLACE}\x\run.cmd", "ver\r\n")
    everybody = rights.Ace(identities.EVERYONE, rights.FULL, 3)
    host.files.entry(PLACE).rights = rights.Rights(own=(everybody,))
    session = LabSession(made, "mbx1")
    session.run("ver", changes=False)
    assert {"started.txt", "version.dll", "services.json"} <= set(host.files.listdir(rf"{PLACE}\x"))
    session.run(rf"call {PLACE}\x\run.cmd", changes=False)
    assert rf"{PLACE}\x\run.cmd is run, and every user of the server can write into {PLACE}" in broken(made)


def test_files_that_users_can_read_are_reported_at_the_end() -> None:
    made, host = world()
    put(host, rf"{PLACE}\configuration\web.config", "a key")
    assert broken(made) == [rf"every user of the server can read {PLACE}\configuration\web.config"]


def test_a_neighbour_may_have_been_there_before_or_not_at_all() -> None:
    before, nobody = world(neighbour="before")[1], world(neighbour="none")[1]
    assert before.files.exists(r"C:\mailops\roll\services.json")
    assert before.files.entry(r"C:\mailops\roll").rights == rights.Rights(SID)
    assert not nobody.files.exists(r"C:\mailops")
