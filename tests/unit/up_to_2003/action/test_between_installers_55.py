# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When the rescue of Exchange 5.5 may take the offline group from a node that does not respond."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.playbooks.roles import role
from ansible_collections.mailops.exchange.tests.support.playbooks.templates import evaluate

LOST_AT_ONCE = {"failed": True, "changed": False, "details": {"silent": True}}


class Variables:
    """The role's variables, after the task that installs has had a result."""

    def __init__(self, installed: dict[str, Any], **changes: Any) -> None:
        of_run = {"installed": installed, "step_tasks": {}, "under_way": False, "pages": False, **changes}
        self._values = role("exchange55_cluster").variables | {f"exchange_roll_{key}": of_run[key] for key in of_run}

    def find(self, name: str) -> Any:
        return evaluate(self._values[name], self)


CASES = {
    "the task has not run": (Variables({}), True),
    "the node was lost before any change": (Variables(LOST_AT_ONCE), True),
    "the node was lost after a change": (Variables(LOST_AT_ONCE | {"changed": True}), False),
    "the task has failed for another reason": (Variables({"failed": True, "changed": False}), False),
    "an earlier run may have started it": (Variables(LOST_AT_ONCE, under_way=True), False),
    "the task before the page may have started it": (Variables(LOST_AT_ONCE, pages=True), False),
    "custom tasks may have started it": (Variables({}, step_tasks={"install_update": "install.yml"}), False),
}


@pytest.mark.parametrize(("variables", "may_move"), CASES.values(), ids=CASES)
def test_the_group_moves_only_if_no_installer_can_be_running(variables: Variables, may_move: bool) -> None:
    assert variables.find("exchange55_cluster_is_between_installers") is may_move
