# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Search the directory: the root entry, filters and attribute selection over the current entries of the world."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

import sansldap
from sansldap import SearchScope

from .exchange.forest import shows_upgrade
lazy from .faults import Fault
lazy from .world import World

Attributes = dict[str, list[str]]
#: Attributes as they are sent. Security identifiers are bytes.
Sent = Mapping[str, Sequence[str | bytes]]

#: Active Directory's matching rules for bits in integers.
BIT_AND = "1.2.840.113556.1.4.803"
BIT_OR = "1.2.840.113556.1.4.804"
_MAY_ADD = "allowedChildClassesEffective"
_GROUPS = "tokenGroups"
#: Security identifier of the domain, S-1-5-21-1-2-3, to which a last number is added [V, MS-DTYP].
_DOMAIN = bytes([1, 5, 0, 0, 0, 0, 0, 5]) + b"".join(number.to_bytes(4, "little") for number in (21, 1, 2, 3))
#: Class -> the classes that its objects can contain [V, Exchange 2003 SDK], limited to what a client reads.
_CHILDREN = {"msExchMessageDeliveryConfig": ["msExchUce"]}
_COMMA = re.compile(r"(?<!\\),")


class NoSuchObject(Exception):
    """The base of a search does not exist. `matched` is its nearest existing parent."""

    def __init__(self, matched: str) -> None:
        super().__init__(matched)
        self.matched = matched


@dataclass
class Found:
    """An entry that was found, with the requested attributes."""

    dn: str
    attributes: Sent = field(default_factory=dict)


def parts(dn: str) -> list[str]:
    """Return the parts of a distinguished name in a normalised spelling."""
    if not dn.strip():
        return []
    return [re.sub(r"\s*=\s*", "=", part.strip(), count=1).casefold() for part in _COMMA.split(dn)]


class DirectoryView:
    """The directory as one domain controller returns it. Each search uses the current state of the world."""

    def __init__(self, world: World, controller: str) -> None:
        self._world = world
        self._controller = controller

    @property
    def base(self) -> str:
        """The distinguished name of the domain."""
        return ",".join(f"DC={label}" for label in self._world.domain.split("."))

    def root(self) -> Attributes:
        """Return the root entry, which describes the server."""
        configuration = f"CN=Configuration,{self.base}"
        schema = f"CN=Schema,{configuration}"
        now = datetime.fromtimestamp(self._world.clock.time, UTC)
        site = self._world.controllers[self._controller].get("site") or "Default-First-Site-Name"
        server = f"CN={self._controller.upper()},CN=Servers,CN={site},CN=Sites,{configuration}"

        return {
            "currentTime": [now.strftime("%Y%m%d%H%M%S.0Z")],
            "dsServiceName": [f"CN=NTDS Settings,{server}"],
            "namingContexts": [self.base, configuration, schema],
            "defaultNamingContext": [self.base],
            "schemaNamingContext": [schema],
            "configurationNamingContext": [configuration],
            "rootDomainNamingContext": [self.base],
            "supportedControl": ["1.2.840.113556.1.4.319", "1.2.840.113556.1.4.417"],
            "supportedExtension": ["1.3.6.1.4.1.1466.20037"],
            "supportedLDAPVersion": ["3"],
            "supportedSASLMechanisms": ["GSS-SPNEGO"],
            "highestCommittedUSN": [str(1000 + self._world.generation)],
            "dnsHostName": [f"{self._controller}.{self._world.domain}"],
            "serverName": [server],
            # 1.2.840.113556.1.4.800 marks Active Directory, .1670 marks Server 2003 or later [V, MS-ADTS].
            "supportedCapabilities": ["1.2.840.113556.1.4.800", "1.2.840.113556.1.4.1670"],
            "isSynchronized": ["TRUE"],
            "isGlobalCatalogReady": ["TRUE"],
            "domainFunctionality": ["2"],
            "forestFunctionality": ["2"],
            "domainControllerFunctionality": ["2"],
        }

    def search(
        self,
        base: str,
        scope: SearchScope,
        condition: sansldap.LDAPFilter,
        wanted: Sequence[str],
        user: str | None = None,
    ) -> list[Found]:
        """Return the entries from `base` on that match, in the order of the directory. `user` is the client's account.

        Raises NoSuchObject, or PermissionError if a fault of the estate refuses the search.
        """
        found = self._search(base, scope, condition, wanted, user)
        for fault in self._world.faults.odd("ldap", [self._controller]):
            if fault.do == "refused" or any(not fault.part or _named(each, fault) for each in found):
                self._world.faults.strike(fault)
                if fault.do == "refused":
                    raise PermissionError(base)
                found = [_odd(each, fault) for each in found] if fault.part else []
        return found

    def _search(
        self,
        base: str,
        scope: SearchScope,
        condition: sansldap.LDAPFilter,
        wanted: Sequence[str],
        user: str | None,
    ) -> list[Found]:
        if not base.strip() and scope is SearchScope.BASE:
            root = self.root() | {"objectClass": ["top"]}
            fits = matches(condition, root)
            return [Found("", select(self.root(), wanted))] if fits else []

        top = parts(base)
        entries = [(entry, parts(entry["dn"])) for entry in self._world.directory]
        if top and not any(name == top for unused, name in entries):
            raise NoSuchObject(self._nearest(base, [name for unused, name in entries]))

        found = []
        for entry, name in entries:
            if top and name[len(name) - len(top) :] != top:
                continue
            depth = len(name) - len(top)
            if (scope is SearchScope.BASE and depth) or (scope is SearchScope.ONE_LEVEL and depth != 1):
                continue
            attributes = {"distinguishedName": [entry["dn"]], **self._seen(entry)}
            if matches(condition, attributes):
                shown = select(attributes, wanted) | self._may_add(attributes, wanted, user)
                groups = self._groups(attributes, wanted) if scope is SearchScope.BASE else {}
                found.append(Found(entry["dn"], {**shown, **groups}))

        return found

    def _seen(self, entry: Mapping[str, Any]) -> Attributes:
        """Return the attributes of an entry, as far as they have been replicated from the schema master."""
        attributes: Attributes = entry["attributes"]
        if "upgraded" in entry:
            upgraded_at, serial_before = entry["upgraded"]
            if not shows_upgrade(self._world, self._controller, upgraded_at):
                attributes = {**attributes, "serialNumber": serial_before}
        if self._controller == (self._world.estate.get("directory") or {}).get("schema_master"):
            return attributes
        lag = 60.0 * float(self._world.controllers[self._controller].get("replicates_after") or 0)
        for moment, name, before in reversed(entry.get("history", [])):
            if self._world.clock.time < moment + lag:
                attributes = {**attributes, name: before}
        return attributes

    def _groups(self, attributes: Attributes, wanted: Sequence[str]) -> dict[str, list[bytes]]:
        """Return the groups of an account. They are sent only if requested, and for one entry only [V, MS-ADTS]."""
        if not any(name.casefold() == _GROUPS.casefold() for name in wanted):
            return {}
        names = attributes.get("sAMAccountName", [])
        accounts = [self._world.accounts.get(self._world.account_key(name)) for name in names]
        groups = [group for account in accounts if account for group in (*account.groups, 513)]
        return {_GROUPS: [_DOMAIN + group.to_bytes(4, "little") for group in groups]} if groups else {}

    def _may_add(self, attributes: Attributes, wanted: Sequence[str], user: str | None) -> Attributes:
        """Return the classes that the user may create in an object. They are sent only if requested [V, MS-ADTS]."""
        account = self._world.accounts.get((user or "").lower())
        asked = any(name.casefold() == _MAY_ADD.casefold() for name in wanted)
        if not asked or account is None or not account.organization_admin:
            return {}
        return {_MAY_ADD: [each for kind in attributes["objectClass"] for each in _CHILDREN.get(kind, [])]}

    @staticmethod
    def _nearest(base: str, names: list[list[str]]) -> str:
        written = _COMMA.split(base)
        for start in range(1, len(written)):
            if parts(",".join(written[start:])) in names:
                return ",".join(written[start:])
        return ""


def _named(entry: Found, fault: Fault) -> str:
    """Return the name of the attribute that an odd answer concerns, or an empty text if the entry lacks it."""
    return next((name for name in entry.attributes if name.casefold() == fault.part.casefold()), "")


def _odd(entry: Found, fault: Fault) -> Found:
    """Return the entry with its attribute changed by a fault."""
    name = _named(entry, fault)
    if not name:
        return entry
    rest = {key: values for key, values in entry.attributes.items() if key != name}
    if fault.do == "missing":
        return Found(entry.dn, rest)
    number = all(isinstance(value, str) and value.isdecimal() for value in entry.attributes[name])
    value = fault.instead(text=not number)
    values = [str(each) for each in value] if isinstance(value, list) else [str(value)]
    return Found(entry.dn, {**rest, name: [] if fault.do == "null" else values})


def select(attributes: Attributes, wanted: Sequence[str]) -> Attributes:
    """Return the requested attributes: all if none is named or for *, none for 1.1 alone."""
    names = {name.partition(";")[0].casefold() for name in wanted}
    if not names or "*" in names:
        return {name: values for name, values in attributes.items() if values}
    return {name: values for name, values in attributes.items() if name.casefold() in names and values}


def matches(condition: sansldap.LDAPFilter, attributes: Attributes) -> bool:
    """Return whether an entry matches a filter. Names and values are compared without regard to case."""
    match condition:
        case sansldap.FilterAnd():
            return all(matches(part, attributes) for part in condition.filters)
        case sansldap.FilterOr():
            return any(matches(part, attributes) for part in condition.filters)
        case sansldap.FilterNot():
            return not matches(condition.filter, attributes)
        case sansldap.FilterPresent():
            return bool(_values(attributes, condition.attribute))
        case sansldap.FilterEquality() | sansldap.FilterApproxMatch():
            wanted = _text(condition.value)
            return any(_equal(condition.attribute, value, wanted) for value in _values(attributes, condition.attribute))
        case sansldap.FilterSubstrings():
            pattern = _pattern(condition)
            return any(pattern.match(value.casefold()) for value in _values(attributes, condition.attribute))
        case sansldap.FilterGreaterOrEqual():
            limit = _text(condition.value)
            return any(_order(value, limit) >= 0 for value in _values(attributes, condition.attribute))
        case sansldap.FilterLessOrEqual():
            limit = _text(condition.value)
            return any(_order(value, limit) <= 0 for value in _values(attributes, condition.attribute))
        case sansldap.FilterExtensibleMatch():
            return _extensible(condition, attributes)
        case _:
            return False


def _text(value: bytes) -> str:
    return value.decode("utf-8", "replace").casefold()


def _values(attributes: Attributes, name: str) -> Iterable[str]:
    key = name.partition(";")[0].casefold()
    return next((values for known, values in attributes.items() if known.casefold() == key), [])


def _equal(attribute: str, value: str, wanted: str) -> bool:
    found = value.casefold()
    if found == wanted:
        return True
    if "=" not in found:
        return False
    if "=" in wanted:
        return parts(found) == parts(wanted)
    # objectCategory holds the name of a class in the schema, and a filter may use the short name instead [V, MS-ADTS].
    category = attribute.casefold() == "objectcategory"
    return category and parts(found)[0].partition("=")[2].replace("-", "") == wanted.replace("-", "")


def _pattern(condition: sansldap.FilterSubstrings) -> re.Pattern[str]:
    pieces = [re.escape(_text(condition.initial or b""))]
    pieces += [re.escape(_text(piece)) for piece in condition.any]
    return re.compile(".*".join([*pieces, re.escape(_text(condition.final or b""))]) + r"\Z", re.DOTALL)


def _order(value: str, limit: str) -> int:
    """Compare two values as numbers if both are numbers, or else as texts. Return -1, 0 or 1."""
    try:
        first = int(value)
        second = int(limit)
    except ValueError:
        return (value.casefold() > limit) - (value.casefold() < limit)
    return (first > second) - (first < second)


def _extensible(condition: sansldap.FilterExtensibleMatch, attributes: Attributes) -> bool:
    values = _values(attributes, condition.attribute or "")
    wanted = _text(condition.value)
    if condition.rule in (BIT_AND, BIT_OR):
        try:
            mask = int(wanted)
            bits = [int(value) & mask for value in values]
        except ValueError:
            return False
        return any(part == mask if condition.rule == BIT_AND else part != 0 for part in bits)
    return any(value.casefold() == wanted for value in values)
