# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Preparation of Active Directory for Exchange, as each relevant domain controller shows it, and the rights for it.

Each domain controller is read for itself, because replication may not have reached it yet.
"""

import contextlib
import re
from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

from ...formats.directory import Domain, DomainController, LostMailboxes, Replication
from ...formats.host import DirectoryServer
from ...updates.directory_requirements import relevant_controllers
from ...updates.unreadable_directory import unreadable_problem
from .attributes import Entry, raw_attributes
from .controller import RETRYABLE_ERRORS, Directory
from .entries import describe_servers, is_conflict_object, names_in_dn
from .hardening import has_hardening_entries, is_hardened
from .ldap_errors import DirectoryError

with contextlib.suppress(ImportError):  # `Directory` says so
    from sansldap import SearchScope

    from .ldap_connection import LdapConnection, escape_filter_value, permissions_only


# V: MS-ADTS (classes of a domain controller, serverReference, fSMORoleOwner). The settings of a read-only domain
# controller have another category, and Exchange does not use it.
_CONTROLLER_FILTER = "(|(objectCategory=nTDSDSA)(objectCategory=server))"
_CONTROLLER_ATTRIBUTES = ("dNSHostName", "serverReference")
# V: MS-ADTS: the parts of the directory, in the container Partitions. Those of domains have both of these flags.
_DOMAIN_FILTER = "(&(objectClass=crossRef)(systemFlags:1.2.840.113556.1.4.803:=3))"
_MAX_CONTROLLERS_TRIED = 2
"""Most domain controllers of another domain that are queried until one responds."""
_DACL_ONLY = 4
"""Flag for the entries of a security descriptor that allow or deny. Owner and audit need more rights [V, MS-ADTS]."""
# V: MS-ADTS: the identifiers of all groups of an account, also of nested ones.
_GROUPS_ATTRIBUTE = "tokenGroups"
# V: Microsoft's document on the permissions of setup; the group's name is the same in every language. The group is in
# the root domain of the forest, so domain controllers of other domains do not know it.
_MANAGERS_FILTER = "(&(objectClass=group)(cn=Organization Management))"
# V: MS-ADTS: the rule that also matches members of nested groups.
_IN_CHAIN = "1.2.840.113556.1.4.1941"
# V: SetupAssist of Microsoft's CSS-Exchange, which lists the mailboxes that make setup fail ("Database is mandatory on
# UserMailbox"): those for arbitration (such as SystemMailbox{...}), for discovery, and of public folders. It searches
# all domains. V: MS-ADTS: the rule matches if any of the bits is set.
_SYSTEM_MAILBOX_TYPES = 0x800000 | 0x20000000 | 0x1000000000
_LOST_MAILBOX_FILTER = (
    "(&(objectClass=user)(mailNickname=*)(!(homeMDB=*))"
    f"(msExchRecipientTypeDetails:1.2.840.113556.1.4.804:={_SYSTEM_MAILBOX_TYPES}))"
)
# Start of an identifier of a domain, S-1-5-21; three numbers of the domain and that of the group follow [V, MS-DTYP].
_DOMAIN_SID_PREFIX = bytes([1, 5, 0, 0, 0, 0, 0, 5, 21, 0, 0, 0])
_DOMAIN_SID_BYTES = 28


class _Layout(NamedTuple):
    """The domain controllers and sites of a forest."""

    controllers: list[DomainController]
    master: DomainController
    """The schema master. It is empty if that is unknown."""
    queried_controller: str
    """The name of the domain controller that was asked."""
    sites: dict[str, str]
    """Exchange server -> its site."""


class _Domains(NamedTuple):
    """The domains of a forest."""

    names: list[str]
    controllers: dict[str, list[str]]
    """Domain -> its domain controllers, if there are several domains."""
    root_domain: str
    """The first domain."""
    queried_domain: str
    """The domain of the domain controller that was asked."""


class Forest(Directory):
    """The domain controllers of a forest, which are found through one of them."""

    def read_replication(
        self,
        preparation_numbers: Mapping[str, int | None],
        addresses: Mapping[str, str | None],
        chosen_controllers: Sequence[str] = (),
        unreadable_parts: Sequence[str] = (),
    ) -> Replication:
        """Return the domain controllers that have to show a preparation. Raises ``DirectoryError``.

        * ``preparation_numbers``: the version of schema, organisation and domain, as this domain controller shows it
        * ``addresses``: addresses of domain controllers by their names in the inventory; any other domain controller is
          connected by its full name
        * ``chosen_controllers``: domain controllers that the operator has chosen
        * ``unreadable_parts``: those of schema, organisation and domain whose version the account cannot read
        """
        layout = self._with_connection(self._read_layout)
        master = layout.master
        sites = layout.sites
        controllers: list[DomainController] = []
        for controller in relevant_controllers(
            layout.controllers, sites.values(), master.get("name", ""), chosen_controllers
        ):
            if controller["name"] == layout.queried_controller:
                preparation = self._numbers_or_problem(preparation_numbers, unreadable_parts)
            else:
                preparation = self._numbers_of(self._controller_at(controller["name"], addresses))
            controllers.append({**controller, **preparation})
        return {"master": master or None, "sites": sites, "controllers": controllers}

    def domain_names(self) -> list[str]:
        """Return the names of the forest's domains, without asking any other domain controller."""
        return self._with_connection(self._read_domains).names

    def domains(
        self,
        preparation_numbers: Mapping[str, int | None],
        addresses: Mapping[str, str | None],
        unreadable_parts: Sequence[str] = (),
    ) -> list[Domain]:
        """Return the domains of the forest, and whether each is prepared for updates since May 2022.

        See ``read_replication`` for the arguments. Raises ``DirectoryError``.
        """
        layout = self._with_connection(self._read_domains)
        domains: list[Domain] = []
        for name in layout.names:
            is_root = name == layout.root_domain
            if name == layout.queried_domain:
                preparation = self._domain_preparation(
                    preparation_numbers,
                    preparation_numbers["domain"],
                    readable="domain" not in unreadable_parts,
                    is_root=is_root,
                )
            else:
                controllers = [
                    self._controller_at(controller_name, addresses)
                    for controller_name in layout.controllers.get(name, [])
                ]
                preparation = _other_domain_preparation(preparation_numbers, controllers, is_root=is_root)
            domains.append({"name": name, **preparation})
        return domains

    def lost_mailboxes(self, addresses: Mapping[str, str | None]) -> LostMailboxes:
        """Return Exchange's own mailboxes without a database: ``names``, or None and the reason as ``problem``.

        They can be in any domain. Those that were found count even if another domain cannot be read. See
        ``read_replication`` for the argument.
        """
        try:
            layout = self._with_connection(self._read_domains)
        except DirectoryError as error:
            return {"names": None, "problem": error.message}
        mailboxes: list[str] = []
        problem = None
        for domain in layout.names:
            others = [self._controller_at(name, addresses) for name in layout.controllers.get(domain, [])]
            controllers = [self] if domain == layout.queried_domain else others
            names, failure = _read_from_first(
                controllers, lambda controller: controller._with_connection(controller._search_lost_mailboxes)
            )
            mailboxes += names or []
            if failure and not problem:
                problem = f"{domain}: {failure}"
        if problem and not mailboxes:
            return {"names": None, "problem": problem}
        return {"names": mailboxes, "problem": None}

    def _search_lost_mailboxes(self, connection: LdapConnection) -> list[str]:
        """Return the names in the domain of this domain controller."""
        entries = self._entries(
            connection, self._naming(connection, "defaultNamingContext"), _LOST_MAILBOX_FILTER, ["cn"]
        )
        return sorted(names_in_dn(entry["dn"][0])[0] for entry in entries)

    def servers_to_log_on_to(self) -> dict[str, DirectoryServer]:
        """Return the Exchange servers without addresses outside the forest, because a run would log on to them.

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
        except RETRYABLE_ERRORS:
            raise
        except DirectoryError:
            entries = []

        domains = list(filter(None, (_domain_of(entry.value("nCName", "")) for entry in entries)))
        account_suffix = self.user.partition("@")[2].lower()
        trusted_domains = [*domains, account_suffix] if "." in account_suffix else domains
        trusted_suffixes = tuple(f".{domain}" for domain in trusted_domains)

        for server in servers.values():
            address = str(server["fqdn"] or "").removesuffix(".")
            if domains and "." in address and not f".{address}".endswith(trusted_suffixes):
                computer_filter = f"(&(objectClass=computer)(dNSHostName={escape_filter_value(address)}))"
                if not self._entries(
                    connection, self._naming(connection, "defaultNamingContext"), computer_filter, ["cn"]
                ):
                    server |= {"fqdn": None, "elsewhere": address}
        return servers

    def _domain_preparation(
        self, preparation_numbers: Mapping[str, int | None], number: int | None, *, readable: bool, is_root: bool
    ) -> Domain:
        """Return the preparation of this controller's domain. ``is_root``: true for the first domain of the forest."""
        if number is None:
            problem = None if readable else unreadable_problem(["domain"], self.user)[0]
            return {"exchange": not readable, "number": None, "hardened": None, "problem": problem}
        has_entries = None
        hardened = is_hardened(preparation_numbers, number, is_root=is_root, has_entries=None)
        if hardened is None:
            has_entries = self._with_connection(self._has_hardened_permissions)
            hardened = is_hardened(preparation_numbers, number, is_root=is_root, has_entries=has_entries)
        problem = None
        if hardened is None:
            problem = f"its objectVersion, {number}, can be that of a domain with it and of one without it"
            if has_entries is False:
                problem += ", and the permissions of the domain do not have what it adds"
        return {"exchange": True, "number": number, "hardened": hardened, "problem": problem}

    def _read_domains(self, connection: LdapConnection) -> _Domains:
        """Return all domains with their domain controllers, the first domain, and that of this controller."""
        queried_domain = _domain_of(self._naming(connection, "defaultNamingContext"))
        root_domain = _domain_of(self._naming(connection, "rootDomainNamingContext"))
        names = {_domain_of(entry["nCName"]) for entry in self._domain_entries(connection)} | {
            queried_domain,
            root_domain,
        }
        controllers: dict[str, list[str]] = {}
        if len(names) > 1:
            for controller in self._read_layout(connection).controllers:
                controllers.setdefault(controller["domain"], []).append(controller["name"])
        return _Domains(sorted(names), controllers, root_domain, queried_domain)

    def _domain_entries(self, connection: LdapConnection) -> list[Entry]:
        """Return the entry of each domain in the forest's configuration."""
        base = f"CN=Partitions,{self._configuration(connection)}"
        return [
            Entry("crossRef", attributes, self.uri)
            for attributes in self._entries(connection, base, _DOMAIN_FILTER, ["nCName"])
        ]

    def _has_hardened_permissions(self, connection: LdapConnection) -> bool | None:
        """Return whether the permissions of the domain are those of the preparation, or None if they are unreadable."""
        domain = self._naming(connection, "defaultNamingContext")
        options = {"scope": SearchScope.BASE, "controls": [permissions_only(_DACL_ONLY)]}
        try:
            entries = self._read(connection, domain, "(objectClass=*)", ["nTSecurityDescriptor"], **options)
        except RETRYABLE_ERRORS:
            raise
        except DirectoryError:
            return None
        values = (value for entry in entries for value in raw_attributes(entry).get("ntsecuritydescriptor", []))
        descriptor = next(values, None)
        return has_hardening_entries(descriptor) if descriptor else None

    def membership_of(self, user: str, password: str) -> tuple[list[int] | None, bool | None]:
        """Return the account's groups by the last number of their identifiers, and whether it manages Exchange.

        That is the role group Organization Management. Unknown values are None. The account itself logs on, and must
        have been accepted before. Raises ``DirectoryError``.
        """
        other = self._copy()
        other.user = user
        other._password = password
        domain_prefix, _slash, account_name = user.rpartition("\\")
        account_name, _at, domain_suffix = account_name.partition("@")

        def search_names(connection: LdapConnection, base: str, condition: str) -> list[str]:
            return [entry["dn"][0] for entry in other._entries(connection, base, condition, ["cn"])]

        def read(connection: LdapConnection) -> tuple[list[int] | None, bool | None]:
            domain = self._naming(connection, "defaultNamingContext")
            # Another domain may have an account of the same short name.
            account_filter = f"(userPrincipalName={escape_filter_value(user)})"
            if self._is_called(connection, domain, domain_prefix or domain_suffix):
                account_filter = f"(|(sAMAccountName={escape_filter_value(account_name)}){account_filter})"
            accounts = search_names(connection, domain, f"(&(objectClass=user){account_filter})")
            if len(accounts) != 1:
                return None, None

            manager_groups = search_names(connection, domain, _MANAGERS_FILTER)
            memberships = [
                bool(search_names(connection, accounts[0], f"(memberOf:{_IN_CHAIN}:={escape_filter_value(group)})"))
                for group in manager_groups
            ]

            account_entries = other._read(
                connection, accounts[0], "(objectClass=*)", [_GROUPS_ATTRIBUTE], scope=SearchScope.BASE
            )
            sids = [
                value for entry in account_entries for value in raw_attributes(entry).get(_GROUPS_ATTRIBUTE.lower(), [])
            ]
            domain_sids = [sid for sid in sids if sid.startswith(_DOMAIN_SID_PREFIX) and len(sid) == _DOMAIN_SID_BYTES]
            groups = sorted({int.from_bytes(sid[-4:], "little") for sid in domain_sids}) if sids else None
            return groups, any(memberships) if manager_groups else None

        return other._with_connection(read, tries=1)

    def _is_called(self, connection: LdapConnection, domain: str, name: str) -> bool:
        """Return whether ``name`` is the full name of the domain, or its short one."""
        if name.lower() in ("", _domain_of(domain)):
            return True
        base = f"CN=Partitions,{self._configuration(connection)}"
        entries = self._entries(connection, base, f"(nCName={escape_filter_value(domain)})", ["nETBIOSName"])
        # If the short name is unreadable, use the default, which is the first label of the full name.
        default_name = _domain_of(domain).partition(".")[0]
        short_names = [
            Entry("crossRef", entry, self.uri).value("nETBIOSName", default_name).lower() for entry in entries
        ]
        return name.lower() in (short_names or [default_name])

    def _read_layout(self, connection: LdapConnection) -> _Layout:
        """Return the domain controllers with their sites, the name of this one, and the sites of Exchange's servers."""
        listed = self._search(connection, _CONTROLLER_FILTER, _CONTROLLER_ATTRIBUTES)
        entries = {entry["dn"][0].lower(): entry for entry in listed if not is_conflict_object(entry)}
        controllers = {}
        for dn in entries:
            server_dn = dn.partition(",")[2]
            if dn.startswith("cn=ntds settings,") and server_dn in entries:
                controllers[dn] = _describe_controller(Entry("server", entries[server_dn], self.uri))

        schema = self._naming(connection, "schemaNamingContext")
        master_dn = self._read_value(connection, schema, "dMD", "fSMORoleOwner") or ""
        servers = describe_servers(self._search(connection))
        master = controllers.get(master_dn.lower(), DomainController()).copy()
        computer = Entry("server", entries.get(master_dn.partition(",")[2].lower()) or {}).value("serverReference")
        if master and computer:
            # A computer of another domain is unknown here, so its system stays null.
            master["system"] = self._read_value(connection, computer, "computer", "operatingSystem")

        return _Layout(
            controllers=sorted(controllers.values(), key=lambda controller: controller["name"]),
            master=master,
            queried_controller=self._naming(connection, "dnsHostName").lower(),
            sites={name: server["site"] for name, server in servers.items() if server["site"]},
        )

    def _read_value(self, connection: LdapConnection, entry: str, class_: str, attribute: str) -> str | None:
        """Return the value of one attribute of an entry, or None if it is unreadable."""
        try:
            entries = self._entries(connection, entry, "(objectClass=*)", [attribute], scope=SearchScope.BASE)
        except RETRYABLE_ERRORS:
            raise
        except DirectoryError:
            return None
        return Entry(class_, entries[0], self.uri).value(attribute) if entries else None

    def _controller_at(self, name: str, addresses: Mapping[str, str | None]) -> Forest:
        """Return another domain controller, with the same account. ``name``: its full name."""
        address_by_name = {inventory_name.lower(): address for inventory_name, address in addresses.items() if address}
        other = self._copy()
        other.host = address_by_name.get(name) or address_by_name.get(name.partition(".")[0]) or name
        other.name = name
        other.uri = f"{'ldaps' if self.ldaps else 'ldap'}://{other.host}:{self.port}"
        return other

    def _numbers_or_problem(
        self, preparation_numbers: Mapping[str, int | None], unreadable_parts: Sequence[str]
    ) -> DomainController:
        """Return the numbers of a domain controller, or the reason why the account cannot read them."""
        if unreadable_parts:
            return {"numbers": None, "problem": unreadable_problem(unreadable_parts, self.user)[0]}
        return {"numbers": dict(preparation_numbers), "problem": None}

    @staticmethod
    def _numbers_of(other: Forest) -> DomainController:
        """Return the numbers of another domain controller, or the reason why they are unknown."""
        try:
            return other._numbers_or_problem(*other.preparation_and_unreadable_parts())
        except DirectoryError as error:
            return {"numbers": None, "problem": error.message}


def _other_domain_preparation(
    preparation_numbers: Mapping[str, int | None], controllers: Sequence[Forest], *, is_root: bool
) -> Domain:
    """Return the preparation of another domain."""

    def read(other: Forest) -> Domain:
        own_numbers, unreadable_parts = other.preparation_and_unreadable_parts()
        return other._domain_preparation(
            preparation_numbers, own_numbers["domain"], readable="domain" not in unreadable_parts, is_root=is_root
        )

    domain, problem = _read_from_first(controllers, read)
    return domain or {"exchange": None, "number": None, "hardened": None, "problem": problem}


def _read_from_first[T](controllers: Sequence[Forest], read: Callable[[Forest], T]) -> tuple[T | None, str]:
    """Return the result from the first domain controller of a domain that responds, or None and the reason."""
    problem = "none of its domain controllers is known"
    for other in controllers[:_MAX_CONTROLLERS_TRIED]:
        try:
            return read(other), ""
        except DirectoryError as error:
            problem = error.message
    return None, problem


def _describe_controller(entry: Entry) -> DomainController:
    """Return a domain controller from its entry below its site: ``CN=DC1,CN=Servers,CN=<site>,CN=Sites,...``."""
    dn_values = names_in_dn(entry.dn)
    name = entry.value("dNSHostName", dn_values[0]).lower()
    reference = entry.value("serverReference", "")
    return {"name": name, "site": dn_values[2], "domain": _domain_of(reference) or name.partition(".")[2]}


def _domain_of(dn: str) -> str:
    """Return the full name of the domain of an entry, or an empty text if its name has none."""
    return ".".join(re.findall(r"(?:^|,)\s*DC\s*=\s*([^,]+)", dn, re.IGNORECASE)).lower()
