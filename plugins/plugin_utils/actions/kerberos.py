# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kerberos configuration of a run: that of the system, and the custom file next to the inventory."""

from __future__ import annotations

import os
from collections.abc import Callable
from pathlib import Path
from typing import Any

from ansible import constants
from ansible.plugins.loader import connection_loader
from ansible.utils.display import Display

from ..files import limits
from ..files.text import decode
from ..hosts.errors import Refused
from ..hosts.realms import EVERYBODYS, VARIABLE, told_by_dns
from ..settings import kerberos_file
from .folders import folders

ONE_ALONE = (
    "{} names one domain controller, and Kerberos asks no other while that one is away. `ansible-playbook"
    " mailops.exchange.begin`, started in its folder as the first time, writes all of them into it."
)


def is_kerberos_chosen(variable: Callable[[str], Any]) -> bool:
    """Return whether the operator has chosen Kerberos as the only logon. ``variable``: returns one of a server.

    As for the connection winrm, the environment and ansible.cfg count, too, and more than Ansible's own variables.
    """
    plugin: Any = connection_loader.get("mailops.exchange.winrm", class_only=True)
    chosen = (
        str(variable("mailops_exchange_transport") or "").strip()
        or constants.config.get_config_value("transport", plugin_type="connection", plugin_name=plugin._load_name)
        or variable("ansible_winrm_transport")
        or variable("ansible_psrp_auth")
    )
    listed = chosen if isinstance(chosen, list | tuple) else [chosen]
    return [str(each).strip().lower() for each in listed] == ["kerberos"]


def know_realm() -> None:
    """Add the custom ``krb5.conf`` to Kerberos' configuration. The workers that log on are forks, and inherit it."""
    own = next((path for folder in folders().inventory if (path := Path(folder) / kerberos_file.NAME).is_file()), None)
    if own and not os.environ.get(VARIABLE):
        os.environ[VARIABLE] = f"{EVERYBODYS}:{_upgrade_configuration(own)}"


def _upgrade_configuration(path: Path) -> Path:
    """Return the file, or a corrected copy of one from an earlier release, which named a single domain controller."""
    try:
        domain = kerberos_file.domain_of_earlier(decode(limits.read(path)))
    except OSError as error:
        raise Refused(f"{path} cannot be read: {error.strerror}") from None
    if domain is None:
        return path
    better = kerberos_file.text({domain: []}, [domain]) if told_by_dns(domain) else None
    if better is None:
        Display().warning(ONE_ALONE.format(path))
        return path
    # Ansible removes this folder at the end of the run.
    copy = Path(vars(constants)["DEFAULT_LOCAL_TMP"]) / kerberos_file.NAME
    copy.write_text(better, encoding="utf-8")
    return copy
