# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Advice on user and password variables that arrive changed from the inventory. Their values are never shown.

A user or a password that arrives changed looks like a wrong one. In an INI inventory, a host's line drops backslashes
and everything after a ``#``. In YAML, double quotes turn ``\\e`` into a control character. Ansible reads braces as a
template.
"""

import re
import shlex
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from ansible.plugins.inventory import expand_hostname_range

from ...files import limits
from ...files.text import decode
from ...hosts.errors import Refused
from ...hosts.winrm.ansible_winrm_options import USERS, short_name
from ...wording.repeated_parts import with_line

CONNECTION_PREFIX = "mailops.exchange."
PASSWORDS = (
    "ansible_password",
    "ansible_winrm_pass",
    "ansible_winrm_password",
    "mailops_exchange_password",
    "ansible_psrp_certificate_key_password",
    "mailops_exchange_certificate_key_password",
)
CREDENTIALS = frozenset(name for name in (*USERS, *PASSWORDS) if name.startswith("ansible_")) | {
    "ansible_ssh_user",
    "ansible_ssh_pass",
    "ansible_ssh_password",
    "ansible_become_pass",
    "ansible_become_password",
    "ansible_runas_pass",
}
"""Variables that Ansible evaluates before any task of a host, whatever connection the host has."""
_SINGLE_EXPRESSION = re.compile(r"\s*\{\{(?:(?!\}\}).)*\}\}\s*", re.DOTALL)
_BRACES = re.compile(r"\{[{%#]")
_LOST_IN_INI = (
    # A double backslash, or one before a character that it escapes, is meant to disappear.
    (re.compile(r"(?<!\\)(?:\\\\)*\\[^\\\s\"'#]"), "the backslash"),
    (re.compile("#"), "what follows the #"),
    (re.compile("[\"']"), "a quotation mark"),
)


def foreign_connection(transport: str) -> Refused:
    """Return the error for a host with a connection that the actions cannot use."""
    name = short_name(transport)
    local = ", which would act on the control node instead" if name == "local" else ""
    return Refused(
        f"the connection of this host is {name or 'unknown'}{local}",
        remedy=f"set ansible_connection to psrp, winrm or {CONNECTION_PREFIX}winrm, or to {CONNECTION_PREFIX}rpc"
        " for a server without WinRM",
    )


def hints(variables: Mapping[str, Any], host: str, user: str | None, password: str | None) -> list[str]:
    """Return a sentence for each user or password variable that may be written wrongly.

    ``variables`` are not templated. ``user`` and ``password`` are the values that the connection got from them.
    """
    sentences = []
    for name in (*USERS, *PASSWORDS):
        value = variables.get(name)
        if value in (None, ""):
            continue
        arrived = user if name in USERS else password
        if isinstance(value, str) and _SINGLE_EXPRESSION.fullmatch(value):
            value = arrived
        hint = _describe_loss_in_ini(name, value, variables, host) or _describe_misread_value(
            name, value, evaluated=value != arrived
        )
        if hint:
            sentences.append(hint)
    return sentences


def _describe_misread_value(name: str, value: Any, *, evaluated: bool) -> str:
    """Return what is wrong with a value by itself. ``evaluated``: the connection got another value."""
    is_user = name in USERS
    sample = "'CONTOSO\\exadmin'" if is_user else "'...'"
    if not isinstance(value, str):
        kind = "yes or no" if isinstance(value, bool) else "a number"
        return f"{name} is written without quotes and was read as {kind}: write it in single quotes."
    if evaluated and _BRACES.search(value):
        return f"{name} contains {{{{, {{% or {{#, which Ansible treats as a template: write {name}: !unsafe {sample}."
    if value != value.strip():
        return f"{name} begins or ends with a space or a line break: remove it."
    if any(ord(character) < 32 for character in value):
        return (
            f"{name} contains a control character, caused by a backslash in double quotes or on the command line: "
            "use single quotes, and two backslashes with -e."
        )
    if is_user and "\\\\" in value:
        return f"{name} contains two backslashes: one is enough ({name}: {sample})."
    if is_user and "/" in value:
        return f"{name} contains a slash instead of a backslash: write {name}: {sample}."
    return ""


def _describe_loss_in_ini(name: str, value: Any, variables: Mapping[str, Any], host: str) -> str:
    """Return what a line for this host in an INI inventory has that did not arrive."""
    for path, number, line in _host_lines(variables, host):
        written = re.search(rf"(?<=\s){re.escape(name)}=(\S*)", line)
        if not written or written[1][:1] in ("'", '"'):
            continue
        with suppress(ValueError):
            arrived = next((word for word in shlex.split(line, comments=True) if word.startswith(f"{name}=")), "")
            if arrived.partition("=")[2] == str(value) != written[1]:
                lost = next((description for pattern, description in _LOST_IN_INI if pattern.search(written[1])), "")
                if lost:
                    where = with_line(path.name, number)
                    return f"In {where}, {lost} of {name} is lost: put the value in single quotes ({name}='...')."
    return ""


def _host_lines(variables: Mapping[str, Any], host: str) -> Iterator[tuple[Path, int, str]]:
    """Yield the lines of the inventory's INI files that name the host itself."""
    for path in _ini_files(variables.get("ansible_inventory_sources") or ()):
        with suppress(OSError):
            in_host_section = True
            for number, line in enumerate(decode(limits.read(path)).splitlines(), 1):
                if line.lstrip().startswith("["):
                    in_host_section = ":" not in line.partition("]")[0]
                elif in_host_section and _line_names_host(line, host):
                    yield path, number, line


def _line_names_host(line: str, host: str) -> bool:
    pattern = (line.split() or [""])[0]
    if pattern.partition(":")[0] == host:
        return True
    if "[" not in pattern or "=" in pattern:
        return False
    with suppress(Exception):  # Ansible has errors of its own for unknown patterns
        return host in expand_hostname_range(pattern)
    return False


def _ini_files(sources: Sequence[Any]) -> Iterator[Path]:
    for source in map(Path, map(str, sources)):
        with suppress(OSError):
            for path in sorted(source.iterdir()) if source.is_dir() else [source]:
                if path.is_file() and path.suffix not in (".yml", ".yaml", ".json"):
                    yield path
