# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Owner notes: no text that cmd.exe could misread ever reaches it."""

import json
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files import approved_plan
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files.json_files import (
    json_lines,
    path_of,
    read_json,
    write_json,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused, Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.run_folder import RunFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.saved_plans import unpack
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.data_format import no_plan, no_step
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.plan_text import pack
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.state_files.owners import (
    STATE_FILE,
    check_state_file,
    make_state_file,
    read_state_file,
    remove_state_file,
    write_state_file,
)
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of

TEXTS = st.text(max_size=15)


@pytest.fixture
def session() -> LabSession:
    return LabSession(world_of(CLUSTER), "n1")


@given(
    st.dictionaries(st.text(max_size=20), TEXTS, max_size=5),
    st.dictionaries(st.text(max_size=20), st.lists(TEXTS, max_size=3), max_size=3),
    st.dictionaries(st.text(max_size=20), st.lists(TEXTS, max_size=3), max_size=1),
)
def test_a_state_file_is_read_back_unchanged(
    owners: dict[str, str], possible: dict[str, list[str]], offline: dict[str, list[str]]
) -> None:
    note = make_state_file(owners, possible, offline)
    lines = json_lines(note)
    assert check_state_file(json.loads("\n".join(lines))) == note
    for line in lines:
        assert line.isascii()
        assert not set(line) & set("%!^&|<>\r\n")


@pytest.mark.parametrize(
    "text",
    [
        "",
        "x",
        "[]",
        '{"EVS1": "N1"}',
        '{"owners": {"EVS1": 5}, "possible_owners": {}}',
        '{"owners": {}, "possible_owners": {"EVS1": "N1"}}',
        '{"owners": null, "possible_owners": {}}',
    ],
)
def test_an_invalid_state_file_is_refused(session: LabSession, text: str) -> None:
    session.make_dir(session.run_path("roll"))
    session.write_text(path_of(session, STATE_FILE), [text])
    with pytest.raises(Unreadable, match=r"is not a valid state file|does not contain the group owners"):
        read_state_file(session)
    assert remove_state_file(session) is True


def test_on_a_host(session: LabSession) -> None:
    note = make_state_file(
        {"Büro & Außendienst (Köln) 100": "N1", "EVS^2 <neu>": "N2"}, {"Büro & Außendienst (Köln) 100": ["N1", "N2"]}
    )
    assert read_state_file(session) is None
    assert remove_state_file(session) is False
    assert write_state_file(session, note) is True
    assert session.world.hosts["n1"].files.exists("C:\\WINDOWS\\mailops\\roll\\owners.json")
    assert read_state_file(session) == note
    assert write_state_file(session, note) is False
    with pytest.raises(Refused, match="different owners") as caught:
        write_state_file(session, make_state_file({"EVS1": "N2"}))
    assert r"C:\WINDOWS\mailops\roll\owners.json" in caught.value.remedy
    assert read_state_file(session) == note
    assert remove_state_file(session) is True
    assert read_state_file(session) is None


def test_an_approved_plan_lies_on_a_host_until_it_is_carried_out(session: LabSession) -> None:
    plan = {**no_plan(), "digest": "3f9c", "steps": [{**no_step(), "words": f"Büro {each}"} for each in range(2000)]}
    assert approved_plan.read(session) == ""
    assert approved_plan.remove(session) is False
    assert approved_plan.save(session, pack(plan)) is True
    assert approved_plan.save(session, pack(plan)) is False
    assert unpack(approved_plan.read(session)) == plan
    assert approved_plan.remove(session) is True
    assert approved_plan.read(session) == ""
    write_json(session, approved_plan.STATE_FILE, {"plan": 5})
    assert approved_plan.read(session) == ""


def test_two_tasks_that_check_the_same_server_leave_its_state_file_whole(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The servers of a wave all check the first updated one. A long file takes several calls."""
    world = world_of(CLUSTER)
    first = LabSession(world, "n1")
    second = LabSession(world, "n1")
    first.run_facts = RunFacts(tmp_path)
    second.run_facts = RunFacts(tmp_path)
    content = {f"database {number}": "not mounted" for number in range(300)}
    change = first.change
    other_writes = []

    with ThreadPoolExecutor() as pool:

        def change_and_let_other_task_run(line: str, what: str) -> None:
            change(line, what)
            if ".new" in line and not other_writes:
                other_writes.append(pool.submit(write_json, second, "server.json", content))
                wait(other_writes, timeout=0.5)

        monkeypatch.setattr(first, "change", change_and_let_other_task_run)
        write_json(first, "server.json", content)
    other_writes[0].result()
    assert read_json(first, "server.json") == content
