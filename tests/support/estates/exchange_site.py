# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange endpoints on a loopback network, for any client."""

import traceback
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import Any

from ansible_collections.mailops.exchange.lab.powershell.certificates import Certificate
from ansible_collections.mailops.exchange.lab.powershell.copies import Copy, Database
from ansible_collections.mailops.exchange.lab.powershell.dags import Dag
from ansible_collections.mailops.exchange.lab.powershell.organization import Organization, Queue, Server
from ansible_collections.mailops.exchange.lab.powershell.server import Endpoint
from ansible_collections.mailops.exchange.lab.protocols.connections import Loopback
from ansible_collections.mailops.exchange.lab.protocols.ntlm import Accounts
from ansible_collections.mailops.exchange.lab.protocols.tls import Authority

HTTP = 8080
HTTPS = 8443
ADMIN = r"CONTOSO\exadmin"
READER = r"CONTOSO\reader"
PASSWORD = "Fritz-1987"
NOW = datetime(2026, 12, 18, 2, 0, tzinfo=UTC)


def contoso() -> Organization:
    """Return an organisation with two SE servers and a 2019 one. Messages are queued on the first."""
    ex1 = Server("ex1", queues=[Queue("Submission", "Undefined", 3), Queue("12", messages=4, next_hop="DB02")])
    ex1.queues.append(Queue(r"Shadow\7", "ShadowRedundancy", 5, "ex2.contoso.example"))
    ex1.certificates.append(Certificate("CN=mail.contoso.example", NOW + timedelta(days=40)))
    ex3 = Server("ex3", (15, 2, 1748, 24), edition="Enterprise", site="Rome")
    made = Organization(now=NOW).add(ex1, Server("ex2"), ex3)
    made.databases += [Database("DB01", "ex1", last_full_backup=NOW - timedelta(hours=6)), Database("DB02", "ex2")]
    return made


@dataclass
class Site:
    """Running organisation with an address for each server."""

    organization: Organization
    authority: Authority
    offset: int = 0
    addresses: dict[str, str] = field(default_factory=dict)
    endpoints: dict[str, Endpoint] = field(default_factory=dict)
    trouble: list[str] = field(default_factory=list)

    @property
    def http(self) -> int:
        return HTTP + self.offset

    @property
    def https(self) -> int:
        return HTTPS + self.offset


@contextmanager
def served(organization: Organization | None = None, **options: Any) -> Iterator[Site]:
    """Start the endpoint of each server of an organisation. It offers NTLM unless ``offered`` names other methods."""
    site = Site(organization or contoso(), Authority("contoso"))
    accounts = Accounts({ADMIN: PASSWORD, READER: PASSWORD}, site.organization.domain)
    loopback = Loopback()
    site.offset = loopback.claim([HTTP, HTTPS])
    settings = {"offered": ("Negotiate", "NTLM"), **options}
    for number, (name, server) in enumerate(site.organization.servers.items(), 1):
        endpoint = Endpoint(
            site.organization, server, accounts, lambda: site.trouble.append(traceback.format_exc()), **settings
        )
        site.endpoints[name] = endpoint
        site.addresses[name] = address = loopback.listen(number, site.http, endpoint.serve_http)
        context = partial(site.authority.server_context, address, [site.organization.fqdn(server)])
        loopback.listen(number, site.https, partial(endpoint.serve_https, context=context))

    loopback.start()
    try:
        yield site
    finally:
        loopback.close()
        accounts.close()
    assert site.trouble == []


def contoso_dag() -> Organization:
    """Return three servers with copies of each other's databases. EX3 also has a database without copies."""
    made = Organization(now=NOW).add(*(Server(f"EX{number}", group="DAG1") for number in (1, 2, 3)))
    for name, *holders in (("DB01", "EX1", "EX2"), ("DB02", "EX2", "EX3", "EX1"), ("Archive", "EX3")):
        copies = [Copy(holder, preference) for preference, holder in enumerate(holders, 1)]
        made.databases.append(Database(name, holders[0], group="DAG1", copies=copies))
    made.dags["DAG1"] = Dag("DAG1", made, ["EX1", "EX2", "EX3"], witness="fs1")
    return made
