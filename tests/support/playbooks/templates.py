# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Evaluate templates like Ansible, as far as the collection's roles use them: native types, lazy variables.

Filters and tests are Ansible's own. As in Ansible, an undefined value has undefined attributes (``a.b.c |
default(x)``), and raises an error when it is used. Each source is compiled once in a process.
"""

import os
from collections.abc import Callable
from datetime import UTC, datetime
from functools import cache, wraps
from importlib import import_module
from pkgutil import iter_modules
from typing import Any, Protocol

from jinja2 import StrictUndefined, nodes, pass_context
from jinja2.nativetypes import NativeEnvironment
from jinja2.runtime import Context, missing

from ansible import constants
from ansible.plugins.filter.core import FilterModule as CoreFilters
from ansible.plugins.filter.mathstuff import FilterModule as MathFilters
from ansible.plugins.test.core import TestModule as CoreTests
from ansible.plugins.test.files import TestModule as FileTests
from ansible.plugins.test.mathstuff import TestModule as MathTests
from ansible_collections.mailops.exchange.plugins import filter as filter_plugins
from ansible_collections.mailops.exchange.tests.support.playbooks.control_clock import CLOCK


class Names(Protocol):
    """Finds the variables of a template."""

    def find(self, name: str) -> Any:
        """Return the value of a variable. Raises KeyError if it does not exist."""


class Omit:
    """The value of ``omit``. An argument with this value is left out."""


OMIT = Omit()


class Missing(StrictUndefined):
    """An undefined value, whose attributes are undefined, too."""

    def __getattr__(self, name: str) -> Any:
        if name[:2] == "__":
            raise AttributeError(name)
        return self

    def __getitem__(self, key: Any) -> Any:
        return self


class _Lazy(Context):
    """Finds a variable when it is needed, because its value may be a template itself."""

    names: Names

    def resolve_or_missing(self, key: str) -> Any:
        try:
            return self.names.find(key)
        except KeyError:
            return self.parent.get(key, missing)


#: Jinja's filters that Ansible replaces to support its tags and markers, which do not exist here. Ansible's versions of
#: these return lists.
_LISTS = ("map", "select", "selectattr", "reject", "rejectattr")
_JINJA = ("d", "default", *_LISTS)


def _listed(function: Callable[..., Any]) -> Callable[..., Any]:
    @wraps(function)
    def listed(*arguments: Any, **options: Any) -> list[Any]:
        return list(function(*arguments, **options))

    return listed


def _of_defined(test: Callable[..., Any]) -> Callable[..., Any]:
    """Return a test that fails for an undefined value, as Ansible's do. Jinja's own would return False."""

    def strict(value: Any) -> Any:
        if isinstance(value, Missing):
            str(value)  # Raises an error with the name.
        return test(value)

    return strict


def _environment() -> NativeEnvironment:
    found = NativeEnvironment(undefined=Missing, extensions=["jinja2.ext.do"])
    found.context_class = _Lazy
    own = {name: found.filters[name] for name in _JINJA}
    for module in (CoreFilters, MathFilters):
        found.filters.update(module().filters())

    found.filters.update(own)
    found.filters.update({name: _listed(own[name]) for name in _LISTS})
    for name in ("boolean", "false", "float", "integer", "mapping", "none", "number", "sequence", "string", "true"):
        found.tests[name] = _of_defined(found.tests[name])

    for tests in (CoreTests, FileTests, MathTests):
        found.tests.update(tests().tests())
        found.tests.update({f"ansible.builtin.{name}": call for name, call in tests().tests().items()})
    # The sweep also plays with earlier releases, which have several plugins.
    for plugin in iter_modules(filter_plugins.__path__, f"{filter_plugins.__name__}."):
        ours = {} if plugin.ispkg else import_module(plugin.name).FilterModule().filters()
        found.filters.update({f"mailops.exchange.{name}": call for name, call in ours.items()})

    found.globals.update(lookup=_lookup, query=_lookup, now=_now)
    return found


@pass_context
def _lookup(context: _Lazy, plugin: str, name: str) -> Any:
    short = plugin.rpartition(".")[2]
    if short == "vars":
        return context.names.find(name)
    if short == "config":
        return constants.config.get_config_value(name)
    if short == "inventory_hostnames":
        # The name of a group or a pattern. The caller has servers for it.
        return name
    if short != "env":
        raise NotImplementedError(f"the lookup {plugin}")
    return os.environ.get(name, "")


def _now(utc: bool = False) -> datetime:
    return CLOCK.now(UTC if utc else None)


ENVIRONMENT = _environment()


@cache
def _compiled(source: str) -> Callable[[Names], Any]:
    parsed = ENVIRONMENT.parse(source)
    (output, *more) = parsed.body
    if not more and isinstance(output, nodes.Output) and len(output.nodes) == 1:
        return _expression(output.nodes[0])
    template = ENVIRONMENT.from_string(source)

    def render(names: Names) -> Any:
        context = template.new_context()
        context.names = names
        return "".join(str(value) for value in template.root_render_func(context))

    return render


def _expression(node: nodes.Expr) -> Callable[[Names], Any]:
    """Return a function for a template with a single expression. The result keeps the type of the expression."""
    assignment = nodes.Assign(nodes.Name("result", "store"), node, lineno=1)
    template = ENVIRONMENT.from_string(nodes.Template([assignment], lineno=1))

    def render(names: Names) -> Any:
        context = template.new_context()
        context.names = names
        for unused in template.root_render_func(context):
            raise AssertionError("an assignment writes nothing")
        value = context.vars["result"]
        if isinstance(value, Missing):
            str(value)  # Raises an error with the name.
        return value

    return render


def is_template(text: str) -> bool:
    """Return whether a text contains a template."""
    return "{{" in text or "{%" in text


def evaluate(value: Any, names: Names) -> Any:
    """Return a value of a YAML file with all templates evaluated. Raises the errors of the templates."""
    if isinstance(value, str):
        return _compiled(value)(names) if is_template(value) else value
    if isinstance(value, dict):
        evaluated = {key: evaluate(entry, names) for key, entry in value.items()}
        return {key: entry for key, entry in evaluated.items() if entry is not OMIT}
    if isinstance(value, list):
        return [entry for entry in (evaluate(entry, names) for entry in value) if entry is not OMIT]
    return value


def holds(condition: Any, names: Names) -> bool:
    """Return the value of a condition. As in Ansible, it must be true or false."""
    value = condition
    if isinstance(condition, str):
        value = _compiled(condition if is_template(condition) else f"{{{{ {condition} }}}}")(names)
    if not isinstance(value, bool):
        raise TypeError(f"the condition {condition!r} is {value!r}, which is neither true nor false")
    return value
