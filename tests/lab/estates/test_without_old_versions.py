# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An update of Exchange 2013 or later uses nothing that only Exchange 5.5, 2000 and 2003 need."""

import os
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT, rehearse

OLD = Path("plugins/plugin_utils/up_to_2003")


def link_collection(tree: Path) -> None:
    """Make a collection of links to this one, which lacks the folder of the old versions."""
    collection = tree / "ansible_collections" / "mailops" / "exchange"
    for folder in (Path(), *reversed(OLD.parents[:-1])):
        (collection / folder).mkdir(parents=True)
        for entry in (ROOT / folder).iterdir():
            if not entry.name.startswith(".") and entry.relative_to(ROOT) not in (OLD, *OLD.parents):
                (collection / folder / entry.name).symlink_to(entry)


ESTATE: dict[str, Any] = {
    "update": "exchange-2026-10-su",
    "speed": 0,
    "hosts": {"ex1": {"product": "2019"}, "ex2": {"product": "2019"}},
    "dags": {"DAG1": {"members": ["ex1", "ex2"], "databases": {"DB01": {}}}},
}


def test_an_update_ends_well_without_code_and_libraries_of_old_versions(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    link_collection(tmp_path / "tree")
    for library in ("impacket", "ldap3"):
        (tmp_path / f"{library}.py").write_text("raise ImportError('it is not installed')", encoding="utf-8")
    monkeypatch.setenv("PYTHONPATH", str(tmp_path), prepend=os.pathsep)
    monkeypatch.setenv("ANSIBLE_COLLECTIONS_PATH", str(tmp_path / "tree"))
    run = rehearse(tmp_path, ESTATE)
    assert run.record["outcome"] == "done", run.output
    # The rehearsal has used this collection, not the whole one.
    old = {"update": "exchange2003-sp2", "speed": 0, "hosts": {"mbx1": {}}}
    assert "up_to_2003" in rehearse(tmp_path / "old", old, check=True).output
