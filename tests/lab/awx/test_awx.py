# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""AWX as code: the modules of awx.awx create what the role describes, and AWX can run the resulting jobs."""

import json
import os
import re
import shutil
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import product
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import statement_text
from ansible_collections.mailops.exchange.tests.lab.awx.awx_guide import (
    ADMINISTRATOR,
    APPROVER,
    GUIDE,
    MANAGERS,
    NEEDS_MODULES,
    OPERATOR,
    SECRET,
    USERS,
    add_notifications,
    of_the_guide,
    set_up,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.awx_jobs import (
    PROJECT,
    SHOWN,
    TOOLS,
    Job,
    Jobs,
    Templates,
    User,
    answered,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, ROOT, serving, two_nodes
from ansible_collections.mailops.exchange.tests.support.services.awx_api import (
    HIDDEN,
    TOKEN,
    Awx,
    handed_on,
    injected,
    serve,
)
from ansible_collections.mailops.exchange.tests.support.sessions.reverse_proxy import Front

TEAMS = {kind: [user.team] for kind, user in USERS.items()}
RELEASES = ROOT / "tests/lab/awx_releases"
WINDOW = "mailops_exchange_start_after"
DRY_RUN = {"job_type": "check", "diff_mode": True}
REAL_RUN = {"job_type": "run", "diff_mode": False}


@NEEDS_MODULES
def test_awx_gets_what_the_guide_says_and_a_second_run_changes_nothing(tmp_path: Path) -> None:
    settings = of_the_guide()
    awx = Awx()
    awx.add("organizations", name="Default")
    for name in settings["awx_setup_credentials"]:
        awx.add("credentials", name=name)
    for (team,) in settings["awx_setup_teams"].values():
        awx.add("teams", name=team, organization=1)
    for name in settings["awx_setup_instance_groups"]:
        awx.add("instance_groups", name=name)
    add_notifications(awx)
    settings |= of_the_guide("monthly")
    with serve(awx):
        awx.repository = False
        failed = set_up(awx, tmp_path, settings, well=False)
        assert "Project update failed" in failed
        assert "awx_setup_new_passwords" not in failed
        # The project was written by an earlier release.
        awx.repository, awx.lacks = True, {"maintenance.yml", "ready.yml", "reinstall.yml"}
        set_up(awx, tmp_path, settings)
        first = awx.changes
        assert "changed=0" in (again := set_up(awx, tmp_path, settings))
        assert all(f"the project has no {playbook}" in again for playbook in awx.lacks)
        assert "The credential Exchange accounts keeps its current passwords." in again
    assert awx.changes == first
    assert "BYDAY=WE;BYMONTHDAY=9," in awx.named("schedules", "Exchange maintenance after Patch Tuesday")["rrule"]

    accounts = awx.named("credential_types", "Exchange accounts")
    assert accounts["injectors"]["extra_vars"]["mailops_exchange_setup_password"] == "{{ setup_password }}"
    assert accounts["injectors"]["env"]["MAILOPS_EXCHANGE_SETUP_PASSWORD"] == "{{ setup_password }}"
    assert awx.shown(awx.named("credentials", "Exchange accounts"))["inputs"]["setup_password"] == HIDDEN

    (image,) = awx.objects["execution_environments"]
    assert awx.named("inventory_sources", "Exchange servers")["execution_environment"] == image

    update = awx.named("job_templates", "Exchange apply")
    for each in (update, awx.named("inventories", "Exchange servers")):
        assert awx.names("instance_groups", each, "instance_groups") == settings["awx_setup_instance_groups"]
    assert update["playbook"] == "apply.yml"
    assert update["job_slice_count"] == 1
    assert update["allow_simultaneous"] is False
    assert "Exchange accounts" in awx.names("credentials", update, "credentials")
    assert "Exchange change record" in awx.names("credentials", update, "credentials")
    asked = {each["variable"] for each in awx.surveys[update["related"]["survey_spec"]]["spec"]}
    assert asked >= {"mailops_exchange_stop_after", "mailops_exchange_ticket", "approved_plan", WINDOW}

    # No server is updated before an administrator has approved its plan.
    order, node = (
        ["preflight"],
        next(each for each in awx.objects["workflow_job_template_nodes"].values() if each["identifier"] == "preflight"),
    )
    while after := [
        each for when in ("success", "always") for each in awx.members.get(f"{node['url']}{when}_nodes/", [])
    ]:
        node = awx.objects["workflow_job_template_nodes"][after[0]]
        order.append(node["identifier"])
    assert order == ["preflight", "plan", "dress_rehearsal", "approval", "apply", "verify"]


@NEEDS_MODULES
@pytest.mark.parametrize(
    ("mistake", "named"),
    [
        ({"awx_setup_organization": "Nobody"}, "Nobody"),
        ({"awx_setup_teams": {"approver": [MANAGERS]}}, "awx_setup_teams has approver; expected approvers"),
        ({"awx_setup_accounts": {"setup_usr": "x", "setup_password": SECRET}}, "awx_setup_accounts has setup_usr"),
        ({"awx_setup_prefix": ["Exchange"]}, "awx_setup_prefix is a list; expected a text"),
        ({"awx_setup_approval_timeout": "1 day"}, "expected a number of seconds"),
    ],
)
def test_a_mistake_is_not_hidden_with_the_passwords(tmp_path: Path, mistake: dict[str, Any], named: str) -> None:
    awx = Awx()
    awx.add("organizations", name="Default")
    settings = {"awx_setup_accounts": {"setup_user": "x", "setup_password": SECRET}, **mistake}
    with serve(awx):
        assert named in set_up(awx, tmp_path, settings, well=False)


@pytest.mark.parametrize("status", [302, 307])
def test_the_token_goes_to_no_other_host(tmp_path: Path, status: int) -> None:
    awx = Awx()
    awx.add("organizations", name="Default")
    with serve(awx), Front() as front, Front(("127.0.0.1", urlsplit(awx.address).port or 0)) as elsewhere:
        front.redirect = status, f"http://127.0.0.1:{elsewhere.port}/"
        done = subprocess.run(
            [str(TOOLS / "ansible-playbook"), "-i", "localhost,", "mailops.exchange.awx"],
            env={
                **os.environ,
                "CONTROLLER_HOST": f"http://localhost:{front.port}",
                "CONTROLLER_OAUTH_TOKEN": TOKEN,
                "no_proxy": "*",
            },
            cwd=tmp_path,
            capture_output=True,
            text=True,
            check=False,
            timeout=LIMIT,
        )

    assert bytes(elsewhere.heard) == b""
    assert done.returncode != 0
    assert "Set CONTROLLER_HOST to the address of AWX itself" in " ".join(done.stdout.split())


def read_yaml(file: Path) -> Any:
    """Return the content of a file of Ansible, with unevaluated templates."""

    class Loader(yaml.SafeLoader):
        pass

    Loader.add_constructor("!unsafe", Loader.construct_scalar)
    return yaml.load(file.read_text(encoding="utf-8"), Loader)


def of_the_role() -> Any:
    """Return the variables that describe the role's objects."""
    return read_yaml(ROOT / "roles/awx_setup/vars/main.yml")


@pytest.fixture(scope="module")
def exported(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the file that the role writes for infra.aap_configuration, with the variables of the guide."""
    folder = tmp_path_factory.mktemp("export")
    more = {
        "awx_setup_export_file": str(folder / "objects.yml"),
        "awx_setup_notifying_templates": "verify",
    }
    set_up(Awx(), folder, of_the_guide() | more)
    return folder / "objects.yml"


def configured(exported: Path) -> Awx:
    """Return an AWX with the templates and roles of an exported file. This is much cheaper than the real modules."""
    lists, awx = read_yaml(exported), Awx()
    for kind, name in (("job_templates", "controller_templates"), ("workflow_job_templates", "controller_workflows")):
        for each in lists[name]:
            awx.surveys[awx.add(kind, **each)["related"]["survey_spec"]] = each.get("survey_spec", {})
    for user in USERS.values():
        awx.add("teams", name=user.team)
    for each in (each for each in lists["controller_roles"] if each["state"] == "present"):
        kind, key = ("workflow_job_templates", "workflows") if "workflows" in each else ("job_templates",) * 2
        for name, team in product(each[key], each["teams"]):
            grant(awx, team, each["role"], awx.named(kind, name))
    return awx


def grant(awx: Awx, team: str, role: str, template: Mapping[str, Any]) -> None:
    number = template["summary_fields"]["object_roles"][f"{role}_role"]["id"]
    awx.answer("POST", f"{awx.root}v2/roles/{number}/teams/", {"id": awx.named("teams", team)["id"]})


def artifacts() -> set[str]:
    """Return the variables that jobs pass on to the later jobs of a workflow."""
    texts = (
        path.read_text(encoding="utf-8") for name in ("playbooks", "roles") for path in (ROOT / name).rglob("*.yml")
    )
    blocks = [block for text in texts for block in re.findall(r"set_stats:\n( +)data:\n((?:\1 .*\n)+)", text)]
    return {name for unused, block in blocks for name in yaml.safe_load(block)}


def permissions(awx: Awx, team: str) -> dict[str, bool]:
    """Return what a member of a team may do, by the rows of the guide's table."""
    templates = {each["name"].removeprefix("Exchange "): each for each in awx.objects["job_templates"].values()}
    workflow, update = awx.named("workflow_job_templates", "Exchange maintenance"), templates["apply"]
    changing = [update, templates["server_maintenance"], templates["reinstall"]]
    variables = artifacts() | {question["variable"] for question in awx.survey(workflow)["spec"]}
    harmless = [each for each in templates.values() if each not in changing]
    return {
        "Read job output": all(awx.may(team, "read", each) for each in templates.values()),
        "Approve or deny": awx.may(team, "approval", workflow),
        "Launch the workflow": awx.may(team, "execute", workflow),
        "Launch templates that make no changes": all(awx.may(team, "execute", each) for each in harmless),
        "Launch *apply*, *reinstall* or *server_maintenance* without approval": any(
            awx.may(team, "execute", each) for each in changing
        ),
        "Cancel an update that somebody else launched": awx.may_cancel(team, update, launched_it=False),
        "Relaunch an interrupted update": awx.may_relaunch(team, update, variables),
    }


def assert_permissions_of_the_guide(awx: Awx) -> None:
    table = GUIDE.read_text(encoding="utf-8").partition("## Permissions")[2].partition("\n## ")[0]
    head, _rule, *rows = ([cell.strip() for cell in row.split("|")] for row in re.findall(r"(?m)^\|(.*)\|$", table))
    for kind, user in USERS.items():
        assert permissions(awx, user.team) == {row[0]: row[head.index(f"`{kind}`")] == "yes" for row in rows}, kind


@pytest.mark.ci
def test_the_teams_have_the_permissions_of_the_guide(exported: Path) -> None:
    assert {"approved_plan_packed", "workflow_run"} <= artifacts()
    assert_permissions_of_the_guide(configured(exported))


@pytest.mark.ci
def test_no_job_times_out_or_prompts_for_a_limit(exported: Path) -> None:
    """Ansible would print a file that is given as a limit. Only an explicit false turns an existing prompt off."""
    awx = configured(exported)
    awx.default_job_timeout = 3600
    templates = [*awx.objects["job_templates"].values()]
    assert {awx.job_timeout(each) for each in templates} == {0}
    templates += awx.objects["workflow_job_templates"].values()
    assert {each["ask_limit_on_launch"] for each in templates} == {False}


def assert_job_types(awx: Awx) -> None:
    """Check each template that changes servers. The workflow and its schedule launch it without any field."""
    templates = awx.objects["job_templates"].values()
    changing = [template for template in templates if "Makes no changes" not in template["description"]]
    assert changing
    for template in changing:
        assert awx.job_fields(template, DRY_RUN) == DRY_RUN, template["name"]
        assert awx.job_fields(template, {}) == REAL_RUN, template["name"]
    assert awx.job_fields(awx.named("job_templates", "Exchange rehearse"), DRY_RUN)["diff_mode"]


@pytest.mark.ci
def test_only_a_launch_as_check_is_a_check(exported: Path) -> None:
    assert_job_types(configured(exported))


@pytest.mark.ci
def test_the_guide_has_hash_and_answer_files_committed() -> None:
    (command,) = re.findall(r"(?m)^git add .*", GUIDE.read_text(encoding="utf-8"))
    assert "*.sha256" in command
    assert "answer files" in command


@pytest.mark.ci
def test_of_the_jobs_in_the_workflow_only_the_chosen_ones_notify(exported: Path) -> None:
    lists = read_yaml(exported)
    templates = [*lists["controller_templates"], *lists["controller_workflows"]]
    notifying = {each["name"].removeprefix("Exchange ") for each in templates if each["notification_templates_error"]}
    assert notifying == {"maintenance", "verify", "doctor", "ready", "rehearse", "server_maintenance", "reinstall"}


@pytest.mark.ci
def test_the_export_has_no_password_and_keeps_the_injectors_from_ansible(exported: Path) -> None:
    text = exported.read_text(encoding="utf-8")
    assert SECRET not in text
    templated = [line.strip() for line in text.splitlines() if "{{" in line and "!unsafe" not in line]
    assert templated == ['inputs: "{{ awx_setup_accounts }}"', 'inputs: "{{ awx_setup_directory }}"']


@pytest.mark.ci
def test_the_export_has_the_options_that_the_role_gives_to_the_modules(exported: Path) -> None:
    """The keys of infra.aap_configuration are the options of the modules [V, roles/controller_*/tasks there]."""
    modules = {
        "controller_credential_types": "credential_type",
        "controller_credentials": "credential",
        "controller_execution_environments": "execution_environment",
        "controller_projects": "project",
        "controller_inventories": "inventory",
        "controller_inventory_sources": "inventory_source",
        "controller_templates": "job_template",
        "controller_workflows": "workflow_job_template",
        "controller_roles": "role",
    }
    lists, tasks = read_yaml(exported), read_yaml(ROOT / "roles/awx_setup/tasks/controller.yml")
    assert set(lists) == set(modules)
    for name, module in modules.items():
        options = {option for task in tasks for option in task.get(f"awx.awx.{module}", ())}
        assert {key for each in lists[name] for key in each} <= options, name


@NEEDS_MODULES
@pytest.mark.parametrize("release", sorted(RELEASES.glob("*.json")), ids=lambda path: path.stem)
def test_the_objects_of_an_earlier_release_are_upgraded_in_place(tmp_path: Path, release: Path) -> None:
    awx, settings = Awx.load(release), of_the_guide()
    # These sites have no record folder, which would add a credential.
    del settings["awx_setup_record_folder"]
    awx.add("instance_groups", name=settings["awx_setup_instance_groups"][0])
    add_notifications(awx)
    awx.default_job_timeout = 3600
    # The operators were administrators once.
    grant(awx, OPERATOR.team, "execute", awx.named("job_templates", "Exchange apply"))

    def names() -> dict[int, str]:
        kept = (found for kind, found in awx.objects.items() if kind != "project_updates")
        return {number: each.get("name") or each["identifier"] for found in kept for number, each in found.items()}

    assert awx.job_fields(awx.named("job_templates", "Exchange apply"), DRY_RUN) == REAL_RUN
    before = names()
    with serve(awx):
        set_up(awx, tmp_path, settings)
    added = {awx.named("job_templates", name)["id"]: name for name in ("Exchange ready", "Exchange reinstall")}
    added[awx.named("credential_types", "Exchange product key")["id"]] = "Exchange product key"
    assert names() == before | added
    assert_job_types(awx)
    last_question = awx.survey(awx.named("job_templates", "Exchange server_maintenance"))["spec"][-1]
    assert last_question["variable"] == "ignore_window"
    assert last_question["default"] == "no"
    assert_permissions_of_the_guide(awx)
    templates = awx.objects["job_templates"].values()
    assert {(awx.job_timeout(each), each["ask_limit_on_launch"]) for each in templates} == {(0, False)}
    approval = awx.named("workflow_approval_templates", "Approve the plan")
    assert [awx.has_expired(approval, hours * 3600) for hours in (23, 24)] == [False, True]
    assert awx.named("projects", "Exchange updates")["scm_update_cache_timeout"] > 0
    assert awx.named("inventory_sources", "Exchange servers")["update_cache_timeout"] == 0
    everything = [*templates, *awx.objects["workflow_job_templates"].values()]
    notifying = {each["name"].removeprefix("Exchange ") for each in everything if awx.notified(each, "success")}
    assert notifying == {"maintenance", "doctor", "ready", "rehearse", "server_maintenance", "reinstall"}


@NEEDS_MODULES
def test_administrators_can_cancel_a_scheduled_workflow_unless_the_site_declines_the_role(tmp_path: Path) -> None:
    awx = Awx()
    awx.add("organizations", name="Default")
    for user in USERS.values():
        awx.add("teams", name=user.team, organization=1)
    settings = {"awx_setup_project": of_the_guide()["awx_setup_project"], "awx_setup_teams": TEAMS}
    monthly = settings | of_the_guide("monthly")

    def may_cancel() -> list[str]:
        workflow = awx.named("workflow_job_templates", "Exchange maintenance")
        return [kind for kind, user in USERS.items() if awx.may_cancel(user.team, workflow, launched_it=False)]

    with serve(awx):
        set_up(awx, tmp_path, monthly)
        assert may_cancel() == ["administrators"]
        set_up(awx, tmp_path, monthly | {"awx_setup_admin_role": False})
        assert may_cancel() == []
        assert awx.objects["schedules"]
        assert not any(awx.may(ADMINISTRATOR.team, "admin", each) for each in awx.objects["job_templates"].values())
        assert permissions(awx, ADMINISTRATOR.team)["Relaunch an interrupted update"]
        set_up(awx, tmp_path, settings)
    assert not awx.objects["schedules"]
    assert_permissions_of_the_guide(awx)


@NEEDS_MODULES
def test_a_removed_team_loses_its_roles_and_a_foreign_team_keeps_them(tmp_path: Path) -> None:
    awx, former = Awx("/api/controller/"), 'Büro "Nord", alt'
    awx.add("organizations", name="Default")
    for team in (former, "Deleted", "Auditors", ADMINISTRATOR.team):
        awx.add("teams", name=team, organization=1)
    settings = {"awx_setup_project": of_the_guide()["awx_setup_project"]}
    with serve(awx):
        set_up(awx, tmp_path, settings | {"awx_setup_teams": {"administrators": [former, "Deleted"]}})
        update = awx.named("job_templates", "Exchange apply")
        assert awx.may(former, "admin", update)
        grant(awx, "Auditors", "read", update)
        awx.named("teams", "Deleted")["organization"] = None
        set_up(awx, tmp_path, settings | {"awx_setup_teams": {"administrators": [ADMINISTRATOR.team]}})
    assert not any(permissions(awx, former).values())
    assert not awx.may(former, "read", update)
    assert awx.may("Auditors", "read", update)
    assert awx.named("workflow_job_templates", "Exchange maintenance")["description"].endswith(
        f'["{ADMINISTRATOR.team}"]'
    )


def test_the_surveys_ask_what_the_output_names() -> None:
    role = of_the_role()
    assert [question["question_name"] for question in role["awx_setup_ask_stated"]] == [statement_text.QUESTION]


def test_every_playbook_of_a_template_is_in_the_project() -> None:
    playbooks = {each["playbook"] for each in of_the_role()["awx_setup_templates"]}
    assert playbooks == {each.name for each in PROJECT.glob("*.yml")}


def arrived(
    folder: Path,
    asked: Sequence[str],
    *given: tuple[str, Mapping[str, str]],
    inventory: Mapping[str, Any] | None = None,
) -> Any:
    """Return the values of templates in a job that starts like every playbook.

    ``given``: files with extra variables, each with the environment for it.
    """
    (folder / "group_vars").mkdir()
    (folder / "group_vars/all.json").write_text(json.dumps(inventory or {}), encoding="utf-8")
    task = {"ansible.builtin.copy": {"dest": str(folder / "got.json"), "content": "{{ got | to_json }}"}}
    play = {"connection": "local", "gather_facts": False}
    plays = [
        {**play, "hosts": "{{ 'localhost' | mailops.exchange.start_check }}"},
        {**play, "hosts": "localhost", "vars": {"got": [*asked]}, "tasks": [task]},
    ]
    (folder / "play.json").write_text(json.dumps(plays), encoding="utf-8")
    command, environment = [str(TOOLS / "ansible-playbook"), "-i", "localhost,", "play.json"], dict(os.environ)
    for number, (variables, more) in enumerate([(handed_on({"awx_job_id": 7}), {}), *given]):
        (folder / f"extra-{number}").write_text(variables, encoding="utf-8")
        command, environment = [*command, "-e", f"@extra-{number}"], environment | more
    done = subprocess.run(
        command, cwd=folder, env=environment, capture_output=True, text=True, check=False, timeout=LIMIT
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return json.loads((folder / "got.json").read_text(encoding="utf-8"))


@pytest.mark.parametrize("texts", [("0612345", "1_000", "No"), ("null", "2026-11-22", "Zirkel {{ 7 }}")])
def test_credential_input_reaches_the_job_unchanged(tmp_path: Path, texts: tuple[str, str, str]) -> None:
    accounts, _product_key, directory, _record = of_the_role()["awx_setup_credential_types"]
    got = arrived(
        tmp_path,
        [
            "{{ mailops_exchange_setup_password | default(none) | mailops.exchange.setting('setup_password') }}",
            "{{ mailops_exchange_share_password | default(none) | mailops.exchange.setting('share_password') }}",
            "{{ (mailops_exchange_directory | default(none) | mailops.exchange.setting('directory')).password }}",
        ],
        injected(accounts, {"setup_password": texts[0], "share_password": texts[1]}),
        injected(directory, {"uri": "ldaps://dc1", "user": "reader@contoso.example", "password": texts[2]}),
    )
    assert got == [*texts]


def test_empty_fields_do_not_override_the_inventory(tmp_path: Path) -> None:
    role = of_the_role()
    names = [f"mailops_exchange_{who}_{what}" for who in ("setup", "share") for what in ("user", "password")]
    names += ["mailops_exchange_stop_after", "mailops_exchange_update"]
    inventory = {name: f"{name} of the inventory" for name in names}
    typed = {"share_user": "updshare", "share_password": SECRET}
    got = arrived(
        tmp_path,
        [f"{{{{ {name} }}}}" for name in names],
        injected(role["awx_setup_credential_types"][0], typed),
        (
            handed_on(answered({"spec": role["awx_setup_ask_window"] + role["awx_setup_ask_update"]}, {names[5]: ""})),
            {},
        ),
        inventory=inventory,
    )
    assert got == [inventory[names[0]], inventory[names[1]], *typed.values(), inventory[names[4]], inventory[names[5]]]


def in_hours(hours: float) -> str:
    return (datetime.now(UTC) + timedelta(hours=hours)).isoformat(" ", "minutes")


def test_an_invalid_update_is_refused_when_the_job_is_launched(tmp_path: Path, exported: Path) -> None:
    answers = {"mailops_exchange_update": "", "stated": "A. Rossi: backup_system_state", WINDOW: in_hours(72)}
    with serving(tmp_path, two_nodes()) as lab:
        jobs = Jobs(lab, tmp_path)
        in_workflow = jobs.run("preflight", answers, launched="workflow")
        direct = Templates(configured(exported), jobs).launch(ADMINISTRATOR, "Exchange apply", answers)
    for job in (in_workflow, direct):
        assert job.status == "failed", job.output
        assert "expires before the maintenance window" in job.page, job.output


def test_apply_as_a_check_shows_its_changes_and_makes_none(tmp_path: Path, exported: Path) -> None:
    answers = {"mailops_exchange_update": "exchange2003-sp2"}
    with serving(tmp_path, two_nodes()) as lab:
        templates = Templates(configured(exported), Jobs(lab, tmp_path))
        with pytest.raises(PermissionError):
            templates.launch(OPERATOR, "Exchange apply", answers, fields=DRY_RUN)
        job = templates.launch(ADMINISTRATOR, "Exchange apply", answers, fields=DRY_RUN)

    assert job.status == "successful", job.output
    assert "+++ after" in job.page
    assert {call["changes"] for call in lab.calls} == {False}


def test_a_waiting_job_says_that_it_blocks_others_and_can_be_cancelled(tmp_path: Path, exported: Path) -> None:
    with serving(tmp_path, two_nodes()) as lab:
        templates = Templates(configured(exported), Jobs(lab, tmp_path))
        cancel = User("boris", ADMINISTRATOR.team), lambda event: "stay pending" in event["stdout"]
        answers = {"mailops_exchange_update": "exchange2003-sp2", WINDOW: in_hours(0.05)}
        job = templates.launch(ADMINISTRATOR, "Exchange apply", answers, cancel=cancel)
    assert job.status == "canceled", job.output


def test_plan_and_approval_are_passed_on_if_a_result_is_too_large_for_its_event(tmp_path: Path) -> None:
    """ansible-runner drops a result above MAX_EVENT_RES: by default 700,000 characters. A DAG of 16 comes close."""
    small: dict[str, Any] = {"environment": {"MAX_EVENT_RES": "2000"}, "launched": "workflow"}
    with serving(tmp_path, two_nodes()) as lab:
        jobs = Jobs(lab, tmp_path, mounted=tmp_path)
        plan = jobs.run("plan", {}, **small)
        update = jobs.run("apply", plan.artifacts, **small)
    results = [each["event_data"] for each in plan.events if each["event"] == "runner_on_ok"]
    assert {} in [each["res"] for each in results if each["task"] == "Make the plan"]
    digest = plan.artifacts["approved_plan"]
    assert f"Plan {digest}" in plan.page
    assert plan.artifacts["approved_plan_packed"]
    assert update.status == "successful", update.output
    assert json.loads((tmp_path / "record.json").read_text(encoding="utf-8"))["approved_digest"] == digest


def test_a_job_is_not_silent_during_a_long_task(tmp_path: Path) -> None:
    project = tmp_path / "project"
    (project / "callback_plugins").mkdir(parents=True)
    shutil.copy(PROJECT / "ansible.cfg", project)
    # Ansible imports every file of this folder. This one turns the three minutes into a second.
    (project / "callback_plugins/hurry.py").write_text(
        "from ansible.plugins.callback import CallbackBase\n"
        "from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import awx_events\n"
        "awx_events.SILENCE = 1\n"
        "class CallbackModule(CallbackBase): pass\n"
    )
    tasks = [
        {"mailops.exchange.settings": {"hosts": [], "update": False}},
        {"ansible.builtin.wait_for": {"timeout": 4}},
    ]
    (project / "wait.yml").write_text(yaml.safe_dump([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]))
    with serving(tmp_path, two_nodes()) as lab:
        job = Jobs(lab, tmp_path, project=project).run("wait", {})
    assert job.status == "successful", job.output
    assert job.page.count("Still running at") >= 3, job.output


def test_from_the_setup_to_an_approved_update_that_is_cancelled_and_goes_on(tmp_path: Path) -> None:
    """The test follows the guide, and reads each result where an administrator does, also the next morning."""
    # The controller stands behind the gateway of Automation Platform.
    awx, mounted, another = Awx("/api/controller/"), tmp_path / "records", tmp_path / "another"
    mounted.mkdir()
    another.mkdir()
    awx.add("organizations", name="Default")
    settings = {
        "awx_setup_project": {"scm_url": "https://git.contoso.example/exchange-updates.git"},
        "awx_setup_record_folder": str(mounted),
        "awx_setup_update": "exchange2003-sp2",
        "awx_setup_teams": TEAMS,
    }
    for user in USERS.values():
        awx.add("teams", name=user.team, organization=1)
    with serve(awx):
        assert "launch the workflow" in " ".join(set_up(awx, tmp_path, settings).split())
    assert_permissions_of_the_guide(awx)
    # This would kill every job that has no timeout of its own.
    awx.default_job_timeout = 1
    # An administrator has added limits to the templates.
    for name in ("Exchange plan", "Exchange apply"):
        awx.named("job_templates", name)["limit"] = "exchange_servers"
    with serving(tmp_path, two_nodes(operator={"read_release_notes": False})) as lab:
        templates = Templates(awx, Jobs(lab, tmp_path))

        # A refused job names the question and the answer that it needs. Its relaunch on failed hosts includes all
        # hosts.
        refused = templates.launch(OPERATOR, "Exchange preflight")
        assert refused.status == "failed", refused.output
        assert refused.failed == ["n1", "n2"], refused.output
        assert 'answer "Completed prerequisites"' in refused.page
        assert "YOUR NAME: release_notes" in refused.page

        def approve(done: dict[str, Job]) -> bool:
            plan = done["plan"]
            assert f"Plan {plan.artifacts['approved_plan']}" in templates.page(APPROVER, plan)
            assert "release_notes" in templates.page(APPROVER, done["preflight"])
            assert all(len(event["stdout"]) <= SHOWN for event in plan.events), plan.output
            assert plan.page == plan.output
            assert "Install Exchange Server 2003 Service Pack 2 on n1." in plan.of_host("n1")
            assert "on n1." not in plan.of_host("n2")
            return True

        night = templates.workflow(
            OPERATOR,
            {"stated": "A. Rossi: release_notes", "mailops_exchange_stop_after": "", WINDOW: "2026-01-10 22:00+01:00"},
            APPROVER,
            approve,
            {},
            waited=4 * 3600,
            cancel=(ADMINISTRATOR, lambda event: re.search(r"\d/\d+ Install Exchange", event["stdout"]) is not None),
        )
        rehearsal = night["dress_rehearsal"]
        assert rehearsal.status == "successful", rehearsal.output
        request = templates.page(APPROVER, rehearsal).partition("TO BE APPROVED")[2]
        assert "Start: 2026-01-10 22:00+01:00" in request
        assert "confirmed by A. Rossi" in request
        assert "User downtime (" in request
        assert "Cannot be undone" in request
        assert f"The model: {mounted}/rehearsal/estate.yml" in " ".join(rehearsal.page.split())
        assert (mounted / "rehearsal/night/record.html").exists()
        cut_off = night["apply"]
        assert cut_off.variables["stated_at"] == night["preflight"].artifacts["stated_at"]
        assert cut_off.variables[WINDOW] == "2026-01-10 22:00+01:00"
        assert cut_off.status == "canceled"
        assert "The last dress rehearsal of this plan was on" in cut_off.page
        record = json.loads((mounted / "record.json").read_text(encoding="utf-8"))
        assert record["outcome"] == "stopped"
        assert (mounted / "record.html").exists()

        # Only its record and the files on the servers are left of that job, and of the plan only a digest was typed.
        assert cut_off.variables["approved_plan_packed"]
        with pytest.raises(PermissionError):
            templates.relaunch(OPERATOR, cut_off)
        shutil.copy(mounted / "record.json", another)
        launched = replace(cut_off, variables=cut_off.variables | {"approved_plan_packed": ""})
        done = templates.relaunch(ADMINISTRATOR, launched, environment={"MAILOPS_EXCHANGE_RECORD_DIR": str(another)})
        assert done.status == "successful", done.output
        verified = templates.launch(OPERATOR, "Exchange verify")
        assert verified.status == "successful"
        assert "2 of 2 servers patched" in templates.page(APPROVER, verified)
    record = json.loads((another / "record.json").read_text(encoding="utf-8"))
    assert record["outcome"] == "done"
    assert (another / "record.html").exists()
    assert f"Record: {another}/record.html" in done.page
    # A relaunched job is no part of the workflow.
    assert record["workflow"] == "1"
    assert record["approved_digest"] == night["plan"].artifacts["approved_plan"]
    assert [each["job"] for each in record["earlier_runs"]] == [str(cut_off.number)]
    assert record["window"] == {"start": "2026-01-10 22:00+01:00", "end": ""}
