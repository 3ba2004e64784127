# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The report on missing updates, for people and programs: a table, a page, and metrics for Prometheus."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ..updates.catalogue_age import describe_age
from ..updates.patches import Row
from ..updates.verdict import MISSING, PATCHED, WORDS
from ..updates.windows_notices import left_out
from .expected_outages import summarise_names
from .report import environment
from .times import moment
from .verdicts import STYLES, count_verdicts
from .wrapping import wrap_text

HEADINGS = ("Server", "Verdict", "Exchange", "Build", "Missing", "Support")
_OF_OFFER = ("kb", "title", "reason")
_GAUGES = {
    "exchange_patch_verdict": "1 for the server's verdict, which is patched, missing or not_known; 0 for the others.",
    "exchange_patch_verdict_reason": "Why the server does not count as patched; the value is always 1.",
    "exchange_patch_harmful_updates": "How many updates the server has that are known to harm Exchange.",
    "exchange_patch_windows_updated_timestamp_seconds": "The day on which the newest Windows update was installed.",
    "exchange_patch_info": "The server's Exchange; the value is always 1.",
    "exchange_patch_lacking_updates": "How many updates the server lacks.",
    "exchange_patch_lacking_update_info": "An update of Exchange that the server lacks; the value is always 1.",
    "exchange_patch_left_out": "An update that Windows Update offers and that is not installed; the value is always 1.",
    "exchange_patch_remarks": "How many things on the server need attention.",
    "exchange_patch_supported": "Whether Microsoft supports the product today.",
    "exchange_patch_catalogue_outdated": "Whether a Patch Tuesday has passed since the date of the catalogue.",
    "exchange_patch_read": "Whether the server could be read.",
    "exchange_patch_looked_timestamp_seconds": "When the servers were looked at.",
}


def summary(rows: Sequence[Row]) -> str:
    """Return the verdicts in a sentence, and whether there is more to read about a patched server."""
    patched = [row for row in rows if row["verdict"] == PATCHED]
    sentence = f"{count_verdicts(rows)}."
    if rows and len(patched) == len(rows) and all(row["complete"] for row in rows):
        who, are = ("The server has", "is") if len(rows) == 1 else (f"All {len(rows)} servers have", "are")
        sentence = f"{who} the specified updates, and {are} patched."
    if newer := [row["host"] for row in patched if row["lacks"]]:
        sentence += f" Newer updates are available for {summarise_names(newer)}: see the column Missing."
    if remarked := [row["host"] for row in patched if row["remarks"]]:
        sentence += f" See the remarks on {summarise_names(remarked)}."
    if unproven := [row["host"] for row in rows if row["verdict"] != PATCHED and not row["fails"]]:
        sentence += f" WARNING: see the reasons for {summarise_names(unproven)}, which do not fail verify."
    return sentence


def cells(row: Row) -> tuple[str, str, str, str, str, str]:
    """Return the cells of a server, in the order of ``HEADINGS``."""
    if row["state"] == "unknown":
        return row["host"], WORDS[row["verdict"]], "", "", "", ""
    missing = len(row["lacks"])
    parts = [f"{row['newest']}{f' and {missing - 1} earlier' if missing > 1 else ''}"] if missing else []
    if more := len(row["lacks_articles"]):
        parts.append(row["lacks_articles"][0] if more == 1 else f"{more} KB articles")
    nothing = "nothing" if row["supported"] else "nothing (no more updates)"
    if row["verdict"] == MISSING:
        nothing = "see the reasons"
    elif row["verdict"] != PATCHED or (row["patch_tuesday"] and not row["silence_is_proof"]):
        nothing = "nothing known"
    until = row["supported_until"]
    support = "yes" if until is None else f"{'until' if row['supported'] else 'ended'} {until}"
    return row["host"], WORDS[row["verdict"]], row["exchange"], row["build"], "; ".join(parts) or nothing, support


def table(rows: Sequence[Row], width: int = 0) -> list[str]:
    """Return the report for the terminal.

    Remarks follow the line of their server. Below the table are the updates to get. width: columns of the terminal, or
    0 to keep long lines.
    """
    shown = [HEADINGS, *map(cells, rows)]
    widths = [max(len(line[column]) for line in shown) for column in range(len(HEADINGS))]
    lines = ["  ".join(cell.ljust(width) for cell, width in zip(line, widths, strict=True)).rstrip() for line in shown]
    table_lines = [lines[0]]
    for row, line in zip(rows, lines[1:], strict=True):
        table_lines += [line, *(wrap_text(f"    {each}", width, hang=0) for each in _below(row))]
    to_get = [wrap_text(each, width) for each in dict.fromkeys(row["to_get"] for row in rows) if each]
    return [
        *table_lines,
        "",
        *to_get,
        *([""] if to_get else []),
        wrap_text(f"{summary(rows)} {describe_age(rows)}".rstrip(), width),
    ]


def _below(row: Row) -> list[str]:
    """Return the sentences below the line of a server."""
    reasons = [reason["text"] for reason in row["reasons"]]
    # The reason already names an offered update of Exchange.
    named = any(reason["code"] == "offered" for reason in row["reasons"])
    offers = [left_out(offer) for offer in row["left_out"] if not (named and offer["reason"] == "exchange")]
    offers = [text for text in offers if text not in (row["doubt"] or "")]
    return list(dict.fromkeys(filter(None, [*reasons, *row["remarks"], row["source"], *offers])))


def page(rows: Sequence[Row], at: str) -> str:
    """Return the report as an HTML page, which loads nothing from elsewhere."""
    shown = [{**row, "cells": cells(row), "below": _below(row), "style": STYLES[row["verdict"]]} for row in rows]
    return environment().get_template("patches.html.j2").render(
        rows=shown, headings=HEADINGS, summary=summary(rows), age=describe_age(rows), at=at
    )  # fmt: skip


def metrics(rows: Sequence[Row], at: str) -> str:
    """Return the report for the textfile collector of Prometheus' node exporter [V, its text format]."""
    lines: list[str] = []
    for name, meaning in _GAUGES.items():
        lines += [f"# HELP {name} {meaning}", f"# TYPE {name} gauge"]
        if name == "exchange_patch_looked_timestamp_seconds":
            lines.append(f"{name} {moment(at).timestamp():.0f}")
        lines += [f"{name}{{{_labels(labels)}}} {value}" for labels, value in _values(name, rows)]
    return "\n".join(lines) + "\n"


def _values(name: str, rows: Sequence[Row]) -> Iterator[tuple[Mapping[str, Any], int]]:
    for row in rows:
        host, known = {"host": row["host"]}, row["state"] != "unknown"
        if name == "exchange_patch_verdict":
            yield from (({**host, "verdict": each}, int(each == row["verdict"])) for each in WORDS)
        elif name == "exchange_patch_verdict_reason":
            codes = dict.fromkeys(reason["code"] for reason in row["reasons"])
            yield from (({**host, "reason": code}, 1) for code in codes)
        elif name == "exchange_patch_read":
            yield host, int(known)
        elif known and name == "exchange_patch_harmful_updates":
            yield host, len(row["harmful"])
        elif row["windows_updated"] and name == "exchange_patch_windows_updated_timestamp_seconds":
            yield host, int(moment(f"{row['windows_updated']}T00:00:00+00:00").timestamp())
        elif known and name == "exchange_patch_info":
            yield {**host, **{key: row[key] or "" for key in ("product", "cumulative_update", "build")}}, 1
        elif known and name == "exchange_patch_lacking_updates":
            yield host, len(row["lacks"]) + len(row["lacks_articles"])
        elif known and name == "exchange_patch_lacking_update_info":
            yield from (({**host, "update": update, "url": url}, 1) for update, url in row["links"].items())
        elif known and name == "exchange_patch_left_out":
            # Prometheus refuses a file that has the same labels twice.
            for labels in dict.fromkeys(tuple((key, each[key]) for key in _OF_OFFER) for each in row["left_out"]):
                yield {**host, **dict(labels)}, 1
        elif known and name == "exchange_patch_remarks":
            yield host, len(row["remarks"])
        elif known and name == "exchange_patch_catalogue_outdated":
            yield host, int(bool(row["patch_tuesday"]))
        elif known and name == "exchange_patch_supported":
            yield host, int(row["supported"])


def _labels(labels: Mapping[str, Any]) -> str:
    return ",".join(f'{name}="{_escape_label(str(value))}"' for name, value in labels.items())


def _escape_label(value: str) -> str:
    return value.replace("\\", r"\\").replace('"', r"\"").replace("\n", r"\n")
