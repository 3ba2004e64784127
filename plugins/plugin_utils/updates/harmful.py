# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Updates of Windows and Exchange that harm Exchange: whether a server has or gets one, and the remedy.

The list is in ``exchange/data/harmful_updates.yml``. A catalogue file can add to it.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any, NotRequired, TypedDict

from ..formats.articles import Article
from ..formats.host import HostFacts
from ..formats.update import Update
from .versions import is_modern, version_tuple

_FirstHarmfulBuild = TypedDict("_FirstHarmfulBuild", {"from": str}, total=False)


class HarmfulUpdate(_FirstHarmfulBuild):  # pylint: disable=inherit-non-class
    """A KB article that does harm, ``from`` one build ``until`` the first one without the problem."""

    until: str
    repaired_by: NotRequired[str | None]


class Workaround(TypedDict, total=False):
    """A measure that helps until an update repairs the harm."""

    do: str
    registry: dict[str, str | int]
    """The ``value`` and its ``data`` that show it on a server."""


class Harm(TypedDict):
    """An entry of ``harmful_updates.yml``."""

    harm: str
    updates: dict[str, HarmfulUpdate]
    meanwhile: NotRequired[Workaround]


def comparable_build_numbers(build: object) -> tuple[int, ...]:
    """Return a build as numbers: ``20348.5870`` -> (20348, 5870), or () for anything else."""
    numbers = version_tuple(build)
    return numbers if len(numbers) in (2, 4) else ()


def harm_on_server(
    harms: Mapping[str, Harm], builds: Sequence[object], articles: Collection[str], registry: Mapping[str, Any]
) -> Iterator[tuple[str, str]]:
    """Yield what harms a server now, and the remedy. ``builds``: those of its Windows and its Exchange, if known.

    ``articles``: the installed updates of Windows. ``registry``: registry values, by their names in small letters. A
    server with the workaround is left out.
    """
    server_builds = [comparable_build_numbers(build) for build in builds]
    for harm in harms.values():
        if _has_workaround(harm, registry):
            continue
        for article, update in harm["updates"].items():
            if _is_affected(update, server_builds, is_listed=article in articles):
                yield f"it has {article} and {harm['harm']}", _remedy(harm, update)


def _is_affected(update: HarmfulUpdate, server_builds: Sequence[tuple[int, ...]], *, is_listed: bool) -> bool:
    """Return whether a server has a harmful update and no repair. ``is_listed``: Windows lists it as installed."""
    repaired_build = comparable_build_numbers(update["until"])
    comparable_build = next((build for build in server_builds if build[:-1] == repaired_build[:-1]), None)
    if comparable_build is None:
        return is_listed
    if comparable_build >= repaired_build:
        return False
    return is_listed or (bool(update.get("from")) and comparable_build >= comparable_build_numbers(update["from"]))


def describe_harm(harms: Mapping[str, Harm], facts: HostFacts, *, only_windows: bool = False) -> list[str]:
    """Return a sentence with its remedy for each update that harms a server now. ``facts``: its data."""
    exchange = facts["exchange"]
    if not is_modern(exchange) or exchange["role"] == "tools":
        return []
    builds = [exchange.get("windows_build"), None if only_windows else exchange["build"]]
    findings = harm_on_server(harms, builds, exchange["hotfixes"], facts.get("against_harm", {}))
    return [f"{problem[:1].upper()}{problem[1:]}. {remedy}" for problem, remedy in findings]


def harm_from_updates(harms: Mapping[str, Harm], updates: Sequence[Update | Article]) -> Iterator[tuple[str, str]]:
    """Yield what will harm a server after these updates, and the remedy."""
    articles = {str(update["kb"]) for update in updates}
    for harm in harms.values():
        for article, update in harm["updates"].items():
            if article in articles and update.get("repaired_by") not in articles:
                yield f"this run installs {article}, with which a server {harm['harm']}", _remedy(harm, update)


def _has_workaround(harm: Harm, registry: Mapping[str, Any]) -> bool:
    expected = harm.get("meanwhile", {}).get("registry")
    return expected is not None and registry.get(str(expected["value"]).lower()) == expected["data"]


def _remedy(harm: Harm, update: HarmfulUpdate) -> str:
    repair = update.get("repaired_by")
    workaround = str(harm.get("meanwhile", {}).get("do") or "")
    if repair and workaround:
        return f"Install {repair} or a later update; until then {workaround}."
    if repair:
        return f"Install {repair} or a later update."
    if workaround:
        return f"{workaround[:1].upper()}{workaround[1:]}."
    return "See the update's KB article."
