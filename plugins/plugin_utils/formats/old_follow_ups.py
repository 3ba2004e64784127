# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert the follow-up tasks in the plans and records of releases before 2.0.0, which saved only their sentences."""

import re
from typing import Any

from .results import FollowUp, FollowUpTopic

_SENTENCE = re.compile(
    r"(?:(?P<virtual_server>[^:]+?) \(on (?P<nodes>[^:]+)\)|(?P<servers>[^ :]+(?:, [^ :]+)*)): (?P<text>.*)", re.DOTALL
)
_TOPIC_BY_BEGINNING: dict[str, FollowUpTopic] = {
    "full backup due": "backup",
    "the upgrade of the Active Directory Connector": "connector",
    "Active Directory Connector ": "connector",
    "Setup has taken it offline. ": "offline_by_setup",
    "MAIL DOES NOT FLOW through ": "mail_test",
    "Mail flow is not tested: ": "mail_test",
    "Send a message through it, ": "mail_test",
}


def convert_follow_ups(saved: Any) -> Any:
    """Return saved tasks with their values. Whatever is no list of sentences is left for the check of its type."""
    if not isinstance(saved, list):
        return saved
    return [_from_sentence(task) if isinstance(task, str) else task for task in saved]


def _from_sentence(sentence: str) -> FollowUp:
    parts = _SENTENCE.fullmatch(sentence)
    task: FollowUp
    if not parts:
        task = {"servers": [], "text": sentence}
    elif parts["nodes"]:
        task = {"servers": [parts["virtual_server"]], "text": parts["text"], "nodes": parts["nodes"]}
    else:
        task = {"servers": parts["servers"].split(", "), "text": parts["text"]}
    for beginning, topic in _TOPIC_BY_BEGINNING.items():
        if task["text"].startswith(beginning):
            task["topic"] = topic
    return task
