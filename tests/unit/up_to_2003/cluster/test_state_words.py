# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Words for states in known and unknown languages."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.state_words import (
    StateWords,
    learn_words,
    states_by_word,
)


@pytest.mark.parametrize(
    ("kind", "word", "state"),
    [
        ("node", "Up", "up"),
        ("node", "Paused", "paused"),
        ("node", "Nicht aktiv", "down"),
        ("group", "Partially Online", "partially_online"),
        ("group", "partially  online", "partially_online"),
        ("group", "In linea", "online"),
        ("resource", "Online Pending", "online_pending"),
        ("resource", "Online (Ext Maintenance, Internal State 'x')", "online"),
        ("resource", "Offline (ausstehend)", "offline_pending"),
        ("resource", "Fehlgeschlagen", "failed"),
        ("resource", "En ligne", "unknown"),
        ("group", "", "unknown"),
    ],
)
def test_dictionary(kind: str, word: str, state: str) -> None:
    assert StateWords().meaning(kind, word) == state


def test_no_kind_is_empty_and_every_english_word_is_known() -> None:
    for kind, words in (("node", "up down paused joining"), ("group", "online offline failed pending")):
        assert set(words.split()) <= set(states_by_word(kind).values())


def test_online_and_up_are_learnt_from_the_quorum_resource() -> None:
    words = learn_words("En ligne", "Actif", {"En ligne", "Hors connexion"})
    assert words.resource("En ligne") == "online"
    assert words.group("en ligne") == "online"
    assert words.node("Actif") == "up"
    assert words.resource("Hors connexion") == "unknown"
    assert words.node("Inactif") == "unknown"


def test_a_word_that_no_group_shows_is_not_learnt_for_online() -> None:
    # The quorum resource is just coming online, so the word is that for "online pending" in some language.
    words = learn_words("Mise en ligne", "Actif", {"En attente"})
    assert words.resource("Mise en ligne") == "unknown"


def test_words_of_the_dictionary_keep_their_meaning() -> None:
    words = learn_words("Failed", "Paused", {"Failed"})
    assert words.resource("Failed") == "failed"
    assert words.node("Paused") == "paused"
