"""Tells which plays and tasks are those of this collection, and where one of its playbooks begins.

Ansible has no event for an imported playbook.
"""

from pathlib import Path
from typing import Any

from ..updates import reinstall
from ..wording.advice import REINSTALL

PLAYBOOKS = Path(__file__).resolve().parents[3] / "playbooks"
APPLY = PLAYBOOKS / "apply.yml"
START = PLAYBOOKS / "start_run.yml"
FINISH = PLAYBOOKS / "finish_run.yml"
_OWN_PLAY = "exchange_roll_own_play"
"""The variable of the plays in ``START`` that apply sets to false."""
_first_lines: dict[Path, str] = {}
"""Playbook -> line of its first play. Ansible announces every play in its order, also one without hosts."""


def is_our_playbook(playbook: str) -> bool:
    """Return whether a playbook of the command line is from this collection, by its name or its path."""
    return playbook.startswith("mailops.exchange.") or PLAYBOOKS in Path(playbook).resolve().parents


def is_our_play(play: Any) -> bool:
    """Return whether a play belongs to a playbook of this collection."""
    return PLAYBOOKS in _file_and_line(play)[0].parents


def is_custom_task(task: Any) -> bool:
    """Return whether a task is written in a user's file, also one that our playbooks include. An ad-hoc one is not."""
    return _has_file(task) and not is_our_task(task)


def is_our_task(task: Any) -> bool:
    """Return whether a task is written in a playbook or a role of this collection."""
    return _has_file(task) and not {PLAYBOOKS, PLAYBOOKS.with_name("roles")}.isdisjoint(_file_and_line(task)[0].parents)


def _has_file(task: Any) -> bool:
    if not hasattr(task, "get_path"):
        return False
    return str(task.get_path()).startswith("/")


def begins_playbook(play: Any) -> bool:
    """Return whether a play that starts now is the first one of a playbook of this collection."""
    file, line = _file_and_line(play)
    if file in (APPLY, FINISH):
        # Their run has begun in START.
        return False
    if file.parent != PLAYBOOKS:
        return False
    if file not in _first_lines:
        _first_lines[file] = line
    return _first_lines[file] == line


def precedes_user_play(play: Any) -> bool:
    """Return whether a play belongs to start_run, and a user's playbook has imported that instead of apply."""
    return _file_and_line(play)[0] == START and bool(play.vars.get(_OWN_PLAY))


def is_in_user_playbook(task: Any) -> bool:
    """Return whether a task is in a user's play, or in the start_run before one."""
    if not _has_file(task) or not hasattr(task, "get_play"):
        return False
    play = task.get_play()
    return play is not None and (precedes_user_play(play) or not is_our_play(play))


def finishes_run(play: Any) -> bool:
    """Return whether a play belongs to finish_run."""
    return _file_and_line(play)[0] == FINISH


def playbook_name(play: Any) -> str:
    """Return the name of the playbook that begins with a play, or an empty text if that is a user's own."""
    if precedes_user_play(play):
        return ""
    file = _file_and_line(play)[0]
    if file == START and play.vars.get(reinstall.VARIABLE):
        return REINSTALL
    return APPLY.stem if file == START else file.stem


def _file_and_line(play: Any) -> tuple[Path, str]:
    file, _colon, line = str(play.get_path()).rpartition(":")
    return Path(file).resolve(), line
