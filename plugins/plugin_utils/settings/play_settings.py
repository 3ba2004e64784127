# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the settings that keywords of a play read. They hold for a whole run, and ``hosts`` sees no inventory."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from .check import Given
from .spec import PREFIX, settings
from .values import read

HOSTS = f"{PREFIX}hosts"
FOR_THE_RUN = (f"{PREFIX}controllers", f"{PREFIX}rehearsal")
"""Settings that count in the inventory, if all servers have the same value."""
WHERE_HOSTS_COUNTS = (
    f"Ansible chooses the servers before it reads the inventory's variables, so give {HOSTS} as an extra variable"
    " (-e, or the variables of a job template in AWX), or put the servers into the group exchange_servers."
)


def check(servers: Mapping[str, Iterable[Given]], on_default_group: Callable[[], bool]) -> list[dict[str, str]]:
    """Return ``host``, ``what`` and ``remedy`` of each such setting that the run would ignore.

    servers: the valid variables of each server of the play. on_default_group: returns whether the play has chosen its
    servers by the default of ``mailops_exchange_hosts``.
    """
    given = {host: {each.name: each for each in variables} for host, variables in servers.items()}
    problems = []
    other = next((own[HOSTS] for own in given.values() if _value(HOSTS, own) != _value(HOSTS, {})), None)
    if other and on_default_group():
        place = f" ({other.place})" if other.place else ""
        what = f"{HOSTS} is {other.value!r} in the inventory{place}, where it has no effect"
        problems.append({"host": "", "what": what, "remedy": WHERE_HOSTS_COUNTS})
    for name in FOR_THE_RUN:
        having = {_value(name, own): host for host, own in given.items()}
        if len(having) > 1:
            values = " and ".join(f"{value!r} for {host}" for value, host in having.items())
            remedy = "It holds for the whole run: give all servers the same value."
            problems.append({"host": "", "what": f"{name} is {values}", "remedy": remedy})
    return problems


def _value(name: str, variables: Mapping[str, Given]) -> Any:
    """Return a server's value of a setting, or the default."""
    return read(settings()[name], variables[name].value if name in variables else None)[0]
