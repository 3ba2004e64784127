# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a real MIT KDC on a loopback port, without root. All of its files are in one folder."""

import os
import socket
import subprocess
import time
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from .slapd import ADDRESS, free_port, program

PROGRAMS = ("kdb5_util", "kadmin.local", "krb5kdc")
#: Seconds until it answers. This is a timeout of the test, not a measurement.
LIMIT = 30.0


@dataclass
class Realm:
    """A running realm. ``environment``: variables for its clients and servers."""

    name: str
    environment: dict[str, str]


def missing() -> str:
    """Return the programs that are not installed."""
    return ", ".join(name for name in PROGRAMS if not program(name))


@contextmanager
def realm(folder: Path, name: str, users: Mapping[str, str], services: Iterable[str]) -> Iterator[Realm]:
    """Serve a realm with users (name -> password) and services (HTTP/host.name), whose keys are in a keytab."""
    port, conf, keytab = free_port(), folder / "krb5.conf", folder / "keytab"
    domain = name.lower()
    # Without these settings, the resolver would look up names outside the test.
    conf.write_text(
        f"[libdefaults]\ndefault_realm = {name}\ndns_lookup_kdc = false\ndns_lookup_realm = false\nrdns = false\n"
        f"dns_canonicalize_hostname = false\ndefault_ccache_name = FILE:{folder}/ccache\n"
        f"[realms]\n{name} = {{\nkdc = {ADDRESS}:{port}\n}}\n[domain_realm]\n.{domain} = {name}\n",
        encoding="ascii",
    )
    profile = folder / "kdc.conf"
    profile.write_text(
        f"[kdcdefaults]\nkdc_listen = {ADDRESS}:{port}\nkdc_tcp_listen = {ADDRESS}:{port}\n"
        f"[realms]\n{name} = {{\ndatabase_name = {folder}/principal\nkey_stash_file = {folder}/stash\n"
        # A server outside the domain refuses tickets with a PAC, the domain's data about their owner.
        f"disable_pac = true\n}}\n"
        f"[logging]\nkdc = FILE:{folder}/kdc.log\n",
        encoding="ascii",
    )
    environment = {
        "KRB5_CONFIG": str(conf),
        "KRB5_KDC_PROFILE": str(profile),
        "KRB5_KTNAME": str(keytab),
        "KRB5CCNAME": f"FILE:{folder}/ccache",
        # Each test is one process, so no file with earlier logons is needed.
        "KRB5RCACHENAME": "none:",
    }
    options = {"env": {**os.environ, **environment}, "text": True, "capture_output": True}
    subprocess.run([program("kdb5_util") or "", "create", "-s", "-r", name, "-P", "master"], check=True, **options)  # type: ignore[call-overload]

    # Active Directory also requires preauthentication, with which wrong passwords are counted.
    orders = [f'add_principal +requires_preauth -pw "{password}" {user}' for user, password in users.items()]
    for service in services:
        orders += [f"add_principal -randkey {service}", f"ktadd -k {keytab} {service}"]

    subprocess.run([program("kadmin.local") or ""], input="\n".join(orders) + "\n", check=True, **options)  # type: ignore[call-overload]
    kdc = subprocess.Popen([program("krb5kdc") or "", "-n"], env={**os.environ, **environment})
    try:
        _wait(port)
        yield Realm(name, environment)
    finally:
        kdc.terminate()
        kdc.wait()


def _wait(port: int) -> None:
    end = time.monotonic() + LIMIT
    while True:
        try:
            socket.create_connection((ADDRESS, port), timeout=1).close()
            return
        except OSError:
            if time.monotonic() > end:
                raise
            time.sleep(0.02)
