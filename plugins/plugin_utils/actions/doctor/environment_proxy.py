# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The doctor's check of a proxy in the control node's environment.

Ansible's psrp and winrm send their requests to it [V, pypsrp's wsman.py and pywinrm's transport.py]. The collection's
own connection does not, so every other check can pass while the modules of ansible.windows fail.
"""

import warnings
from contextlib import suppress
from typing import Any

from ...ansible_internals import EXTRA_OPTIONS
from ...hosts import rehearsal
from ...hosts.diagnosis import Finding
from ...hosts.winrm.ansible_winrm_options import short_name

with suppress(ImportError):  # The doctor reports it, and then reaches no host.
    import requests

_ID = "proxy"
_TITLE = "Proxy"
_TIMEOUT = 15.0
_HTTP_PORT = 5985
_HTTPS_PORT = 5986


def check(connection: Any, *, updates_windows: bool) -> Finding | None:
    """Try the way that Ansible's own connection takes to a host. Return None if it takes no proxy.

    ``updates_windows``: whether the run calls win_updates. Over psrp, that task ignores the proxy by itself.
    """
    name = short_name(getattr(connection, "transport", ""))
    if name not in ("psrp", "winrm") or _ignores_environment(name, connection) or rehearsal.is_running():
        return None

    url = _winrm_url(name, connection)
    proxy = requests.utils.select_proxy(url, requests.utils.get_environ_proxies(url))
    if not proxy:
        return None

    # Its URL may have a password.
    proxy_address = proxy.rpartition("@")[2].rpartition("//")[2].rstrip("/")
    route = f"Ansible's connection {name} goes through the proxy {proxy_address} from the control node's environment"
    problem = _probe_proxy(url)
    if not problem:
        return Finding(_ID, _TITLE, "ok", f"{route}, which passes it on to the server")

    remedy = (
        "Set ansible_psrp_ignore_proxy: true in the inventory."
        if name == "psrp"
        else "Add the servers' domain or addresses to no_proxy in the environment, also in that of a timer or of AWX."
    )
    if updates_windows and name == "winrm":
        return Finding(_ID, _TITLE, "failed", f"{route}, which {problem}. So windows-updates cannot run", remedy)
    return Finding(_ID, _TITLE, "warning", f"{route}, which {problem}. So custom tasks on the server fail", remedy)


def _ignores_environment(name: str, connection: Any) -> bool:
    if name == "psrp":
        return bool(connection.get_option("ignore_proxy") or connection.get_option("proxy"))
    return bool(
        (connection.get_option(EXTRA_OPTIONS) or {}).get("ansible_winrm_proxy", "legacy_requests") != "legacy_requests"
    )


def _winrm_url(name: str, connection: Any) -> str:
    """Return the address of WinRM as the connection builds it [V, psrp.py and winrm.py of ansible-core]."""
    port = connection.get_option("port")
    scheme = connection.get_option("protocol" if name == "psrp" else "scheme")
    scheme = scheme or ("http" if port == _HTTP_PORT else "https")
    port = port or (_HTTP_PORT if scheme == "http" else _HTTPS_PORT)
    host = str(connection.get_option("remote_addr"))
    return f"{scheme}://{f'[{host}]' if ':' in host else host}:{port}/{str(connection.get_option('path')).lstrip('/')}"


def _probe_proxy(url: str) -> str:
    """Return what the proxy does instead of passing a request on, or an empty text if WinRM asks for a logon.

    The request has no account, so the proxy learns no secret, and no account is locked out.
    """
    try:
        with warnings.catch_warnings(action="ignore"):
            # The certificate has a check of its own. ``auth`` keeps ~/.netrc out.
            answer = requests.post(
                url, auth=lambda request: request, verify=False, timeout=_TIMEOUT, allow_redirects=False, stream=True
            )
    except requests.RequestException, ValueError:
        return "cannot be reached, or does not connect to the server"
    with answer:
        return "" if answer.status_code == 401 else f"answers with HTTP {answer.status_code} in place of the server"
