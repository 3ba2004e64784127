# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The nights of the sweep: their names, the whole space, and the draw of a share."""

import re
import textwrap
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from hashlib import sha256
from itertools import product
from pathlib import Path

import yaml

from ansible_collections.mailops.exchange.tests.sweep.failures import FAILURES, Form, failures_of
from ansible_collections.mailops.exchange.tests.sweep.mishaps import MISHAPS, NO_VICTIM
from ansible_collections.mailops.exchange.tests.sweep.quiet_damage import DAMAGE
from ansible_collections.mailops.exchange.tests.sweep.topologies import TOPOLOGIES, Topology

MOMENTS = Path(__file__).with_name("moments.yml")
_LONG_STEP = 20
"""A step of so many seconds also has a moment in its middle."""
_ON_EACH_SERVER = ("crash", "slow", "down", "net1", "net20", "store", "store-lasting", "disk")
_ON_EACH_NODE = ("move", "dead")
_SECOND_RESTART = "slow15"
"""It strikes a server only after the run has restarted it."""
_WITNESS = "witness"
_WITHOUT_VICTIM = ("kill", "dc", "net7", _WITNESS)
#: A night outside the space may have any network drop for one server or for all.
_EITHER_WAY = ("net1", "net7", "net20")
_MOMENT = re.compile(r"(?P<step>\w+\.\w+(?:~\d+)?)(?:\+(?P<seconds>[1-9]\d*))?")


@dataclass(frozen=True)
class Night:
    """One update with one mishap, or a calm one."""

    topology: str
    mishap: str = ""
    victim: str = NO_VICTIM
    step: str = ""
    """``HOST.STEP``. The second step of that name is ``HOST.STEP~2``."""
    seconds: int = 0
    """The mishap comes so long after the step has begun, or with 0 when it has ended."""
    form: Form | None = None
    """An update that fails has a form in place of a moment. Its step is the victim's installation."""

    @property
    def moment(self) -> str:
        if self.form:
            return self.form
        return f"{self.step}+{self.seconds}" if self.seconds else self.step

    @property
    def name(self) -> str:
        return f"{self.topology}/{self.mishap}/{self.victim}/{self.moment}" if self.mishap else self.topology


def failing_night(topology: str, failure: str, victim: str, form: Form) -> Night:
    return Night(topology, failure, victim, f"{victim}.install_update", form=form)


def split_name(name: str) -> Night:
    """Return the night ``TOPOLOGY/MISHAP/VICTIM/MOMENT``, or the calm one of ``TOPOLOGY``. Raises ValueError."""
    topology, *others = name.split("/")
    if not others:
        return Night(topology)
    if len(others) == 3 and others[0] in FAILURES:
        _expect(name, others[2], list(Form))
        return failing_night(topology, others[0], others[1], Form(others[2]))
    if len(others) != 3 or not all(others) or not (moment := _MOMENT.fullmatch(others[2])):
        raise ValueError(f"{name}: expected TOPOLOGY/MISHAP/VICTIM/MOMENT, as in 2003-sp/down/n1/n2.take_offline+26")
    return Night(topology, others[0], others[1], moment["step"], int(moment["seconds"] or 0))


def read_night(name: str) -> Night:
    """Return the night of a name that somebody has typed. Raises ValueError unless it can be played."""
    night = split_name(name)
    _expect(name, night.topology, list(TOPOLOGIES))
    if not night.mishap:
        return night

    topology = TOPOLOGIES[night.topology]
    mishaps = [each for each in (*MISHAPS, *DAMAGE) if _can_happen(each, topology)]
    _expect(name, night.mishap, [*(mishaps if topology.has_moments else ()), *failures_of(topology)])
    has_victim = night.mishap not in _WITHOUT_VICTIM or night.mishap in _EITHER_WAY
    victims = list(topology.estate["hosts"]) if has_victim else []
    if night.mishap in (*_WITHOUT_VICTIM, *_EITHER_WAY):
        victims.append(NO_VICTIM)
    _expect(name, night.victim, victims)
    if not night.form:
        _expect(name, night.step, steps_of(night.topology))
    return night


def _can_happen(mishap: str, topology: Topology) -> bool:
    if mishap in DAMAGE:
        return topology.is_modern and (mishap != "copy" or topology.can_move)
    if topology.is_only_damaged:
        return False
    if mishap == _WITNESS:
        return topology.has_witness
    return mishap not in _ON_EACH_NODE or topology.can_move


def _expect(name: str, found: str, known: list[str]) -> None:
    if found not in known:
        raise ValueError(f"{name}: found {found}, expected one of {', '.join(known)}")


@cache
def _moments() -> dict[str, list[str]]:
    return {name: text.split() for name, text in yaml.safe_load(MOMENTS.read_text(encoding="utf-8")).items()}


def steps_of(topology: str) -> list[str]:
    """Return the steps that have a moment."""
    return [moment for moment in _moments().get(topology, ()) if "+" not in moment]


def nights_of(topology: str) -> Iterator[Night]:
    """Yield each mishap with each victim at each moment, and each failure on each server in each form."""
    known = TOPOLOGIES[topology]
    hosts = known.estate["hosts"]
    on_a_server = [mishap for mishap in (*_ON_EACH_SERVER, *_ON_EACH_NODE) if _can_happen(mishap, known)]
    mishaps = [(mishap, host) for mishap in on_a_server for host in hosts]
    mishaps += [(mishap, NO_VICTIM) for mishap in _WITHOUT_VICTIM if _can_happen(mishap, known)]
    for moment in _moments().get(topology, ()):
        step, _plus, seconds = moment.partition("+")
        yield from (Night(topology, mishap, victim, step, int(seconds or 0)) for mishap, victim in mishaps)
        # A restart that takes time has really happened, and Windows may follow it with a second one.
        if step.endswith(".restart_host") and seconds:
            mishaps += [(_SECOND_RESTART, step.partition(".")[0])] if _can_happen(_SECOND_RESTART, known) else []
        # Damage strikes a server that has its update.
        if step.endswith(".restart_host") and not seconds:
            mishaps += [(mishap, step.partition(".")[0]) for mishap in DAMAGE if _can_happen(mishap, known)]
    yield from (failing_night(topology, *each) for each in product(failures_of(known), hosts, Form))


def lot(seed: int, night: Night) -> float:
    """Return the number from 0 to under 100 that a night draws. It depends on no other night."""
    return int.from_bytes(sha256(f"{seed} {night.name}".encode()).digest()[:4]) / 2**32 * 100


def draw(seed: int, share: float, topologies: list[str]) -> list[Night]:
    """Return about ``share`` percent of the nights. Those of a smaller share are the first of them."""
    drawn = [night for topology in topologies for night in nights_of(topology) if lot(seed, night) < share]
    return sorted(drawn, key=lambda night: lot(seed, night))


def moments_for(seconds_by_step: Mapping[str, float], earlier: list[str]) -> list[str]:
    """Return the moments of a calm night. A step keeps its earlier ones, so that their nights keep their names."""
    moments = []
    for step, seconds in seconds_by_step.items():
        if step in earlier:
            moments += [moment for moment in earlier if moment.partition("+")[0] == step]
        elif seconds >= _LONG_STEP:
            moments += [f"{step}+{seconds / 2:.0f}", step]
        else:
            moments.append(step)
    return moments


def write_moments(steps_by_topology: Mapping[str, Mapping[str, float]]) -> None:
    """Write the moments of these topologies into ``moments.yml``."""
    head = MOMENTS.read_text(encoding="utf-8").partition("---\n")[0]
    moments = _moments() | {
        name: moments_for(steps, _moments().get(name, [])) for name, steps in steps_by_topology.items()
    }
    paragraphs = [
        f"{name}: >-\n{textwrap.fill(' '.join(moments[name]), 120, initial_indent='  ', subsequent_indent='  ')}\n"
        for name in TOPOLOGIES
        if name in moments
    ]
    MOMENTS.write_text(head + "---\n" + "\n".join(paragraphs), encoding="utf-8")
    _moments.cache_clear()
