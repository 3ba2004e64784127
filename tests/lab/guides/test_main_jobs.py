# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The main jobs with the commands and files that the manual prints, from `make install` up to `verify`.

It downloads, so only the release check runs it. Each test leaves what the user has seen in ``terminal.txt``.
"""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.data.signed_packages import needs_osslsigncode
from ansible_collections.mailops.exchange.tests.support.estates import new_update
from ansible_collections.mailops.exchange.tests.support.estates.without_defaults import unaided
from ansible_collections.mailops.exchange.tests.support.playbooks.example_site import (
    CLUSTER_EXAMPLE,
    EXAMPLES_PAGE,
    ExampleSite,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.guide_files import assert_printed, printed_commands
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import (
    LIMIT,
    ROOT,
    Serving,
    merge,
    serving,
    two_nodes,
    write,
)

COLLECTION = f".ansible/collections/{new_update.COLLECTION}"
GUIDE = "docs/exchange-2003/README.md"
INSTALL, ACTIVATE = printed_commands(GUIDE, "1. Install the collection")
COPY_CLUSTER = printed_commands(GUIDE, "2. List your servers")
HOUR = 3600


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the home directory of a user who has installed the collection."""
    folder = tmp_path_factory.mktemp("home")
    environment = {
        name: value for name, value in os.environ.items() if not name.startswith(("ANSIBLE_", "MAKE", "XDG_"))
    }
    environment |= {"HOME": str(folder), "PYTHON": sys.executable, "KERBEROS": "no", "FOLDER": f"{folder}/exchange"}
    subprocess.run(INSTALL.split(), cwd=ROOT, env=environment, timeout=LIMIT, check=True)
    return folder


def copy_commands(example: str) -> list[str]:
    """Return the commands with which the examples' page copies a folder."""
    return [line.replace(CLUSTER_EXAMPLE, example) for line in printed_commands(EXAMPLES_PAGE, "Examples")]


def copy_example(home: Path, tmp_path: Path, lab: Serving, commands: list[str]) -> ExampleSite:
    """Type the commands that copy an example. The copy uses nothing of the clone."""
    environment = {"HOME": str(home), "PATH": os.defpath}
    typed = " && ".join([ACTIVATE, *commands, "printenv PWD PATH"])
    folder, path = subprocess.check_output(
        ["bash", "-c", typed], env=environment, text=True, timeout=LIMIT
    ).splitlines()
    # The tests share the home directory.
    copy = shutil.move(folder, tmp_path / "example")
    environment |= {"PATH": path, "PYTHONPATH": "", "PYTHONPYCACHEPREFIX": "", "ANSIBLE_HOME": str(home / ".ansible")}
    return ExampleSite(copy, tmp_path / "site", lab, environment)


def follow(site: ExampleSite, heading: str) -> str:
    """Type the commands of a section of the guide, and return their output."""
    return "".join(site.run(command) for command in printed_commands(GUIDE, heading))


def copy_and_follow(home: Path, tmp_path: Path, lab: Serving, heading: str) -> ExampleSite:
    """Type the commands of a section of the guide, whose first two copy its example."""
    copy, change_folder, *job = printed_commands(GUIDE, heading)
    site = copy_example(home, tmp_path, lab, [copy, change_folder])
    for command in job:
        site.run(command)
    return site


def test_service_pack_2_on_the_cluster_of_the_article(home: Path, tmp_path: Path) -> None:
    with serving(tmp_path, unaided(two_nodes(logon="typed", content_filter=False))) as lab:
        site = copy_example(home, tmp_path, lab, COPY_CLUSTER)
        follow(site, "3. Add the service pack")
        steps = ("4. Test the connections", "5. Check and plan", "6. Update the cluster", "7. Verify")
        outputs = {step: follow(site, step) for step in steps}
    referee = site.assert_updated("n1", "n2")
    assert [referee["final"][name]["service_pack"] for name in ("n1", "n2")] == [2, 2]
    assert referee["availability"]["mail/EVS1"]["before_failover_test"]["times"] == 1
    assert outputs["6. Update the cluster"].count("An operator is needed") == 3
    for step, output in outputs.items():
        assert_printed(GUIDE, step, output)


def test_an_own_inventory_from_a_folder_that_everybody_can_write_to(home: Path, tmp_path: Path) -> None:
    shared = tmp_path / "shared"
    marker = tmp_path / "has-run"
    other_marks = "#jinja2:variable_start_string:'[%', variable_end_string:'%]'\n"
    lookup = f"{other_marks}[% lookup('pipe', 'touch {marker}') %]"
    write(shared / "group_vars", "all.yml", {"mailops_exchange_mail_test": lookup})
    shared.chmod(0o1777)

    with serving(tmp_path, unaided(two_nodes(logon="typed", content_filter=False))) as lab:
        site = copy_example(home, tmp_path, lab, copy_commands("own-inventory"))
        record_hash, confirm, _ready, update, _verify = printed_commands(EXAMPLES_PAGE, CLUSTER_EXAMPLE)
        site.run(record_hash)
        site.run(confirm)
        variables = "ANSIBLE_CONFIG=$OLDPWD/ansible.cfg MAILOPS_EXCHANGE_RECORD_DIR=$OLDPWD/mailops-exchange-record"
        in_shared = f"cd {shared} && {variables} {update.replace('site.yml', '$OLDPWD/site.yml')}"
        output = site.run(in_shared, status=2)
        site.run(update)
    site.assert_updated("n1", "n2")
    assert not marker.exists()
    assert "This run does not get mailops_exchange_mail_test" in " ".join(output.split())
    assert "lookup" not in output


@pytest.mark.parametrize(
    "commands",
    [
        printed_commands(GUIDE, "Front-ends and a back-end, unattended"),
        copy_commands("exchange2003-unattended") + printed_commands(EXAMPLES_PAGE, "exchange2003-unattended"),
    ],
    ids=["apply", "own_playbook"],
)
def test_service_pack_2_on_front_ends_and_a_back_end_with_nobody_present(
    home: Path, tmp_path: Path, commands: list[str]
) -> None:
    copy, change_folder, *job = commands
    hosts = {name: {"role": "front_end", "load_balanced": "web"} for name in ("fe1", "fe2")} | {"mbx1": {}}
    estate = {
        "speed": 0,
        "logon": "typed",
        "update": "exchange2003-sp2",
        "hosts": hosts,
        "operator": None,
        "content_filter": False,
    }
    with serving(tmp_path, unaided(estate)) as lab:
        site = copy_example(home, tmp_path, lab, [copy, change_folder])
        assert not (site.folder / "sp2.ini").exists()
        (site.folder / "sp2.ini").write_text("[Version]\r\n[InstallOrder]\r\n", encoding="utf-16")
        for command in job:
            site.run(command)
    referee = site.assert_updated(*hosts)
    assert [referee["final"][name]["service_pack"] for name in hosts] == [2, 2, 2]


def test_an_unknown_hotfix_on_an_active_active_cluster_of_exchange_2000(home: Path, tmp_path: Path) -> None:
    key = "exchange2000-kb123456"
    file = "Exchange2000-KB123456-x86-ENU.exe"
    estate = two_nodes(
        logon="typed",
        update=key,
        operator=None,
        packages={
            key: {"product": "2000", "from": [3], "hotfix": "KB123456", "file": file, "store_version": "6.0.6620.1"}
        },
        controllers={"dc1": {"os": "2000"}},
        hosts={name: {"os": "2000", "service_pack": 3} for name in ("n1", "n2")},
        clusters={"mail": {"virtual_servers": {"EVS2": {"owner": "n2", "preferred_owners": ["n2"]}}}},
    )
    with serving(tmp_path, unaided(estate)) as lab:
        site = copy_and_follow(home, tmp_path, lab, "A hotfix on Exchange 2000")
    referee = site.assert_updated("n1", "n2")
    assert all("KB123456" in referee["final"][name]["hotfixes"] for name in ("n1", "n2"))
    assert [referee["final"]["mail"][name]["owner"] for name in ("EVS1", "EVS2")] == ["n1", "n2"]


def test_service_pack_4_on_exchange_5_5_whose_operator_is_an_hour_late(home: Path, tmp_path: Path) -> None:
    estate = {
        "speed": 0,
        "logon": "typed",
        "update": "exchange55-sp4",
        "operator": {"reacts_after": HOUR},
        "controllers": {"dc1": {"os": "nt4"}},
        "hosts": {"mbx1": {"os": "nt4", "service_pack": 3}},
    }
    with serving(tmp_path, unaided(estate)) as lab:
        site = copy_and_follow(home, tmp_path, lab, "Service Pack 4 on Exchange 5.5")
    referee = site.assert_updated("mbx1")
    assert referee["final"]["mbx1"]["service_pack"] == 4
    # Mail runs until the operator is there.
    assert 0 < site.read_record()["closing"]["servers"]["mbx1"]["away"] < HOUR


def copy_dag_example(home: Path, tmp_path: Path, lab: Serving) -> ExampleSite:
    """Return a copy of the DAG's example, with the downloaded update."""
    site = copy_example(home, tmp_path, lab, copy_commands("dag"))
    site.run("mkdir packages")
    new_update.download(site.folder, home / COLLECTION)
    return site


@needs_osslsigncode
def test_a_security_update_on_a_dag(home: Path, tmp_path: Path) -> None:
    with serving(tmp_path, new_update.ESTATE) as lab:
        site = copy_dag_example(home, tmp_path, lab)
        for command in printed_commands(EXAMPLES_PAGE, "dag"):
            site.run(command)
    referee = site.assert_updated("ex1", "ex2")
    assert {referee["final"][name]["build"] for name in ("ex1", "ex2")} == {new_update.NEW}


@needs_osslsigncode
def test_a_failed_security_update_ends_as_the_troubleshooting_page_shows(home: Path, tmp_path: Path) -> None:
    rolled_back = {"host": "ex2", "on": "install", "do": "services_disabled", "code": 1603, "times": 1}
    estate = merge(new_update.ESTATE, {"hosts": {"ex2": {"setup": {"exit_code_lost": False}}}})
    with serving(tmp_path, estate, [rolled_back]) as lab:
        site = copy_dag_example(home, tmp_path, lab)
        site.run(next(line for line in printed_commands(EXAMPLES_PAGE, "dag") if ".confirm " in line))
        output = site.run("ansible-playbook -k mailops.exchange.apply", status=2)
        assert_printed("docs/when-it-stops.md", "When it stops: troubleshooting", output)
        site.run(output.strip().splitlines()[-1])
    site.assert_updated("ex2", "ex2", "ex1")
