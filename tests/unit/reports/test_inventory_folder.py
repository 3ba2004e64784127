# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two inventories that are run from one folder do not share a record, and one inventory keeps its own."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.folder import RecordFolder
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.inventory_folder import (
    INVENTORY,
    folder_of_inventory,
    inventory_file,
)

DEFAULT = "mailops-exchange-record"


def run(site: Path, *names: str) -> str:
    """Write a record with these inventories, and return its folder, relative to the default one."""
    sources = [site / name for name in names]
    for source in sources:
        source.parent.mkdir(parents=True, exist_ok=True)
        source.touch()
    folder = folder_of_inventory(site / DEFAULT, sources)
    RecordFolder(str(folder)).write({**inventory_file(folder, sources), "record.json": "{}"})
    return str(folder.relative_to(site / DEFAULT))


@pytest.mark.parametrize(
    ("first", "second", "folder"),
    [
        (["prod.yml"], ["test.yml"], "inventory-test"),
        (["inventories/prod/hosts.yml"], ["inventories/test/hosts.yml"], "inventory-test-hosts"),
        (["common.yml", "prod.yml"], ["common.yml", "test.yml"], "inventory-test"),
    ],
)
def test_each_inventory_keeps_its_folder(tmp_path: Path, first: list[str], second: list[str], folder: str) -> None:
    assert [run(tmp_path, *names) for names in (first, second, second, first)] == [".", folder, folder, "."]


def test_inventories_with_the_same_name_get_different_folders(tmp_path: Path) -> None:
    run(tmp_path, "prod.yml")
    folders = [run(tmp_path, name) for name in ("test.yml", "test.ini", "test.yml")]
    assert folders == ["inventory-test", "inventory-test-2", "inventory-test"]


@pytest.mark.parametrize("later", [["site"], ["site/hosts.yml", "extra.yml"], ["site/../site/hosts.yml"], []])
def test_an_inventory_that_is_specified_in_another_way_is_the_same(tmp_path: Path, later: list[str]) -> None:
    run(tmp_path, "site/hosts.yml")
    assert run(tmp_path, *later) == "."
    assert run(tmp_path, "site/hosts.yml") == "."


def test_a_renamed_inventory_keeps_the_folder(tmp_path: Path) -> None:
    run(tmp_path, "inventory.yml")
    (tmp_path / "inventory.yml").rename(tmp_path / "prod.yml")
    assert run(tmp_path, "prod.yml") == "."
    assert run(tmp_path, "test.yml") == "inventory-test"


def test_a_second_inventory_that_is_moved_keeps_its_folder(tmp_path: Path) -> None:
    run(tmp_path, "prod.yml")
    run(tmp_path, "test.yml")
    (tmp_path / "test.yml").unlink()
    assert [run(tmp_path, name) for name in ("stages/test.yml", "prod.yml")] == ["inventory-test", "."]


def test_a_source_that_a_scheduler_writes_for_each_run_makes_no_other_inventory(tmp_path: Path) -> None:
    folders = []
    for job, inventory in enumerate(["prod.yml", "test.yml", "prod.yml", "test.yml"]):
        folders.append(run(tmp_path, f"secrets-{job}.yml", inventory))
        (tmp_path / f"secrets-{job}.yml").unlink()
    assert folders == [".", "inventory-test"] * 2


def test_a_site_that_is_moved_keeps_its_folders(tmp_path: Path) -> None:
    run(tmp_path / "old", "prod.yml")
    run(tmp_path / "old", "test.yml")
    site = (tmp_path / "old").rename(tmp_path / "new")
    assert run(site, "test.yml") == "inventory-test"
    assert run(site, "prod.yml") == "."


@pytest.mark.parametrize("content", [None, b"", b"\xff\xfe", b"a\0b"])
def test_a_folder_that_names_no_inventory_goes_to_the_next_one(tmp_path: Path, content: bytes | None) -> None:
    (tmp_path / DEFAULT).mkdir()
    if content is not None:
        (tmp_path / DEFAULT / INVENTORY).write_bytes(content)
    assert run(tmp_path, "prod.yml") == "."
    assert run(tmp_path, "test.yml") == "inventory-test"
