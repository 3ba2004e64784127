# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files of the control node in folders that other users can write to."""

import os
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.files import atomic_files


def test_what_a_link_leads_to_stays_as_it_is(tmp_path: Path) -> None:
    letter, record = tmp_path / "letter", tmp_path / "record.json"
    letter.write_text("a letter")
    record.symlink_to(letter)
    atomic_files.write(record, "{}")
    assert letter.read_text() == "a letter"
    assert record.read_text() == "{}"
    assert record.is_symlink() is False
    assert sorted(path.name for path in tmp_path.iterdir()) == ["letter", "record.json"]


def test_nothing_is_left_of_a_file_that_cannot_be_written(tmp_path: Path) -> None:
    (tmp_path / "folder" / "full").mkdir(parents=True)
    with pytest.raises(OSError, match="folder"):
        atomic_files.write(tmp_path / "folder", "text")
    assert [path.name for path in tmp_path.iterdir()] == ["folder"]


def test_for_its_owner_alone(tmp_path: Path) -> None:
    before = os.umask(0o022)
    try:
        atomic_files.write(tmp_path / "a", "half a character: \udc80")
        atomic_files.write(tmp_path / "b", b"bytes", private=True)
    finally:
        os.umask(before)
    assert [(tmp_path / name).stat().st_mode & 0o777 for name in "ab"] == [0o644, 0o600]
    assert (tmp_path / "a").read_text() == "half a character: ?"


def test_whose_a_file_is(tmp_path: Path) -> None:
    mine, link = tmp_path / "mine", tmp_path / "link"
    mine.write_text("a")
    link.symlink_to(mine)
    found = []
    for mode in (0o600, 0o644, 0o664, 0o666):
        mine.chmod(mode)
        found.append(atomic_files.read(mine))
    assert found == [(b"a", True), (b"a", True), (b"a", True), (b"a", False)]
    os.mkfifo(tmp_path / "nobody writes")
    for none in (link, tmp_path / "nobody writes", tmp_path / "none", tmp_path):
        with pytest.raises(OSError):
            atomic_files.read(none)


@pytest.mark.parametrize(("umask", "modes"), [(0, [0o644, 0o664]), (0o002, [0o644, 0o664]), (0o077, [0o600, 0o600])])
def test_a_written_file_is_trusted_under_any_umask_also_in_the_folder_of_a_team(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, umask: int, modes: list[int]
) -> None:
    record, inventory = files = tmp_path / "record.json", tmp_path / "inventory.yml"
    before = os.umask(umask)
    try:
        atomic_files.write(record, "{}")
        atomic_files.write(inventory, "", for_editing=True)
    finally:
        os.umask(before)
    monkeypatch.setattr(os, "getegid", lambda: record.stat().st_gid + 1)
    assert atomic_files.read(record) == (b"{}", True)
    assert [file.stat().st_mode & 0o777 for file in files] == modes
