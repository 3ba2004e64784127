# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Estates, captures and records beyond the lab's limits get one message."""

import os
from collections.abc import Callable
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.errors import EstateError
from ansible_collections.mailops.exchange.lab.estate.yaml_lines import read_yaml
from ansible_collections.mailops.exchange.lab.rehearsal import replay_book
from ansible_collections.mailops.exchange.lab.rehearsal.run import RECORD, read_outcome

READERS = pytest.mark.parametrize("read", [read_yaml, replay_book.read], ids=["estate", "capture"])
ALIASES = "a0: &a0 [x]\n" + "".join(f"a{n + 1}: &a{n + 1} [{f'*a{n}, ' * 9}]\n" for n in range(9))
TEXTS = {
    "aliases": (ALIASES, r"file:\d: is too large"),
    "aliases of a long text": (f"a: &a {'x' * 100_000}\nb: [{'*a, ' * 1100}]", "file:2: is too large"),
    "nesting": ("a: " + "[" * 100_000, "file:1: is nested too deeply; expected at most 64 levels"),
    "nesting by aliases": (
        "a0: &a0 []\n" + "".join(f"a{n + 1}: &a{n + 1} [*a{n}]\n" for n in range(70)),
        "is nested too deeply",
    ),
    "circle": ("a: &a [*a]", "file:1: contains itself"),
    "no date": ("a: 2026-13-01", "month must be in"),
    "no truth value": ("a: !!bool maybe", "a value"),
}


@READERS
def test_an_image_is_not_read(tmp_path: Path, read: Callable[[Path], object]) -> None:
    (file := tmp_path / "file").touch()
    os.truncate(file, 3 << 30)
    with pytest.raises(EstateError, match=r"it is larger than \d+ MB, the limit for"):
        read(file)


@READERS
@pytest.mark.parametrize("case", TEXTS)
def test_yaml_beyond_the_limits(tmp_path: Path, read: Callable[[Path], object], case: str) -> None:
    (tmp_path / "file").write_text(TEXTS[case][0])
    with pytest.raises(EstateError, match=TEXTS[case][1]):
        read(tmp_path / "file")


def test_aliases_in_a_file_with_tabs(tmp_path: Path) -> None:
    (tmp_path / "file").write_text(f"{ALIASES}b:\n\tc: 1\n")
    with pytest.raises(EstateError, match="is too large"):
        read_yaml(tmp_path / "file")


@pytest.mark.parametrize("field", ["answers", "servers", "updates", "accounts"])
def test_a_number_in_place_of_a_field_of_a_capture(tmp_path: Path, field: str) -> None:
    (tmp_path / "file").write_text(f"capture: 1\n{field}: 5\n")
    with pytest.raises(EstateError, match="a value has the wrong type"):
        replay_book.read(tmp_path / "file")


def test_a_record_beyond_the_limits_has_no_outcome(tmp_path: Path) -> None:
    for more in ("[" * 100_000 + "]" * 100_000, f"[{'0,' * 4_000_000}0]"):
        (tmp_path / RECORD).write_text(f'{{"outcome": "complete", "more": {more}}}')
        assert read_outcome(tmp_path) is None
