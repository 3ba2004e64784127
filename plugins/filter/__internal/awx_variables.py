# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters: the mistakes in the variables of the role awx_setup, and a value as AWX takes it."""

from collections.abc import Callable, Mapping
from typing import Any

from jinja2 import UndefinedError

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import awx_variables


def find_mistakes(variables: Mapping[str, Any]) -> list[str]:
    """Return a sentence for each mistake in the variables."""
    return awx_variables.find_mistakes(
        {
            name: {key: _if_defined(value, key) for key in value} if isinstance(value, Mapping) else value
            for name, value in variables.items()
        }
    )


def _if_defined(mapping: Mapping[str, Any], key: str) -> Any:
    """Return a value, or None if it is undefined.

    An export only refers to the accounts, and Ansible would show the lines around the value, with their passwords.
    """
    try:
        return mapping[key]
    except UndefinedError:
        return None


FILTERS: dict[str, Callable[..., object]] = {"awx_mistakes": find_mistakes, "awx_value": awx_variables.convert}
