# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replay what real servers answered: each file in `captures` tests preflight and plan.

A new capture only has to be copied to that folder.
"""

import json
import re
import stat
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.rehearsal.playbook import CALLBACKS

from ...support.playbooks.rehearsal import LIMIT, ROOT, Run, Serving, serving

CAPTURES = sorted(ROOT.glob("tests/lab/captures/*.capture"))
#: Capture -> the results of ``gates`` other than "passed". This one has no answers on restarts.
VERDICTS = {
    "two-members": {("information", "rollback"), ("warning", "pending_restart")},
}
#: Servers, databases, a site and a domain whose names are ordinary words, parts of others, or not ASCII. The last two
#: servers are reached over SMB and RPC, and their names occur in their registry and files.
AWKWARD: dict[str, Any] = {
    "speed": 0,
    "update": ["exchange55-kb894689", "exchange2000-kb870540", "exchange-2026-10-su"],
    "domain": "mail.example",
    "controllers": {"dc": {}},
    "hosts": {
        "mail": {"product": "2019", "site": "Zürich"},
        "exchange": {"product": "2019", "site": "Zürich"},
        "mail10": {"product": "se"},
        "gwdonau": {"os": "nt4", "service_pack": 4, "services": {"MSExchangeIMC": "running"}},
        "store": {
            "os": "2000",
            "service_pack": 3,
            "services": {"WaldmeisterScan": "running"},
            "event_logs": {"Application": {"size_kb": 64, "days": 5}},
        },
    },
    "dags": {
        "DAG": {
            "members": ["mail", "exchange"],
            "witness": "dc",
            "databases": {
                "Mailbox": {"copies": ["mail", "exchange"]},
                "Kunden München": {"copies": ["exchange", "mail"]},
            },
        }
    },
    "organizations": {"auwald": ["gwdonau"], "mail": ["store"], "tailspin": ["mail", "exchange", "mail10"]},
}
NAMES = "zürich|kunden|münchen|mail10|exadmin|gwdonau|auwald|waldmeister"


class Replayed(Serving):
    """A capture that is replayed. It has no journal."""

    calls: list[dict[str, Any]] = []  # type: ignore[assignment]


@contextmanager
def replaying(folder: Path, capture: Path, *, whole: bool = False) -> Iterator[Replayed]:
    """Replay a capture. ``whole``: it must answer all requests, which is not true for later releases."""
    out = folder / "replay"
    lab = [sys.executable, "-m", "lab"]
    subprocess.run([*lab, "replay", str(capture), "--out", str(out), "--detach"], cwd=ROOT, check=True, timeout=LIMIT)
    try:
        yield Replayed(out)
    finally:
        stop = [*lab, "stop", "--out", str(out)]
        said = subprocess.run(stop, cwd=ROOT, check=True, timeout=LIMIT, capture_output=True, text=True).stdout
    assert "in the capture" in said
    assert not whole or said == "Every request had a response in the capture.\n"


def gates(run: Run) -> set[tuple[str, str]]:
    """Return the results of the preflight checks, except for those that depend on confirmations or trials."""
    found = [("overridden" if row["overridden"] else row["result"], row["id"]) for row in run.record["gates"]]
    left_out = ("package", "setup_account", "release_notes", "backup_system_state")
    return {(result, gate) for result, gate in found if gate not in left_out}


def steps(lab: Serving) -> list[tuple[str, str, bool]]:
    """Return the steps of the last plan without names, and without those for packages, which depend on the site."""
    plan = json.loads((lab.out / "record" / "plan.json").read_text(encoding="utf-8"))
    return [(step["step"], step["phase"], step["changed"]) for step in plan["steps"] if step["step"] != "stage_package"]


@pytest.mark.parametrize("capture", CAPTURES, ids=lambda path: path.stem)
def test_preflight_and_plan_run_on_what_servers_answered(capture: Path, tmp_path: Path) -> None:
    with replaying(tmp_path, capture) as replayed:
        judged = replayed.play("preflight")
        assert {verdict for verdict in gates(judged) if verdict[0] != "passed"} == VERDICTS[capture.stem]
        assert {("passed", "version_path"), ("passed", "disk_space"), ("passed", "health_readable")} <= gates(judged)
        planned = replayed.play("plan")
        assert planned.record["outcome"] == "planned", planned.output
        for run in (judged, planned):
            assert "Traceback" not in run.output


def test_a_capture_says_what_the_servers_said_and_not_who_they_are(tmp_path: Path) -> None:
    capture = tmp_path / "home.capture"
    with serving(tmp_path, AWKWARD) as lab:
        lab.play("plan")
        planned, judged = steps(lab), lab.play("preflight", record="gates")
        told = lab.play("doctor", "-e", f"capture={capture}", record="capture")
        inventory = yaml.safe_load(lab.inventory.read_text(encoding="utf-8"))

    assert told.status == 0, told.output
    assert f"The servers' responses are saved in {capture}:" in told.output
    assert stat.S_IMODE(capture.stat().st_mode) == 0o600
    text = capture.read_text(encoding="utf-8")
    assert not re.search(NAMES, text, re.IGNORECASE)

    variables = inventory["all"]["children"]["exchange_servers"]["vars"]
    secrets = {value for name, value in variables.items() if name.endswith("password")}
    assert len(secrets) == 3
    assert not [secret for secret in secrets if secret in text]

    with replaying(tmp_path, capture, whole=True) as replayed:
        replayed.play("plan")
        assert len(planned) > 24
        assert sorted(steps(replayed)) == sorted(planned)
        checked = replayed.play("preflight", record="gates")
        # A capture has no confirmations, and only one proves a backup of Exchange 5.5.
        assert gates(checked) == gates(judged) | {("failed", "backup_databases")}
        backups = [row for row in checked.record["gates"] if row["id"] == "backup_databases"]
        assert ["5.5" in row["observed"] for row in backups if row["result"] == "failed"] == [True]


def test_a_replay_dials_no_address_or_name_that_it_reads_in_the_capture(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The capture has the address of a virtual server, and the name of a server whose remote shell did not answer."""
    estate = {
        "speed": 0,
        "update": ["exchange2003-sp2", "exchange-2026-10-su"],
        "mail_test": "mailtest@contoso.example",
        "hosts": {"n1": {"cluster": "mail"}, "n2": {"cluster": "mail"}, "ex1": {"product": "se"}},
        "clusters": {"mail": {"virtual_servers": {"EVS1": {"owner": "n1"}}}},
        "organizations": {"contoso": ["n1", "n2"], "tailspin": ["ex1"]},
    }
    capture = tmp_path / "home.capture"
    with serving(tmp_path, estate) as lab:
        lab.play("doctor", "-e", f"capture={capture}")
    content = yaml.safe_load(capture.read_text(encoding="utf-8"))
    content["answers"] = [answer for answer in content["answers"] if "cmdlet" not in answer]
    capture.write_text(yaml.safe_dump(content), encoding="utf-8")

    # One of these callbacks refuses such a connection, and the output then has its words.
    monkeypatch.setenv("ANSIBLE_CALLBACK_PLUGINS", str(CALLBACKS))
    with replaying(tmp_path, capture) as replayed:
        options = ("-e", "mail_test=mailtest@contoso.example")
        outputs = [replayed.play(playbook, *options).output for playbook in ("doctor", "preflight")]

    assert "DOCTOR" in outputs[0]
    assert not re.search(r"outside\s+this\s+machine|does\s+not\s+resolve|server\d+\.\S+/PowerShell", " ".join(outputs))
