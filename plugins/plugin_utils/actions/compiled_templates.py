# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compile each template and condition of the collection once for a command, instead of at each use in each worker.

Only the code is kept, never a value. A user's templates are left to Ansible, because they may contain a password.
"""

import marshal
from functools import cache
from pathlib import Path
from types import CodeType
from typing import Any

from jinja2.environment import Environment, Template, TemplateExpression

from ..ansible_internals import origin_of
from ..hosts.run_folder import RunFacts
from .ansible_config import temporary_folder
from .playbook_starts import is_our_file

_CODE: dict[str, CodeType] = {}
"""Text -> its code, as far as this process has needed it."""


def reuse_compiled_templates(environment_class: Any) -> None:
    """Make Ansible's class of Jinja environments take the code of our texts from the folder of this command."""
    compile_template, compile_expression = environment_class.from_string, environment_class.compile_expression

    def template(environment: Environment, source: Any, *arguments: Any, **options: Any) -> Any:
        if arguments or options or not _is_reusable(environment, source):
            return compile_template(environment, source, *arguments, **options)
        return _load(environment, source)

    def expression(environment: Environment, source: str, undefined_to_none: bool = True) -> Any:
        if not _is_reusable(environment, source):
            return compile_expression(environment, source, undefined_to_none)
        # Jinja makes the same template of an expression.
        return TemplateExpression(_load(environment, f"{{% set result = {source} %}}"), undefined_to_none)

    environment_class.from_string, environment_class.compile_expression = template, expression


def _is_reusable(environment: Environment, source: Any) -> bool:
    """Return whether a text is ours, and its code is the same everywhere. What a backslash means depends on the use."""
    origin = origin_of(source)
    return bool(origin and origin.path) and _is_ours(origin.path) and "\\" not in source and not environment.overlayed


@cache
def _is_ours(path: str) -> bool:
    return is_our_file(Path(path).resolve())


def _load(environment: Environment, source: str) -> Template:
    if source not in _CODE:
        _CODE[source] = _read_or_compile(environment, source)
    return environment.template_class.from_code(environment, _CODE[source], environment.make_globals(None))


def _read_or_compile(environment: Environment, source: str) -> CodeType:
    run_facts, name = RunFacts(temporary_folder()), f"the code of {source}"
    if saved := run_facts.load(name):
        code: CodeType = marshal.loads(saved)  # Only this account can write to the command's folder.
    else:
        code = environment.compile(source)
        run_facts.save(name, marshal.dumps(code))
    return code
