# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks that the README and the manual show, as texts."""

import re

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT


def _playbooks(page: str) -> list[str]:
    return re.findall(r"```yaml\n(- .*?)```", (ROOT / page).read_text(encoding="utf-8"), re.DOTALL)


(README_CLUSTER,) = _playbooks("README.md")
_IMPORTS, DAG_WITH_ROLE, _PLAY_WITH_BLOCK, MODULES_ALONE = _playbooks("docs/own-playbooks.md")
_START, _PLAY_WITH_ROLE, _FINISH = DAG_WITH_ROLE.split("\n\n")
DAG_IN_BLOCK = f"{_START}\n\n{_PLAY_WITH_BLOCK}\n{_FINISH}"
(KB_328839,) = _playbooks("docs/exchange-2003/clusters.md")
LONG_FORM = (ROOT / "tests/lab/own_playbook_1_3_0.yml").read_text(encoding="utf-8")
ALL = (README_CLUSTER, _IMPORTS, DAG_WITH_ROLE, DAG_IN_BLOCK, MODULES_ALONE, KB_328839)
