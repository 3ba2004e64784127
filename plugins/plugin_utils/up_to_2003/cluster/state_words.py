# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""State words of cluster.exe in any language of Windows, and their meaning."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import cast

from ...formats.states import GroupState, NodeState, ResourceState
from ...formats.tables import read_table

UNKNOWN = "unknown"


def normalise_word(word: str) -> str:
    """Return a state word in the form in which words are compared: case-folded, with one blank between its parts."""
    return " ".join(word.split()).casefold()


def strip_suffix(word: str) -> str:
    """Return the word without a suffix in parentheses (maintenance mode of Server 2003 SP2)."""
    return re.sub(r"\s*\(.*\)\s*$", "", word)


@cache
def states_by_word(kind: str) -> Mapping[str, str]:
    """Return the state for each word of a ``node``, ``group`` or ``resource``, without words that have two meanings."""
    meanings: dict[str, set[str]] = {}
    languages = read_table(Path(__file__).with_name("data").joinpath("words.yml"))
    for language in languages.values():
        for state, words in language[kind].items():
            for word in words:
                meanings.setdefault(normalise_word(word), set()).add(state)
    return {word: states.pop() for word, states in meanings.items() if len(states) == 1}


@dataclass(frozen=True)
class StateWords:
    """The dictionary data/words.yml, and the words that were learnt from this cluster (kind -> word -> state)."""

    learnt: Mapping[str, Mapping[str, str]] = field(default_factory=dict)

    @property
    def language_known(self) -> bool:
        """True if the dictionary has the language. Otherwise only the words for "online" and "up" were learnt."""
        return "resource" not in self.learnt

    def meaning(self, kind: str, word: str) -> str:
        """Return the state for a word, or ``unknown``."""
        for form in (normalise_word(word), normalise_word(strip_suffix(word))):
            state = states_by_word(kind).get(form) or self.learnt.get(kind, {}).get(form)
            if state:
                return state
        return UNKNOWN

    def node(self, word: str) -> NodeState:
        """Return the state of a node."""
        return cast("NodeState", self.meaning("node", word))

    def group(self, word: str) -> GroupState:
        """Return the state of a group."""
        return cast("GroupState", self.meaning("group", word))

    def resource(self, word: str) -> ResourceState:
        """Return the state of a resource."""
        return cast("ResourceState", self.meaning("resource", word))


def learn_words(quorum_word: str, owner_word: str, group_words: set[str]) -> StateWords:
    """Learn the words for "online" and "up" from the quorum resource and the node that owns it.

    The quorum resource of a cluster that responds is online. Therefore an unknown word for its state means "online" (no
    source; reasoned). The word must also be the state of some group, because a resource in a transient state shows a
    word that groups never show. The state of the quorum's owner means "up" or "paused". It is taken for "up", because
    the cluster itself refuses to bring anything online on a paused node. Words in the dictionary keep their meaning.
    """
    learnt: dict[str, dict[str, str]] = {}
    online_word = normalise_word(strip_suffix(quorum_word))
    up_word = normalise_word(strip_suffix(owner_word))
    if online_word and online_word in {normalise_word(strip_suffix(word)) for word in group_words}:
        for kind in ("group", "resource"):
            if online_word not in states_by_word(kind):
                learnt.setdefault(kind, {})[online_word] = "online"
    if up_word and up_word not in states_by_word("node"):
        learnt["node"] = {up_word: "up"}
    return StateWords(learnt)
