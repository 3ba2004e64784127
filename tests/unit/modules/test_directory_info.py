# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module directory_info: what the lab's directory shows, and the wait for an expected version."""

import ssl
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import directory_info
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.directory import DirectoryFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.incoming import read_as
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import directory_options
from ansible_collections.mailops.exchange.tests.support.estates.modern import modern_lab, unchanged
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import run
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabClock
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import LATE, both_timeouts, take_short_steps

pytestmark = pytest.mark.ci


@pytest.fixture
def read(tmp_path: Path, request: pytest.FixtureRequest) -> Any:
    """Return a function that reads the directory of a lab, by default with one server on service pack 1."""
    with Lab(complete({"speed": 0, "hosts": getattr(request, "param", {"mbx1": None})})) as lab:

        def ask(*, check: bool = False, **options: Any) -> dict[str, Any]:
            with unchanged(lab.world):
                result = run(directory_info.ActionModule, directory_options(lab, tmp_path) | options, check=check)
            if "directory" in result:
                assert read_as(DirectoryFacts, result["directory"], "directory") == result["directory"]
            return result

        yield ask


def test_an_expected_version_passes_also_in_check_mode(read: Any) -> None:
    result = read(expect={"mbx1": 1})
    assert not result["failed"]
    assert result["directory"]["servers"]["MBX1"]["service_pack"] == 1
    assert read(expect={"mbx1": 1}, check=True)["directory"] == result["directory"]


@pytest.mark.parametrize("expect", [{"mbx1": 2}, {"mbx9": 1}])
def test_a_missing_expected_version_is_reported(read: Any, expect: dict[str, int]) -> None:
    result = read(expect=expect, expect_timeout=0)
    assert result["failed"]
    assert next(iter(expect)) in result["msg"]
    assert "replication" in result["remedy"]


@pytest.mark.parametrize("read", [{"mbx1": {"service_pack": 2}, "mbx2": None}], indirect=True)
def test_every_server_needs_its_expected_version(read: Any) -> None:
    result = read(expect={"mbx1": 2, "mbx2": 2}, expect_timeout=0)
    assert result["failed"]
    assert "mbx2" in result["msg"]
    assert "mbx1" not in result["msg"]


@both_timeouts
def test_a_version_that_replicates_late_is_waited_for(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, timeout: int, in_time: bool
) -> None:
    with Lab(complete({"speed": 0, "hosts": {"mbx1": {"service_pack": 2}}})) as lab:
        clock = LabClock(lab.world)
        # The module has no session, whose clock would be the lab's.
        monkeypatch.setattr(directory_info, "time", SimpleNamespace(monotonic=clock.now, sleep=clock.sleep))
        take_short_steps(lab.world)
        started = clock.now()
        read_servers = directory_info.Forest.servers

        def lag_behind(forest: Any) -> Any:
            servers = read_servers(forest)
            if clock.now() < started + LATE:
                servers["MBX1"]["service_pack"] = 1
            return servers

        monkeypatch.setattr(directory_info.Forest, "servers", lag_behind)
        task = {**directory_options(lab, tmp_path), "expect": {"MBX1": 2}, "expect_timeout": timeout}

        result = run(directory_info.ActionModule, task)

        assert result["failed"] is not in_time, result["msg"]


def test_directory_preparation_is_not_read_without_exchange_2013_or_later(read: Any) -> None:
    assert read()["directory"]["preparation"] is None


@pytest.mark.parametrize("read", [{"mbx1": None, "ex1": {"product": "2019", "build": "15.2.1258.28"}}], indirect=True)
def test_for_what_the_directory_is_prepared(read: Any) -> None:
    expected = {"schema": 17003, "organization": 16761, "domain": 13243, "prepared_for": ["exchange2019-cu13"]}
    found = read()["directory"]
    assert found["preparation"] == {**expected, "unknown": []}
    assert found["exchange"] is True


TODAY = {"ex1": {"product": "2019", "build": "15.2.1258.28"}}


@pytest.mark.parametrize("read", [TODAY], indirect=True)
@pytest.mark.parametrize("wanted", ["CU13", "15.2.1258.12"])
def test_a_cumulative_update_is_expected(read: Any, wanted: str) -> None:
    assert not read(expect={"ex1": wanted})["failed"]
    result = read(expect={"ex1": "CU15"}, expect_timeout=0)
    assert result["failed"]
    assert "ex1 with Version 15.2 (Build 31258.12)" in result["msg"]


@pytest.mark.parametrize("read", [TODAY], indirect=True)
def test_an_invalid_expected_version_is_refused_at_once(read: Any) -> None:
    result = read(expect={"ex1": "the newest"})
    assert result["failed"]
    assert "ex1" in result["msg"]
    assert "CU15" in result["remedy"]


@pytest.mark.parametrize(
    ("update", "read", "told"),
    [
        ("exchange-2023-03-su", {"ex1": {"product": "2013"}}, (13237, False)),
        ("exchange-2026-10-su", {"ex1": {"product": "2016"}}, (13243, None)),
        ("exchange-2026-10-su", {"ex1": {"product": "2019"}}, (13243, True)),
        # Updates from before May 2022 do not need it.
        ("exchange-2022-03-su", {"ex1": {"product": "2013"}}, None),
    ],
    indirect=["read"],
)
def test_whether_the_domain_is_prepared_as_the_updates_since_may_2022_ask(
    update: str, read: Any, told: tuple[int, bool | None] | None
) -> None:
    found = read(updates=[update])["directory"]["preparation"].get("domains")
    assert (found and [(each["name"], each["number"], each["hardened"]) for each in found]) == (
        told and [("contoso.example", *told)]
    )


@pytest.fixture
def emptied(monkeypatch: pytest.MonkeyPatch) -> None:
    """Hide all servers from the account."""
    monkeypatch.setattr(directory_info.Forest, "servers", lambda self: {})


@pytest.mark.usefixtures("emptied")
@pytest.mark.parametrize(
    ("there", "seen", "words"),
    [
        (False, None, "its forest has no Exchange organization"),
        (True, ({"schema": 17003, "organization": None, "domain": 1}, ["organization"]), "may not read objectVersion"),
        (True, (dict.fromkeys(["schema", "organization", "domain"]), []), "lists 0 servers."),
    ],
)
def test_incomplete_directory_data_is_reported(
    read: Any, monkeypatch: pytest.MonkeyPatch, there: bool, seen: Any, words: str
) -> None:
    monkeypatch.setattr(directory_info.Forest, "has_organization", lambda self: there)
    monkeypatch.setattr(directory_info.Forest, "preparation_and_unreadable_parts", lambda self: seen)
    result = read()
    assert not result["failed"]
    assert words in result["msg"]
    assert result["directory"]["exchange"] == there
    assert bool(result["directory"]["preparation"]) == there


def test_an_account_with_a_wrong_password_is_not_accepted(read: Any) -> None:
    result = read(account="exsetup@contoso.example", account_password="mistyped")

    assert result["directory"]["account"]["accepted"] is False


def test_a_refused_logon_is_no_empty_directory(read: Any) -> None:
    result = read(password="mistyped")

    assert result["failed"]
    assert "directory" not in result


def test_check_mode_assumes_an_update_only_of_a_server_that_exists(read: Any) -> None:
    assert not read(expect={"mbx1": 2}, expect_timeout=0, check=True)["failed"]
    assert read(expect={"mbx9": 2}, expect_timeout=0, check=True)["failed"]


def test_an_unknown_authority_is_accepted_only_on_request(read: Any) -> None:
    assert read(ca_file=None)["failed"]
    assert not read(ca_file=None, validate_certs=False)["failed"]


def test_no_logon_is_tried_if_it_is_turned_off_or_local(read: Any) -> None:
    assert (
        "account" not in read(account=r"CONTOSO\exsetup", account_password="mistyped", try_account=False)["directory"]
    )
    logon = read(account=r".\setup", account_password="mistyped")["directory"]["account"]
    assert logon["accepted"] is None
    assert logon["problem"] == "it is a local account"


def test_stores_and_queues_are_read_and_connectors_only_for_a_service_pack(read: Any) -> None:
    found = read(updates=["exchange2003-sp2"])["directory"]
    assert found["servers"]["MBX1"]["databases"]
    assert found["servers"]["MBX1"]["queues"]
    assert "connectors" in found
    assert "connectors" not in read(updates=["exchange2003-kb912442"])["directory"]


@pytest.mark.release
@pytest.mark.parametrize(("controllers", "count"), [([], 2), (["dc1"], 1)], ids=str)
def test_a_cumulative_update_needs_the_controllers_and_the_groups(
    tmp_path: Path, controllers: list[str], count: int
) -> None:
    with modern_lab(hosts=TODAY, controllers={"dc1": {}, "dc2": {}}) as lab:
        task = {
            "updates": ["exchange2019-cu15"],
            "controllers": controllers,
            "addresses": {name: host.address for name, host in lab.world.controller_hosts.items()},
            "account": "exsetup@contoso.example",
            "account_password": lab.password("exsetup"),
        }
        found = run(directory_info.ActionModule, directory_options(lab, tmp_path) | task)["directory"]
    assert len(found["preparation"]["controllers"]) == count
    assert found["account"]["accepted"] is True
    assert found["account"]["organization_management"] is True
    assert found["lost_mailboxes"] == {"names": [], "problem": None}


@pytest.mark.release
@pytest.mark.parametrize(
    ("minimum", "version", "timeout"), [("1.2", ssl.TLSVersion.TLSv1_2, 41), ("1.3", ssl.TLSVersion.TLSv1_3, 53)]
)
def test_the_connection_has_the_tls_minimum_and_the_timeout(
    read: Any, minimum: str, version: ssl.TLSVersion, timeout: int
) -> None:
    wrap = ssl.SSLContext.wrap_socket
    used = set()

    def observe(context: ssl.SSLContext, connection: Any, **options: Any) -> ssl.SSLSocket:
        if not options.get("server_side"):
            used.add((context.minimum_version, connection.gettimeout()))
        return wrap(context, connection, **options)

    with patch.object(ssl.SSLContext, "wrap_socket", observe):
        read(tls_minimum=minimum, timeout=timeout)
    assert used == {(version, timeout)}
