# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight check package: answer files, hashes, and the packages of an operator."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.doctor.checks import unless_operator_installs
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.answer_file import (
    answer_files_on_control_node,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.diagnosis import Finding
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import (
    SP2,
    estate,
    failing,
    judged,
    row,
    view_of,
)

KEY = SP2["id"]
PATH = SP2["package"]["path"]


def estate_with(**keys: Any) -> dict[str, Any]:
    given = estate()
    given["updates"] = [{**SP2, "command": None, "requires": [], **keys}]
    return given


@pytest.mark.parametrize(
    ("content", "result", "said"),
    [
        (None, "failed", "cannot be read on the control node"),
        (b"\r\n", "failed", "is empty"),
        (b"notes", "warning", "has no [section]"),
        ("[Version]\r\n".encode("utf-16"), "information", "is at"),
    ],
)
def test_an_answer_file_is_checked_where_it_is_used(
    tmp_path: Path, content: bytes | None, result: str, said: str
) -> None:
    file = tmp_path / "sp2.ini"
    if content:
        file.write_bytes(content)
    given = estate_with(answer_file=str(file))
    package = {PATH.casefold(): {"size": 1000, "sha256": None}}
    given["own_packages"] = {**package, **answer_files_on_control_node(given["updates"])}
    checks = judged(given)
    assert row(checks, "package", "mbx1")["result"] == result
    assert said in row(checks, "package", "mbx1")["observed"]
    assert row(checks, "package", "n1")["result"] == "information"
    assert failing(judged(given | {"setup_method": "operator"})) == set()


def test_the_method_command_cannot_give_an_answer_file_to_nodes() -> None:
    given = estate_with(answer_file="/site/sp2.ini") | {"setup_method": "command"}
    assert failing(judged(given)) == {("package", "n1"), ("package", "n2")}


def test_a_package_that_nobody_has_seen_is_a_warning_with_its_path() -> None:
    check = row(judged(estate_with()), "package", "mbx1")
    assert check["result"] == "warning"
    assert f"{PATH} was not checked" in check["observed"]


@pytest.mark.parametrize("size", [None, 1000], ids=["missing", "without a hash"])
@pytest.mark.parametrize(("command", "result"), [(None, "warning"), ("setup", "failed")])
def test_only_an_operator_can_bring_a_cd(command: str | None, result: str, size: int | None) -> None:
    path = r"E:\setup\i386\update.exe"
    given = estate_with(command=command, package={**SP2["package"], "path": path})
    problem = {"what": f"the package {path} is not on mbx1", "remedy": "Put it there."}
    given["hosts"]["mbx1"]["packages"][KEY] = {"needed": False, "path": path, "size": size, "problem": problem}
    check = row(judged(given), "package", "mbx1")
    assert check["result"] == result
    assert path in check["observed"]


@pytest.mark.parametrize(("verify", "failures"), [("sha256", {("package", "mbx1")}), ("size", set())])
def test_a_server_without_any_way_to_a_hash(verify: str, failures: set[tuple[str, str]]) -> None:
    given = estate_with(package={**SP2["package"], "verify": verify})
    given["hosts"]["mbx1"]["tried"] = {"hash_problem": {"what": "no SHA-256", "remedy": "Open port 445."}}
    assert failing(judged(given)) == failures


@pytest.mark.parametrize(("host", "by_job"), [("mbx1", True), ("n1", False)])
def test_an_operator_needs_the_package_but_no_job_logon(host: str, by_job: bool) -> None:
    view = view_of(**estate_with(answer_file="/site/sp2.ini"))
    needs = view.trial_needs(host)
    assert needs
    assert len(needs.updates) == 1
    assert needs.account == by_job
    assert needs.answer_file == by_job
    refusal = Finding("setup_account", "Setup account", "failed", "it may not log on")
    finding = unless_operator_installs(refusal, view.updates, view.hosts[host]["exchange"])
    assert finding.result == ("failed" if by_job else "warning")


def test_a_package_that_still_waits_at_its_dialog_is_a_running_setup() -> None:
    given = estate_with()
    assert failing(judged(given)) == set()
    given["hosts"]["mbx1"]["facts"]["processes"] = ["E3SP2ENG.EXE"]
    assert failing(judged(given)) == {("setup_running", "mbx1")}
