# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The types of the central data agree with the published schemas, and mypy sees a misspelt key."""

import json
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from types import NoneType, UnionType
from typing import Any, Literal, Union, get_args, get_origin, get_type_hints, is_typeddict

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.states import (
    CheckVerdict,
    RunOutcome,
    TaskStatus,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.update import Update
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.data_format import (
    ChangeRecord,
    CheckSummary,
    PlanOrigin,
    Schedule,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.data_format import Plan

ROOT = Path(__file__).resolve().parents[3]
JSON_TYPES = {
    str: {"string"},
    int: {"integer", "number"},
    float: {"number"},
    bool: {"boolean"},
    NoneType: {"null"},
    list: {"array"},
    dict: {"object"},
}


ONLY_IN_MEMORY = (".schedule.window", ".hosts[].predicted")
"""Keys that a reader sets to None in its own copy. No file has null there."""


class PlanFile(Plan, PlanOrigin, total=False):
    """The content of plan.json."""

    schedule: Schedule
    gates: CheckSummary


def schema_of(name: str) -> dict[str, Any]:
    return json.loads((ROOT / f"docs/{name}.schema.json").read_text(encoding="utf-8"))


def differences(kind: Any, schema: dict[str, Any], whole: dict[str, Any], place: str = "") -> Iterator[str]:
    """Yield each published key that the type lacks, and each value of the type that the schema refuses."""
    if get_origin(kind) in (Union, UnionType):
        for each in get_args(kind):
            yield from differences(each, schema, whole, place)
        return
    if "anyOf" in schema:
        yield from min((list(differences(kind, each, whole, place)) for each in schema["anyOf"]), key=len)
        return

    if "$ref" in schema:
        schema = whole["$defs"][schema["$ref"].rpartition("/")[2]]
    if kind is Any or "type" not in schema or (kind is NoneType and place in ONLY_IN_MEMORY):
        return

    plain = dict if is_typeddict(kind) else str if get_origin(kind) is Literal else get_origin(kind) or kind
    allowed = schema["type"] if isinstance(schema["type"], list) else [schema["type"]]
    if JSON_TYPES[plain].isdisjoint(allowed):
        yield f"{place}: {plain.__name__} is not published"
    elif is_typeddict(kind):
        keys = get_type_hints(kind)
        for key, part in schema.get("properties", {}).items():
            if key in keys:
                yield from differences(keys[key], part, whole, f"{place}.{key}")
            else:
                yield f"{place}.{key}: not in {kind.__name__}"
    elif part := schema.get("items") or schema.get("additionalProperties"):
        yield from differences(get_args(kind)[-1], part, whole, f"{place}[]")


@pytest.mark.parametrize(("name", "kind"), [("plan", PlanFile), ("record", ChangeRecord)])
def test_the_schema_agrees_with_the_type(name: str, kind: Any) -> None:
    schema = schema_of(name)
    assert list(differences(kind, schema, schema)) == []


def test_every_key_of_the_record_is_published() -> None:
    schema = schema_of("record")
    assert get_type_hints(ChangeRecord).keys() == schema["properties"].keys()
    assert schema["properties"]["plan"]["properties"].keys() <= get_type_hints(PlanFile).keys()


def test_the_types_of_results_have_the_published_words() -> None:
    schema = schema_of("record")
    assert set(get_args(RunOutcome)) == set(schema["properties"]["outcome"]["enum"])
    assert set(get_args(TaskStatus)) == set(schema["$defs"]["step"]["properties"]["status"]["enum"])
    assert set(get_args(CheckVerdict)) == set(schema["$defs"]["gate"]["properties"]["result"]["enum"])


def test_a_difference_is_seen() -> None:
    schema = schema_of("record")
    schema["$defs"]["step"]["properties"] |= {"hots": {"type": "string"}, "index": {"type": "string"}}
    assert list(differences(ChangeRecord, schema, schema)) == [
        ".steps[].index: int is not published",
        ".steps[].hots: not in RecordedStep",
    ]


def test_the_catalogue_has_only_keys_of_the_type() -> None:
    assert {key for update in load().values() for key in update} <= get_type_hints(Update).keys()


def test_mypy_refuses_a_misspelt_key_and_a_needless_defence(tmp_path: Path) -> None:
    """It has the configuration of ``make lint``, and only the files with the types, which takes a second."""
    utils = ROOT / "plugins/plugin_utils"
    shutil.copytree(utils / "formats", tmp_path / "own/formats")
    (tmp_path / "own/rolling").mkdir()
    shutil.copy(utils / "rolling/data_format.py", tmp_path / "own/rolling")
    (tmp_path / "own/reader.py").write_text(
        """
from .formats.host import HostFacts
from .formats.update import Update
from .rolling.data_format import Step


def read(step: Step, facts: HostFacts, update: Update) -> None:
    print(step["host"], step.get("node"), facts["exchange"]["build"], update["kb"])
    print(step.get("host"))
    print(step["hots"], step.get("noed"))
    print(facts["exchnage"], facts["exchange"].get("biuld"))
    print(update["titel"], update.get("kbb"))
""",
        encoding="utf-8",
    )
    options = ["--config-file", str(ROOT / "pyproject.toml"), "--cache-dir", str(ROOT / ".cache/mypy-keys")]
    done = subprocess.run(
        [sys.executable, "-m", "mypy", *options, "own/reader.py"], cwd=tmp_path, capture_output=True, text=True
    )
    refused = [line.split('"')[-2] for line in done.stdout.splitlines() if ": error: " in line]
    assert done.returncode == 1
    assert refused == ["host", "hots", "noed", "exchnage", "biuld", "titel", "kbb"]
