# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Play a year on the generated timer: ``make year``. docs/development/testing.md has the rules."""

import argparse
import os
import re
import shutil
import signal
import sys
import tempfile
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path

import yaml

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.tests.support.services.mail_relay import Relay
from ansible_collections.mailops.exchange.tests.year import on_call, rules
from ansible_collections.mailops.exchange.tests.year.control_node import ROOT, CommandFailed, ControlNode, Mail
from ansible_collections.mailops.exchange.tests.year.months import (
    INTERRUPTIONS,
    LATE_PACKAGES,
    MONTHS,
    PACKAGES,
    Mishap,
    Month,
    draw,
)
from ansible_collections.mailops.exchange.tests.year.servers import (
    DAY,
    SECURITY_UPDATES,
    SecurityUpdate,
    Servers,
    estate,
)

HOUR = 3600.0
TUESDAY = 1
WEDNESDAY = 2
WINDOW = 6 * HOUR
ROUNDS = 4
"""So many mails in a row the operator follows. If the last one still fails, the remedies do not help."""
_PROGRAMS = ("faketime", "osslsigncode", "systemd-analyze")


class BrokenRule(Exception):
    """The year has found a fault."""


class Year:
    """A site, its operator, and the calendar. Each mail is saved in ``out``."""

    def __init__(self, servers: Servers, node: ControlNode, out: Path) -> None:
        self._servers, self._node, self._out = servers, node, out
        self._month = Month()
        self._number = 0
        self._unread: list[Mail] = []
        self._away = self._killed = False
        self._playbook = ""
        self.story: list[str] = []
        """What has happened in the current month."""
        self.last_mail: Path | None = None

    def play(self, number: int, month: Month, tuesday: datetime) -> None:
        """Play a month from its Patch Tuesday. Raises BrokenRule, CannotFollow or CommandFailed."""
        self._month, self.story = month, []
        self._number = number
        # The copies of a member that was down need some days to catch up.
        self._servers.wait_until(tuesday.timestamp() - 3 * DAY)
        self._servers.end_mishaps()
        self._servers.wait_until(tuesday.timestamp())
        self._servers.release(number, month)
        self._node.add_builds(tuesday, SecurityUpdate(number) if month.security else None)
        for at, event in sorted(self._calendar(number, tuesday), key=lambda each: each[0]):
            self._servers.wait_until(at)
            event()
        if month.calm:
            self._servers.wait_until(self._servers.now + DAY)
            differences = self._servers.differences()
            self._check(rules.left_after_a_calm_month(self._servers.truth(), differences))

    def _calendar(self, number: int, tuesday: datetime) -> Iterable[tuple[float, Callable[[], None]]]:
        """Yield the timers, the mishaps and the operator's hours."""
        month, servers = self._month, self._servers
        timers = self._node.units.elapses(tuesday)
        times = {name: at for at, name in timers}
        wednesday = timers[0][0]
        window, late = times["apply"], month.mishap("short_window")
        start = window + WINDOW - 60 * late.number if late else window + month.delay
        for at, name in timers:
            at = start if name == "apply" else at
            yield at, partial(self._elapse, name, at)

        yield times["verify"] + HOUR, self._sunday
        if month.security:
            yield from self._package(SecurityUpdate(number), wednesday + 2 * HOUR, window)
        for each in month.mishaps:
            if each.kind in INTERRUPTIONS:
                servers.at_call(each, window, partial(self._interrupt, each))
            elif each.kind == "backup":
                servers.run_backup(each, start)
            elif each.kind == "down":
                yield wednesday + DAY, partial(servers.break_down, each.server)
            elif each.kind == "by_hand":
                yield wednesday + DAY, partial(servers.begin_maintenance, each.server)

    def _package(self, update: SecurityUpdate, usual: float, window: float) -> Iterable[tuple[float, Callable]]:
        """Yield what a colleague does with the package, who normally downloads it on Wednesday."""
        mishap, node, clock = self._month.mishap(*PACKAGES), self._node, self._servers.world.clock
        match mishap and mishap.kind:
            case None:
                yield usual, partial(node.download, update)
            case "package_half":
                yield usual, partial(node.download, update, half=True)
            case "package_cab":
                yield usual, partial(node.download_cabinet, update)
            case "package_arrives":
                clock.at(window + 0.6 * HOUR, partial(node.download, update, half=True), awaited=False)
                clock.at(window + 5 * HOUR, partial(node.download, update), awaited=False)

    def _interrupt(self, mishap: Mishap) -> None:
        if self._playbook:
            self._killed = mishap.kind == "killed"
            self._node.send(signal.SIGKILL if self._killed else signal.SIGTERM)

    def _elapse(self, playbook: str, at: float) -> None:
        """Start the run of a timer. Runs do not overlap here: after a rerun that has waited, only verify is made up."""
        if self._servers.now > at + HOUR and playbook != "verify":
            return
        if playbook == "ready" and not self._is_ready_worth_playing():
            return
        self._away = self._away or (self._month.away and playbook == "apply")
        self._run(playbook)
        if not self._away and (playbook == "ready" or (playbook == "apply" and self._month.paged)):
            self._read_mails(can_download=playbook != "ready" or not self._month.mishap(*LATE_PACKAGES))

    def _is_ready_worth_playing(self) -> bool:
        """Return False for a run of ``ready`` that would only repeat what another one has shown. It changes nothing."""
        truth, month = self._servers.truth(), self._month
        if truth.out_of_service or truth.restart_pending:
            return True
        if self._servers.today.weekday() == WEDNESDAY:
            return month.wednesday
        return month.security or bool(month.mishap("not_approved"))

    def _sunday(self) -> None:
        self._away = self._month.away
        if not self._away:
            self._read_mails()

    def _run(self, playbook: str, who: str = "") -> None:
        """Run the service, and check its mail. After a kill nobody gets it, as if the power had failed."""
        servers, node = self._servers, self._node
        began, self._playbook, self._killed = servers.today, playbook, False
        with servers.world.clock.lock:
            servers.world.referee.run_started()

        # What a mishap does to the other servers depends on where they are at that moment.
        mail = node.run(playbook, overlap=playbook == "apply" and not self._month.calm)
        self._playbook = ""
        result = "killed" if self._killed else mail.result
        self.last_mail = self._out / f"{began:%Y-%m-%d-%H%M%S}-{playbook}-{result}.txt"
        self.last_mail.write_text(mail.text, encoding="utf-8")
        if mail.failed or playbook in ("apply", "verify"):
            warns = result == "success" and playbook == "verify" and "WARNING" in mail.text
            ended = {"success": "ok", "exit-code": "fails", "signal": "stopped"}.get(result, result)
            self.story.append(f"{who or f'{began:%a}'} {playbook} {'warns' if warns else ended}")

        self._check(servers.violations())
        self._check(["the mail has the password"] * (servers.lab.password("exsetup") in mail.text))
        self._check(rules.broken_by(mail, node.metrics(), servers.truth()))
        # A run can end just when the timer is due, and the clocks of control node and lab differ by some minutes.
        next_updates = {node.units.next_update(servers.now + skew) for skew in (-HOUR / 4, HOUR / 4)}
        self._check(min((list(rules.wrong_dates(mail, at)) for at in next_updates), key=len))
        if playbook == "ready" and self._month.security:
            update = SecurityUpdate(self._number)
            self._check(rules.broken_by_ready(mail, update.kb, downloaded=(node.packages / update.file).exists()))

        if mail.failed and not self._killed:
            self._unread.append(mail)

    def _read_mails(self, *, can_download: bool = True) -> None:
        """Follow the mails that report a failure, until a run succeeds, or a server or a package is missing."""
        for attempt in range(ROUNDS):
            if not self._unread:
                return
            self._servers.wait_until(self._servers.now + HOUR / 4)
            advice, self._unread = [on_call.read(each) for each in self._unread], []
            for step in dict.fromkeys(step for each in advice for step in each.steps):
                if can_download or step[0] != "download":
                    self._do(*step)
            if self._servers.broken or not can_download:
                return
            playbooks = [each.playbook for each in advice]
            self._run("apply" if "apply" in playbooks else playbooks[-1], "rerun:")
        self._check([f"{ROUNDS} reruns have failed, although the operator has followed each mail"] * bool(self._unread))

    def _do(self, action: str, *arguments: str) -> None:
        node, kb = self._node, re.search(r"(?:KB)?(5\d{6})", " ".join(arguments))
        update = SECURITY_UPDATES[f"KB{kb[1]}"] if kb else None
        match action, arguments:
            case "download" | "download again", _ if update:
                node.download(update)
            case "extract", (name,) if update:
                # The lab knows an update only as its .exe, so that replaces the cabinet here.
                (node.packages / name).unlink(missing_ok=True)
                node.download(update)
            case "confirm", (command,):
                # Without a terminal, the command cannot ask for the name.
                node.type(f"{command} -e who=Rossi")
            case ("type", (lines, name)) | ("start", (name, lines)):
                self._servers.type_commands(name.lower(), lines.split("; "))
            case _:
                return
        self.story.append(action)

    def _check(self, broken: Iterable[str]) -> None:
        if lines := [*broken]:
            raise BrokenRule("\n".join(lines))


def patch_tuesdays() -> list[datetime]:
    """Return the evenings of twelve Patch Tuesdays that the catalogue cannot know."""
    catalogue = ROOT / "plugins/plugin_utils/exchange/data/security_updates.yml"
    checked = yaml.safe_load(catalogue.read_text(encoding="utf-8"))["checked"]
    after = datetime(checked.year, checked.month, checked.day, tzinfo=UTC) + timedelta(days=3)
    evenings = (after + timedelta(days=days, hours=19) for days in range(31 * (MONTHS + 1)))
    return [each for each in evenings if each.weekday() == TUESDAY and 8 <= each.day <= 14][:MONTHS]


@contextmanager
def _home() -> Iterator[Path]:
    """Yield the home directory of the service's account. The byte code of its collection goes with it."""
    with tempfile.TemporaryDirectory(prefix="year-") as name:
        home = Path(name).resolve()
        try:
            yield home
        finally:
            shutil.rmtree(Path(os.environ["PYTHONPYCACHEPREFIX"], *home.parts[1:]), ignore_errors=True)


def play(months: list[Month], out: Path, *, forks: bool = True, delay: bool = False) -> bool:
    """Play the months, and print a line for each. Return whether all rules have held."""
    shutil.rmtree(out, ignore_errors=True)
    out.mkdir(parents=True)
    tuesdays = patch_tuesdays()
    with _home() as home, Lab(estate(), start=tuesdays[0].timestamp()) as lab, Relay() as relay:
        year = Year(Servers(lab), ControlNode(lab, home, relay, forks=forks, delay=delay), out)
        for number, (month, tuesday) in enumerate(zip(months, tuesdays, strict=False), 1):
            fault = None
            try:
                year.play(number, month, tuesday)
            except (BrokenRule, on_call.CannotFollow, CommandFailed) as error:
                fault = error
            print(f"{tuesday:%b %Y}  {month}  ->  {', '.join(year.story)}", flush=True)
            if fault:
                shutil.copytree(home / "exchange/mailops-exchange-record", out / "record")
                print(f"FAULT: {fault}\nThe last mail: {year.last_mail}")
                return False
    return True


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--night", type=int, required=True, help="chooses what happens")
    parser.add_argument("--months", type=int, default=MONTHS, choices=range(1, MONTHS + 1), metavar=f"1..{MONTHS}")
    parser.add_argument("--forks", default="yes", choices=("yes", "no"), help="no: tasks run in Ansible's main process")
    parser.add_argument("--delay", default="no", choices=("yes", "no"), help="yes: the timer updates one week later")
    options = parser.parse_args()
    if lacking := [name for name in _PROGRAMS if not shutil.which(name)]:
        parser.error(f"A year needs these programs: {', '.join(lacking)}. Run .ci/packages install.")
    out = ROOT / f"build/year/{options.night}"
    if not play(draw(options.night)[: options.months], out, forks=options.forks == "yes", delay=options.delay == "yes"):
        print(f"To repeat it: make year NIGHT={options.night} DELAY={options.delay}")
        return 1
    print(f"All rules have held. The mails are in {out}.")
    return 0


if __name__ == "__main__":
    sys.exit(main())
