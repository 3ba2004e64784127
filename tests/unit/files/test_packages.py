# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packages in a folder where others may write: old signatures, exchanged files, damaged and large ones."""

import os
import re
import struct
from hashlib import sha256
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.check import CatalogueError
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.medium_hashes import digest_of_medium
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.package_sources import (
    packages_on_control_node,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.files import media, package_inspection, signatures
from ansible_collections.mailops.exchange.plugins.plugin_utils.files.installer_packages import open_package
from ansible_collections.mailops.exchange.plugins.plugin_utils.files.limits import GB
from ansible_collections.mailops.exchange.plugins.plugin_utils.files.package_inspection import examine, examine_medium
from ansible_collections.mailops.exchange.tests.support.data.signed_packages import (
    MD5,
    OLDER_SHA1,
    SHA1,
    Authority,
    medium,
    needs_msibuild,
    needs_osslsigncode,
    package,
    program,
)

OLD = "exchange2003-sp2-kb912442"
OLD_FILE = "Exchange2003-KB912442-x86-ENU.exe"
NEW = "exchangese-rtm-kb5128895"
NEW_FILE = "ExchangeSubscriptionEdition-KB5128895-x64-en.exe"
BUILD = (15, 2, 1748, 10)


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    (tmp_path / "packages").mkdir()
    return tmp_path / "packages"


def trusted(folder: Path, monkeypatch: pytest.MonkeyPatch, *links: str) -> Authority:
    made = Authority(folder.parent, links=links or ("",))
    monkeypatch.setattr(signatures, "_authorities", lambda: [made.certificate])
    return made


def written(path: Path, text: str = "an update") -> Path:
    path.write_bytes(program({"FileDescription": text, "Comments": " ".join(re.findall(r"KB(\d+)", path.name))}))
    return path


def sparse(path: Path, size: int, begin: bytes = b"") -> Path:
    path.write_bytes(begin)
    os.truncate(path, size)
    return path


def hash_of(path: Path) -> str:
    return sha256(path.read_bytes()).hexdigest()


@needs_osslsigncode
@pytest.mark.parametrize(
    ("links", "digest"),
    [((SHA1, SHA1), "sha1"), ((OLDER_SHA1, OLDER_SHA1), "sha1"), ((SHA1, ""), "sha256"), (("",), "sha1")],
)
def test_sha1_vouches_only_for_exchange_2003_and_earlier(
    folder: Path, monkeypatch: pytest.MonkeyPatch, links: tuple[str, ...], digest: str
) -> None:
    authority = trusted(folder, monkeypatch, *links)
    old = authority.sign(written(folder / OLD_FILE), digest=digest)
    windows = authority.sign(written(folder / "WindowsServer2003-KB831464-x86-ENU.exe"), digest=digest)
    known = load([str(folder)])
    assert known[OLD]["package"]["sha256"] == hash_of(old)
    assert known["windows2003-kb831464"]["package"]["sha256"] == hash_of(windows)
    old.rename(folder / NEW_FILE)
    with pytest.raises(CatalogueError, match=f"{NEW_FILE} is signed only with SHA-1"):
        load([str(folder)])


@needs_osslsigncode
def test_sha1_does_not_vouch_for_installation_media(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    setup = trusted(folder, monkeypatch, SHA1).sign(written(folder.parent / "setup.exe"), digest="sha1")
    medium(BUILD, folder / "cu.iso", setup.read_bytes())
    with pytest.raises(CatalogueError, match=r"has a program Setup\.exe that is signed only with SHA-1"):
        load([str(folder)])


@needs_osslsigncode
def test_a_second_signature_with_sha256_counts(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    old = Authority(folder.parent, links=(SHA1,))
    file = old.sign(written(folder / NEW_FILE), digest="sha1")
    new = Authority(folder.parent)
    new.sign(file, "-nest")
    monkeypatch.setattr(signatures, "_authorities", lambda: [old.certificate, new.certificate])
    assert load([str(folder)])[NEW]["package"]["sha256"] == hash_of(file)


@needs_osslsigncode
def test_a_forged_or_changed_old_package_is_refused(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = trusted(folder, monkeypatch, SHA1).sign(written(folder / OLD_FILE), digest="sha1")
    file.write_bytes(file.read_bytes().replace(b"u\0p\0d\0", b"U\0p\0d\0"))
    with pytest.raises(CatalogueError, match="was changed after it was signed"):
        load([str(folder)])
    # This root has the name of the trusted one, and another key.
    Authority(folder.parent, links=(SHA1,)).sign(written(file), digest="sha1")
    with pytest.raises(CatalogueError, match="is signed in Microsoft's name by somebody else"):
        load([str(folder)])


@needs_osslsigncode
@pytest.mark.parametrize(("link", "digest"), [(MD5, "sha1"), ("", "md5"), ("", "")], ids=["chain", "file", "unsigned"])
def test_an_old_package_without_proof_needs_its_hash_and_leaves_the_folder_readable(
    folder: Path, monkeypatch: pytest.MonkeyPatch, link: str, digest: str
) -> None:
    file = written(folder / OLD_FILE)
    if digest:
        trusted(folder, monkeypatch, link).sign(file, digest=digest)
    found = load([str(folder)])[OLD]["package"]
    assert found["path"] == str(file)
    assert found["verify"] == "sha256"
    assert found["sha256"] is None
    site = folder.parent / "site.yml"
    site.write_text(f"{OLD}: {{package: {{sha256: '{hash_of(file)}'}}}}")
    assert load([str(site), str(folder)])[OLD]["package"]["sha256"] == hash_of(file)
    file.rename(folder / NEW_FILE)
    with pytest.raises(CatalogueError, match=r"is signed only with MD5|is not signed"):
        load([str(folder)])


@needs_osslsigncode
@pytest.mark.parametrize("in_place", [False, True], ids=["replaced", "overwritten"])
def test_signature_hash_and_labels_are_of_the_same_content(
    folder: Path, monkeypatch: pytest.MonkeyPatch, in_place: bool
) -> None:
    file = trusted(folder, monkeypatch).sign(written(folder / NEW_FILE, "signed"))
    signed, check = hash_of(file), signatures.signature_problem

    def check_and_exchange(path: Path) -> str:
        problem = check(path)
        written(file if in_place else folder / "other", "unsigned").replace(file)
        return problem

    monkeypatch.setattr(signatures, "signature_problem", check_and_exchange)
    found = examine(file)
    assert found.unsound == ""
    assert found.sha256 == signed
    assert "signed" in found.labels


def test_the_copy_of_a_medium_must_have_the_setup_that_was_checked(
    folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(signatures, "signature_problem", lambda path: "")
    medium(BUILD, folder / "cu.iso", setup := program({"FileDescription": "Setup"}, BUILD))
    assert load([str(folder)])["exchange2019-cu15"]["package"]["sha256"] == sha256(setup).hexdigest()
    medium(BUILD, folder / "cu.iso", program({"FileDescription": "Some tool"}))
    with pytest.raises(CatalogueError, match=r"Setup\.exe that is signed as another program") as refused:
        load([str(folder)])
    (site := folder.parent / "site.yml").write_text("\n".join(refused.value.remedy.splitlines()[1:3]))
    assert load([str(folder), str(site)])["exchange2019-cu15"]["package"]["path"] == str(folder / "cu.iso")


@needs_osslsigncode
@needs_msibuild
def test_a_patch_with_the_texts_of_a_real_one_needs_no_name(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The title has the form of that of KB5019758. In the file, a digit follows it without a separator."""
    title = "Security Update for Exchange Server 2019 Cumulative Update 15 (KB9999999) 15.2.1748.99"
    file = trusted(folder, monkeypatch).sign(package(folder / "update.msp", "Patch", title, **{"1": "x" * 70_000}))
    update = load([str(folder)])["exchange2019-cu15-kb9999999"]
    assert update["result"]["build"] == "15.2.1748.99"
    assert update["package"]["sha256"] == hash_of(file)


def test_the_hash_of_media_covers_every_file(folder: Path, tmp_path: Path) -> None:
    (folder / "Setup").mkdir()
    setup, hashes = str(written(folder / "Setup.exe")), set()
    changes = (lambda: None, (folder / "Setup/a.xml").touch, lambda: (folder / "Setup").rename(folder / "Other"))
    for change in changes:
        change()
        hashes |= {digest_of_medium(setup, memory) for memory in (str(tmp_path / "cache"), "")}
    assert len(hashes) == len(changes)


def test_the_copy_goes_where_there_is_room(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file, cache, copies = written(folder / NEW_FILE), folder.parent / "cache", list[Path]()
    monkeypatch.setattr(package_inspection, "disk_usage", lambda path: SimpleNamespace(free=GB * (path == str(cache))))
    monkeypatch.setattr(signatures, "signature_problem", lambda path: copies.append(path) or "")
    with pytest.raises(CatalogueError, match=r"needs 1 MB for a copy in .*set TMPDIR"):
        load([str(folder)])
    assert examine(file, str(cache)).sha256 == hash_of(file)
    assert [(copy.is_relative_to(cache), copy.exists()) for copy in copies] == [(True, False)]


def test_large_files_are_not_copied(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(package_inspection, "TemporaryDirectory", None)
    sparse(folder / "windows11.0-kb5066835-x64.msu", 5 * GB, b"MSWIM")
    other = sparse(folder / "backup.exe", 5 * GB)
    assert "windows2025-kb5066835" in load([str(folder)])
    other.rename(folder / NEW_FILE)
    with pytest.raises(CatalogueError, match="it is larger than 4 GB, the limit for a signed package"):
        load([str(folder)])


def test_a_huge_setup_program_is_refused(folder: Path) -> None:
    common = folder / "cu/Setup/ServerRoles/Common"
    common.mkdir(parents=True)
    written(common / "ExSetup.exe")
    sparse(folder / "cu/Setup.exe", GB)
    with pytest.raises(CatalogueError, match=r"Setup\.exe.*it is larger than 64 MB, the limit for a setup program"):
        load([str(folder)])


def test_a_pipe_is_no_package(folder: Path) -> None:
    os.mkfifo(pipe := folder / "cu.iso")
    with pytest.raises(CatalogueError, match="it is a pipe or a device"):
        load([str(folder)])
    update = load()[NEW]
    (found,) = packages_on_control_node([{**update, "package": {**update["package"], "path": str(pipe)}}]).values()
    assert "it is a pipe or a device" in found["problem"]


def test_lost_and_found_is_not_searched(folder: Path) -> None:
    (folder / "lost+found").mkdir()
    (folder / "lost+found/setup.exe").symlink_to("nothing")
    assert load([str(folder)])


def test_an_image_with_endless_folders_is_refused(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    medium(BUILD, folder / "cu.iso")
    monkeypatch.setattr(media, "MOST_FILES", 5)
    with pytest.raises(CatalogueError, match="more than 5 files, the limit for an image"):
        load([str(folder)])


def test_a_damaged_image_gets_a_message(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(package_inspection, "_inspect", lambda *unused: package_inspection.PackageInfo("0", "", ()))
    medium(BUILD, folder / "cu.iso")
    data, messages = (folder / "cu.iso").read_bytes(), set()
    # These cuts are within the descriptors and folders, where the library has errors that are not its own.
    for size in range(32768, len(data), 2048 * 3 + 7):
        (folder / "cu.iso").write_bytes(data[:size])
        try:
            examine_medium(folder / "cu.iso")
        except ValueError as error:
            messages.add(str(error).partition(":")[0])
    assert messages == {"is not a readable image"}


@pytest.mark.parametrize("error", [struct.error, AttributeError, OverflowError, RecursionError])
def test_any_error_of_a_parser_means_a_damaged_package(
    folder: Path, monkeypatch: pytest.MonkeyPatch, error: type[Exception]
) -> None:
    def fail(*arguments: Any, **options: Any) -> None:
        raise error

    monkeypatch.setattr(signatures.pefile, "PE", fail)
    monkeypatch.setattr(media.pycdlib.PyCdlib, "open_fp", fail)
    found = examine(written(folder / NEW_FILE))
    assert found.unsound == "is incomplete, or was changed after it was signed"
    assert found.labels == ()
    with pytest.raises(ValueError, match="is not a readable image"):
        examine_medium(written(folder / "cu.iso"))


@needs_msibuild
def test_a_damaged_summary_does_not_keep_the_run_busy(folder: Path) -> None:
    file = package(folder / "update.msp", "A title", "A name")
    title = struct.pack("<II", 30, len("A title") + 1) + b"A title"
    assert file.read_bytes().count(title) == 1
    # The title becomes a list of four billion empty values.
    file.write_bytes(file.read_bytes().replace(title, struct.pack("<II", 0x1000, 0xFFFFFFFF) + b"A title"))
    found = examine(file).labels
    assert any("A name" in label for label in found)


@needs_msibuild
@pytest.mark.parametrize("claimed", ["sectors", "stream"])
def test_a_package_that_claims_more_than_it_has_is_damaged(folder: Path, claimed: str) -> None:
    data = bytearray(package(folder / "update.msp", "A title").read_bytes())
    if claimed == "sectors":
        struct.pack_into("<I", data, 44, 1 << 30)
    else:
        struct.pack_into("<I", data, data.index("\x05SummaryInformation".encode("utf-16-le")) + 120, 1 << 30)
    (folder / "update.msp").write_bytes(data)
    with pytest.raises(ValueError, match=claimed), open_package(folder / "update.msp"):
        pass
