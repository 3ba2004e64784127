# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Realms of a forest for Kerberos: the domains with their controllers, and the name of the account there."""

import contextlib
from typing import Any

from .attributes import Entry
from .forest import Forest

with contextlib.suppress(ImportError):  # `Directory` says so
    from .ldap_connection import escape_filter_value


class Realms(Forest):
    """A domain controller that returns the realms of its forest."""

    def realms(self) -> tuple[dict[str, list[str]], str]:
        """Return the domains with their controllers, this one first, and the name of the account for Kerberos.

        Raises DirectoryError.

        The part behind the @ of an account need not be a domain. Administrators add other suffixes to a forest, such as
        that of its mail addresses [V, MS-ADTS, uPNSuffixes]. Kerberos needs the short name and the domain.
        """

        def read(connection: Any) -> tuple[dict[str, list[str]], str]:
            layout = self._read_layout(connection)
            domains: dict[str, list[str]] = {}
            queried_domain = ""
            for controller in sorted(
                layout.controllers, key=lambda controller: controller["name"] != layout.queried_controller
            ):
                domains.setdefault(controller["domain"], []).append(controller["name"])
                queried_domain = queried_domain or controller["domain"]
            suffix = self.user.rpartition("@")[2].lower()
            if "\\" in self.user or "@" not in self.user or suffix in domains or not queried_domain:
                return domains, self.user
            base = self._naming(connection, "defaultNamingContext")
            condition = f"(&(objectClass=user)(userPrincipalName={escape_filter_value(self.user)}))"
            entries = self._entries(connection, base, condition, ["sAMAccountName"])
            names = [Entry("user", entry, self.uri).value("sAMAccountName", "") for entry in entries]
            # An account of another domain is unknown here, and keeps the name that was typed.
            return domains, f"{names[0]}@{queried_domain}" if len(names) == 1 and names[0] else self.user

        return self._with_connection(read)
