# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The package to which a prompt sends the operator is on the server, and is the one of the catalogue."""

from pathlib import Path

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.lab.windows.content import recognise
from ansible_collections.mailops.exchange.tests.lab.operator.estates import ESTATES, SP2
from ansible_collections.mailops.exchange.tests.lab.operator.window import window
from ansible_collections.mailops.exchange.tests.support.faults.unwatched_setup import at_first_setup
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import Site, task

ON_THE_CONTROL_NODE = {"package": {"on_control_node": True}}
DOWNLOAD = r"C:\Downloads\E3SP2ENG.EXE"


@pytest.mark.parametrize("has_cd", [True, False], ids=["with a CD", "without a CD"])
def test_a_playbook_without_update_package_says_that_the_server_lacks_the_package(tmp_path: Path, has_cd: bool) -> None:
    with window(tmp_path, ESTATES["5.5"] | ON_THE_CONTROL_NODE, imitated=False, has_cd=has_cd) as played:
        site = Site(played.lab, tmp_path)
        tasks = [task("update_install", update="exchange55-sp4", method="operator")]
        assert "update_package" in str(site.run("ex1", tasks, check=True).succeeded().last)

        ended = site.run("ex1", tasks)
        (prompt,) = played.prompts
        assert "/SP4_550I.EXE" not in prompt
        assert "not on" in prompt.partition("net stop")[0]
        assert "update_package" in str(ended.last)
        assert (ended.status == 0) is has_cd
        assert has_cd or played.world.hosts["ex1"].service_running("MSExchangeIS")


def test_no_operator_is_sent_to_a_package_that_a_longer_file_has_replaced(tmp_path: Path) -> None:
    with window(tmp_path, ESTATES["2003_two_servers"] | ON_THE_CONTROL_NODE) as played:
        catalogue = yaml.safe_load((tmp_path / CATALOGUE).read_text())
        package = catalogue[SP2]["package"]
        genuine = (tmp_path / package["path"]).read_bytes()
        package |= {"path": DOWNLOAD, "size": len(genuine)}
        (tmp_path / CATALOGUE).write_text(yaml.safe_dump(catalogue))
        for host in played.world.hosts.values():
            host.files.make_dirs(r"C:\Downloads")
            host.files.write(DOWNLOAD, genuine)
            recognise(played.world, host.files.entry(DOWNLOAD))

        at_first_setup(played.lab, lambda host: played.other_server(host).files.write(DOWNLOAD, genuine + b"other"))
        assert played.type("apply").run.outcome == "stopped"
        assert len(played.prompts) == 1
        assert len(played.unchanged_servers()) == 1
