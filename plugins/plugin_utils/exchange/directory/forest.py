# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Preparation of Active Directory for Exchange, as each relevant domain controller shows it, and the rights for it.

Each domain controller is read for itself, because replication may not have reached it yet.
"""

from __future__ import annotations

import contextlib
import re
from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple, TypeVar

from ...formats.directory import Domain, DomainController, LostMailboxes, Replication
from ...formats.host import DirectoryServer
from ...updates.directory_requirements import relevant_controllers
from ...updates.unreadable_directory import unreadable_problem
from .attributes import Entry, raw_attributes
from .controller import BROKEN, Directory
from .entries import describe_servers, is_conflict_object, names_in
from .hardening import denies, is_hardened
from .ldap_errors import DirectoryError

with contextlib.suppress(ImportError):  # `Directory` says so
    from sansldap import SearchScope

    from .ldap_connection import LdapConnection, escape_filter_value, permissions_only

T = TypeVar("T")

# V: MS-ADTS (classes of a domain controller, serverReference, fSMORoleOwner). The settings of a read-only domain
# controller have another category, and Exchange does not use it.
_CONTROLLERS = "(|(objectCategory=nTDSDSA)(objectCategory=server))"
_PLACE = ("dNSHostName", "serverReference")
# V: MS-ADTS: the parts of the directory, in the container Partitions. Those of domains have both of these flags.
_DOMAINS = "(&(objectClass=crossRef)(systemFlags:1.2.840.113556.1.4.803:=3))"
_ENOUGH = 2
"""Most domain controllers of another domain that are queried until one responds."""
_PERMISSIONS = 4
"""Flag for the entries of a security descriptor that allow or deny. Owner and audit need more rights [V, MS-ADTS]."""
# V: MS-ADTS: the identifiers of all groups of an account, also of nested ones.
_GROUPS = "tokenGroups"
# V: Microsoft's document on the permissions of setup; the group's name is the same in every language. The group is in
# the root domain of the forest, so domain controllers of other domains do not know it.
_MANAGERS = "(&(objectClass=group)(cn=Organization Management))"
# V: MS-ADTS: the rule that also matches members of nested groups.
_IN_CHAIN = "1.2.840.113556.1.4.1941"
# V: SetupAssist of Microsoft's CSS-Exchange, which lists the mailboxes that make setup fail ("Database is mandatory on
# UserMailbox"): those for arbitration (such as SystemMailbox{...}), for discovery, and of public folders. It searches
# all domains. V: MS-ADTS: the rule matches if any of the bits is set.
_OWN_MAILBOXES = 0x800000 | 0x20000000 | 0x1000000000
_LOST_MAILBOXES = (
    "(&(objectClass=user)(mailNickname=*)(!(homeMDB=*))"
    f"(msExchRecipientTypeDetails:1.2.840.113556.1.4.804:={_OWN_MAILBOXES}))"
)
# Start of an identifier of a domain, S-1-5-21; three numbers of the domain and that of the group follow [V, MS-DTYP].
_OF_DOMAIN, _LENGTH = bytes([1, 5, 0, 0, 0, 0, 0, 5, 21, 0, 0, 0]), 28


class _Layout(NamedTuple):
    """The domain controllers and sites of a forest."""

    controllers: list[DomainController]
    master: DomainController
    """The schema master. It is empty if that is unknown."""
    own: str
    """The name of the domain controller that was asked."""
    sites: dict[str, str]
    """Exchange server -> its site."""


class _Domains(NamedTuple):
    """The domains of a forest."""

    names: list[str]
    controllers: dict[str, list[str]]
    """Domain -> its domain controllers, if there are several domains."""
    home: str
    """The first domain."""
    own: str
    """The domain of the domain controller that was asked."""


class Forest(Directory):
    """The domain controllers of a forest, which are found through one of them."""

    def read(
        self,
        numbers: Mapping[str, int | None],
        addresses: Mapping[str, str | None],
        only: Sequence[str] = (),
        unknown: Sequence[str] = (),
    ) -> Replication:
        """Return the domain controllers that have to show a preparation. Raises ``DirectoryError``.

        ``numbers``: preparation as this domain controller shows it; ``unknown``: parts whose number the account cannot
        read. ``addresses``: addresses of domain controllers by their names in the inventory; any other domain
        controller is connected by its full name. ``only``: domain controllers that the operator has chosen.
        """
        layout = self._with_connection(self._layout)
        master, sites, own = layout.master, layout.sites, layout.own
        controllers: list[DomainController] = []
        for each in relevant_controllers(layout.controllers, sites.values(), master.get("name", ""), only):
            seen = self._numbers_or_problem(numbers, unknown)
            if each["name"] != own:
                seen = self._numbers_of(self._controller_at(each["name"], addresses))
            controllers.append({**each, **seen})
        return {"master": master or None, "sites": sites, "controllers": controllers}

    def domains(
        self, numbers: Mapping[str, int | None], addresses: Mapping[str, str | None], unknown: Sequence[str] = ()
    ) -> list[Domain]:
        """Return the domains of the forest, and whether each is prepared for updates since May 2022.

        See ``read`` for the arguments. Raises ``DirectoryError``.
        """
        layout = self._with_connection(self._all_domains)
        domains: list[Domain] = []
        for name in layout.names:
            home = name == layout.home
            if name == layout.own:
                seen = self._domain(numbers, numbers["domain"], readable="domain" not in unknown, home=home)
            else:
                controllers = [self._controller_at(each, addresses) for each in layout.controllers.get(name, [])]
                seen = _another_domain(numbers, controllers, home=home)
            domains.append({"name": name, **seen})
        return domains

    def lost_mailboxes(self, addresses: Mapping[str, str | None]) -> LostMailboxes:
        """Return Exchange's own mailboxes without a database: ``names``, or None and the reason as ``problem``.

        They can be in any domain. Those that were found count even if another domain cannot be read. See ``read`` for
        the argument.
        """
        try:
            layout = self._with_connection(self._all_domains)
        except DirectoryError as error:
            return {"names": None, "problem": error.message}
        lost: list[str] = []
        problem = None
        for domain in layout.names:
            others = [self._controller_at(each, addresses) for each in layout.controllers.get(domain, [])]
            controllers = [self] if domain == layout.own else others
            names, wrong = _ask_first(controllers, lambda each: each._with_connection(each._lost_mailboxes))
            lost += names or []
            problem = problem or (f"{domain}: {wrong}" if wrong else None)
        return {"names": None, "problem": problem} if problem and not lost else {"names": lost, "problem": None}

    def _lost_mailboxes(self, connection: LdapConnection) -> list[str]:
        """Return the names in the domain of this domain controller."""
        entries = self._entries(connection, self._naming(connection, "defaultNamingContext"), _LOST_MAILBOXES, ["cn"])
        return sorted(names_in(entry["dn"][0])[0] for entry in entries)

    def servers_to_log_on_to(self) -> dict[str, DirectoryServer]:
        """Return ``servers`` without addresses outside the forest, because a run would log on to them.

        An address is accepted if it is in a domain of the forest, or below one, or if a computer of this controller's
        domain has it, because some companies use other names in DNS. It is also accepted in the domain behind the @ of
        the account, because Edge Transport servers and those with Exchange 5.5 need not be in the forest. Any other
        address is in ``elsewhere``, and ``fqdn`` is null. Raises ``DirectoryError``.
        """
        return self._with_connection(self._servers_of_forest)

    def _servers_of_forest(self, connection: LdapConnection) -> dict[str, DirectoryServer]:
        servers = describe_servers(self._search(connection))
        try:
            entries = self._domain_entries(connection)
        except BROKEN:
            raise
        except DirectoryError:
            entries = []
        domains = list(filter(None, (_domain_of(each.value("nCName", "")) for each in entries)))
        typed = self.user.partition("@")[2].lower()
        near = tuple(f".{domain}" for domain in (*domains, *([typed] if "." in typed else [])))
        for server in servers.values():
            address = str(server["fqdn"] or "").removesuffix(".")
            if domains and "." in address and not f".{address}".endswith(near):
                named = f"(&(objectClass=computer)(dNSHostName={escape_filter_value(address)}))"
                if not self._entries(connection, self._naming(connection, "defaultNamingContext"), named, ["cn"]):
                    server |= {"fqdn": None, "elsewhere": address}
        return servers

    def _domain(self, numbers: Mapping[str, int | None], number: int | None, *, readable: bool, home: bool) -> Domain:
        """Return the preparation of this controller's domain. ``home``: true for the first domain of the forest."""
        if number is None:
            problem = None if readable else unreadable_problem(["domain"], self.user)[0]
            return {"exchange": not readable, "number": None, "hardened": None, "problem": problem}
        denied, hardened = None, is_hardened(numbers, number, home=home, denied=None)
        if hardened is None:
            denied = self._with_connection(self._permissions)
            hardened = is_hardened(numbers, number, home=home, denied=denied)
        problem = None
        if hardened is None:
            problem = f"its objectVersion, {number}, can be that of a domain with it and of one without it"
            problem += ", and the permissions of the domain do not have what it adds" if denied is False else ""
        return {"exchange": True, "number": number, "hardened": hardened, "problem": problem}

    def _all_domains(self, connection: LdapConnection) -> _Domains:
        """Return all domains with their domain controllers, the first domain, and that of this controller."""
        own = _domain_of(self._naming(connection, "defaultNamingContext"))
        home = _domain_of(self._naming(connection, "rootDomainNamingContext"))
        names = {_domain_of(each["nCName"]) for each in self._domain_entries(connection)} | {own, home}
        controllers: dict[str, list[str]] = {}
        if len(names) > 1:
            for each in self._layout(connection).controllers:
                controllers.setdefault(each["domain"], []).append(each["name"])
        return _Domains(sorted(names), controllers, home, own)

    def _domain_entries(self, connection: LdapConnection) -> list[Entry]:
        """Return the entry of each domain in the forest's configuration."""
        base = f"CN=Partitions,{self._configuration(connection)}"
        return [Entry("crossRef", each, self.uri) for each in self._entries(connection, base, _DOMAINS, ["nCName"])]

    def _permissions(self, connection: LdapConnection) -> bool | None:
        """Return whether the permissions of the domain are those of the preparation, or None if they are unreadable."""
        domain = self._naming(connection, "defaultNamingContext")
        options = {"scope": SearchScope.BASE, "controls": [permissions_only(_PERMISSIONS)]}
        try:
            entries = self._read(connection, domain, "(objectClass=*)", ["nTSecurityDescriptor"], **options)
        except BROKEN:
            raise
        except DirectoryError:
            return None
        values = (value for each in entries for value in raw_attributes(each).get("ntsecuritydescriptor", []))
        descriptor = next(values, None)
        return denies(descriptor) if descriptor else None

    def membership_of(self, user: str, password: str) -> tuple[list[int] | None, bool | None]:
        """Return the account's groups by the last number of their identifiers, and whether it manages Exchange.

        That is the role group Organization Management. Unknown values are None. The account itself logs on, and must
        have been accepted before. Raises ``DirectoryError``.
        """
        other = self._copy()
        other.user, other._password = user, password
        prefix, _slash, short = user.rpartition("\\")
        short, _at, suffix = short.partition("@")

        def names(connection: LdapConnection, base: str, condition: str) -> list[str]:
            return [entry["dn"][0] for entry in other._entries(connection, base, condition, ["cn"])]

        def read(connection: LdapConnection) -> tuple[list[int] | None, bool | None]:
            domain = self._naming(connection, "defaultNamingContext")
            # Another domain may have an account of the same short name.
            named = f"(userPrincipalName={escape_filter_value(user)})"
            if self._is_called(connection, domain, prefix or suffix):
                named = f"(|(sAMAccountName={escape_filter_value(short)}){named})"
            accounts = names(connection, domain, f"(&(objectClass=user){named})")
            if len(accounts) != 1:
                return None, None
            managers = names(connection, domain, _MANAGERS)
            manages = [
                bool(names(connection, accounts[0], f"(memberOf:{_IN_CHAIN}:={escape_filter_value(group)})"))
                for group in managers
            ]
            shown = other._read(connection, accounts[0], "(objectClass=*)", [_GROUPS], scope=SearchScope.BASE)
            raw = [value for entry in shown for value in raw_attributes(entry).get(_GROUPS.lower(), [])]
            own = [sid for sid in raw if sid.startswith(_OF_DOMAIN) and len(sid) == _LENGTH]
            groups = sorted({int.from_bytes(sid[-4:], "little") for sid in own}) if raw else None
            return groups, any(manages) if managers else None

        return other._with_connection(read, tries=1)

    def _is_called(self, connection: LdapConnection, domain: str, name: str) -> bool:
        """Return whether ``name`` is the full name of the domain, or its short one."""
        if name.lower() in ("", _domain_of(domain)):
            return True
        base = f"CN=Partitions,{self._configuration(connection)}"
        entries = self._entries(connection, base, f"(nCName={escape_filter_value(domain)})", ["nETBIOSName"])
        # If the short name is unreadable, use the default, which is the first label of the full name.
        usual = _domain_of(domain).partition(".")[0]
        known = [Entry("crossRef", entry, self.uri).value("nETBIOSName", usual).lower() for entry in entries]
        return name.lower() in (known or [usual])

    def _layout(self, connection: LdapConnection) -> _Layout:
        """Return the domain controllers with their sites, the name of this one, and the sites of Exchange's servers."""
        listed = self._search(connection, _CONTROLLERS, _PLACE)
        entries = {each["dn"][0].lower(): each for each in listed if not is_conflict_object(each)}
        controllers = {}
        for dn in entries:
            above = dn.partition(",")[2]
            if dn.startswith("cn=ntds settings,") and above in entries:
                controllers[dn] = _describe_controller(Entry("server", entries[above], self.uri))
        schema = self._naming(connection, "schemaNamingContext")
        owner = self._value(connection, schema, "dMD", "fSMORoleOwner") or ""
        servers = describe_servers(self._search(connection))
        master = controllers.get(owner.lower(), DomainController()).copy()
        computer = Entry("server", entries.get(owner.partition(",")[2].lower()) or {}).value("serverReference")
        if master and computer:
            # A computer of another domain is unknown here, so its system stays null.
            master["system"] = self._value(connection, computer, "computer", "operatingSystem")
        return _Layout(
            controllers=sorted(controllers.values(), key=lambda each: each["name"]),
            master=master,
            own=self._naming(connection, "dnsHostName").lower(),
            sites={name: each["site"] for name, each in servers.items() if each["site"]},
        )

    def _value(self, connection: LdapConnection, entry: str, class_: str, attribute: str) -> str | None:
        """Return the value of one attribute of an entry, or None if it is unreadable."""
        try:
            entries = self._entries(connection, entry, "(objectClass=*)", [attribute], scope=SearchScope.BASE)
        except BROKEN:
            raise
        except DirectoryError:
            return None
        return Entry(class_, entries[0], self.uri).value(attribute) if entries else None

    def _controller_at(self, name: str, addresses: Mapping[str, str | None]) -> Forest:
        """Return another domain controller, with the same account. ``name``: its full name."""
        known = {each.lower(): address for each, address in addresses.items() if address}
        other = self._copy()
        other.host, other.name = known.get(name) or known.get(name.partition(".")[0]) or name, name
        other.uri = f"{'ldaps' if self.ldaps else 'ldap'}://{other.host}:{self.port}"
        return other

    def _numbers_or_problem(self, numbers: Mapping[str, int | None], unknown: Sequence[str]) -> DomainController:
        """Return the numbers of a domain controller, or the reason why the account cannot read them."""
        if unknown:
            return {"numbers": None, "problem": unreadable_problem(unknown, self.user)[0]}
        return {"numbers": dict(numbers), "problem": None}

    @staticmethod
    def _numbers_of(other: Forest) -> DomainController:
        """Return the numbers of another domain controller, or the reason why they are unknown."""
        try:
            return other._numbers_or_problem(*other.preparation_seen())
        except DirectoryError as error:
            return {"numbers": None, "problem": error.message}


def _another_domain(numbers: Mapping[str, int | None], controllers: Sequence[Forest], *, home: bool) -> Domain:
    """Return the preparation of another domain."""

    def read(other: Forest) -> Domain:
        seen, unknown = other.preparation_seen()
        return other._domain(numbers, seen["domain"], readable="domain" not in unknown, home=home)

    domain, problem = _ask_first(controllers, read)
    return domain or {"exchange": None, "number": None, "hardened": None, "problem": problem}


def _ask_first(controllers: Sequence[Forest], read: Callable[[Forest], T]) -> tuple[T | None, str]:
    """Return the result from the first domain controller of a domain that responds, or None and the reason."""
    problem = "none of its domain controllers is known"
    for other in controllers[:_ENOUGH]:
        try:
            return read(other), ""
        except DirectoryError as error:
            problem = error.message
    return None, problem


def _describe_controller(entry: Entry) -> DomainController:
    """Return a domain controller from its entry below its site: ``CN=DC1,CN=Servers,CN=<site>,CN=Sites,...``."""
    place = names_in(entry.dn)
    name = entry.value("dNSHostName", place[0]).lower()
    reference = entry.value("serverReference", "")
    return {"name": name, "site": place[2], "domain": _domain_of(reference) or name.partition(".")[2]}


def _domain_of(dn: str) -> str:
    """Return the full name of the domain of an entry, or an empty text if its name has none."""
    return ".".join(re.findall(r"(?:^|,)\s*DC\s*=\s*([^,]+)", dn, re.IGNORECASE)).lower()
