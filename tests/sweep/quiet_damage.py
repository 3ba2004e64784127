# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Mishaps of Exchange 2013 and later that damage an updated server until their cure, while all its services run."""

from ansible_collections.mailops.exchange.lab.powershell.copies import HEALTHY, Copy, Database
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.tests.support.faults import administrator
from ansible_collections.mailops.exchange.tests.sweep.mishaps import ALWAYS, Mishap


class Damage(Mishap):
    """No run may be done while it lasts."""

    def strike(self) -> None:
        self.forbids_done = True
        self._damage()
        self.world.changed()

    def cure(self) -> None:
        self.forbids_done = False
        self.world.faults.faults.clear()

    def _damage(self) -> None:
        raise NotImplementedError

    def _databases(self) -> list[Database]:
        organization = administrator.organization(self.lab)
        organization.refresh()
        return [database for database in organization.databases if not database.moving]


class DatabaseFails(Damage):
    """An active database dismounts, and no server can mount it. After the cure, somebody still has to mount it."""

    def is_possible(self) -> bool:
        return bool(self._active())

    def _damage(self) -> None:
        database = self._active()[0]
        self.damaged_database = database.name
        faults = [
            {"host": name, "on": f"mount {database.name}", "do": "fail", "times": ALWAYS} for name in self.world.hosts
        ]
        self.world.faults.load(faults)
        if dag := administrator.organization(self.lab).dags.get(database.group):
            dag.dismount(database, "failover")
        database.mounted = False

    def _active(self) -> list[Database]:
        return [each for each in self._databases() if each.server == self.host.computer_name and each.mounted]


class CopyFails(Damage):
    """A passive copy fails, until an administrator seeds it again."""

    def is_possible(self) -> bool:
        return bool(self._passive())

    def _damage(self) -> None:
        self._copy = self._passive()[0]
        self._copy.lasting = "Failed"

    def cure(self) -> None:
        super().cure()
        self._copy.lasting = HEALTHY

    def _passive(self) -> list[Copy]:
        name = self.host.computer_name
        return [copy for each in self._databases() if each.server != name and (copy := each.copy_on(name))]


class PagesFail(Damage):
    """Outlook, Outlook on the web and phones get status 500."""

    def _damage(self) -> None:
        self.world.estate["hosts"][self.victim]["protocols"].update(owa=500, mapi=500, activesync=500)

    def cure(self) -> None:
        super().cure()
        self.world.estate["hosts"][self.victim]["protocols"].clear()


class DeliveryFails(Damage):
    """The server accepts mail, but delivers none to the databases that are mounted on it."""

    def _damage(self) -> None:
        self.world.faults.load([{"host": self.victim, "on": "mail", "do": "undelivered", "times": ALWAYS}])

    def disables(self, host: Host) -> bool:
        return self.forbids_done and host is self.host


DAMAGE = {"database": DatabaseFails, "copy": CopyFails, "pages": PagesFail, "delivery": DeliveryFails}
