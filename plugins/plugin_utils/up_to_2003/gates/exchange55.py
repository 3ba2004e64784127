# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings before a service pack of Exchange 5.5."""

from collections.abc import Iterator

from ...gates.model import PASSED, WARNING, Finding, View
from ...updates.kinds import kind_of
from ...updates.service_table import STORE
from ...updates.serving import is_back_end_without_store
from ..exchange.exchange55.optimizer import has_answers


def optimizer(view: View) -> Iterator[Finding]:
    """Warn of a server on which the Performance Optimizer will be left to an operator, because it has no answers."""
    for host in view.standalone_hosts():
        if not _gets_service_pack(view, host):
            continue
        if has_answers(view.setting("optimizer")):
            yield Finding(host, PASSED, "it will run with your answers")
        else:
            observed = "the Performance Optimizer lacks its answers, so you will have to run it after the service pack"
            yield Finding(host, WARNING, observed, "Set users and server_type in mailops_exchange_optimizer.")


def disabled_services(view: View, host: str) -> Iterator[Finding]:
    """Warn of disabled services of Exchange, which Setup fails to start at its end [V, Q190442]."""
    if not _gets_service_pack(view, host):
        return
    facts = view.readable_hosts[host]
    disabled = set((facts["exchange55"] or {}).get("disabled", ()))
    if is_back_end_without_store(facts):
        # That is a failure of its own.
        disabled.discard(STORE)
    if disabled:
        observed = f"disabled, so that Setup may fail at its end (Q190442): {', '.join(sorted(disabled))}"
        yield Finding(host, WARNING, observed, "Set each to Manual under Services until the service pack is installed.")


def _gets_service_pack(view: View, host: str) -> bool:
    gets_any = any(kind_of(update).is_service_pack for update in view.chain(host))
    return gets_any and view.procedure(host).needs_optimizer
