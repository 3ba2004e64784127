# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An operator who does exactly what is printed, at a terminal or in AWX, and a check of what that does."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from unittest.mock import patch

import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.server_states import (
    ServerStates,
    recorded_states,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, _Recorder
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import Screen, type_command

_AWX_OBJECTS = Path(__file__).parents[3] / "roles/awx_setup/vars/main.yml"


def survey_of(template: str) -> tuple[str, dict[str, str]]:
    """Return the playbook of a template that the set-up makes, and question -> variable of its survey."""
    role = yaml.load(_AWX_OBJECTS.read_text(encoding="utf-8"), yaml.BaseLoader)
    (found,) = [each for each in role["awx_setup_templates"] if each["name"].endswith(f" {template}")]
    questions = [question for part in re.findall(r"awx_setup_ask_\w+", str(found)) for question in role[part]]
    return Path(found["playbook"]).stem, {question["question_name"]: question["variable"] for question in questions}


@dataclass
class Operator:
    """Keeps the records of the runs, as a record folder does. ``standing``: the settings of the site."""

    lab: Bench
    standing: dict[str, Any] = field(default_factory=dict)
    _records: list[dict[str, Any]] = field(default_factory=list)
    _jobs: list[tuple[str, dict[str, str]]] = field(default_factory=list)

    def type(self, typed: str) -> Screen:
        with self._recording(job=""):
            screen = type_command(self.lab, typed, self.standing, self._records)
        self._records.append(screen.run.record)
        return screen

    def launch(self, template: str, answers: dict[str, str] | None = None) -> Screen:
        """Run a job in a new container. Only the questions of the survey can be answered."""
        self._jobs.append((template, answers or {}))
        playbook, survey = survey_of(template)
        job = {"awx_job_id": len(self._jobs), "awx_job_template_name": template, "awx_user_name": "rossi"}
        job |= {survey[question]: answer for question, answer in (answers or {}).items()}
        self.lab.processes.another_system()
        with self._recording(job=str(len(self._jobs))):
            run = self.lab.run(playbook, extra=self.standing | job, saved=self._records)
        self._records.append(run.record)
        last_lines = "\n".join(summary(run.record, "record.html"))
        advice = run.record["next_step"] or ""
        print(f"job {template}{last_lines}{advice}")
        assert not re.search(r"\s(-e|--limit) |ansible-playbook", last_lines + advice)
        return Screen(run, last_lines, advice, "", waited=False)

    def obey(self, screen: Screen) -> Screen:
        """Take the next step. It has to be accepted, and may update or restart only the servers that it names."""
        changed = set()

        def watch(kind: str, facts: Any) -> None:
            if kind in ("installer_started", "shutdown"):
                changed.add(facts["host"].name.lower())

        self.lab.world.observers.append(watch)
        following = self._launch_advised(screen.heading) if screen.run.record["job"] else self.type(screen.command)
        self.lab.world.observers.remove(watch)
        self.lab.settle()
        assert following.run.outcome != "refused", following.last_lines
        assert changed <= set(re.findall(r"\w+", screen.heading)), f"not announced: {changed}"
        return following

    def _launch_advised(self, advice: str) -> Screen:
        answers = dict(re.findall(r'"([^"]+)" with "([^"]+)"', advice.replace("YOUR NAME", "A. Rossi")))
        if template := re.search(r"launch the template (\w+)", advice):
            return self.launch(template[1], answers)
        if job := re.search(r"job (\d+) has ended, relaunch it", advice):
            return self.launch(*self._jobs[int(job[1]) - 1])
        assert re.search("launch this (job|template)", advice)
        same_template, earlier_answers = self._jobs[-1]
        return self.launch(same_template, earlier_answers | answers)

    @contextmanager
    def _recording(self, job: str) -> Iterator[None]:
        """Add what the bench leaves out of the callback: the job, and who was out of service after the last run."""
        begin = _Recorder._begin

        def begin_as_the_callback(recorder: _Recorder) -> None:
            begin(recorder)
            recorder._record.started_by(job=job)
            if self._records:
                last = self._records[-1]
                recorder._record.servers = ServerStates(last["out_of_service"], recorded_states(last))

        with patch.object(_Recorder, "_begin", begin_as_the_callback):
            yield
