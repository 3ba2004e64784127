# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The final state in a record: a line for each server and each database, to be checked in a minute."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ..rolling.data_format import Plan
from ..updates.task_updates import names
from .data_format import ChangeRecord, EstateStatus, FinalDatabase, FinalServer, RecordedHost, RecordedStep
from .service_gaps import Gap
from .times import duration, seconds_between

WEB = "web"
_ANSWERS = {True: "yes", False: "NO", None: "unknown"}


def protocols(facts: Mapping[str, Any]) -> dict[str, str] | None:
    """Return what clients reach over the web on a server: page -> problem, or empty. None if that is unknown."""
    pages = (facts.get("found") or {}).get(WEB)
    return {str(name): str(why) for name, why in pages.items()} if isinstance(pages, Mapping) else None


def databases(copies: Mapping[str, Any]) -> dict[str, FinalDatabase]:
    """Return the databases with the keys of the record."""
    return {
        str(name): {
            "active": each.get("active"),
            "mounted": each.get("mounted"),
            "copies": each.get("copies"),
            "healthy": each.get("healthy"),
        }
        for name, each in copies.items()
        if isinstance(each, Mapping)
    }


def lacking(plan: Plan, steps: Iterable[RecordedStep]) -> dict[str, list[str]]:
    """Return host -> updates of the plan that have not been installed on it."""
    done = {(step["host"], step["object"]) for step in steps if _is_installed(step)}
    lacks: dict[str, list[str]] = {}
    for step in plan["steps"]:
        if step["step"] == "install_update" and (step["host"], step["object"]) not in done:
            lacks.setdefault(step["host"], []).append(step["object"])
    return lacks


def _is_installed(step: RecordedStep) -> bool:
    return (step["step"], step["status"]) == ("install_update", "ok")


def servers(
    hosts: Iterable[str],
    away: Mapping[str, Sequence[Gap]],
    web: Mapping[str, dict[str, str] | None],
    lacks: Mapping[str, list[str]],
    standing: EstateStatus | None,
    now: str,
) -> dict[str, FinalServer]:
    """Return host -> ``in_service``, ``away`` (seconds), ``protocols`` and ``lacks``.

    away: outages of each host. One without an end still lasts at the time ``now``. standing: the status that a stopped
    run has read at its end.
    """
    asked = (standing or {}).get("servers") or {}
    final: dict[str, FinalServer] = {}
    for host in hosts:
        gaps = away.get(host, ())
        stands = asked.get(host) or {}
        out = stands.get("service") == "out" or stands.get("exchange") == "stopped"
        final[host] = {
            "in_service": not out and all(gap.end is not None for gap in gaps),
            "away": round(sum(seconds_between(gap.begin, gap.end or now) for gap in gaps)),
            "protocols": web.get(host),
            "lacks": lacks.get(host, []),
        }
    return final


def new_articles(host: RecordedHost) -> list[str]:
    """Return the KB articles that are new on a host of the record: those that it lists, or its tasks have reported."""
    before, after = host["before"].get("hotfixes") or [], (host.get("predicted") or host["after"]).get("hotfixes") or []
    return list(dict.fromkeys([*(fix for fix in after if fix not in before), *names(host.get("articles") or ())]))


def has_servers_left(record: ChangeRecord) -> bool:
    """Return whether servers that the last run of a change has left out, as by a limit, still lack updates."""
    if not (record["earlier_runs"] and record["closing"] and record["observed"]):
        return False
    of_last_run = record["observed"]["servers"]
    return any(final["lacks"] for host, final in record["closing"]["servers"].items() if host not in of_last_run)


def one_copy(final: Mapping[str, FinalDatabase]) -> list[str]:
    """Return the databases with several copies of which no other one could take over."""
    return [name for name, each in final.items() if len(each["copies"] or []) > 1 and len(each["healthy"] or []) < 2]


def server_rows(record: ChangeRecord, versions: Mapping[str, str]) -> list[dict[str, str]]:
    """Return the servers as rows of a page. versions: host -> text of its level."""
    rows = []
    for name, each in record["closing"]["servers"].items() if record["closing"] else ():
        restarted = any(restart["host"] == name for restart in record["restarts"])
        rows.append(
            {
                "name": name,
                "version": versions.get(name, ""),
                "serves": _ANSWERS[each["in_service"]],
                "protocols": _describe_client_access(each["protocols"]),
                "away": "unknown: it restarted unexpectedly" if restarted else _describe_time_away(each),
                "not_known": each.get("not_known", ""),
                "lacks": ", ".join([*each["lacks"], *(f"{newer} (newer)" for newer in each.get("newer", [])[-1:])]),
            }
        )
    return rows


def _describe_client_access(pages: Mapping[str, str] | None) -> str:
    if not pages:
        return "not tested"
    failing = [page for page, problem in pages.items() if problem]
    return f"not {', '.join(failing)}" if failing else "all"


def _describe_time_away(server: FinalServer) -> str:
    if server.get("not_known"):
        return "unknown"
    if server["away"]:
        return duration(server["away"])
    return "never" if server["in_service"] else "unknown"


def database_rows(record: ChangeRecord) -> list[dict[str, str]]:
    """Return the databases as rows of a page."""
    return [
        {
            "name": name,
            "active": each["active"] or "unknown",
            "mounted": _ANSWERS.get(each["mounted"], "unknown"),
            "copies": f"{len(each['healthy'] or [])} of {len(each['copies'] or [])}",
        }
        for name, each in (record["closing"]["databases"].items() if record["closing"] else ())
    ]
