# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe a security update that has broken off, in the same words for plan, verdict and modules."""

from ..formats.host import BrokenUpdate, Exchange, HostFacts, UnconfirmedSetup
from ..formats.update import Update
from ..wording.advice import RESTART_IF_ASKED
from .kinds import kind_of


def half_installed_updates(facts: HostFacts) -> list[BrokenUpdate]:
    """Return the security updates whose build a server shows, although they have broken off."""
    return [broken for broken in facts.get("broken_updates", ()) if broken["half_installed"]]


def describe_broken_update(broken: BrokenUpdate) -> tuple[str, str]:
    """Return what has happened, and how to finish the installation."""
    problem = f"The installation of {broken['update']} has broken off"
    if not broken["folder"]:
        return (
            f"{problem}: Windows Installer has logged its failure, and no success.",
            "Install that security update again, with the playbook reinstall or from an elevated command prompt. Its "
            "success ends this alarm, also if an earlier success has only dropped out of the Application log.",
        )
    if not broken["half_installed"]:
        return (
            f"{problem}, and may have replaced some files.",
            "The next run with that security update or a later one installs it again.",
        )
    return (
        f"{problem}: the server shows its build, but Windows Installer has logged no success.",
        manual_repair_advice(broken["folder"], broken.get("mark")),
    )


def manual_repair_advice(folder: str, mark: str | None = None) -> str:
    """Return how to finish a half-installed security update. The evidence is its mark, or else its job's folder."""
    evidence = mark or f"the folder {folder}"
    return (
        "Run the update's package on the server, from an elevated command prompt, until it succeeds. If it "
        f"has succeeded, but the Application log no longer shows that, delete {evidence}. {RESTART_IF_ASKED}"
    )


def manual_setup_hints(update: Update, exchange: Exchange) -> str:
    """Return what an operator has to know who repeats an interrupted Setup of Exchange 2003 or earlier by hand."""
    if not (exchange.get("clustered") and kind_of(update).cluster55 == "in_place"):
        return RESTART_IF_ASKED
    # A crash makes the group fail over, and the active node has to be updated first [V, KB 328839].
    return f"If the Exchange group is on a node that lacks the service pack, run Setup there first. {RESTART_IF_ASKED}"


def describe_failed_setup(exchange: Exchange) -> tuple[str, str]:
    """Return the problem of a server that has ``failed_setup``, and what to do."""
    return (
        f"Service pack {exchange['service_pack']} is unfinished: the registry shows it, but its Setup has failed.",
        "A run with this service pack repeats Setup. If you have completed Setup manually, for example with Retry, "
        f"delete {exchange['failed_setup']} on the server instead. {RESTART_IF_ASKED}",
    )


def describe_broken_hotfix(name: str, file: str) -> tuple[str, str]:
    """Return the problem of one of ``broken_hotfixes``, and what to do."""
    return (
        f"{name} is unfinished: the registry shows it, but its Setup has failed.",
        f"A run with this hotfix installs it again. After a manual repair, delete {file} on the server instead.",
    )


def describe_unconfirmed_setup(setup: UnconfirmedSetup) -> tuple[str, str]:
    """Return the problem of one of ``unconfirmed_setups``, and what to do."""
    return (
        f"Nothing proves that Setup for {setup['title']} has succeeded.",
        f"If it has ended without an error, delete {setup['file']} on the server. Otherwise report the "
        "failure when the next update asks for it.",
    )


def describe_unseen_failures(facts: HostFacts) -> list[str]:
    """Return a text for each Setup that has failed while no run was watching."""
    return [
        f"Setup for {key} has failed while no run was watching. The next run reports the cause, and stops. If you have "
        f"repaired the installation manually, delete {installation['attempt_file']} on the server first."
        for key, installation in facts["installations"].items()
        if installation and "attempt_file" in installation
    ]
