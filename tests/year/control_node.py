# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A control node that the playbook ``timer`` sets up. It runs the service's commands as systemd does."""

import getpass
import json
import os
import re
import runpy
import select
import shlex
import shutil
import signal
import socket
import subprocess
import sys
import time
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from zoneinfo import ZoneInfo

from cryptography.hazmat.primitives.serialization import Encoding

from ansible_collections.mailops.exchange.lab.rehearsal.inventory import inventory, stand_ins
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.first_inventory import (
    CONFIGURATION_WITH_INVENTORY,
)
from ansible_collections.mailops.exchange.tests.support.data.signed_packages import Authority, cabinet, program
from ansible_collections.mailops.exchange.tests.support.estates.new_update import COLLECTION
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, lead_to_lab, write
from ansible_collections.mailops.exchange.tests.support.playbooks.timer_service import PATH, ServiceRun
from ansible_collections.mailops.exchange.tests.support.services.mail_relay import Relay, attachments_of, body_of
from ansible_collections.mailops.exchange.tests.year.servers import SecurityUpdate
from ansible_collections.mailops.exchange.tests.year.units import Units

ROOT = Path(__file__).resolve().parents[2]
_QUICK = ROOT / "tests/utils/quick"
_PARTS = ("meta", "playbooks", "plugins", "roles")
_BUILDS = "builds.yml"
_ANSWERS = {
    "timer_start": "Saturday 22:00 Europe/Berlin",
    "timer_end": "+6h",
    "timer_updates": "exchange-newest-su,windows-updates",
    "timer_override_reason": "The backup team monitors the nightly job.",
    "timer_catalogue": False,
    "timer_recipient": "oncall@contoso.example",
    "timer_sender": "ansible@contoso.example",
}


class CommandFailed(Exception):
    """A command besides the service's playbook has failed."""


@dataclass(frozen=True)
class Mail:
    """The mail of one run. ``result``: as systemd names it. ``output``, ``plan``: the attachments."""

    playbook: str
    result: str
    subject: str
    body: str
    output: str = ""
    plan: str = ""

    @property
    def text(self) -> str:
        """Everything that the operator can read."""
        return f"{self.subject}\n\n{self.body}\n{self.output}"

    @property
    def failed(self) -> bool:
        """True if the run has failed."""
        return self.result != "success"


def _announced_start(output: str) -> float:
    """Return when the window begins that a run waits for, or 0. It would sleep until then in thousands of pieces."""
    found = re.search(r"The maintenance window begins at (\S+ \S+) ([\w/]+),", output)
    return datetime.fromisoformat(found[1]).replace(tzinfo=ZoneInfo(found[2])).timestamp() + 2 if found else 0


def _remove_shared_clock(process: int) -> None:
    """Remove what libfaketime leaves behind if a process is killed or replaced."""
    for shared in Path("/dev/shm").glob(f"*faketime_*_{process}"):
        shared.unlink(missing_ok=True)


class ControlNode:
    """The folder of the site, with a copy of the collection that trusts the signer of the year's packages."""

    def __init__(self, lab: Lab, home: Path, relay: Relay, *, forks: bool, delay: bool) -> None:
        self._relay = relay
        self._delay = delay
        self._forks = forks
        self._home, self._folder, self._clock = home, home / "exchange", lab.world.clock
        self.packages, self._ahead = self._folder / "packages", 0.0
        self._mark = f"MAILOPS_YEAR={home}"
        self.packages.mkdir(parents=True)
        (self._folder / "venv").symlink_to(sys.prefix)
        self._signer = Authority(home)
        self._published: dict[str, dict[str, str]] = {}
        self._install()
        release = runpy.run_path(str(_QUICK / "last_release.py"))

        self._environment = {
            **{"PATH": PATH, "HOME": str(home), "USER": getpass.getuser(), "no_proxy": "*", "MAILOPS_YEAR": str(home)},
            "PYTHONPATH": f"{Path(__file__).resolve().parent / 'site'}:{_QUICK}",
            "PYTHONPYCACHEPREFIX": os.environ["PYTHONPYCACHEPREFIX"],
            "LD_PRELOAD": subprocess.check_output(["faketime", "-f", "+0", "printenv", "LD_PRELOAD"], text=True)[:-1],
            "DONT_FAKE_MONOTONIC": "1",
            # Otherwise every timed wait for a lock returns at once, and Python's threads spin.
            "FAKETIME_FORCE_MONOTONIC_FIX": "0",
            "NO_FAKE_STAT": "1",
            "FAKETIME_TIMESTAMP_FILE": str(home / "clock"),
            "FAKETIME_CACHE_DURATION": "1",
            "TESTS_FORKS": "no",
            release["VARIABLE"]: release["LAST"],
        }
        self._configure(lab)
        self.units = Units(self._folder)

    def _install(self) -> None:
        collection = self._home / "collections" / COLLECTION
        for part in _PARTS:
            shutil.copytree(ROOT / part, collection / part)
        with (collection / "plugins/plugin_utils/files/data/signers.pem").open("ab") as trusted:
            trusted.write(self._signer.certificate.public_bytes(Encoding.PEM))

    def _configure(self, lab: Lab) -> None:
        folder = self._folder
        group = inventory(lab, folder)["all"]["children"]["exchange_servers"]
        lead_to_lab(folder, group)
        own = ("ansible_connection", "ansible_user", "mailops_exchange_directory")
        variables = {
            **{name: group["vars"][name] for name in own},
            "mailops_exchange_catalogue": ["packages", str(write(folder, "lab.yml", stand_ins(lab))), _BUILDS],
            "mailops_exchange_metrics": str(folder / "exchange.prom"),
        }
        servers = {"hosts": dict.fromkeys(group["hosts"]), "vars": variables}
        write(folder, "inventory.yml", {"exchange_servers": servers})
        self.add_builds(lab.world.clock.datetime(), None)
        (folder / "ansible.cfg").write_text(CONFIGURATION_WITH_INVENTORY, encoding="utf-8")
        password = self._home / "typed-password"
        password.write_text(lab.password("exsetup"), encoding="utf-8")
        answers = json.dumps({**_ANSWERS, "timer_delay": self._delay, "timer_relay": self._relay.address})
        options = ["--connection-password-file", str(password), "-e", answers]
        command = shlex.join(["venv/bin/ansible-playbook", "mailops.exchange.timer", *options])
        collections = shlex.quote(str(self._home / "collections"))
        self.type(f"cd exchange && ANSIBLE_COLLECTIONS_PATH={collections} {command}")
        password.unlink()

    def type(self, command: str) -> None:
        """Run a command after a fresh logon. Raises CommandFailed."""
        self._set_clock()
        streams = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
        with subprocess.Popen(["bash", "-c", command], cwd=self._home, env=self._environment, **streams) as shell:
            output = shell.communicate(timeout=LIMIT)[0].decode()
        _remove_shared_clock(shell.pid)
        if shell.returncode:
            raise CommandFailed(f"{command}\n{output}")

    def run(self, playbook: str, *, overlap: bool) -> Mail:
        """Run the service, with a socket for output, and return its mail. Raises CommandFailed.

        ``overlap``: work on servers at the same time, as a real run does. That takes more processor time.
        """
        self._set_clock()
        (self._folder / "exchange.prom").unlink(missing_ok=True)
        environment = {**self._environment, "TESTS_FORKS": "modules" if self._forks and overlap else "no"}
        unit = f"{self.units.name}@{playbook}.service"
        service = ServiceRun(self.units.service, unit, self._home / "run", environment)
        journal, output = socket.socketpair()
        with journal, service.start(output) as process:
            output.close()
            try:
                self._follow(journal)
                process.wait(LIMIT)
            finally:
                self.send(signal.SIGKILL)
        _remove_shared_clock(process.pid)
        return self._mail(playbook, service, process.returncode)

    def _mail(self, playbook: str, service: ServiceRun, status: int) -> Mail:
        self._relay.mails.clear()
        mailer = service.stop_post(status)
        if mailer.returncode or len(self._relay.mails) != 1:
            bodies = "\n".join(map(body_of, self._relay.mails))
            raise CommandFailed(f"the service has not sent its one mail:\n{mailer.stdout}\n{bodies}")
        (mail,) = self._relay.mails
        result = "success" if status == 0 else "exit-code"
        if status < 0:
            result = "signal"
        attached = attachments_of(mail)
        return Mail(
            playbook, result, str(mail["Subject"]), body_of(mail), attached["output.txt"], attached.get("plan.html", "")
        )

    def _follow(self, journal: socket.socket) -> None:
        """Read the output of the service until it has ended, and keep its clock in step with the lab's."""
        request, deadline, output = self._home / "wake-at", time.monotonic() + LIMIT, b""
        while time.monotonic() < deadline:
            if self._clock.time - time.time() > self._ahead + 60:
                self._set_clock()
            if select.select([journal], [], [], 0.1)[0]:
                if not (part := journal.recv(65536)):
                    return
                deadline, output = time.monotonic() + LIMIT, output + part
            elif request.is_symlink():
                until = max(float(str(request.readlink())), _announced_start(output.decode()))
                self._clock.sleep(max(0, until - self._clock.time))
                self._set_clock()
                request.unlink()
        raise TimeoutError(f"the service has printed nothing for {LIMIT} s")

    def _set_clock(self) -> None:
        """Put the clock forward to the lab's time. What the runs have noted about servers ages by as much."""
        ahead = round(self._clock.time - time.time())
        folders = (self._home / ".ansible/mailops.exchange", self._folder / "mailops-exchange-record")
        for file in (each for folder in folders for each in folder.glob("*-hosts/*")):
            with suppress(OSError):
                os.utime(file, (file.stat().st_mtime - (ahead - self._ahead),) * 2)
        self._ahead = ahead
        (self._home / "clock.new").write_text(f"{ahead:+}", encoding="utf-8")
        (self._home / "clock.new").replace(self._home / "clock")

    def send(self, number: signal.Signals) -> None:
        """Send a signal to every process of the service, as systemd does by its control group."""
        processes = sorted(Path("/proc").glob("[0-9]*"), key=lambda each: int(each.name))
        for process in processes:
            with suppress(OSError):
                if self._mark.encode() in (process / "environ").read_bytes().split(b"\0"):
                    os.kill(int(process.name), number)

    def metrics(self) -> str:
        """Return the metrics of the last run, if it has written any."""
        file = self._folder / "exchange.prom"
        return file.read_text(encoding="utf-8") if file.exists() else ""

    def add_builds(self, day: datetime, update: SecurityUpdate | None) -> None:
        """Refresh Microsoft's current builds, which this site carries in by hand, and add a new update to them."""
        if update:
            self._published[update.build] = {"kb": update.kb, "month": f"{day:%Y-%m}"}
        builds = {"exchange": self._published, "windows": {}, "since": "2026-12-08", "checked": f"{day:%Y-%m-%d}"}
        write(self._folder, _BUILDS, {"security_update_guide": builds})

    def download(self, update: SecurityUpdate, *, half: bool = False) -> None:
        """Put the signed package of an update into the package folder."""
        title = f"Security Update for Exchange Server Subscription Edition RTM ({update.kb})"
        one, two, three, four = map(int, update.build.split("."))
        file = self._home / update.file
        if not file.exists():
            file.write_bytes(program({"FileDescription": title}, (one, two, three, four)))
            self._signer.sign(file)
        content = file.read_bytes()
        (self.packages / update.file).write_bytes(content[: len(content) // 2] if half else content)

    def download_cabinet(self, update: SecurityUpdate) -> None:
        """Put an update into the package folder as the Update Catalog delivers it."""
        name = Path(update.file).with_suffix(".msp")
        cabinet(self.packages / name.with_suffix(".cab"), name.name)
