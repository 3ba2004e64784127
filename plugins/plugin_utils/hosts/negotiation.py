# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a logon begins: by Kerberos or NTLM if either may be used, and while a domain controller restarts."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from .clock import Clock
from .errors import HostError, KdcUnavailable
from .wait import retry
from .winrm.kerberos_errors import is_wrong_password, may_be_restarting_kdc

_KDC_PAUSES = (10.0,) * 12


def begin_logon[T](protocol: str, begin: Callable[[str], T]) -> T:
    """Begin a logon by a protocol; ``negotiate`` means Kerberos, or NTLM if Kerberos gives no ticket.

    pyspnego can negotiate by itself, but then hides that the domain has refused the password, and NTLM tries it again.
    """
    if protocol != "negotiate":
        return begin(protocol)
    try:
        return begin("kerberos")
    except KdcUnavailable:
        pass
    except Exception as error:
        if isinstance(error, HostError) or is_wrong_password(error):
            raise
    return begin("ntlm")


@contextmanager
def existing_account(user: str | None) -> Iterator[None]:
    """Raise KdcUnavailable for the errors of a restarting KDC, during the logon of an account that is not mistyped."""
    try:
        yield
    except Exception as error:
        if may_be_restarting_kdc(error):
            raise KdcUnavailable(user) from error
        raise


def wait_for_kdc[T](log_on: Callable[[], T], clock: Clock) -> T:
    """Log on, and repeat that for two minutes while it raises KdcUnavailable."""
    return retry(log_on, lambda error: isinstance(error, KdcUnavailable), _KDC_PAUSES, clock.sleep)
