# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Names of accounts. The same account is written as ``DOMAIN\name``, ``name@domain.example`` or ``name``. Pure."""

from collections.abc import Callable, Sequence

PASSWORD_STORAGE_REMEDY = (
    "during the updates, set the policy Network access: Do not allow storage of passwords and credentials for "
    "network authentication to Disabled for the servers; or have an operator run Setup "
    "(mailops_exchange_setup_method: operator)"
)
"""Remedy for a host that may not store passwords, so that no job can run there as a domain account."""
MISSING_DOMAIN_REMEDY = "Write it as 'CONTOSO\\exadmin': without the quotes, the backslash is lost"
"""Remedy for a name without its domain: in a shell, and in double quotes, a backslash disappears."""


def without_domain(name: str) -> str:
    """Return an account's own name, without its domain."""
    return name.rpartition("\\")[2].partition("@")[0].casefold()


def domain_of(name: str) -> str:
    """Return the domain as it is written, or empty if there is none or the computer itself is meant."""
    domain = name.rpartition("\\")[0] or name.partition("@")[2]
    return "" if domain == "." else domain.casefold()


def is_local(name: str, host: str) -> bool:
    """Return whether a name means a local account of the host: it has no domain, or the host's name instead."""
    return "@" not in name and domain_of(name) in ("", host.partition(".")[0].casefold())


def same_account(one: str | None, other: str | None) -> bool:
    """Return whether two names can mean the same account.

    A domain's short name and its DNS name need not be similar, so only two names of the same kind can be compared.
    """
    if not one or not other or without_domain(one) != without_domain(other):
        return False
    domain = domain_of(one)
    other_domain = domain_of(other)
    is_comparable = domain and other_domain and ("." in domain) == ("." in other_domain)
    return not is_comparable or domain == other_domain


def principal(name: str, servers: Sequence[str], is_realm: Callable[[str], bool]) -> str:
    r"""Return an account as Kerberos writes it, ``name@REALM``, or unchanged if the realm is uncertain.

    The realm of a Windows domain is its DNS name in capitals. For ``DOMAIN\name`` it is taken from the full names of
    ``servers``: CONTOSO is contoso.example if there is such a domain, or else often ad.contoso.example. The part after
    an @ may be a suffix that was added to the forest, such as the domain of its mail addresses [V, MS-ADTS,
    uPNSuffixes]. If it is unrelated to the servers' domains and ``is_realm`` does not know it, the realm is that of the
    servers. So it is for a related suffix that ``is_realm`` does not know, if it knows the servers' domain.
    """
    domain = domain_of(name)
    user = name.rpartition("\\")[2].partition("@")[0]
    suffixes = [server.strip().casefold().rstrip(".").partition(".")[2] for server in servers]
    # Suffixes without letters are parts of IP addresses.
    server_domains = [suffix for suffix in suffixes if any(map(str.isalpha, suffix))]
    if "." not in domain:
        with_label = [suffix for suffix in server_domains if domain and f".{domain}." in f".{suffix}"]
        from_label_on = [suffix[f".{suffix}".index(f".{domain}.") :] for suffix in with_label]
        fallback = with_label[0] if with_label else ""
        domain = next(
            (candidate for candidate in from_label_on if candidate in server_domains or is_realm(candidate)), fallback
        )
    elif server_domains and domain not in server_domains and not is_realm(domain):
        is_related = any(_are_related(domain, suffix) for suffix in server_domains)
        domain = next(filter(is_realm, server_domains), domain) if is_related else server_domains[0]
    return f"{user}@{domain.upper()}" if domain else name


def _are_related(one: str, other: str) -> bool:
    """Return whether two domains are the same, or one is above the other."""
    return f".{one}".endswith(f".{other}") or f".{other}".endswith(f".{one}")


def in_domain(name: str, members: Sequence[str], computer: str) -> str | None:
    r"""Return an account as ``DOMAIN\name``, with which a job can log on to every Windows, or None if it is uncertain.

    ``members``: those of a local group. There Windows writes domain accounts in this form, and local ones without a
    domain or with the name of the ``computer``.
    """
    if "\\" in name:
        return name if domain_of(name) else None
    same_name = [member for member in members if without_domain(member) == without_domain(name)]
    domain_accounts = [member for member in same_name if domain_of(member) not in ("", computer.casefold())]
    # A name without a domain means the local account, if there is one.
    means_local = "@" not in name and len(domain_accounts) < len(same_name)
    return domain_accounts[0] if len(domain_accounts) == 1 and not means_local else None
