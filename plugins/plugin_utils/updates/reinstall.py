# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The second installation of a security update on a server that has it, and the advice that leads to it."""

from ..formats.host import HostFacts
from ..formats.update import Update
from ..wording.advice import Command, advise
from .kinds import kind_of
from .problems import Problems
from .procedures import procedure_of
from .saved_progress import is_in_maintenance
from .updates import Updates
from .versions import build_numbers

VARIABLE = "exchange_roll_reinstall"
"""The variable that this playbook gives to the plays of apply."""
REINSTALL_ADVICE = "Microsoft's first cure is to install the same security update again."
OWA_REPAIR_ADVICE = (
    "If OWA or ECP still fails, check BinSearchFolders in the application settings of Exchange Back End/ecp in IIS, run"
    " UpdateCas.ps1 and UpdateConfigFiles.ps1 in Exchange's Bin folder, and then iisreset."
)
"""Both are from Microsoft's support page owa-stops-working-after-update [V]."""


def find_update(host: str, facts: HostFacts, updates: Updates, problems: Problems) -> Update | None:
    """Return the specified security update whose build a server has. If there is none, add that to ``problems``."""
    product = str(facts["exchange"]["product"])
    if procedure_of(product).legacy:
        problems.add(
            host,
            f"The playbook reinstall is only for Exchange 2013 and later, and the server has Exchange {product}.",
            "The playbook apply installs an update that is missing or has failed. To repeat one that has succeeded,"
            " run its Setup on the server.",
        )
        return None

    build = facts["exchange"]["build"]
    for entry in updates.for_product(product):
        if kind_of(entry).is_security_update and build_numbers(entry["result"]["build"]) == build_numbers(build):
            return entry

    problems.add(
        host,
        f"None of the specified updates is a security update with the server's build, {build}, so there is nothing to"
        " install again.",
        advise(
            "To specify the security update that the server has,",
            Command(variables={"mailops_exchange_update": "KB..."}),
            end=", or leave the server out. A newer update is installed by the playbook apply.",
        ),
    )
    return None


def find_failure(facts: HostFacts) -> tuple[str, str] | None:
    """Return problem and remedy if a server is still in the maintenance in which its second installation has failed."""
    failed = facts["unfinished_work"].get("failed_reinstall") if "unfinished_work" in facts else None
    if not failed:
        return None
    return (
        f"{failed['update']} was not installed again: its installer ended with exit code {failed['exit_code']}.",
        "Find the cause in the server's Application log (source MsiInstaller), and fix it. Then run the playbook"
        " reinstall again.",
    )


def has_ended(update: Update, facts: HostFacts) -> bool:
    """Return whether an interrupted run has installed the update again, so that only the server's return is left."""
    key = update["id"]
    if key not in facts["reinstall"]["jobs"] or not is_in_maintenance(facts):
        return False
    job = facts["installations"][key]
    if job["phase"] != "finished" or job.get("reported"):
        return False
    # A success that only the event log shows has no exit code.
    meaning = None if job["exit_code"] is None else update["exit_codes"].get(job["exit_code"])
    return job["exit_code"] is None or bool(meaning and meaning["success"])
