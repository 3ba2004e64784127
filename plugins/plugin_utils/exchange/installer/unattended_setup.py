# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The command lines of an installer's job, and what they need on the server besides the package."""

from ...hosts.errors import Refused
from ...hosts.session import Session
from ...updates import product_key
from ...updates.unattended import command_problem, has_command
from ..catalogue.load import fill_command_line
from . import answer_file, stray_files, unpacking
from .install_task import InstallTask
from .installer import Installer
from .package import prove_again


def check(installer: Installer, package: str | None, *, clustered: bool) -> None:
    """Raise Refused without a usable command line, or without its package."""
    if problem := command_problem(installer.update):
        what, remedy = problem
        raise Refused(what, remedy=remedy)
    check_presence(installer, package, clustered=clustered)


def check_product_key(task: InstallTask) -> None:
    """Raise Refused if the product key is missing although the site has promised it, or is no key."""
    if problem := product_key.find_problem(task.installer.update, task.before, task.product_key):
        what, remedy = problem
        raise Refused(what, remedy=remedy)


def check_presence(installer: Installer, package: str | None, *, clustered: bool) -> None:
    """Raise Refused without any command line, or without its package. Custom tasks may never run that line."""
    update = installer.update
    if not has_command(update, clustered=clustered):
        where = " on a cluster node" if update.get("answer_file") else ""
        raise Refused(
            f"no command line is known for an unattended installation of {update['id']}{where}",
            remedy="Use the method operator, or set command in a catalogue file.",
        )
    needs_package = not update["command"] or "{package}" in f"{update['extract']} {update['command']}"
    if package is None and needs_package:
        raise Refused(
            f"the package for {update['id']} is not on the host",
            remedy="Copy it there first, with mailops.exchange.update_package.",
        )


def prepare(session: Session, installer: Installer, package: str, *, in_run: bool) -> bool:
    """Try the unpacking and copy the answer file, for ``needs_preparation``. Return whether anything was done.

    ``in_run``: repeat a trial that has passed, and keep no copy, because the run may never reach this server.
    """
    update = installer.update
    unpacks = bool(update["extract"]) and (in_run or unpacking.saved_setup(session, installer) is None)
    if unpacks:
        path = stray_files.isolate_package(session, installer, package)
        prove_again(session, update, installer.folder, None, path)
        if update["command"]:
            unpacking.try_unpacking(session, installer, path)
        else:
            unpacking.find_setup(session, installer, path)
    was_copied = not update["command"] and answer_file.copy(session, installer, is_trial=in_run)
    if in_run:
        answer_file.remove(session, installer)
    return unpacks or was_copied


def job_lines(session: Session, installer: Installer, package: str | None) -> list[str]:
    """Return the lines of the job's command file, and supply what ``prepare`` has not. The package is proved."""
    update = installer.update
    lines = [update["command"] or _prepare_line_with_answers(session, installer, str(package))]
    if update["extract"]:
        # An earlier attempt may have unpacked its files there. Setup would load anything put next to them since.
        lines = [unpacking.DELETE_FILES, update["extract"], *lines]
    # In a command file, a literal percent sign is written twice.
    return [fill_command_line(line, update, package or "", installer.folder).replace("%", "%%") for line in lines]


def _prepare_line_with_answers(session: Session, installer: Installer, package: str) -> str:
    setup = "{package}"
    if installer.update["extract"]:
        relative_path = unpacking.saved_setup(session, installer) or unpacking.find_setup(session, installer, package)
        setup = rf"{{folder}}\files\{relative_path}"
    answer_file.copy(session, installer)
    # V: XenServer's test system installs SP2 of Exchange 2003 so (github.com/gagomes/xenrt).
    return rf'"{setup}" /UnattendFile "{{folder}}\{answer_file.NAME}"'


def forget(session: Session, installer: Installer) -> None:
    """Delete what ``prepare`` has left, also if the catalogue has lost its ``answer_file`` since."""
    if installer.kind.is_service_pack:
        answer_file.remove(session, installer)
        unpacking.forget(session, installer)
