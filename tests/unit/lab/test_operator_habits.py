# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab's operator at a prompt for Setup: his habits, where he finds the package, and what his Setups leave."""

import pytest

from ansible_collections.mailops.exchange.lab.exchange.operator_prompt import NOTE
from ansible_collections.mailops.exchange.lab.windows.wmi import operating_system

from .operator_site import CU15, FOLDER, OCTOBER, REPORT, SERVERS, SP2, SP4, Site

MARK = "C:\\mailops\\mark.txt"
DELETE_THE_MARK = (
    f"5. If Setup has ended without an error and the run still waits, delete {FOLDER}\\gone.txt and {MARK}."
)


@pytest.mark.parametrize(
    ("habits", "events"),
    [
        ([], ["ex1 good"]),
        (["restarts_first"], ["ex1 restart", "ex1 good"]),
        (["answers_yes"], ["ex1 good", "ex1 restart"]),
        (["leaves"], []),
        (["cancels", "answers_yes"], []),
        (["cancels", "tries_again"], ["ex1 good"]),
        (["logs_off"], ["ex1 bad"]),
        (["tries_again"], ["ex1 good"]),
        (["other_server_first"], ["ex2 good", "ex1 good"]),
    ],
    ids=str,
)
@pytest.mark.parametrize("key", SERVERS)
def test_he_has_the_habits_that_the_estate_gives_him(key: str, habits: list[str], events: list[str]) -> None:
    site = Site(key, habits=habits)
    site.call()
    assert site.events == events
    assert not site.host.files.exists(REPORT)


def test_he_works_on_two_servers_at_once() -> None:
    site = Site(SP2, {"minutes": 180}, habits=["both_servers_at_once"])
    site.call()
    assert [host.installing for host in site.world.hosts.values()] == [[SP2], [SP2]]


def test_he_has_his_habits_only_at_the_calls_that_the_estate_names() -> None:
    site = Site(SP2, habits=["answers_yes"], habits_at_calls=[2])
    for _call in range(3):
        site.call()
    assert site.events == ["ex1 good", "ex1 good", "ex1 restart", "ex1 good"]


def test_he_comes_late_when_the_call_has_been_withdrawn() -> None:
    site = Site(SP2, habits=["comes_late"])
    site.call()
    assert site.events == []
    site.host.files.delete(f"{FOLDER}\\{NOTE}")
    site.world.clock.sleep(1200)
    assert site.events == ["ex1 good"]


def test_a_cancelled_setup_begins_its_log() -> None:
    site = Site(SP2, habits=["cancels"])
    site.call()
    assert b"Beginning Exchange" in site.host.files.read("C:\\Exchange Server Setup Progress.log")
    assert site.event_ids("MSExchangeSetup") == [1000]


def test_the_wrong_package_is_the_service_pack_before() -> None:
    site = Site(SP2, habits=["runs_wrong_package"])
    site.call()
    assert site.events == ["ex1 good"]
    assert site.host.service_pack == 1


def test_he_runs_a_later_security_update() -> None:
    site = Site(OCTOBER, habits=["runs_later_update"])
    site.call()
    assert site.host.build == "15.2.2562.58"


@pytest.mark.parametrize(("habits", "reports"), [([], True), (["tries_again"], False)])
def test_he_reports_only_his_last_try(habits: list[str], reports: bool) -> None:
    site = Site(SP2, habits=habits)
    site.fail("exit", code=1603)
    site.call()
    assert site.host.files.exists(REPORT) is reports


@pytest.mark.parametrize(
    ("line", "has_cd", "installs"),
    [
        ("package: \\\\dc1\\updates\\E3SP2ENG.EXE", False, True),
        ("package: /srv/site/E3SP2ENG.EXE", False, False),
        ("package: C:\\Downloads\\E3SP2ENG.EXE", False, False),
        ("package: /srv/site/E3SP2ENG.EXE", True, True),
    ],
)
def test_he_takes_the_package_from_the_prompt_or_his_cd(line: str, has_cd: bool, installs: bool) -> None:
    site = Site(SP2, has_cd=has_cd)
    site.call(line, "2. Unpack the package")
    assert (site.host.service_pack == 2) is installs
    assert site.host.files.exists(REPORT) is not installs


def test_he_does_not_know_by_himself_that_a_package_only_unpacks() -> None:
    site = Site(SP2, has_cd=False)
    site.call(r"package: \\dc1\updates\E3SP2ENG.EXE")
    assert site.events == []
    assert b"only unpacked" in site.host.files.read(REPORT)


def test_he_types_the_commands_of_the_prompt_before_he_leaves() -> None:
    site = Site(SP4, habits=["leaves"])
    site.call("3. net stop MSExchangeSA /yes")
    assert not site.host.service_running("MSExchangeIS")


@pytest.mark.parametrize(
    ("habits", "fault", "stays"),
    [([], "", False), (["answers_yes"], "", False), (["overlooks_the_mark"], "", True), ([], "component_fails", True)],
)
def test_he_deletes_the_mark_after_a_setup_without_an_error(habits: list[str], fault: str, stays: bool) -> None:
    site = Site(SP2, habits=habits)
    site.host.files.make_dirs(FOLDER)
    site.host.files.write(MARK, b"failed")
    if fault:
        site.fail(fault)
    site.call(DELETE_THE_MARK)
    assert site.host.files.exists(MARK) is stays


def test_a_failed_step_is_known_until_a_setup_succeeds() -> None:
    site = Site(SP2, habits=["logs_off"], habits_at_calls=[2])
    site.fail("component_fails")
    known = []
    for _call in range(3):
        site.call()
        known.append("failed_step" in site.world.referee.report()["final"]["ex1"])
    assert site.events == ["ex1 bad", "ex1 bad", "ex1 good"]
    assert known == [True, True, False]


@pytest.mark.parametrize(
    ("key", "events", "source", "ids"),
    [
        (SP2, True, "MSExchangeSetup", [1000, 1001]),
        (SP2, False, "MSExchangeSetup", []),
        (SP4, True, "MSExchangeSetup", []),
        ("exchange2003-kb912442", True, "NtServicePack", [4377]),
        ("exchange2003-kb912442", False, "NtServicePack", []),
        ("exchange55-kb894689", True, "NtServicePack", []),
        (OCTOBER, True, "MsiInstaller", [1040, 1022, 1042]),
        (OCTOBER, False, "MsiInstaller", []),
        (CU15, True, "MSExchangeSetup", [1001]),
        (CU15, False, "MSExchangeSetup", []),
    ],
)
def test_which_events_an_installer_writes(key: str, events: bool, source: str, ids: list[int]) -> None:
    site = Site(key, {"events": events})
    site.call()
    assert site.events == ["ex1 good"]
    assert site.event_ids(source) == ids


def test_a_clock_that_is_corrected_during_setup_moves_the_start_of_windows() -> None:
    site = Site(OCTOBER)
    site.world.faults.load([{"host": "ex1", "on": "clock", "do": "step", "seconds": 45}])
    (before,) = operating_system(site.host)
    site.call()
    (after,) = operating_system(site.host)
    assert site.events == ["ex1 good"]
    assert site.host.clock_skew == 45
    assert after["LastBootUpTime"] != before["LastBootUpTime"]
