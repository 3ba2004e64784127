# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Up to Exchange 2003, a new version only shows that Setup has run. Mail returns, and the run waits for a proof."""

import copy
import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.estate.aging import fill_log
from ansible_collections.mailops.exchange.lab.exchange.installers_55 import _Course
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.times import seconds_between
from ansible_collections.mailops.exchange.tests.lab.operator.estates import ESTATES, HOTFIX_2003, SP2, Estate
from ansible_collections.mailops.exchange.tests.lab.operator.window import Window, window
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, kill, unavailable
from ansible_collections.mailops.exchange.tests.support.faults.unwatched_setup import at_first_setup, files_of_attempts
from ansible_collections.mailops.exchange.tests.support.playbooks.manual_playbooks import KB_328839
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import serving
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import CLUSTER, site, task

SCANNER = "SMSMSE"
HOTFIX_55 = "exchange55-kb894689"
DIES = {"on": "install", "do": "die", "at": "files", "times": 1}
CRASHES = {**DIES, "do": "crash"}
#: What release 1.14.0 saves at its prompt for the service pack of 5.5, behind the line with the start of Windows.
ATTEMPT_OF_1_14_0 = (
    b"stage: operator\r\nservice_pack: 3\r\nstops_exchange: 1\r\ncalled_at: 1799156424\r\n"
    b"log: 0 C:\\Exchange Server Setup.log\r\n"
)
#: He neither confirms nor reports anything.
SILENT = {"habits": ["overlooks_the_mark", "reports_nothing"], "answers_questions": False}
#: The outcomes of a verify that passes: on the imitation, and on the executor of Ansible.
PASSED = ("done", "planned")


def without_events(estate: Estate, **more: Any) -> Estate:
    """Return the estate with installers that log no event, and with a virus scanner."""
    changed = copy.deepcopy(estate) | more
    for host in changed["hosts"].values():
        host["setup"] = {**host.get("setup", {}), "events": False}
        host["services"] = {SCANNER: "running"}
    return changed


class Questions:
    """The prompts that ask how a Setup has ended, and what users lacked at any of them."""

    def __init__(self, played: Window) -> None:
        self.servers: list[str] = []
        self.without_mail: set[str] = set()
        self._played = played
        self._seen = len(played.prompts)
        played.world.observers.append(self._observe)

    def _observe(self, kind: str, facts: dict[str, Any]) -> None:
        prompts = self._played.prompts[self._seen :]
        self._seen += len(prompts)
        if any(prompt.startswith("confirm:") for prompt in prompts):
            self.servers.append(facts["host"])
            self.without_mail |= {each.name for each in self._played.world.referee.witness.without_mail()}


@contextmanager
def night(folder: Path, estate: Estate, fault: dict[str, Any] | None = None, **options: Any) -> Iterator[Window]:
    """Yield a window whose first Setup has the fault."""
    with window(folder, estate, **options) as played:
        if fault:
            at_first_setup(played.lab, lambda host: played.strike(host, fault))
        yield played


def setups(played: Window) -> dict[str, int]:
    return {name: history.setups for name, history in played.histories.items() if history.setups}


def let_him_answer(played: Window) -> None:
    played.world.estate["operator"]["answers_questions"] = True


def half_installed(played: Window) -> list[str]:
    return [name for name, host in played.world.hosts.items() if host.more.half_patched]


def assert_finished(played: Window) -> None:
    assert half_installed(played) == []
    assert played.type("verify").run.outcome in PASSED
    assert unavailable(played.lab) == []
    assert [file for host in played.world.hosts.values() for file in files_of_attempts(host)] == []


# -- a good Setup


@pytest.mark.parametrize("name", ["2003", "2003_cluster_hotfix", "5.5_hotfix"])
def test_the_installers_own_proof_needs_no_operator(tmp_path: Path, name: str) -> None:
    with night(tmp_path, ESTATES[name], **SILENT) as played:
        assert played.type("apply").run.outcome == "done"
        assert_finished(played)


def test_an_exit_code_needs_no_operator(tmp_path: Path) -> None:
    with night(tmp_path, without_events(ESTATES["2003_cluster"]), method="command", **SILENT) as played:
        assert played.type("apply").run.outcome == "done"
        assert played.prompts == []


def test_a_confirmation_at_the_first_prompt_needs_no_second_one(tmp_path: Path) -> None:
    with night(tmp_path, without_events(ESTATES["2003_cluster"]), answers_questions=False) as played:
        assert played.type("apply").run.outcome == "done"
        assert [prompt.partition(":")[0] for prompt in played.prompts] == ["setup", "setup"]
        assert_finished(played)


@pytest.mark.parametrize("name", ["5.5", "5.5_cluster", "2000", "2000_cluster", "2003_cluster", "2003_pool"])
def test_an_overlooked_confirmation_keeps_no_mail_waiting_and_repeats_no_setup(tmp_path: Path, name: str) -> None:
    with night(tmp_path, without_events(ESTATES[name]), **SILENT) as played:
        questions = Questions(played)
        stopped = played.type("apply")
        assert stopped.run.outcome == "stopped"
        assert "confirm-exchange" in stopped.last_lines
        assert len(setups(played)) == (2 if name == "2003_pool" else 1)
        assert played.type("verify").run.outcome not in PASSED

        let_him_answer(played)
        assert played.type("apply").run.outcome == "done"
        assert setups(played) == dict.fromkeys(played.world.hosts, 1)
        assert set(questions.servers) == set(played.world.hosts)
        assert questions.without_mail == set()
        assert_finished(played)


def test_a_rerun_brings_a_virtual_server_online_before_it_asks_for_another_server(tmp_path: Path) -> None:
    estate = without_events(ESTATES["2003_cluster"])
    estate["hosts"]["ex2"]["setup"]["events"] = True
    estate["hosts"]["ex3"] = without_events(ESTATES["2003"])["hosts"]["ex1"]
    with night(tmp_path, estate, **SILENT) as played:
        assert played.type("apply --limit ex3").run.outcome == "stopped"
        after(played.lab, "upgraded", 0)
        assert played.type("apply --limit ex1,ex2").run.killed
        assert [each.name for each in played.world.referee.witness.without_mail()] == ["EVS1"]

        questions = Questions(played)
        assert played.type("apply").run.outcome == "stopped"
        assert questions.servers == ["ex3"]
        assert questions.without_mail == set()
        assert setups(played) == {"ex2": 1, "ex3": 1}


def test_a_back_end_waits_for_the_proof_of_a_front_end_that_the_limit_excludes(tmp_path: Path) -> None:
    estate = without_events(ESTATES["2003_two_servers"])
    estate["hosts"]["ex1"]["role"] = "front_end"
    estate["hosts"]["ex2"]["setup"]["events"] = True
    file = rf"C:\WINDOWS\mailops\confirm-{SP2}.txt"
    with night(tmp_path, estate, **SILENT) as played:
        assert played.type("apply").run.outcome == "stopped"
        refused = played.type("apply --limit ex2")
        assert refused.run.outcome == "refused"
        assert file in refused.last_lines
        assert setups(played) == {"ex1": 1}

        played.world.hosts["ex1"].files.delete(file)
        assert played.type("apply --limit ex2").run.outcome == "done"


def test_the_question_pages_the_operator(tmp_path: Path) -> None:
    pages = tmp_path / "pages.txt"
    hook = tmp_path / "page.yml"
    save_page = {"ansible.builtin.copy": {"dest": str(pages), "content": "{{ exchange_roll_attention.task }}"}}
    hook.write_text(yaml.safe_dump([save_page | {"delegate_to": "localhost"}]), encoding="utf-8")
    with night(tmp_path, without_events(ESTATES["5.5"]), imitated=False, habits=["overlooks_the_mark"]) as played:
        assert played.type("apply", mailops_exchange_hooks={"attention": str(hook)}).run.outcome == "done"
    assert pages.read_text(encoding="utf-8").startswith("confirm the success of Setup")


# -- a Setup that dies


@pytest.mark.parametrize("name", ["2003_cluster", "2000_cluster", "5.5_cluster", "2003_two_servers"])
def test_an_unreported_death_holds_every_run_until_setup_is_repeated(tmp_path: Path, name: str) -> None:
    with night(tmp_path, ESTATES[name], DIES, **SILENT) as played:
        upgrades = []
        played.world.observers.append(lambda kind, facts: kind == "upgraded" and upgrades.append(facts))
        outcomes = [played.type(command).run.outcome for command in ("apply", "apply", "verify")]
        assert not set(outcomes) & set(PASSED)
        (victim,) = half_installed(played)
        assert setups(played) == {victim: 1}
        assert upgrades == []

        let_him_answer(played)
        played.world.estate["operator"]["habits"] = []
        reported = played.type("apply")
        assert "-failed.txt" in reported.last_lines
        assert setups(played) == {victim: 1}

        assert len(played.follow_the_advice()) == 1
        assert setups(played)[victim] == 2
        assert_finished(played)


@pytest.mark.parametrize("habit", ["overlooks_the_mark", "cancels"])
def test_a_repetition_without_proof_keeps_no_mail_waiting(tmp_path: Path, habit: str) -> None:
    with night(tmp_path, ESTATES["5.5"], DIES, habits=[habit], habits_at_calls=[2]) as played:
        assert played.type("apply").run.outcome == "stopped"
        questions = Questions(played)
        repeated = played.type("apply")
        assert repeated.run.outcome == ("stopped" if habit == "cancels" else "done")
        assert "timed out" not in repeated.last_lines
        assert questions.servers == ["ex1"]
        assert questions.without_mail == set()

        played.follow_the_advice()
        assert_finished(played)


def test_the_articles_cluster_with_ansible_playbook(tmp_path: Path) -> None:
    estate = CLUSTER | {"speed": 0, "operator": {"habits": ["reports_nothing"]}}
    with serving(tmp_path, estate, [{**DIES, "host": "n2"}]) as lab:
        stopped = lab.play("apply", "-e", "mailops_exchange_setup_method=operator")
        assert stopped.status == 2, stopped.output[-4000:]
        steps = [(step["host"], step["step"]) for step in stopped.record["steps"]]
        assert not {("n2", "take_offline"), ("n2", "upgrade_virtual_server"), ("n1", "install_update")} & set(steps)

        done = lab.play("apply", "-e", "mailops_exchange_setup_method=operator")
        assert done.status == 0, done.output[-4000:]
    referee = json.loads((lab.out / "referee.json").read_text(encoding="utf-8"))
    assert referee["installations"] == {"n1": 1, "n2": 2}
    assert referee["violations"] == []


def test_a_failure_that_is_reported_after_the_end_of_setup_counts(tmp_path: Path) -> None:
    with night(tmp_path, ESTATES["2003_cluster"], DIES, **SILENT) as played:
        files = played.world.hosts["ex2"].files
        after(played.lab, "installer_ended", 70, lambda: files.write(r"C:\WINDOWS\mailops\FAILED.txt", b"It is gone."))
        assert "It is gone." in played.type("apply").last_lines
        assert files_of_attempts(played.world.hosts["ex2"]) == [f"{SP2}-failed.txt"]


def test_a_crash_needs_no_system_log(tmp_path: Path) -> None:
    with night(tmp_path, ESTATES["2000"], CRASHES) as played:
        with played.world.clock.lock:
            fill_log(played.world.hosts["ex1"], "System", size_kb=512, retention_days=7, used_percent=100, days=2)
        assert played.type("apply").run.outcome == "stopped"
        played.follow_the_advice()
        assert_finished(played)


@pytest.mark.parametrize("fault", [None, DIES], ids=["good", "dies"])
def test_a_killed_run_leaves_the_question_open(tmp_path: Path, fault: dict[str, Any] | None) -> None:
    with night(tmp_path, without_events(ESTATES["2003_two_servers"]), fault, **SILENT) as played:
        after(played.lab, "installer_started", 1)
        assert played.type("apply").run.killed
        played.pass_minutes(30)
        assert played.type("verify").run.outcome not in PASSED
        assert played.type("apply").run.outcome == "stopped"
        assert len(setups(played)) == 1


def test_the_event_of_an_unwatched_setup_is_a_proof_for_verify(tmp_path: Path) -> None:
    with night(tmp_path, ESTATES["2003_hotfix"], **SILENT) as played:
        after(played.lab, "installer_started", 1)
        assert played.type("apply").run.killed
        played.pass_minutes(30)
        played.restart("ex1")
        assert played.type("verify").run.outcome in PASSED


@pytest.mark.parametrize(("fault", "runs"), [(None, ["done"]), (DIES, ["stopped", "done"])], ids=["good", "dies"])
def test_an_open_attempt_of_release_1_14_0_gets_one_question(
    tmp_path: Path, fault: dict[str, Any] | None, runs: list[str]
) -> None:
    with night(tmp_path, without_events(ESTATES["5.5"]), fault, habits=SILENT["habits"], habits_at_calls=[1]) as played:
        questions = Questions(played)
        after(played.lab, "installer_started", 1)
        assert played.type("apply").run.killed
        played.pass_minutes(30)
        files = played.world.hosts["ex1"].files
        attempt = r"C:\WINNT\mailops\exchange55-sp4\by-hand.txt"
        boot_stamp = files.read(attempt).splitlines(keepends=True)[0]
        files.write(attempt, boot_stamp + ATTEMPT_OF_1_14_0)
        files.delete(r"C:\WINNT\mailops\confirm-exchange55-sp4.txt")

        assert played.type("verify").run.outcome not in PASSED
        assert [screen.run.outcome for screen in played.follow_the_advice()] == runs
        assert questions.servers == ["ex1"]
        assert setups(played) == {"ex1": len(runs)}
        assert_finished(played)


# -- a hotfix on top


@pytest.mark.parametrize("name", ["2003", "2003_cluster"])
def test_a_hotfix_waits_for_the_proof_of_its_service_pack(tmp_path: Path, name: str) -> None:
    with night(tmp_path, without_events(ESTATES[name], update=[SP2, HOTFIX_2003]), **SILENT) as played:
        questions = Questions(played)
        assert played.type("apply").run.outcome == "stopped"
        assert list(setups(played).values()) == [1]

        let_him_answer(played)
        assert played.type("apply").run.outcome == "done"
        assert setups(played) == dict.fromkeys(played.world.hosts, 2)
        assert questions.without_mail == set()
        assert_finished(played)


def test_a_server_is_in_service_with_its_scanner_while_the_hotfix_waits(tmp_path: Path) -> None:
    estate = without_events(ESTATES["2003"], update=[SP2, HOTFIX_2003])
    with night(tmp_path, estate, habits=["overlooks_the_mark"], habits_at_calls=[1]) as played:
        events = []

        def observe(kind: str, facts: dict[str, Any]) -> None:
            if kind == "installer_ended":
                events.append(kind)
            elif kind == "service" and facts["service"].name == SCANNER and "pending" not in facts["state"]:
                events.append(facts["state"])

        played.world.observers.append(observe)
        done = played.type("apply").run
        assert done.outcome == "done"
        assert events == ["stopped", "installer_ended", "running"] * 2
        first, second = done.record["servers"]["ex1"]["outages"]
        assert seconds_between(first["to"], second["from"]) > 0
        assert_finished(played)


def test_a_pool_gets_its_hotfix_at_once_and_again_if_the_service_pack_has_failed(tmp_path: Path) -> None:
    """The whole pool is out of service between the two installers."""
    estate = without_events(ESTATES["2003_pool"], update=[SP2, HOTFIX_2003])
    with night(tmp_path, estate, habits=["overlooks_the_mark"], answers_questions=False) as played:
        questions = Questions(played)
        assert played.type("apply").run.outcome == "stopped"
        assert setups(played) == {"ex1": 2, "ex2": 2}
        assert questions.without_mail == set()

        played.world.hosts["ex1"].more.half_patched = True
        let_him_answer(played)
        played.world.estate["operator"]["habits"] = []
        played.follow_the_advice()
        assert setups(played) == {"ex1": 4, "ex2": 2}
        assert_finished(played)


@pytest.mark.parametrize("method", ["command", "operator"])
def test_no_hotfix_goes_onto_a_service_pack_that_broke_off_unwatched(tmp_path: Path, method: str) -> None:
    estate = ESTATES["2003"] | {"update": [SP2, HOTFIX_2003]}
    with night(tmp_path, estate, CRASHES, method=method) as played:
        after(played.lab, "installer_started", 1)
        assert played.type("apply", mailops_exchange_update=SP2).run.killed
        played.pass_minutes(60)
        for command in ("apply", "apply", "verify"):
            assert played.type(command, mailops_exchange_update=HOTFIX_2003).run.outcome not in PASSED
        assert "KB912442" not in played.world.hosts["ex1"].hotfixes


def test_no_hotfix_goes_onto_a_broken_hotfix(tmp_path: Path) -> None:
    later = "exchange2003-kb931832"
    estate = ESTATES["2003_hotfix"] | {"update": [HOTFIX_2003, later]}
    with night(tmp_path, estate, DIES, method="command") as played:
        assert played.type("apply", mailops_exchange_update=HOTFIX_2003).run.outcome == "stopped"
        refused = played.type("apply", mailops_exchange_update=later)
        assert refused.run.outcome == "refused"
        assert f"{HOTFIX_2003} is unfinished" in " ".join(refused.last_lines.split())

        assert played.type("apply").run.outcome == "done"
        assert setups(played) == {"ex1": 3}
        assert_finished(played)


# -- a hotfix of Exchange 5.5


@pytest.mark.parametrize("method", ["command", "operator"])
def test_a_log_without_its_last_line_stops_the_run_and_mail_returns(tmp_path: Path, method: str) -> None:
    with night(tmp_path, ESTATES["5.5_cluster_hotfix"], DIES, method=method, **SILENT) as played:
        stopped = played.type("apply")
        assert stopped.run.outcome == "stopped"
        assert f"{HOTFIX_55}.log.success" in stopped.last_lines
        assert setups(played) == {"ex1": 1}
        assert played.world.referee.witness.without_mail() == []

        played.follow_the_advice()
        assert_finished(played)


def test_a_site_whose_logs_end_otherwise_is_asked_instead(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_Course, "_log_end_of_hotfix", lambda course: None)
    with night(tmp_path, ESTATES["5.5_cluster_hotfix"], method="command") as played:
        questions = Questions(played)
        mark = rf"C:\WINNT\mailops\{HOTFIX_55}\in-use.txt"
        assert mark in played.type("apply").last_lines
        played.world.hosts["ex1"].files.delete(mark)
        catalogue = yaml.safe_load((tmp_path / CATALOGUE).read_text(encoding="utf-8"))
        catalogue[HOTFIX_55]["log"] = {"success": []}
        (tmp_path / CATALOGUE).write_text(yaml.safe_dump(catalogue), encoding="utf-8")

        assert played.type("apply").run.outcome == "done"
        assert setups(played) == {"ex1": 1, "ex2": 1}
        assert questions.servers == ["ex2"]
        assert_finished(played)


@pytest.mark.parametrize(("fault", "first"), [(None, "done"), (DIES, "stopped")], ids=["good", "dies"])
def test_without_a_log_both_nodes_are_asked_for_once_the_group_is_online(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, fault: dict[str, Any] | None, first: str
) -> None:
    monkeypatch.setattr(_Course, "_log", lambda *arguments, **options: None)
    with night(tmp_path, ESTATES["5.5_cluster_hotfix"], fault, method="command") as played:
        if fault:
            played.lab.may_break(9, because="nothing shows the failure, and the group is offline")
        questions = Questions(played)
        assert played.follow_the_advice()[0].run.outcome == first
        assert set(questions.servers) == {"ex1", "ex2"}
        assert questions.without_mail == set()
        assert setups(played) == {"ex1": 2 if fault else 1, "ex2": 1}
        assert_finished(played)


# -- components

COMPONENTS = {
    "connector": (
        ESTATES["2003"] | {"directory_connector": {"host": "ex1"}},
        {"mailops_exchange_connector_command": ""},
    ),
    "addon-mailbox-manager": (
        ESTATES["5.5"] | {"hosts": {"ex1": ESTATES["5.5"]["hosts"]["ex1"] | {"addons": ["mailbox_manager"]}}},
        {"mailops_exchange_addon_commands": {}},
    ),
}


@pytest.mark.parametrize("component", COMPONENTS)
def test_the_setup_of_a_component_needs_its_confirmation(tmp_path: Path, component: str) -> None:
    estate, settings = COMPONENTS[component]
    with night(tmp_path, estate, method="auto", **SILENT) as played:
        stopped = played.type("apply", **settings)
        assert stopped.run.outcome == "stopped"
        assert f"confirm-{component}.txt" in stopped.last_lines
        assert played.type("verify", **settings).run.outcome not in PASSED

        let_him_answer(played)
        assert played.type("apply", **settings).run.outcome == "done"
        assert_finished(played)


@pytest.mark.parametrize("component", COMPONENTS)
def test_nobody_is_asked_for_a_component_whose_setup_has_not_run(tmp_path: Path, component: str) -> None:
    estate, settings = COMPONENTS[component]
    with night(tmp_path, estate, method="auto", runs_setup=False) as played:
        played.at_the_prompt(lambda host: kill(played.lab))
        assert played.type("apply", **settings).run.killed
        assert "Nothing proves" not in played.type("verify", **settings).last_lines

        played.world.estate["operator"]["runs_setup"] = True
        assert played.type("apply", **settings).run.outcome == "done"
        assert_finished(played)


# -- a playbook of modules

BY_OPERATOR = {"extra": {"mailops_exchange_setup_method": "operator", "mailops_exchange_install_timeout": 3600}}


def test_the_playbook_of_the_guide_stops_before_mail_goes_offline(tmp_path: Path) -> None:
    with site(CLUSTER | {"operator": {"habits": ["reports_nothing"]}}, tmp_path, [{**DIES, "host": "n2"}]) as here:
        failed = here.play(KB_328839, **BY_OPERATOR)
        assert failed.status
        assert failed.results[-1][0] == "update_install"
        assert here.lab.world.referee.witness.without_mail() == []
        assert "n1" not in here.lab.world.referee.report()["installations"]

        here.play(KB_328839, **BY_OPERATOR).succeeded()
        assert not here.lab.world.hosts["n2"].more.half_patched


def test_the_playbook_of_the_guide_needs_no_new_task(tmp_path: Path) -> None:
    with site(without_events(CLUSTER), tmp_path) as here:
        here.play(KB_328839, **BY_OPERATOR).succeeded()
        assert here.violations() == []


def test_virtual_server_refuses_an_unconfirmed_node(tmp_path: Path) -> None:
    with site(without_events(CLUSTER, operator=SILENT), tmp_path) as here:
        assert here.play(KB_328839, **BY_OPERATOR).status
        tasks = [task("cluster_service", state="started"), task("virtual_server", group="EVS1", update=SP2)]
        assert "Nothing proves that Setup" in here.run("n2", tasks).last["msg"]


def test_tasks_on_a_server_with_mail_go_on_until_they_check_it_or_add_a_hotfix(tmp_path: Path) -> None:
    estate = without_events(ESTATES["2003"], update=[SP2, HOTFIX_2003], operator=SILENT)
    del estate["hosts"]["ex1"]["services"]
    install = [task("update_package", update=SP2), task("update_install", update=SP2, method="operator")]
    check = task("exchange_info", expect={"service_pack": 2})
    hotfix = [task("update_package", update=HOTFIX_2003), task("update_install", update=HOTFIX_2003, timeout=900)]
    with site(estate, tmp_path) as here:
        here.run("ex1", [*install, task("host_restart", reason=SP2)]).succeeded()
        assert "Nothing proves that Setup" in here.run("ex1", [check]).last["msg"]
        assert "confirm the success of Setup" in here.run("ex1", hotfix).last["msg"]

        here.lab.world.hosts["ex1"].files.delete(rf"C:\WINDOWS\mailops\confirm-{SP2}.txt")
        here.run("ex1", [check, *hotfix]).succeeded()


def test_a_task_puts_no_hotfix_onto_a_failed_service_pack(tmp_path: Path) -> None:
    estate = ESTATES["2003"] | {"update": [SP2, HOTFIX_2003]}
    with site(estate, tmp_path, [{**DIES, "host": "ex1"}]) as here:
        for update in (SP2, HOTFIX_2003):
            failed = here.run("ex1", [task("update_package", update=update), task("update_install", update=update)])
            assert "Service pack 2 is unfinished" in failed.last["msg"]
        assert "KB912442" not in here.lab.world.hosts["ex1"].hotfixes
