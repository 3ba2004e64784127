# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module update_package, from its options to the file on a server of the lab."""

import hashlib
import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal import inventory
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action.update_package import ActionModule
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm import session as winrm
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import SP4, opened
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import (
    machine,
    run_task,
    run_task_with_smb,
    site_catalogue,
)
from ansible_collections.mailops.exchange.tests.support.estates.modern import modern_lab, session_to, unchanged
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import on
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import both_timeouts, failing, slow

pytestmark = pytest.mark.ci

UPDATE = "exchange2003-sp2"
ON_SHARE = r"\\dc1\updates\E3SP2ENG.EXE"
ON_SERVER = r"C:\WINDOWS\mailops\exchange2003-sp2\E3SP2ENG.EXE"


@pytest.fixture
def task(server: LabSession, tmp_path: Path) -> dict[str, Any]:
    """Return the options for the package on the lab's share, with its hash."""
    account = server.world.accounts[server.world.account_key("updshare")]
    package = {"path": ON_SHARE, "sha256": server.world.packages.package(UPDATE)["sha256"]}
    return {
        "catalogue": site_catalogue(tmp_path, UPDATE, package=package),
        "share_user": account.name,
        "share_password": account.password,
    }


def update_package(server: LabSession, /, *, check_mode: bool = False, **options: Any) -> dict[str, Any]:
    return run_task(server, ActionModule, {"update": UPDATE, **options}, check_mode)


def has_package(server: LabSession) -> bool:
    return server.world.hosts["mbx1"].files.exists(ON_SERVER)


def test_the_server_copies_it_from_the_share_once(server: LabSession, task: dict[str, Any]) -> None:
    result = update_package(server, **task)

    assert any("copy " in line and ON_SHARE in line for line in server.changes)
    assert has_package(server)
    assert result["changed"] is True
    assert result["before"] == {"staged": False}
    assert result["after"] == {"staged": True}
    assert result["package"]["path"] == ON_SERVER
    assert task["share_password"] not in json.dumps(result)

    with unchanged(server.world):
        second = update_package(server, **task)
    assert second["failed"] is False
    assert second["changed"] is False


def test_check_mode_predicts_the_copy(server: LabSession, task: dict[str, Any]) -> None:
    result = update_package(server, **task, check_mode=True)

    assert result["changed"] is True
    assert result["package"]["path"] == ON_SERVER
    assert server.changes == []
    assert result["before"] == {"staged": False}
    assert result["after"] == {"staged": True}


def test_a_package_with_another_hash_is_not_kept(server: LabSession, task: dict[str, Any], tmp_path: Path) -> None:
    task["catalogue"] = site_catalogue(tmp_path, UPDATE, package={"path": ON_SHARE, "sha256": "ab" * 32})

    result = update_package(server, **task)

    assert result["failed"]
    assert "ab" * 32 in result["msg"]
    assert not has_package(server)


def test_a_package_of_the_control_node_goes_over_smb(tmp_path: Path) -> None:
    content = b"MZ, a service pack"
    path = tmp_path / "E3SP2ENG.EXE"
    path.write_bytes(content)
    catalogue = site_catalogue(
        tmp_path, UPDATE, package={"path": str(path), "sha256": hashlib.sha256(content).hexdigest()}
    )
    with modern_lab(hosts={"mbx1": {}}) as lab:
        host = lab.world.hosts["mbx1"]

        result = run_task_with_smb(lab, ActionModule, {"update": UPDATE, "catalogue": catalogue})

        assert result["failed"] is False
        assert result["changed"] is True
        assert host.files.read(ON_SERVER) == content


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"update": "exchange2003-sp9"}, "exchange2003-sp9"),
        ({}, "no package is specified"),
        ({"source": ON_SHARE}, "SHA-256"),
        ({"source": r"C:\missing.exe", "verify": "size"}, r"C:\missing.exe"),
    ],
)
def test_refused_before_any_change(server: LabSession, options: dict[str, Any], message: str) -> None:
    result = update_package(server, **options)

    assert result["failed"]
    assert message in result["msg"]
    assert server.changes == []


@pytest.mark.parametrize("command", ["net use", "copy E3SP2ENG", "move E3SP2ENG", "certutil"])
def test_a_failed_command_leaves_no_package(server: LabSession, task: dict[str, Any], command: str) -> None:
    with failing(command):
        result = update_package(server, **task)

    assert result["failed"]
    assert not has_package(server)


@both_timeouts
def test_a_slow_copy_is_waited_for(monkeypatch: pytest.MonkeyPatch, timeout: int, in_time: bool) -> None:
    monkeypatch.setattr(winrm, "_REAL_GRACE_SECONDS", 0.0)
    with modern_lab(update=UPDATE, hosts={"mbx1": {}}) as lab, slow("copy E3SP2ENG"):
        share = {"source": ON_SHARE, "share_user": r"CONTOSO\updshare", "share_password": lab.password("updshare")}

        result = on(
            session_to(lab, "mbx1"), ActionModule, {"update": UPDATE, "verify": "size", "timeout": timeout, **share}
        )

        assert result["failed"] is not in_time, result["msg"]
        assert ("did not finish within 30 s" in result["msg"]) is not in_time
        assert lab.world.hosts["mbx1"].files.exists(ON_SERVER) is in_time


def test_a_package_that_does_not_unpack_for_its_answer_file_fails_the_task(
    server: LabSession, task: dict[str, Any], tmp_path: Path
) -> None:
    package = {"path": ON_SHARE, "sha256": server.world.packages.package(UPDATE)["sha256"]}
    (tmp_path / "sp2.ini").write_text("[Version]\r\n[Global Properties]\r\n", encoding="ascii")
    task["catalogue"] = site_catalogue(tmp_path, UPDATE, package=package, answer_file="sp2.ini")

    with failing("E3SP2ENG", 1):
        result = update_package(server, **task)

    assert result["failed"]
    assert "unpack" in result["msg"]


def test_a_failed_copy_is_reported_with_its_exit_code(server: LabSession, task: dict[str, Any]) -> None:
    disk_full = 112
    with failing("copy E3SP2ENG", disk_full):
        result = update_package(server, **task)

    assert result["failed"] is True
    assert result.get("exit_code") == disk_full
    assert ON_SHARE in result["msg"]


@pytest.mark.parametrize(
    ("package", "message"),
    [
        ({"path": ON_SHARE, "size": 5}, "the catalogue says 5"),
        ({"path": r"\\dc1\updates\missing.exe"}, "does not exist"),
    ],
)
def test_a_wrong_file_on_the_share_is_not_copied(
    server: LabSession, task: dict[str, Any], tmp_path: Path, package: dict[str, Any], message: str
) -> None:
    task["catalogue"] = site_catalogue(tmp_path, UPDATE, package=package)
    result = update_package(server, **task, verify="size")
    assert result["failed"]
    assert message in result["msg"]


@pytest.mark.parametrize("verify", ["hash", "size"])
def test_a_damaged_package_on_the_server_is_replaced(
    server: LabSession, task: dict[str, Any], tmp_path: Path, verify: str
) -> None:
    size = update_package(server, **task)["package"]["size"]
    if verify == "size":
        task["catalogue"] = site_catalogue(tmp_path, UPDATE, package={"path": ON_SHARE, "size": size})
    machine(server).files.write(ON_SERVER, b"damaged")
    assert update_package(server, **task, verify=verify)["changed"]
    assert server.file_size(ON_SERVER) == size


def test_an_incomplete_copy_is_not_kept(
    server: LabSession, task: dict[str, Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    size = LabSession.file_size
    monkeypatch.setattr(
        LabSession, "file_size", lambda session, path: 5 if path.endswith(".part") else size(session, path)
    )
    result = update_package(server, **task, verify="size")
    assert result["failed"]
    assert "5 bytes instead of" in result["msg"]
    assert not has_package(server)


@pytest.mark.release
@pytest.mark.parametrize("copy_medium", [True, False])
def test_the_medium_of_a_cumulative_update_is_copied_on_request(tmp_path: Path, copy_medium: bool) -> None:
    update = "exchange2019-cu15"
    with modern_lab(update=update, hosts={"ex1": {"product": "2019", "build": "15.2.1544.25"}}) as lab:
        task = {
            "update": update,
            "catalogue": site_catalogue(tmp_path, update, **inventory.catalogue(lab)[update]),
            "share_user": r"CONTOSO\updshare",
            "share_password": lab.password("updshare"),
            "copy_medium": copy_medium,
        }
        result = on(session_to(lab), ActionModule, task)
    assert not result["failed"], result["msg"]
    assert result["changed"] is True
    assert result["package"]["path"].startswith("C:") == copy_medium


@pytest.mark.release
def test_exchange_55_gets_it_through_the_control_node(lab55: Lab) -> None:
    source = "\\\\dc1\\updates\\" + lab55.world.packages.package(SP4)["file"]
    task = {
        "update": SP4,
        "verify": "size",
        "share_user": r"CONTOSO\updshare",
        "share_password": lab55.password("updshare"),
    }
    for check in (True, False):
        assert on(opened(lab55), ActionModule, {**task, "source": f"{source}.exe"}, check=check)["failed"]
    assert [on(opened(lab55), ActionModule, {**task, "source": source})["changed"] for _run in range(2)] == [
        True,
        False,
    ]


@pytest.mark.release
@pytest.mark.parametrize(("service_pack", "is_needed"), [(1, True), (2, False)])
def test_an_answer_file_is_supplied_once_if_setup_has_yet_to_run(
    tmp_path: Path, service_pack: int, is_needed: bool
) -> None:
    (tmp_path / "sp2.ini").write_text("[Version]\r\n[Global Properties]\r\n", encoding="ascii")
    with modern_lab(update=UPDATE, hosts={"mbx1": {"service_pack": service_pack}}) as lab:
        task: dict[str, Any] = {
            "update": UPDATE,
            "source": ON_SHARE,
            "verify": "size",
            "share_user": r"CONTOSO\updshare",
            "share_password": lab.password("updshare"),
        }
        on(opened(lab), ActionModule, task)
        task["catalogue"] = site_catalogue(tmp_path, UPDATE, answer_file="sp2.ini")
        for changed in (is_needed, False):
            result = on(opened(lab), ActionModule, task)
            assert not result["failed"], result["msg"]
            assert result["changed"] == changed
            assert result["before"] == {"staged": not changed}


@pytest.mark.release
def test_check_mode_refuses_a_share_that_the_server_cannot_read(server: LabSession, task: dict[str, Any]) -> None:
    result = update_package(server, catalogue=task["catalogue"], check_mode=True)

    assert result["failed"]
    assert "cannot be read from mbx1" in result["msg"]
    assert "share account" in result["remedy"]
    assert server.changes == []
