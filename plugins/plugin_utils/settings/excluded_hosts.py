# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings of servers in the inventory that are not in the run, and which of them are front-ends."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from ..wording.servers import short

SettingReader = Callable[[Any, str], Any]
"""Returns the converted value of a setting, for the written value and the setting's name without its prefix."""


def describe_excluded_hosts(
    hosts: Iterable[str],
    variables_by_host: Mapping[str, Mapping[str, Any]],
    directory_servers: Mapping[str, Mapping[str, Any]],
    read_setting: SettingReader,
) -> dict[str, Any]:
    """Return what is known of hosts outside the run.

    * ``front_ends`` and ``sets``: host -> its setting ``front_end``, and its load-balanced pool.
    * ``named``: the hosts that are front-ends according to Active Directory.
    * ``wanted``: all front-ends, according to the operator, to their pool, or to Active Directory.
    """
    front_end_computers = {str(entry["name"]).upper() for entry in directory_servers.values() if entry.get("front_end")}
    front_end_setting = {}
    pool_of = {}
    for host in hosts:
        variables = variables_by_host[host]
        front_end_setting[host] = read_setting(variables.get("mailops_exchange_front_end"), "front_end")
        pool_of[host] = read_setting(variables.get("mailops_exchange_load_balanced"), "load_balanced")
    by_directory = [host for host in pool_of if short(host) in front_end_computers]
    front_ends = [host for host in pool_of if front_end_setting[host] or pool_of[host] or host in by_directory]
    return {"front_ends": front_end_setting, "sets": pool_of, "named": by_directory, "wanted": front_ends}
