# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""If the doctor passes, no later reading is a surprise."""

import re
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.protocols import wmi, wmi_tasks
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import EDGE, PAIR, SINGLE, estate

PROGRAMS = (
    r"\b(reg query|sc q\w+|schtasks /query(?: /v)?|certutil -hashfile|net localgroup|findstr|find|dir|type|for)\b"
)


def kinds_of(call: dict[str, Any]) -> set[str]:
    """Return the kinds of a call: a cmdlet, a query of WMI without its condition, a search, or programs of cmd.exe."""
    text = call["call"]
    if call["channel"] == "shell":
        return {text.split()[0] + (" -Status" if " -Status" in text else "")}
    if call["channel"] == "smtp":
        # The doctor sends no message. It only asks whether the server would accept one.
        return set()
    if call["channel"] != "winrm":
        return {f"{call['channel']} {text}"}
    if text.startswith("WMI SELECT"):
        return {text.partition(" WHERE ")[0]}
    return {text.split()[1]} if text.startswith("WMI ") else set(re.findall(PROGRAMS, text))


def readings(calls: Iterable[dict[str, Any]]) -> set[str]:
    return {kind for call in calls if not call["changes"] for kind in kinds_of(call)}


@pytest.mark.parametrize("written", [PAIR, SINGLE, EDGE], ids=["DAG", "standalone", "Edge"])
def test_the_doctor_makes_each_kind_of_reading_of_an_update(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], written: dict[str, Any]
) -> None:
    with estate(written, tmp_path) as here:
        # An Edge Transport server alone has no organization in the directory.
        extra = {"mailops_exchange_directory": {}} if written is EDGE else {}
        doctor = here.bench.run("doctor", extra=extra)
        said = capsys.readouterr().out
        assert doctor.status == 0, said
        assert "DOCTOR" in said, said
        assert "cannot be read" not in said, said
        applied = here.bench.run(extra=extra)
    assert applied.status == 0
    assert len(readings(applied.calls)) > 15
    assert readings(applied.calls) - readings(doctor.calls) == set()


@pytest.mark.parametrize(
    ("cmdlet", "field", "status"),
    [
        ("Get-DatabaseAvailabilityGroup", "OperationalServers", 2),
        ("Get-MailboxDatabaseCopyStatus", "Status", 2),
        ("Get-HealthReport", "AlertValue", 0),
    ],
)
def test_an_answer_that_cannot_be_read_fails_only_if_an_update_needs_it(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], cmdlet: str, field: str, status: int
) -> None:
    fault = {"host": "ex1", "on": f"answer {cmdlet} {field}", "do": "missing"}
    with estate(PAIR, tmp_path, fault) as here:
        doctor = here.bench.run("doctor", limit=["ex1"])
    said = " ".join(capsys.readouterr().out.split())
    assert doctor.status == status, said
    assert "cannot be read" in said, said
    assert field in said, said


@pytest.mark.parametrize("schtasks_works", [True, False], ids=["schtasks", "neither"])
def test_an_unknown_form_of_a_tasks_result_is_not_blamed_on_the_account(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch, *, schtasks_works: bool
) -> None:
    answer = f"<p:cmdletOutput>done</p:cmdletOutput>{wmi_tasks.RETURNS_0}"
    method = wmi_tasks.Method(lambda *unused: answer, changes=False)
    monkeypatch.setitem(wmi.METHODS, (wmi_tasks.SCHEDULER, "ps_scheduledtask", "GetInfoByName"), method)
    faults = [] if schtasks_works else [{"host": "ex2", "on": "answer schtasks.exe", "do": "missing", "times": 1000}]
    with estate(SINGLE, tmp_path, *faults) as here:
        doctor = here.bench.run("doctor")
    said = " ".join(capsys.readouterr().out.split())
    assert (doctor.status, "cannot be read" in said) == ((0, False) if schtasks_works else (2, True)), said
    assert "cannot log on" not in said
    assert "batch job" not in said
