# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whoever writes to a searched folder cannot end a run with it, or hold one up."""

import os

import pytest

from ansible.parsing.dataloader import DataLoader
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.settings import site_files


@pytest.fixture
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "group_vars").mkdir()
    return tmp_path / "group_vars"


def search(folder):
    files = site_files.SiteFiles(DataLoader(), [])
    found = [file for file in files.find([], []) if file.startswith(str(folder))]
    return [key.name for file in found for key in files.search(file, bool)], list(files.unread.values())


def test_a_file_is_searched_once_however_many_links_it_has(folder):
    (folder / "all.yml").write_text("a: 1")
    (folder / "again.yml").symlink_to("all.yml")
    (folder / "endless").symlink_to(".")
    assert search(folder) == (["a"], [])


@pytest.mark.parametrize("create", [os.mkfifo, lambda path: path.symlink_to(path), lambda path: path.symlink_to("no")])
def test_what_is_no_file_is_named_and_not_waited_for(folder, create):
    create(folder / "all.yml")
    create(folder.parent / "hosts.yml")
    _keys, (reason,) = search(folder)
    assert reason.startswith("cannot be read")


def test_the_search_of_a_folder_has_an_end_and_says_so(folder, monkeypatch):
    monkeypatch.setattr(site_files, "_MAX_FILES", 2)
    for name in "abc":
        (folder / name).write_text(f"{name}: 1")
    assert search(folder) == (["a", "b"], ["has more than 2 files"])
