# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cache what Ansible and impacket compute again and again, such as the byte code of collections and templates.

Python loads this file at each start if its folder is in PYTHONPATH, which the Makefile sets for tests. With some
hundred runs this saves minutes. The cache for templates is for tests only, because a template may contain a password
from a vault. The file also applies last_release.py and without_forks.py.
"""

import gc
import marshal
import os
import sys
from collections.abc import Callable, Iterator
from contextlib import suppress
from contextvars import ContextVar
from functools import cache
from hashlib import sha256
from importlib.abc import MetaPathFinder
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from importlib.util import MAGIC_NUMBER
from pathlib import Path
from types import CodeType, ModuleType, SimpleNamespace
from typing import Any

from last_release import hide_later_releases
from without_forks import replace_workers

ANSIBLE = "AnsibleEnvironment"
_expression: ContextVar[str | None] = ContextVar("_expression", default=None)
_filters: dict[tuple[str, str], Any] = {}
_codes: dict[tuple[bytes, bytes], CodeType] = {}


def kept(what: bytes, source: str | bytes, make: Callable[[], CodeType]) -> CodeType:
    """Return the result of ``make``, or the cached one if the same text was compiled before."""
    text = source.encode("utf-8", "surrogatepass") if isinstance(source, str) else source
    if (what, text) in _codes:
        return _codes[what, text]
    digest = sha256(b"\0".join((MAGIC_NUMBER, what, text))).hexdigest()
    file = Path(sys.pycache_prefix or "", "collections", digest)
    try:
        code: CodeType = marshal.loads(file.read_bytes())
    except OSError, EOFError, ValueError, TypeError:
        code = make()
        file.parent.mkdir(parents=True, exist_ok=True)
        new = file.with_name(f"{digest}.{os.getpid()}")
        new.write_bytes(marshal.dumps(code))
        new.replace(file)
    _codes[what, text] = code
    return code


def modules(loader: ModuleType) -> None:
    """Replace ``compile`` in Ansible's loader for collections by one with a cache."""

    def kept_compile(source: str | bytes, filename: str, mode: str, **options: Any) -> CodeType:
        path = os.path.realpath(filename)  # A test may have its own tree of links.
        return kept(os.fsencode(path), source, lambda: compile(source, path, mode, **options))

    vars(loader)["compile"] = kept_compile


def templates(module: ModuleType) -> None:
    """Add the cache to Ansible's templates and expressions, as far as they are compiled with its usual options."""
    environment: Any = vars(module)["Environment"]
    compile_one, compile_expression = environment.compile, environment.compile_expression

    jinja = Path(str(module.__file__)).stat().st_mtime_ns

    def way(self: Any, kind: str) -> bytes:
        """Return everything else that the byte code depends on."""
        bits, escapes = sys.modules[type(self).__module__], None
        with suppress(Exception):
            escapes = vars(bits)["_TemplateCompileContext"].current().escape_backslashes
        return f"{kind} {escapes} {jinja} {vars(sys.modules['ansible.release'])['__version__']}".encode()

    def one(self: Any, source: Any, *rest: Any, **options: Any) -> Any:
        text = source if isinstance(source, str) else _expression.get()
        if type(self).__name__ != ANSIBLE or any(rest) or any(options.values()) or self.overlayed or text is None:
            return compile_one(self, source, *rest, **options)
        kind = "template" if isinstance(source, str) else "expression"
        return kept(way(self, kind), str(text), lambda: compile_one(self, source))

    def expression(self: Any, source: str, undefined_to_none: bool = True) -> Any:
        def make() -> CodeType:
            raise LookupError

        if type(self).__name__ != ANSIBLE or self.overlayed:
            return compile_expression(self, source, undefined_to_none)
        with suppress(LookupError):
            code = kept(way(self, "expression"), str(source), make)
            template = self.template_class.from_code(self, code, self.make_globals(None), None)
            return vars(module)["TemplateExpression"](template, undefined_to_none)
        token = _expression.set(str(source))
        try:
            return compile_expression(self, source, undefined_to_none)
        finally:
            _expression.reset(token)

    environment.compile, environment.compile_expression = one, expression


def argument_specs(module: ModuleType) -> None:
    """Read the argument specs of a role once. Ansible copies them for each import, a sixth of a run without forks."""
    role: Any = vars(module)["Role"]
    read, known = role._get_role_argspecs, {}

    def once(self: Any) -> Any:
        file = Path(self._role_path, "meta/argument_specs.yml")
        if not file.exists():
            return read(self)
        key = file, file.stat().st_mtime_ns
        if key not in known:
            known[key] = read(self)
        return known[key]

    role._get_role_argspecs = once


def stack_walk(module: ModuleType) -> None:
    """Find a caller without reading source files. Ansible reads those of the whole stack for each skipped task."""
    inspect: Any = vars(module)["_inspect"]

    def iter_stack() -> Iterator[Any]:
        frame = sys._getframe().f_back
        while frame:
            if "_skip_stackwalk" not in frame.f_locals:
                code = frame.f_code
                yield inspect.FrameInfo(frame, code.co_filename, frame.f_lineno, code.co_name, None, None)
            frame = frame.f_back

    vars(module)["iter_stack"] = iter_stack


def tagged_texts(module: ModuleType) -> None:
    """Share the texts of a task file among its copies, as Python does with plain texts. They cannot change."""
    vars(module)["_AnsibleTaggedStr"].__deepcopy__ = lambda text, memo: text


def filters(module: ModuleType) -> None:
    """Look for each filter once in a process. Ansible loads all files with filters again for each use.

    Each task has a new environment, so a cache in the environment would be empty most of the time.
    """
    intercept: Any = vars(module)["JinjaPluginIntercept"]
    find = intercept.__getitem__

    def once(self: Any, name: str) -> Any:
        if name in self._wrapped_funcs:
            return self._wrapped_funcs[name]
        key = self._plugin_loader.type, name
        if key not in _filters:
            _filters[key] = find(self, name)
        return _filters[key]

    intercept.__getitem__ = once


def programs(module: ModuleType) -> None:
    """Close a program without a search for garbage, which takes long in a process that has run many tests."""
    vars(module)["gc"] = SimpleNamespace(collect=lambda: 0)


def layouts(module: ModuleType) -> None:
    """Compile each piece of a message's layout once. impacket keeps it as Python text, and does that for each field."""
    compiled = cache(lambda text: compile(text.strip(), "<layout>", "eval"))
    vars(module)["eval"] = lambda text, *names: eval(compiled(text), *(names or (vars(module),)))


def structures(module: ModuleType) -> None:
    """Also look up once which field holds the address or length of another. impacket searches all for each field."""
    layouts(module)

    @cache
    def pointing(layout: tuple[tuple[Any, ...], ...]) -> dict[str, str]:
        names: dict[str, str] = {}
        for name, code, *_rest in layout:
            for at, mark in enumerate(code):
                if mark in "&-":
                    names.setdefault(code[at:], name)
        return names

    def points(mark: str) -> Any:
        return lambda each, field: pointing((*each.commonHdr, *each.structure)).get(f"{mark}{field}")

    structure: Any = vars(module)["Structure"]
    structure.findAddressFieldFor, structure.findLengthFieldFor = points("&"), points("-")


STEPS_IN = {
    "ansible._internal._templating._jinja_plugins": filters,
    "ansible.module_utils._internal._datatag": tagged_texts,
    "ansible.module_utils._internal._stack": stack_walk,
    "ansible.playbook.role": argument_specs,
    "ansible.plugins.strategy": replace_workers,
    "ansible.utils.collection_loader._collection_finder": modules,
    "impacket.dcerpc.v5.ndr": layouts,
    "impacket.structure": structures,
    "jinja2.environment": templates,
    "pefile": programs,
    "yaml": hide_later_releases,
}


class Finder(MetaPathFinder):
    """Patches these modules when they are imported."""

    def find_spec(self, fullname: str, path: Any, target: ModuleType | None = None) -> ModuleSpec | None:
        """Find a module, and add its patch if it is one of them."""
        if fullname not in STEPS_IN:
            return None
        spec = PathFinder.find_spec(fullname, path, target)
        # The loader of a zip file, from which Ansible runs a module, serves all files in it.
        if spec and isinstance(spec.loader, SourceFileLoader):
            run = spec.loader.exec_module

            def run_with_it(module: ModuleType) -> None:
                run(module)
                STEPS_IN[fullname](module)

            spec.loader.exec_module = run_with_it  # type: ignore[method-assign]
        return spec


# With Python's threshold, looking for garbage takes a twentieth of the time of a run.
gc.set_threshold(200_000)
if sys.pycache_prefix:
    sys.meta_path.insert(0, Finder())
