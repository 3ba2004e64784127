# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Mailbox Manager and InterOrg Replication of Exchange 5.5, updated to the level of a service pack."""

from collections.abc import Iterator
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.operator_call import (
    WAITING_FILE,
    ServerLost,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed, Refused, WaitTimeout
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55 import addons
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.exchange55.server import (
    read_saved_services,
)
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_lab import Breaks, Cut

from ....support.estates.exchange55 import SP4, account, down, exchange55_lab, on_host, opened, staged, update_of

pytestmark = pytest.mark.ci

MORE = "    addons: [mailbox_manager, interorg_replication]\n"
SITE = r'"{folder}\setup.exe" /unattend'
NAMES = ["mailbox_manager", "interorg_replication"]


@pytest.fixture
def lab(tmp_path: Path) -> Iterator[Lab]:
    with exchange55_lab(tmp_path, MORE) as running:
        yield running


def upgrade(lab: Lab, name: str, **options: Any) -> dict[str, Any]:
    with opened(lab) as session:
        return addons.upgrade(session, name, [update_of()], **{**account(lab), "timeout": 1800.0, **options})


@pytest.mark.parametrize(
    ("name", "options"),
    [
        ("mailbox_manager", {"method": "operator"}),
        ("mailbox_manager", {"method": "command", "line": SITE}),
        ("interorg_replication", {}),
    ],
)
def test_from_the_staged_package(lab: Lab, name: str, options: dict[str, Any]) -> None:
    package = staged(lab)
    result = upgrade(lab, name, package=package, **options)
    assert result["success"], result
    assert result["before"] == {"version": "5.5.2650.24", "due": True}
    assert result["after"] == {"version": "5.5.2653.23", "due": False}
    assert result["exit_code"] == (0 if "line" in options else None)
    assert upgrade(lab, name, package=package, **options)["changed"] is False
    with opened(lab) as session:
        assert read_saved_services(session) is None
        left = session.list_dir(addons.job_folder(session, name)) or []
        assert [entry.name for entry in left if entry.name != "unpack"] == []
    assert down(lab) == []


@pytest.mark.parametrize("name", NAMES)
def test_an_add_on_that_is_not_installed_is_skipped(tmp_path: Path, name: str) -> None:
    with exchange55_lab(tmp_path) as lab:
        assert upgrade(lab, name)["changed"] is False


@pytest.mark.parametrize("name", NAMES)
def test_an_add_on_missing_from_the_package_is_reported(lab: Lab, name: str) -> None:
    for source in (None, r"C:\elsewhere"):
        with pytest.raises(Refused, match=r"there is no .* in the unpacked Exchange 5\.5 Service Pack 4") as caught:
            upgrade(lab, name, source=source)
        assert "mailops_exchange_addon_source" in caught.value.remedy
    assert down(lab) == []


def test_the_built_in_unpacking_hangs_and_is_neither_used_nor_awaited(
    lab: Lab, monkeypatch: pytest.MonkeyPatch
) -> None:
    options = {"package": staged(lab), "timeout": 120.0, **account(lab)}
    with opened(lab) as session:
        upgrade_it = partial(addons.upgrade, session, "interorg_replication", [load()[SP4]], **options)
        with monkeypatch.context() as earlier_release, pytest.raises(WaitTimeout, match="the unpacking"):
            earlier_release.setattr(addons, "has_own_extract", lambda update: True)
            upgrade_it()
        result = upgrade_it()
        assert result["changed"] is False
        assert result["success"] is True
        assert result["after"]["due"] is True
        on_host(lab, f"{options['package']} /x:C:\\sp4 /q")
        assert upgrade_it(source="C:\\sp4")["after"]["due"] is False
    assert down(lab) == []


def test_files_that_somebody_unpacked_elsewhere(lab: Lab) -> None:
    package = staged(lab)
    on_host(lab, f"{package} /x:C:\\sp4 /q")
    assert upgrade(lab, "interorg_replication", source="C:\\sp4\\")["success"] is True
    assert down(lab) == []


def test_a_failed_setup_is_reported_and_rerun(lab: Lab) -> None:
    package = staged(lab)
    result = upgrade(lab, "mailbox_manager", method="command", line=r"cmd /c exit 1603", package=package)
    assert result["success"] is False
    assert "fatal error" in result["problems"][0]["what"]
    assert upgrade(lab, "mailbox_manager", method="command", line=SITE, package=package)["success"] is True
    assert down(lab) == []


def test_a_server_that_goes_silent_at_the_prompt_is_reported_as_lost(tmp_path: Path) -> None:
    with exchange55_lab(tmp_path, f"{MORE}operator: null\n") as lab:
        package = staged(lab)
        (host,) = lab.world.hosts.values()
        with lab.world.clock.lock:
            lab.world.clock.after(600, lambda: host.crash(comes_back=False))
        with pytest.raises(ServerLost) as lost:
            upgrade(lab, "mailbox_manager", package=package, method="operator", timeout=900.0)
        assert lost.value.remedy.startswith("Setup may have begun.")


def test_a_manual_setup_times_out_without_an_operator(tmp_path: Path) -> None:
    with exchange55_lab(tmp_path, f"{MORE}operator: null\n") as lab:
        package = staged(lab)
        with pytest.raises(WaitTimeout) as caught:
            upgrade(lab, "mailbox_manager", package=package, timeout=60.0)
        assert "mailops_exchange_addons: leave" in caught.value.remedy
        with opened(lab) as session:
            assert session.read_text(f"{addons.job_folder(session, 'mailbox_manager')}\\{WAITING_FILE}") is None
        assert down(lab) == []


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"method": "command"}, "no command line is known"),
        ({"method": "command", "line": "{drive}"}, "unknown placeholder"),
        ({"account": None}, "an account and its password"),
    ],
)
def test_a_setup_that_cannot_start_is_refused_before_services_stop(
    lab: Lab, options: dict[str, Any], message: str
) -> None:
    with pytest.raises(Refused, match=message):
        upgrade(lab, "mailbox_manager", package="C:\\none.exe", **options)
    assert down(lab) == []


def test_mistakes_of_the_caller(lab: Lab) -> None:
    with opened(lab) as session:
        with pytest.raises(Refused, match="not a known add-on"):
            addons.upgrade(session, "chat", [update_of()])
        with pytest.raises(Refused, match=r"no Exchange 5\.5 service pack"):
            addons.upgrade(session, "mailbox_manager", [update_of("exchange55-kb894689")])


def test_a_file_that_cannot_be_copied_leaves_the_service_running(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    package = staged(lab)
    monkeypatch.setattr(addons, "command", lambda *parts: "cmd /c exit 1")
    with pytest.raises(CommandFailed, match=r"copying Exscfg\.exe"):
        upgrade(lab, "interorg_replication", package=package)
    assert down(lab) == []
    monkeypatch.undo()
    assert upgrade(lab, "interorg_replication", package=package)["success"] is True


@pytest.mark.parametrize("name", NAMES)
def test_a_run_that_is_killed_at_any_moment(tmp_path: Path, name: str) -> None:
    for part in (0.4, 0.8):
        folder = tmp_path / str(part)
        folder.mkdir()
        with exchange55_lab(folder, MORE) as lab:
            package = staged(lab)
            with pytest.MonkeyPatch.context() as patch:
                Breaks(int(150 * part), kill=True).install(patch)
                with suppress(Cut):
                    upgrade(lab, name, package=package, method="command", line=SITE)
            result = upgrade(lab, name, package=package, method="command", line=SITE)
            assert result["success"]
            assert (result["after"] or {})["due"] is False
            assert down(lab) == []
            with opened(lab) as session:
                assert read_saved_services(session) is None
