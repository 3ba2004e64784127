# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What an operator does at a prompt for Setup, on which estates, and what that may cost.

``watched`` names the estates on which the run waits for him. On those of ``killed``, it is killed at the prompt, and
the next run finds what he has left.
"""

from dataclasses import dataclass, field
from typing import Any

FAILS = {"on": "install", "do": "exit", "code": 1603}
STEP_FAILS = {"on": "install", "do": "component_fails"}
CLOCK_IS_CORRECTED = {"on": "clock", "do": "step", "seconds": 45}


@dataclass(frozen=True)
class Breach:
    """The referee's rules that the operator breaks by his habit, and how."""

    rules: tuple[int, ...]
    because: str


ON_THE_ACTIVE_NODE = Breach((2, 3), "he runs Setup on the node that has the mail, while its partner is out")


@dataclass(frozen=True)
class Situation:
    """One line of the table. Its limits are the most that the rules for a Setup allow."""

    watched: str = ""
    killed: str = ""
    habits: str = ""
    """His habits at one call. At the later ones he follows the prompt."""
    calls: tuple[int, ...] = ()
    """The calls at which he has them, if not that one."""
    breaks: dict[str, Breach] = field(default_factory=dict)
    """By estate. The referee accepts nothing else."""
    fault: dict[str, Any] = field(default_factory=dict)
    """It strikes the server to which he is called."""
    strikes_other_server: bool = False
    is_repeat: bool = False
    """A step of Setup has failed in an earlier run, so the server shows the service pack before the call."""
    writes_events: bool = True
    has_cd: bool = True
    method: str = "operator"
    stops: int = 0
    """Runs that may stop, apart from the earlier one of a repeat."""
    setups: int = 1
    """Setups that one server may get, with that of an earlier run. One that is cancelled at once does not count."""
    ran_in_vain: bool = False
    """A watching run can see that he has come, so it must not ask to have an operator available."""
    is_uncalled: bool = False
    """A Setup runs before its call, so a follow-up task has to name its log."""
    may_leave_the_restart: bool = False
    """No run can tell that a restart is due to its own Setup. The last lines have to ask for it then."""
    leaves_the_call: bool = False
    """No later run has the update of the call, so its file stays on the server."""


SITUATIONS = {
    "follows_the_prompt": Situation(
        watched="5.5_hotfix 2000_hotfix se_edge se_tools", killed="5.5_hotfix se_edge cumulative"
    ),
    "has_no_cd": Situation(watched="5.5 2003_hotfix se cumulative", has_cd=False),
    # -- restarts
    "restarts_first": Situation(
        watched="5.5 2000 2003 2003_hotfix 2003_pool se se_dag se_edge cumulative",
        killed="2000 2003 2003_hotfix 2003_cluster 5.5_cluster_hotfix se se_edge cumulative",
        habits="restarts_first",
    ),
    "restarts_each_node_first": Situation(
        watched="5.5_cluster_hotfix 2000_cluster 2003_cluster 2003_cluster_hotfix",
        habits="restarts_first",
        calls=(1, 2),
    ),
    # The group fails over with its users, so the rerun begins with the other node.
    "restarts_the_active_node_first": Situation(watched="5.5_cluster", habits="restarts_first", stops=1),
    "restarts_the_passive_node_first": Situation(watched="5.5_cluster", habits="restarts_first", calls=(2,)),
    # Nothing shows whether his restart came before Setup or after it.
    "restarts_first_without_events": Situation(
        killed="cumulative", habits="restarts_first", writes_events=False, may_leave_the_restart=True
    ),
    "answers_yes": Situation(
        watched="5.5 5.5_cluster 2000 2000_cluster 2003 2003_hotfix 2003_cluster 2003_pool se se_dag cumulative",
        killed="5.5 2003 se cumulative",
        habits="answers_yes",
    ),
    "restarts_twice": Situation(watched="2003 2003_cluster 5.5_cluster_hotfix se", habits="restarts_first answers_yes"),
    "clock_is_corrected": Situation(watched="2000 se", killed="se", fault=CLOCK_IS_CORRECTED),
    "clock_is_corrected_during_a_job": Situation(
        watched="2000 se cumulative", fault=CLOCK_IS_CORRECTED, method="command"
    ),
    # -- he goes away
    "leaves": Situation(watched="5.5", killed="5.5", habits="leaves", stops=1),
    "cancels": Situation(watched="5.5 2003 2003_hotfix", killed="2003", habits="cancels", stops=1, ran_in_vain=True),
    "cancels_a_security_update": Situation(watched="se", killed="se", habits="cancels", stops=1),
    "logs_off": Situation(
        watched="5.5 2003 2003_hotfix 2003_cluster se se_dag cumulative",
        killed="2003 se",
        habits="logs_off",
        stops=1,
        setups=2,
        ran_in_vain=True,
    ),
    "runs_wrong_package": Situation(
        watched="5.5 2003_hotfix", killed="2003", habits="runs_wrong_package", stops=1, setups=2, ran_in_vain=True
    ),
    # The old service pack asks for a restart, so the check pending_restart refuses the second run.
    "installs_the_old_service_pack": Situation(
        watched="2003", habits="runs_wrong_package", stops=2, setups=2, ran_in_vain=True
    ),
    "comes_late": Situation(
        watched="5.5 2003 2003_cluster 2003_pool se",
        killed="2003",
        habits="comes_late",
        stops=1,
        breaks={
            "2003_cluster": Breach((2,), "he begins after the deadline, when the node is in its cluster again"),
            "se": Breach((11,), "he begins after the deadline, when the server is in service again"),
        },
    ),
    # -- a second try
    "cancels_and_tries_again": Situation(
        watched="5.5 5.5_hotfix 2003 2003_hotfix se cumulative", killed="2003 se", habits="cancels tries_again"
    ),
    "logs_off_and_tries_again": Situation(watched="2003", habits="logs_off tries_again", setups=2),
    "wrong_package_first": Situation(watched="2003 2003_hotfix se", habits="runs_wrong_package tries_again", setups=2),
    "tries_again_after_a_failure": Situation(
        watched="5.5 2000 2003 2003_hotfix", habits="tries_again", fault=FAILS, setups=2
    ),
    "tries_again_after_a_file_in_use": Situation(
        watched="2003_hotfix",
        habits="tries_again",
        fault={"on": "install", "do": "file_in_use", "file": "store.exe"},
        setups=2,
    ),
    # Only a run that has looked between the two tries can tell whose failure the log has.
    "tries_again_unwatched": Situation(
        killed="2003 2003_hotfix", habits="tries_again", fault=FAILS, stops=1, setups=2, may_leave_the_restart=True
    ),
    # The first try has disabled the services, and the second one leaves them so.
    "tries_again_with_disabled_services": Situation(watched="se", habits="tries_again", fault=FAILS, stops=1, setups=3),
    "tries_again_after_a_failed_step": Situation(
        watched="2003", habits="tries_again", fault=STEP_FAILS, stops=1, setups=2, may_leave_the_restart=True
    ),
    # -- another server or update
    "other_server_first": Situation(
        watched="2003_two_servers 2003_cluster 2003_pool se_dag",
        habits="other_server_first",
        breaks={
            "2003_cluster": ON_THE_ACTIVE_NODE,
            "se_dag": Breach(
                (11, 12, 13), "he runs Setup on the member that has the databases, while its partner is out"
            ),
        },
        is_uncalled=True,
    ),
    "other_member_first": Situation(
        killed="2003_two_servers 2003_cluster",
        habits="other_server_first",
        may_leave_the_restart=True,
        breaks={"2003_cluster": ON_THE_ACTIVE_NODE},
    ),
    # Setup of 5.5 refuses the passive node before the active one.
    "passive_node_first": Situation(
        watched="5.5_cluster",
        habits="other_server_first",
        setups=2,
        breaks={"5.5_cluster": Breach((5,), "he runs Setup on the passive node first")},
    ),
    "both_servers_at_once": Situation(
        watched="2003_two_servers 2003_cluster",
        habits="both_servers_at_once",
        is_uncalled=True,
        breaks={"2003_cluster": ON_THE_ACTIVE_NODE},
    ),
    "other_store_still_upgrades": Situation(
        watched="2000_two_servers", habits="both_servers_at_once", is_uncalled=True
    ),
    "other_server_fails": Situation(
        watched="2003_two_servers 2003_cluster",
        habits="both_servers_at_once",
        fault=STEP_FAILS,
        strikes_other_server=True,
        breaks={"2003_cluster": ON_THE_ACTIVE_NODE},
        is_uncalled=True,
    ),
    "other_server_dies": Situation(
        watched="2003_two_servers",
        habits="both_servers_at_once reports_nothing",
        fault={"on": "install", "do": "die", "at": "files"},
        strikes_other_server=True,
        stops=1,
        setups=2,
    ),
    "called_server_fails": Situation(
        watched="2003_two_servers",
        habits="both_servers_at_once",
        fault=FAILS,
        stops=1,
        setups=2,
        may_leave_the_restart=True,
    ),
    "runs_later_update": Situation(watched="se", habits="runs_later_update"),
    # The next run returns the server to service, and asks for the later update to be specified.
    "runs_later_update_unwatched": Situation(killed="se", habits="runs_later_update", stops=1, leaves_the_call=True),
    # -- proof
    "without_events": Situation(watched="2003 2003_hotfix se", killed="2003 se", writes_events=False),
    "overlooks_the_mark": Situation(
        watched="se", killed="se", habits="overlooks_the_mark", writes_events=False, stops=1
    ),
    "half_installs": Situation(
        watched="se se_dag",
        killed="se",
        fault={"on": "install", "do": "services_disabled", "at": "files"},
        stops=2,
        setups=2,
    ),
    "crashes_half_installed": Situation(
        watched="se", fault={"on": "install", "do": "crash", "at": "files"}, stops=2, setups=2
    ),
    "crashes_behind_the_version": Situation(
        watched="5.5 2000 2003 2003_hotfix 2003_cluster",
        killed="2003",
        fault={"on": "install", "do": "crash", "at": "files"},
        stops=1,
        setups=2,
    ),
    "dies_unreported": Situation(
        watched="2003",
        habits="reports_nothing",
        fault={"on": "install", "do": "die", "at": "files"},
        stops=1,
        setups=2,
    ),
    # -- a repeated service pack
    # The check pending_restart refuses the second run.
    "a_step_fails": Situation(watched="2003", killed="2003", fault=STEP_FAILS, stops=2, setups=2),
    "repeats": Situation(watched="5.5 2000 2003_cluster", killed="5.5 2003", is_repeat=True, setups=2),
    "repeats_without_events": Situation(watched="2003", is_repeat=True, writes_events=False, setups=2),
    "repeats_and_answers_yes": Situation(watched="5.5 2003", habits="answers_yes", is_repeat=True, setups=2),
    "repeats_after_a_restart": Situation(
        watched="2003 2003_cluster", habits="restarts_first", is_repeat=True, setups=2
    ),
    "repeats_and_overlooks_the_mark": Situation(
        watched="5.5", habits="overlooks_the_mark", is_repeat=True, stops=1, setups=2
    ),
    "cancels_the_repeat": Situation(
        watched="5.5 2003 2003_cluster", killed="2003", habits="cancels", is_repeat=True, stops=1, setups=2
    ),
    "cancels_the_repeat_and_tries_again": Situation(
        watched="2003", habits="cancels tries_again", is_repeat=True, setups=2
    ),
    "logs_off_during_the_repeat": Situation(
        watched="2003", killed="2000 2003", habits="logs_off", is_repeat=True, stops=1, setups=3
    ),
}

ROWS = {
    f"{name}-{estate}-{run}": (situation, estate, run == "killed")
    for name, situation in SITUATIONS.items()
    for run, estates in (("watched", situation.watched), ("killed", situation.killed))
    for estate in estates.split()
}
