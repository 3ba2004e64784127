# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""AWX as code: the modules of awx.awx create what the role describes, and AWX can run the resulting jobs."""

from __future__ import annotations

import json
import os
import re
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.record import mail
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import statement_text
from ansible_collections.mailops.exchange.tests.lab.awx_api import HIDDEN, TOKEN, Awx, handed_on, injected, serve
from ansible_collections.mailops.exchange.tests.lab.awx_jobs import (
    PROJECT,
    SHOWN,
    TOOLS,
    Job,
    Jobs,
    Templates,
    answered,
)
from ansible_collections.mailops.exchange.tests.lab.support import LIMIT, ROOT, serving, two_nodes
from ansible_collections.mailops.exchange.tests.unit.hosts.front import Front

GUIDE = ROOT / "docs/awx.md"
MODULES = ROOT / ".cache/tree/ansible_collections/awx/awx"
SECRET = "Zirkel-17"
MANAGERS = "Change managers"
WINDOW = "mailops_exchange_start_after"


def of_the_guide() -> dict[str, Any]:
    """Return the variables file from the guide."""
    text = GUIDE.read_text(encoding="utf-8")
    shown = yaml.safe_load(text.partition("# awx.yml\n")[2].partition("```")[0])
    assert isinstance(shown, dict)
    return shown


def set_up(awx: Awx, folder: Path, settings: dict[str, Any], *, well: bool = True) -> str:
    """Run the playbook as in the guide, and return its output."""
    (folder / "awx.yml").write_text(yaml.safe_dump(settings), encoding="utf-8")
    done = subprocess.run(
        [str(TOOLS / "ansible-playbook"), "-i", "localhost,", "mailops.exchange.awx", "-e", f"@{folder}/awx.yml"],
        env={
            **os.environ,
            "CONTROLLER_HOST": awx.address,
            "CONTROLLER_OAUTH_TOKEN": TOKEN,
            # This callback prints the totals of changes.
            "ANSIBLE_STDOUT_CALLBACK": "ansible.builtin.default",
            "no_proxy": "127.0.0.1",
        },
        capture_output=True,
        text=True,
        check=False,
        timeout=LIMIT,
    )
    assert (done.returncode == 0) is well, done.stdout
    assert SECRET not in done.stdout + done.stderr
    return done.stdout


@pytest.mark.skipif(not MODULES.exists(), reason="the collection awx.awx could not be fetched")
def test_awx_gets_what_the_guide_says_and_a_second_run_changes_nothing(tmp_path: Path) -> None:
    settings = of_the_guide()
    settings["awx_setup_accounts"] |= {"setup_password": SECRET, "share_password": SECRET}
    settings["awx_setup_directory"]["password"] = SECRET
    awx = Awx()
    awx.add("organizations", name="Default")
    for name in settings["awx_setup_credentials"]:
        awx.add("credentials", name=name)
    for (team,) in settings["awx_setup_teams"].values():
        awx.add("teams", name=team, organization=1)
    # An earlier release has created the type, and a credential of the site uses it.
    earlier = of_the_role()["awx_setup_credential_types"][0]
    inputs = {"fields": earlier["fields"], "required": []}
    injectors = {"extra_vars": earlier["injectors"]["extra_vars"]}
    there = awx.add("credential_types", name="Exchange accounts", kind="cloud", inputs=inputs, injectors=injectors)
    awx.add("credentials", name="Exchange accounts of the site", credential_type=there["id"])
    with serve(awx):
        awx.repository = False
        failed = set_up(awx, tmp_path, settings, well=False)
        assert "Project update failed" in failed and "awx_setup_new_passwords" not in failed
        # The project was written by an earlier release.
        awx.repository, awx.lacks = True, {"maintenance.yml"}
        # It has let operators give a limit.
        doctor = awx.add("job_templates", name="Exchange doctor", organization=1, ask_limit_on_launch=True)
        set_up(awx, tmp_path, settings)
        assert doctor["playbook"] == "doctor.yml"
        assert {each["ask_limit_on_launch"] for each in awx.objects["job_templates"].values()} == {False}
        first = awx.changes
        assert "changed=0" in (again := set_up(awx, tmp_path, settings))
        assert "There is no template for maintenance.yml" in again
        assert "The credential Exchange accounts was there already, and AWX has kept its passwords." in again
    assert awx.changes == first

    accounts = awx.named("credential_types", "Exchange accounts")
    assert accounts["injectors"]["extra_vars"]["mailops_exchange_setup_password"] == "{{ setup_password }}"
    assert accounts["injectors"]["env"]["MAILOPS_EXCHANGE_SETUP_PASSWORD"] == "{{ setup_password }}"
    assert awx.shown(awx.named("credentials", "Exchange accounts"))["inputs"]["setup_password"] == HIDDEN

    (image,) = awx.objects["execution_environments"]
    assert awx.named("inventory_sources", "Exchange servers")["execution_environment"] == image

    update = awx.named("job_templates", "Exchange apply")
    assert (update["playbook"], update["job_slice_count"], update["allow_simultaneous"]) == ("apply.yml", 1, False)
    assert "Exchange accounts" in awx.names("credentials", update, "credentials")
    asked = {each["variable"] for each in awx.surveys[update["related"]["survey_spec"]]["spec"]}
    assert asked >= {"mailops_exchange_stop_after", "approved_plan", WINDOW}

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


@pytest.mark.skipif(not MODULES.exists(), reason="the collection awx.awx could not be fetched")
@pytest.mark.parametrize(
    ("mistake", "named"),
    [
        ({"awx_setup_organization": "Nobody"}, "Nobody"),
        ({"awx_setup_teams": {"approver": [MANAGERS]}}, "awx_setup_teams has approver; expected approvers"),
        ({"awx_setup_accounts": {"setup_usr": "x", "setup_password": SECRET}}, "takes no setup_usr"),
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
    assert done.returncode != 0 and "CONTROLLER_HOST where AWX itself answers" in " ".join(done.stdout.split())


def of_the_role() -> dict[str, Any]:
    """Return the objects that the role creates, with unevaluated templates."""

    class Loader(yaml.SafeLoader):
        pass

    Loader.add_constructor("!unsafe", Loader.construct_scalar)
    said = yaml.load((ROOT / "roles/awx_setup/vars/main.yml").read_text(encoding="utf-8"), Loader)
    assert isinstance(said, dict)
    return said


def test_the_surveys_ask_what_the_output_names() -> None:
    role = of_the_role()
    asked = [question["question_name"] for name in ("stated", "mail") for question in role[f"awx_setup_ask_{name}"]]
    assert asked == [statement_text.QUESTION, mail.QUESTION]


def test_no_template_asks_for_a_limit() -> None:
    """Ansible would print a file that is given as one. Only an explicit false turns an existing prompt off."""
    tasks = yaml.safe_load((ROOT / "roles/awx_setup/tasks/controller.yml").read_text(encoding="utf-8"))
    templates = [options for task in tasks for module, options in task.items() if module.endswith("job_template")]
    assert [each["ask_limit_on_launch"] for each in templates] == [False, False]


def test_every_playbook_of_a_template_is_in_the_project() -> None:
    playbooks = {each["playbook"] for each in of_the_role()["awx_setup_templates"]}
    assert playbooks == {each.stem for each in PROJECT.glob("*.yml")}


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
def test_what_is_typed_into_a_credential_reaches_the_job_as_it_is(tmp_path: Path, texts: tuple[str, str, str]) -> None:
    accounts, directory, _record = of_the_role()["awx_setup_credential_types"]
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


def test_what_nobody_has_filled_in_leaves_the_inventory_as_it_is(tmp_path: Path) -> None:
    role = of_the_role()
    names = [f"mailops_exchange_{who}_{what}" for who in ("setup", "share") for what in ("user", "password")]
    names.append("mailops_exchange_stop_after")
    inventory = {name: f"{name} of the inventory" for name in names}
    typed = {"share_user": "updshare", "share_password": SECRET}
    got = arrived(
        tmp_path,
        [f"{{{{ {name} }}}}" for name in names],
        injected(role["awx_setup_credential_types"][0], typed),
        (handed_on(answered({"spec": role["awx_setup_ask_end"]}, {})), {}),
        inventory=inventory,
    )
    assert got == [inventory[names[0]], inventory[names[1]], *typed.values(), inventory[names[4]]]


def rehearsed(passed: dict[str, Any]) -> dict[str, Any]:
    """Return the artifacts of a dress rehearsal for the plan."""
    report = {"digest": passed["approved_plan"], "outcome": "done", "nights": []}
    return {"dress_rehearsal": report | {"ended": "2026-12-22T20:31:58.989Z"}}


def test_from_the_setup_to_an_approved_update_that_is_cancelled_and_goes_on(
    tmp_path: Path, request: pytest.FixtureRequest
) -> None:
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
        "awx_setup_teams": {"approvers": [MANAGERS], "operators": ["Operators"]},
    }
    for team in (MANAGERS, "Operators"):
        awx.add("teams", name=team, organization=1)
    with serve(awx):
        assert "launch that workflow" in " ".join(set_up(awx, tmp_path, settings).split())
    update, (workflow,) = awx.named("job_templates", "Exchange apply"), awx.objects["workflow_job_templates"].values()
    assert [awx.may(team, "execute", workflow) for team in (MANAGERS, "Operators")] == [False, True]
    assert not awx.may("Operators", "execute", update) and awx.may("Operators", "read", update)
    # An administrator has added limits to the templates.
    for name in ("Exchange plan", "Exchange apply"):
        awx.named("job_templates", name)["limit"] = "exchange_servers"
    with serving(tmp_path, two_nodes(operator={"read_release_notes": False})) as lab:
        jobs = Jobs(lab, tmp_path)
        templates = Templates(awx, jobs)

        # A refused job names the question and the answer that it needs. Its relaunch on failed hosts includes all
        # hosts.
        refused = templates.launch("Exchange preflight")
        assert refused.status == "failed" and refused.failed == ["n1", "n2"], refused.output
        assert 'answer "What you have seen to"' in refused.page and "YOUR NAME: release_notes" in refused.page

        def approve(done: dict[str, Job]) -> bool:
            plan = done["plan"]
            assert f"Plan {plan.artifacts['approved_plan']}" in templates.page(plan, MANAGERS)
            assert "release_notes" in templates.page(done["preflight"], MANAGERS)
            assert all(len(event["stdout"]) <= SHOWN for event in plan.events), plan.output
            assert plan.page == plan.output
            assert "Install Exchange Server 2003 Service Pack 2 on n1." in plan.of_host("n1")
            assert "on n1." not in plan.of_host("n2")
            return True

        night = templates.workflow(
            {"stated": "A. Rossi: release_notes", "mailops_exchange_stop_after": "", WINDOW: "2026-01-10 22:00+01:00"},
            approve,
            MANAGERS,
            {} if request.config.getoption("all_rehearsals") else {"dress_rehearsal": rehearsed},
            cancel=lambda event: re.search(r"\d/\d+ Install Exchange", event["stdout"]) is not None,
        )
        if rehearsal := night.get("dress_rehearsal"):
            assert rehearsal.status == "successful", rehearsal.output
            request = templates.page(rehearsal, MANAGERS).partition("TO BE APPROVED")[2]
            assert "Begins: at 2026-01-10 22:00+01:00" in request and "stated by A. Rossi" in request
            assert f"The model: {mounted}/rehearsal/estate.yml" in rehearsal.page
            assert (mounted / "rehearsal/night/record.html").exists()
        cut_off = night["apply"]
        assert cut_off.variables["stated_at"] == night["preflight"].artifacts["stated_at"]
        assert cut_off.variables[WINDOW] == "2026-01-10 22:00+01:00"
        assert cut_off.status == "canceled" and "The last dress rehearsal of this plan was on" in cut_off.page
        record = json.loads((mounted / "record.json").read_text(encoding="utf-8"))
        assert record["outcome"] == "stopped" and (mounted / "record.html").exists()

        # Only the files on the servers are left of that job, and of the plan only a digest was typed.
        assert cut_off.variables["approved_plan_packed"]
        typed = {name: value for name, value in cut_off.variables.items() if name != "approved_plan_packed"}
        launched = replace(cut_off, variables=typed)
        done = jobs.relaunch(launched, environment={"MAILOPS_EXCHANGE_RECORD_DIR": str(another)})
        assert done.status == "successful", done.output
        verified = templates.launch("Exchange verify")
        assert verified.status == "successful" and "Nothing is to be done" in templates.page(verified, MANAGERS)
    record = json.loads((another / "record.json").read_text(encoding="utf-8"))
    assert record["outcome"] == "done" and (another / "record.html").exists()
    assert f"Record: {another}/record.html" in done.page
