# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers of many years: their updates of Windows, their clusters, and event logs that can be full."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import EstateError, load_estate
from ansible_collections.mailops.exchange.lab.windows.eventlog import KEY, Event
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.tests.support.estates.world_builder import estate, mail, make, wait

SOFTWARE = "HKLM\\SOFTWARE\\Microsoft"
LOG_FILE = "C:\\WINNT\\system32\\config\\AppEvent.Evt"
DAY = 86400


def server(**keys: Any) -> Host:
    hosts = {"mbx1": {"os": "2000", "product": "2000", "service_pack": 2, **keys}}
    return make(update="exchange2000-sp3", hosts=hosts, clusters={}).hosts["mbx1"]


def with_log(**keys: Any) -> Host:
    return server(event_logs={"Application": {"size_kb": 64, **keys}})


def entries(host: Host) -> list[Event]:
    return [event for event in host.events if event.log == "Application"]


def takes_an_entry(host: Host) -> bool:
    host.log_event("Application", "Test", 1, "information", "text")
    return entries(host)[-1].source == "Test"


def reports(host: Host) -> list[list[str]]:
    return [event.strings for event in host.events if (event.log, event.id) == ("System", 6000)]


def test_each_update_of_windows_has_three_keys_and_its_files() -> None:
    registry = server(age={"windows_updates": 3, "files_per_update": 2, "programs": 4}).registry
    articles = ["KB950000", "KB950001", "KB950002"]

    assert registry.keys(f"{SOFTWARE}\\Updates\\Windows 2000\\SP5") == articles
    assert registry.keys(f"{SOFTWARE}\\Updates\\Windows 2000\\SP5\\KB950002\\Filelist") == ["0", "1"]
    assert registry.keys(f"{SOFTWARE}\\Windows NT\\CurrentVersion\\HotFix") == articles
    assert len(registry.keys(f"{SOFTWARE}\\Windows\\CurrentVersion\\Uninstall")) == len([*articles, "Exchange"]) + 4


def test_setup_has_left_its_log() -> None:
    log = server(age={"setup_log_mb": 0.5}).files.entry("C:\\Exchange Server Setup Progress.log")
    assert log.size == pytest.approx(2**19, abs=100)


def test_a_cluster_has_as_many_resources_as_the_estate_says() -> None:
    settings = estate()
    settings["clusters"]["mail"]["resources"] = 60
    world = make(settings)

    assert len(world.hosts["n1"].registry.keys("HKLM\\Cluster\\Resources")) == 60
    assert len(world.hosts["n1"].registry.keys("HKLM\\Cluster\\Networks")) == 2
    assert len(mail(world).groups["EVS1"].resources) == len(mail(make()).groups["EVS1"].resources)


@pytest.mark.parametrize(
    ("keys", "is_full"),
    [
        ({"days": 5}, True),
        ({"days": 3000, "retention_days": None}, True),
        ({"days": 8}, False),
        ({"days": 0, "retention_days": 0}, False),
        ({"days": 5, "used_percent": 90}, False),
    ],
)
def test_a_log_without_room_discards_entries_unless_it_may_overwrite(keys: dict[str, Any], is_full: bool) -> None:
    host = with_log(**keys)

    assert takes_an_entry(host) is not is_full
    assert reports(host) == ([["Application"]] if is_full else [])


def test_an_overwritten_log_keeps_its_size_and_counts_on() -> None:
    host = with_log(retention_days=0)
    assert takes_an_entry(host)
    assert [event.record for event in entries(host)] == list(range(3, 259))


def test_a_full_log_takes_an_entry_when_its_oldest_has_expired() -> None:
    host = with_log(days=6.999)
    assert not takes_an_entry(host)
    host.world.clock.sleep(0.002 * DAY)
    assert takes_an_entry(host)


def test_a_full_log_is_reported_again_after_a_restart() -> None:
    host = with_log(days=5)
    host.shutdown()
    wait(host.world, lambda: host.settled)
    assert not takes_an_entry(host)
    assert len(reports(host)) == 2


@pytest.mark.parametrize(("used_percent", "kilobytes"), [(0, 64), (30, 192), (100, 512)])
def test_the_registry_and_the_file_show_the_size_of_a_log(used_percent: int, kilobytes: int) -> None:
    host = with_log(size_kb=512, used_percent=used_percent)

    assert host.files.entry(LOG_FILE).size == kilobytes * 1024
    assert host.registry.value(f"{KEY}\\Application", "MaxSize") == ("REG_DWORD", 512 * 1024)
    assert host.registry.value(f"{KEY}\\Application", "Retention") == ("REG_DWORD", 7 * DAY)


@pytest.mark.parametrize("keys", ["age: {programs: 1}", "event_logs: {System: }"])
def test_exchange_2013_and_later_cannot_be_aged(tmp_path: Path, keys: str) -> None:
    (tmp_path / "my.yml").write_text(f"hosts:\n  a: {{product: se, {keys}}}\n", encoding="utf-8")
    with pytest.raises(EstateError, match="expected it with 2003 or earlier only"):
        load_estate(tmp_path / "my.yml")
