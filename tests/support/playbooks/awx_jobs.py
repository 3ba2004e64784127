# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run jobs like AWX: by ansible-runner, each in a temporary folder.

This module does AWX's part of it, according to its source: the variables of a job, its page, relaunching and
cancelling. Only events and artifacts pass from one job to the next, apart from changes to the servers and to a mounted
folder.
"""

import json
import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from threading import Thread
from typing import IO, Any, NamedTuple

from ansible_runner.interface import run

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, ROOT, Serving
from ansible_collections.mailops.exchange.tests.support.services.awx_api import Awx, handed_on, injected

PROJECT = ROOT / "roles/awx_setup/files/project"
TOOLS = Path(sys.executable).parent
SHOWN = 1024
"""Number of characters shown of an event [V, awx/settings/defaults.py: EVENT_STDOUT_MAX_BYTES_DISPLAY]."""
INVENTORY = "#! /usr/bin/env python3\n# -*- coding: utf-8 -*-\nprint({!r})\n"
"""Inventory script of a job [V, awx/main/tasks/jobs.py: build_inventory]."""


@dataclass
class Job:
    """A job, with the data that AWX stores."""

    number: int
    playbook: str
    variables: dict[str, Any]
    limit: str = ""
    user: str = "anna"
    fields: dict[str, Any] = field(default_factory=dict)
    """Its ``job_type`` and ``diff_mode``."""
    status: str = "running"
    events: list[dict[str, Any]] = field(default_factory=list)

    @property
    def output(self) -> str:
        """Whole output, as with *Download output*."""
        return "\n".join(event["stdout"] for event in self.events if event.get("stdout"))

    @property
    def page(self) -> str:
        """Output on the job's page, where long events are cut [V, awx/api/serializers.py: JobEventSerializer]."""
        return "\n".join(cut(event) for event in self.events if event.get("stdout"))

    def of_host(self, name: str) -> str:
        """Return the page as filtered for a host [V, awx/main/tasks/callback.py: event_handler sets ``host``]."""
        found = [event for event in self.events if event.get("event_data", {}).get("host") == name]
        return "\n".join(cut(event) for event in found if event.get("stdout"))

    @property
    def stats(self) -> dict[str, Any]:
        """Statistics of the hosts. A cancelled job has none."""
        return next((event["event_data"] for event in self.events if event["event"] == "playbook_on_stats"), {})

    @property
    def artifacts(self) -> dict[str, Any]:
        """Data for the next jobs of the workflow [V, awx/main/tasks/callback.py: event_handler]."""
        return dict(self.stats.get("artifact_data", {}))

    @property
    def failed(self) -> list[str]:
        """Hosts for *Relaunch on failed hosts* [V, awx/main/models/jobs.py: retry_qs]."""
        return sorted({*self.stats.get("failures", {}), *self.stats.get("dark", {})} - {"localhost"})


def cut(event: Mapping[str, Any]) -> str:
    """Return the output of an event on the page. Events of the playbook itself are not cut."""
    text = str(event["stdout"])
    whole = event["event"].startswith("playbook_on") or len(text) <= SHOWN
    return text if whole else f"{text[: SHOWN - 1]}…"


def answered(survey: Mapping[str, Any], answers: Mapping[str, Any]) -> dict[str, Any]:
    """Return the variables of a survey. Raises ValueError for an answer that AWX refuses.

    [V, awx/main/models/mixins.py: _survey_element_validation, _update_unified_job_kwargs]
    """
    found = {}
    for question in survey.get("spec", []):
        name, default = question["variable"], question.get("default")
        if name not in answers and question["required"]:
            raise ValueError(f"'{name}' value missing")
        shortest = question.get("min") or 0
        if name in answers and question["type"] == "text" and len(answers[name]) < int(shortest):
            raise ValueError(f"'{name}' value {answers[name]} is too small")
        if default is not None and not (question["type"] == "text" and len(default) < int(shortest)):
            found[name] = default
    return {**found, **answers}


class Jobs:
    """Runs jobs against a lab. ``mounted``: the folder of *Paths to expose to isolated jobs*."""

    def __init__(self, lab: Serving, folder: Path, *, mounted: Path | None = None, project: Path = PROJECT) -> None:
        self._lab, self._folder, self._project = lab, folder, project
        self._environment = {
            "ANSIBLE_COLLECTIONS_PATH": os.environ["ANSIBLE_COLLECTIONS_PATH"],
            "no_proxy": "*",
            # [V, awx/main/tasks/jobs.py: build_env]
            "ANSIBLE_FORCE_COLOR": "True",
            # The guide's image sets this.
            "ORIGINAL_STDOUT_CALLBACK": "mailops.exchange.terminal",
            **({"MAILOPS_EXCHANGE_RECORD_DIR": str(mounted)} if mounted else {}),
        }
        self._number = 0
        listed = [str(TOOLS / "ansible-inventory"), "-i", str(lab.inventory), "--list", "--export"]
        self._inventory = subprocess.run(listed, capture_output=True, text=True, check=True, timeout=LIMIT).stdout

    def run(
        self,
        playbook: str,
        variables: Mapping[str, Any],
        *,
        limit: str = "",
        credential: tuple[str, str] | None = None,
        environment: Mapping[str, str] | None = None,
        cancel: Callable[[dict[str, Any]], bool] | None = None,
        launched: str = "manual",
        user: str = "anna",
        timeout: int = 0,
        schedule: str = "",
        job_type: str = "run",
        diff_mode: bool = False,
    ) -> Job:
        """Run a job to its end.

        ``credential``: user and password of a Machine credential. AWX puts the user on the command line and answers the
        prompt for the password. ``cancel``: returns whether to cancel the job at an event. ``timeout``: seconds after
        which the job is killed. ``schedule``: the one that has launched the workflow.
        """
        self._number += 1
        job = Job(self._number, playbook, dict(variables), limit, user, {"job_type": job_type, "diff_mode": diff_mode})
        sent = self._folder / f"job-{job.number}"
        shutil.copytree(self._project, sent / "project")

        # The lab's files next to its inventory belong to the site's project.
        ignored = shutil.ignore_patterns("*.jsonl", "*.log", "inventory.yml", "mailops-exchange-record")
        shutil.copytree(self._lab.out, sent / "project", dirs_exist_ok=True, ignore=ignored)
        for name in ("inventory", "env"):
            (sent / name).mkdir()

        (sent / "inventory/hosts").write_text(INVENTORY.format(self._inventory), encoding="utf-8")
        (sent / "inventory/hosts").chmod(0o700)
        # [V, awx/main/models/unified_jobs.py: awx_meta_vars]
        about = self._told(job, launched, schedule)
        told = {f"{name}_{key}": value for name in ("awx", "tower") for key, value in about.items()}
        (sent / "env/extravars").write_text(handed_on({**told, **job.variables}), encoding="utf-8")
        options = ["--check"] if job_type == "check" else []
        if diff_mode:
            options.append("--diff")

        if credential:
            options.append(f"-u '{credential[0]}' --ask-pass")
            (sent / "env/passwords").write_text(json.dumps({r"SSH password:\s*?$": credential[1]}), encoding="utf-8")
        if options:
            (sent / "env/cmdline").write_text(" ".join(options), encoding="utf-8")

        (sent / "env/envvars").write_text(json.dumps({**self._environment, **(environment or {})}), encoding="utf-8")
        (sent / "env/settings").write_text(json.dumps({"job_timeout": timeout}), encoding="utf-8")
        self._work(job, sent, cancel)
        shutil.rmtree(sent)
        return job

    def relaunch(self, job: Job, hosts: str = "all", **more: Any) -> Job:
        """Start a job again with the same variables [V, awx/api/views: JobRelaunch]."""
        if hosts == "failed" and not job.stats:
            raise ValueError("Cannot retry on failed hosts, playbook stats not available.")
        limit = ",".join(job.failed) if hosts == "failed" else job.limit
        return self.run(job.playbook, job.variables, limit=limit, launched="relaunch", **job.fields, **more)

    def _told(self, job: Job, launched: str, schedule: str) -> dict[str, Any]:
        template = {"job_template_id": 9, "job_template_name": f"Exchange {job.playbook}"}
        if launched == "workflow":
            template |= {"workflow_job_id": 1, "workflow_job_name": "Exchange maintenance"}
        who = (
            {"parent_job_schedule_id": 3, "parent_job_schedule_name": schedule} if schedule else {"user_name": job.user}
        )
        return {"job_id": job.number, "job_launch_type": launched, **who, **template}

    def _work(self, job: Job, sent: Path, cancel: Callable[[dict[str, Any]], bool] | None) -> None:
        """Run ansible-runner in three parts, as AWX does [V, awx/main/tasks/receptor.py]."""
        runner = str(TOOLS / "ansible-runner")
        limited = ["--limit", job.limit] if job.limit else []
        transmit = [runner, "transmit", str(sent), "-p", f"{job.playbook}.yml", *limited]
        packed = subprocess.run(transmit, capture_output=True, check=False, timeout=LIMIT)
        assert packed.returncode == 0, packed.stderr
        place = sent / "runner"
        place.mkdir()
        worker = subprocess.Popen(
            [runner, "worker", "--private-data-dir", str(place)],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            start_new_session=True,
        )
        assert worker.stdin
        assert worker.stdout
        Thread(target=_give, args=(worker.stdin, packed.stdout), daemon=True).start()

        def took(event: dict[str, Any]) -> bool:
            job.events.append(event)
            if cancel is not None and job.status == "running" and cancel(event):
                # The runner stops Ansible and its workers at once, as when the container is stopped.
                job.status = "canceled"
                worker.send_signal(signal.SIGINT)
            return False

        done = run(
            streamer="process", quiet=True, _input=worker.stdout, private_data_dir=str(sent / "got"), event_handler=took
        )
        worker.wait(timeout=LIMIT)
        if job.status == "running":
            job.status = str(done.status)


def _give(pipe: IO[bytes], parcel: bytes) -> None:
    with pipe:
        pipe.write(parcel)


class User(NamedTuple):
    """A user who has only the roles of one team."""

    name: str
    team: str


NOBODY = User("", "")
"""The owner of scheduled jobs."""
Cancel = tuple[User, Callable[[dict[str, Any]], bool]]
"""The user who cancels a job, and a function that returns whether to do so at an event."""


class Workflow(dict[str, Job]):
    """A workflow job: name of the node -> its job, and how it has ended."""

    def __init__(self) -> None:
        super().__init__()
        self.status = "successful"
        self.asked = False
        """True if it has waited for an approval."""
        self.notifications: list[tuple[str, str]] = []
        """The notifications on the end of the workflow and of its jobs: name of the template, and success or error."""


class Templates:
    """Launches the job templates and the workflow that the API stores. Raises PermissionError where AWX answers 403."""

    def __init__(self, awx: Awx, jobs: Jobs) -> None:
        self._awx, self._jobs = awx, jobs

    def launch(self, user: User, name: str, answers: Mapping[str, Any] | None = None, **more: Any) -> Job:
        """Launch a job template with answers to its survey."""
        template = self._awx.named("job_templates", name)
        _demand(self._awx.may(user.team, "execute", template), user, f"launch {name}")
        return self._start(user, template, answered(self._awx.survey(template), answers or {}), **more)

    def relaunch(self, user: User, job: Job, **more: Any) -> Job:
        """Relaunch a job on all hosts."""
        template = self._template_of(job)
        _demand(self._awx.may_relaunch(user.team, template, job.variables), user, f"relaunch job {job.number}")
        return self._start(user, template, job.variables, launched="relaunch", fields=job.fields, **more)

    def page(self, user: User, job: Job) -> str:
        """Return the output of a job as a user sees it."""
        _demand(self._awx.may(user.team, "read", self._template_of(job)), user, f"read job {job.number}")
        return job.page

    def workflow(
        self,
        user: User | None,
        answers: Mapping[str, Any],
        approver: User,
        approve: Callable[[dict[str, Job]], bool],
        without: Mapping[str, Callable[[dict[str, Any]], dict[str, Any]]],
        *,
        waited: float = 0.0,
        **more: Any,
    ) -> Workflow:
        """Launch the workflow, by its schedule if there is no user. ``more``: options for the job that updates.

        ``without``: nodes whose jobs are skipped -> a function that returns their artifacts, given those so far.
        ``waited``: seconds until the approver answers.

        Artifacts are passed to later jobs, but the workflow's own answers take precedence. The jobs belong to the user
        who launched the workflow [V, awx/main/models/workflow.py: get_job_kwargs]. It fails if a node fails that has no
        way on [V, awx/main/scheduler/dag_workflow.py: has_workflow_failed].
        """
        (template,) = self._awx.objects["workflow_job_templates"].values()
        schedule: dict[str, Any] = {}
        if user:
            _demand(self._awx.may(user.team, "execute", template), user, "launch the workflow")
        else:
            (schedule,) = self._awx.find("schedules", {"unified_job_template": str(template["id"])})

        given = answered(self._awx.survey(template), {**schedule.get("extra_data", {}), **answers})
        nodes, jobs, passed = self._awx.objects["workflow_job_template_nodes"], Workflow(), dict[str, Any]()
        reached = {
            number for each in nodes.values() for when in ("success", "always") for number in self._after(each, when)
        }
        (node,) = (each for number, each in nodes.items() if number not in reached)

        while True:
            name, well = node["identifier"], True
            if name == "approval":
                _demand(self._awx.may(approver.team, "approval", template), approver, "approve")
                (approval,) = self._awx.objects["workflow_approval_templates"].values()
                jobs.asked, well = True, not self._awx.has_expired(approval, waited) and approve(jobs)
            elif name in without:
                passed |= without[name](passed)
            else:
                launched = self._awx.objects["job_templates"][node["unified_job_template"]]
                variables = {**answered(self._awx.survey(launched), node.get("extra_data", {})), **passed, **given}
                options = {"launched": "workflow", "schedule": schedule.get("name", "")}
                job = self._start(user or NOBODY, launched, variables, **options, **(more if name == "apply" else {}))
                jobs[name], well = job, job.status == "successful"
                passed |= job.artifacts
                jobs.notifications += self._notifications(launched, well=well)

            after = [*self._after(node, "always"), *self._after(node, "success" if well else "failure")]
            if not after:
                jobs.status = "successful" if well else "failed"
                jobs.notifications += self._notifications(template, well=well)
                return jobs
            node = nodes[after[0]]

    def _notifications(self, template: dict[str, Any], *, well: bool) -> list[tuple[str, str]]:
        event = "success" if well else "error"
        return [(template["name"], event)] * len(self._awx.notified(template, event))

    def _template_of(self, job: Job) -> dict[str, Any]:
        (template,) = self._awx.find("job_templates", {"playbook": f"{job.playbook}.yml"})
        return template

    def _start(
        self,
        user: User,
        template: dict[str, Any],
        variables: Mapping[str, Any],
        /,
        *,
        cancel: Cancel | None = None,
        environment: Mapping[str, str] | None = None,
        launched: str = "manual",
        schedule: str = "",
        fields: Mapping[str, Any] | None = None,
    ) -> Job:
        if cancel:
            allowed = self._awx.may_cancel(cancel[0].team, template, launched_it=cancel[0] == user)
            _demand(allowed, cancel[0], f"cancel a job of {user.name}")
        injections: dict[str, str] = {}
        for number in self._awx.members.get(f"{template['url']}credentials/", []):
            credential = self._awx.objects["credentials"][number]
            kind = self._awx.objects["credential_types"].get(credential.get("credential_type", 0))
            if kind:
                injections |= injected(kind, credential["inputs"])[1]

        return self._jobs.run(
            template["playbook"].removesuffix(".yml"),
            variables,
            limit=template.get("limit") or "",
            environment={**injections, **(environment or {})},
            cancel=cancel[1] if cancel else None,
            launched=launched,
            user=user.name,
            schedule=schedule,
            timeout=self._awx.job_timeout(template),
            **self._awx.job_fields(template, fields or {}),
        )

    def _after(self, node: Mapping[str, Any], when: str) -> list[int]:
        return self._awx.members.get(f"{node['url']}{when}_nodes/", [])


def _demand(allowed: bool, user: User, what: str) -> None:
    if not allowed:
        raise PermissionError(f"{user.name} ({user.team}) may not {what}")
