# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After a failure nothing new is started, mail is restored where possible, and the next run continues."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.faults.moments import at_command, during_setup
from ansible_collections.mailops.exchange.tests.support.playbooks.quick_rehearsal import rehearse
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import Run, two_nodes


def installations(run: Run) -> dict[str, int]:
    """Return the number of installations on each host, as counted by the lab."""
    return dict(run.referee["installations"])


#: Moments in the update of the passive node, which comes first.
MOMENTS = {
    "testing the setup account": at_command("n2", 'schtasks /run /tn "mailops-may-log-on"'),
    "locking": at_command("n2", r"roll\run.json."),
    "copying the package": at_command("n2", "copy /z"),
    "stopping the Cluster service": at_command("n2", 'sc stop "ClusSvc"'),
    "starting the installer": at_command("n2", 'schtasks /run /tn "mailops-exchange2003-sp2"'),
    "during setup": during_setup,
    "moving the virtual server": at_command("n2", 'cluster group "EVS1" /moveto'),
    "bringing it online": at_command("n2", 'cluster group "EVS1" /on'),
}


@pytest.mark.explore(release=["during setup"])
@pytest.mark.parametrize("moment", MOMENTS)
def test_a_run_that_is_killed_and_started_again_ends_as_if_nothing_had_happened(tmp_path: Path, moment: str) -> None:
    estate = two_nodes(hosts={"n2": {"setup": {"exit_code": 3010}}})
    run = rehearse(tmp_path, estate, at=MOMENTS[moment], do="kill")
    assert run.status == 0, run.output[-3000:]
    assert run.referee["violations"] == []
    assert installations(run) == {"n1": 1, "n2": 1}
    assert run.times("mail/EVS1")[0] == 1
    assert {name: (group["owner"], group["state"]) for name, group in run.referee["final"]["mail"].items()} == {
        "Cluster Group": ("n1", "online"),
        "EVS1": ("n1", "online"),
    }


@pytest.mark.explore(release=["starting the installer-drop"])
@pytest.mark.parametrize("do", ["drop", "refuse"])
@pytest.mark.parametrize("moment", ["locking", "copying the package", "starting the installer", "during setup"])
def test_a_connection_that_breaks_never_starts_an_installer_twice(tmp_path: Path, do: str, moment: str) -> None:
    run = rehearse(tmp_path, two_nodes(), at=MOMENTS[moment], do=do)
    assert run.status in (0, 2), run.output[-3000:]
    assert run.referee["violations"] == []
    assert all(count == 1 for count in installations(run).values())
    assert run.referee["final"]["mail"]["EVS1"]["state"] == "online"


#: The sweep plays the other ways in which an installer fails, but without a network.
FAULTS: dict[str, dict[str, Any]] = {
    "installer fails": {"host": "n2", "on": "install", "do": "exit", "code": 1603},
    "move fails": {"cluster": "mail", "on": "move EVS1", "do": "fail"},
    "upgrade fails": {"cluster": "mail", "on": "upgrade EVS1", "do": "error", "code": "c1037b44"},
    "online fails": {"cluster": "mail", "on": "online EVS1", "do": "fail"},
    "service does not start": {"host": "n2", "on": "start_cluster_service", "do": "fail"},
}


@pytest.mark.explore(release=["installer fails", "upgrade fails"])
@pytest.mark.parametrize("fault", FAULTS)
def test_a_failure_stops_the_roll_with_mail_online(tmp_path: Path, fault: str) -> None:
    run = rehearse(tmp_path, two_nodes(), faults=[FAULTS[fault]])
    assert run.status in (0, 2), run.output[-3000:]
    assert run.referee["violations"] == []
    assert run.referee["final"]["mail"]["EVS1"]["state"] == "online", fault
    if run.status == 2:
        assert run.record["outcome"] == "stopped"
        assert "n1" not in installations(run), "nothing new begins after a failure"
        assert all(problem["what"] for problem in run.record["problems"])
        assert any(problem["remedy"] for problem in run.record["problems"])


def test_a_host_that_stays_down_stops_the_roll(tmp_path: Path) -> None:
    estate = two_nodes(hosts={"n2": {"setup": {"exit_code": 3010}}})
    run = rehearse(tmp_path, estate, faults=[{"host": "n2", "on": "restart", "do": "stay_down"}])
    assert run.status == 2, run.output[-3000:]
    assert run.record["outcome"] == "stopped", run.output[-3000:]
    assert run.referee["violations"] == []
    assert run.referee["final"]["mail"]["EVS1"] == {"owner": "n1", "state": "online"}
    assert "n1" not in installations(run)
