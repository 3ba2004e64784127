# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Update the settings in the guides and in docs/public.yml from the argument specs of the role exchange_roll.

``make generate`` runs it. The pages decide where a setting is listed.
"""

import re
import sys
import textwrap
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).resolve().parents[2]
SPECS = ROOT / "roles" / "exchange_roll" / "meta" / "argument_specs.yml"
# Pages for settings of all versions, and for those of Exchange 5.5, 2000 and 2003 only.
GUIDES = (ROOT / "docs" / "reference.md", ROOT / "docs" / "exchange-2003" / "reference.md")
PUBLIC = ROOT / "docs" / "public.yml"
ROW = re.compile(r"^\* `(mailops_exchange_\w+)` \(.*$", re.MULTILINE)
SENTENCE_END = re.compile(r"(?<=\.) ")
_SAID_BY_PAGE = ["`stop`", "`continue`"]
"""The choices of the health checks, which the page gives once for all of them."""


def options() -> dict[str, dict[str, Any]]:
    """Return the settings as the role describes them."""
    found: dict[str, dict[str, Any]] = yaml.safe_load(SPECS.read_text(encoding="utf-8"))["argument_specs"]["main"][
        "options"
    ]
    return found


def scope(name: str) -> str:
    """Return whether a setting holds for the whole run, or may differ between servers."""
    # As a script, this file finds the collection only after it has started.
    from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.table import RUN_SETTINGS

    short = name.removeprefix("mailops_exchange_")
    if short in RUN_SETTINGS:
        return "per run"
    if any(setting.startswith(f"{short}.") for setting in RUN_SETTINGS):
        return "per run or server"
    return "per server"


def row(name: str, option: dict[str, Any]) -> str:
    """Return the line of a setting: name, default, scope, first sentence, and the choices unless that has them all."""
    default = option.get("default")
    written = f"[{', '.join(default)}]" if isinstance(default, list) else default
    shown = str(default).lower() if isinstance(default, bool) else written
    facts = scope(name) if default in (None, []) else f"default `{shown}`, {scope(name)}"
    text = SENTENCE_END.split(re.sub(r"[CMV]\(([^)]*)\)", r"`\1`", option["description"]))[0]
    choices = [f"`{choice}`" for choice in option.get("choices", ())]
    if choices != _SAID_BY_PAGE and any(choice not in text for choice in choices):
        text += f" Write {' or '.join(choices)}."
    return f"* `{name}` ({facts}): {text}"


def without_row() -> set[str]:
    """Return the settings without a row: one for task files, and those of connections, documented elsewhere."""
    specs = SPECS.read_text(encoding="utf-8")
    connections = specs[specs.index("# Connections.") :]
    return {*re.findall(r"^ {6}(mailops_exchange_\w+):", connections, re.MULTILINE), "mailops_exchange_rotation_state"}


def renewed(guides: list[str]) -> list[str]:
    """Return the guides with updated rows, and without rows of settings that no longer exist.

    A new setting gets a row after that of the setting before it in the argument specs.
    """
    known, before = options(), ""
    for name in known:
        if name in without_row():
            continue
        if not any(name in ROW.findall(guide) for guide in guides):
            place = re.compile(rf"^\* `{before}` \(.*\n", re.MULTILINE)
            guides = [place.sub(rf"\g<0>* `{name}` (\n", each) for each in guides]
        before = name
    return [ROW.sub(lambda at: row(at[1], known[at[1]]) if at[1] in known else "", each) for each in guides]


def with_public_settings(text: str) -> str:
    """Return the text of docs/public.yml with the current list of settings."""
    names = sorted(name.removeprefix("mailops_exchange_") for name in options())
    listed = textwrap.fill(f"settings: [{', '.join(names)}]", 120, subsequent_indent="  ")
    return re.sub(r"(?m)^settings: \[[^]]*\]", listed, text)


if __name__ == "__main__":
    PUBLIC.write_text(with_public_settings(PUBLIC.read_text(encoding="utf-8")), encoding="utf-8")
    sys.path.insert(0, str(ROOT / ".cache" / "tree"))
    for guide, text in zip(GUIDES, renewed([each.read_text(encoding="utf-8") for each in GUIDES]), strict=True):
        guide.write_text(text, encoding="utf-8")
