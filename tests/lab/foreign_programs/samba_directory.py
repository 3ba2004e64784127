# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a real domain controller, Samba's, on a separate loopback address, with Exchange's entries in its directory.

It takes root, because its LDAP server always uses the ports of Active Directory.
"""

import os
import shutil
import socket
import subprocess
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import ldap3
from ldap3.protocol.formatters.formatters import format_sid

#: The ports are fixed, so each worker of pytest needs an address of its own.
ADDRESS = f"127.90.{os.getpid() // 250 % 250}.{os.getpid() % 250 + 1}"
DOMAIN = "contoso.example"
BASE = "DC=contoso,DC=example"
CONFIGURATION = f"CN=Configuration,{BASE}"
SCHEMA = f"CN=Schema,{CONFIGURATION}"
PASSWORD = "Lab-only-1%"
#: Seconds until it listens, and for each of its programs. These are timeouts of the test, not measurements.
LIMIT = 300.0
_SYSTEM_PYTHON = "/usr/bin/python3"
_TEMPLATES = Path("/usr/share/samba/setup/schema_samba4.ldif")
_CONFIGURATION = """
[global]
  workgroup = CONTOSO
  realm = {realm}
  netbios name = DC1
  server role = active directory domain controller
  interfaces = {address}/8
  bind interfaces only = yes
  server services = ldap kdc
  kerberos method = secrets only
  dcerpc endpoint servers = none
  private dir = {folder}/private
  lock directory = {folder}
  state directory = {folder}/state
  cache directory = {folder}/cache
  pid directory = {folder}/run
  ncalrpc dir = {folder}/run/ncalrpc
  binddns dir = {folder}/bind-dns
  log file = {folder}/log.%m
  dsdb:schema update allowed = yes
"""
_KERBEROS = """
[libdefaults]
dns_lookup_kdc = false
dns_lookup_realm = false
rdns = false
dns_canonicalize_hostname = false
[realms]
{realm} = {{
kdc = {address}
}}
[domain_realm]
.{domain} = {realm}
"""
# The folder of group policies would need a file system with access control lists, but no test reads it.
_PROVISION = """
import sys
import samba.provision
samba.provision.setsysvolacl = lambda *unused, **more: None
from samba.netcmd.main import cmd_sambatool
sys.exit(cmd_sambatool()._run("samba-tool", *sys.argv[1:]))
"""
# The identifiers are below a number that is not registered, as they are not Exchange's own. All authenticated users can
# read the objects, as with Exchange's own classes.
_READABLE = "D:(A;;RPWPCRCCDCLCLORCWOWDSDDTSW;;;DA)(A;;RPWPCRCCDCLCLORCWOWDSDDTSW;;;SY)(A;;RPLCLORC;;;AU)"
_CLASSES = ("msExchOrganizationContainer", "msExchSystemObjectsContainer", "msExchExchangeServer")


def missing() -> str:
    """Return why no domain controller can run here, or an empty text if one can."""
    if os.geteuid():
        return "only root may listen on the ports of a domain controller"
    if not shutil.which("samba", path="/usr/sbin") or not _TEMPLATES.exists():
        return "not installed: Debian packages samba, samba-ad-provision and samba-dsdb-modules"
    done = subprocess.run([_SYSTEM_PYTHON, "-c", "import samba"], capture_output=True, check=False)
    return "not installed: Debian package python3-samba" if done.returncode else ""


@dataclass
class Controller:
    """A running domain controller."""

    folder: Path
    configuration: Path
    uri: str = f"ldaps://{ADDRESS}"
    user: str = f"Administrator@{DOMAIN}"
    password: str = PASSWORD

    @property
    def kerberos(self) -> dict[str, str]:
        """Environment in which Kerberos finds this domain controller, and has no ticket yet."""
        path = self.folder / "krb5.conf"
        path.write_text(_KERBEROS.format(realm=DOMAIN.upper(), address=ADDRESS, domain=DOMAIN), encoding="ascii")
        return {"KRB5_CONFIG": str(path), "KRB5CCNAME": f"FILE:{self.folder}/tickets"}

    def connect(self) -> ldap3.Connection:
        """Connect as the administrator."""
        server = ldap3.Server(self.uri, get_info=ldap3.NONE)
        return ldap3.Connection(
            server, self.user, self.password, auto_bind=True, auto_referrals=False, check_names=False
        )

    def add(self, dn: str, kind: str, **attributes: Any) -> None:
        """Create an entry."""
        with self.connect() as connection:
            connection.add(dn, kind, attributes)
            assert connection.result["result"] == 0, (dn, connection.result)

    def change(self, dn: str, **attributes: Sequence[str]) -> None:
        """Replace the values of attributes. An empty list deletes them."""
        with self.connect() as connection:
            connection.modify(dn, {name: [(ldap3.MODIFY_REPLACE, values)] for name, values in attributes.items()})
            assert connection.result["result"] == 0, (dn, connection.result)

    def remove(self, dn: str) -> None:
        """Delete an entry with everything below it."""
        with self.connect() as connection:
            connection.delete(dn, controls=[("1.2.840.113556.1.4.805", True, None)])
            assert connection.result["result"] == 0, (dn, connection.result)

    def permit(self, dn: str, entry: str) -> None:
        """Add an entry in SDDL to the permissions."""
        command = ["samba-tool", "dsacl", "set", f"--objectdn={dn}", f"--sddl={entry}", "-H"]
        run([*command, str(self.folder / "private/sam.ldb"), "-s", str(self.configuration)])

    def account(self, name: str) -> str:
        """Create an account and return its security identifier."""
        dn = f"CN={name},CN=Users,{BASE}"
        self.add(dn, "user", sAMAccountName=name, userPrincipalName=f"{name}@{DOMAIN}")
        with self.connect() as connection:
            connection.extend.microsoft.modify_password(dn, PASSWORD)
            connection.modify(dn, {"userAccountControl": [(ldap3.MODIFY_REPLACE, ["512"])]})
            assert connection.result["result"] == 0, connection.result
            connection.search(dn, "(objectClass=*)", ldap3.BASE, attributes=["objectSid"])
            return str(format_sid(connection.response[0]["raw_attributes"]["objectSid"][0]))


def run(command: Sequence[str]) -> None:
    """Run one of Samba's programs."""
    done = subprocess.run(command, capture_output=True, text=True, timeout=LIMIT, check=False)
    assert done.returncode == 0, f"{' '.join(command)}: {done.stdout}{done.stderr}"


def extend_schema(controller: Controller) -> None:
    """Add the classes that the collection reads."""
    for number, name in enumerate(_CLASSES, 1):
        controller.add(
            f"CN={name},{SCHEMA}",
            "classSchema",
            lDAPDisplayName=name,
            governsID=f"1.3.6.1.4.1.99999.1.{number}",
            subClassOf="container",
            objectClassCategory="1",
            possSuperiors=["container", "domainDNS"],
            mayContain=["serialNumber", "networkAddress", "objectVersion"],
            defaultSecurityDescriptor=_READABLE,
        )
    controller.change("", schemaUpdateNow=["1"])


@contextmanager
def domain_controller(folder: Path) -> Iterator[Controller]:
    """Create a domain and serve it while the block lasts."""
    script, configuration = folder / "provision.py", folder / "dc.conf"
    script.write_text(_PROVISION, encoding="ascii")
    configuration.write_text(
        _CONFIGURATION.format(folder=folder, address=ADDRESS, realm=DOMAIN.upper()), encoding="utf-8"
    )
    empty = folder / "empty.conf"
    empty.write_text("[global]\n", encoding="ascii")

    options: Mapping[str, str] = {
        "configfile": str(empty),
        "targetdir": str(folder),
        "realm": DOMAIN,
        "domain": "CONTOSO",
        "adminpass": PASSWORD,
        "server-role": "dc",
        "dns-backend": "NONE",
        "host-name": "dc1",
        "host-ip": ADDRESS,
    }
    given = [f"--{name}={value}" for name, value in options.items()]
    run([_SYSTEM_PYTHON, str(script), "domain", "provision", *given])
    for name in ("run", "cache"):
        (folder / name).mkdir(exist_ok=True)

    controller = Controller(folder, configuration)
    with (folder / "samba.log").open("w", encoding="utf-8") as log:
        command = ["/usr/sbin/samba", "-i", "-M", "single", "-s", str(configuration), "--debug-stdout"]
        child = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        try:
            wait(child, folder / "samba.log")
            extend_schema(controller)
            yield controller
        finally:
            child.terminate()
            child.wait(LIMIT)


def wait(child: subprocess.Popen[bytes], log: Path) -> None:
    """Wait until the server has created its certificate and listens."""
    deadline = time.monotonic() + LIMIT
    while True:
        assert child.poll() is None, log.read_text(encoding="utf-8")
        assert time.monotonic() < deadline, log.read_text(encoding="utf-8")
        try:
            with socket.create_connection((ADDRESS, 636), timeout=1):
                return
        except OSError:
            time.sleep(0.2)
