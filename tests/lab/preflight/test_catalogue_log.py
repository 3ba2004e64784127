# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site's key log works in a whole run, or is refused before any change."""

import pytest
import yaml

from ansible_collections.mailops.exchange.tests.support.estates.damaged import problems
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import calm_bench

HOTFIX = "exchange2003-kb912442"
SP2 = "exchange2003-sp2"
UNUSABLE = {"path": r"%TEMP%\own.log"}


def apply(folder, update, logs, *faults, method="auto", channel="winrm"):
    """Run apply with these keys log, by update."""
    server = {"service_pack": 2 if update == HOTFIX else 1, "hotfixes": ["KB831464"], "channel": channel}
    settings = QUICK | {"mailops_exchange_setup_method": method}
    with calm_bench(folder, {"update": update, "hosts": {"ex1": server}}, *faults, extra=settings) as lab:
        file = folder / "catalogue.yml"
        entries = yaml.safe_load(file.read_text())
        for key, log in logs.items():
            entries.setdefault(key, {})["log"] = log
        file.write_text(yaml.safe_dump(entries))
        return lab.run()


def test_an_empty_log_does_not_hide_a_failed_setup(tmp_path):
    run = apply(tmp_path, SP2, {SP2: None}, {"host": "ex1", "on": "install", "do": "component_fails"})
    assert "the installer log says" in problems(run)


def test_windir_and_an_exclamation_mark_work_beside_an_unused_wrong_path(tmp_path):
    log = {"path": r"%windir%\KB912442.log", "failure": ["Installation failed!"]}
    run = apply(tmp_path, HOTFIX, {HOTFIX: log, "exchange55-sp4": UNUSABLE})
    assert run.outcome == "done", problems(run)


@pytest.mark.parametrize(("path", "outcome"), [(r"C:\own!.log", "done"), ("own.log", "refused")])
def test_an_operators_log_is_read_by_smb_over_rpc(tmp_path, path, outcome):
    run = apply(tmp_path, HOTFIX, {HOTFIX: {"path": path}}, method="operator", channel="rpc")
    assert run.outcome == outcome, problems(run)


@pytest.mark.parametrize("method", ["command", "operator"])
def test_a_path_that_cannot_work_is_refused(tmp_path, method):
    run = apply(tmp_path, HOTFIX, {HOTFIX: UNUSABLE}, method=method)
    assert run.outcome == "refused"
    assert "catalogue.yml" in problems(run)
    assert run.steps == []
