# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Shares from which a host reads packages, opened temporarily: a network logon has no credentials for a second host.

If the password would be in a file on the host, the control node reads the share instead
(``Session.open_share_on_control_node``).
"""

import re
from collections.abc import Callable

from ...hosts.console.commands import Raw, command, quote, secret
from ...hosts.errors import (
    AccountRefused,
    CommandFailed,
    HostError,
    NotTried,
    PasswordRefused,
    Refused,
    refuses_password,
)
from ...hosts.session import Session, explain

SHARE_PATH_PATTERN = re.compile(r"^(\\\\[^\\]+\\[^\\]+)(?:\\.*)?$")
WITHOUT_SHARE_ACCOUNT = "put the package on the control node"
_NET_USE_TIMEOUT = 120.0
_REPETITIONS = 2
"""How often a reading is repeated because the share was lost meanwhile."""


def why_share_is_unreadable(session: Session, path: str, user: str | None, password: str | None) -> str:
    r"""Return why a host cannot read a path such as ``\\server\share\file``, or "" if it can.

    The connection to the share is removed afterwards. Raises ReadOnlyViolation in a session that may not make one.
    """
    if SHARE_PATH_PATTERN.match(path) is None:
        return f"{path} is not a path on a share"
    if control_node_share := session.open_share_on_control_node(path, user, password):
        try:
            with control_node_share:
                return "" if control_node_share.file(path) else f"{path} does not exist"
        except CommandFailed as error:
            return explain(error)
    try:
        with OpenedShare(session, path, user, password) as share:
            line = command("dir", Raw("/b"), quote(path)) + " >nul"
            output = share.read(lambda: session.run(line, changes=False))
    except CommandFailed as error:
        return f"{error.message}: {' '.join(error.output.split())[:200]}"
    return "" if output.exit_code == 0 else f"{path} does not exist, or cannot be read from {session.host}"


class OpenedShare:
    """The share of a path, open as ``user`` for a ``with`` block. A local path of the host needs no share.

    The host loses the share with the shell that has opened it, for example when a firewall ends the connection.
    Therefore everything on the share is read and copied by ``read``.
    """

    def __init__(self, session: Session, path: str, user: str | None, password: str | None) -> None:
        """Store the account. Without a user, the host reads the share as it can."""
        share = SHARE_PATH_PATTERN.match(path)
        self._session = session
        self._account = (user or "", password)
        self._share = share[1] if share and user else None
        self._shell: object = None

    def __enter__(self) -> OpenedShare:
        """Open the share. Raises CommandFailed."""
        self._open()
        return self

    def __exit__(self, *unused: object) -> None:
        """Remove the connection to the share."""
        if self._share:
            close_share(self._session, self._share)

    def _open(self) -> None:
        if self._share:
            open_share(self._session, self._share, *self._account)
            self._shell = self._session.shell

    def read[T](self, action: Callable[[], T]) -> T:
        """Return what ``action`` returns. It reads the share, or copies from it.

        If the shell was replaced meanwhile, neither a result nor an error says anything about the share. Then the share
        is opened again, and the action is repeated.
        """
        for _attempt in range(_REPETITIONS):
            self._reopen_if_lost()
            try:
                result = action()
            except CommandFailed, Refused:
                if not self._is_lost:
                    raise
            else:
                if not self._is_lost:
                    return result
        self._reopen_if_lost()
        return action()

    def _reopen_if_lost(self) -> None:
        if self._is_lost:
            self._open()

    @property
    def _is_lost(self) -> bool:
        return self._share is not None and self._shell is not self._session.shell


def open_share(session: Session, share: str, user: str, password: str | None) -> None:
    """Connect the host to a share as ``user``, until ``close_share``."""
    if not session.uses_console_programs:
        raise Refused(
            f"{share} was not opened on {session.host} as {user}: the password would be stored in a file there",
            remedy=f"To do without a share account, {WITHOUT_SHARE_ACCOUNT}, or let the server's computer account read"
            " the share.",
        )
    try:
        # Each host that opens the share queries Active Directory.
        with session.trying(user, password or "", session.host):
            _connect(session, share, user, password)
    except NotTried as error:
        raise _open_error(share, user, None, error.message) from None


def _open_error(share: str, user: str, exit_code: int | None, output: str, *error_codes: int) -> CommandFailed:
    """Return the error. ``error_codes``: numbers of which one may be the error code of Windows."""
    error_class = AccountRefused if any(map(refuses_password, error_codes)) else CommandFailed
    remedy = f"Check the account, its password, and its read access to the share. Or {WITHOUT_SHARE_ACCOUNT}."
    return error_class(
        f"the share {share} cannot be opened as {user}", exit_code=exit_code, output=output, remedy=remedy
    )


def _connect(session: Session, share: str, user: str, password: str | None) -> None:
    try:
        if session.open_share(share, user, password or ""):
            return
    except CommandFailed as error:
        code = error.exit_code
        raise _open_error(share, user, code, error.message, code or 0) from None

    # Only Server 2003 gets here.
    line = command("net", "use", quote(share), secret(password or ""), Raw("/user:" + quote(user)))
    for attempt in (1, 2):
        output = session.retry_if_lost(
            lambda: session.run(line, changes=True, timeout=_NET_USE_TIMEOUT, secrets=[password or ""])
        )
        if output.exit_code == 0:
            return

        text = output.text.replace(password, "********") if password else output.text
        numbers_in_output = [int(number) for number in re.findall(r"\b\d{2,5}\b", text)]
        failed = _open_error(share, user, output.exit_code, text, *numbers_in_output)
        if attempt == 2 or isinstance(failed, PasswordRefused):
            raise failed

        # The connection may be left over from an earlier run, perhaps by another account (error 1219).
        close_share(session, share)


def close_share(session: Session, share: str) -> None:
    """Remove the connection. A failure here is only reported, because earlier errors matter more."""
    try:
        session.run(
            command("net", "use", quote(share), Raw("/delete"), Raw("/y")), changes=True, timeout=_NET_USE_TIMEOUT
        )
    except HostError as error:
        session.progress(f"the connection to {share} may still be open: {error.message}")
