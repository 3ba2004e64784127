# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which mail scanners run while an operator is awaited, and where mail flows without them. Up to Exchange 2003."""

from ..formats.host import HostFacts, Interfering
from ..updates.procedures import procedure_of
from ..updates.versions import is_modern
from .data_format import Plan, Step, Turn


def able_to_keep_running(interfering: Interfering) -> tuple[str, ...]:
    """Return the running mail scanners that depend on no service that is stopped."""
    running = set(interfering["running"])
    scanners = running.intersection(interfering.get("mail_scanners", ()))
    while True:
        stopped_with_others = {name for other in running - scanners for name in interfering["needed_by"].get(other, ())}
        if scanners.isdisjoint(stopped_with_others):
            return tuple(sorted(scanners))
        scanners -= stopped_with_others


def describe_exception(step: Step) -> str:
    """Return the end of the sentence of a step that leaves scanners running, or an empty text."""
    scanners = step.get("until_setup")
    return f" ({', '.join(scanners)} only when the operator is there)" if scanners else ""


def stop_with_the_others(plan: Plan, host: str) -> None:
    """Let a server's step stop its mail scanners, too, because custom tasks stop the services or run Setup."""
    for step in (*plan["steps"], *plan["turns"][host]["steps"]):
        if step["host"] == host and "until_setup" in step:
            step["words"] = step["words"].removesuffix(describe_exception(step))
            step["after"] = {"services": dict.fromkeys(step["after"]["services"], "stopped")}
            step["changed"] = True
            del step["until_setup"]


def describe_unscanned_mail(turn: Turn, facts: HostFacts, manual_steps: list[Step], *, custom_setup: bool) -> list[str]:
    """Return a notice if a server takes mail without its scanner for as long as the run waits for somebody.

    ``manual_steps``: the turn's installers that an operator runs. ``custom_setup``: custom tasks replace Setup.
    """
    scanners = facts["interfering"].get("mail_scanners", [])
    installations = [step for step in turn["steps"] if step["step"] == "install_update"]
    waits = [*installations, *manual_steps] if custom_setup else manual_steps
    if not scanners or not waits or is_modern(facts["exchange"]) or not _takes_mail(turn, facts):
        return []
    if not custom_setup and waits == installations[:1]:
        spared = [name for step in turn["steps"] for name in step.get("until_setup", ())]
        scanners = [name for name in scanners if name not in spared]
    if not scanners:
        return []
    awaited = "your custom installation tasks" if custom_setup else "an operator"
    return [
        f"{turn['host']}: mail may flow unscanned while the run waits for {awaited}, because the mail scanner "
        f"({', '.join(scanners)}) is stopped by then. Keep that wait short."
    ]


def _takes_mail(turn: Turn, facts: HostFacts) -> bool:
    """Return whether Exchange serves users there during the update. The active node of Exchange 5.5 does."""
    names = {step["step"] for step in (*turn["steps"], *turn["after"])}
    if turn["cluster"]:
        is_emptied = names & {"start_cluster_service", "take_offline", "move_group"}
        return not (is_emptied or procedure_of(facts["exchange"]["product"]).needs_empty_node)
    return "join_rotation" not in names
