# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Take single variables out of the argument of ``-e``, and leave the others exactly as they were typed."""

import re
from collections.abc import Collection, Sequence
from typing import NamedTuple

import yaml

_WORD = re.compile(r"""(?:\\.|"(?:\\.|[^"\\])*+"|'(?:\\.|[^'\\])*+'|\{\{.*?\}\}|\{%.*?%\}|[^ \n])++""", re.DOTALL)
"""Ansible splits at spaces and line breaks outside of quotes and templates [V, ansible/parsing/splitter.py]."""


class Variable(NamedTuple):
    """A variable in the argument of ``-e``. A part that is no variable has an empty name."""

    name: str
    value: str
    text: str
    """Name and value, as they were typed."""


def take_variables(argument: str, names: Collection[str]) -> tuple[dict[str, str], str]:
    """Return the values of these variables, and the argument without them, which may be empty. A file is not read."""
    variables = split_variables(argument)
    taken = {variable.name: variable.value for variable in variables if variable.name in names}
    if not taken:
        return {}, argument
    # Words without a name are the rest of a value whose quotes were missing.
    return taken, join_variables(argument, [variable for variable in variables if variable.name not in ("", *names)])


def split_variables(argument: str) -> list[Variable]:
    """Return the variables of an argument. One that names a file has none."""
    if argument.startswith("@"):
        return []
    if argument.startswith("{"):
        return _split_mapping(argument)
    variables = []
    for word in _WORD.findall(argument):
        name, equals, value = word.partition("=")
        variables.append(Variable(name if equals else "", re.sub(r"""^(['"])(.*)\1$""", r"\2", value), word))
    return variables


def join_variables(argument: str, variables: Sequence[Variable]) -> str:
    """Return an argument with only these of its variables. It is empty without any."""
    texts = [variable.text for variable in variables]
    return f"{{{', '.join(texts)}}}" if texts and argument.startswith("{") else " ".join(texts)


def _split_mapping(argument: str) -> list[Variable]:
    try:
        mapping = yaml.compose(argument, yaml.BaseLoader)
    except yaml.YAMLError:
        mapping = None
    if not isinstance(mapping, yaml.MappingNode):
        return [Variable("", "", argument)]
    return [
        Variable(str(key.value), str(value.value), argument[key.start_mark.index : value.end_mark.index])
        for key, value in mapping.value
    ]
