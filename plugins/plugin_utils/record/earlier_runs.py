"""Adds the stopped run of the same approved plan to a record, so that it shows the whole change."""

from __future__ import annotations

from collections.abc import Mapping

from .data_format import Availability, ChangeRecord, Closing, FinalServer, RecordedHost, RecordedOutage
from .folder import WRONG_FORM
from .times import moment, stamp


def with_earlier_run(record: ChangeRecord, earlier: ChangeRecord | None) -> ChangeRecord:
    """Return a record with the first levels, the KB articles and the outages of the run that it continues, if any."""
    if not earlier or not _continues(record, earlier):
        return record
    try:
        run = {"run_id": earlier["run_id"], "job": earlier["job"], "started": _time(earlier["started"])}
        return {
            **record,
            "earlier_runs": [*earlier["earlier_runs"], run],
            "installs": sorted({*earlier["installs"], *record["installs"]}),
            "hosts": {name: _host(each, earlier["hosts"].get(name)) for name, each in record["hosts"].items()},
            "restarts": [
                *({"host": str(each["host"]), "at": _time(each["at"])} for each in earlier["restarts"]),
                *record["restarts"],
            ],
            "restarted": [*({**each, "at": _time(each["at"])} for each in earlier["restarted"]), *record["restarted"]],
            "closing": record["closing"] and _closing(record["closing"], earlier["closing"]),
            "servers": _outages(record["servers"], earlier["servers"]),
            "sets": _outages(record["sets"], earlier["sets"]),
            "virtual_servers": _outages(record["virtual_servers"], earlier["virtual_servers"]),
            "databases": _outages(record["databases"], earlier["databases"]),
        }
    except WRONG_FORM:
        # Somebody has edited the file. It stays in the folder.
        return record


def _continues(record: ChangeRecord, earlier: ChangeRecord) -> bool:
    """Return whether a run continues another. A digest alone does not tell: next month's plan may have the same."""
    if record["check_mode"] or earlier["outcome"] != "stopped" or not record["approved_digest"]:
        return False
    relaunched = bool(record["workflow"]) and record["workflow"] == earlier["workflow"]
    return record["approved_digest"] == earlier["approved_digest"] and bool(relaunched or record["plan"].get("resumes"))


def _host(own: RecordedHost, earlier: RecordedHost | None) -> RecordedHost:
    if not earlier:
        return own
    articles = [*earlier.get("articles", ()), *own.get("articles", ())]
    host: RecordedHost = {**own, "before": {**earlier["before"]}}
    return {**host, "articles": articles} if articles else host


def _closing(own: Closing, earlier: Closing | None) -> Closing:
    if not earlier:
        return own
    before = {name: each["away"] for name, each in earlier["servers"].items() if each["in_service"]}
    servers: dict[str, FinalServer] = {
        name: {**each, "away": before.get(name, 0) + each["away"]} for name, each in own["servers"].items()
    }
    return {**own, "servers": servers}


def _time(text: str) -> str:
    """Return a time of the file. Raises ValueError for anything else, so that no page is built from it."""
    return stamp(moment(text))


def _outages(own: Mapping[str, Availability], earlier: Mapping[str, Availability]) -> dict[str, Availability]:
    """Return the outages of both runs. The later one has found by itself what was still unavailable."""
    merged = dict(own)
    for name, then in earlier.items():
        ended: list[RecordedOutage] = [
            {**each, "from": _time(each["from"]), "to": _time(each["to"])} for each in then["outages"] if each["to"]
        ]
        now = own.get(name, {"outages": []})
        merged[name] = {**then, **now, "outages": [*ended, *now["outages"]]}
        if "moves" in then:
            merged[name]["moves"] = then["moves"] + now.get("moves", 0)
    return merged
