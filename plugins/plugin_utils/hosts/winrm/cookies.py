# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cookies of an endpoint, by which a front end finds the server that holds a client's shells.

Exchange's front end uses them to tie each client to one back end [V, recorded answers]. Without the cookie the next
request may reach a server that has no such shell. requests forgets cookies with the connection, and does not return one
if its path and the address differ in upper and lower case.
"""

from typing import Any
from urllib.parse import urlsplit


class Cookies:
    """Cookies of an endpoint, which remain over several connections."""

    def __init__(self, url: str) -> None:
        """Create an empty store. ``url``: the only address that gets the cookies."""
        parts = urlsplit(url)
        self._path = parts.path.casefold()
        self._is_https = parts.scheme == "https"
        self._by_name: dict[str, Any] = {}

    def take(self, answer: Any) -> None:
        """Store the cookies of a response of requests."""
        for cookie in answer.cookies:
            self._by_name[cookie.name] = cookie

    def put(self, request: Any) -> None:
        """Add the valid cookies to a request of requests."""
        pairs = [f"{name}={cookie.value}" for name, cookie in self._by_name.items() if self._applies(cookie)]
        if pairs:
            request.headers["Cookie"] = "; ".join(pairs)

    @property
    def withholds_https_cookies(self) -> bool:
        """True if a cookie is withheld because it may only be sent over https."""
        return not self._is_https and any(cookie.secure for cookie in self._by_name.values())

    def _applies(self, cookie: Any) -> bool:
        path = str(cookie.path).casefold().rstrip("/")
        return (
            f"{self._path}/".startswith(f"{path}/")
            and (self._is_https or not cookie.secure)
            and not cookie.is_expired()
        )
