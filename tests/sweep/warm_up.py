# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load once, before the forks, what each night would otherwise load for itself."""

import gc
import importlib
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from jinja2 import TemplateError
from yaml import YAMLError

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record import report
from ansible_collections.mailops.exchange.tests.support.playbooks import roles, templates
from ansible_collections.mailops.exchange.tests.support.sessions import direct_calls

_COLLECTION = "ansible_collections.mailops.exchange"
_CONDITIONS = ("when", "that", "changed_when", "failed_when", "break_when")


def warm_up() -> None:
    """Import the collection and the lab, read the roles, and compile their templates and those of the record."""
    for folder in ("plugins/plugin_utils", "lab/exchange", "lab/powershell", "lab/programs", "lab/protocols"):
        for file in sorted((roles.ROOT / folder).rglob("[!_]*.py")):
            # Some of them need a library that is optional.
            with suppress(ImportError):
                importlib.import_module(".".join([_COLLECTION, *file.relative_to(roles.ROOT).with_suffix("").parts]))
    for file in sorted(roles.ROOT.glob("plugins/action/[!_]*.py")):
        direct_calls._action(f"mailops.exchange.{file.stem}")

    for part in ("tasks", "vars", "defaults"):
        for file in sorted(roles.ROOT.glob(f"roles/*/{part}/**/*.yml")):
            # The imitation lacks the tags and filters of some files that no update runs.
            with suppress(YAMLError, TemplateError):
                for source in _templates_in(roles.read(file)):
                    templates._compiled(source)
    for page in ("record", "style", "closing", "picture"):
        report.environment().get_template(f"{page}.html.j2")
    gc.freeze()


def _templates_in(value: Any, *, is_condition: bool = False) -> Iterator[str]:
    if isinstance(value, dict):
        for key, entry in value.items():
            yield from _templates_in(entry, is_condition=key in _CONDITIONS)
    elif isinstance(value, list):
        for entry in value:
            yield from _templates_in(entry, is_condition=is_condition)
    elif isinstance(value, str) and templates.is_template(value):
        yield value
    elif isinstance(value, str) and is_condition:
        yield f"{{{{ {value} }}}}"
