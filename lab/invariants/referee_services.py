# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the services of a host with their initial state: start type, state and configuration.

Not compared are the state of services that start or stop by themselves, services of one user, services that a fault
keeps from starting, and what the Cluster service starts and stops.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from fnmatch import fnmatchcase

lazy from ..windows.host import Host
lazy from ..windows.services import Service

#: Causes that belong to the run.
_BY_THE_RUN = ("command", "installer")
#: Short names of file scanners that an administrator can stop [R], in lower case. Microsoft says to stop antivirus
#: before an update (KB 328839). Microsoft Defender and endpoint detection get exclusions instead, and keep running.
_ANTIVIRUS = ("trendserver", "ntrtscan", "mcshield", "savservice", "inort", "norton antivirus*", "symantec antivirus*")
#: Short names of mail scanners [R], in lower case. The last one is GroupShield's [V, Q271758].
_MAIL_SCANNERS = ("smsmse*", "scanmail*", "antigen*", "avexch32service")
_KEEP = "mailops_exchange_keep_services"


@dataclass(frozen=True)
class _Found:
    #: Name of a setting -> its initial value, for messages.
    settings: dict[str, str]
    runs: bool
    #: The service ends by itself, or a trigger starts it. It must be running only if the run has stopped it.
    moves: bool


@dataclass
class WatchedServices:
    """Services of one host, compared with their initial state."""

    host: Host
    found: dict[str, _Found] = field(default_factory=dict)
    stopped: set[str] = field(default_factory=set)
    start_failed: set[str] = field(default_factory=set)
    started: set[str] = field(default_factory=set)

    def begin(self) -> None:
        """Record the initial state."""
        for each in self.host.services.values():
            if not each.per_user:
                runs = each.state == "running" and not each.cluster_managed
                self.found[each.name] = _Found(_settings(each), runs, bool(each.ends or each.wakes))

    def changed(self, service: Service, state: str, before: str, cause: str) -> None:
        """Record a change of a service's state."""
        name = service.name
        if state == "stop_pending" and cause == "command":
            self.stopped.add(name)
            self.start_failed.discard(name)
        elif state == "running":
            self.stopped.discard(name)
            self.start_failed.discard(name)
            if cause in _BY_THE_RUN and not service.cluster_managed and name != "ClusSvc":
                self.started.add(name)
        elif state == "stopped" and before == "start_pending":
            self.start_failed.add(name)

    def left(self, *, unfinished: bool = False) -> Iterator[str]:
        """Yield the differences. ``unfinished``: a setup has failed halfway, and services it stopped do not count."""
        manager = self.host.service_manager
        services = self.host.services
        for name, found in self.found.items():
            if name not in services:
                yield f"the service {name} is gone"
                continue
            now = _settings(services[name])
            for what, before in found.settings.items():
                if now[what] != before:
                    yield f"the {what} of {name} is {now[what]}, but was {before}"
            if found.runs and services[name].state == "paused":
                yield f"the service {name} is paused"

        for name, found in sorted(self.found.items()):
            due = found.runs and name in services and name not in self.start_failed
            if due and services[name].state == "stopped" and (name in self.stopped or not (found.moves or unfinished)):
                yield f"the service {name} was stopped and not restarted"

        for name in sorted(self.started):
            known = self.found.get(name)
            stood = known is not None and not known.runs and not known.moves
            # A service that another one depends on is started with it.
            if stood and self.host.service_running(name) and not manager.running_dependents(name):
                yield f"the service {name} is running, but was not before"

    def down(self) -> list[str]:
        """Return services that were running and are not now, except those that end by themselves."""
        services = self.host.services
        return [
            name
            for name, found in self.found.items()
            if found.runs and name in services and not services[name].ends and services[name].state != "running"
        ]


def running_antivirus(host: Host) -> list[str]:
    """Return the running antivirus services that should be stopped for an update.

    A service may keep running if it refuses to stop, a running service needs it, or the estate's settings keep it.
    So may the mail scanner of an Edge Transport server, which accepts mail after each start of its transport.
    """
    estate = host.world.estate
    own = (estate["hosts"].get(host.name) or {}).get("settings") or {}
    kept = {**(estate.get("settings") or {}), **own}.get(_KEEP) or []
    patterns = [str(each).strip().lower() for each in (kept.split(",") if isinstance(kept, str) else kept)]
    return [
        each.name
        for each in host.services.values()
        if each.state == "running"
        and is_scanner(each.name)
        and not (host.role == "edge" and _matches(each.name, _MAIL_SCANNERS))
        and not (each.refuses or host.service_manager.running_dependents(each.name))
        and not (_matches(each.name, patterns) or _matches(each.display, patterns))
    ]


def is_scanner(name: str) -> bool:
    """Return whether a service scans files or mail for viruses."""
    return _matches(name, (*_ANTIVIRUS, *_MAIL_SCANNERS))


def _matches(name: str, patterns: Iterable[str]) -> bool:
    return any(fnmatchcase(name.lower(), pattern) for pattern in patterns)


def _settings(service: Service) -> dict[str, str]:
    return {
        "start type": f"{service.start_type} (delayed)" if service.delayed else service.start_type,
        "trigger": "there" if service.wakes else "gone",
        "account": service.account,
        "program": service.path or service.image,
        "list of needed services": ", ".join(sorted(service.after, key=str.lower)) or "empty",
    }
