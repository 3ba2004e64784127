# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The notice for a password from a secret store, which Ansible asks again for each task.

Templates are only parsed. They are never evaluated or shown, because the arguments of a lookup may have a token.
"""

from collections.abc import Iterable, Iterator
from typing import Any

from jinja2 import Environment, TemplateError, nodes

_PASSWORDS = ("ansible_password", "ansible_winrm_pass", "ansible_winrm_password", "mailops_exchange_password")
"""The variables for the password of a connection."""
_LOOKUP_FUNCTIONS = ("lookup", "query", "q")
_LOCAL_LOOKUPS = frozenset(
    f"{prefix}{name}" for prefix in ("", "ansible.builtin.", "ansible.legacy.") for name in ("env", "file")
)

_Path = tuple[Any, ...]
"""The name of a variable, and the keys of a value in it."""


def password_lookup_notice(variables_of_hosts: Iterable[dict[str, Any]]) -> str:
    """Return one notice if any host has such a password, or an empty text. The variables are as they were written."""
    for variables in variables_of_hosts:
        for name in _PASSWORDS:
            if _has_remote_lookup((name,), variables, set()):
                return (
                    f"{name} comes from a lookup, which Ansible repeats for each task. It must work until the run "
                    "ends, or a server could stay out of service. "
                    'See "Passwords from a secret store" in docs/inventory.md.'
                )
    return ""


def _has_remote_lookup(path: _Path, variables: dict[str, Any], seen: set[_Path]) -> bool:
    """Return whether a value has a lookup other than env or file, in itself or in a variable that it names."""
    if path in seen:
        return False
    seen.add(path)
    for text in _texts_at(path, variables):
        try:
            template = Environment(autoescape=True).parse(text)
        except TemplateError:
            continue
        if any(map(_is_remote_lookup, template.find_all(nodes.Call))):
            return True
        if any(_has_remote_lookup(named, variables, seen) for named in _named_paths(template)):
            return True
    return False


def _texts_at(path: _Path, value: Any) -> Iterator[str]:
    """Yield the texts from which the part of a value at ``path`` is made.

    Other mappings than ``dict`` are not read, because ``hostvars`` evaluates what it returns.
    """
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict) and path:
        yield from _texts_at(path[1:], value.get(path[0]))
    elif isinstance(value, dict | list):
        for inner in value.values() if isinstance(value, dict) else value:
            yield from _texts_at((), inner)


def _is_remote_lookup(call: nodes.Call) -> bool:
    if not (isinstance(call.node, nodes.Name) and call.node.name in _LOOKUP_FUNCTIONS and call.args):
        return False
    plugin = call.args[0]
    return not (isinstance(plugin, nodes.Const) and plugin.value in _LOCAL_LOOKUPS)


def _named_paths(node: nodes.Node) -> Iterator[_Path]:
    """Yield the variables in a template, each with the constant keys that follow it."""
    if path := _path_of(node):
        yield path
        return
    for child in node.iter_child_nodes():
        if isinstance(node, nodes.Call) and child is node.node and isinstance(child, nodes.Getattr):
            # The name of a method is no key.
            yield from _named_paths(child.node)
            continue
        yield from _named_paths(child)


def _path_of(node: nodes.Node) -> _Path:
    """Return the path of an expression such as ``secrets.exchange``, or an empty one for any other node."""
    if isinstance(node, nodes.Name):
        return (node.name,)
    if isinstance(node, nodes.Getattr):
        key = node.attr
    elif isinstance(node, nodes.Getitem) and isinstance(node.arg, nodes.Const):
        key = node.arg.value
    else:
        return ()
    parent = _path_of(node.node)
    return (*parent, key) if parent else ()
