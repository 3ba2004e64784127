# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Completes the short data of tests, as the catalogue and the actions do with real data."""

from collections.abc import Mapping
from dataclasses import fields
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.estate import with_complete_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.incoming import read_as
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.update import Update, unknown_update
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling import plan
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.data_format import no_plan
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.draft import Options


def complete_update(update: Mapping[str, Any]) -> Any:
    """Return an update with the keys that it lacks."""
    blank = unknown_update(update.get("id", ""))
    return read_as(Update, {**blank, **update, "package": {**blank["package"], **update.get("package", {})}}, "update")


def make_plan(estate: Any, updates: Any, options: Any = None, approved: Any = None) -> Any:
    """Return the plan for an estate and for updates that have only some keys."""
    return plan.make_plan(with_complete_facts(estate), list(map(complete_update, updates)), options, approved)


def plan_with_virtual_servers(*names: str) -> Any:
    """Return a plan without steps that knows these virtual servers."""
    never = {"times": 0, "seconds": 0}
    return {**no_plan(), "digest": "d", "outages": {name: {**never, "roll": never, "finish": never} for name in names}}


CHOICE_OPTIONS = {option.name: option.metadata["choices"] for option in fields(Options) if "choices" in option.metadata}
"""The planner's options with a closed list of values. The first value is the default."""
