# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let the runs on a lab log on by Kerberos, with a real KDC, and cut the control node's network."""

import os
import re
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch

import requests

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

from ...support.services import kdc
from ...support.services.slapd import ADDRESS, free_port

REALM = "CONTOSO.EXAMPLE"
USER = "exsetup"


class Domain:
    """The realm of a lab. An outage lasts by the run's pauses, because the lab's clock stands still meanwhile."""

    def __init__(self, folder: Path, password: str) -> None:
        self._configuration = folder / "krb5.conf"
        self._password = password
        self.outage_seconds = 0.0
        self.seconds_without_user = 0.0

    def kinit(self, lifetime: str) -> None:
        command = [kdc.program("kinit"), "-l", lifetime, USER]
        subprocess.run(command, input=f"{self._password}\n", text=True, check=True, capture_output=True)

    def change_password(self) -> None:
        self._administer("cpw", "-pw", "another-1", USER)

    def count_wrong_passwords(self) -> int:
        return self._configuration.with_name("kdc.log").read_text(encoding="utf-8").count("PREAUTH_FAILED")

    def cut_network(self, seconds: float, *, is_kdc_known: bool) -> None:
        """Begin an outage. A KDC that only DNS lists is not even known then."""
        line = f"kdc = {ADDRESS}:{free_port()}" if is_kdc_known else ""
        without_kdc = self._configuration.with_name("outage.conf")
        without_kdc.write_text(re.sub(r"(?m)^kdc = .*", line, self._configuration.read_text()))
        os.environ["KRB5_CONFIG"] = str(without_kdc)
        self.outage_seconds = seconds

    def forget_user(self, seconds: float) -> None:
        """Answer with error 6 for a while, as a domain controller may while it shuts down [V, KB 2683606]."""
        self._administer("delprinc", "-force", USER)
        self.seconds_without_user = seconds

    def _administer(self, *arguments: str) -> None:
        subprocess.run([kdc.program("kadmin.local"), *arguments], check=True, capture_output=True)

    def let_pass(self, seconds: float) -> None:
        if 0 < self.seconds_without_user <= seconds:
            self._administer("addprinc", "+requires_preauth", "-pw", self._password, USER)
        self.seconds_without_user = max(0.0, self.seconds_without_user - seconds)
        self.outage_seconds = max(0.0, self.outage_seconds - seconds)
        if not self.outage_seconds:
            os.environ["KRB5_CONFIG"] = str(self._configuration)


def _choose_kerberos(lab: Bench, with_password: bool) -> None:
    variables = lab._inventory["all"]["children"]["exchange_servers"]["vars"]
    shell = variables["mailops_exchange_shell"]
    variables["mailops_exchange_shell"] = {"servers": shell["servers"], "port": shell["port"]}
    variables["mailops_exchange_transport"] = "kerberos"
    variables["ansible_user"] = f"{USER}@{REALM}"
    del variables["ansible_password"]
    if with_password:
        variables["ansible_password"] = lab.lab.password(USER)


@contextmanager
def domain_of(lab: Bench, folder: Path, *, with_password: bool = True) -> Iterator[Domain]:
    """Serve the realm of a bench that goes over the wire."""
    _choose_kerberos(lab, with_password)
    addresses = {lab.lab.controller_address, *(host.address for host in lab.world.machines.values())}
    services = [f"{kind}/{address}" for kind in ("HTTP", "ldap", "cifs") for address in addresses]
    users = {name: lab.lab.password(name) for name in (USER, "exadmin")}
    domain = Domain(folder, users[USER])
    real_send = requests.adapters.HTTPAdapter.send
    real_sleep = SteppedClock.sleep

    def send(*arguments, **options):
        if domain.outage_seconds:
            raise requests.exceptions.ConnectTimeout
        return real_send(*arguments, **options)

    def sleep(clock, seconds):
        domain.let_pass(max(seconds, 0))
        real_sleep(clock, seconds)

    with (
        kdc.realm(folder, REALM, users, services) as realm,
        patch.dict(os.environ, realm.environment),
        patch.object(requests.adapters.HTTPAdapter, "send", send),
        patch.object(SteppedClock, "sleep", sleep),
    ):
        yield domain
