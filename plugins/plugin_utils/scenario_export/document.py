# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The file of an estate, written for people: small parts take one line, and each part has an explanation."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import yaml

from ..settings.host_names import printable_text
from .observed_servers import EstatePart

_WIDTH = 110
_MAX_SENTENCE_LENGTH = 1000
"""Maximum length of a sentence on the real servers, which may contain texts from them."""
#: The explanations above the parts of the file.
ABOUT = {
    "update": "What happens during the run; it is played without waiting (speed: 0).",
    "controllers": "Domain controllers. The first holds the lab's share with the packages.",
    "packages": "Your packages: their file names, and their sizes in bytes.",
    "settings": "The run's settings from the inventory. Connection settings, accounts and passwords are not copied.",
    "hosts": "The servers, by computer name. free_mb: megabytes; backups: hours; clock_skew: seconds.",
    "clusters": "Server clusters: who owns which group, and may own it.",
    "dags": "DAGs: the copies of each database in the order of their activation preference.",
    "databases": "Databases without copies.",
}
HEAD = """\
# A model of real servers, as they were found at {when}. It has no addresses, passwords or mailbox
# content.
#
# Edit it to see what would happen: a DAG member with node_state: down, another status of a database copy, less free
# disk space. In a checkout `make rehearse ESTATE={name}` runs it, elsewhere
# `python ~/.ansible/collections/ansible_collections/mailops/exchange/lab rehearse {name}`.
# The keys are described in lab/estate.schema.json.
"""


class _Dumper(yaml.SafeDumper):
    """A dumper that accepts Ansible's tagged texts, which have a type of their own."""


_Dumper.add_multi_representer(str, lambda dumper, text: dumper.represent_str(str.__str__(text)))


def document(estate: EstatePart, left_out: Sequence[str], *, when: str, name: str) -> str:
    """Return the text of the file. ``left_out``: what the estate does not contain of the servers, as sentences."""
    lines = HEAD.format(when=when, name=name).splitlines()
    if left_out:
        lines += [
            "#",
            "# Differences from the real servers:",
            *(f"# - {printable_text(sentence, _MAX_SENTENCE_LENGTH)}" for sentence in left_out),
        ]
    lines.append("---")
    for key, value in estate.items():
        if key in ABOUT:
            lines += ["", f"# {ABOUT[key]}"]
        lines += _entry_lines(key, value, 0)
    return "\n".join(lines) + "\n"


def _entry_lines(key: Any, value: Any, depth: int) -> Iterator[str]:
    """Yield a key with its value, on one line if that is short enough."""
    indent = "  " * depth
    name = _flow_style(key)
    line = f"{indent}{name}: {_flow_style(value)}"
    if isinstance(value, list) and len(line) > _WIDTH:
        yield f"{indent}{name}:"
        yield from (f"{indent}  - {_flow_style(item)}" for item in value)
        return
    if not isinstance(value, Mapping) or not value or (depth and len(line) <= _WIDTH):
        yield line
        return
    yield f"{indent}{name}:"
    for inner, item in value.items():
        yield from _entry_lines(inner, item, depth + 1)


def _flow_style(value: Any) -> str:
    text: str = yaml.dump(
        value, Dumper=_Dumper, default_flow_style=True, allow_unicode=True, sort_keys=False, width=2**20
    )
    return text.removesuffix("...\n").strip()
