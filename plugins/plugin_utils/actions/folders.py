# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Folders of the control node: those that relative paths of the operator start from, and that of the change record.

**Every path on the control node that an operator sets goes through** ``control_file(path, setting)``. This covers files
and folders that are read, whether a variable or an option of a module, connection or inventory names them. Roles use
the filter ``mailops.exchange.control_file`` for it.
"""

import os
import re
from functools import cache
from hashlib import sha256
from pathlib import Path
from typing import Any

from ansible import constants, context
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import callback_loader
from ansible.utils.vars import load_extra_vars

from ..ansible_internals import loaded_name
from ..files import atomic_files, limits
from ..files.paths import Folders, find
from ..files.text import SAVE_AS_UTF8, UNDECODED_BYTE, code_page_problem, decode
from ..formats.plugin_names import RECORD_CALLBACK
from ..hosts import rehearsal
from ..hosts.certificates import as_pem
from ..hosts.errors import Refused
from ..reports.inventory_folder import folder_of_inventory
from .ansible_config import temporary_folder
from .awx import awx_variable

DEFAULT_RECORD_FOLDER = "mailops-exchange-record"


def control_file(path: str, setting: str) -> str:
    """Return the full path of a file or folder of the control node that ``setting`` names.

    A relative path is looked up next to the inventory first, then in the working folder. ``setting`` is the name that
    the operator knows, such as ``mailops_exchange_hooks``. Raises Refused with one sentence that names it and the
    folders searched.
    """
    return find(path, setting, folders())


def with_ca_file(options: dict[str, Any]) -> dict[str, Any]:
    """Return an action's options with the full path of ``ca_file``, which can also be below ``directory``."""
    completed = dict(options)
    if completed.get("ca_file"):
        completed["ca_file"] = authorities(completed["ca_file"], "ca_file")
    if isinstance(completed.get("directory"), dict):
        completed["directory"] = with_ca_file(completed["directory"])
    return completed


def authorities(path: str, setting: str) -> str:
    """Return the file with the certificates that ``path`` names, in the format that TLS needs.

    A file in another format is copied into the temporary folder of this run. Raises Refused for a file without a
    certificate.
    """
    file = Path(control_file(path, setting))
    if file.is_dir():
        return str(file)

    try:
        data = limits.read(file)
    except OSError as error:
        raise Refused(f"{setting} names {file}, which cannot be read: {error.strerror or error}") from None

    pem = as_pem(data) or as_pem(decode(data).encode())
    if pem is None:
        raise Refused(
            f"{setting} names {file}, which contains no certificate",
            remedy="Export the CA certificate, without its key, as X.509 (Base-64 or DER).",
        )
    if pem == data:
        return str(file)

    copy = temporary_folder() / f"{sha256(pem).hexdigest()}.pem"
    if not copy.exists():
        # Hosts are processed in parallel: none may read half of the file.
        atomic_files.write(copy, pem)
    return str(copy)


def site_settings(settings: dict[str, Any]) -> dict[str, Any]:
    """Return the settings for a server's Performance Optimizer, with the text of ``answer_file``.

    ``answer_file`` has either that text or the name of a file with it. Raises Refused like ``control_file``, and for a
    file that cannot be read.
    """
    written = str(settings.get("answer_file") or "").strip()
    if not written or "\n" in written or written.startswith("["):
        return settings
    path = control_file(written, "answer_file")
    try:
        # A comment in a legacy code page is left out. In a path, a wrong letter would be another folder.
        text = re.sub(f"(?m)^[ \t]*;.*{UNDECODED_BYTE}.*", "", decode(limits.read(path)))
    except OSError as error:
        raise Refused(f"answer_file names {path}, which cannot be read: {error.strerror or error}") from None
    if problem := code_page_problem(path, text):
        raise Refused(problem, remedy=SAVE_AS_UTF8)
    if not text.strip():
        raise Refused(f"answer_file names {path}, which is empty", remedy="Begin it with the line [Perfwiz].")
    return {**settings, "answer_file": text}


def folders() -> Folders:
    """Return the folders from which relative paths are looked up in this run."""
    inventory: list[Path] = []
    for source in inventory_sources():
        # Ansible reads every file in a folder of inventories as one of them, so other files are often next to that
        # folder.
        inventory += [source, source.absolute().parent] if source.is_dir() else [source.absolute().parent]
    inventory_folders = tuple(dict.fromkeys(str(folder.absolute()) for folder in inventory))
    return Folders(inventory_folders, _working_folders(), cache_folder=str(own_folder() / "packages"))


def inventory_sources() -> list[Path]:
    """Return the files and folders of this run's inventory. A list of hosts (-i mbx1,) is neither."""
    return [source for source in map(Path, context.CLIARGS.get("inventory") or ()) if source.exists()]


def own_folder() -> Path:
    """Return the folder for the collection's own files on the control node, below Ansible's own folder."""
    home = Path(str(constants.config.get_config_value("ANSIBLE_HOME"))).expanduser()
    return rehearsal.divert(home / "mailops.exchange")


def _working_folders() -> tuple[str, ...]:
    """Return the folder in which the run was started, under the name that the operator used."""
    shell_folder = os.environ.get("PWD", "")
    try:
        actual = Path.cwd()
    except FileNotFoundError:
        return (shell_folder,) if shell_folder else ()
    if shell_folder and Path(shell_folder).is_dir():
        # Programs that start Ansible in another folder than their own (ansible-runner) leave their own folder in PWD.
        return (shell_folder,) if actual.samefile(shell_folder) else (str(actual), shell_folder)
    return (str(actual),)


def record_folder() -> Path:
    """Return the folder of the change record, from the configuration of its callback or by default.

    Raises Refused if that configuration cannot be read.
    """
    configured = _named_record_folder()
    if configured:
        return Path(configured).expanduser().absolute()
    return folder_of_inventory(_default_record_folder(folders()), inventory_sources())


def _named_record_folder() -> str:
    try:
        plugin = callback_loader.get(RECORD_CALLBACK, class_only=True)
        name = loaded_name(plugin, RECORD_CALLBACK)
        return str(constants.config.get_config_value("directory", plugin_type="callback", plugin_name=name) or "")
    except AnsibleError as error:
        raise Refused(
            f"the change record folder is unknown: {error}", remedy="Specify it with the option folder"
        ) from error


@cache
def is_record_kept() -> bool:
    """Return whether the change record can still be opened after the run. Call this before anything is written there.

    A job of AWX has its own container, which is removed with it. Only a mounted folder stays.
    """
    if not awx_variable(load_extra_vars(DataLoader()), "job_id"):
        return True
    try:
        configured = _named_record_folder()
    except Refused:
        return False
    folder = Path(configured).expanduser().absolute()
    if not configured or folder.is_dir():
        return bool(configured)
    existing_parent = next(place for place in folder.parents if place.is_dir())
    return existing_parent != Path(existing_parent.anchor) and existing_parent.is_mount()


def outlives_run(path: Path) -> bool:
    """Return whether a file that this run writes can still be opened after the run."""
    if not awx_variable(load_extra_vars(DataLoader()), "job_id"):
        return True
    return is_record_kept() and record_folder() in path.absolute().parents


def _default_record_folder(search_folders: Folders) -> Path:
    """Return the default folder, wherever a run starts: an existing one, or one next to inventory and ansible.cfg."""
    inventory_folders = [Path(place) for place in search_folders.inventory]
    working_folders = [Path(place) for place in search_folders.working]
    for place in (*inventory_folders, *working_folders):
        if (place / DEFAULT_RECORD_FOLDER).is_dir():
            return place / DEFAULT_RECORD_FOLDER
    configured = [place for place in inventory_folders if (place / "ansible.cfg").is_file()]
    return next(iter([*configured, *working_folders, Path()])) / DEFAULT_RECORD_FOLDER
