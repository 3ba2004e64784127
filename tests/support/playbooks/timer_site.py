# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site's folder with the generated service, whose mails go to a relay on loopback."""

import os
import subprocess
import sys
from dataclasses import dataclass
from email.message import EmailMessage
from pathlib import Path

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.first_inventory import (
    CONFIGURATION_WITH_INVENTORY,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.mail_settings import (
    MAIL_FILE,
    mail_file_text,
    parse_mail_settings,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.service import service_unit
from ansible_collections.mailops.exchange.tests.support.playbooks.timer_service import ServiceRun
from ansible_collections.mailops.exchange.tests.support.services.mail_relay import Relay, attachments_of, body_of

COLLECTIONS = Path(__file__).resolve().parents[3] / ".cache/tree"
ODD_NAME = "Exchange 100% $A ${B} %i 'a' \"b\" \\n ü"


@dataclass
class Result:
    """The end of a run. ``mailer``: its ExecStopPost."""

    status: int
    mailer: subprocess.CompletedProcess[str]
    mails: list[EmailMessage]

    @property
    def subject(self) -> str:
        assert len(self.mails) == 1, self.mailer.stdout
        return str(self.mails[0]["Subject"])

    @property
    def body(self) -> str:
        return body_of(self.mails[0])

    @property
    def attachments(self) -> dict[str, str]:
        return attachments_of(self.mails[0])


class Site:
    """The name of its folder has everything that a unit or a shell could misread."""

    def __init__(self, home: Path, relay: Relay) -> None:
        self.home, self.folder, self._relay = home, home / ODD_NAME, relay
        self._mail = parse_mail_settings("oncall@contoso.example", relay.address, "ansible@contoso.example")
        (self.folder / "timer").mkdir(parents=True)
        (self.folder / "venv").symlink_to(sys.prefix)
        (self.folder / MAIL_FILE).write_text(mail_file_text(self._mail), encoding="utf-8")
        (self.folder / "ansible.cfg").write_text(CONFIGURATION_WITH_INVENTORY, encoding="utf-8")
        self.environment = {"HOME": str(home), "no_proxy": "*"}
        self.environment |= {name: os.environ[name] for name in ("PYTHONPYCACHEPREFIX",) if name in os.environ}

    def unit(self, *arguments: str) -> str:
        """Return the text of the service. ``arguments``: for ansible-playbook."""
        return service_unit(
            account="ansible",
            folder=self.folder,
            python=self.folder / "venv/bin/python",
            ansible_playbook=self.folder / "venv/bin/ansible-playbook",
            mail=self._mail,
            arguments=arguments,
            environment={"ANSIBLE_COLLECTIONS_PATH": str(COLLECTIONS)},
        )

    def service(self, playbook: str, unit: str) -> ServiceRun:
        """Return a run of the service that has not started yet."""
        return ServiceRun(unit, f"exchange@{playbook}.service", self.home / "run", self.environment)

    def finish(self, service: ServiceRun, process: subprocess.Popen[bytes]) -> Result:
        """Wait for the end of a run whose output is a pipe, and let the service send its mail."""
        process.communicate(timeout=600)
        self._relay.mails.clear()
        return Result(process.returncode, service.stop_post(process.returncode), list(self._relay.mails))

    def run(self, playbook: str, unit: str) -> Result:
        """Run the service to its end."""
        service = self.service(playbook, unit)
        return self.finish(service, service.start(subprocess.PIPE))
