# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read a site's task files as Ansible will: with the includes and roles that have a literal name.

Nothing is run. The result has what can end a playbook, and a hash of each file and role for the plan's digest.
"""

import hashlib
import os
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from enum import Enum, auto
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.modules import meta
from ansible.playbook.handler import Handler
from ansible.playbook.play import Play
from ansible.playbook.role.include import RoleInclude
from ansible.playbook.task import Task
from ansible.plugins.loader import action_loader, add_all_plugin_dirs

from ...ansible_internals import FREE_FORM
from ...files import limits
from ..settings.setting_variables import place_of
from .row_names import file_item, role_item

COLLECTION = "mailops.exchange"
ROOT = Path(__file__).resolve().parents[4]
MAX_ENTRIES = 10_000
"""Most tasks that are read from one file with all that it includes, and most files of a role."""
FAILED = "ansible_failed_task"
"""The condition of the tasks in ``rescue``."""
_ENDING_META_ACTIONS = ("end_host", "end_play", "end_batch")
_LOADED_FOLDERS = re.compile(r"tasks|handlers|vars|defaults|meta|files|templates|library|module_utils|\w+_plugins")
"""Folders of a role from which Ansible takes something."""
_TOOL_FILES = (".git", "__pycache__", ".galaxy_install_info")
"""What Git, Python and Galaxy write into a role. It differs between two checkouts, or changes during a run."""
CONNECTION = "ansible_connection"
_WINDOWS_COLLECTIONS = ("ansible.windows.", "community.windows.", "microsoft.ad.")
_TEMPLATE = re.compile(r"\{[{%]")
_EXPRESSION = re.compile(r"\s*\{\{([^{}]*)\}\}\s*")


class Kind(Enum):
    """The kinds of tasks that matter."""

    ONCE = auto()
    """Its action runs once for all hosts, which strategy free cannot do."""
    END = auto()
    """It ends the host's part in the play, without rescue."""
    BROKEN = auto()
    """Ansible cannot load it."""
    NO_ROLE = auto()
    """It includes a role that is not found. A missing file is none of these: an earlier task may write it."""
    NOTIFY = auto()
    """It notifies a handler."""
    UNREAD = auto()
    """It includes something that was not read."""
    WINDOWS = auto()
    """Its module runs on Windows, over the connection of the server."""


@dataclass(frozen=True)
class Finding:
    """A task of one of these kinds."""

    kind: Kind
    what: str
    """The action, the handler's name, or the reason."""
    where: str
    conditions: tuple[Any, ...]
    """All of these must be true for Ansible to get there."""
    handler: frozenset[str]
    """If it is part of a handler, the names that notify it."""
    included: bool


@dataclass
class Reading:
    """A task file with all that it includes."""

    findings: list[Finding] = field(default_factory=list)
    hashes: list[tuple[str, str]] = field(default_factory=list)
    """Files and roles, each with its hash. Their names do not depend on where they are."""
    files: list[Path] = field(default_factory=list)
    """The files that have a hash of their own."""
    handlers: set[str] = field(default_factory=set)
    """Names that can be notified."""
    results: set[str] = field(default_factory=set)
    """Variables that its tasks set."""
    collection_roles: set[tuple[str, str]] = field(default_factory=set)
    """Roles of this collection that it uses, each with its task file. They are not read."""
    keys_of_roles: list[tuple[str, str]] = field(default_factory=list)
    """Each role that a play or another role lists, with each keyword or parameter beside it."""
    copied_roles: set[str] = field(default_factory=set)
    """The site's roles that are copies of a topology's role."""
    applies_notify: bool = False
    """An include may give the keyword notify to its tasks."""

    @property
    def may_notify(self) -> bool:
        """False if all of it was read, and no task notifies a handler."""
        kinds = {finding.kind for finding in self.findings}
        return self.applies_notify or not kinds.isdisjoint({Kind.NOTIFY, Kind.UNREAD, Kind.BROKEN})

    @property
    def has_all_handlers(self) -> bool:
        """True if there can be no other handlers than ``handlers``."""
        unread = any(finding.kind is Kind.UNREAD for finding in self.findings)
        return not unread and not any(map(_is_template, self.handlers))


@dataclass(frozen=True)
class _Scope:
    """All that a task gets from the blocks, includes and roles around it."""

    files: tuple[Path, ...] = ()
    """The files and roles that lead to it, the innermost first."""
    role: Path | None = None
    collections: tuple[str, ...] = (COLLECTION,)
    loaded_if: tuple[Any, ...] = ()
    runs_if: tuple[Any, ...] = ()
    """Those of blocks and imports count too. With them Ansible loads a task, and then skips it."""
    handler: frozenset[str] = frozenset()
    in_handlers: bool = False
    depth: int = 0
    has_own_connection: bool = False
    """True if it is delegated, or has a connection of its own."""

    def when(self, *conditions: Any) -> _Scope:
        """Return the scope inside of conditions."""
        return replace(self, runs_if=(*self.runs_if, *conditions))

    def dynamic(self) -> _Scope:
        """Return the scope of something that Ansible only gets to if all conditions are true."""
        return replace(self, loaded_if=self.runs_if)

    def with_keywords(self, written: Any) -> _Scope:
        """Return the scope inside of a task, block or role. The keyword ``connection`` yields to the inventory."""
        keywords = written if isinstance(written, Mapping) else {}
        variables = keywords.get("vars")
        names = {*keywords, *(variables if isinstance(variables, Mapping) else ())}
        if names.isdisjoint({"delegate_to", "local_action", CONNECTION}):
            return self
        return replace(self, has_own_connection=True)


def load(loader: Any, file: str | Path) -> Any:
    """Return the content of a YAML file. Raises OSError and AnsibleError."""
    limits.open_file(file, limits.TEXT).close()
    # In Ansible's cache, the file would stay without its templates.
    return loader.load_from_file(str(file), cache="none") or []


def is_task_list(content: Any) -> bool:
    """Return whether the content of a file is a list of mappings."""
    return isinstance(content, list) and all(isinstance(task, Mapping) for task in content)


def is_in_collection(path: Path) -> bool:
    """Return whether a task file or role is part of this collection."""
    return any(path.resolve().is_relative_to(ROOT / folder) for folder in ("roles", "playbooks"))


def first_line(error: Exception) -> str:
    """Return the reason of an error. Ansible's further lines show the source, which may have a password."""
    return str(getattr(error, "strerror", None) or error).partition("\n")[0].rstrip(".")


def read_file(loader: Any, file: str) -> Reading:
    """Read a task file that a role of this collection includes."""
    walk = _Walk(loader)
    walk.file(Path(file), _Scope(), file)
    return walk.found


def read_play(loader: Any, play: Mapping[str, Any], playbook: Path) -> Reading:
    """Read a play, for its roles and handlers."""
    # The loader looks beside the running playbook, which may be an imported one of the collection.
    walk = _Walk(loader, roles_folder=playbook.parent / "roles")
    scope = _Scope(files=(playbook,))
    for role in _as_list(play.get("roles")):
        walk.listed_role(role, scope)
    for part in ("pre_tasks", "tasks", "post_tasks", "handlers"):
        walk.tasks(_as_list(play.get(part)), replace(scope, in_handlers=part == "handlers"))
    return walk.found


class _Walk:
    """One pass through a file. ``loader``: Ansible's, which decrypts files and knows where roles are."""

    def __init__(self, loader: Any, roles_folder: Path | None = None) -> None:
        self.found = Reading()
        self._roles_folder = roles_folder
        self._loader = loader
        self._tasks_left = MAX_ENTRIES
        self._hashed: set[Path] = set()

    def file(self, path: Path, scope: _Scope, where: str) -> None:
        """Read a task file. ``where``: the task that includes it."""
        if path.resolve() in (outer.resolve() for outer in scope.files):
            return
        try:
            if not (scope.role and _is_part_of(scope.role, path)):
                self._add_hash(file_item(path), _hash_file(path))
                self.found.files.append(path)
            tasks = load(self._loader, path)
        except OSError as error:
            return self._add(Kind.UNREAD, f"{path.name} cannot be read: {first_line(error)}", where, scope)
        except AnsibleError as error:
            return self._add(Kind.BROKEN, first_line(error), str(path), replace(scope, files=(path, *scope.files)))
        if not is_task_list(tasks):
            return self._add(Kind.UNREAD, f"{path.name} is not a list of tasks", where, scope)
        return self.tasks(tasks, replace(scope, files=(path, *scope.files)))

    def tasks(self, tasks: Sequence[Any], scope: _Scope) -> None:
        """Read a list of tasks and blocks."""
        scope = replace(scope, depth=scope.depth + 1)
        for written in (entry for entry in tasks if isinstance(entry, Mapping)):
            self._tasks_left -= 1
            where = place_of(written) or str(scope.files[0])
            if self._tasks_left < 0 or scope.depth > limits.DEPTH:
                limit = f"there are more than {MAX_ENTRIES:,} tasks or {limits.DEPTH} levels"
                if not any(finding.what == limit for finding in self.found.findings):
                    self._add(Kind.UNREAD, limit, where, _Scope())
                return

            task_scope = scope.when(*_as_list(written.get("when"))).with_keywords(written)
            if "never" in _as_list(written.get("tags")):
                task_scope = task_scope.when(False).dynamic()
            for name in _as_list(written.get("notify")) if written.get("changed_when") is not False else ():
                self._add(Kind.NOTIFY, str(name), where, task_scope)

            parts = [part for part in ("block", "rescue", "always") if part in written]
            for part in parts:
                rescue = replace(task_scope.when(FAILED), loaded_if=(*task_scope.loaded_if, FAILED))
                self.tasks(_as_list(written[part]), rescue if part == "rescue" else task_scope)
            if not parts:
                self._task(written, task_scope, where)

    def _task(self, written: Mapping[str, Any], scope: _Scope, where: str) -> None:
        collections = [*_as_list(written.get("collections")), *scope.collections]
        try:
            task = (Handler if scope.in_handlers else Task).load({**written, "collections": collections})
        except AnsibleError as error:
            return self._add(Kind.BROKEN, first_line(error), where, scope)

        action = re.sub(r"^ansible\.(builtin|legacy)\.", "", str(task.action))
        if scope.in_handlers:
            names = {str(name) for name in (written.get("name"), *_as_list(written.get("listen"))) if name}
            self.found.handlers |= names
            scope = scope if action == "import_tasks" else replace(scope, handler=scope.handler | names)

        # Ansible turns `register: NAME` into a mapping, too.
        self.found.results |= set(map(str, task.register or ()))
        self.found.results |= set(map(str, task.args)) if action == "set_fact" else set()
        if action in ("include_tasks", "include_role"):
            scope = scope.when(*_loop_condition(written)).dynamic()
            applied = task.args.get("apply") or {}
            self.found.applies_notify |= not isinstance(applied, Mapping) or "notify" in applied
            scope = scope.with_keywords(applied)

        if action in ("include_tasks", "import_tasks"):
            name = str(task.args.get("file") or task.args.get(FREE_FORM) or "")
            self._include(name, scope, where, static=action == "import_tasks")
        elif action in ("include_role", "import_role"):
            if scope.role and is_handover(task):
                self.found.copied_roles.add(scope.role.name)
            self._role(str(task.args.get("name") or task.args.get("role") or ""), task.args, scope, where)
        elif action == "meta":
            self._meta(str(task.args.get(FREE_FORM)), scope, where)
        elif _runs_once(task):
            self._add(Kind.ONCE, action, where, scope)
        elif str(task.resolved_action).startswith(_WINDOWS_COLLECTIONS) and not scope.has_own_connection:
            self._add(Kind.WINDOWS, action, where, scope)
        return None

    def _meta(self, meta_action: str, scope: _Scope, where: str) -> None:
        # Outside of a role of the site, end_role ends the role that updates the server.
        if meta_action in _ENDING_META_ACTIONS or (meta_action == "end_role" and not scope.role):
            self._add(Kind.END, f"meta: {meta_action}", where, scope)
        elif not _is_template(meta_action) and not re.search(rf"\b{re.escape(meta_action)}\b", meta.DOCUMENTATION):
            self._add(Kind.END, f"meta: {meta_action}, which does not exist,", where, scope)

    def _include(self, name: str, scope: _Scope, where: str, *, static: bool) -> None:
        if _is_template(name):
            return self._add(Kind.UNREAD, "a variable names the file", where, scope)
        # Ansible looks in the role and next to each including file: an include in this order, an import in reverse.
        including_folders = [base if base.is_dir() else base.parent for base in scope.files]
        role = scope.role or ROOT / "roles" / "exchange_roll"
        subfolder = "handlers" if scope.in_handlers else "tasks"
        places = (
            Path(os.path.normpath(self._loader.path_dwim_relative(str(base), subfolder, name, is_role=True)))
            for base in ([*including_folders, role] if static else [role, *including_folders])
        )
        existing = [path for path in places if path.is_file()]
        if custom_file := next((path for path in existing if not is_in_collection(path)), None):
            self.file(custom_file, scope, where)
        elif not existing:
            self._add(Kind.UNREAD, f"{name} does not exist", where, scope)
        return None

    def listed_role(self, written: Any, scope: _Scope) -> None:
        """Read a role of a play, or one that another role depends on."""
        given = written if isinstance(written, Mapping) else {"role": written}
        name = str(given.get("role") or given.get("name") or "")
        self.found.keys_of_roles += [(name, str(key)) for key in given]
        role_scope = scope.when(*_as_list(given.get("when"))).with_keywords(given)
        self._role(name, {}, role_scope, place_of(written) or str(scope.files[0]))

    def _role(self, name: str, arguments: Mapping[str, Any], scope: _Scope, where: str) -> None:
        entry_files = {part: str(arguments.get(f"{part}_from") or "main") for part in ("tasks", "handlers")}
        if name.startswith(f"{COLLECTION}."):
            return self.found.collection_roles.add((name.rpartition(".")[2], entry_files["tasks"].removesuffix(".yml")))
        if _is_template(name):
            return self._add(Kind.UNREAD, "a variable names the role", where, scope)

        try:
            folder = scope.role.parent if scope.role else self._roles_folder
            role = RoleInclude.load(
                name,
                Play(),
                str(folder) if folder else None,
                loader=self._loader,
                collection_list=list(scope.collections),
            )
        except AnsibleError:
            self._add(Kind.NO_ROLE, name, where, scope)
            return self._add(Kind.UNREAD, f"the role {name} is not found", where, scope)

        path = Path(role.get_role_path())
        if is_in_collection(path):
            return self.found.collection_roles.add((path.name, entry_files["tasks"].removesuffix(".yml")))

        # <root>/ansible_collections/NAMESPACE/NAME/roles/ROLE
        of_collection = [".".join(path.parts[-4:-2])] if path.parts[-5:-4] == ("ansible_collections",) else []
        if not of_collection:
            add_all_plugin_dirs(str(path))

        metadata: Any = {}
        try:
            for file in self._files(path / "vars", "main"):
                with suppress(AnsibleError):
                    scope = scope.with_keywords({"vars": load(self._loader, file)})
            with suppress(AnsibleError):
                metadata = next((load(self._loader, meta_file) for meta_file in self._files(path / "meta", "main")), {})
            if path not in self._hashed:
                self._hashed.add(path)
                self._cover_role(path, where, scope)
        except OSError as error:
            self._add(Kind.UNREAD, f"the role {name} cannot be read: {first_line(error)}", where, scope)

        metadata = metadata if isinstance(metadata, Mapping) else {}
        collections = (*of_collection, *map(str, _as_list(metadata.get("collections"))), COLLECTION)
        role_scope = replace(scope, files=(path, *scope.files), role=path, collections=collections)
        for dependency in _as_list(metadata.get("dependencies")) if path not in scope.files else ():
            self.listed_role(dependency, role_scope)

        for part, entry_file in entry_files.items():
            if _is_template(entry_file):
                self._add(Kind.UNREAD, f"a variable names the {part} of the role {name}", where, scope)
            for file in self._files(path / part, entry_file):
                self.file(file, replace(role_scope, in_handlers=part == "handlers"), where)
        return None

    def _files(self, folder: Path, name: str) -> list[Path]:
        """Return the file of a role that Ansible takes for a name, if there is one."""
        return [Path(file) for file in self._loader.find_vars_files(str(folder), name, None, False)]

    def _cover_role(self, role: Path, where: str, scope: _Scope) -> None:
        """Add the hash of a role. Raises OSError."""
        try:
            digest = _hash_role(role, lambda path: path.name not in _TOOL_FILES and not _is_circular_link(path))
        except OSError as error:
            digest = _hash_role(role, lambda path: _is_loaded(path.relative_to(role).parts, path.is_dir()))
            reason = f"only the folders that Ansible loads can be read of the role {role.name}: {first_line(error)}"
            self._add(Kind.UNREAD, reason, where, scope)
        self._add_hash(role_item(role.name), digest)

    def _add_hash(self, name: str, digest: str) -> None:
        if (name, digest) not in self.found.hashes:
            self.found.hashes.append((name, digest))

    def _add(self, kind: Kind, what: str, where: str, scope: _Scope) -> None:
        conditions = scope.loaded_if if kind in (Kind.ONCE, Kind.BROKEN) else scope.runs_if
        self.found.findings.append(Finding(kind, what, where, conditions, scope.handler, len(scope.files) > 1))


def is_handover(task: Any) -> bool:
    """Return whether a task is the first one of a topology's role, or of a copy: it has the original role run."""
    return task.args.get("tasks_from") == "standalone" and "exchange_roll_todo" in str(task.when)


def _runs_once(task: Any) -> bool:
    """Return whether the action of a task bypasses the host loop, as pause and add_host do."""
    # A plugin that cannot be imported fails its task, which is rescued.
    with suppress(AnsibleError, ImportError, KeyError):
        action = action_loader.get(task.action, class_only=True, collection_list=task.collections)
        return bool(getattr(action, "BYPASS_HOST_LOOP", False))
    return False


def _loop_condition(written: Mapping[str, Any]) -> Iterator[Any]:
    """Yield the condition that a loop has an item."""
    items = written.get("loop", written.get("with_items", True))
    single = _EXPRESSION.fullmatch(items) if isinstance(items, str) else None
    if single or not items:
        yield single[1] if single else False


def _as_list(value: Any) -> list[Any]:
    if isinstance(value, list):
        return value
    return [] if value is None else [value]


def _is_template(text: str) -> bool:
    return bool(_TEMPLATE.search(text))


def _hash_file(path: Path) -> str:
    """Return the SHA-256 of a file. For a text it does not depend on line ends, which Git changes. Raises OSError."""
    with limits.open_file(path, limits.PACKAGE) as file:
        data = file.read(limits.TEXT.size + 1)
        if len(data) <= limits.TEXT.size and b"\0" not in data:
            return hashlib.sha256(data.removeprefix(b"\xef\xbb\xbf").replace(b"\r\n", b"\n")).hexdigest()
        file.seek(0)
        return hashlib.file_digest(file, "sha256").hexdigest()


def _hash_role(role: Path, is_included: Callable[[Path], bool]) -> str:
    """Return one hash of a role, because that of a short file with a password could be guessed. Raises OSError.

    ``is_included``: returns whether a file or folder is included.
    """
    lines = []
    files_left = MAX_ENTRIES
    for folder, subfolders, files in os.walk(role, followlinks=True):
        subfolders[:] = [name for name in subfolders if is_included(Path(folder, name))]
        files_left -= 1 + len(files)
        if files_left < 0:
            raise OSError(f"it has more than {MAX_ENTRIES:,} files")
        paths = filter(is_included, (Path(folder, name) for name in files))
        lines += [f"{path.relative_to(role)}\0{_hash_file(path)}\n" for path in paths if path.is_file()]
    return hashlib.sha256(os.fsencode("".join(sorted(lines)))).hexdigest()


def _is_part_of(role: Path, file: Path) -> bool:
    """Return whether every hash of a role covers a file, so that it needs none of its own."""
    return file.is_relative_to(role) and _is_loaded(file.relative_to(role).parts, False)


def _is_loaded(parts: Sequence[str], is_folder: bool) -> bool:
    """Return whether a path in a role is in one of the folders that Ansible loads, and is not hidden or a backup."""
    hidden = any(name.startswith(".") or name.endswith("~") or name == "__pycache__" for name in parts)
    return (is_folder or len(parts) > 1) and bool(_LOADED_FOLDERS.fullmatch(parts[0])) and not hidden


def _is_circular_link(path: Path) -> bool:
    """Return whether a path is a link to a folder that contains it."""
    return path.is_symlink() and path.is_dir() and any(parent.samefile(path) for parent in path.parents)
