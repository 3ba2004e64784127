# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests of what an installer will need on a host, made while all services run. They leave nothing behind."""

from collections.abc import Iterable

from ...formats.host import AccountTrial, SourceFile
from ...formats.update import Package, Update
from ...hosts.computer import to_down_level_name
from ...hosts.errors import HostError, ReadOnlyViolation, Unreachable, Unreadable
from ...hosts.file_hashes import no_hash_problem
from ...hosts.session import Session
from ...updates.kinds import kind_of
from .package import source_path
from .package_sources import Files
from .shares import SHARE_PATH_PATTERN, OpenedShare

_TASK = "mailops-may-log-on"
_MISSING_FILE_REMEDY = (
    "put the file there, or correct package.path in the catalogue file; also check that mailops_exchange_share_user "
    "can read it"
)


def log_on(session: Session, account: str, password: str, updates: Iterable[Update]) -> AccountTrial:
    """Log on with the account as for an installer, which may read its medium from a share.

    Raises ReadOnlyViolation in a session that may change nothing.
    """
    run_from_source = [
        update for update in updates if kind_of(update).is_cumulative_update and not update["package"].get("copy")
    ]
    media_paths = [str(source_path(update, None) or "") for update in run_from_source]
    file = next((path for path in media_paths if SHARE_PATH_PATTERN.match(path)), None)

    result: AccountTrial = {"name": account, "file": file, "problem": "", "remedy": "", "exit_code": None}
    try:
        trial = session.starter(session.run_folder, _TASK).log_on(to_down_level_name(session, account), password, file)
    except ReadOnlyViolation, Unreachable:
        raise
    except HostError as error:
        failure: AccountTrial = {
            "problem": error.message,
            "remedy": error.remedy,
            "exit_code": error.details.get("exit_code"),
        }
        if isinstance(error, Unreadable):
            failure["is_unread"] = True
        return {**result, "administrator": None, "sees": None, **failure}
    return {**result, "administrator": trial.administrator, "sees": trial.can_read_file}


def shared_files(session: Session, updates: Iterable[Update], user: str | None, password: str | None) -> Files:
    """Return the packages on shares, as the host itself reads them, with ``problem`` and ``remedy`` if it cannot.

    If a host's files are proved by reading them back, no hash is computed on the share, but only from the copy. Raises
    ReadOnlyViolation if the share needs a connection in a session that may change nothing.
    """
    files: Files = {}
    for update in updates:
        path = source_path(update, None) or ""
        if not SHARE_PATH_PATTERN.match(path):
            continue
        try:
            source_file = _read_shared(session, update["package"], path, user, password)
        except ReadOnlyViolation, Unreachable:
            raise
        except HostError as error:
            output = " ".join(str(error.details.get("output") or "").split())
            problem = f"{error.message}: {output[:200]}" if output else error.message
            source_file = {"size": None, "sha256": None, "problem": problem, "remedy": error.remedy}
        files[path.casefold()] = source_file
    return files


def _read_shared(session: Session, package: Package, path: str, user: str | None, password: str | None) -> SourceFile:
    """Return one entry of ``shared_files``. Raises HostError."""
    source_file: SourceFile = {"size": None, "sha256": None, "problem": "", "remedy": ""}
    if control_node_share := session.open_share_on_control_node(path, user, password):
        with control_node_share:
            file = control_node_share.file(path)
            source_file["size"] = file.size if file else None
    else:
        with OpenedShare(session, path, user, password) as share:
            source_file["size"] = share.read(lambda: session.file_size(path))
            needs_hash = package["verify"] == "sha256" and package["sha256"] and not session.copies_files
            if needs_hash and source_file["size"] is not None and package["size"] in (None, source_file["size"]):
                source_file["sha256"] = share.read(lambda: session.file_hash(path))
                # The copy on an old server can be read back.
                if source_file["sha256"] is None and not session.is_legacy:
                    problem = no_hash_problem(session)
                    source_file |= {"problem": problem["what"], "remedy": problem["remedy"]}
    if source_file["size"] is None:
        source_file["problem"] = "it does not exist, or the share account cannot read it"
        source_file["remedy"] = _MISSING_FILE_REMEDY
    return source_file
