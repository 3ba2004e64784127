# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ways in which the update itself fails on a server. Each is set up before that server's installation begins."""

from collections.abc import Callable
from enum import StrEnum
from functools import partial
from typing import Any

from ansible_collections.mailops.exchange.lab.exchange.operator_setup import Habit
from ansible_collections.mailops.exchange.lab.windows.cluster import Resource
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.tests.support.faults import administrator
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench
from ansible_collections.mailops.exchange.tests.sweep.mishaps import ALWAYS, Mishap, StoreStaysBroken
from ansible_collections.mailops.exchange.tests.sweep.topologies import Installer, Topology, installer_of

Fault = dict[str, Any]


class Form(StrEnum):
    """How a failure meets the runs. It stands in the name of a night in place of a moment."""

    ONCE = "once"
    LASTING = "lasting"
    """The cure comes only after the operator's handwork and one rerun."""
    UNWATCHED = "unwatched"
    """The run is killed as the installer starts. The cure comes after the run that finds what it has left."""


class Failure(Mishap):
    """The update fails on the victim."""

    def __init__(self, lab: Bench, victim: str, form: Form) -> None:
        super().__init__(lab, victim)
        self.form = form
        self.outlasts_first_run = form is not Form.ONCE

    def strike(self) -> None:
        if self.form is Form.UNWATCHED:
            administrator.after(self.lab, "installer_started", 1)


class InstallerFails(Failure):
    """The installer ends badly, or not at all. ``faults``: the lab's fault for each installer that can end so."""

    def __init__(self, lab: Bench, victim: str, form: Form, faults: dict[Installer, Fault]) -> None:
        super().__init__(lab, victim, form)
        self._fault = faults.get(installer_of(self.host), {})
        self.hangs = self._fault.get("do") == "hang"

    def is_possible(self) -> bool:
        return bool(self._fault)

    def strike(self) -> None:
        super().strike()
        times = ALWAYS if self.form is Form.LASTING else 1
        self.world.faults.load([{"host": self.victim, "on": "install", "times": times, **self._fault}])

    def cure(self) -> None:
        self.world.faults.faults.clear()


class SetupDiesUnreported(InstallerFails):
    """Setup dies behind its version. The operator closes it, and says so only if a run asks him."""

    def __init__(self, lab: Bench, victim: str, form: Form) -> None:
        fault = {"do": "die", "at": "files"}
        super().__init__(lab, victim, form, {Installer.SERVICE_PACK: fault, Installer.HOTFIX: fault})

    def strike(self) -> None:
        super().strike()
        self.world.estate["operator"]["habits"] = [Habit.REPORTS_NOTHING]


class OperatorOverlooks(Failure):
    """Setup succeeds, but until the cure the operator confirms nothing, however often he is asked."""

    def strike(self) -> None:
        super().strike()
        self.world.estate["operator"] |= {"habits": [Habit.OVERLOOKS_THE_MARK], "answers_questions": False}

    def cure(self) -> None:
        self.world.estate["operator"] |= {"habits": [], "answers_questions": True}


class TransportStaysBroken(StoreStaysBroken):
    """Transport crashes if it runs, and does not start on that server until the cure."""

    @property
    def _service(self) -> str:
        if self.host.exchange_build:
            return "MSExchangeTransport"
        return "MSExchangeMTA" if self.host.product == "5.5" else "SMTPSVC"

    def _is_its_resource(self, resource: Resource) -> bool:
        return resource.service == self._service or "SMTP" in resource.type


class UpdateBreaksService(Failure):
    """The installer succeeds, but a service does not run on the new files until the cure."""

    def __init__(self, lab: Bench, victim: str, form: Form, damage: type[StoreStaysBroken]) -> None:
        super().__init__(lab, victim, form)
        self._damage = damage(lab, victim)

    def strike(self) -> None:
        super().strike()
        self.world.observers.append(self._break_after_success)

    def cure(self) -> None:
        self.world.observers.remove(self._break_after_success)
        self._damage.cure()

    def disables(self, host: Host) -> bool:
        return self._damage.disables(host)

    def _break_after_success(self, kind: str, facts: dict[str, Any]) -> None:
        if kind == "installer_ended" and facts["success"] and facts["host"] is self.host:
            self._damage.strike()


Way = Callable[[Bench, str, Form], Failure]


def _ends(setup: Fault, security_update: Fault, cumulative_update: Fault) -> Way:
    """Return a way in which every installer can end. ``setup``: the fault up to Exchange 2003."""
    faults = {
        Installer.SERVICE_PACK: setup,
        Installer.HOTFIX: setup,
        Installer.SECURITY_UPDATE: security_update,
        Installer.CUMULATIVE_UPDATE: cumulative_update,
    }
    return partial(InstallerFails, faults=faults)


def _ends_late(fault: Fault) -> Way:
    """Return a way in which an installer ends when the server already shows the new version."""
    return _ends(fault | {"at": "files"}, fault | {"at": "files"}, fault | {"at": "mailbox"})


_FATAL = {"do": "exit", "code": 1603}
_REFUSAL = _FATAL | {"at": "prerequisites"}
_HANG = {"do": "hang"}
_IN_USE = {"do": "file_in_use"}
_OF_THE_UPDATE: dict[str, Way] = {
    "refuses": _ends(_REFUSAL, _REFUSAL, _REFUSAL),
    "fails": _ends(_FATAL, {"do": "roll_back"}, _FATAL | {"at": "files"}),
    "fails-stopped": _ends({"do": "services_stopped"}, {"do": "services_disabled"}, _FATAL | {"at": "services"}),
    "fails-late": _ends_late(_FATAL),
    "step-fails": partial(InstallerFails, faults={Installer.SERVICE_PACK: {"do": "component_fails"}}),
    "file-in-use": partial(InstallerFails, faults={Installer.SERVICE_PACK: _IN_USE, Installer.HOTFIX: _IN_USE}),
    "hangs": _ends(_HANG, _HANG, _HANG | {"at": "services"}),
    "hangs-late": _ends_late(_HANG),
    "dies-late": _ends_late({"do": "die"}),
    "crashes-late": _ends_late({"do": "crash"}),
    "no-store": partial(UpdateBreaksService, damage=StoreStaysBroken),
    "no-transport": partial(UpdateBreaksService, damage=TransportStaysBroken),
}
OVERLOOKS = "overlooks"
_OF_THE_OPERATOR: dict[str, Way] = {"dies-unreported": SetupDiesUnreported, OVERLOOKS: OperatorOverlooks}
FAILURES = _OF_THE_UPDATE | _OF_THE_OPERATOR


def failures_of(topology: Topology) -> list[str]:
    """Return the failures that a topology gets."""
    if topology.is_only_damaged:
        return []
    if topology.is_quiet:
        return list(_OF_THE_OPERATOR)
    return list(FAILURES if topology.has_operator else _OF_THE_UPDATE)
