# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Protection against account lockout: many servers that try a wrong password in parallel would lock the account.

Therefore one server after the other tries a password, until one accepts or refuses it. This covers all accounts of a
run, however they log on: for connections, Exchange's cmdlets, the directory and setup. The results are in the folder
for temporary files, which the processes of one run of Ansible share, and nobody else can read.

Servers outside a domain whose accounts have the same name and password share their attempts. A server that goes silent
during a logon can cost one more attempt.
"""

import fcntl
import hmac
import os
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext, suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from secrets import token_bytes
from typing import Any

from ...formats.host import AccountTrial
from ...hosts.accounts import domain_of, is_local, without_domain
from ...hosts.errors import NotTried, PasswordRefused, refuses_password
from ...hosts.lost_contact import REFUSED_LOGONS
from ...hosts.negotiation import existing_account
from ...hosts.winrm.kerberos_errors import is_wrong_password
from ..ansible_config import temporary_folder

# Ansible sets this constant when it is loaded, so it is the same in all processes of a run.
_TEMPORARY = str(temporary_folder())
_LOGON_FAILURE = 1326
"""Error code of Windows for a wrong name or password."""
_SETUP_ACCOUNT_REMEDY = "correct mailops_exchange_setup_user or mailops_exchange_setup_password"
_KEY = (
    token_bytes(32)
    if (os.environ.get("PYTHONHASHSEED") or "random") != "random"
    else " ".join(str(hash(str(number))) for number in range(8)).encode()
)
"""Secret that only the processes of this run share, because they are forks of ansible-playbook: Python chooses new
hashes at each start. Without the secret, nobody can test passwords against the name of such a file."""
# First character of the lines in such a file, followed by the host that accepted or refused the account.
_ACCEPTED = "+"
_REFUSED = "-"
_REFUSED_BY_DOMAIN = "!"
_PATIENCE = 20.0
"""Seconds after which twice as many hosts may try a password, in case one hangs during its logon."""
_PAUSE = 0.02
"""Seconds between two checks."""
_THREAD_STATE = threading.local()
"""Files of the passwords that this thread is trying. An attempt can include another logon with the same account, which
must not wait for the first one."""


@dataclass(frozen=True)
class _LogonResults:
    """Results so far of the logons with one account and password."""

    was_accepted: bool
    refused_by: tuple[str, ...]
    refused_by_domain: bool
    own_refusal_count: int
    """How often the asking host itself has refused the password since it last accepted it."""
    is_local: bool
    """True for an account of the asking host itself, and not of its domain."""

    def is_wrong(self, max_refusing_hosts: int, max_own_refusals: int = 2) -> bool:
        """Return whether nobody has accepted it, and the domain has refused it or a limit of refusals is reached.

        A host that is starting refuses the right password, too. If a password was accepted in this run, a host may
        therefore try it again and again: even if it was changed since, it does not lock the account, because a domain
        does not count the last two passwords [V, Microsoft TechNet Wiki 32490]. A host may count those of its own
        accounts.
        """
        if self.was_accepted:
            return self.is_local and self.own_refusal_count >= REFUSED_LOGONS
        return (
            self.refused_by_domain
            or len({*self.refused_by}) >= max_refusing_hosts
            or self.own_refusal_count >= max_own_refusals
        )

    @property
    def names(self) -> str:
        """Names of those who have refused the password."""
        return " and ".join(dict.fromkeys(self.refused_by))


class _Attempts:
    """File with the results of the logons with one account and password, one line each.

    Only new lines are written, each in one piece. So many processes can write, and nobody reads half a line.
    """

    def __init__(self, run: Path, user: str, password: str, host: str) -> None:
        """``host``: the one that tries the account. One account can be written in several ways."""
        domain = host if user.startswith(".\\") else domain_of(user)
        account = f"{without_domain(user)}\0{domain.partition('.')[0].casefold()}\0{password}"
        name = hmac.new(_KEY, account.encode(errors="surrogatepass"), "sha256").hexdigest()
        self._path = run / f"mailops-logon-{name}"
        self._host = " ".join(host.split())
        self._is_local = is_local(user, host)

    def read(self) -> _LogonResults:
        """Return the results so far."""
        lines: list[str] = []
        with suppress(OSError):
            lines = self._path.read_text(encoding="utf-8").splitlines()
        refused = tuple(line[1:] for line in lines if line[:1] in (_REFUSED, _REFUSED_BY_DOMAIN))
        refused_by_domain = any(line.startswith(_REFUSED_BY_DOMAIN) for line in lines)
        own_results = "".join(line[0] for line in lines if line[1:] == self._host)
        own_refusals = own_results.rpartition(_ACCEPTED)[2]
        return _LogonResults(
            was_accepted=any(line.startswith(_ACCEPTED) for line in lines),
            refused_by=refused,
            refused_by_domain=refused_by_domain,
            own_refusal_count=len(own_refusals),
            is_local=self._is_local,
        )

    def add(self, result: str) -> None:
        """Add the result of a logon. If it cannot be written, the run continues without it."""
        with suppress(OSError):
            handle = _open_private(self._path, os.O_APPEND)
            try:
                os.write(handle, f"{result}{self._host}\n".encode())
            finally:
                os.close(handle)

    @contextmanager
    def wait_to_try(self, max_refusing_hosts: int, max_own_refusals: int = 2) -> Iterator[_LogonResults]:
        """Wait until the password is known to be right or wrong, or this host may try it alone within the block."""
        started = time.monotonic()
        lock = None
        files_of_thread = vars(_THREAD_STATE).setdefault("files", [])
        try:
            while True:
                known = self.read()
                if (
                    known.was_accepted
                    or known.is_wrong(max_refusing_hosts, max_own_refusals)
                    or lock is not None
                    or self._path in files_of_thread
                ):
                    break

                try:
                    # If no host responds, the limit soon allows all of them.
                    lock = self._lock(2 ** int((time.monotonic() - started) / _PATIENCE))
                except OSError:
                    # Without a folder of the run, or without space in it, nobody waits.
                    break
                if lock is None:
                    time.sleep(_PAUSE)

            files_of_thread.append(self._path)
            try:
                yield known
            finally:
                files_of_thread.remove(self._path)
        finally:
            if lock is not None:
                os.close(lock)

    def _lock(self, places: int) -> int | None:
        """Lock one of so many places for hosts that try the password. Return None if all are taken. Raises OSError."""
        for place in range(places):
            lock = _open_private(self._path.with_suffix(f".{place}"))
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                os.close(lock)
            except OSError:
                os.close(lock)
                raise
            else:
                return lock
        return None


def _open_private(path: Path, flags: int = 0) -> int:
    return os.open(path, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW | flags, 0o600)


def folder() -> Path:
    """Return the folder of this run, for ``try_on_one_host_first``."""
    return Path(_TEMPORARY)


@contextmanager
def try_on_one_host_first(
    run: Path,
    user: str,
    password: str,
    host: str,
    *,
    max_refusing_hosts: int = 2,
    max_own_refusals: int = 2,
    where: str = "here",
) -> Iterator[None]:
    """Let one host at a time try a password within the block, until one of them has accepted it.

    ``run``: the folder of this run. Without it nobody waits. Raises NotTried before the block if the password was
    refused by the domain itself, by ``max_refusing_hosts`` hosts, which may have reasons of their own, or by this host
    ``max_own_refusals`` times.
    """
    attempts = _Attempts(run, user, password, host)
    with attempts.wait_to_try(max_refusing_hosts, max_own_refusals) as known:
        if known.is_wrong(max_refusing_hosts, max_own_refusals):
            raise NotTried(user, "again" if known.own_refusal_count else where, known.names)
        try:
            with existing_account(user) if known.was_accepted else nullcontext():
                yield
        except Exception as error:
            if is_wrong_password(error):
                attempts.add(_REFUSED_BY_DOMAIN)
            elif isinstance(error, PasswordRefused):
                attempts.add(_REFUSED)
            raise
        if not known.was_accepted or known.own_refusal_count:
            attempts.add(_ACCEPTED)


def trying(
    run: Path, user: str | None, password: str | None, host: str, **limits: Any
) -> Callable[[], AbstractContextManager[None]]:
    """Return the context in which a host tries its password, if any. ``limits``: see ``try_on_one_host_first``."""
    if user and password:
        return partial(try_on_one_host_first, run, user, password, host, **limits)
    # Without a password, Kerberos asks a KDC only for an account that already has a ticket.
    return partial(existing_account, user)


def is_accepted(user: str, password: str, host: str) -> bool:
    """Return whether any server or the domain has accepted the password in this run."""
    return _Attempts(folder(), user, password, host).read().was_accepted


def guard_for_controllers() -> Callable[[str, str, str], AbstractContextManager[None]]:
    """Return the context in which a domain controller tries a password. One that refused it is not asked again."""
    return partial(try_on_one_host_first, folder(), max_own_refusals=1)


def try_job_logon(account: str, password: str, host: str, attempt: Callable[[], AccountTrial]) -> AccountTrial:
    """Return the result of ``attempt``, which logs on by a job, unless the password is known to be wrong.

    If nothing was tried, ``left_out`` says why, and ``refused`` that another host has refused the password.
    ``exit_code`` shows whether the account was refused as such, and not only by this ``host``.
    """
    attempts = _Attempts(folder(), account, password, host)
    with attempts.wait_to_try(max_refusing_hosts=1) as known:
        if known.is_wrong(max_refusing_hosts=1):
            if known.own_refusal_count:
                # The gates of the same run ask again, and have to stay closed.
                problem = "the server has already refused its password in this run"
                return {
                    "name": account,
                    "problem": problem,
                    "remedy": _SETUP_ACCOUNT_REMEDY,
                    "exit_code": _LOGON_FAILURE,
                }
            left_out = f"it was not tried here after {known.names} had refused its password"
            return {"name": account, "left_out": left_out, "refused": True}

        logon = attempt()
        if not known.was_accepted:
            if not logon["problem"]:
                attempts.add(_ACCEPTED)
            elif refuses_password(logon["exit_code"]):
                attempts.add(_REFUSED)
        return logon
