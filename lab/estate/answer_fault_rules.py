# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check odd answers among the faults: which source can give which answer, and on which machines it exists."""

from collections.abc import Iterable
from typing import Any

from ..errors import Win32Error
from ..faults import split_source
from ..programs import load
from ..shell.call import PROGRAMS
from ..tables import table
from ..windows.registry import split_key
from .validation_errors import Rules
from .yaml_lines import Place, did_you_mean, one_of, shown

#: Changes to a whole answer, to one property in it, and to the output of a program.
_WHOLE = ("missing", "refused")
_PART = ("missing", "null", "other")
_PRINTED = ("missing", "refused", "other", "exit")
_EXAMPLES = (
    r"the source of an answer, such as Get-Queue MessageCount, Win32_Service State, HKLM\SOFTWARE\Microsoft /v Name,"
    " sc.exe or ldap rangeUpper"
)
#: Roles of servers with a remote shell, and roles of the servers that its cmdlets report on.
_ASKED = ("mailbox", "client_access")
_TOLD = ("mailbox", "client_access", "edge")


def check_answer(rules: Rules, fault: dict[str, Any], here: Place, about: str, do: str) -> None:
    """Report mistakes in an odd answer. `about` is the text after the word ``answer``."""
    source, part = split_source(about)
    place = (*here, "on")
    allowed: tuple[str, ...] = _PART if part else _WHOLE
    if source.upper().startswith("HK"):
        good = _is_key(rules, place, source)
    elif source.lower().endswith(".exe"):
        load()
        programs = [f"{program}.exe" for program in PROGRAMS]
        good = rules.known(place, about.lower(), programs, "answer followed by only a Windows program")
        allowed = _PRINTED
    else:
        good = _answers(rules, fault["host"], here, source, part)
    if good and do not in allowed:
        what = f"{part} alone" if part else f"the whole answer of {source}"
        rules.wrong((*here, "do"), f"found {shown(do)}, expected a fault that applies to {what}: {one_of(allowed)}")
    elif good and "value" in fault and do != "other":
        rules.wrong((*here, "value"), "is only used with do: other; expected nothing here")


def _is_key(rules: Rules, place: Place, source: str) -> bool:
    """Check only the root of a registry key. Which keys and values exist is known to the running server alone."""
    try:
        split_key(source)
    except Win32Error:
        rules.wrong(place, f"found {shown(source)}, expected a key below HKLM, HKCU, HKCR, HKU or HKCC")
        return False
    return True


def _answers(rules: Rules, host: str, here: Place, source: str, part: str) -> bool:
    """Return whether a cmdlet, a class or the directory returns that property for that machine."""
    tables = table("answers")
    known: dict[str, list[str]] = {**tables["cmdlets"], **tables["classes"], "ldap": tables["ldap"]}
    name = next((each for each in known if each.lower() == source.lower()), None)
    if name is None:
        text = f"found {shown(source)}, expected {_EXAMPLES}{did_you_mean(source, known)}"
        rules.wrong((*here, "on"), text)
        return False

    hosts = rules.estate["hosts"]
    machines: Iterable[str] = [*hosts, *rules.estate["controllers"], *rules.estate.get("plain_servers", ())]
    if name == "ldap":
        machines = rules.estate["controllers"]
    elif name in tables["cmdlets"]:
        today = [each for each in hosts if hosts[each]["build"] and hosts[each]["role"] in _TOLD]
        machines = today if any(hosts[each]["role"] in _ASKED for each in today) else []

    if host not in machines:
        rules.wrong((*here, "host"), f"{name} returns nothing about {host}; expected {one_of(machines)}")
        return False
    if part and part.lower() not in {each.lower() for each in known[name]}:
        text = f"{name} does not return {shown(part)}; expected {one_of(known[name])}"
        rules.wrong((*here, "on"), text + did_you_mean(part, known[name]))
        return False
    return True
