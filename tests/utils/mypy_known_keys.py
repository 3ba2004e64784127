# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A plugin for mypy that checks the key in ``get`` of a TypedDict. mypy only checks ``[...]``.

An unknown key is a misspelling. A required key needs no ``get``, which would tell the reader that it may be missing.
"""

from collections.abc import Callable
from functools import partial

from mypy.errorcodes import TYPEDDICT_ITEM
from mypy.nodes import StrExpr
from mypy.options import Options
from mypy.plugin import MethodContext, Plugin
from mypy.plugins.default import DefaultPlugin
from mypy.types import Type, TypedDictType, get_proper_type

Hook = Callable[[MethodContext], Type]


class KnownKeys(Plugin):
    """Checks the key, and leaves the type of the result to mypy."""

    def __init__(self, options: Options) -> None:
        super().__init__(options)
        self._default = DefaultPlugin(options)

    def get_method_hook(self, fullname: str) -> Hook | None:
        if fullname.endswith(("._TypedDict.get", ".Mapping.get")):
            return partial(_check_key, self._default.get_method_hook(fullname))
        return None


def _check_key(default: Hook | None, call: MethodContext) -> Type:
    owner = get_proper_type(call.type)
    key = call.args[0][0] if call.args and call.args[0] else None
    if isinstance(owner, TypedDictType) and isinstance(key, StrExpr):
        name = owner.fallback.type.name
        if key.value not in owner.items:
            call.api.fail(f'TypedDict "{name}" has no key "{key.value}"', key, code=TYPEDDICT_ITEM)
        elif key.value in owner.required_keys:
            call.api.fail(f'Use [...], because TypedDict "{name}" always has "{key.value}"', key, code=TYPEDDICT_ITEM)
    return default(call) if default else call.default_return_type


def plugin(unused_version: str) -> type[Plugin]:
    return KnownKeys
