# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the setting that chooses the servers of a play. The keyword ``hosts`` sees no variable of the inventory."""

from collections.abc import Callable, Iterable, Mapping

from .check import GivenVariable
from .scopes import by_setting, value_of
from .spec import PREFIX

HOSTS = f"{PREFIX}hosts"
HOSTS_REMEDY = (
    f"Ansible chooses the servers before it reads the inventory's variables, so pass {HOSTS} as an extra variable "
    "(-e, or the variables of a job template in AWX), or put the servers into the group exchange_servers."
)


def check(servers: Mapping[str, Iterable[GivenVariable]], on_default_group: Callable[[], bool]) -> list[dict[str, str]]:
    """Return ``host``, ``what`` and ``remedy`` if the run would ignore ``mailops_exchange_hosts``.

    servers: the valid variables of each server of the play. on_default_group: returns whether the play has chosen its
    servers by the default of that setting.
    """
    variable = _first_other_than_default(servers)
    if not (variable and on_default_group()):
        return []
    place = f" ({variable.place})" if variable.place else ""
    what = f"{HOSTS} is {variable.value!r} in the inventory{place}, where it has no effect"
    return [{"host": "", "what": what, "remedy": HOSTS_REMEDY}]


def _first_other_than_default(servers: Mapping[str, Iterable[GivenVariable]]) -> GivenVariable | None:
    """Return ``mailops_exchange_hosts`` of the first server on which it does not have its default."""
    default = value_of("hosts", {})
    for variables in servers.values():
        given = by_setting(variables)
        if value_of("hosts", given) != default:
            return given["hosts"]
    return None
