# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Base class of the actions that use the name that a server reports: it compares that name with the inventory."""

from contextlib import suppress
from urllib.parse import urlsplit

from ...formats.host import Exchange, ServerNames
from ...hosts import addresses
from ...hosts.accounts import domain_of
from ...hosts.errors import Refused
from ...settings import server_names
from ...settings.host_names import dns_name, printable_text
from ...updates.versions import is_modern
from .action import HostAction


class ServerNameAction(HostAction):
    """An action that addresses its host by the host's own name, or returns that name."""

    def confirm_names(self, exchange: Exchange) -> Exchange:
        """Return the data of a server with those of its names that the inventory confirms.

        Malformed names are replaced. Exchange 2003 and earlier have no cmdlets, and allow other names.
        """
        if not is_modern(exchange):
            return {**exchange}
        computer, names = self.check_name(exchange["computer_name"])
        confirmed: Exchange = {**exchange, "computer_name": computer, "domain": dns_name(exchange["domain"])}
        for key in ("computer_name", "domain"):
            if exchange[key] and not dns_name(exchange[key]):
                self._say(f'ignoring the malformed name "{printable_text(exchange[key])}" in its registry')
        shell, directory = (self._setting(self._host_variables, name) or {} for name in ("shell", "directory"))
        user = shell.get("user") or self.own_account().user or ""
        domains = {domain_of(account) for account in (user, directory.get("user") or "") if "@" in account}
        with suppress(ValueError):
            domains.add(server_names.suffix_of(urlsplit(directory.get("uri") or "").hostname))
        realm = domain_of(user) if shell.get("transport") in (None, "kerberos") else None
        return {
            **confirmed,
            server_names.KEY: names | server_names.confirm(confirmed, names["inventory"], domains, realm),
        }

    def check_name(self, reported_name: object) -> tuple[str, ServerNames]:
        """Return the computer name that the host gives, and ``inventory`` and ``taken_by`` of ``server_names.KEY``.

        Raises Refused if the name is malformed, and the inventory has only an IP address.
        """
        inventory = [addresses.without_brackets(self._address), self._host_name]
        computer = server_names.valid_computer_name(reported_name, inventory)
        if computer is None:
            what = (
                f'{self._host_name} calls itself "{printable_text(reported_name)}", which is not a valid computer name'
            )
            raise Refused(what, remedy=server_names.REMEDY)
        others = () if server_names.is_confirmed(computer, inventory) else self._hosts_of_group("hosts")
        for host in (other for other in others if server_names.computer_of(other) == computer):
            address = addresses.without_brackets(str(self._variable_reader(host)("ansible_host") or host))
            # Neither a second name of this host nor the alias of a third computer contradicts it.
            is_this_host = address.casefold() == inventory[0].casefold()
            if not is_this_host and server_names.computer_of(address) in (None, computer):
                return computer, {"inventory": inventory, "taken_by": host}
        return computer, {"inventory": inventory, "taken_by": None}
