# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Medium of a cumulative update: setup runs from where it is unpacked, without copying its 6 GB.

A server gets its own copy if the operator wants that (``package.copy``), so that it needs no share while setup is
running. An Edge Transport server always gets one, because no other computer knows the account under which setup runs
there.

The version of the medium is that of ``Setup\ServerRoles\Common\ExSetup.exe`` [V, michelderooij/Install-Exchange15].
This small file is copied to the host, because WMI reads no version over the network. A state file next to it says which
medium was proved, whether there is a copy, and contains one hash for all programs of the copy, and one for all files of
a source on the control node. It does not determine where the copy is, or which program is run.

From the control node, where the medium may also be the image from Microsoft, a server always gets a copy.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import TypedDict

from ...files.package_inspection import SETUP
from ...files.paths import normalise_path
from ...formats.host import StagedPackage
from ...formats.update import Update
from ...hosts.console.commands import Raw, command, quote
from ...hosts.errors import CommandFailed, Refused
from ...hosts.session import Session
from ...updates.security import parts
from ..maintenance.edge import is_edge
from . import medium_hashes
from .shares import SHARE, OpenedShare

STATE_FILE = "medium.txt"
_COPY, _COPIED, _BEGUN = "medium", "copied", "copying"
"""Folder of a copy, and the line of the state file for a complete or incomplete copy."""
_PROOF = r"Setup\ServerRoles\Common\ExSetup.exe"


class Staging(TypedDict):
    """A package or a medium before and after ``stage``."""

    changed: bool
    before: StagedPackage
    after: StagedPackage


def observe(session: Session, update: Update, source: str | None, folder: str) -> StagedPackage:
    """Return the state of the medium on the host, with the same keys as ``package.observe``.

    ``staged``: it was proved from this host. ``path``: current path of its Setup.exe. ``copied``: whether the server
    gets a copy. ``sha256``: of all files from which a copy was made, if they are on the control node.
    """
    path = _origin(update, source)
    saved = ((session.read_text(f"{folder}\\{STATE_FILE}") if path else None) or "").splitlines()
    staged = _is_about(saved, path) and saved[1:2] != [_BEGUN]
    copied = _is_copied(session, update, path)
    own = _setup_of_copy(str(path), folder) if staged and len(saved) > 1 else None
    if own:
        # The copy may have been deleted to free disk space.
        staged = session.file_size(own) is not None
    elif update["package"].get("copy") and copied:
        staged = False
    return {
        "needed": path is not None,
        "copied": copied,
        "staged": staged,
        "path": own if staged and own else path,
        "size": None,
        "sha256": saved[3].strip() if staged and len(saved) > 3 else None,
        "problem": None,
    }


def stage(
    session: Session,
    update: Update,
    source: str | None,
    folder: str,
    share_user: str | None = None,
    share_password: str | None = None,
    timeout: float = 7200,
    files: Session | None = None,
) -> Staging:
    """Prove the medium: Setup.exe exists, has the catalogue's hash if there is one, and the right version.

    ``files``: session to the host that copies files of the control node; by default ``session``.

    Raises ``Refused`` if no medium is named, and ``CommandFailed`` if it is missing or wrong.
    """
    before = observe(session, update, source, folder)
    path = _origin(update, source)
    planned = planned_hash(update, path or "")
    if planned and before["sha256"] not in (None, planned):
        # An earlier run has copied other files.
        before["staged"] = False
    if before["staged"]:
        return {"changed": False, "before": before, "after": before}
    if path is None:
        raise Refused(
            f"no installation media is specified for {update['title']}",
            remedy="Set package.path in a catalogue file to the full path of its Setup.exe.",
        )
    session.make_dir(folder)
    if path.startswith("/"):
        with session.unseen():
            hashes = _send(session, files or session, path, folder, planned)
        _check_hash(session, update, _setup_of_copy(path, folder))
        _check_version(session, update, f"{folder}\\{_COPY}\\{_PROOF}", path)
        session.write_text(f"{folder}\\{STATE_FILE}", [path, _COPIED, *hashes])
        return {"changed": True, "before": before, "after": observe(session, update, source, folder)}
    copied = f"{folder}\\ExSetup.exe"
    with OpenedShare(session, path, share_user, share_password) as share:
        if share.read(lambda: session.file_size(path)) is None:
            raise CommandFailed(
                f"{path} does not exist, or the account cannot read it",
                remedy="Check the path and the share account.",
            )
        share.read(lambda: _check_hash(session, update, path))
        origin = f"{path.rpartition(chr(92))[0]}\\{_PROOF}"
        line = command("copy", Raw("/y"), Raw("/b"), quote(origin), quote(copied))
        share.read(lambda: session.change(line, f"copying {origin} to read the version of the installation media"))
    _check_version(session, update, copied, path)
    saved = [path]
    if before["copied"]:
        with OpenedShare(session, path, share_user, share_password) as share, session.unseen():
            saved += [_COPIED, _copy(session, share, path, folder, timeout)]
    session.write_text(f"{folder}\\{STATE_FILE}", saved)
    return {"changed": True, "before": before, "after": observe(session, update, source, folder)}


def prove_again(session: Session, update: Update, path: str, folder: str) -> None:
    """Raise CommandFailed if the server's copy has been changed. Call this right before each start of its setup.

    ``path``: the Setup.exe to run; ``folder``: the update's own. A medium on a share, or in a folder that the operator
    has unpacked, is the operator's responsibility.
    """
    copy = f"{folder}\\{_COPY}"
    if not path.casefold().startswith(f"{copy}\\".casefold()):
        return
    saved = (session.read_text(f"{folder}\\{STATE_FILE}") or "").splitlines()
    # A state file without a third line is from an earlier release.
    if len(saved) > 2 and medium_hashes.digest(medium_hashes.hash_folder(session, copy)) != saved[2].strip():
        session.delete(f"{folder}\\{STATE_FILE}")
        raise CommandFailed(
            f"programs in {copy} on {session.host} have changed since the installation media for {update['title']} "
            "was copied there",
            remedy="Find out who changed them. The next run copies the media again.",
        )


def _is_about(saved: Sequence[str], path: str | None) -> bool:
    """Return whether a state file is about the medium with this path."""
    return bool(path and saved) and saved[0].strip().casefold() == str(path).casefold()


def _origin(update: Update, source: str | None) -> str | None:
    return normalise_path(source, "source") if source else update["package"]["path"]


def _check_version(session: Session, update: Update, program: str, path: str) -> None:
    version = session.file_version(program) or ""
    if parts(version)[:3] != parts(update["result"]["build"])[:3]:
        shown = f"version {version}" if version else "no readable version"
        raise CommandFailed(
            f"the installation media at {path} has {shown}, but {update['title']} is {update['result']['build']}",
            remedy="Extract the correct media there, or correct package.path.",
        )


def _setup_of_copy(path: str, folder: str) -> str:
    """Return the path of Setup.exe in a copy. ``path``: source of the medium; ``folder``: the update's own."""
    # On the control node, the path may also be that of an image or folder. The program has the same name on every
    # medium.
    name = "Setup.exe" if path.startswith("/") else path.rpartition("\\")[2]
    return f"{folder}\\{_COPY}\\{name}"


def _send(session: Session, files: Session, path: str, folder: str, planned: str) -> tuple[str, str]:
    """Copy a medium of the control node, except for programs that were copied before.

    Return one hash for all programs, and one for all files. ``planned``: what the second has to be.
    """
    # Imported here, because only media on the control node need it.
    from ...files import media

    copy, state_file = f"{folder}\\{_COPY}", f"{folder}\\{STATE_FILE}"
    files.progress(f"copying the installation media {path}, which takes a while")
    try:
        with media.open_medium(path) as medium_files:
            if SETUP not in medium_files:
                raise CommandFailed(
                    f"{path} has no Setup.exe", remedy="Specify the installation media of a cumulative update."
                )
            media.check_names(medium_files.values())
            hashes = medium_hashes.hash_medium(medium_files.values())
            if planned and medium_hashes.digest(hashes) != planned:
                raise changed_since_plan(f"the installation media {path}")
            wanted = medium_hashes.programs(hashes)
            saved = (session.read_text(state_file) or "").splitlines()
            there: medium_hashes.Hashes = {}
            if _is_about(saved, path) and saved[1:2] == [_BEGUN]:
                there = medium_hashes.hash_folder(session, copy)
            else:
                _remove(session, copy)
                session.write_text(state_file, [path, _BEGUN])
            places = {each.path.replace("/", "\\"): each for each in medium_files.values()}
            # The server computes the hashes of the programs. Any other file is checked when it is sent.
            missing = {
                name: each if name.lower() in wanted else each.with_hash(hashes[name.lower()])
                for name, each in places.items()
                if there.get(name.lower(), "") != wanted.get(name.lower())
            }
            files.put_files({f"{copy}\\{name}": each for name, each in missing.items()})
    except (ValueError, OSError) as error:
        raise CommandFailed(
            f"{path} cannot be copied: {error}", remedy="Download the installation media again."
        ) from None
    medium_hashes.check(session, copy, medium_hashes.hash_folder(session, copy), wanted, path)
    return medium_hashes.digest(wanted), medium_hashes.digest(hashes)


def planned_hash(update: Update, origin: str) -> str:
    """Return the hash that the plan has for a package or medium on the control node, or "" if it has another file."""
    return update["package"].get("planned", {}).get(origin, "")


def changed_since_plan(what: str) -> Refused:
    """Return the error for something that is no longer as the plan of the run has it."""
    return Refused(
        f"{what} has changed since the plan was made, so it is not used",
        remedy="Find out who changed it. Undo the change, or make a new plan.",
    )


def _remove(session: Session, copy: str) -> None:
    """Remove a copy, whoever made it, because existing files would seem to belong to the medium."""
    name = quote(copy)
    line = f"(if exist {name} rd /s /q {name}) & (if exist {name} (exit 1) else (exit 0))"
    session.change(line, f"removing {copy}")


def forget(session: Session, folder: str) -> None:
    """Remove the copy of a medium, if there is one."""
    saved = (session.read_text(f"{folder}\\{STATE_FILE}") or "").splitlines()
    if len(saved) > 1:
        _remove(session, f"{folder}\\{_COPY}")
        session.delete(f"{folder}\\{STATE_FILE}")


def _is_copied(session: Session, update: Update, path: str | None) -> bool:
    """Return whether the server gets a copy. It never does of a medium on its own disk."""
    if path is None or not SHARE.match(path):
        return (path or "").startswith("/")
    return bool(update["package"].get("copy")) or is_edge(session)


def _copy(session: Session, share: OpenedShare, path: str, folder: str, timeout: float) -> str:
    """Copy the whole medium, and return one hash for all its programs.

    The copy always starts over: an interrupted file has a later date than the original, so xcopy would skip it.
    """
    origin, copy = path.rpartition("\\")[0], f"{folder}\\{_COPY}"
    session.progress(f"copying the installation media from {origin}, which takes a while")
    _remove(session, copy)
    session.write_text(f"{folder}\\{STATE_FILE}", [path, _BEGUN])
    line = command("xcopy", quote(origin), quote(copy), *map(Raw, ("/e", "/i", "/h", "/y", "/q")))
    share.read(lambda: session.change(line, f"copying {origin} to {copy}", timeout=timeout))
    wanted = share.read(lambda: medium_hashes.hash_folder(session, origin))
    medium_hashes.check(session, copy, medium_hashes.hash_folder(session, copy), wanted, origin)
    return medium_hashes.digest(wanted)


def _check_hash(session: Session, update: Update, path: str) -> None:
    wanted = update["package"]["sha256"]
    if wanted and (digest := session.file_hash(path, "sha256")) != wanted.lower():
        raise CommandFailed(
            f"{path} has the SHA-256 {digest}, but the catalogue says {wanted.lower()}",
            remedy="Do not use this media. Download it again, or correct package.sha256.",
        )
