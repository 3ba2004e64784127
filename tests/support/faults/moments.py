# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Disturb a run at a named moment. The number of a call would mean another one after each change to the playbooks."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from unittest.mock import patch

from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended

Moment = Callable[[], bool]


def in_maintenance(lab: Bench) -> Moment:
    """Return the moment at which a server is out of service, and its setup has not begun."""
    builds = _builds(lab)
    witness, hosts = lab.world.referee.witness, lab.world.hosts
    return lambda: (
        any(witness.state(name) == "out_of_service" for name in hosts)
        and not _is_installing(lab)
        and _builds(lab) == builds
    )


def during_setup(lab: Bench) -> Moment:
    """Return the moment at which an installer is running."""
    return lambda: _is_installing(lab)


def after_setup(lab: Bench) -> Moment:
    """Return the moment at which an installer has ended, and a server has a new build."""
    builds = _builds(lab)
    return lambda: not _is_installing(lab) and _builds(lab) != builds


def at_command(host: str, text: str) -> Callable[[Bench], Moment]:
    """Return a function like those above, for the moment at which a host receives a command with this text."""

    def moment_in(lab: Bench) -> Moment:
        calls = lab.world.journal.entries
        return lambda: calls[-1]["host"] == host and text in calls[-1]["call"]

    return moment_in


def run_until(lab: Bench, moment: Moment) -> Ended:
    """Run ``apply``, and kill it at its first call in that moment. Fail if the moment never comes."""
    with fault_at(lab, moment, "kill"):
        return lab.run()


@contextmanager
def fault_at(lab: Bench, moment: Moment, do: str) -> Iterator[None]:
    """Let a fault strike the first call in that moment: kill, drop or refuse. Fail if the moment never comes."""
    faults, reached = lab.world.faults, []
    on_call = faults.on_call

    def watch(host: str, number: int, overall: int, channel: str) -> list[str]:
        if not reached and moment():
            reached.append(overall)
            if do == "kill":
                faults.load([{"controller": "run", "on": f"call {overall}", "do": do}])
            else:
                faults.load([{"host": host, "on": f"call {number}", "do": do}])
        return on_call(host, number, overall, channel)

    with patch.object(faults, "on_call", watch):
        yield
    assert reached, "the moment has never come"


def _builds(lab: Bench) -> list[str]:
    return [host.exchange_build for host in lab.world.hosts.values()]


def _is_installing(lab: Bench) -> bool:
    return any(host.installing for host in lab.world.hosts.values())
