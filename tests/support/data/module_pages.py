# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documentation of a public module, together with its fragments."""

from importlib import import_module
from typing import Any

import yaml

from ansible.utils.plugin_docs import merge_fragment

_PLUGINS = "ansible_collections.mailops.exchange.plugins"


def fragment(name: str, section: str = "DOCUMENTATION") -> dict[str, Any]:
    """Return a fragment by its name in a section of a module's documentation."""
    module, _dot, part = name.removeprefix("mailops.exchange.").partition(".")
    fragments = import_module(f"{_PLUGINS}.doc_fragments.{module}").ModuleDocFragment
    return yaml.load(getattr(fragments, part or section), yaml.CSafeLoader)


def documented_results(module: str) -> dict[str, Any]:
    """Return the results as ansible-doc shows them."""
    results = yaml.load(import_module(f"{_PLUGINS}.modules.{module}").RETURN, yaml.CSafeLoader)
    for name in results.pop("extends_documentation_fragment", ()):
        merge_fragment(results, fragment(name, "RETURN"))
    return results
