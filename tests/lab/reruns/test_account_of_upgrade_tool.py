# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An operator runs Setup, a tool upgrades the virtual server, and the setup account cannot run its job."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.lab.reruns.lasting_faults import site_of, two_servers

BY_OPERATOR = {"mailops_exchange_setup_method": "operator"}
TYPO = {**BY_OPERATOR, "mailops_exchange_setup_password": "a-typo"}
NEEDS_ACCOUNT = "mailops_exchange_upgrade_command needs the account"


@pytest.mark.parametrize(
    ("server", "settings"), [({}, TYPO), ({"setup_rights": False}, BY_OPERATOR)], ids=["password", "rights"]
)
def test_a_first_run_is_refused(tmp_path: Path, server: dict[str, bool], settings: dict[str, str]) -> None:
    with site_of(tmp_path, two_servers("2003", "cluster", server), settings, imitated=False) as site:
        run = site.type("apply").run
        assert run.outcome == "refused"
        assert NEEDS_ACCOUNT in str(run.record["problems"])
        assert site.installed == []


def test_a_run_with_a_hook_and_its_rerun_without_it_are_only_warned(tmp_path: Path) -> None:
    hook = tmp_path / "hook.yml"
    hook.write_text("- ansible.builtin.debug: {msg: This could enable the account.}", encoding="utf-8")
    with site_of(tmp_path, two_servers("2003", "cluster"), TYPO) as site:
        first = site.lab.run(extra={**site.settings, "mailops_exchange_hooks": {"before_run": str(hook)}})
        for run in (first, site.type("apply").run):
            assert run.outcome == "stopped"
            checks = [check["observed"] for check in run.record["gates"] if check["id"] == "setup_account"]
            assert NEEDS_ACCOUNT in " ".join(checks)

        del site.settings["mailops_exchange_setup_password"]
        assert site.type("apply").run.outcome == "done"
