# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A share with an account of its own, which the control node reads for a host of the rpc channel."""

import hashlib
import os
import socket
from collections.abc import Iterator
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.package import stage
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.shares import (
    open_share,
    why_share_is_unreadable,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.trial import shared_files
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed, Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.installer.connector_setup import (
    stage_maps,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import RpcSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.smb import Wire
from ansible_collections.mailops.exchange.tests.support.sessions import rpc_lab

SHARE = r"\\dc1\updates"
HOTFIX = "exchange2003-sp2-kb912442"


@pytest.fixture(scope="module")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    with rpc_lab.lab_with_one_host(tmp_path_factory.mktemp("lab"), speed=0) as running:
        yield running


def opened(lab: Lab, **options: Any) -> RpcSession:
    way = {"share_address": lab.controller_address, "share_port": lab.smb_port}
    return rpc_lab.opened(lab, **way, **options)


@pytest.fixture(scope="module")
def data(lab: Lab) -> bytes:
    """Put a package of several blocks onto the share, and return its content."""
    content = os.urandom(1_200_000)
    lab.world.controller_hosts["dc1"].files.write("D:\\updates\\E3SP2ENG.EXE", content)
    return content


def update_of(data: bytes, **package: Any) -> dict[str, Any]:
    update = load()["exchange2003-sp2"]
    given = {"path": f"{SHARE}\\E3SP2ENG.EXE", "sha256": hashlib.sha256(data).hexdigest(), "size": len(data)}
    return {**update, "package": {**update["package"], **given, **package}}


def account(lab: Lab) -> tuple[str, str]:
    return f"{lab.world.prefix}\\updshare", lab.password("updshare")


def test_a_package_comes_without_the_shares_password(lab: Lab, data: bytes, monkeypatch: pytest.MonkeyPatch) -> None:
    user, password = account(lab)
    update, sent = update_of(data), []
    send = Wire.send

    def noted(wire: Wire, command: int, words: bytes, content: bytes, *more: Any, **others: Any) -> int:
        sent.append(content)
        return send(wire, command, words, content, *more, **others)

    monkeypatch.setattr(Wire, "send", noted)
    with opened(lab) as session:
        folder = session.run_path(update["id"])
        assert why_share_is_unreadable(session, SHARE, user, password) == ""
        assert shared_files(session, [update], user, password)[update["package"]["path"].casefold()]["size"] == len(
            data
        )
        result = stage(session, update, None, folder, user, password)
        assert result["changed"] is True
        assert result["after"]["staged"] is True
        assert session.file_hash(result["after"]["path"]) == update["package"]["sha256"]
        assert stage(session, update, None, folder, user, password)["changed"] is False
        with pytest.raises(Refused, match="would be stored in a file"):
            open_share(session, SHARE, user, password)
    everything = b"".join(sent)
    assert not any(password.encode(encoding) in everything for encoding in ("utf-8", "utf-16-le"))


def test_map_files_come_in_the_same_way(lab: Lab, data: bytes) -> None:
    with opened(lab) as session:
        maps = {"local": f"{SHARE}\\E3SP2ENG.EXE", "remote": None}
        (path,) = stage_maps(session, maps, *account(lab)).values()
        assert session.file_size(path) == len(data)
        with pytest.raises(Refused, match="there is no file"):
            stage_maps(session, {"local": f"{SHARE}\\no.map"}, *account(lab))


@pytest.mark.parametrize(
    ("path", "password", "said", "remedy"),
    [
        (f"{SHARE}\\none.exe", None, "does not exist", "Check the path"),
        (
            f"{SHARE}\\E3SP2ENG.EXE",
            "wrong",
            "opened as CONTOSO.updshare: the logon was refused",
            "share_user",
        ),
        (r"\\dc1\nothing\E3SP2ENG.EXE", None, "there is no such share", "DFS paths"),
        (r"\\dc1\C$\E3SP2ENG.EXE", None, "access is denied", "its right to read the share"),
    ],
)
def test_share_errors_are_reported_in_one_sentence(
    lab: Lab, data: bytes, path: str, password: str | None, said: str, remedy: str
) -> None:
    user, right = account(lab)
    with opened(lab) as session, pytest.raises(CommandFailed, match=said) as caught:
        stage(session, update_of(data, path=path), None, session.run_path("x"), user, password or right)
    assert remedy in caught.value.remedy
    assert right not in caught.value.message


def closed_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        port: int = listener.getsockname()[1]
    return port


def test_a_file_server_that_nobody_finds(lab: Lab, data: bytes) -> None:
    user, password = account(lab)
    for way, remedy in (
        ({"share_address": "nowhere.invalid"}, "full name"),
        ({"share_address": "127.0.0.1", "share_port": closed_port()}, "open port 445"),
    ):
        with rpc_lab.opened(lab, short_timeout=2, **way) as session, pytest.raises(CommandFailed) as caught:
            stage(session, update_of(data), None, session.run_path("x"), user, password)
        assert remedy in caught.value.remedy


@pytest.mark.ci
@pytest.mark.parametrize("lost", ["question", "answer"])
def test_a_connection_that_breaks_is_made_again(
    lab: Lab, data: bytes, lost: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The copy continues, whether the connection to the file server or to the host breaks."""
    user, password = account(lab)
    update = update_of(data)
    with opened(lab) as session:
        folder = session.run_path(f"broken-{lost}")
        for at in (30, 40):
            with monkeypatch.context() as patch:
                rpc_lab.Breaks(at, lost).install(patch)
                assert stage(session, update, None, folder, user, password)["after"]["staged"] is True
            session.delete(f"{folder}\\E3SP2ENG.EXE")
