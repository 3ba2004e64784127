# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A service pack with an answer file, on Server 2003 as shipped: the trial and the proofs."""

from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import update_install, update_package
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.check import CatalogueError
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer import (
    answer_file,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.installer import Installer
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.unpacking import choose_setup
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.host_checks import tools
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.unattended import has_command, needs_preparation
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import SP4, account, opened
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import changes
from ansible_collections.mailops.exchange.tests.support.estates.world_builder import put_setup
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import on
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession

pytestmark = pytest.mark.ci

SP2 = "exchange2003-sp2"
FOLDER = rf"C:\WINDOWS\mailops\{SP2}"
COPY = rf"{FOLDER}\answers.txt"
ANSWERS = "[Version]\r\n[Global Properties]\r\ngfn_pid core password=\r\nother=sécret-of-setup\r\n"


class Site:
    """The server mbx1, and a control node with a catalogue file and an answer file."""

    def __init__(self, lab: Lab, folder: Path) -> None:
        self.lab = lab
        self.host = lab.world.hosts["mbx1"]
        self.answers = folder / "sp2.ini"
        self.answers.write_bytes(ANSWERS.encode("cp1252"))
        self.catalogue = folder / "site.yml"
        self.describe()

    def describe(self, **keys: Any) -> None:
        package = {"path": r"\\dc1\updates\E3SP2ENG.EXE", "sha256": self.lab.world.packages.package(SP2)["sha256"]}
        self.catalogue.write_text(yaml.safe_dump({SP2: {"package": package, "answer_file": "sp2.ini", **keys}}))

    def session(self) -> LabSession:
        session = LabSession(self.lab.world, "mbx1")
        session.open_smb_session = partial(opened, self.lab)
        return session

    def copy(self, *, check: bool = False) -> dict[str, Any]:
        share = {"share_user": "CONTOSO\\updshare", "share_password": self.lab.password("updshare")}
        options = {"update": SP2, "catalogue": [str(self.catalogue)], **share}
        return on(self.session(), update_package.ActionModule, options, check=check)

    def install(self, *, check: bool = False) -> dict[str, Any]:
        options = {"update": SP2, "catalogue": [str(self.catalogue)], **account(self.lab)}
        return on(self.session(), update_install.ActionModule, options, check=check)


@pytest.fixture
def site(tmp_path: Path) -> Iterator[Site]:
    estate = complete({"update": SP2, "speed": 0, "operator": None, "hosts": {"mbx1": {"lacks": ["KB938397"]}}})
    with Lab(estate, None) as lab:
        yield Site(lab, tmp_path)


@pytest.mark.parametrize(("unpacks", "encoding"), [("plain", "cp1252"), ("subfolder", "utf-16")])
def test_setup_runs_with_the_answer_file_which_is_then_removed(site: Site, unpacks: str, encoding: str) -> None:
    site.lab.world.estate["package"]["unpacks"] = unpacks
    site.answers.write_bytes(ANSWERS.encode(encoding))
    assert [site.copy()["changed"], site.copy()["changed"]] == [True, False]
    assert site.host.files.read(COPY) == site.answers.read_bytes()
    result = site.install()
    assert result["method"] == "command"
    assert site.host.service_pack == 2
    assert result["restart_required"] is False
    assert not site.copy()["changed"]
    assert not site.host.files.exists(COPY)
    assert "of-setup" not in f"{result} {site.lab.world.journal.entries}"


@pytest.mark.parametrize("encoding", ["cp1252", "utf-16"])
@pytest.mark.parametrize("line", ["gfn_pid core password=Autumn", 'PASSWORD = "Autumn"', "; old password=Autumn"])
@pytest.mark.parametrize("is_trial", [False, True])
def test_an_answer_file_with_a_password_is_never_copied(site: Site, encoding: str, line: str, is_trial: bool) -> None:
    site.answers.write_bytes(f"{ANSWERS}{line}\r\n".encode(encoding))
    session = site.session()
    installer = Installer(load([str(site.catalogue)])[SP2], session.run_folder)
    with pytest.raises(Refused, match="line 5 of the answer file") as refused:
        answer_file.copy(session, installer, is_trial=is_trial)
    assert "Autumn" not in f"{refused.value.message} {refused.value.remedy}"
    assert not site.host.files.exists(COPY)


@pytest.mark.parametrize("line", ['password=""', "password = ", "password hint=none", "text=no password=here"])
def test_an_answer_file_without_a_password_is_usable(tmp_path: Path, line: str) -> None:
    path = tmp_path / "sp2.ini"
    path.write_text(f"[Global Properties]\n{line}\n")
    update = {**load()[SP2], "answer_file": str(path)}
    assert list(answer_file.answer_files_on_control_node([update]).values()) == [{"has_sections": True}]


def test_a_package_that_was_copied_without_the_key_is_prepared_later(site: Site) -> None:
    site.describe(answer_file=None)
    site.copy()
    site.describe()
    before = changes(site.lab.world)
    assert site.copy(check=True)["changed"]
    assert site.install(check=True)["changed"]
    assert changes(site.lab.world) == before
    site.install()
    assert site.host.service_pack == 2


@pytest.mark.parametrize(("extract", "said"), [("ver", "there is no update.exe"), ("cmd /c exit 3", "exit code 3")])
def test_an_unpacking_without_setup_fails_the_copy(site: Site, extract: str, said: str) -> None:
    site.describe(extract=extract)
    result = site.copy()
    assert result["failed"]
    assert said in result["msg"]
    assert "extract: null" in result["remedy"]
    assert not site.host.files.exists(COPY)


def test_a_setup_that_was_unpacked_beforehand_runs_in_place(site: Site) -> None:
    path = put_setup(site.lab.world, "mbx1", folder=r"C:\sp 2")
    site.describe(extract=None, package={"path": path, "sha256": site.host.files.entry(path).sha256})
    site.install()
    assert site.host.service_pack == 2


def test_the_modules_give_setup_neither_ciphertext_nor_bare_switches(site: Site) -> None:
    site.answers.write_text("$ANSIBLE_VAULT;1.1;AES256\n3132\n")
    assert "ansible-vault" in site.copy()["msg"]
    assert not site.host.files.exists(COPY)
    site.describe(command="/q /z")
    assert "begins with a switch" in site.install()["msg"]


@pytest.mark.parametrize("has_room", [True, False])
def test_a_renamed_package_runs_from_the_protected_folder_if_there_is_room(site: Site, has_room: bool) -> None:
    files = site.host.files
    staged = site.copy()["package"]
    files.make_dir(r"C:\Downloads")
    files.rename(staged["path"], r"C:\Downloads\renamed.exe")
    site.describe(package={"path": r"C:\Downloads\renamed.exe", "sha256": staged["sha256"]})
    if not has_room:
        volume, *_rest = files._locate("C:\\", None)
        volume.capacity -= volume.free_bytes - 3 * staged["size"]
    result = site.install()
    assert site.host.service_pack == 2
    assert (rb"C:\Downloads" not in files.read(rf"{FOLDER}\run.cmd")) is has_room
    assert ("runs in place" not in str(result.get("warnings"))) is has_room


def test_the_answer_file_is_removed_after_a_failed_setup(site: Site) -> None:
    site.answers.write_text("[Something else]\n")
    site.copy()
    assert site.install()["exit_code"] == 1603
    assert not site.host.files.exists(COPY)


def test_the_answer_file_is_removed_although_the_entry_has_lost_its_key(site: Site) -> None:
    site.answers.write_text("[Something else]\n")
    site.copy()
    site.describe(answer_file=None, command="cmd /c exit 1603")
    assert site.install()["exit_code"] == 1603
    assert not site.host.files.exists(COPY)


def test_an_answer_file_that_a_kill_has_left_is_removed_when_an_operator_is_called(site: Site) -> None:
    site.copy()
    site.describe(answer_file=None)
    options = {"update": SP2, "catalogue": [str(site.catalogue)], "call": "only"}
    assert on(site.session(), update_install.ActionModule, options)["call"]
    assert not site.host.files.exists(COPY)


def test_only_the_planned_answers_reach_setup(site: Site) -> None:
    update = load([str(site.catalogue)])[SP2]
    update["package"]["planned"] = {str(site.answers): answer_file.fingerprint(update)}
    copy = partial(answer_file.copy, site.session(), Installer(update, r"C:\WINDOWS\mailops"))
    assert copy()
    site.answers.write_text("[Version]\nother=1\n")
    assert not copy()
    site.host.files.write(COPY, b"[Version]")
    with pytest.raises(Refused, match="has changed since the plan"):
        copy()


def test_a_replaced_package_is_found_by_reading_it_back(site: Site) -> None:
    path = site.copy()["package"]["path"]
    site.host.files.write(path, b"another program")
    assert "but the catalogue says" in site.install()["msg"]


@pytest.mark.parametrize(
    ("method", "can_hash", "said"),
    [("operator", False, "an operator"), ("operator", True, "the catalogue says"), ("command", False, "SHA-256")],
)
def test_only_an_operator_runs_a_setup_that_cannot_be_hashed(
    site: Site, method: str, can_hash: bool, said: str
) -> None:
    path = put_setup(site.lab.world, "mbx1", folder=r"C:\cd")
    site.describe(extract=None, package={"path": path, "sha256": "a" * 64})
    session = site.session() if can_hash else LabSession(site.lab.world, "mbx1")
    options = {"update": SP2, "catalogue": [str(site.catalogue)], "method": method, "timeout": 60, **account(site.lab)}
    result = on(session, update_install.ActionModule, options)
    assert result["failed"]
    assert said in result["msg"]


def test_the_doctor_warns_only_if_there_is_no_way_to_a_hash(site: Site) -> None:
    without_smb = LabSession(site.lab.world, "mbx1")
    assert tools(site.session()).result == "ok"
    assert tools(without_smb).result == "warning"
    site.host.lacks.clear()
    assert tools(without_smb).result == "ok"


@pytest.mark.parametrize(
    ("programs", "setup"),
    [
        ([r"support\update.exe", r"E3SP2ENG\SETUP\I386\UPDATE.EXE"], r"E3SP2ENG\SETUP\I386\UPDATE.EXE"),
        ([r"i386\update.exe"], r"i386\update.exe"),
        ([r"a\update.exe", r"b\update.exe"], None),
        ([r"..\update.exe"], None),
        ([r"{log}\update.exe"], None),
    ],
)
def test_which_program_is_setup(programs: list[str], setup: str | None) -> None:
    assert choose_setup(programs) == setup


@pytest.mark.parametrize(
    ("key", "keys", "clustered", "by_job", "is_prepared"),
    [
        (SP2, {}, False, False, False),
        (SP2, {"answer_file": "/a"}, False, True, True),
        (SP2, {"answer_file": "/a"}, True, False, False),
        (SP2, {"answer_file": "/a", "command": "x"}, True, True, False),
        (SP2, {"answer_file": "/a", "command": "x"}, False, True, False),
        (SP4, {}, False, False, False),
        (SP4, {"command": "x"}, True, True, True),
        (SP4, {"command": "x", "extract": "unzip"}, False, True, False),
        (SP4, {"command": "x", "extract": None}, False, True, False),
    ],
)
def test_who_installs(key: str, keys: Any, clustered: bool, by_job: bool, is_prepared: bool) -> None:
    update = load()[key] | keys
    assert has_command(update, clustered=clustered) is by_job
    assert needs_preparation(update, clustered=clustered) is is_prepared


@pytest.mark.parametrize(
    ("text", "said"),
    [
        (r"exchange2003-sp2: {answer_file: 'C:\a.ini'}", "on the control node is expected"),
        ("exchange2003-sp2: {answer_file: true}", "on the control node is expected"),
        (r"exchange2003-sp2: {answer_file: a.ini, package: {path: 'D:\setup\i386\update.exe'}}", "extract: null"),
        ("exchange55-sp4: {answer_file: a.ini}", "only a service pack of Exchange 2000 or 2003"),
        ("exchange2003-sp2-kb912442: {answer_file: a.ini}", "only a service pack"),
        ("exchange2000-sp3: {answer_file: a.ini, package: {path: /srv/sp3.exe}}", "the unpacked update.exe"),
    ],
)
def test_an_answer_file_that_could_not_be_used_is_refused(tmp_path: Path, text: str, said: str) -> None:
    (tmp_path / "site.yml").write_text(text)
    with pytest.raises(CatalogueError, match=said):
        load([str(tmp_path / "site.yml")])
