# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The proof of a package while its server is still in service.

If a host cannot compute hashes, the whole package is read back. That takes minutes, and should not happen while mail is
interrupted. So a package on the host's own disk is copied to the update's folder now, and that copy is proved.
"""

from ...formats.host import StagedPackage
from ...formats.states import BUSY_PHASES
from ...formats.update import Update
from ...hosts.session import Session
from ..servers.exchange_info import read_exchange
from . import install, package, stray_files
from .installer import Installer
from .operator_call import has_call
from .package import PackageProof


def prove(session: Session, update: Update, source: str | None) -> tuple[StagedPackage, PackageProof | None]:
    """Return the state of the file that will run, with a hash computed now, and a proof of it for later.

    The proof is None if there is nothing to keep, or if the host can quickly compute the hash itself at the start.
    """
    installer = Installer(update, session.run_folder)
    origin = package.source_path(update, source)
    if origin and _may_copy_now(session, installer, origin):
        source = stray_files.isolate_package(session, installer, origin)
    status = package.observe(session, update, source, installer.folder)
    stamp = session.file_stamp(str(status["path"])) if status["staged"] and status["sha256"] else None
    proof: PackageProof = {"path": status["path"], "sha256": status["sha256"], "stamp": stamp}
    return status, proof if stamp else None


def _may_copy_now(session: Session, installer: Installer, origin: str) -> bool:
    """Return whether the package is on the host's disk, will be read back, and has no copy that may be running."""
    update = installer.update
    is_read_back = session.copies_files and update["package"]["verify"] == "sha256"
    if session.read_only or not is_read_back or origin[1:2] != ":":
        return False
    if not package.observe(session, update, origin, installer.folder, size_only=True)["staged"]:
        return False
    is_running = install.observe(session, update, read_exchange(session))["phase"] in BUSY_PHASES
    return not is_running and not has_call(session, installer.folder)


def proved_copy(session: Session, update: Update, path: str | None, proof: PackageProof | None) -> str | None:
    """Return the path of the copy that ``prove`` has made of a package, unless that copy has changed since."""
    if not path or not proof or proof["path"] == path:
        return None
    name = path.rpartition("\\")[2]
    copy = f"{session.run_path(update['id'])}\\{name}"
    return copy if proof["path"] == copy and proof["stamp"] == session.file_stamp(copy) else None
