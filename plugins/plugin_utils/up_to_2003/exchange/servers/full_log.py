# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether the Application log is full, and discards new entries. It is the only evidence of the stores.

Windows 2000 gives a log 512 KB, and overwrites only entries that are older than seven days [V, Windows 2000 Registry
Reference]. The meaning of the registry values: [V, Microsoft's page "Eventlog Key"].
"""

import re

from ....exchange.servers.setup_prerequisites import EVENT_LOG_KEY
from ....hosts.errors import HostError, Unreachable
from ....hosts.registry_fields import Key
from ....hosts.session import Session

_NEVER_OVERWRITE = 0xFFFFFFFF
_ARCHIVING_RETENTIONS = (_NEVER_OVERWRITE, 1)
"""With these and ``AutoBackupLogFiles``, Windows saves a full log and begins a new one [V, also KB 312571]."""
_USUAL_FILE = r"%SystemRoot%\system32\config\AppEvent.Evt"
_WINDOWS_FOLDER = re.compile(r"^%(SystemRoot|windir)%", re.IGNORECASE)
_ENTRIES_OF_AN_UPDATE = 100
"""The room that Setup and a start of Exchange need [U]. A full log gets some room whenever old entries expire."""
_DAYS_TO_SEARCH = (1, 16, None)
"""The period grows until it is the whole log, because wmic prints every match, however few are asked for."""
_DAY_SECONDS = 86400


def read_size_if_full(session: Session) -> int | None:
    """Return the bytes of the log if it is full. None if it has room, or if that cannot be read. Raises Unreachable."""
    try:
        key = session.registry_key(EVENT_LOG_KEY)
        size: int | None = key.value("MaxSize")
        if not size or not _protects_entries(key):
            return None
        path = _WINDOWS_FOLDER.sub(lambda _variable: session.system_root, key.value("File") or _USUAL_FILE)
        if (session.file_size(path) or 0) < size or _has_expired_entries(session, key.value("Retention")):
            return None
    except Unreachable:
        raise
    except HostError:
        return None
    return size


def _protects_entries(key: Key) -> bool:
    """Return whether the log would rather discard a new entry than overwrite a recent one."""
    retention = key.value("Retention")
    is_archived = key.value("AutoBackupLogFiles") and retention in _ARCHIVING_RETENTIONS
    return bool(retention) and not is_archived


def _has_expired_entries(session: Session, retention: int) -> bool:
    """Return whether enough entries are so old that they may be overwritten. The file keeps its size for good."""
    newest_expired = session.local_time() - retention
    if newest_expired <= 0:
        return False
    for days in _DAYS_TO_SEARCH:
        since = newest_expired - days * _DAY_SECONDS if days else None
        expired = session.events("Application", since=since, until=newest_expired, limit=_ENTRIES_OF_AN_UPDATE)
        if len(expired) == _ENTRIES_OF_AN_UPDATE:
            return True
    return False
