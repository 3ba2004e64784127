# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Security identifiers of the estate's accounts and groups, and their names.

Sources of well-known identifiers: [V, MS-DTYP 2.4.2.4], for TrustedInstaller [V, Microsoft's list of well-known
identifiers]. Their names in other languages: see `names.yml`.
"""

import hashlib
import itertools
import struct
from dataclasses import dataclass

from ..tables import sentence
from .local_groups import local_groups
lazy from ..world import World
lazy from .host import Host

USER = 1
DOMAIN_GROUP = 2
DOMAIN = 3
ALIAS = 4
WELL_KNOWN = 5
UNKNOWN = 8
FIRST_RID = 1103
DOMAIN_USERS = 513
BUILTIN = (5, 32)
Sid = tuple[int, ...]

EVERYONE = "S-1-1-0"
CREATOR_OWNER = "S-1-3-0"
AUTHENTICATED = "S-1-5-11"
SYSTEM = "S-1-5-18"
LOCAL_SERVICE = "S-1-5-19"
NETWORK_SERVICE = "S-1-5-20"
ADMINISTRATORS = "S-1-5-32-544"
USERS = "S-1-5-32-545"
TRUSTED_INSTALLER = "S-1-5-80-956008885-3418522649-1831038044-1853292631-2271478464"
#: Identifier, key of the domain's name, key of the name.
_EVERYWHERE = (
    (SYSTEM, "authority", "system"),
    (EVERYONE, "", "everyone"),
    (CREATOR_OWNER, "", "creator_owner"),
    (AUTHENTICATED, "authority", "authenticated_users"),
    (LOCAL_SERVICE, "authority", "local_service"),
    (NETWORK_SERVICE, "authority", "network_service"),
    (TRUSTED_INSTALLER, "services", "trusted_installer"),
    ("S-1-15-2-1", "packages", "all_packages"),
    ("S-1-15-2-2", "packages", "all_restricted_packages"),
)


@dataclass(frozen=True)
class Principal:
    """An account, group or domain with an identifier. `sid`: the number of its authority, then the others."""

    sid: Sid
    domain: str
    name: str
    kind: int

    @property
    def full_name(self) -> str:
        """The name with its domain, if there is one."""
        return f"{self.domain}\\{self.name}" if self.domain else self.name


def domain_sid(name: str) -> Sid:
    """Return the identifier of a domain: S-1-5-21 with three numbers derived from its name."""
    digest = hashlib.sha256(name.upper().encode()).digest()
    return (5, 21, *struct.unpack("<III", digest[:12]))


def sid_text(sid: Sid) -> str:
    """Return an identifier as text."""
    return "S-1-" + "-".join(str(number) for number in sid)


def parse_sid(text: str) -> Sid:
    """Return an identifier from its text."""
    return tuple(int(number) for number in text.split("-")[2:])


def pack_sid(sid: Sid) -> bytes:
    """Return an identifier in the binary form of Windows."""
    rest = sid[1:]
    return struct.pack("<BB", 1, len(rest)) + sid[0].to_bytes(6, "big") + struct.pack(f"<{len(rest)}I", *rest)


def account_sid(world: World, name: str) -> str:
    """Return the identifier of an account of the estate, by its full name."""
    number = next(place for place, key in enumerate(world.accounts, FIRST_RID) if key == name.lower())
    return sid_text((*domain_sid(name.partition("\\")[0]), number))


def group_of(world: World, owner: str) -> str:
    """Return the primary group of a file's owner: the owner itself for the system's accounts, else Domain Users [R]."""
    return owner if owner in (SYSTEM, TRUSTED_INSTALLER) else sid_text((*domain_sid(world.prefix), DOMAIN_USERS))


def principals(world: World, host: Host) -> list[Principal]:
    """Return all accounts, groups and domains that a host can resolve."""
    base = domain_sid(world.prefix)
    prefix = world.prefix
    own = domain_sid(host.computer_name)
    groups = sentence(host.language, "builtin")
    found = [Principal(base, prefix, "", DOMAIN), Principal(own, host.computer_name, "", DOMAIN)]
    found.append(Principal(BUILTIN, groups, "", DOMAIN))
    for number, account in enumerate(world.accounts.values(), FIRST_RID):
        if account.computer in ("", host.computer_name):
            domain, _unused, user = account.name.partition("\\")
            found.append(Principal((*(own if account.computer else base), number), domain, user, USER))

    for name, (sid, members) in local_groups(host).items():
        found.append(Principal(parse_sid(sid), groups, name, ALIAS))
        for member in members:
            domain, _unused, user = member.partition("\\")
            known = any(each.domain == domain and each.name == user for each in found)
            if not known:
                local = domain == host.computer_name
                numbers = ((*(own if local else base), rid) for rid in itertools.count(500 if local else DOMAIN_USERS))
                own_sid = next(each for each in numbers if each not in {other.sid for other in found})
                found.append(Principal(own_sid, domain, user, USER if local else DOMAIN_GROUP))

    for text, domain, name in _EVERYWHERE:
        own_domain = sentence(host.language, domain) if domain else ""
        found.append(Principal(parse_sid(text), own_domain, sentence(host.language, name), WELL_KNOWN))
    return found


def by_name(world: World, host: Host, name: str) -> Principal | None:
    """Return an account, group or domain by its name with or without a domain, or None if it is unknown."""
    domain, slash, plain = name.rpartition("\\")
    for each in principals(world, host):
        same = each.name.lower() == plain.lower() and (each.name or domain)
        if same and (not slash or domain.lower() == each.domain.lower()):
            return each
    return None


def by_sid(world: World, host: Host, sid: Sid) -> Principal | None:
    """Return an account, group or domain by its identifier, or None if it is unknown."""
    return next((each for each in principals(world, host) if each.sid == sid), None)
