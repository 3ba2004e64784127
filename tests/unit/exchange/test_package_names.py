# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Anybody who can write to the folder can name a file. A name never overrules the catalogue or a signed text."""

from hashlib import sha256
from pathlib import Path
from typing import Any

import pytest
import yaml
from hypothesis import given, settings
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import package_folder
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.package import stage
from ansible_collections.mailops.exchange.plugins.plugin_utils.files.package_inspection import PackageInfo
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.security import newest_keys
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.versions import build_numbers
from ansible_collections.mailops.exchange.tests.support.data.defaults import complete_update

KNOWN = load()
# August and October 2026 for Exchange 2019 CU15, and an update that no catalogue will have.
AUGUST = "exchange2019-cu15-kb5121574"
OCTOBER = "exchange2019-cu15-kb5128896"
FUTURE = "exchange2019-cu15-kb9999999"
UNRELATED = "Sysinternals Process Explorer"
NEXT = "Security Update for Exchange Server 2019 Cumulative Update 15 (KB9999999)"


@pytest.fixture(autouse=True)
def _labels_as_text(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let each file count as signed, and describe itself by its text."""

    def examine(file: Path, memory: str) -> PackageInfo:
        return PackageInfo(sha256(file.read_bytes()).hexdigest(), "", (file.read_text("utf-8"),))

    monkeypatch.setattr(package_folder, "examine", examine)
    monkeypatch.setattr(package_folder, "examine_medium", examine)


def loaded(folder: Path, files: dict[str, str], *before: str) -> dict[str, dict[str, Any]]:
    for name, labels in files.items():
        (folder / name).write_text(labels, encoding="utf-8")
    return load([*before, str(folder)])


@pytest.mark.parametrize(
    ("name", "labels", "said"),
    [
        # A known KB article with a lower build, a higher one, that of an earlier update, and that of another CU
        ("15.2.1748.52-Exchange2019-KB5128896-x64-en.exe", UNRELATED, "KB5128896 is build 15.2.1748.55"),
        ("15.2.1748.999-Exchange2019-KB5128896-x64-en.exe", UNRELATED, "KB5128896 is build 15.2.1748.55"),
        ("15.2.1748.49-Exchange2019-KB5128896-x64-en.msp", UNRELATED, "KB5128896 is build 15.2.1748.55"),
        ("15.2.1544.999-Exchange2019-KB5128896-x64-en.msp", UNRELATED, "KB5128896 is build 15.2.1748.55"),
        ("15.2.1748.52-october.msp", "Security Update (KB5128896)", "KB5128896 is build 15.2.1748.55"),
        ("15.2.1748.999-KB5042461.exe", UNRELATED, "KB5042461 is build 15.2.1748.10"),
        # A signed build that is not that of the KB article in the name
        ("Exchange2019-KB5128896-x64-en.exe", "15.2.1748.52", "KB5128896 is build 15.2.1748.55"),
        ("Exchange2019-KB5128896-x64-en.exe", "15.2.1748.999", "KB5128896 is build 15.2.1748.55"),
        ("15.2.1748.55-Exchange2019-KB5128896.exe", "15.2.1748.999", "KB5128896 is build 15.2.1748.55"),
        ("october.exe", "KB5128896 15.2.1748.52", "KB5128896 is build 15.2.1748.55"),
        # An unknown update with a build that servers already have
        ("15.2.1748.55-Exchange2019-KB9999999.exe", UNRELATED, "build 15.2.1748.55 is KB5128896"),
        ("15.2.1748.52-Exchange2019-KB9999999.exe", UNRELATED, "is not newer"),
        ("15.2.1748.52-Exchange2019.exe", UNRELATED, "is not newer"),
    ],
)
def test_a_name_that_contradicts_the_catalogue_is_refused(tmp_path: Path, name: str, labels: str, said: str) -> None:
    with pytest.raises(package_folder.PackageError) as refused:
        loaded(tmp_path, {"Exchange2019-KB5128896.msp": "15.2.1748.55", name: labels})
    assert str(refused.value).startswith(str(tmp_path / name))
    assert said in str(refused.value)
    assert "catalogue file" in refused.value.remedy


@pytest.mark.parametrize(
    ("name", "labels", "key", "build"),
    [
        # The prefix from the time when the package was newer than the collection
        ("15.2.1748.55-Exchange2019-KB5128896-x64-en.exe", "KB5128896", OCTOBER, "15.2.1748.55"),
        ("15.2.1748.999-Exchange2019-KB9999999-x64-en.exe", NEXT, FUTURE, "15.2.1748.999"),
        ("15.2.1748.999-Exchange2019-KB9999999-x64-en.exe", f"{NEXT} 15.2.1748.55", FUTURE, "15.2.1748.999"),
        ("Exchange2019-KB9999999-x64-en.exe", f"{NEXT} 15.2.1748.52", FUTURE, "15.2.1748.52"),
        ("Exchange2019-KB5128896-x64-en.exe", "15.02.1748.055", OCTOBER, "15.2.1748.55"),
        # Microsoft has released it again.
        ("october.exe", "KB5128896 15.2.1748.999", OCTOBER, "15.2.1748.999"),
        # What is signed counts.
        ("15.2.1748.55-Exchange2019-KB5128896.exe", "KB9999999 15.2.1748.999", FUTURE, "15.2.1748.999"),
        ("15.2.2562.56-Exchange2019-KB9999999.exe", f"{NEXT} 15.2.1748.999", FUTURE, "15.2.1748.999"),
        ("15.2.1748.999-Exchange2019-KB9999999.exe", f"{NEXT} 15.2.1748.99", FUTURE, "15.2.1748.99"),
        ("Exchange2019-KB5128896.exe", "Security Update (KB5121574)", AUGUST, "15.2.1748.49"),
    ],
)
def test_any_other_package_is_taken(tmp_path: Path, name: str, labels: str, key: str, build: str) -> None:
    known = loaded(tmp_path, {name: labels})
    found = {each: entry["result"]["build"] for each, entry in known.items() if entry["package"]["sha256"]}
    assert found == {key: build}


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize(
    ("name", "labels", "key"),
    [
        ("15.2.1748.999-Exchange2019-KB9999999-x64-en.exe", UNRELATED, FUTURE),
        ("15.2.1748.999-Exchange2019-KB9999999-x64-en.msp", "Update for Microsoft Office (KB9999999)", FUTURE),
        ("15.2.1748.999-Exchange2019.msp", "Update Rollup 32 for Exchange Server 2010 (KB9999999)", FUTURE),
        ("15.2.1748.999-Exchange2019.msp", "Update for Exchange Server 2016 (KB9999999)", FUTURE),
        # A program of Exchange has a build, but no KB article.
        ("Exchange2019-KB9999999-x64-en.exe", "Microsoft Exchange 15.2.1748.999", FUTURE),
        ("ExchangeSE.exe", "Some tool (KB9999999) 15.2.9999.4", "exchangese-15.2.9999-kb9999999"),
        ("server2019-kb5066586.msu", "driver.inf", "windows2019-kb5066586"),
    ],
)
def test_a_new_update_by_name_alone_needs_the_two_lines_of_its_message(
    tmp_path: Path, name: str, labels: str, key: str, order: int
) -> None:
    with pytest.raises(package_folder.PackageError, match=f"only its name says that it is the update {key}") as refused:
        loaded(tmp_path, {name: labels})
    site = tmp_path / "site.yml"
    site.write_text("\n".join(refused.value.remedy.splitlines()[1:3]))
    assert yaml.safe_load(" ".join(site.read_text().split())) == yaml.safe_load(site.read_text()), "as in the terminal"
    package = load([str(tmp_path), str(site)][::order])[key]["package"]
    assert package["path"] == str(tmp_path / name)
    assert package["sha256"] == sha256(labels.encode()).hexdigest()
    assert "unproved" not in package
    (tmp_path / name).unlink()
    assert load([str(tmp_path), str(site)][::order])[key]["package"]["path"] is None, "the lines may stay"


@pytest.mark.parametrize("verify", ["sha256", "size"])
def test_a_known_update_by_name_alone_is_not_copied(tmp_path: Path, verify: str) -> None:
    update = loaded(tmp_path, {"Exchange2019-KB5128896-x64-en.exe": UNRELATED})[OCTOBER]
    update["package"]["verify"] = verify
    with pytest.raises(Refused, match="only its name says") as refused:
        stage(None, update, None, r"C:\Windows\mailops")
    assert (
        f"\n{OCTOBER}:\n  {{package: {{sha256: {sha256(UNRELATED.encode()).hexdigest()}}}}}\n" in refused.value.remedy
    )
    (tmp_path / "su.sha256").write_text(sha256(UNRELATED.encode()).hexdigest())
    (tmp_path / "site.yml").write_text(f"{OCTOBER}: {{package: {{sha256: su.sha256}}}}")
    assert "unproved" not in load([str(tmp_path), str(tmp_path / "site.yml")])[OCTOBER]["package"]


@pytest.mark.parametrize(
    ("name", "labels", "reported"),
    [
        ("z-Exchange2019-KB5128896.msp", UNRELATED, False),
        ("z-Exchange2019-KB5128896.msp", "Microsoft Exchange 15.2.1748.55", False),
        ("15.2.1748.99-Exchange2019-KB9999999.msp", UNRELATED, False),
        ("15.2.1748.100-Exchange2019-KB9999999.msp", UNRELATED, True),
        ("15.2.1748.100-Exchange2019-KB9999999.msp", NEXT, True),
        (r"KB5128896\..\..\Site\backup.msp", "KB5128896 15.2.1748.55", True),
    ],
)
def test_no_file_displaces_one_that_is_proved(tmp_path: Path, name: str, labels: str, reported: bool) -> None:
    loaded(tmp_path, {"a.exe": "KB5128896", "b.exe": f"{NEXT} 15.2.1748.99"})
    (tmp_path / name).write_text(labels)
    known = load([str(tmp_path)], unusable=(errors := []))
    assert [Path(known[key]["package"]["path"]).name for key in (OCTOBER, FUTURE)] == ["a.exe", "b.exe"]
    assert [name in str(error) for error in errors] == [True] * reported


def test_nor_does_a_file_in_a_later_folder(tmp_path: Path) -> None:
    (tmp_path / "later").mkdir()
    loaded(tmp_path, {"a.exe": "KB5128896"})
    package = loaded(tmp_path / "later", {"Exchange2019-KB5128896.msp": UNRELATED}, str(tmp_path))[OCTOBER]["package"]
    assert package["path"] == str(tmp_path / "a.exe")


BUILDS = ["", *(f"15.2.{line}.{last}" for line in (1544, 1748, 2562, 9999) for last in (10, 49, 52, 55, 999))]
ARTICLES = ["", "KB5121574", "KB5128896", "KB5128895", "KB5049233", "KB5042461", "KB9999999"]
WORDS = ["", "Exchange2019", "Exchange2016", "ExchangeSE", "CU14", "CU15"]


@settings(max_examples=300, derandomize=True)
@given(st.tuples(*map(st.sampled_from, (BUILDS, BUILDS, ARTICLES, ARTICLES, WORDS, WORDS))).flatmap(st.permutations))
def test_a_name_alone_adds_only_what_is_newer_than_the_catalogue(words: list[str]) -> None:
    try:
        key, entry = package_folder.recognise(Path("-".join(words) + "-x64.exe"), [UNRELATED], KNOWN)
    except package_folder.PackageError:
        return
    if entry:
        build = build_numbers(entry["result"]["build"])
        others = [build_numbers(each["result"].get("build")) for each in KNOWN.values() if each["kind"] == "hotfix"]
        assert key not in KNOWN
        assert all(build > other for other in others if other[:3] == build[:3])


def test_a_later_cumulative_update_in_a_name_takes_no_update_from_the_servers() -> None:
    def entry(build: str, release: str | None) -> dict[str, Any]:
        return complete_update({"id": build, "product": "se", "release": release, "result": {"build": build}})

    listed = [entry("15.2.2562.58", "exchange-2026-12-su"), entry("15.2.2956.7", "exchange-2026-11-su")]
    assert newest_keys([*listed, entry("15.2.9999.1", None)]) == [*newest_keys(listed), "15.2.9999.1"]


def test_a_name_does_not_change_what_a_catalogue_file_says(tmp_path: Path) -> None:
    site = tmp_path / "site.yml"
    site.write_text("windows2019-kb5066586: {title: Ours, kb: KB5066586, applies: {os: [server2016, server2019]}}")
    entry = loaded(tmp_path, {"server2019-kb5066586.msu": "Windows10.0-KB5066586-x64.cab"}, str(site))[
        "windows2019-kb5066586"
    ]
    assert entry["title"] == "Ours"
    assert entry["applies"]["os"] == ["server2016", "server2019"]


def test_the_contents_say_for_which_windows_an_update_is(tmp_path: Path) -> None:
    known = loaded(tmp_path, {"server2016-kb5065507.msu": "Windows8.1-KB5065507-x64.cab"})
    assert [key for key, entry in known.items() if entry["kb"] == "KB5065507"] == ["windows2012r2-kb5065507"]


def test_a_name_does_not_replace_a_medium_with_that_of_another_cumulative_update(tmp_path: Path) -> None:
    with pytest.raises(package_folder.PackageError, match=r"a-CU99\.iso is named after the same cumulative update"):
        loaded(tmp_path, {"a-CU99.iso": "15.2.9999.5", "b-CU99.iso": "15.2.9998.5"})
