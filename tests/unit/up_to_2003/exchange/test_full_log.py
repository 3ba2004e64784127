# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which Application logs are full and discard new entries, and the warning of them before an update."""

import pytest

from ansible_collections.mailops.exchange.lab.windows.eventlog import KEY
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreachable, Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.servers.full_log import (
    read_size_if_full,
)
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import (
    estate,
    judged,
    old_estate,
    row,
)
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession, world_of

APPLICATION = f"{KEY}\\Application"
SIZE = 128 * 1024
#: The log in the estate, what is changed in the registry, and whether the log is full.
LOGS = {
    "its entries are too young": ({"days": 5}, {}, True),
    "only a few have expired": ({"days": 7.5}, {}, True),
    "many have expired": ({"days": 10}, {}, False),
    "many have expired long ago": ({"days": 3000}, {}, False),
    "it is never overwritten": ({"days": 3000, "retention_days": None}, {}, True),
    "it overwrites as needed": ({"days": 0.1, "retention_days": 0}, {}, False),
    "it has room": ({"days": 5, "used_percent": 40}, {}, False),
    "it was enlarged": ({"days": 5}, {"MaxSize": 2 * SIZE}, False),
    "Windows archives it": ({"retention_days": None}, {"AutoBackupLogFiles": 1}, False),
    "archiving is ignored with this retention": ({"days": 5}, {"AutoBackupLogFiles": 1}, True),
    "it has no size": ({"days": 5}, {"MaxSize": None}, False),
    "its size is no number": ({"days": 5}, {"MaxSize": "large"}, False),
    "it has no retention": ({"days": 5}, {"Retention": None}, False),
    "it has the usual file": ({"days": 5}, {"File": None}, True),
    "its file is not found": ({"days": 5}, {"File": r"D:\Logs\App.evt"}, False),
    "its path has another variable": ({"days": 5}, {"File": r"%SystemDrive%\App.evt"}, False),
}


def session_with_log(**keys):
    hosts = {"mbx1": {"event_logs": {"Application": {"size_kb": SIZE // 1024, **keys}}}}
    return LabSession(world_of({"hosts": hosts}), "mbx1", read_only=True)


@pytest.mark.parametrize(("keys", "values", "is_full"), LOGS.values(), ids=LOGS)
def test_a_log_is_full_if_it_has_no_room_and_may_overwrite_little(keys, values, is_full):
    session = session_with_log(**keys)
    registry = session.world.hosts["mbx1"].registry
    for name, data in values.items():
        if data is None:
            registry.delete(APPLICATION, name)
        else:
            registry.set(APPLICATION, name, "REG_DWORD" if isinstance(data, int) else "REG_EXPAND_SZ", data)

    assert read_size_if_full(session) == (SIZE if is_full else None)


def test_wmic_prints_only_a_small_part_of_a_log_that_has_mostly_expired(monkeypatch):
    session = session_with_log(size_kb=1024, days=100)
    run = session.run
    printed = []

    def run_and_count(line, **options):
        output = run(line, **options)
        printed.append(output.stdout.count("EventCode="))
        return output

    monkeypatch.setattr(session, "run", run_and_count)
    assert read_size_if_full(session) is None
    # The log has about 4,000 entries.
    assert 100 <= sum(printed) < 1000


def test_a_size_that_cannot_be_read_is_no_full_log(monkeypatch):
    def deny(path):
        raise Unreadable(f"the size of {path} cannot be read")

    session = session_with_log(days=5)
    monkeypatch.setattr(session, "file_size", deny)
    assert read_size_if_full(session) is None


def test_a_host_that_does_not_respond_is_an_error():
    session = session_with_log(days=5)
    session.world.hosts["mbx1"].crash(comes_back=False)
    with pytest.raises(Unreachable):
        read_size_if_full(session)


def test_the_failed_check_says_how_to_enlarge_the_log():
    given = estate()
    given["hosts"]["mbx1"]["facts"]["full_log"] = 512 * 1024

    result = judged(given)

    check = row(result, "services_enabled", "mbx1")
    assert check["result"] == "failed"
    assert "Application log is full (512 KB)" in check["observed"]
    assert "raise its maximum size" in check["remedy"]
    assert result["verdict"] == "failed"


def test_a_front_end_without_a_store_needs_no_log():
    given = estate()
    host = given["hosts"]["mbx1"]
    host["facts"]["full_log"] = SIZE
    host["front_end"] = True
    host["exchange"]["services"] = {"MSExchangeIS": {"state": "stopped", "start_type": "disabled"}}
    assert "is full" not in str(judged(given)["gates"])


def test_exchange_55_needs_no_log():
    given = old_estate()
    given["hosts"]["old1"]["facts"]["full_log"] = SIZE
    assert "is full" not in str(judged(given)["gates"])
