# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the lists of roles and modules into the README of their folders. ``make generate`` runs it."""

import re
from collections.abc import Iterator
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]
MARK = "<!-- `make generate` writes the rest of this page. -->\n"


def _short_description(path: Path) -> str:
    """Return the first short description in a module's documentation, or in a role's argument specs."""
    return str(yaml.safe_load(re.findall(r"short_description: (.+)", path.read_text(encoding="utf-8"))[0]))


def _role_lines() -> Iterator[str]:
    yield "| Role | Purpose |"
    yield "|---|---|"
    internal = []
    for specs in sorted(ROOT.glob("roles/*/meta/argument_specs.yml")):
        role = specs.parents[1].name
        link = f"[`{role}`]({role}/README.md)"
        purpose = _short_description(specs)
        if purpose.startswith("Internal:"):
            internal.append(link)
        else:
            yield f"| {link} | {purpose} |"
    yield f"\nThese roles are internal: {', '.join(internal)}."


def _module_lines() -> Iterator[str]:
    yield "| Module | Purpose | |"
    yield "|---|---|---|"
    for page in sorted(ROOT.glob("plugins/modules/*.py")):
        links = f"[code](action/{page.name}), [tests](../tests/unit/modules/test_{page.name})"
        yield f"| [`{page.stem}`](modules/{page.name}) | {_short_description(page)} | {links} |"


def indexes() -> dict[Path, str]:
    """Return the current text of each index."""
    texts = {}
    for folder, lines in (("roles", _role_lines()), ("plugins", _module_lines())):
        path = ROOT / folder / "README.md"
        introduction = path.read_text(encoding="utf-8").partition(MARK)[0]
        texts[path] = "\n".join([introduction + MARK, *lines, ""])
    return texts


if __name__ == "__main__":
    for index, text in indexes().items():
        index.write_text(text, encoding="utf-8")
