# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Default accounts for the remote shell, the directory and the setup. Pure.

The default is the account of the connection. A password that is typed (``-k``), or that comes from a Machine credential
of AWX, is in no variable: Ansible gives it only to the connection.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from ...hosts.accounts import MISSING_DOMAIN_REMEDY, domain_of, same_account
from ...hosts.errors import Refused
from ...hosts.redaction import HIDDEN
from ...hosts.winrm.ansible_winrm_options import value_for


class Account(NamedTuple):
    """A user and a password. Either may be unknown."""

    user: str | None
    password: str | None

    def __repr__(self) -> str:
        """Keep the password out of tracebacks and failed assertions."""
        return f"Account(user={self.user!r}, password={HIDDEN if self.password else self.password!r})"


class Logon(NamedTuple):
    """The names of the two options for an account."""

    user: str
    password: str


NOBODY = Account(None, None)
SHELL = READER = Logon("user", "password")
SETUP = Logon("account", "password")


def account_of(host: Mapping[str, Any], task_account: Account) -> Account:
    """Return the account in a host's variables. ``task_account``: ``ansible_user`` and ``ansible_password``."""
    task_values = {"ansible_user": task_account.user, "ansible_password": task_account.password}
    return Account(
        *(value_for(field, lambda name: task_values.get(name) or host.get(name)) for field in Account._fields)
    )


def fill_from_connection(given: Account, own: Account) -> Account:
    """Return the ``given`` account, completed from the connection's ``own`` account.

    A password belongs to one account. That of the connection is never tried for another user, who has none then.
    """
    if not given.user:
        return Account(own.user, given.password or own.password)
    return Account(given.user, given.password or (own.password if same_account(given.user, own.user) else None))


def complete_account_options(options: dict[str, Any], logon: Logon, own: Account) -> None:
    """Complete the options of one logon from the connection's ``own`` account."""
    given = Account(options.get(logon.user), options.get(logon.password))
    options[logon.user], options[logon.password] = fill_from_connection(given, own)


def add_directory_reader(options: Mapping[str, Any], own: Account) -> dict[str, Any]:
    """Return the options of a domain controller, completed with the account that reads the directory.

    Options without a controller stay as they are. Raises Refused for a user without a domain, because LDAP needs one.
    """
    completed = dict(options)
    if not completed.get("uri"):
        return completed
    if not completed.get("user") and own.user and not domain_of(own.user):
        raise Refused(
            f"the connection's account, {own.user}, has no domain, which the directory needs",
            remedy=f"{MISSING_DOMAIN_REMEDY}, or specify another account for the directory "
            "(mailops_exchange_directory: user, password)",
        )
    complete_account_options(completed, READER, own)
    return completed
