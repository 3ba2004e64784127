# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Estates with more servers than one network of the lab has addresses."""

import socket

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab


def test_each_of_600_servers_has_an_address_where_it_listens() -> None:
    names = [f"mbx{number}" for number in range(1, 601)]
    with Lab(complete({"hosts": {name: {} for name in names}})) as lab:
        addresses = [lab.world.hosts[name].address for name in names]
        assert len(set(addresses)) == 600
        # On other networks, addresses that end in 0 or in the last number belong to no host.
        assert not {address.rpartition(".")[2] for address in addresses} & {"0", "255"}
        for name in (names[0], names[199], names[200], names[-1]):
            host = lab.world.hosts[name]
            socket.create_connection((host.address, host.port), timeout=5).close()
