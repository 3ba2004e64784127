# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check what the values of settings mean beyond their type: files, updates, steps, confirmations and the window."""

import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from datetime import UTC, datetime
from functools import partial
from typing import Any

from ansible.errors import AnsibleError

from ...exchange.catalogue.check import CatalogueError
from ...exchange.installer.package import MISSING_PACKAGE_REMEDY, missing_package_problem
from ...files.paths import is_windows_path
from ...gates import interfering, signed_statements
from ...hosts.errors import Refused, sentence
from ...legacy_loader import legacy_for_setting
from ...rolling.steps import step_definitions
from ...settings import dates, statement_text, window
from ...settings.spec import PREFIX
from ...settings.suggestions import did_you_mean, nearest
from ...settings.values import Mistake
from ...wording.advice import PLACEHOLDER
from ..base.results import EXPECTED_ERRORS
from ..base.update_action import UpdateAction
from ..custom_tasks import task_files
from ..custom_tasks.inspection import BROKEN_TASK_REMEDY, CustomTasks
from ..folders import control_file, site_settings, with_ca_file

Check = Callable[[], object]
"""A call that raises one of the ``EXPECTED_ERRORS`` errors if a value is invalid."""

_UPDATE = f"{PREFIX}update"
_CATALOGUE = f"{PREFIX}catalogue"
_HOOKS = f"{PREFIX}hooks"
_STEP_TASKS = f"{PREFIX}step_tasks"
_START_AFTER = f"{PREFIX}start_after"
_STOP_AFTER = f"{PREFIX}stop_after"
_ROTATION = f"{PREFIX}rotation"
_POOL = f"{PREFIX}load_balanced"
_LOAD_BALANCER_TASKS = tuple(f"{_ROTATION}_{moment}_tasks" for moment in ("state", "leave", "join"))
CUSTOM_TASK_SETTINGS = (_HOOKS, _STEP_TASKS, *_LOAD_BALANCER_TASKS)

_VALUE_READERS: dict[str, Callable[[Any], object]] = {
    f"{PREFIX}optimizer": lambda value: legacy_for_setting().optimizer_answer_lines(site_settings(value)),
    f"{PREFIX}directory": with_ca_file,
    f"{PREFIX}records": lambda value: [control_file(path, f"{PREFIX}records") for path in value],
    f"{PREFIX}connector_maps": lambda value: [
        control_file(path, f"{PREFIX}connector_maps") for path in value.values() if not is_windows_path(path)
    ],
    f"{PREFIX}connector_shipped_maps": lambda value: legacy_for_setting().check_hashes(value),
    f"{PREFIX}interfering_services": interfering.check_extra,
}
"""Setting -> the function that reads its value, and raises Refused for an invalid one."""
_ENTRY_READERS: dict[str, Callable[[Any, str], object]] = {
    f"{PREFIX}statements": signed_statements.read_statement,
    f"{PREFIX}overrides": signed_statements.read_override,
}
"""The same for each entry of a list."""
_COMMAND_OF_METHOD = {f"{PREFIX}{work}_method": f"{PREFIX}{work}_command" for work in ("upgrade", "connector")}
"""The method ``command`` requires a command line. Without it, the run would stop while mail is unavailable."""
_CHECKED_SETTINGS = frozenset(
    {
        *_VALUE_READERS,
        *_ENTRY_READERS,
        *CUSTOM_TASK_SETTINGS,
        *_COMMAND_OF_METHOD.keys(),
        *_COMMAND_OF_METHOD.values(),
        _START_AFTER,
        _STOP_AFTER,
        _UPDATE,
        _CATALOGUE,
        _ROTATION,
        _POOL,
    }
)
_LONGEST_WAIT_SECONDS = 7 * 86400.0 + 3600
"""The length of the week in which clocks are put back. A longer wait is mostly a typing error."""
_AMBIGUOUS_TIME_NOTICE = (
    "{}: that time occurs twice, because daylight saving time ends. The first one is used. For the second, add the "
    "UTC offset, as in 02:30+01:00."
)


class MeaningChecker:
    """Checks the settings of one host after the other. Equal values of several hosts are checked only once."""

    def __init__(self, action: UpdateAction, loader: Any, custom_tasks: CustomTasks) -> None:
        self.notices: set[str] = set()
        """What the operator should know about values that are valid."""
        self._action = action
        self._loader = loader
        self._custom_tasks = custom_tasks
        self._mistakes_by_values: dict[str, list[tuple[str, Mistake]]] = {}

    def find_mistakes(self, values: Mapping[str, Any]) -> list[tuple[str, Mistake]]:
        """Return the mistakes in the values of one host, each with the name of its setting."""
        checked_values = {name: value for name, value in values.items() if name in _CHECKED_SETTINGS}
        cache_key = repr(checked_values)
        if cache_key not in self._mistakes_by_values:
            mistakes = []
            for name, check in self._checks(checked_values):
                if mistake := _run_check(name, check):
                    mistakes.append((name, mistake))
            self._mistakes_by_values[cache_key] = mistakes
        return self._mistakes_by_values[cache_key]

    def _checks(self, values: Mapping[str, Any]) -> Iterator[tuple[str, Check]]:
        """Yield the checks for these values, each with the name of its setting."""
        for name, read_value in _VALUE_READERS.items():
            if name in values:
                yield name, partial(read_value, values[name])
        for name, read_entry in _ENTRY_READERS.items():
            for index, entry in enumerate(values.get(name, ())):
                if entry is not None:
                    yield name, partial(read_entry, entry, f"{name}[{index}]")

        yield from self._catalogue_checks(values)
        for step in values.get(_STEP_TASKS, {}):
            yield _STEP_TASKS, partial(_check_step_exists, step)
        for name in (_HOOKS, _STEP_TASKS):
            for file_or_files in values.get(name, {}).values():
                files = [file_or_files] if isinstance(file_or_files, str) else file_or_files
                for file in files:
                    yield name, partial(check_task_file, str(file), name, self._loader, self._custom_tasks)

        for method, command in _COMMAND_OF_METHOD.items():
            if values.get(method) == "command":
                yield method, partial(_check_command_is_set, method, command, values.get(command))
        if values.get(_ROTATION) == "hook" and _POOL in values:
            for name in _LOAD_BALANCER_TASKS:
                yield name, partial(self._check_load_balancer_tasks, name, values.get(name))

        if _START_AFTER in values:
            yield _START_AFTER, partial(_check_window, values[_START_AFTER], values.get(_STOP_AFTER))
        for name in (_START_AFTER, _STOP_AFTER):
            if name in values and window.is_ambiguous(values[name]):
                self.notices.add(_AMBIGUOUS_TIME_NOTICE.format(name))

    def _catalogue_checks(self, values: Mapping[str, Any]) -> Iterator[tuple[str, Check]]:
        """Yield the checks of each update, or only that of the catalogue if it cannot be read."""
        options = {"catalogue": values.get(_CATALOGUE, [])}
        read_catalogue = partial(self._action.known_updates, options, [])
        if _run_check(_CATALOGUE, read_catalogue):
            yield _CATALOGUE, read_catalogue
            return
        for key in values.get(_UPDATE, ()):
            yield _UPDATE, partial(self._check_update_exists, {**options, "updates": [key]})
            yield _CATALOGUE, partial(self._mention_missing_packages, {**options, "updates": [key]})
            yield _CATALOGUE, partial(self._check_update_tasks, {**options, "update": key})

    def _check_load_balancer_tasks(self, setting: str, file: str | None) -> None:
        """Check a task file that controls a load balancer. Users would notice if it were missing."""
        if file is None:
            raise Refused(f"{setting} is not set", remedy=f"{_ROTATION}: hook needs all three task files")
        check_task_file(file, setting, self._loader, self._custom_tasks)

    def _check_update_exists(self, options: dict[str, Any]) -> None:
        """Check that the catalogue has an update. Other mistakes in the catalogue are reported elsewhere."""
        with suppress(CatalogueError):
            self._action.named_updates(options)

    def _check_update_tasks(self, options: dict[str, Any]) -> None:
        """Check the task files of an update, if it has some."""
        try:
            update = self._action.update(options)
        except Refused, CatalogueError:
            return
        for key in ("check", "prepare", "tasks"):
            if file := update.get(key):
                check_task_file(str(file), f"{_CATALOGUE}: {update['id']}.{key}", self._loader, self._custom_tasks)

    def _mention_missing_packages(self, options: dict[str, Any]) -> None:
        """Add a notice for each package that is expected on the control node, and is not there."""
        with suppress(Refused):
            catalogue = self._action.known_updates(options, options["updates"])
            for key in options["updates"]:
                if problem := missing_package_problem(catalogue[key]):
                    # A plan can be made without the package. The preflight checks refuse to begin without it.
                    self.notices.add(f"{problem}. {MISSING_PACKAGE_REMEDY}")


def check_task_file(path: str, setting: str, loader: Any, custom_tasks: CustomTasks) -> None:
    """Raise Refused unless a custom file contains tasks. One that Ansible cannot read would stop the run halfway."""
    file = control_file(path, setting)
    remedy = "The file must contain a list of tasks, as for include_tasks"
    try:
        tasks = task_files.load(loader, file)
    except (OSError, AnsibleError) as error:
        reason = task_files.first_line(error)
        raise Refused(f"{setting} names {file}, which cannot be read: {reason}", remedy=remedy) from None
    if not task_files.is_task_list(tasks):
        raise Refused(f"{setting} names {file}, which is not a list of tasks", remedy=remedy)
    if any({"hosts", "import_playbook"} & set(task) for task in tasks):
        raise Refused(f"{setting} names {file}, which is a playbook", remedy=remedy)
    for finding in custom_tasks.read(file).findings:
        # Ansible would end the run when it reaches the file, and restore nothing.
        if finding.kind is task_files.Kind.BROKEN and not finding.included:
            raise Refused(
                f"{setting} names {file}, which Ansible cannot run: {finding.what}", remedy=BROKEN_TASK_REMEDY
            )


def find_mistake_in_stated(text: str) -> Mistake | None:
    """Return the mistake in the confirmations of the extra variable ``stated``, or None."""
    return _run_check("stated", partial(_check_stated, text))


def _check_stated(text: str) -> None:
    try:
        confirmations = statement_text.read(text, datetime.now(UTC))
    except ValueError as error:
        example = f"-e \"stated='{PLACEHOLDER}: release_notes backup_system_state'\""
        raise Refused(f"stated: {error}", remedy=f"Write it with both pairs of quotation marks: {example}") from None
    for confirmation in confirmations:
        signed_statements.read_statement(confirmation, "stated")


def _check_step_exists(step: str) -> None:
    """Check that a plan can have a step with this name."""
    if step not in step_definitions():
        question = did_you_mean(nearest(step, step_definitions()))
        raise Refused(f"{_STEP_TASKS}: no step is called {step}", remedy=f"{question}Use the step names from plan.json")


def _check_window(start: str, stop: str | None) -> None:
    """Check that the run can wait for the beginning of the maintenance window, and that its end comes later."""
    try:
        next_window = window.resolve(start, stop, time.time())
    except dates.InvalidDate as error:
        raise Refused(f"{_START_AFTER} is {start}, and {_STOP_AFTER} is {stop}", remedy=str(error)) from None
    if next_window.opens - time.time() > _LONGEST_WAIT_SECONDS:
        raise Refused(
            f"{_START_AFTER} is {start}, but a run waits one week at most",
            remedy="Start it later, or correct the date",
        )


def _check_command_is_set(method_setting: str, command_setting: str, command_line: str | None) -> None:
    if command_line is None:
        raise Refused(
            f"{method_setting} is command, but {command_setting} is not set",
            remedy=f"Set {command_setting}, or remove both",
        )


def _run_check(setting: str, check: Check) -> Mistake | None:
    """Return the mistake that a check finds in a setting, or None."""
    try:
        check()
    except EXPECTED_ERRORS as error:
        what = str(error).rstrip(".")
        if setting not in what:
            what = f"{setting}: {what}"
        remedy = getattr(error, "remedy", "")
        begins_with_setting = str(remedy).startswith(PREFIX)
        return Mistake(what, sentence(remedy, capital=not begins_with_setting))
    return None
