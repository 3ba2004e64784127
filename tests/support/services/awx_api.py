# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Simulate AWX's API (version 2) in memory, as far as the modules of awx.awx need it to create objects.

It also shows how AWX passes variables and credentials to a job, who may cancel or relaunch one, and when it times out.
"""

import json
import re
from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import yaml
from jinja2.sandbox import ImmutableSandboxedEnvironment

TOKEN = "a-token"
HIDDEN = "$encrypted$"
KINDS = {"job_templates": "job_template", "projects": "project", "inventory_sources": "inventory_source"}
PATH = re.compile(r"v2/(?P<kind>\w+)/(?:(?P<id>\d+)/(?:(?P<part>\w+)/)?)?$")
RULE = re.compile(r"DTSTART(;TZID=\S+:\d+T\d+|:\d+T\d+Z) RRULE:\S*INTERVAL=")

INCLUDED_IN = {"approval": ("admin",), "execute": ("admin",), "read": ("admin", "execute", "approval"), "admin": ()}
"""Role for a template -> roles that include it [V, awx/main/models/jobs.py and workflow.py: ImplicitRoleField]."""
ROLES = {"job_templates": ("admin", "execute", "read"), "workflow_job_templates": (*INCLUDED_IN,)}

APPROVAL_FIELDS = ("name", "description", "timeout")
"""An approval template ignores all others [V, awx/api/serializers.py: WorkflowApprovalTemplateSerializer]."""


class _Unsafe(yaml.SafeDumper):
    """Marks every text as unsafe, including names [V, awx/main/utils/safe_yaml.py]."""


_Unsafe.add_representer(str, lambda dumper, text: dumper.represent_scalar("!unsafe", text))


def handed_on(variables: Mapping[str, Any]) -> str:
    """Return the file that passes extra variables, survey answers and artifacts of earlier jobs to a job."""
    return yaml.dump(dict(variables), Dumper=_Unsafe, default_flow_style=False)


def injected(kind: Mapping[str, Any], inputs: Mapping[str, str]) -> tuple[str, dict[str, str]]:
    """Return what a credential passes to a job: a file with extra variables, and the environment.

    [V, awx/main/models/credential: inject_credential]
    """
    template = ImmutableSandboxedEnvironment().from_string

    def filled(value: Any) -> Any:
        if isinstance(value, Mapping):
            return {name: filled(each) for name, each in value.items()}
        return template(value).render(**inputs)

    injectors = kind["injectors"]
    return handed_on(filled(injectors.get("extra_vars", {}))), filled(injectors.get("env", {}))


class Awx:
    """Content of the API: objects by kind and number, their surveys, and their relations."""

    def __init__(self, root: str = "/api/") -> None:
        """Begin without objects. ``root``: path of the API, which is another one behind a gateway."""
        self.root = root
        self.objects: dict[str, dict[int, dict[str, Any]]] = {}
        self.surveys: dict[str, dict[str, Any]] = {}
        self.members: dict[str, list[int]] = {}
        self.changes = 0
        self.address = ""
        self.repository = True
        """Whether the project's repository can be reached."""
        self.lacks: set[str] = set()
        """Playbooks that the repository lacks."""
        self.default_job_timeout = 0
        """The setting *Default Job Timeout*."""

    @classmethod
    def load(cls, file: Path) -> Awx:
        """Return an AWX with the ``objects``, ``surveys`` and ``members`` of a JSON file."""
        awx, saved = cls(), json.loads(file.read_text(encoding="utf-8"))
        awx.objects = {kind: {each["id"]: each for each in found} for kind, found in saved["objects"].items()}
        awx.surveys, awx.members = saved["surveys"], saved["members"]
        return awx

    def add(self, kind: str, /, **fields: Any) -> dict[str, Any]:
        """Create an object."""
        number = max((number for each in self.objects.values() for number in each), default=0) + 1
        url = f"{self.root}v2/{kind}/{number}/"
        made = {"id": number, "type": KINDS.get(kind, kind.removesuffix("s")), "url": url, "related": {}, **fields}
        made["related"]["survey_spec"] = f"{url}survey_spec/"
        if kind in ROLES:
            roles = {f"{role}_role": {"id": 100 * number + place} for place, role in enumerate(ROLES[kind])}
            made["summary_fields"] = {"object_roles": roles}
        if kind == "projects":
            made |= {"scm_revision": "", "summary_fields": {}}
            made["related"]["update"] = f"{url}update/"
        self.objects.setdefault(kind, {})[number] = made
        return made

    def fetched(self, project: dict[str, Any]) -> dict[str, Any]:
        """Update a project. AWX knows its playbooks only after a successful update."""
        well = self.repository
        project["scm_revision"] = "0123abc" if well else ""
        return self.add(
            "project_updates",
            status="successful" if well else "failed",
            failed=not well,
            finished="2026-12-22T20:31:58Z",
            elapsed=1.0,
            scm_revision=project["scm_revision"],
        )

    def named(self, kind: str, name: str) -> dict[str, Any]:
        """Return the only object with that name."""
        (found,) = (each for each in self.objects[kind].values() if each["name"] == name)
        return found

    def names(self, kind: str, owner: dict[str, Any], part: str) -> list[str]:
        """Return the names of related objects."""
        return [self.objects[kind][number]["name"] for number in self.members.get(f"{owner['url']}{part}/", [])]

    def may(self, team: str, role: str, template: dict[str, Any]) -> bool:
        """Return whether a team has a role for a template. Who has ``read`` may also read the output of its jobs.

        [V, awx/main/access.py: JobAccess, WorkflowApprovalAccess]
        """
        roles, member = template["summary_fields"]["object_roles"], self.named("teams", team)["id"]
        return any(
            member in self.members.get(f"{self.root}v2/roles/{roles[f'{each}_role']['id']}/teams/", [])
            for each in (role, *INCLUDED_IN[role])
            if f"{each}_role" in roles
        )

    def may_cancel(self, team: str, template: dict[str, Any], *, launched_it: bool) -> bool:
        """Return whether a member of a team may cancel a job or a workflow job.

        [V, awx/main/access.py: JobAccess.can_cancel, WorkflowJobAccess.can_cancel]
        """
        return launched_it or self.may(team, "admin", template)

    def may_relaunch(self, team: str, template: dict[str, Any], variables: Collection[str]) -> bool:
        """Return whether a member of a team may relaunch a job. Its variables include the artifacts of earlier jobs.

        Even the template's admin may not if the survey lacks one of them [V, awx/main/access.py: JobAccess.can_start;
        awx/main/models/jobs.py: JobLaunchConfig.has_unprompted].
        """
        asked = {question["variable"] for question in self.survey(template).get("spec", [])}
        prompted = bool(template.get("ask_variables_on_launch")) or {*variables} <= asked
        return prompted and self.may(team, "execute", template)

    def survey(self, template: dict[str, Any]) -> dict[str, Any]:
        """Return the survey of a template, if it is enabled."""
        return self.surveys.get(template["related"]["survey_spec"], {}) if template.get("survey_enabled") else {}

    def job_fields(self, template: Mapping[str, Any], asked: Mapping[str, Any]) -> dict[str, Any]:
        """Return the type and the diff mode of a new job. AWX drops a field without a prompt, and launches anyway.

        [V, awx/main/models/jobs.py: _accept_or_ignore_job_kwargs]
        """
        fields = {"job_type": template.get("job_type", "run"), "diff_mode": template.get("diff_mode", False)}
        return fields | {name: value for name, value in asked.items() if template.get(f"ask_{name}_on_launch")}

    def job_timeout(self, template: dict[str, Any]) -> int:
        """Return the seconds after which a job is killed, or 0 [V, awx/main/tasks/jobs.py: get_instance_timeout]."""
        return max(int(template.get("timeout", 0)) or self.default_job_timeout, 0)

    def has_expired(self, approval: dict[str, Any], waited: float) -> bool:
        """Return whether an approval has timed out [V, awx/main/scheduler/task_manager.py: timeout_approval_node]."""
        return 0 < int(approval["timeout"]) <= waited

    def find(self, kind: str, query: dict[str, str]) -> list[dict[str, Any]]:
        """Return the result of a search. Conditions with ``or__`` are alternatives."""
        searched = [*KINDS, "workflow_job_templates"] if kind == "unified_job_templates" else [kind]
        either = {name.removeprefix("or__"): value for name, value in query.items() if name.startswith("or__")}
        every = {name: value for name, value in query.items() if not name.startswith("or__")}
        if "organization__name" in every:
            every["organization"] = str(self.named("organizations", every.pop("organization__name"))["id"])
        return [
            each
            for one in searched
            for each in self.objects.get(one, {}).values()
            if all(str(each.get(name)) == value for name, value in every.items())
            and (not either or any(str(each.get(name)) == value for name, value in either.items()))
        ]

    def post(self, match: re.Match[str], path: str, data: dict[str, Any]) -> tuple[int, Any]:
        """Create an object, or relate it to another one."""
        kind, part = match["kind"], match["part"]
        fetched = kind != "job_templates" or part or self.objects["projects"][data["project"]]["scm_revision"]
        if not fetched or data.get("playbook") in self.lacks:
            # [V, awx/api/serializers.py: JobOptionsSerializer]
            self.changes -= 1
            return 400, {"playbook": ["Playbook not found for project."]}
        if part is None and (refused := self._refusal(kind, data)):
            self.changes -= 1
            return 400, refused
        if part is None:
            made = self.add(kind, **data)
            if kind == "projects":
                # AWX updates a new project at once [V, awx/main/models/projects.py: save].
                return 201, {**made, "summary_fields": {"current_update": {"id": self.fetched(made)["id"]}}}
            return 201, made

        if part == "update":
            self.changes -= 1
            update = self.fetched(self.objects[kind][int(match["id"])])
            return 202, {"project_update": update["id"], **update}
        if part == "survey_spec":
            self.surveys[path] = data
            return 200, {}
        if part == "create_approval_template":
            fields = {"timeout": 0} | {name: data[name] for name in APPROVAL_FIELDS if name in data}
            approval = self.add("workflow_approval_templates", **fields)
            self.objects[kind][int(match["id"])]["related"]["unified_job_template"] = approval["url"]
            return 201, approval

        members = self.members.setdefault(path, [])
        if data.get("disassociate"):
            members.remove(data["id"])
        else:
            members.append(data["id"])
        return 204, None

    def _refusal(self, kind: str, data: Mapping[str, Any]) -> dict[str, list[str]]:
        """Return why AWX refuses a schedule or a node [V, awx/api/serializers.py, awx/main/models/mixins.py]."""
        if kind == "schedules" and not RULE.match(data["rrule"]):
            return {"rrule": ["DTSTART with a time zone and INTERVAL are required."]}
        if data.get("extra_data"):
            (template,) = self.find("unified_job_templates", {"id": str(data["unified_job_template"])})
            if unasked := {*data["extra_data"]} - {each["variable"] for each in self.survey(template).get("spec", [])}:
                return {"extra_data": [f"Variables {', '.join(unasked)} are not allowed on launch."]}
        return {}

    def notified(self, template: dict[str, Any], event: str) -> list[str]:
        """Return the notifications of a template for an event: started, success or error."""
        return self.names("notification_templates", template, f"notification_templates_{event}")

    def shown(self, found: dict[str, Any]) -> dict[str, Any]:
        """Return an object as AWX shows it, with hidden secrets."""
        kind = self.objects.get("credential_types", {}).get(found.get("credential_type", 0), {})
        secret = {field["id"] for field in kind.get("inputs", {}).get("fields", []) if field.get("secret")}
        inputs = {name: HIDDEN if name in secret else value for name, value in found.get("inputs", {}).items()}
        return {**found, "inputs": inputs} if secret else found

    def answer(self, method: str, target: str, data: dict[str, Any]) -> tuple[int, Any]:
        """Return status and body of the response to a request."""
        parts = urlsplit(target)
        match = PATH.match(parts.path.removeprefix(self.root))
        if not match or not parts.path.startswith(self.root):
            return 404, {"detail": f"Not found: {parts.path}"}

        kind, number, part = match["kind"], match["id"], match["part"]
        if method == "GET" and number is None:
            found = self.find(kind, dict(parse_qsl(parts.query)))
            return 200, {"count": len(found), "next": None, "results": [self.shown(each) for each in found]}
        if method == "GET" and part == "survey_spec":
            return 200, self.surveys.get(parts.path, {})
        if method == "GET" and part:
            found = [{"id": each} for each in self.members.get(parts.path, [])]
            return 200, {"count": len(found), "next": None, "results": found}
        if method == "GET":
            return 200, self.shown(self.objects[kind][int(number)])

        self.changes += 1
        if method == "DELETE":
            del self.objects[kind][int(number)]
            return 204, None

        if method == "PATCH":
            found = self.objects[kind][int(number)]
            if refused := self._refusal(kind, found | data):
                return 400, refused
            used = kind == "credential_types" and any(
                each.get("credential_type") == found["id"] for each in self.objects["credentials"].values()
            )
            if used and data.get("inputs", found["inputs"]) != found["inputs"]:
                # [V, awx/api/serializers.py: CredentialTypeSerializer]
                return 403, {"detail": "Modifications to inputs are not allowed for credential types that are in use"}
            approval = kind == "workflow_approval_templates"
            found.update({name: value for name, value in data.items() if not approval or name in APPROVAL_FIELDS})
            return 200, found

        return self.post(match, parts.path, data)


@contextmanager
def serve(awx: Awx) -> Iterator[None]:
    """Serve the API on a loopback address while the block lasts."""

    class Handler(BaseHTTPRequestHandler):
        def handle_any(self) -> None:
            length = int(self.headers.get("Content-Length") or 0)
            data = json.loads(self.rfile.read(length) or "{}")
            status, body = 401, {"detail": "no token"}
            if self.path == f"{awx.root}v2/ping/":
                status, body = 200, {"version": "24.6.1"}
            if self.headers.get("Authorization") == f"Bearer {TOKEN}":
                status, body = awx.answer(self.command, self.path, data)
            content = b"" if status == 204 else json.dumps(body).encode()
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            self.wfile.write(content)

        do_GET = do_POST = do_PATCH = do_DELETE = handle_any

        def log_message(self, *unused: Any) -> None:
            pass

    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    awx.address = f"http://127.0.0.1:{server.server_port}"
    Thread(target=server.serve_forever, daemon=True).start()
    try:
        yield
    finally:
        server.shutdown()
        server.server_close()
