# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The SHA-256 of a file on a server's own disk, also if the server cannot compute it.

Server 2003 knows no SHA-256 before KB 938397 [V, Microsoft's PKI team: SHA2 and Windows]. There the control node reads
the file back over SMB.
"""

from contextlib import nullcontext

from .errors import CommandFailed, HostError
from .session import Session


def read_sha256(session: Session, path: str, *, may_be_saved: bool = False) -> str | None:
    """Return the SHA-256 of a file, or None if there is no way to it.

    ``may_be_saved``: nothing is run afterwards, so a hash that was saved with the file is enough.
    """
    digest = session.known_hash(path) if may_be_saved else session.file_hash(path)
    if digest or not session.is_legacy or session.open_smb_session is None:
        return digest
    try:
        files = session.open_smb_session()
        files.try_copying()
    except HostError as error:
        session.trace(f"{path} cannot be read back: {error.message}")
        return None
    with files, nullcontext() if may_be_saved else session.without_heartbeat():
        try:
            return files.known_hash(path) if may_be_saved else files.file_hash(path)
        except CommandFailed as error:
            # A drive may have no administrative share.
            session.trace(f"{path} cannot be read back: {error.message}")
            return None


def lacks_sha256(session: Session) -> bool:
    """Return whether a small file shows that ``read_sha256`` does not work on an old server. Nothing is changed."""
    if not session.is_legacy or session.copies_files:
        return False
    path = rf"{session.system_root}\system32\cmd.exe"
    return session.file_size(path) is not None and read_sha256(session, path, may_be_saved=True) is None


def no_hash_problem(session: Session) -> dict[str, str]:
    """Return the problem of a host on which no package can be proved."""
    what = f"{session.host} cannot compute the SHA-256 of a file"
    by_size = "Or set package.verify to size in a catalogue file."
    if not session.is_legacy:
        return {"what": what, "remedy": f"Let the connection's account run certutil.exe -hashfile. {by_size}"}
    return {
        "what": f"{what}, and the control node cannot read it back over SMB",
        "remedy": "Install hotfix KB 938397, which adds SHA-256 to Windows Server 2003, and a certutil.exe that "
        "supports -hashfile. Or let the control node reach its administrative shares, on port 445 and with NTLM. "
        f"{by_size}",
    }
