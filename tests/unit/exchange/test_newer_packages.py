# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Downloads that are newer than the collection: the names for the newest updates take them, or they are refused."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import package_folder
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.files.package_inspection import PackageInfo
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.update_keys import update_keys

NEWEST = "exchange-newest-su"
NEXT = "ExchangeSubscriptionEdition-KB5140002-x64-en"
NEXT_KEY = "exchangese-rtm-kb5140002"
TITLE = "Security Update for Exchange Server Subscription Edition (KB5140002)"


@pytest.fixture(autouse=True)
def _labels_as_text(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let each file count as signed, and describe itself by its text."""
    monkeypatch.setattr(
        package_folder, "examine", lambda file, _memory: PackageInfo("0" * 64, "", (file.read_text("utf-8"),))
    )


def chosen(folder: Path, files: dict[str, str], name: str = NEWEST) -> dict[str, str]:
    """Return the builds of the updates for a name by their keys, with these files in the folder."""
    for file, labels in files.items():
        (folder / file).write_text(labels, encoding="utf-8")
    known = load([str(folder)])
    return {key: known[key]["result"]["build"] for key in update_keys(name, known)}


@pytest.mark.parametrize("name", [NEWEST, "newest"])
@pytest.mark.parametrize("form", [".exe", ".msp"])
def test_a_newer_download_replaces_the_last_known_update(tmp_path: Path, name: str, form: str) -> None:
    found = chosen(tmp_path, {NEXT + form: f"{TITLE} 15.2.2562.60"}, name)
    assert {key: build for key, build in found.items() if build.startswith("15.2.2562.")} == {NEXT_KEY: "15.2.2562.60"}


@pytest.mark.parametrize("name", [NEWEST, "newest"])
def test_newer_downloads_do_not_revive_old_cumulative_updates(tmp_path: Path, name: str) -> None:
    files = {
        "Exchange2019-KB5140003.msp": "KB5140003 15.2.1544.52",
        "Exchange2019-KB5140004.msp": "KB5140004 15.2.1748.57",
    }
    found = chosen(tmp_path, files, name)
    assert [key for key in found if key.startswith("exchange2019")] == [
        "exchange2019-cu14-kb5140003",
        "exchange2019-cu15-kb5140004",
    ]


def test_a_package_is_not_taken_for_the_build_on_which_it_is_based(tmp_path: Path) -> None:
    files = {f"{NEXT}.msp": f"{TITLE} 15.2.2956.6 15.2.2956.9"}
    assert chosen(tmp_path, files)["exchangese-cu1-kb5140002"] == "15.2.2956.9"


def test_of_two_packages_with_one_kb_article_the_later_build_counts(tmp_path: Path) -> None:
    files = {f"{NEXT}.exe": f"{TITLE} 15.2.2562.61", f"{NEXT}.msp": f"{TITLE} 15.2.2562.60"}
    assert chosen(tmp_path, files)[NEXT_KEY] == "15.2.2562.61"


@pytest.mark.parametrize(
    ("file", "labels", "said"),
    [
        (f"{NEXT.lower()}_0a1b.cab", "", "is a cabinet"),
        ("KB5140002.exe", "Microsoft Exchange Server", "does not show its build"),
        ("january.exe", "Hotfix Update for Exchange Server Subscription Edition", "does not show its build"),
        ("ExchangeServer.msp", "", "does not show its build"),
    ],
)
def test_an_update_that_cannot_be_placed_is_refused(tmp_path: Path, file: str, labels: str, said: str) -> None:
    with pytest.raises(package_folder.PackageError, match=said):
        chosen(tmp_path, {"ExchangeSubscriptionEdition-KB5128895-x64-en.msp": "", file: labels})


def test_the_build_in_the_name_places_a_package(tmp_path: Path) -> None:
    assert chosen(tmp_path, {f"15.2.2562.60-{NEXT}.exe": TITLE})[NEXT_KEY] == "15.2.2562.60"


def test_other_files_do_no_harm(tmp_path: Path) -> None:
    files = {
        f"{NEXT}.msp": f"{TITLE} 15.2.2562.60",
        f"{NEXT.lower()}_0a1b.cab": "",
        "Exchange2010-KB5000978-x64-en.msp": "Microsoft Exchange Server",
        "agent.exe": "Backup agent for Exchange 2019",
        "agent.msp": "Patch of the backup agent for Microsoft Exchange Server",
    }
    assert NEXT_KEY in chosen(tmp_path, files)


@pytest.mark.parametrize(
    ("file", "labels", "kb"),
    [
        (f"{NEXT}.msp", f"{TITLE} 15.2.2562.58", "KB5140002"),
        (f"{NEXT}.msp", f"Based on KB5047155. {TITLE} 15.2.2562.58", "KB5140002"),
        (f"15.2.2562.58-{NEXT}.exe", TITLE, "KB5140002"),
        (f"{NEXT}.exe", "15.2.2562.58", None),
    ],
)
def test_only_a_signed_kb_number_fills_a_gap_of_the_catalogue(tmp_path: Path, file: str, labels: str, kb: str) -> None:
    (tmp_path / file).write_text(labels, encoding="utf-8")
    gap = tmp_path / "gap.yml"
    gap.write_text("exchangese-rtm-2026-12-su: {kb: null}", encoding="utf-8")
    entry = load([str(gap), str(tmp_path)])["exchangese-rtm-2026-12-su"]
    assert entry["kb"] == kb
    assert entry["package"]["sha256"] == "0" * 64
