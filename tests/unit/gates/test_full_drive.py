# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The advice for a full drive names the folders that usually fill it."""

from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.doctor import checks as doctor
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import load as catalogue
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.disks import disk_space
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import estate, exchange, view_of

FULL: Any = {"C:": {"free": 2**20, "for": ["system", "exchange"]}}
UPDATE = "exchangese-rtm-kb5128895"


def remedy(given: dict[str, Any]) -> str:
    given["hosts"]["mbx1"]["facts"]["drives"] = FULL
    return next(finding.remedy for finding in disk_space(view_of(**given)) if finding.host == "mbx1")


def test_the_log_folders_are_named_only_where_exchange_has_them() -> None:
    modern = {**estate(), "updates": [{**catalogue.load([])[UPDATE], "id": UPDATE}]}
    modern["hosts"]["mbx1"]["exchange"] = exchange("mbx1", product="se", build="15.2.2562.17", service_pack=0)
    for advice in (remedy(modern), doctor.check_disk(FULL, 500, is_after_server_2003=True).remedy):
        assert r"inetpub\logs\LogFiles" in advice
        assert "UnifiedContent" in advice
        assert "deletes nothing" in advice
    for advice in (remedy(estate()), doctor.check_disk(FULL, 500).remedy):
        assert advice.startswith("Free up space")
        assert "inetpub" not in advice
