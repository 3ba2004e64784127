# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The updates and mishaps of each month of a year. All of them follow from the year's number."""

import random
from collections.abc import Iterator
from dataclasses import dataclass

MEMBERS = ("ex1", "ex2")
SINGLE = "post"
SERVERS = (*MEMBERS, SINGLE)
MONTHS = 12

#: Kind -> its words in the story. {0}: the server. {1}: the mishap's number.
WORDS = {
    "update_fails": "the Windows update fails on {0} ({1}x)",
    "installer_fails": "the SU fails on {0}",
    "second_restart": "{0} needs a second restart",
    "not_approved": "WSUS has no approvals for {0}",
    "stopped": "the service is stopped",
    "killed": "the run is killed",
    "short_window": "apply starts {1} min before the window ends",
    "down": "{0} is down",
    "backup": "a backup of {0} keeps apply waiting for {1} min",
    "package_late": "nobody downloads the SU",
    "package_arrives": "the SU is being copied during apply",
    "package_half": "the SU is half copied",
    "package_cab": "the SU is in its .cab",
    "by_hand": "{0} is put into maintenance mode by hand",
}
PACKAGES = ("package_late", "package_arrives", "package_half", "package_cab")
LATE_PACKAGES = ("package_late", "package_arrives")
"""With these, the package is missing when the window begins, whatever the mails ask for."""
INTERRUPTIONS = ("stopped", "killed")
#: Moment of a server's update -> how many calls to that server can follow before the next moment.
MOMENTS = {"start": 150, "maintenance": 40, "installer_started": 4, "installer_ended": 25, "up": 110}
_NUMBERS = {"update_fails": (1, 2, 4), "second_restart": (0, 1, 2), "short_window": (20, 70), "backup": (5, 25)}
#: Interruptions have the most ways to go wrong, so a year has more of them.
_DECK = (*WORDS, *INTERRUPTIONS, *INTERRUPTIONS)


@dataclass(frozen=True)
class Mishap:
    """Something that goes wrong. An interruption strikes ``number`` calls after a ``moment`` of the server."""

    kind: str
    server: str = SINGLE
    number: int = 0
    moment: str = ""

    def __str__(self) -> str:
        where = f" at call {self.number} after {self.server}'s {self.moment}" if self.moment else ""
        return WORDS[self.kind].format(self.server, self.number) + where


@dataclass(frozen=True)
class Month:
    """A month's updates and mishaps, and the habits of the operator on call."""

    windows: tuple[str, ...] = SERVERS
    """The servers that Windows has an update for."""
    security: bool = False
    mishaps: tuple[Mishap, ...] = ()
    away: bool = False
    """The operator reads this month's mails only a month later."""
    paged: bool = False
    """The operator reads the mail of ``apply`` in the same night."""
    wednesday: bool = False
    """Wednesday's ``ready`` is played although all is well."""
    exit_code: int = 0
    """Of a security update that succeeds."""
    delay: int = 0
    """Seconds by which the timer of ``apply`` is late, or early."""

    @property
    def calm(self) -> bool:
        """True if nothing new goes wrong."""
        return not self.mishaps

    def mishap(self, *kinds: str) -> Mishap | None:
        """Return the first mishap of one of these kinds."""
        return next((each for each in self.mishaps if each.kind in kinds), None)

    def __str__(self) -> str:
        windows = [f"Windows on {'+'.join(self.windows)}"] * bool(self.windows)
        updates = " and ".join(["SU"] * self.security + windows) or "no updates"
        return "; ".join([updates, *map(str, self.mishaps), *["the operator is away"] * self.away])


def draw(night: int) -> list[Month]:
    """Return the months of a year. No kind of mishap is repeated before each was drawn. The last month is calm."""
    chance = random.Random(night)
    kinds = _kinds(chance)
    counts = [0, 0, 0, 1, 1, 1, 1, 2, 2, 2, 2]
    chance.shuffle(counts)
    months: list[Month] = []
    for count in [*counts, 0]:
        months.append(_month(chance, _compatible(kinds, count), may_leave=not (months and months[-1].away)))
    return months


def _kinds(chance: random.Random) -> Iterator[str]:
    while True:
        yield from chance.sample(_DECK, len(_DECK))


def _compatible(kinds: Iterator[str], count: int) -> list[str]:
    """Return kinds that can happen in one month: a package has one fate, and a run one end."""
    taken: list[str] = []
    while len(taken) < count:
        kind = next(kinds)
        rivals = next((group for group in (PACKAGES, INTERRUPTIONS) if kind in group), (kind,))
        taken += [] if set(taken) & set(rivals) else [kind]
    return taken


def _month(chance: random.Random, kinds: list[str], *, may_leave: bool) -> Month:
    mishaps = tuple(_mishap(chance, kind) for kind in kinds)
    struck = {each.server for each in mishaps if each.kind not in PACKAGES}
    share = chance.choice((0, 0.5, 0.5, 1))
    return Month(
        windows=tuple(name for name in SERVERS if chance.random() < share or name in struck),
        security=chance.random() < 0.15 or bool({*kinds} & {*PACKAGES, "installer_fails"}),
        mishaps=mishaps,
        away=chance.random() < (0.6 if {*kinds} & {*INTERRUPTIONS} else 0.25) and bool(kinds) and may_leave,
        paged=chance.random() < 0.4,
        wednesday=chance.random() < 0.2,
        exit_code=chance.choice((0, 3010, 3010, 1641)),
        delay=chance.choice((-60, 0, 20, 50)),
    )


def _mishap(chance: random.Random, kind: str) -> Mishap:
    server = chance.choice(MEMBERS if kind == "down" else SERVERS)
    if kind in INTERRUPTIONS:
        moment = chance.choice([*MOMENTS])
        return Mishap(kind, server, chance.randrange(MOMENTS[moment]), moment)
    return Mishap(kind, server, chance.choice(_NUMBERS.get(kind, (0,))))
