# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The selection of catalogue entries for a run."""

from pathlib import Path

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.updates import with_required

FIX = "windows2003-kb831464"


def test_what_an_update_requires_comes_along_after_those_that_are_named(tmp_path: Path) -> None:
    known = load()
    found = with_required(known, ["exchange2003-sp2", "exchange2003-kb912442", "exchange2003-sp2"])
    assert [(update["id"], update["prerequisite"]) for update in found] == [
        ("exchange2003-sp2", False),
        ("exchange2003-kb912442", False),
        (FIX, True),
    ]
    named = with_required(known, ["exchange2003-sp1", FIX])
    assert [(update["id"], update["prerequisite"]) for update in named] == [("exchange2003-sp1", False), (FIX, False)]


def test_only_what_a_run_can_install_is_looked_for_on_hosts(tmp_path: Path) -> None:
    assert [update["id"] for update in with_required(load(), ["exchange2003-sp2"], packaged=True)] == [
        "exchange2003-sp2"
    ]
    (tmp_path / "site.yml").write_text(f"{FIX}: {{package: {{path: 'C:\\x.exe'}}}}", encoding="utf-8")
    known = load([str(tmp_path / "site.yml")])
    assert len(with_required(known, ["exchange2003-sp2"], packaged=True)) == 2


def test_updates_that_require_each_other_do_not_go_round_for_ever(tmp_path: Path) -> None:
    (tmp_path / "site.yml").write_text(
        "exchange2003-sp1: {requires: [{update: exchange2003-sp2, 'on': any}]}\n"
        "exchange2003-sp2: {requires: [{update: exchange2003-sp1, 'on': any}]}\n",
        encoding="utf-8",
    )
    assert len(with_required(load([str(tmp_path / "site.yml")]), ["exchange2003-sp1"])) == 2
