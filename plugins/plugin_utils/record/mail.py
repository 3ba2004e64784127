# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The mail flow after the updates: results of test messages, and tests that are left to the operator."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from .data_format import MailTest, RecordedStep
from .expected_outages import summarise_names
from .service_gaps import BACK

QUESTION = "Address for test messages"
"""The question for it in surveys of AWX."""
KEYS = ("address", "result", "why", "waiting")
"""Keys of a test in the record, besides its time."""
_SEEN = {
    "delivered": "a test message was delivered to its mailbox",
    "through": "a test message was accepted and has left the queue",
    "taken": "a test message was accepted; the queue could not be read",
}
_NOT = {
    "refused": "the test message was rejected",
    "stuck": "the test message is stuck in the queue",
    "returned": "the test message was accepted, but not delivered",
}


def mail_results(rows: Any) -> dict[str, dict[str, Any]]:
    """Return server -> result of its test message. Servers that were only asked beforehand are left out."""
    results = {}
    for row in rows if isinstance(rows, list) else []:
        if isinstance(row, Mapping) and row.get("result") in (*_SEEN, *_NOT, "untested"):
            results[str(row.get("server"))] = {key: row.get(key) for key in KEYS}
    return results


def mail_lines(mail: Mapping[str, MailTest]) -> list[str]:
    """Return lines for the servers where mail flows. All others are a part of what is due."""
    lines = []
    for result, words in _SEEN.items():
        names = [name for name, each in mail.items() if each["result"] == result]
        if names:
            lines.append(f"Mail: {words}: {summarise_names(names)}")
    return lines


def source(*, asked: bool) -> str:
    """Return where the run gets an address for test messages from. asked: whether a survey of AWX asks for it."""
    return f'an answer to "{QUESTION}"' if asked else "an address in mailops_exchange_mail_test"


def missing_mail_tests(
    steps: Iterable[RecordedStep], mail: Mapping[str, MailTest], *, asked: bool = False
) -> list[str]:
    """Return what an operator has to do: check servers without mail flow, and send messages through untested ones."""
    installed: set[str] = set()
    serving: set[str] = set()
    for step in steps:
        if step["status"] != "ok":
            continue
        if step["step"] in ("install_update", "verify_host"):
            # If an earlier run has installed the update, this one has verified it.
            installed.add(step["host"])
        if _server_is_back(step) and step["host"] in installed:
            serving.add(step["host"])
        elif step["cluster"] and _serves(step):
            serving.add(f"{step['cluster']}/{step['object']}")
    # Servers that are updated in parallel finish in any order.
    order = sorted(serving, key=lambda name: ("/" in name, name))
    left = {name: str(mail.get(name, {}).get("why") or "") for name in order if not _is_tested(mail.get(name))}
    broken = [
        f"MAIL DOES NOT FLOW through {name}: {_NOT[each['result']]} ({each['why']})."
        for name, each in mail.items()
        if each["result"] in _NOT
    ]
    if not left:
        return broken
    # Each name has its reason, if there is one. Many names are counted.
    names = [f"{name} ({why})" if why else name for name, why in left.items()]
    whom = "it" if len(left) == 1 else "each of them"
    said = (
        f"Mail flow is not tested: {summarise_names(names)}. Send a message through {whom}, and check that it arrives."
    )
    return [
        *broken,
        said if mail else f"{said} With {source(asked=asked)}, the run does this for you.",
    ]


def _server_is_back(step: RecordedStep) -> bool:
    """Return whether a step shows that a server serves again.

    This is for servers outside of clusters, and for members of an availability group.
    """
    return step["step"] == BACK or (step["step"] == "verify_host" and not step["cluster"])


def _serves(step: RecordedStep) -> bool:
    """Return whether a step shows that a virtual server serves again. Other groups have no mail."""
    return step["step"] in ("verify_virtual_server", "failover_test")


def _is_tested(result: Mapping[str, Any] | None) -> bool:
    return result is not None and result["result"] != "untested"
