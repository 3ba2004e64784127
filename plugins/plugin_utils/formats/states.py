# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The words for states, as types, and the sets of them that several decisions share.

The types let mypy notice a misspelt word. At run time the words are plain text, and nothing checks them against their
type: a server, or the file of another release, may bring one that is not listed here.
"""

from typing import Literal, get_args

JobPhase = Literal["none", "prepared", "armed", "running", "finished", "interrupted"]
"""A prepared job is written, an armed one can be started, and an interrupted one has ended without an exit code."""
AttemptStatus = Literal["waiting", "running", "succeeded", "failed", "void"]
"""How far an installation has come whose verdict no run has saved. ``void``: only its files are left to delete."""
JOB_PHASES: tuple[JobPhase, ...] = get_args(JobPhase)
UNSTARTED_PHASES: tuple[JobPhase, ...] = ("none", "prepared", "armed")
ENDED_PHASES: tuple[JobPhase, ...] = ("finished", "interrupted")
STARTED_PHASES: tuple[JobPhase, ...] = ("running", *ENDED_PHASES)
BUSY_PHASES: tuple[JobPhase, ...] = ("armed", "running")
"""The installer runs, or may start at any moment."""
WAITING_PHASES: tuple[JobPhase, ...] = ("armed", "finished")
"""The job waits for a run to start it, or to read its result."""
RUNNING_OR_FINISHED: tuple[JobPhase, ...] = ("running", "finished")

ServiceState = Literal[
    "stopped", "start_pending", "stop_pending", "running", "continue_pending", "pause_pending", "paused"
]
"""In the order in which Windows numbers them."""
STATE_BY_NUMBER: dict[int, ServiceState] = dict(enumerate(get_args(ServiceState), start=1))
ClusterServiceState = ServiceState | Literal["absent"]
STARTING_STATES: tuple[ServiceState, ...] = ("start_pending", "continue_pending")
STARTED_STATES: tuple[ServiceState, ...] = ("running", "paused")
ACTIVE_STATES: tuple[ServiceState, ...] = (*STARTING_STATES, *STARTED_STATES, "pause_pending")
INACTIVE_STATES: tuple[ServiceState, ...] = ("stopped", "stop_pending")
STABLE_STATES: tuple[ServiceState, ...] = ("running", "stopped")
SAVED_STATES: tuple[ServiceState, ...] = (*ACTIVE_STATES, "stopped")
"""The states that a state file may give a service."""

StartType = Literal["boot", "system", "auto", "manual", "disabled"]
"""In the order in which Windows numbers them."""
START_TYPES: tuple[StartType, ...] = get_args(StartType)
START_TYPE_BY_NUMBER = dict(enumerate(START_TYPES))
AUTOMATIC_BUT_STOPPED: tuple[StartType, ServiceState] = ("auto", "stopped")
StartSetting = StartType | Literal["delayed"]
"""What a service can be set to. Windows reports a delayed one as automatic."""

NodeState = Literal["up", "down", "paused", "joining", "unknown"]
GroupState = Literal["online", "offline", "failed", "partially_online", "pending", "unknown"]
ResourceState = Literal[
    "online",
    "offline",
    "failed",
    "online_pending",
    "offline_pending",
    "pending",
    "initializing",
    "inherited",
    "unknown",
]

ServerRole = Literal["mailbox", "client_access", "edge", "tools"]
"""Since Exchange 2013. ``tools`` is a computer with only the management tools."""

PoolState = Literal["in", "out", "draining", "unknown"]
POOL_STATES: tuple[PoolState, ...] = get_args(PoolState)
OUT_OF_POOL: tuple[PoolState, ...] = ("out", "draining")
"""The server gets no new connections."""

CheckVerdict = Literal["passed", "failed", "warning", "information"]
"""The result of a preflight check."""
DoctorVerdict = Literal["ok", "warning", "failed", "skipped"]
"""The result of a step of the doctor."""
RunOutcome = Literal["done", "planned", "stopped", "refused"]
TaskStatus = Literal["ok", "skipped", "failed", "unreachable", "ignored"]
"""How a task has ended, and with it its step in the change record."""

StepPhase = Literal["prepare", "leave", "free", "update", "bring_over", "after", "join", "finish"]
StepName = Literal[
    "prepare_directory",
    "stage_package",
    "note_owners",
    "move_group",
    "stop_cluster_service",
    "note_databases",
    "move_database",
    "move_database_home",
    "remove_databases_note",
    "begin_maintenance",
    "end_maintenance",
    "install_update",
    "restart_host",
    "start_cluster_service",
    "verify_host",
    "take_offline",
    "upgrade_virtual_server",
    "bring_online",
    "verify_virtual_server",
    "failover_test",
    "move_home",
    "remove_note",
    "limit_owners",
    "restore_owners",
    "leave_rotation",
    "join_rotation",
    "stop_services",
    "start_services",
    "export_schema_maps",
    "upgrade_connector",
    "compare_schema_maps",
    "note_backup_due",
    "save_tuning",
    "stop_exchange",
    "start_exchange",
    "optimize",
    "update_addon",
]
"""The keys of ``rolling/data/steps.yml``."""

INSTALLING_STEPS: tuple[StepName, ...] = ("install_update", "restart_host")
LEVEL_STEPS: tuple[StepName, ...] = ("install_update", "verify_host")
"""Their result shows the level of a server."""
POOL_STEPS: tuple[StepName, ...] = ("leave_rotation", "join_rotation")
