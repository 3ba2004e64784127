"""Three months by the scheduled workflow, with the guide's variables and an inventory that nobody touches."""

import json
import os
import re
import shutil
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import inventory, stand_ins
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.tests.lab.awx import awx_guide as guide
from ansible_collections.mailops.exchange.tests.support.data.signed_packages import needs_osslsigncode
from ansible_collections.mailops.exchange.tests.support.estates import new_update as job
from ansible_collections.mailops.exchange.tests.support.estates.new_update import installed  # noqa: F401
from ansible_collections.mailops.exchange.tests.support.playbooks.awx_jobs import Job, Jobs, Templates, Workflow
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT, Serving, write
from ansible_collections.mailops.exchange.tests.support.services.awx_api import Awx, serve

WORKFLOW = "Exchange maintenance"
ESTATE = {
    **{key: job.ESTATE[key] for key in ("speed", "weather", "packages")},
    "update": [job.KEY, "windows-updates"],
    "hosts": {"ex1": {**job.MEMBER, "windows_updates": []}},
}


def set_up(folder: Path) -> Awx:
    """Return an AWX that is set up for every month."""
    awx = Awx()
    awx.add("organizations", name="Default")
    guide.add_notifications(awx)
    for user in guide.USERS.values():
        awx.add("teams", name=user.team, organization=1)
    chosen = {name: guide.of_the_guide()[f"awx_setup_{name}"] for name in ("project", "teams", "notifications")}
    with serve(awx):
        guide.set_up(
            awx, folder, {f"awx_setup_{name}": each for name, each in chosen.items()} | guide.of_the_guide("monthly")
        )
    return awx


def write_project(lab: Lab, folder: Path, opens: datetime) -> Serving:
    """Write an inventory without confirmations, whose weekly window opens at that time."""
    (folder / "packages").mkdir()
    servers = inventory(lab, folder)["all"]["children"]["exchange_servers"]
    for name in ("update", "statements"):
        del servers["vars"][f"mailops_exchange_{name}"]
    servers["vars"] |= {
        "mailops_exchange_catalogue": [str(folder / "packages"), str(write(folder, "lab.yml", stand_ins(lab)))],
        "mailops_exchange_start_after": f"{opens:%A %H:%M} UTC",
        "mailops_exchange_stop_after": "+12h",
        "mailops_exchange_overrides": [{"gate": "backup_system_state", "reason": "The backup team monitors it."}],
    }
    return Serving(write(folder / "project", "inventory.yml", {"exchange_servers": servers}).parent)


def words(page: str) -> str:
    return " ".join(re.sub(r"\x1b\[[\d;]*m", "", page).split())


@guide.NEEDS_MODULES
@needs_osslsigncode
def test_three_months_by_the_schedule(tmp_path: Path, installed: Path, monkeypatch: pytest.MonkeyPatch) -> None:  # noqa: F811
    awx, records = set_up(tmp_path), tmp_path / "records"
    shutil.copytree(ROOT / "lab", installed / job.COLLECTION / "lab")
    monkeypatch.setenv("ANSIBLE_COLLECTIONS_PATH", f"{installed}:{os.environ['ANSIBLE_COLLECTIONS_PATH']}")
    opens = datetime.now(UTC) - timedelta(minutes=5)
    with Lab(complete(ESTATE)) as lab:
        host, jobs = lab.world.hosts["ex1"], Jobs(write_project(lab, tmp_path, opens), tmp_path, mounted=records)
        templates, requests = Templates(awx, jobs), list[str]()

        def launch(user: Any = None, *, approve: bool = True, **answers: str) -> Workflow:
            def read(done: dict[str, Job]) -> bool:
                page = templates.page(guide.APPROVER, done["dress_rehearsal"])
                requests.append(words(page.partition("TO BE APPROVED")[2]))
                return approve

            ended = templates.workflow(user, answers, guide.APPROVER, read, {})
            # pytest shows this after a failure.
            print(*(each.output for each in ended.values()), sep="\n")
            return ended

        def release(number: str, product: str = "Windows Server", **more: str) -> None:
            host.more.update_client.offer(number, title=f"Security Update For {product} ({number})", **more)

        # Windows updates.
        release("KB9900201")
        first = launch()
        assert first.notifications == [(WORKFLOW, "success")]
        assert "KB9900201" in host.hotfixes
        assert "Windows Server (KB9900201) (ex1)" in requests[-1]
        assert f"Start: {opens:%F %H:%M}" in requests[-1]
        record = json.loads((records / "record.json").read_text(encoding="utf-8"))
        assert record["outcome"] == "done"
        assert record["schedule"] == f"{WORKFLOW} after Patch Tuesday"
        assert record["workflow"] == "1"
        assert record["approved_digest"] == first["plan"].artifacts["approved_plan"]
        assert record["window"]["start"].startswith(f"{opens:%F %H:%M}")

        # Nothing to do.
        second = launch()
        assert second.asked is False
        assert second.notifications == [(WORKFLOW, "success")]
        assert list(second) == ["preflight", "plan", "verify"]
        assert "fails on purpose" in words(second["plan"].page)
        assert "FAILED" not in second["plan"].page
        assert "nothing left to do" in second["plan"].page

        # Only a security update that the collection does not know. Nobody is asked, so the workflow has to fail.
        release("KB5999901", "Exchange Server Subscription Edition", build=job.NEW)
        gap = launch()
        assert list(gap) == list(second)
        assert gap.asked is False
        assert gap.notifications == [(WORKFLOW, "error")]
        last = words(gap["verify"].page).partition("CHANGE RECORD")[2]
        assert "Search.aspx?q=KB5999901" in last
        assert "launch the workflow" in last
        assert "apply" not in gap["verify"].page
        assert "ex1 may lack updates" in words(gap["plan"].page)

        # Windows updates join it. The approver waits for it.
        release("KB9900203")
        denied = launch(approve=False)
        assert denied.notifications == [(WORKFLOW, "error")]
        assert "NOT in this plan: KB5999901 (ex1)" in requests[-1]

        # Had last week's workflow been approved only now, it would not use this week's window.
        handed = denied["preflight"].artifacts["workflow_run"]
        last_week = {"start_after": opens - timedelta(days=7), "stop_after": opens - timedelta(days=6, hours=12)}
        handed = {**handed, "window": {name: f"{each:%F %H:%M} UTC" for name, each in last_week.items()}}
        late = jobs.run("apply", {**first["apply"].variables, **denied["plan"].artifacts, "workflow_run": handed})
        assert late.status == "failed"
        assert f"window ended at {last_week['stop_after']:%F}" in words(late.page)
        assert "KB9900203" not in host.hotfixes

        job.download(tmp_path, installed / job.COLLECTION)
        third = launch(guide.OPERATOR, stated="A. Rossi: release_notes")
        assert third.notifications == [(WORKFLOW, "success")]
        assert "KB5999901" in requests[-1]
        assert "NOT in this plan" not in requests[-1]
        assert host.exchange_build == job.NEW
        assert "KB9900203" in host.hotfixes
        with lab.world.clock.lock:
            assert lab.world.referee.report()["violations"] == []
            assert lab.trouble == []
