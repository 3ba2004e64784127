# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Microsoft's downloads in a folder: each is recognised as an update, and must be signed by Microsoft."""

import os
import shutil
from hashlib import sha256
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import package_folder
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.files import media, signatures
from ansible_collections.mailops.exchange.plugins.plugin_utils.files.paths import Folders
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.cumulative import can_upgrade, missing_choices
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.security import newest_for_build, newest_keys
from ansible_collections.mailops.exchange.tests.support.data.signed_packages import medium, program

KNOWN = load()
CU1_SERVER = {"role": "mailbox", "build": "15.2.2956.6"}
TITLE = "Security Update for Exchange Server Subscription Edition RTM (KB5128895)"


def told(name: str, *labels: str) -> str:
    return package_folder.recognise(Path(name), labels, KNOWN)[0]


@pytest.mark.parametrize(
    ("name", "labels", "key"),
    [
        # Only the file name of Microsoft's page
        ("ExchangeSubscriptionEdition-KB5128895-x64-en.exe", (), "exchangese-rtm-kb5128895"),
        ("exchange2019-kb5128896-x64-en (1).msp", (), "exchange2019-cu15-kb5128896"),
        # A renamed file is recognised by its contents.
        ("october.msp", ("Security Update for Exchange Server 2019 CU14 (KB5128897)",), "exchange2019-cu14-kb5128897"),
        ("update.exe", ("15.02.2562.056",), "exchangese-rtm-kb5128895"),
        # It also contains the build of the cumulative update that it is for.
        ("update.msp", ("15.2.2562.17 15.2.2562.56",), "exchangese-rtm-kb5128895"),
        # One article for several cumulative updates
        (
            "Exchange2019-KB5049233-x64-en.msp",
            ("Exchange Server 2019 Cumulative Update 14",),
            "exchange2019-cu14-kb5049233",
        ),
        ("Exchange2019-CU13-KB5049233-x64-en.msp", (), "exchange2019-cu13-kb5049233"),
        ("Exchange2016-KB5049233-x64-en.exe", (), "exchange2016-cu23-kb5049233"),
        # Updates for Exchange 2003 and earlier are recognised by their names.
        ("exchange2003-kb912442-x86-enu.exe", (), "exchange2003-sp2-kb912442"),
        # Nothing for Exchange
        ("putty.exe", ("PuTTY suite", "Release 0.81"), ""),
        ("windows-kb5066793-x64.exe", ("Update for Windows (KB5066793)",), ""),
        ("7z.exe", ("15.2.0.1",), ""),
    ],
)
def test_a_package_is_identified_by_its_name_and_labels(name: str, labels: tuple[str, ...], key: str) -> None:
    assert told(name, *labels) == key


@pytest.mark.parametrize(
    ("name", "said"),
    [
        (
            "Exchange2019-KB5049233-x64-en.msp",
            "does not say which cumulative update it is for: KB5049233 has packages for Exchange 2019 CU13 and",
        ),
        ("Exchange2019-KB5999999-x64-en.msp", "is an update for Exchange (KB5999999) that is not in the catalogue"),
    ],
)
def test_an_unidentifiable_package_is_refused(name: str, said: str) -> None:
    with pytest.raises(package_folder.PackageError) as refused:
        told(name)
    assert said in str(refused.value)
    assert refused.value.remedy


def test_the_next_one_is_known_by_its_build() -> None:
    labels = "Security Update for Exchange Server SE RTM (KB5140001)", "15.2.2562.17", "15.02.2562.061"
    key, entry = package_folder.recognise(Path("next.exe"), labels, KNOWN)
    assert key == "exchangese-rtm-kb5140001"
    assert entry["result"] == {"build": "15.2.2562.61"}
    assert entry["title"] == "Security update for Exchange SE RTM (KB5140001)"


@pytest.mark.parametrize(
    ("name", "inside", "key", "system"),
    [
        ("x.msu", ("SSU-20348.5614-x64.cab", "Windows10.0-KB5122882-x64.cab"), "windows2022-kb5122882", "server2022"),
        ("windows8.1-kb5065507-x64_ab.msu", ("WSUSSCAN.cab",), "windows2012r2-kb5065507", "server2012r2"),
        ("windows11.0-kb5066835-x64.msu", (), "windows2025-kb5066835", "server2025"),
        ("Server 2016 KB5066836.msu", ("Windows10.0-KB5066836-x64.cab",), "windows2016-kb5066836", "server2016"),
        # For a Windows client
        ("x.msu", ("SSU-19041.5967-x64.cab", "Windows10.0-KB5063159-x64.cab"), "", ""),
    ],
)
def test_an_update_of_windows(name: str, inside: tuple[str, ...], key: str, system: str) -> None:
    found, entry = package_folder.recognise_windows(Path(name), inside, KNOWN)
    assert found == key
    assert entry.get("applies", {"os": [""]}) == {"os": [system]}


def test_an_update_of_windows_that_does_not_say_for_which() -> None:
    with pytest.raises(
        package_folder.PackageError, match=r"does not say which Windows version it is for \(KB5066836\)"
    ):
        package_folder.recognise_windows(Path("windows10.0-kb5066836-x64.msu"), (), KNOWN)


@settings(max_examples=40)
@given(st.text(max_size=40), st.lists(st.text(max_size=40), max_size=3))
def test_any_name_is_an_update_or_none_or_refused(name: str, labels: list[str]) -> None:
    try:
        key = told(name.replace("\0", "").replace("/", "") or "a", *labels)
    except package_folder.PackageError:
        return
    assert not key or key in KNOWN or "-kb" in key or "15." in key


@pytest.fixture
def packages(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return a folder with a package whose signature counts as Microsoft's."""
    monkeypatch.setattr(
        signatures, "signature_problem", lambda path: "" if "KB" in Path(path).name else "is not signed"
    )
    found = tmp_path / "packages"
    found.mkdir()
    (found / "ExchangeSubscriptionEdition-KB5128895-x64-en.exe").write_bytes(program({"FileDescription": TITLE}))
    (found / "README.txt").write_text("ours", encoding="utf-8")
    return found


def test_the_folder_is_a_catalogue(packages: Path, tmp_path: Path) -> None:
    file = next(packages.glob("*.exe"))
    update = load([str(packages)], Folders(cache_folder=str(tmp_path / "memory")))["exchangese-rtm-kb5128895"]
    assert update["package"]["path"] == str(file)
    assert update["package"]["sha256"] == sha256(file.read_bytes()).hexdigest()
    assert update["command"] == '"{package}" /passive'
    assert update["title"] == "Security update of October 2026 for Exchange SE RTM"


def test_the_form_for_automation_comes_first(packages: Path) -> None:
    shutil.copy(next(packages.glob("*.exe")), packages / "ExchangeSubscriptionEdition-KB5128895-x64-en.msp")
    assert load([str(packages)])["exchangese-rtm-kb5128895"]["command"].startswith("msiexec.exe")


def test_updates_of_windows_are_entries_like_others(packages: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """An image has no signature, so an operator has to state its hash, and the gate asks for that."""
    monkeypatch.undo()
    for file in packages.iterdir():
        file.unlink()
    (packages / "windows11.0-kb5066835-x64.msu").write_bytes(b"MSWIM\0\0\0" + bytes(200))
    update = load([str(packages)])["windows2025-kb5066835"]
    assert update["kind"] == "windows_hotfix"
    assert update["result"] == {"hotfix": "KB5066835"}
    assert update["package"]["sha256"] is None


def test_the_medium_of_a_cumulative_update(packages: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The program on the medium identifies it, as an image or unpacked. There may be other images in the folder."""
    monkeypatch.setattr(signatures, "signature_problem", lambda path: "")
    medium((15, 2, 1748, 10), packages / "download.iso")
    medium((15, 2, 2562, 17), tmp_path / "se.iso")
    with media.open_medium(tmp_path / "se.iso") as files:
        for each in files.values():
            place = packages / "se" / each.path
            place.parent.mkdir(parents=True, exist_ok=True)
            with each.open() as source:
                place.write_bytes(source.read())
    (packages / "docs").mkdir()
    known = load([str(packages)], Folders(cache_folder=str(tmp_path / "memory")))
    assert known["exchange2019-cu15"]["package"]["path"] == str(packages / "download.iso")
    assert known["exchangese-rtm"]["package"]["path"] == str(packages / "se" / "Setup.EXE")

    # The saved result for a medium is not valid for another program in it, whatever the date of that program.
    other = packages / "se" / "Setup" / "ServerRoles" / "Common" / "ExSetup.exe"
    before = other.stat()
    other.write_bytes(other.read_bytes().replace(b"E\0x\0c\0h\0", b"F\0x\0c\0h\0"))
    os.utime(other, ns=(before.st_atime_ns, before.st_mtime_ns))
    monkeypatch.setattr(
        signatures, "signature_problem", lambda path: "is not signed" if b"F\0x" in path.read_bytes() else ""
    )
    with pytest.raises(package_folder.PackageError, match=r"has a program ExSetup\.exe that is not signed"):
        load([str(packages)], Folders(cache_folder=str(tmp_path / "memory")))

    for bad in ("ExSetup.exe", "Setup.exe"):
        monkeypatch.setattr(
            signatures, "signature_problem", lambda path, bad=bad: "is not signed" if path.name == bad else ""
        )
        with pytest.raises(package_folder.PackageError, match=rf"has a program {bad} that is not signed"):
            load([str(packages)])


@pytest.mark.parametrize(
    ("name", "build", "key", "title"),
    [
        ("ExchangeServerSE-x64-CU2.iso", (15, 2, 3311, 5), "exchangese-cu2", "Exchange Subscription Edition CU2"),
        ("a.iso", (15, 2, 3311, 5), "exchangese-15.2.3311", "Exchange Subscription Edition, build 15.2.3311.5"),
        # The name is that of another update.
        ("CU1.iso", (15, 2, 3311, 5), "exchangese-15.2.3311", "Exchange Subscription Edition, build 15.2.3311.5"),
    ],
)
def test_a_cumulative_update_that_nobody_knew(
    packages: Path, monkeypatch: pytest.MonkeyPatch, name: str, build: tuple[int, int, int, int], key: str, title: str
) -> None:
    """The medium is enough. It identifies its build, whether or not the build is in the table."""
    monkeypatch.setattr(signatures, "signature_problem", lambda path: "")
    medium(build, packages / name)
    entry = load([str(packages), str(packages)])[key]
    assert entry["title"] == title
    assert entry["product"] == "se"
    assert entry["directory"] is None
    assert entry["result"] == {"build": ".".join(map(str, build))}
    assert can_upgrade(entry, "se", "15.2.2562.17")
    assert missing_choices(entry, CU1_SERVER)
    site = packages.parent / "site.yml"
    site.write_text("exchange2019-cu15: {choices: {diagnostic_data: false, extended_protection: true}}", "utf-8")
    entry = load([str(packages), str(site)])[key]
    assert missing_choices(entry, CU1_SERVER) is None, "a site is asked once, not for each update"
    assert entry["command"].endswith("_DiagnosticDataOFF")


def test_its_security_update_comes_with_its_build() -> None:
    labels = "Security Update for Exchange Server Subscription Edition CU2 (KB5150001)", "15.2.3311.5", "15.2.3311.9"
    key, entry = package_folder.recognise(Path("next.exe"), labels, KNOWN)
    assert key == "exchangese-15.2.3311-kb5150001"
    assert entry["result"] == {"build": "15.2.3311.9"}


def test_a_medium_that_is_older_than_the_catalogue(packages: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(signatures, "signature_problem", lambda path: "")
    medium((15, 2, 529, 5), packages / "ExchangeServer2019-x64-CU4.iso")
    with pytest.raises(
        package_folder.PackageError, match=r"Exchange installation media with 15\.2\.529\.5, which is older"
    ):
        load([str(packages)])


def test_a_site_describes_a_new_one_by_build_and_medium(tmp_path: Path) -> None:
    site = tmp_path / "site.yml"
    medium_there = r"package: {path: '\\files\exchange\cu2\Setup.exe'}"
    site.write_text(f"exchangese-cu2: {{result: {{build: 15.2.3311.5}}, {medium_there}}}", encoding="utf-8")
    entry = load([str(site)])["exchangese-cu2"]
    assert entry["title"] == "Exchange Subscription Edition CU2"
    assert entry["kind"] == "cumulative_update"


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize("given", ["ab" * 32, "su.sha256"])
def test_a_hash_of_the_site_counts_in_any_order(packages: Path, tmp_path: Path, order: int, given: str) -> None:
    site = tmp_path / "site" / "site.yml"
    site.parent.mkdir()
    site.write_text(f"exchangese-rtm-kb5128895: {{package: {{sha256: '{given}'}}}}", encoding="utf-8")
    site.with_name("su.sha256").write_text("ab" * 32, encoding="utf-8")
    package = load([str(packages), str(site)][::order])["exchangese-rtm-kb5128895"]["package"]
    assert package["sha256"] == "ab" * 32
    assert Path(package["path"]).parent == packages


def test_the_package_folder_is_scanned_once(packages: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    memory = Folders(cache_folder=str(tmp_path / "memory"))
    first = load([str(packages)], memory)
    monkeypatch.setattr(signatures, "signature_problem", None)
    assert load([str(packages)], memory) == first


def test_a_package_not_signed_by_microsoft_is_refused(packages: Path) -> None:
    bad = packages / "update.exe"
    bad.write_bytes(program({"ProductVersion": "15.2.2562.56"}))
    with pytest.raises(package_folder.PackageError) as refused:
        load([str(packages)])
    assert str(refused.value) == f"{bad} is not signed"
    assert refused.value.remedy == "Download it from Microsoft again, or remove it from the folder."


def test_the_next_one_is_the_newest(packages: Path) -> None:
    (packages / "KB-next.exe").write_bytes(program({"FileDescription": "KB5140001"}, (15, 2, 2562, 61)))
    known = load([str(packages)])
    entries = [
        entry
        for entry in known.values()
        if entry["kind"] == "hotfix" and str(entry["result"].get("build")).count(".") == 3
    ]
    chosen = [known[key] for key in newest_keys(entries)]
    assert newest_for_build(chosen, "15.2.2562.17")["id"] == "exchangese-rtm-kb5140001"
    # The other servers get the same updates as before.
    assert newest_for_build(chosen, "15.2.1748.10")["release"] == "exchange-2026-10-su"


def test_a_cabinet_of_the_catalog_is_to_be_unpacked(packages: Path) -> None:
    (packages / "exchange2019-kb5128896-x64-en_1a2b.cab").write_bytes(b"MSCF")
    (packages / "driver.cab").write_bytes(b"MSCF")
    with pytest.raises(package_folder.PackageError, match="is a cabinet file that contains the update"):
        load([str(packages)])
    (packages / "Exchange2019-KB5128896-x64-en.msp").write_bytes(b"a package")
    assert load([str(packages)])
