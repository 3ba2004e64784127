# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The one rule by which a catalogue entry is laid over another, or over the defaults of its kind, and its parts."""

import copy
from collections.abc import Mapping
from typing import Any


def merge(below: Any, above: Any) -> Any:
    """Merge ``above`` over ``below``: mappings key by key, everything else as a whole.

    The result shares the parts of ``below`` that ``above`` does not touch. Copying the defaults for each built-in entry
    would slow down every task.
    """
    if isinstance(below, Mapping) and isinstance(above, Mapping):
        return {**below, **{key: merge(below.get(key), value) for key, value in above.items()}}
    return copy.deepcopy(above)


def mapping_in(entry: Mapping[str, Any], name: str) -> Mapping[str, Any]:
    """Return a part of an entry that is not checked yet, such as ``package``. It is empty unless it is a mapping."""
    part = entry.get(name)
    return part if isinstance(part, Mapping) else {}
