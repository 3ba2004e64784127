# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Owner and access list of a file by WMI, which returns numbers, while icacls prints words in the host's language.

Class, method and fields: [V] Microsoft's documentation of Win32_LogicalFileSecuritySetting, Win32_SecurityDescriptor,
Win32_ACE and Win32_Trustee.
"""

from collections.abc import Mapping
from typing import Any

from ...rights import Account, Entry, Rights
from ...wmi_fields import Row
from .client import Wmi

_CLASS = "Win32_LogicalFileSecuritySetting"
_METHOD = "GetSecurityDescriptor"
_DACL_PRESENT = 0x4
"""SE_DACL_PRESENT in ControlFlags."""


def rights(wmi: Wmi, path: str) -> Rights:
    """Return the rights of an existing file or folder. Raises Unreadable if they are unknown."""
    response = wmi.call(_CLASS, _METHOD, {}, keys={"Path": path})
    descriptor = _row("Win32_SecurityDescriptor", wmi.host, response["Descriptor"])
    entries = descriptor["DACL"]
    access_list = None
    if descriptor["ControlFlags"] & _DACL_PRESENT and entries is not None:
        instances = entries if isinstance(entries, list) else [entries]
        access_list = [_entry(wmi.host, entry) for entry in instances]
    return Rights(_account(wmi.host, descriptor["Owner"]), access_list)


def _entry(host: str, instance: Any) -> Entry:
    row = _row("Win32_ACE", host, instance)
    return Entry(_account(host, row["Trustee"]), row["AccessMask"], row["AceFlags"], row["AceType"])


def _account(host: str, instance: Any) -> Account:
    row = _row("Win32_Trustee", host, instance)
    return Account(row["SIDString"], "\\".join(filter(None, (row.value("Domain"), row.value("Name")))))


def _row(class_: str, host: str, instance: Any) -> Row:
    """Return an embedded object. It may be wrapped in an element named after its class [U]."""
    fields = instance if isinstance(instance, Mapping) else {}
    inner = fields.get(class_)
    return Row(class_, host, inner if isinstance(inner, Mapping) else fields)
