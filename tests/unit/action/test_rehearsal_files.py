# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run that the lab has started writes only into the lab's folder. Any other run writes where the site says."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.run import clean
from ansible_collections.mailops.exchange.plugins.action import patch_report
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.waiting.reachability import remember_change
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts import rehearsal
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer import run_folder
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.file_changes import WantedFile, write_changes
from ansible_collections.mailops.exchange.tests.support.data.update_guide import (
    half_year,
    refresh,
    run_on_control_node,
    set_today,
)


@pytest.fixture
def site(tmp_path, monkeypatch):
    """Return the site's folder during a rehearsal."""
    folder = tmp_path / "site"
    folder.mkdir()
    monkeypatch.chdir(folder)
    monkeypatch.setenv("PWD", str(folder))
    monkeypatch.setenv("ANSIBLE_HOME", str(folder))
    monkeypatch.setenv(run_folder.VARIABLE, str(folder))
    monkeypatch.setenv(rehearsal.VARIABLE, str(tmp_path / "lab/network.json"))
    return folder


def files_in(folder):
    return {path.name for path in folder.rglob("*") if path.is_file()}


def verify_in_check_mode():
    options = {"hosts": {}, "expected": ["ex1"], "folder": "reports", "metrics": "exchange.prom"}
    result = run_on_control_node(patch_report.ActionModule, options, check_mode=True)
    assert not result["failed"], result


def save_builds():
    documents = Path("../documents").resolve()
    documents.mkdir(exist_ok=True)
    for name, content in half_year().items():
        (documents / f"{name}.xml").write_bytes(content)
    result = refresh(documents, "builds.yml")
    assert not result["failed"], result


@pytest.mark.parametrize(
    ("write", "names"),
    [
        (verify_in_check_mode, {"exchange.prom", "patches.json", "patches.html"}),
        (save_builds, {"builds.yml"}),
        (lambda: remember_change("ex1"), {"ex1"}),
    ],
)
def test_only_a_real_run_writes_the_files_of_the_site(site, tmp_path, monkeypatch, write, names):
    set_today(monkeypatch)
    write()
    assert (list(site.iterdir()), files_in(tmp_path / "lab")) == ([], names)
    clean(tmp_path / "lab")
    monkeypatch.delenv(rehearsal.VARIABLE)
    monkeypatch.delenv(run_folder.VARIABLE)
    write()
    assert (files_in(site), files_in(tmp_path / "lab")) == (names, set())


def test_each_path_gets_one_place_of_its_own(site, tmp_path):
    places = {rehearsal.divert(Path(path)) for path in ("a", "../site/a", "b/a", "../" * 20 + "a")}
    assert len(places) == 3
    for place in places:
        assert place.resolve().is_relative_to(tmp_path / "lab")
        assert rehearsal.divert(place) == place


@pytest.mark.parametrize("content", ["new", None])
def test_the_timer_is_neither_changed_nor_removed(site, content):
    (site / "timer.yml").write_text("old")
    write_changes([])
    with pytest.raises(Refused, match="a rehearsal does not change"):
        write_changes([WantedFile(site / "timer.yml", content)])
    assert (site / "timer.yml").read_text() == "old"
