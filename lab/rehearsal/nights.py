# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Play the run of an estate, and repeat it with mishaps. Each run writes the files of a rehearsal to its own folder.

`nights.json` contains the results: `sealed` (whether nothing could leave this machine), `seed`, `hooks` (the places at
which custom task files ran), and `nights`. Each of these has `name`, `mishap` in words (null: none), `faults`,
`outcome`, `not_back` and `without_mail` (what is not in service at the end, and what leaves users without mail),
`problems`, `outages`, `violations` and `hooks` (what the custom task files could not do).
"""

import json
import threading
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from ..estate.file_limits import read_object
from ..estate.mishaps import Fault, draw, words
from .hooks import read_notes
from .run import BROKEN, GOOD, RECORD, REFEREE, STOPPED, VIOLATION, Request, Say, load, rehearse

REPORT = "nights.json"
OUTPUT = "output.txt"
FAULTS = "faults.yml"
WELL = "night"
#: Real seconds between two checks of a run's progress.
_LOOK = 30.0


@dataclass
class Night:
    """One run to play."""

    name: str
    mishap: str | None = None
    """Description of the mishap, or None if nothing goes wrong."""
    faults: list[Fault] = field(default_factory=list)


def nights(estate: Path, faults: Path | None, mishaps: int, seed: int) -> list[Night]:
    """Return the runs to play: one without mishaps, one with all faults of a file, and one for each drawn mishap."""
    loaded, given = load(estate, faults)
    found = [Night(WELL)]
    if given:
        found.append(Night("faults", "; ".join(map(words, given)), given))
    found += [Night(f"mishap-{n}", words(each), [each]) for n, each in enumerate(draw(loaded, mishaps, seed), 1)]
    return found


def play(
    estate: Path,
    out: Path,
    every: list[Night],
    *,
    seed: int,
    past: Sequence[str] = (),
    hooks: Mapping[str, Sequence[str]] | None = None,
    sealed: bool = False,
    say: Say = print,
) -> int:
    """Play the runs one after the other. Return the exit status of the first, in which nothing goes wrong.

    `past`, `hooks`: see `Request`. The effects of custom task files are unknown, so they run only if nothing can leave
    the machine.
    """
    rows: list[dict[str, Any]] = []
    played = (hooks or {}) if sealed else {}
    first = GOOD
    for number, night in enumerate(every, 1):
        said = f"{night.mishap}" if night.mishap else "no faults"
        say(f"Scenario {number} of {len(every)}: {said}")
        folder = (out / night.name).resolve()
        folder.mkdir(parents=True, exist_ok=True)
        path = folder / FAULTS if night.faults else None
        if path:
            path.write_text(yaml.safe_dump(night.faults, sort_keys=False, allow_unicode=True), encoding="utf-8")

        (folder / OUTPUT).unlink(missing_ok=True)
        with _progress(folder, say):
            request = Request(estate, folder, faults=path, output=folder / OUTPUT, past=tuple(past), hooks=played)
            request.weather = seed
            status = rehearse(request, say=lambda line: None)

        row = _row(night, folder)
        rows.append(row)
        say(f"  {_ended(row)}")
        if night.name == WELL:
            first = status

        report = {"sealed": sealed, "seed": seed, "hooks": sorted(played), "nights": rows}
        (out / REPORT).write_text(json.dumps(report, indent=2, ensure_ascii=False) + "\n", encoding="utf-8")

    broken = any(row["violations"] for row in rows)
    return first if first in (BROKEN, STOPPED) or not broken else VIOLATION


def _row(night: Night, folder: Path) -> dict[str, Any]:
    record, judgement = (_read(folder / name) for name in (RECORD, REFEREE))
    availability = judgement.get("availability", {})
    return {
        "name": night.name,
        "mishap": night.mishap,
        "faults": night.faults,
        # A server that lacks an update must not keep the others from theirs, at a site that requires a rehearsal.
        "outcome": "done" if record.get("lacking") else record.get("outcome"),
        "not_back": judgement.get("not_back", []),
        "without_mail": judgement.get("without_mail", []),
        "problems": [{key: each.get(key) for key in ("host", "what", "remedy")} for each in record.get("problems", [])],
        "outages": {name: found for name, found in availability.items() if found["times"]},
        "violations": judgement.get("violations", []),
        "hooks": read_notes(folder),
    }


def _ended(row: dict[str, Any]) -> str:
    if row["outcome"] is None:
        return f"the run ended without a record; see {OUTPUT} in {row['name']}"
    away = "; ".join(row["not_back"])
    return f"{row['outcome']}; " + (f"not back in service: {away}" if away else "all servers are back in service")


def _read(path: Path) -> dict[str, Any]:
    try:
        return read_object(path)
    except OSError:
        return {}


@contextmanager
def _progress(folder: Path, say: Say) -> Iterator[None]:
    """Report the progress of the run while the block lasts."""
    over = threading.Event()

    def look() -> None:
        told = ""
        while not over.wait(_LOOK):
            numbered = [step for step in _read(folder / RECORD).get("steps", []) if step.get("of")]
            if numbered and numbered[-1]["words"] != told:
                told = numbered[-1]["words"]
                say(f"  step {numbered[-1]['index'] + 1} of {numbered[-1]['of']}: {told}")

    watcher = threading.Thread(target=look, daemon=True)
    watcher.start()
    try:
        yield
    finally:
        over.set()
        watcher.join()
