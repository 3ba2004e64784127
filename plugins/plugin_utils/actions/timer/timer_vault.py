# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The vault with the password for unattended runs, and the file with the vault's own password."""

import secrets
import stat
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ansible import constants, context
from ansible.errors import AnsibleError
from ansible.parsing.vault import VaultLib, VaultSecret, get_file_vault_secret

from ...ansible_internals import vault_secrets
from ...hosts.errors import Refused
from ...timer.generated_files import read_existing, refuse_foreign

_DEFAULT_FILE = ".vault-password"


@dataclass(frozen=True)
class VaultKey:
    """The password of the vault."""

    file: Path
    secret: bytes
    is_new: bool
    """True if the file has to be written."""
    is_configured: bool
    """True if ansible.cfg names the file."""

    @property
    def is_program(self) -> bool:
        """True if Ansible executes the file, and takes the password from its output."""
        return not self.is_new and bool(self.file.stat().st_mode & stat.S_IXUSR)

    def encrypt(self, text: str) -> bytes:
        """Return the content of a vault."""
        return bytes(VaultLib().encrypt(text.encode(), VaultSecret(self.secret)))


def choose_key(folder: Path, loader: Any) -> VaultKey:
    """Return the password that the user's vaults already have, or else a new one. Raises Refused."""
    configured, origin = constants.config.get_config_value_and_origin("DEFAULT_VAULT_PASSWORD_FILE")
    is_configured = bool(configured) and not str(origin).startswith("env")
    password_files = [configured] if configured else context.CLIARGS.get("vault_password_files")
    file = Path(password_files[0]).absolute() if password_files else folder / _DEFAULT_FILE
    run_passwords = [secret.bytes for _name, secret in vault_secrets(loader)]
    is_new = not file.exists() and not file.is_symlink()
    if not is_new:
        secret = _read_secret(file, loader)
    elif run_passwords:
        secret = run_passwords[0]
    else:
        secret = secrets.token_urlsafe().encode()
    if set(run_passwords) - {secret}:
        raise Refused(
            f"this run has a vault password other than that in {file}, and an unattended run would lack it",
            remedy="Give all vaults of this inventory one password (ansible-vault rekey), and use only that one.",
        )
    return VaultKey(file=file, secret=secret, is_new=is_new, is_configured=is_configured)


def read_vault(path: Path, loader: Any) -> str | None:
    """Return the text in the timer's vault, or None if there is no such file. Raises Refused for one of the user."""
    text = read_existing(path)
    if text is not None and text.startswith("$ANSIBLE_VAULT"):
        try:
            text = VaultLib(vault_secrets(loader)).decrypt(text.encode()).decode(errors="replace")
        except AnsibleError:
            raise Refused(
                f"{path} cannot be decrypted",
                remedy="Add --vault-password-file FILE. If that file is lost, delete the vault, and add -k.",
            ) from None
    refuse_foreign(path, text)
    return text


def _read_secret(file: Path, loader: Any) -> bytes:
    try:
        secret = get_file_vault_secret(filename=str(file), loader=loader)
        secret.load()
    except AnsibleError:
        raise Refused(f"{file} is empty, or cannot be read", remedy="Correct that, or delete the file.") from None
    return bytes(secret.bytes)
