# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The simulated estate as one object, and the context in which a program runs on a host.

Everything is read and written while `world.clock.lock` is held. A request handler takes the lock, calls `begin_call`,
runs the command, calls `end_call` and releases the lock. It waits only by means of `world.clock`.
"""

import random
from collections import Counter, defaultdict
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from .errors import Win32Error
from .faults import Fault, Faults
from .journal import Entry, Journal
from .polling import Asks, PollDetector
from .windows.balancing import Balancing
from .windows.clock import Clock
from .windows.context import Account, Context, make_context
from .windows.files import ACCESS_DENIED, BAD_NET_NAME, BAD_NETPATH, Share
from .windows.mishaps import Mishaps
lazy from .exchange.backups import Backups
lazy from .exchange.human_operator import HumanOperator
lazy from .exchange.installer import Packages
lazy from .exchange.servers import Directory
lazy from .exchange.stores import Stores
lazy from .invariants.referee import Referee
lazy from .shell.run import Result
lazy from .windows.cluster import Cluster
lazy from .windows.failover import FailoverCluster
lazy from .windows.host import Host

LOGON_FAILURE = 1326
#: Seconds that a client is assumed to wait between two equal requests at speed 0.
_POLL = 15.0
#: Maximum number of checks that a client which reports its waits can skip.
_SPARED = 20

Observer = Callable[[str, dict[str, Any]], object]


@dataclass
class Call:
    """A call that the lab has received. `fault`: None, refuse (before its effect), drop (after it) or kill."""

    entry: Entry
    host: str
    text: str
    number: int
    fault: str | None = None
    part: bool = False


class World:
    """The simulated estate. `estate` is the dictionary from which it was built.

    `rehearsal.making.make_world` creates it, and adds what higher layers provide: Exchange and the referee.
    """

    def __init__(self, estate: dict[str, Any], clock: Clock) -> None:
        self.estate = estate
        self.clock = clock
        self.random = random.Random(estate.get("seed", 1))
        self.language: str = estate.get("language", "en")
        self.domain: str = estate.get("domain", "contoso.example")
        self.prefix = self.domain.partition(".")[0].upper()
        self.hosts: dict[str, Host] = {}
        self.clusters: dict[str, Cluster] = {}
        self.failover: dict[str, FailoverCluster] = {}
        self.controllers: dict[str, dict[str, Any]] = dict(estate.get("controllers") or {"dc1": {}})
        self.controller_hosts: dict[str, Host] = {}
        self.plain_hosts: dict[str, Host] = {}
        self.accounts: dict[str, Account] = {}
        self.shares: dict[str, Share] = {}
        self.directory_model: Directory
        self.packages: Packages
        self.backups: Backups
        self.stores: Stores
        self.balancing = Balancing(self)
        self.person: HumanOperator | None = None
        self.updates: list[dict[str, Any]] = []
        self.generation = 0
        self.sessions = 0
        self.weather: int | None = None
        """Seed of the weather (`protocols/weather.py`), or None if it is calm."""
        self.befell: Counter[str] = Counter()
        """Number of weather events of each kind."""
        self.faults = Faults(self)
        self.mishaps = Mishaps(self)
        self.journal = Journal(self)
        self.observers: list[Observer] = []
        self.management_shells: dict[str, Callable[[Any], int]] = {}
        """By host: the program `powershell`, where it can run cmdlets of Exchange."""
        self.referee: Referee
        self.run_program: Callable[[Context, str], int] = no_programs
        self.batch_line: Callable[[Context, str], Result | None] = lambda context, line: None
        """Returns the result of a line in a batch file that is known without running it, as in a replay."""
        self.kill_controller: Callable[[str], object] | None = None
        self._questions: defaultdict[str, PollDetector] = defaultdict(PollDetector)

    @property
    def directory(self) -> list[dict[str, Any]]:
        """The entries of the directory: `{"dn": text, "attributes": {name: [texts]}}`, parents first."""
        return self.directory_model.entries

    @property
    def machines(self) -> dict[str, Host]:
        """All machines by name: hosts with Exchange, domain controllers, and servers that are neither."""
        return {**self.hosts, **self.controller_hosts, **self.plain_hosts}

    # -- changes and observers

    def changed(self) -> None:
        """Count a change of the world, and wake the threads that wait for one."""
        self.generation += 1
        with self.clock.lock:
            self.clock.lock.notify_all()
        if self.person is not None:
            self.person.look_soon()

    def emit(self, kind: str, **facts: Any) -> None:
        """Pass an event to the observers (kinds: service, node, resource, owner, shutdown, up, down, ...)."""
        for observer in self.observers:
            observer(kind, facts)

    def jitter(self) -> float:
        """Return a random factor around 1 for durations, from the estate's seed."""
        return self.random.uniform(0.85, 1.15)

    def close(self) -> None:
        """End all background programs. Nothing happens in the world afterwards."""
        self.clock.close()

    # -- calls from outside

    def waited(self, host: str, told: str) -> bool:
        """Let the time pass that a client of a host reports to have waited. Return whether any has passed.

        `told` is empty if the client reports nothing; then its requests show whether it polls. Otherwise it has the
        time until which the client has waited, the length of its pauses, and the time until which it would continue. At
        speed 0, checks are skipped while nothing happens, but the client sees a change as early as with them.
        """
        self._questions[host].tells = bool(told)
        if not told or self.clock.speed:
            return False
        moment, pause, until = map(float, told.split())
        with self.clock.lock:
            now = self.clock.now()
            if moment > now:
                # Some checks are made nevertheless, because the client may have something to report.
                self.clock.jump(max(min(until, moment + _SPARED * pause), moment) - now, moment - now)
                if pause > 0 and (late := (self.clock.now() - moment) % pause):
                    self.clock.sleep(max(min(pause - late, until - self.clock.now()), 0))
        return moment > now

    def begin_call(
        self, host: str, channel: str, text: str, costs: float = 1.0, *, part: bool = False, logon: bool = False
    ) -> Call:
        """Receive a call: write the journal, apply faults, and let the time pass that it `costs` at speed 0.

        `part`: the call is a small request, and several of them form one check. `logon`: the call is a step of a logon,
        which is never polling. It must not wait for the other clients, because they may wait for its result.
        """
        with self.clock.lock:
            self.clock.now()
            # A cmdlet may come from a job on the host itself. The endpoint of the remote shell has asked for others.
            if channel != "shell" and not self.mishaps.try_to_reach(host):
                entry = self.journal.begin(host, channel, text, counted=False)
                return Call(entry, host, text, self.journal.count(host), fault="refuse", part=part)

            if self.clock.speed == 0:
                questions = self._questions[host]
                asks = Asks.ANEW
                if not logon and (part or not questions.tells):
                    asks = questions.put(text, self.generation, small=part)
                if asks is Asks.IN_VAIN:
                    self.clock.jump(questions.patience(self.generation, small=part), _POLL)
                elif asks is Asks.AGAIN:
                    self.clock.sleep(_POLL)
                else:
                    self.clock.spend(costs)

            entry = self.journal.begin(host, channel, text)
            call = Call(entry, host, text, self.journal.count(host), part=part)
            for do in self.faults.on_call(host, call.number, len(self.journal.entries), channel):
                if do == "kill":
                    call.fault = "kill"
                    if self.kill_controller:
                        self.kill_controller(host)
                elif call.fault is None:
                    call.fault = do
                if do in ("crash", "disconnect"):
                    # The host is gone, so the request cannot be carried out.
                    call.fault = "refuse"

            return call

    def end_call(self, call: Call, exit_code: int | None, changes: bool) -> None:
        """Finish a call. Exit code None means that it got no answer, because it was refused or interrupted."""
        with self.clock.lock:
            self._questions[call.host].answered(call.text, self.generation, small=call.part)
            self.journal.end(call.entry, exit_code, changes)
            self.emit("call", host=call.host, exit_code=exit_code, changes=changes)

    def tell_job(self, host: str, channel: str, text: str, exit_code: int | None, changes: bool) -> None:
        """Record a command that a client's job has run on a host. It is not a call, and faults do not count it."""
        self.journal.end(self.journal.begin(host, channel, text, counted=False), exit_code, changes)
        self.emit("call", host=host, exit_code=exit_code, changes=changes)

    # -- accounts and shares

    def logon(self, user: str, password: str) -> Account:
        """Return the account of `DOMAIN\\user`, `user@domain` or `user`. Raises Win32Error 1326, 1330 or 1909."""
        account = self.accounts.get(self.account_key(user))
        if account is None or account.password != password:
            raise Win32Error(LOGON_FAILURE, user)
        if account.refusal:
            raise Win32Error(account.refusal, user)
        return account

    def account_key(self, user: str) -> str:
        """Return the key of an account in `accounts`, whatever the form of its name."""
        name, at, domain = user.partition("@")
        if at and domain.lower() in (self.domain.lower(), self.prefix.lower()):
            user = f"{self.prefix}\\{name}"
        elif "\\" not in user:
            user = f"{self.prefix}\\{user}"
        return user.lower()

    def check_share(self, root: str, account: str | None, writing: bool = False) -> Share:
        """Return the share at `\\\\server\\share` if `account` may use it. Raises Win32Error 5, 53 or 67."""
        words = root.split("\\")
        server = words[2].lower().partition(".")[0]
        name = words[3].lower() if len(words) > 3 else ""
        share = self.shares.get(f"\\\\{server}\\{name}")
        host = next((h for h in self.machines.values() if h.computer_name.lower() == server), None)
        if host is not None and not host.up:
            raise Win32Error(BAD_NETPATH, root)
        if share is None and host is not None and name[1:] == "$" and f"{name[0].upper()}:" in host.files.volumes:
            share = Share(host.computer_name, name, host.files.volumes[f"{name[0].upper()}:"], writable=True)
            share.readers = {name.upper() for name in host.administrators}
        if share is None:
            known = host is not None or server in (c.lower() for c in self.controllers)
            raise Win32Error(BAD_NET_NAME if known else BAD_NETPATH, root)
        if account is None or account.upper() not in share.readers or (writing and not share.writable):
            raise Win32Error(ACCESS_DENIED, root)
        return share

    def open_share(self, root: str, context: Context | None, writing: bool) -> Share:
        """Return the share for a program's file access, with the account of its connection or else its own."""
        if context is None:
            return self.check_share(root, None, writing)
        account = context.host.connected_as(context, root)
        if account is None:
            server = root.split("\\")[2].lower()
            own = server == context.host.computer_name.lower()
            account = context.user if own else context.credentials
        return self.check_share(root, account, writing)


def no_programs(context: Context, command: str) -> int:
    """Report that a command is not found, until the console's programs are installed."""
    context.world.journal.problem(f"{context.host.name}: no programs are installed to run {command}")
    return 9009


__all__ = ["Account", "Call", "Context", "Fault", "World", "make_context"]
