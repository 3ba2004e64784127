# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

r"""Fetches the keys below ``HKLM\Cluster`` over RPC, where each key and each value takes a round trip.

A cluster is read several times while a virtual server is offline. So reg.exe prints the keys if it can. Otherwise only
those are read that ``configuration`` uses.
"""

from collections.abc import Sequence

from ...hosts.console import registry
from ...hosts.errors import Unreadable
from ...hosts.registry_fields import Key
from ...hosts.session import Output, Session
from .configuration import CLUSTER_KEY, read_configuration

_WINDOWS_KEY = r"HKLM\SOFTWARE\Microsoft\Windows NT\CurrentVersion"
_SERVER_2003 = "5.2"
_TYPES_WITH_UNUSED_PARAMETERS = ("File Share", "Physical Disk")
_UNPRINTABLE = "?"
"""What a console program prints for a character that its code page lacks."""


def run_and_print_keys(session: Session, lines: Sequence[str]) -> tuple[list[Output], dict[str, Key] | None]:
    """Run the lines, and return their outputs with the keys that reg.exe has printed in the same run, or None.

    Only Server 2003 has reg.exe, and a policy may forbid it. It also prints other characters for those that the console
    lacks. A session that only reads does without it, so that the plan already meets the true names.
    """
    if session.read_only or session.registry_keys([_WINDOWS_KEY])[0].value("CurrentVersion") != _SERVER_2003:
        return session.run_all(lines), None

    *outputs, printed = session.run_all([*lines, *registry.lines_for((), [CLUSTER_KEY], ())])
    try:
        keys = registry.reading(session, (), [CLUSTER_KEY], (), [printed]).tree(CLUSTER_KEY)
    except Unreadable as error:
        session.trace(error.message)
        return outputs, None

    names = [str(key.value("Name")) for key in (keys or {}).values() if "Name" in key]
    return outputs, None if any(_UNPRINTABLE in name for name in names) else keys


def read_keys(session: Session) -> dict[str, Key] | None:
    """Return the keys that the configuration needs, by their relative paths, or None if the cluster has none."""
    keys = _read_existing(session, [""])
    if not keys:
        return None

    paths = ["Quorum"]
    for folder in ("Nodes", "Groups", "Resources"):
        paths += [f"{folder}\\{name}" for name in session.registry_subkeys(f"{CLUSTER_KEY}\\{folder}") or []]
    keys |= _read_existing(session, paths)

    parameters = [
        f"{path}\\Parameters"
        for path, key in keys.items()
        if path.startswith("Resources\\") and key.value("Type") not in _TYPES_WITH_UNUSED_PARAMETERS
    ]
    return keys | _read_existing(session, parameters)


def read_resource_services(session: Session) -> list[str]:
    """Return the services that resources of the cluster run, as each Generic Service does."""
    if session.uses_console_programs:
        keys = session.registry_read(trees=[CLUSTER_KEY]).tree(CLUSTER_KEY)
    else:
        keys = read_keys(session)
    resources = read_configuration(keys or {}).resources.values()
    return [resource.private["servicename"] for resource in resources if "servicename" in resource.private]


def _read_existing(session: Session, paths: Sequence[str]) -> dict[str, Key]:
    keys = session.registry_keys([f"{CLUSTER_KEY}\\{path}".rstrip("\\") for path in paths])
    return {path: key for path, key in zip(paths, keys, strict=True) if key.exists}
