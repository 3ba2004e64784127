# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Installs an update on a server or cluster node of Exchange 2003 or earlier."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from ....exchange.installer.install import InstallOutcome, install
from ....formats.cluster_node import NodeReport
from ....formats.update import Update
from ....hosts.session import Session
from ....updates.kinds import kind_of
from ....updates.procedures import procedure_for
from .exchange55_outage import install_during_outage, outage_to_watch
from .operator_outage import install_by_operator


def install_on_node(
    session: Session, update: Update, *, peers: Sequence[NodeReport] = (), timeout: float = 7200, **options: Any
) -> InstallOutcome:
    """Run ``install.install``, and add ``events``. Only a service pack of Exchange 5.5 has any: the group's outage.

    ``peers``: current results of ``read_node`` on the other nodes of the cluster.
    """
    installs_in_place = kind_of(update).cluster55 == "in_place" and not procedure_for(update).needs_empty_node
    outage = outage_to_watch(session) if installs_in_place else None
    if outage is not None:
        return install_during_outage(session, update, outage, peers=peers, timeout=timeout, **options)
    run_installer = install_by_operator if options.get("method") == "operator" else install
    return {**run_installer(session, update, peers=peers, timeout=timeout, **options), "events": []}
