# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Three rows of the table of lasting faults, with ansible-playbook on the shipped examples."""

from pathlib import Path

import pytest
import yaml

from ansible_collections.mailops.exchange.tests.lab.reruns.lasting_faults import MAILBOX, write_failing_step
from ansible_collections.mailops.exchange.tests.support.estates.without_defaults import unaided
from ansible_collections.mailops.exchange.tests.support.playbooks.example_site import CLUSTER_EXAMPLE, ExampleSite
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT, serving, two_nodes, write

APPLY = (
    """ansible-playbook -k mailops.exchange.apply -e @run.yml -e "stated='Rossi: release_notes organisation_right'\""""
)
CLUSTER = two_nodes(logon="typed", content_filter=False)
POOL_AND_BACK_END = {
    "speed": 0,
    "logon": "typed",
    "update": "exchange2003-sp2",
    "hosts": {name: {"role": "front_end", "load_balanced": "web"} for name in ("fe1", "fe2")} | {"mbx1": {}},
    "operator": None,
    "content_filter": False,
}
THREE_TESTS_FAIL = {"cluster": "mail", "on": "mail EVS1", "do": "stay", "times": 6, "after": "install"}
"""Each test sends a second message before it fails."""
CASES = {
    "2003-verify_host": ("exchange2003-unattended", POOL_AND_BACK_END, [], "mbx1"),
    "2003-verify_host-on_node": (CLUSTER_EXAMPLE, CLUSTER, [], "n1"),
    "2003-mail-on_node": (CLUSTER_EXAMPLE, CLUSTER | {"mail_test": MAILBOX}, [THREE_TESTS_FAIL], "n1"),
}
"""Row -> the example, its estate, the lab's faults, and the server that has to wait."""


@pytest.mark.explore(release=["2003-verify_host-on_node"])
@pytest.mark.parametrize("row", CASES)
def test_reruns_wait_for_the_cure(tmp_path: Path, row: str) -> None:
    example, estate, faults, waiting = CASES[row]
    with serving(tmp_path, unaided(estate), faults) as lab:
        if faults:
            groups = yaml.safe_load(lab.inventory.read_text(encoding="utf-8"))["all"]["children"]
            of_lab = groups["exchange_servers"]["vars"]
            settings = {name: of_lab[name] for name in of_lab if name.startswith("mailops_exchange_mail_")}
        else:
            settings = {"mailops_exchange_step_tasks": {"verify_host": write_failing_step(tmp_path, "verify_host")}}

        environment = {"ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".cache/tree")}
        site = ExampleSite(ROOT / "examples" / example, tmp_path / "site", lab, environment)
        site.run("sha256sum E3SP2ENG.EXE >E3SP2ENG.sha256")
        (site.folder / "sp2.ini").write_text("[Version]\r\n[InstallOrder]\r\n", encoding="utf-16")
        write(site.folder, "run.yml", settings | {"fax_is_down": True})
        for _run in range(3):
            site.run(APPLY, status=2)
            record = site.read_record()
            assert record["outcome"] == "stopped"
            assert waiting not in [step["host"] for step in record["steps"] if step["step"] == "install_update"]

        write(site.folder, "run.yml", settings | {"fax_is_down": False})
        site.run(APPLY)
    site.assert_updated(*estate["hosts"])
