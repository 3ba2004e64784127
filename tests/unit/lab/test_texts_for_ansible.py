# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Texts of an estate or a capture in the inventory: another person may have written them, so none is a template."""

from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.rehearsal.inventory import as_text
from ansible_collections.mailops.exchange.lab.rehearsal.replay import Replay
from ansible_collections.mailops.exchange.lab.rehearsal.replay_book import Book

TEMPLATES = [
    "{{ 7 * 6 }}",
    "{% if 1 %}42{% endif %}",
    "a {# b #}",
    "x\n{{ 7 * 6 }}",
    "x: {{ y }} # z",
    "'{{ 7 * 6 }}\"",
]


class Marked(str):
    """Text behind the tag ``!unsafe``, which Ansible does not evaluate."""


class Loader(yaml.SafeLoader):
    """YAML loader that knows the tag ``!unsafe``."""


Loader.add_constructor("!unsafe", lambda loader, node: Marked(node.value))


@pytest.mark.parametrize("text", TEMPLATES)
def test_a_text_that_looks_like_a_template_is_marked(text: str) -> None:
    found = yaml.load(as_text({"a": {"b": [text]}, "c": "{plain}"}), Loader)
    assert found == {"a": {"b": [text]}, "c": "{plain}"}
    assert isinstance(found["a"]["b"][0], Marked)
    assert not isinstance(found["c"], Marked)


def capture(server: str, text: str) -> dict[str, Any]:
    """Return a capture in which the accounts and the update have this name."""
    return {
        "capture": 1,
        "updates": [text],
        "accounts": {"connection": text, "setup": text},
        "servers": {server: {}},
        "answers": [{"server": server, "program": "ver", "output": ["x"]}],
    }


def test_a_capture_brings_no_templates(tmp_path: Any) -> None:
    Replay(Book(capture("ex1", "{{ 7 * 6 }}"))).write_files(tmp_path)
    text = (tmp_path / "inventory.yml").read_text(encoding="utf-8")
    variables = yaml.load(text, Loader)["all"]["vars"]
    assert isinstance(variables["mailops_exchange_update"][0], Marked)
    assert text.count("{{") == text.count("!unsafe") > 2


def test_a_server_of_a_capture_is_called_as_servers_are() -> None:
    with pytest.raises(ValueError, match="expected a name without braces"):
        Book(capture("{{ 7 * 6 }}", "exchange-2026-10-su"))
