# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A policy makes the administrator's account the owner of new files, instead of the group."""

from pathlib import Path

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import serving


def test_maintenance_ends_and_begins_again(tmp_path: Path) -> None:
    estate = {"speed": 0, "hosts": {"ex1": {"product": "se", "default_owner": "creator"}}}
    with serving(tmp_path, estate) as lab:
        for state in ("entered", "left", "entered"):
            run = lab.play("maintenance", "--limit", "ex1", "-e", f"maintenance={state}")
            assert run.status == 0, run.output[-3000:]
