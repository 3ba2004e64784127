# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Owners and access lists of files and folders, and the access that they grant.

A file stores only its own rights (`Rights`); inherited ones are computed from the folders above it on request. So they
cost nothing for accounts that they do not restrict, and a changed list applies to everything below it, as since Windows
2000 [R]. How entries are inherited, CREATOR OWNER and generic rights among them, and how they are evaluated: [V,
MS-DTYP 2.5.3]. Passing through a folder needs no right, because everyone has that privilege by default [V, Microsoft's
"File Access Rights Constants"].
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cache
from typing import NamedTuple

from ..errors import Win32Error
from ..tables import table
from . import identities
from .environment import is_system
lazy from .context import Context
lazy from .file_entries import Entry
lazy from .host import Host

# Rights of files, and their meaning for folders [V, MS-DTYP 2.4.3 and Microsoft's "File Access Rights Constants"].
READ_DATA = 0x1
WRITE_DATA = 0x2
APPEND_DATA = 0x4
DELETE_CHILD = 0x40
READ_ATTRIBUTES = 0x80
LIST = READ_DATA
ADD_FILE = WRITE_DATA
ADD_FOLDER = APPEND_DATA
DELETE = 0x10000
READ_CONTROL = 0x20000
WRITE_DAC = 0x40000
WRITE_OWNER = 0x80000
FULL = 0x1F01FF
MODIFY = 0x1301BF
READ_EXECUTE = 0x1200A9
GENERIC_ALL = 0x10000000
GENERIC_EXECUTE = 0x20000000
GENERIC_WRITE = 0x40000000
GENERIC_READ = 0x80000000
_GENERIC = {GENERIC_ALL: FULL, GENERIC_EXECUTE: 0x1200A0, GENERIC_WRITE: 0x120116, GENERIC_READ: 0x120089}
#: Flags of an entry [V, MS-DTYP 2.4.4.1].
TO_FILES = 0x1
TO_FOLDERS = 0x2
INHERIT_ONLY = 0x8
INHERITED = 0x10
ACCESS_DENIED = 5
#: Registry key and value of a policy: the administrator who creates a file owns it, instead of the group [V, KB
#: 318825].
CREATOR_OWNS = (r"HKLM\SYSTEM\CurrentControlSet\Control\Lsa", "NoDefaultAdminOwner")


class Ace(NamedTuple):
    """An entry of an access list."""

    sid: str
    mask: int
    flags: int = 0
    denies: bool = False


@dataclass(frozen=True)
class Rights:
    """The rights that a file itself has.

    `creator`: the account that CREATOR OWNER stands for in inherited entries, if it is no longer the owner. `kept`:
    entries that the file had inherited before it was moved here, and keeps [V, a developer of Microsoft's File
    Manager], or None if it inherits from its folder.
    """

    owner: str = identities.ADMINISTRATORS
    own: tuple[Ace, ...] = ()
    protected: bool = False
    creator: str = ""
    kept: tuple[Ace, ...] | None = None


#: Rights of files that an administrator or the lab itself has created.
PLAIN = Rights()


@dataclass(frozen=True)
class Token:
    """The identity of a program. `sids`: None if no access list restricts it.

    `rights`: of the files that it creates.
    """

    sids: frozenset[str] | None = None
    rights: Rights | None = None


#: Identifiers of an administrator, for reading or changing an access list: then it applies to him, too.
ADMINISTRATION = frozenset(
    (identities.ADMINISTRATORS, identities.USERS, identities.EVERYONE, identities.AUTHENTICATED, identities.SYSTEM)
)
#: The administrators' group owns what an administrator creates (with User Account Control: if he is elevated [R]),
#: unless a policy says otherwise. What the system creates is assumed to be its own [U: it might be the group's, too].
ADMINISTRATOR = Token()
SYSTEM = Token(rights=Rights(identities.SYSTEM))
#: Accounts of services without administrator rights, by their names without blanks.
_SERVICES = {"localservice": identities.LOCAL_SERVICE, "networkservice": identities.NETWORK_SERVICE}


def token_of(host: Host, user: str, *, elevated: bool = True) -> Token:
    """Return the identity of an account on a host.

    If not `elevated`, it lacks administrator rights that it may have.
    """
    if is_system(user):
        return SYSTEM
    account = host.world.accounts.get(user.lower())
    service = user.lower().rpartition("\\")[2].replace(" ", "")
    if account is None and service not in _SERVICES:
        return ADMINISTRATOR
    if account is not None and elevated and host.is_administrator(account.name):
        own = host.registry.value(*CREATOR_OWNS) == ("REG_DWORD", 1)
        return Token(rights=Rights(identities.account_sid(host.world, account.name))) if own else ADMINISTRATOR
    sid = _SERVICES[service] if account is None else identities.account_sid(host.world, account.name)
    groups = (identities.EVERYONE, identities.AUTHENTICATED, identities.USERS)
    return Token(frozenset({sid, *groups}), Rights(sid))


def asking(context: Context) -> frozenset[str]:
    """Return the identifiers for reading or changing an access list, which also restricts administrators."""
    if context.token.sids is not None:
        return context.token.sids
    known = context.account
    return ADMINISTRATION | ({identities.account_sid(context.world, known.name)} if known else frozenset())


# -- the rights of a file


def access_list(lineage: Sequence[Entry], system: str) -> tuple[Ace, ...]:
    """Return the whole access list of a file; `lineage`: the root of its drive, all folders down to it, and itself."""
    found: tuple[Ace, ...] = ()
    for entry in lineage:
        rights = entry.rights or (PLAIN if entry is not lineage[0] else drive(system))
        if rights.protected:
            found = rights.own
        else:
            inherited = _inherited(found, rights.creator or rights.owner, folder=entry.is_dir)
            found = (*rights.own, *(inherited if rights.kept is None else rights.kept))
    return found


def rights_of(lineage: Sequence[Entry], system: str) -> Rights:
    """Return the rights that a file itself has, or the default if none were set."""
    return lineage[-1].rights or (PLAIN if len(lineage) > 1 else drive(system))


def _inherited(above: Sequence[Ace], creator: str, *, folder: bool) -> tuple[Ace, ...]:
    """Return the entries that a new file or folder inherits from its folder."""
    found = []
    for ace in above:
        passed = ace.flags & (TO_FILES | TO_FOLDERS)
        if ace.flags & (TO_FOLDERS if folder else TO_FILES):
            here = Ace(creator if ace.sid == identities.CREATOR_OWNER else ace.sid, _mapped(ace.mask), 0, ace.denies)
            if not folder:
                found.append(here._replace(flags=INHERITED))
            elif here[:2] == ace[:2]:
                found.append(ace._replace(flags=passed | INHERITED))
            else:
                # An entry that is mapped differently in each folder is also passed on unchanged.
                found.append(here._replace(flags=INHERITED))
                found.append(ace._replace(flags=passed | INHERIT_ONLY | INHERITED))
        elif folder and passed:
            found.append(ace._replace(flags=passed | INHERIT_ONLY | INHERITED))
    return tuple(found)


def _mapped(mask: int) -> int:
    for generic, meaning in _GENERIC.items():
        if mask & generic:
            mask = mask & ~generic | meaning
    return mask


def moved(lineage: Sequence[Entry], system: str) -> Rights:
    """Return the rights of a file that was moved on the same drive: all that it had before."""
    rights = rights_of(lineage, system)
    return rights if rights.protected else replace(rights, kept=access_list(lineage, system)[len(rights.own) :])


# -- access checks


def granted(lineage: Sequence[Entry], system: str, sids: frozenset[str]) -> int:
    """Return the access mask that the rights grant to these identifiers."""
    # The owner of a file may read and change its list.
    allowed = READ_CONTROL | WRITE_DAC if rights_of(lineage, system).owner in sids else 0
    denied = 0
    for ace in access_list(lineage, system):
        if ace.flags & INHERIT_ONLY or ace.sid not in sids:
            continue
        if ace.denies:
            denied |= _mapped(ace.mask) & ~allowed
        else:
            allowed |= _mapped(ace.mask) & ~denied
    return allowed


def demand(lineage: Sequence[Entry], system: str, sids: frozenset[str], access: int, above: int = 0) -> None:
    """Raise Win32Error 5 unless the account has a right to a file, or instead the right `above` to its folder.

    So an account that may list a folder can read the attributes of its files, and one that may delete the folder's
    children needs no other right [V, a developer of Windows in his blog, "Access to a file's attributes is controlled
    by two things"].
    """
    if granted(lineage, system, sids) & access == access:
        return
    if above and len(lineage) > 1 and granted(lineage[:-1], system, sids) & above == above:
        return
    raise Win32Error(ACCESS_DENIED, lineage[-1].name)


# -- text form of access lists

_ACE = re.compile(r"\((A|D);(\w*);(\w+);;;([\w-]+)\)")
_WHO = {
    "AC": "S-1-15-2-1",
    "AU": identities.AUTHENTICATED,
    "BA": identities.ADMINISTRATORS,
    "BU": identities.USERS,
    "CO": identities.CREATOR_OWNER,
    "PU": "S-1-5-32-547",
    "SO": "S-1-5-32-549",
    "SY": identities.SYSTEM,
    "TI": identities.TRUSTED_INSTALLER,
    "WD": identities.EVERYONE,
}
_MASKS = {"FA": FULL, "GA": GENERIC_ALL, "GR": GENERIC_READ, "GW": GENERIC_WRITE, "GX": GENERIC_EXECUTE}
_FLAGS = {"OI": TO_FILES, "CI": TO_FOLDERS, "IO": INHERIT_ONLY, "ID": INHERITED}


def parse(text: str) -> tuple[Ace, ...]:
    """Return the entries of a security descriptor string."""
    found = []
    for kind, flags, mask, who in _ACE.findall(text):
        value = int(mask, 16) if mask.startswith("0x") else sum(_MASKS[word] for word in _pairs(mask))
        found.append(Ace(_WHO.get(who, who), value, sum(_FLAGS[word] for word in _pairs(flags)), kind == "D"))
    return tuple(found)


def written(aces: Sequence[Ace], *, protected: bool) -> str:
    """Return an access list as a security descriptor string [V, MS-DTYP 2.5.1]."""
    entries = []
    for ace in aces:
        flags = "".join(name for name, flag in _FLAGS.items() if ace.flags & flag)
        generic = "".join(name for name, mask in _MASKS.items() if ace.mask & mask and mask != FULL)
        mask = "FA" if ace.mask == FULL else generic or f"0x{ace.mask:x}"
        who = next((short for short, sid in _WHO.items() if sid == ace.sid and short != "TI"), ace.sid)
        entries.append(f"({'D' if ace.denies else 'A'};{flags};{mask};;;{who})")
    return f"D:{'P' if protected else ''}AI{''.join(entries)}"


def _pairs(text: str) -> list[str]:
    return [text[index : index + 2] for index in range(0, len(text), 2)]


@cache
def drive(system: str) -> Rights:
    """Return the rights of a drive's root. Other drives are assumed to have those of C: [R]."""
    return Rights(_owner(system), parse(table("rights")[system]["drive"]), protected=True)


@cache
def windows(system: str) -> Rights:
    """Return the rights of the Windows folder; Program Files has the same [V, same sources; I for 2000 and 2003]."""
    return Rights(_owner(system), parse(table("rights")[system]["windows"]), protected=True)


def _owner(system: str) -> str:
    owner = str(table("rights")[system]["owner"])
    return _WHO.get(owner, owner)


def profile(owner: str) -> Rights:
    """Return the rights of an account's profile folder: full access for it, the system and administrators [R]."""
    entries = (Ace(sid, FULL, TO_FILES | TO_FOLDERS) for sid in (identities.SYSTEM, identities.ADMINISTRATORS, owner))
    return Rights(identities.SYSTEM, tuple(entries), protected=True)
