# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare custom tasks with the plan of the run, right before they are included.

A hook may run hours after the plan was compared with its approval. Changed tasks are refused, and the run restores the
server. That takes the load balancer's own tasks, so the plan keeps a private copy of these for the time of the run.
"""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from pathlib import Path

from ...files import limits
from ...rolling.data_format import ContentRow
from ...run.places import Place
from ..ansible_config import temporary_folder
from ..plan.plan_content import of_task_file
from .inspection import CustomTasks, Use
from .row_names import file_item, is_item_of, item_row_name


def changed_tasks(rows: Sequence[ContentRow], place: Place, files: Sequence[str], tasks: CustomTasks) -> list[str]:
    """Return the names of the files and roles of a place that are no longer as planned. ``rows``: those of one server.

    A file that the plan lacks is no change: an earlier task may have written it, and the plan has a notice about that.
    """
    present = {(covered.name, covered.sha256) for file in files for covered in of_task_file(tasks.read(file), place)}
    planned_rows = (row for row in rows if is_item_of(row["name"], place))
    return [row["name"] for row in planned_rows if (row["name"], row["sha256"]) not in present]


def is_planned(rows: Sequence[ContentRow], place: Place, files: Sequence[str]) -> bool:
    """Return whether the plan has one of these files in a place. It has none that only a later play specifies."""
    return not {row["name"] for row in rows}.isdisjoint(item_row_name(file_item(file), place) for file in files)


def keep_copies(uses: Iterable[Use], tasks: CustomTasks) -> None:
    """Copy the task files without which a server cannot return to service. They are compared when they are needed."""
    for file in {file for use in uses if use.place.is_needed_to_restore for file in tasks.read(use.file).files}:
        with suppress(OSError):
            copy = Path(copy_of(str(file)))
            copy.parent.mkdir(parents=True, exist_ok=True)
            copy.write_bytes(limits.read(file, limits.TEXT))


def copy_of(file: str) -> str:
    """Return the path of a file's copy, in the private folder that Ansible removes when the command ends."""
    # The whole path is repeated there, so that the copies find each other by their relative paths.
    return str(Path(temporary_folder(), "mailops-tasks", *Path(file).absolute().parts[1:]))
