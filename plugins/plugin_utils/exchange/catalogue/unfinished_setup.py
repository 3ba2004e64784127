# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out whether Setup of Exchange 2013 or later has begun to replace Exchange, and has not finished its last role.

Setup marks a role that it works on with ``Watermark``, and writes into ``Action`` what it does [V, Microsoft's notes on
InstallWatermark]. It replaces the files before its first role, probably without a watermark [I, the Exchange team's
description of Exchange 2007]. Then two of these three signs are the proof, because a healthy server may have one:

* a role was configured for another cumulative update than the one that is unpacked;
* Setup keeps the server offline;
* Setup's log shows an upgrade that has not been completed.
"""

from collections.abc import Sequence
from contextlib import suppress

from ...formats.components import ACTIVE, SETUP_REQUESTER
from ...hosts import logs
from ...hosts.errors import CommandFailed, Refused, Unreadable
from ...hosts.registry_fields import Key
from ...hosts.session import Session
from ...updates.setup_log import LOG_PATH, PHRASES, SetupRun, read_working_runs
from ...updates.versions import version_tuple
from .request_values import OFFLINE_KEY, parse_request


def read(session: Session, roles: Sequence[Key], *, may_be_offline: bool) -> str:
    """Return what Setup has not finished: ``upgrade``, ``install`` or "". ``roles``: their registry keys.

    Unless the server ``may_be_offline``, it is asked nothing while its versions agree.
    """
    actions = [role.value("Action", "").casefold() for role in roles if "Watermark" in role]
    if actions:
        return "install" if "install" in actions else "upgrade"

    configured = [_cumulative_update(role.value("ConfiguredVersion", "")) for role in roles]
    unpacked = [_cumulative_update(role.value("UnpackedVersion", "")) for role in roles]
    if configured != unpacked:
        is_unfinished = _has_left_roles_unconfigured(session)
    else:
        is_unfinished = may_be_offline and _has_begun_to_remove(session, max(configured))
    return "upgrade" if is_unfinished else ""


def _has_left_roles_unconfigured(session: Session) -> bool:
    """Return whether a second sign confirms the differing versions. An administrator may have moved the log away."""
    if runs := _read_runs(session):
        last_run = runs[-1]
        if last_run.result == "succeeded":
            return False
        if last_run.has_broken_off or last_run.result == "unfinished":
            return True
    return _is_kept_offline(session)


def _has_begun_to_remove(session: Session, configured: tuple[int, ...]) -> bool:
    """Return whether a newer Setup has ended at the old files. The language packs go first, which no role shows."""
    if not configured or not _is_kept_offline(session):
        return False
    return any(run.has_changed_files and _cumulative_update(run.version) > configured for run in _read_runs(session))


def _cumulative_update(version: str) -> tuple[int, ...]:
    return version_tuple(version)[:3]


def _is_kept_offline(session: Session) -> bool:
    with suppress(Refused, Unreadable):
        request = session.registry_key(OFFLINE_KEY).value(SETUP_REQUESTER)
        return bool(request) and parse_request(request).state != ACTIVE
    return False


def _read_runs(session: Session) -> list[SetupRun]:
    with suppress(CommandFailed, Unreadable):
        return read_working_runs(logs.new_lines(session, LOG_PATH, 0, PHRASES))
    return []
