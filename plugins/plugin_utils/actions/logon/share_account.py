# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The account with which a server opens the share that has the packages."""

from collections.abc import Mapping, Sequence
from typing import Any

from ...exchange.installer.shares import SHARE_PATH_PATTERN, why_share_is_unreadable
from ...exchange.maintenance.edge import is_edge
from ...hosts.session import Session
from .account_options import NOBODY, Account, fill_from_connection


def account_for_share(
    session: Session, connection_account: Account, options: Mapping[str, Any], paths: Sequence[str | None]
) -> Account:
    """Return the account that opens the share with these paths.

    It is the configured one. Otherwise it is empty if the host can read the share without an account, or else the
    account of the connection. An Edge Transport server never uses the latter, because it is a local account there.
    """
    configured = Account(options["share_user"], options["share_password"])
    if configured.user:
        return fill_from_connection(configured, connection_account)
    if not connection_account.password:
        return NOBODY
    needs_account = any(
        path and SHARE_PATH_PATTERN.match(path) and why_share_is_unreadable(session, path, None, None) for path in paths
    )
    return connection_account if needs_account and not is_edge(session) else NOBODY
