# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The doctor and a run accept Exchange 2019 without the paid updates."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.doctor.checks import check_packages
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.follow_up import supplied_update_tasks
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.missing_releases import missing_updates
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.advice import advising

CATALOGUE = load()
CU15 = "15.2.1748.10"
SE = "15.2.2562.17"
LAST_PUBLIC = "exchange2019-cu15-kb5066367"
OLDEST, *_, PAID = (entry["id"] for entry in missing_updates(CATALOGUE, CU15))
*_, LAST_MONTH, THIS_MONTH = (entry["id"] for entry in missing_updates(CATALOGUE, SE))


def tasks(build, *supplied):
    packages = {
        key: {**CATALOGUE[key], "package": {**CATALOGUE[key]["package"], "path": "/su.msp"}} for key in supplied
    }
    return supplied_update_tasks({"ex1": {"build": build}}, CATALOGUE | packages)


@pytest.mark.parametrize(
    ("keys", "result"), [([PAID], "warning"), ([THIS_MONTH], "failed"), ([PAID, LAST_PUBLIC], "failed")]
)
def test_the_doctor_fails_only_for_a_public_package(keys, result):
    finding = check_packages([CATALOGUE[key] for key in keys])
    assert finding.result == result
    assert CATALOGUE[PAID]["kb"] not in finding.remedy


def test_the_newest_supplied_update_is_named_with_its_command():
    (task,) = tasks(CU15, OLDEST, LAST_PUBLIC)
    assert f"mailops.exchange.apply --limit ex1 -e mailops_exchange_update={LAST_PUBLIC}" in task["text"]
    with advising(in_awx=True):
        assert f'"Update" with "exchange-newest-su,{LAST_PUBLIC}"' in tasks(CU15, LAST_PUBLIC)[0]["text"]


@pytest.mark.parametrize(
    ("build", "supplied"),
    [(CU15, []), ("15.2.1748.39", [LAST_PUBLIC]), (CU15, [LAST_PUBLIC, PAID]), (SE, [LAST_MONTH])],
    ids=["no package", "installed", "with a contract", "a forgotten download"],
)
def test_otherwise_no_older_update_is_advised(build, supplied):
    assert tasks(build, *supplied) == []
