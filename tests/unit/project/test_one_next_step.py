# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only reports/next_step.py tells the operator to run a playbook again, and the manual has its table."""

import ast
import re
from pathlib import Path

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.next_step import BY_STATE
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.server_state import ServerState

ROOT = Path(__file__).parents[3]
#: The last two end before there is a change record, and so without last lines.
MAY_ADVISE = ("next_step.py", "advice.py", "first_inventory.py", "start_check.py")
ADVICE = re.compile(r"\brerun\b|run mailops\.exchange\.apply", re.IGNORECASE)


def messages(source: str) -> list[str]:
    nodes = list(ast.walk(ast.parse(source)))
    docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
    return [str(node.value) for node in nodes if isinstance(node, ast.Constant) and node not in docstrings]


def test_no_other_message_gives_a_next_step() -> None:
    files = [
        path for folder in ("action", "filter", "plugin_utils") for path in (ROOT / "plugins" / folder).rglob("*.py")
    ]
    sources = [path.read_text(encoding="utf-8") for path in files if path.name not in MAY_ADVISE]
    assert [text for source in filter(ADVICE.search, sources) for text in messages(source) if ADVICE.search(text)] == []


def test_the_manual_has_the_states_in_the_order_of_the_table() -> None:
    page = (ROOT / "docs/reference/server-states.md").read_text(encoding="utf-8")
    assert re.findall(r"^\| `([a-z_]+)` \|", page, re.MULTILINE) == [
        *BY_STATE,
        ServerState.RETIRED,
        ServerState.IN_SERVICE,
    ]
