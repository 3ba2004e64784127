# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Owners and access lists of files on a host, by identifiers, which are the same in every language. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass

SYSTEM = "S-1-5-18"
ADMINISTRATORS = "S-1-5-32-544"
"""The local group of administrators, whatever its name on the host [V, MS, well-known security identifiers]."""
_TRUSTED_INSTALLER = "S-1-5-80-956008885-3418522649-1831038044-1853292631-2271478464"
"""TrustedInstaller, the owner of Windows' own files [V, Microsoft's list of well-known identifiers]."""
TRUSTED = frozenset({SYSTEM, ADMINISTRATORS, _TRUSTED_INSTALLER})
"""Accounts that have full control of the host anyway."""
TRUSTED_UP_TO_2003 = TRUSTED | {"S-1-5-32-547", "S-1-5-32-549"}
"""The same up to Server 2003, where also Power Users and Server Operators can replace programs of Windows, and so
become administrators [V, KB 825069; the rights in its folder: KB Q148437]."""
_CREATOR_OWNER = "S-1-3-0"
"""Placeholder for the creator of an object in the folder. It does not say who may create one."""
_NAMES = {
    "S-1-1-0": "Everyone",
    "S-1-5-11": "Authenticated Users",
    "S-1-5-32-545": "Users",
    "S-1-5-32-547": "Power Users",
    "S-1-5-32-549": "Server Operators",
}
"""English names for a host that only returns identifiers."""
# Access rights [V, MS-DTYP 2.4.3 and the file access rights of the Windows SDK]. These allow replacing a file by
# another one: delete, delete objects in a folder, change the rights, take ownership, generic all.
_REPLACING = 0x10000 | 0x40 | 0x40000 | 0x80000 | 0x10000000
# These also allow changing a file: write data, append data, generic write. In a folder they only allow adding files.
_WRITING = 0x2 | 0x4 | 0x40000000
_FULL_CONTROL = 0x1F01FF
_TO_ALL_BELOW = 0x3
_INHERITED = 0x10
_INHERIT_ONLY = 0x8
"""Flag of an entry that only applies to objects created below, and not to the object itself."""
_ALLOWS = 0


@dataclass(frozen=True)
class Account:
    """Account or group in a security descriptor."""

    sid: str
    name: str = ""
    """Name in Windows, or empty if it has none."""

    def __str__(self) -> str:
        """Return the name for a sentence."""
        return self.name or _NAMES.get(self.sid, self.sid)


@dataclass(frozen=True)
class Entry:
    """Entry of an access list."""

    account: Account
    mask: int
    flags: int = 0
    kind: int = _ALLOWS

    def grants(self, rights: int, *, below: bool = False) -> bool:
        """Return whether the entry grants one of these rights (``below``: also to what is created in the object)."""
        applies = not self.flags & _INHERIT_ONLY or (below and self.account.sid != _CREATOR_OWNER)
        return self.kind == _ALLOWS and bool(self.mask & rights) and applies


ADMINISTRATORS_ONLY = tuple(Entry(Account(sid), _FULL_CONTROL, _TO_ALL_BELOW) for sid in (SYSTEM, ADMINISTRATORS))
"""Access list that gives only administrators and the system access to a folder, and to all that is created in it."""


@dataclass(frozen=True)
class Rights:
    """Owner and access list of a file or folder."""

    owner: Account
    entries: Sequence[Entry] | None
    """None if there is no access list, which allows everything to everybody."""
    trusted: frozenset[str] = TRUSTED
    """Accounts that have full control of the host anyway."""

    @property
    def is_administrators_only(self) -> bool:
        """True if only administrators and the system can read the folder and what is created in it.

        False if its owner is an account, which could open it even after it is no longer an administrator.
        """
        entries = None if self.entries is None else {_comparable(entry) for entry in self.entries}
        return self.owner.sid in TRUSTED and entries == {_comparable(entry) for entry in ADMINISTRATORS_ONLY}

    def why_untrusted(self, *, folder: bool = False, adding: bool = False) -> str:
        """Return why this may be the work of a user without administrator rights, or empty if it cannot.

        The reason is the end of a sentence. ``folder``: ignore that others can add files to a folder, because this does
        not affect existing ones. ``adding``: do not ignore it, also for subfolders, because what is in the folder will
        be read and executed.
        """
        if self.owner.sid not in self.trusted:
            return f"it is owned by {self.owner}"
        if self.entries is None:
            return "everyone can change it"
        dangerous_rights = _REPLACING if folder and not adding else _REPLACING | _WRITING
        others = dict.fromkeys(
            str(entry.account)
            for entry in self.entries
            if entry.grants(dangerous_rights, below=adding) and entry.account.sid not in self.trusted
        )
        return f"{' and '.join(others)} can change it" if others else ""


def _comparable(entry: Entry) -> tuple[str, int, int, int]:
    """Return an entry for comparison, without the flag that it was inherited."""
    return entry.account.sid, entry.mask, entry.flags & ~_INHERITED, entry.kind
