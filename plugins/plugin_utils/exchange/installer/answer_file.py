# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answer file of a service pack: read on the control node, copied to a server, and removed there.

SMB 1 does not encrypt, so a file with a password is refused. Another key may still hold a secret, so nothing of the
content is shown, not even its plain hash. Its bytes are copied as they are, whatever their encoding.
"""

import hashlib
import re
import shlex
from collections.abc import Iterable
from contextlib import AbstractContextManager, nullcontext

from ...files import limits
from ...files.hashes import slow_hash
from ...files.text import decode
from ...formats.host import SourceFile
from ...formats.update import Update
from ...hosts.errors import CommandFailed, Refused
from ...hosts.session import Session
from . import medium
from .installer import Installer

NAME = "answers.txt"
"""Name of the copy, in the update's folder."""
_SECTION = re.compile(r"^\[[^\]\n]+\]", re.MULTILINE)


def read(update: Update) -> bytes:
    """Return the content of an update's answer file. Raises Refused if there is none."""
    path = str(update.get("answer_file"))
    remedy = (
        "Make it with update.exe /CreateUnattend FILE, and put it there. Or remove "
        f"{update['id']}.answer_file from the catalogue file, so that an operator runs Setup."
    )
    try:
        content = limits.read(path)
    except OSError as error:
        what = f"the answer file {path} cannot be read on the control node: {error.strerror}"
        raise Refused(what, remedy=remedy) from None
    if not decode(content).strip():
        raise Refused(f"the answer file {path} on the control node is empty", remedy=remedy)
    return content


def _inspect(update: Update) -> SourceFile:
    """Return whether Setup could use the answer file. Raises Refused like ``read``, and for a password."""
    text = decode(read(update))
    path = str(update.get("answer_file"))
    # Setup writes the key "gfn_pid core password" even without a value [V, a published answer file of SP2].
    for number, line in enumerate(text.splitlines(), 1):
        key, _equals, value = line.partition("=")
        if key.rstrip().casefold().endswith("password") and value.strip(' \t"'):
            raise Refused(
                f"line {number} of the answer file {path} has a password, which SMB 1 would send unencrypted",
                remedy=f"Delete the value behind the =. If Setup needs it, remove {update['id']}.answer_file from the "
                "catalogue file, so that an operator runs Setup.",
            )

    if not text.lstrip().startswith("$ANSIBLE_VAULT"):
        return {"has_sections": bool(_SECTION.search(text))}
    return {
        "unusable": f"the answer file {path} is encrypted with ansible-vault, which Setup cannot read",
        "remedy": f"Decrypt it before you make the plan: ansible-vault decrypt {shlex.quote(path)}",
    }


def answer_files_on_control_node(updates: Iterable[Update]) -> dict[str, SourceFile]:
    """Return what the preflight checks need of the answer files, by their paths in lower case."""
    files: dict[str, SourceFile] = {}
    for update in updates:
        if path := update.get("answer_file"):
            try:
                files[path.casefold()] = _inspect(update)
            except Refused as error:
                files[path.casefold()] = {"problem": error.message, "remedy": error.remedy}
    return files


def fingerprint(update: Update) -> str:
    """Return the hash that a plan has for the answer file. Raises Refused like ``read``."""
    return slow_hash(hashlib.sha256(read(update)).hexdigest(), update["id"])


def copy(session: Session, installer: Installer, *, is_trial: bool = False) -> bool:
    """Copy the answer file unless the server has the planned one, and read it back. Return whether it was copied.

    ``is_trial``: no Setup gets this copy, so its content does not matter.
    """
    update = installer.update
    source = str(update.get("answer_file"))
    target = f"{installer.folder}\\{NAME}"
    expected = medium.planned_hash(update, source) or fingerprint(update)
    with _copying_session(session) as files:

        def is_there() -> bool:
            return bool(files.file_size(target)) and slow_hash(str(files.file_hash(target)), update["id"]) == expected

        if is_there():
            return False
        if fingerprint(update) != expected:
            raise medium.changed_since_plan(f"the answer file {source}")
        file = _inspect(update)
        if "unusable" in file and not is_trial:
            raise Refused(file["unusable"], remedy=file["remedy"])
        session.make_dir(installer.folder)
        # The copy would continue a file that is there.
        session.delete(target)
        files.put_file(source, target)
        if not is_there():
            session.delete(target)
            raise CommandFailed(
                f"the copy of the answer file on {session.host} differs from {source}",
                remedy="Check whether the server's disk is full.",
            )
    return True


def _copying_session(session: Session) -> AbstractContextManager[Session]:
    return nullcontext(session) if session.open_smb_session is None else session.open_smb_session()


def remove(session: Session, installer: Installer) -> None:
    """Delete the copy, if there is one."""
    session.delete(f"{installer.folder}\\{NAME}")
