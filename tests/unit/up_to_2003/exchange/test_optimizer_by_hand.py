# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The Performance Optimizer on a cluster node: it is due until its log shows that an operator has run it."""

from types import SimpleNamespace
from typing import Any, cast

import pytest

from ansible_collections.mailops.exchange.plugins.action import backup_due
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.exchange_info import WINDOWS_KEY
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.registry_fields import Key
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.run_folder import RunFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.legacy_loader import legacy_for_setting
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55 import optimizer_by_hand
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.follow_up_tasks import task_for

SP4 = "exchange55-sp4"
LOG = r"C:\WINNT\System32\perfopt.log"


class Host:
    """Stand-in for a host, with a note and the size of the log."""

    host = "n1"
    legacy_folder = None
    is_legacy = True

    def __init__(self, size: int | None = None) -> None:
        self.size, self.files, self.existing_folders = size, dict[str, str](), set[str]()
        self.run_facts = RunFacts()

    def registry_key(self, key: str) -> Key:
        assert key == WINDOWS_KEY
        return Key(key, self.host, {"SystemRoot": ("REG_SZ", r"C:\WINNT")})

    def run_path(self, name: str) -> str:
        return rf"C:\mailops\{name}"

    def file_size(self, path: str) -> int | None:
        assert path == LOG
        return self.size

    def read_text(self, path: str) -> str | None:
        return self.files.get(path)

    def write_text(self, path: str, lines: list[str]) -> None:
        self.files[path] = "\n".join(lines)

    def make_dir(self, path: str) -> None:
        assert path == r"C:\mailops\roll"

    def delete(self, path: str) -> None:
        self.files.pop(path, None)


def seen(host: Host) -> dict[str, Any] | None:
    return optimizer_by_hand.observe(cast("Any", host))


@pytest.mark.parametrize(("before", "after"), [(None, 70), (500, 570), (500, 60)])
def test_the_optimizer_is_required_until_its_log_changes(before: int | None, after: int) -> None:
    host = Host(before)
    assert seen(host) is None
    assert optimizer_by_hand.mark(cast("Any", host), SP4) is True
    assert seen(host) == {"update": SP4, "ran": False}
    host.size = after
    assert optimizer_by_hand.mark(cast("Any", host), SP4) is False, "the first note counts"
    assert seen(host) == {"update": SP4, "ran": True}
    host.size = None
    assert seen(host) == {"update": SP4, "ran": False}, "a log that was deleted shows nothing"
    optimizer_by_hand.forget(cast("Any", host))
    assert seen(host) is None


def test_an_invalid_state_file_is_refused() -> None:
    host = Host()
    host.files[host.run_path(rf"roll\{optimizer_by_hand.STATE_FILE}")] = '{"update": "exchange55-sp4", "log": null}'
    with pytest.raises(Unreadable, match="requires the Performance Optimizer") as caught:
        seen(host)
    assert caught.value.remedy


@pytest.mark.parametrize("state", ["due", "seen"])
@pytest.mark.parametrize(("ran", "elsewhere"), [(False, False), (True, False), (False, True)])
def test_the_optimizer_is_listed_beside_the_backup(
    monkeypatch: pytest.MonkeyPatch, state: str, ran: bool, elsewhere: bool
) -> None:
    """One run on any node is enough, because the cluster copies its registry to the other nodes."""
    forgotten: list[object] = []
    monkeypatch.setattr(legacy_for_setting(), "read_manual_optimizer", lambda session: {"update": SP4, "ran": ran})
    monkeypatch.setattr(legacy_for_setting(), "forget_manual_optimizer", forgotten.append)
    monkeypatch.setattr(backup_due, "read_exchange", lambda session, hotfixes: {"clustered": True})
    action = backup_due.ActionModule.__new__(backup_due.ActionModule)
    backup = {"backup": None, "due": [task_for("n1", "full backup due.")], "msg": "n1: full backup due."}
    known = {SP4: {"title": "Exchange 5.5 Service Pack 4"}}
    for name, value in {
        "_handle_backup": lambda session, options: dict(backup),
        "read_with_retries": lambda session, read, seconds: read(),
        "known_updates": lambda options, keys: known,
    }.items():
        monkeypatch.setattr(action, name, value)
    options = {"state": state, "optimizer_ran": elsewhere, "reach_timeout": 1}
    result = action.perform(cast("Any", SimpleNamespace(host="n1", is_legacy=True)), options)
    assert ("Q278464" in str(result["due"])) is not (ran or elsewhere)
    assert result["due"][0] == backup["due"][0]
    assert result["msg"].startswith("n1: full backup due.")
    assert bool(forgotten) is bool(result.get("changed")) is (state == "seen" and (ran or elsewhere))
