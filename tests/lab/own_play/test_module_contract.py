# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every public module is right one step beside its examples, too. The cases follow from its documentation.

With one value written in another way, a task does what the example does, or what the page says of that value, or is
refused before any change. What it returns is documented, and what it changes has a diff.
"""

import json
import re
import traceback
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base import specification as pages
from ansible_collections.mailops.exchange.tests.lab.own_play.examples import WHERE, documentation, examples
from ansible_collections.mailops.exchange.tests.lab.own_play.stage import OURS, Outcome, Stage
from ansible_collections.mailops.exchange.tests.lab.own_play.variations import SPELLINGS, Variation, variations
from ansible_collections.mailops.exchange.tests.support.data.module_pages import documented_results

TASKS = {
    f"{module}-{number}-{position}": (module, number, position)
    for module in WHERE
    for number, text in enumerate(examples(module))
    for position, task in enumerate(yaml.safe_load(text))
    if OURS + module in task
}
EXPLAINED = {
    ("adc_schema_maps", "host: other case"): "spell it alike in both states",
    ("adc_schema_maps", "host: full name"): "spell it alike in both states",
    ("cluster_resource", "keep_types: empty list"): "With an empty list, the whole group goes offline.",
    ("connection_doctor", "judged: empty mapping"): "With this option, no checks run.",
    ("connection_doctor", "report: empty mapping"): "With this option, no checks run.",
    ("dag_hold", "databases: empty mapping"): "With an empty mapping, no database is saved.",
    ("database_move", "moves: empty list"): "An empty list changes nothing.",
    ("exchange_info", "expect: empty mapping"): "The automatic services that mail needs must also be running.",
    ("mail_test", "before: empty mapping"): "With an empty mapping, both ways are tried",
    ("patch_report", "hosts: empty mapping"): "A host without facts is reported only if",
    ("performance_optimizer", "settings.server_type: empty list"): "becomes a follow-up task",
    ("performance_optimizer", "settings.server_type.0: other case"): "functions in lowercase",
    ("server_check", "before: empty mapping"): "An empty mapping is a baseline, too.",
    ("web_test", "before: empty mapping"): "With an empty mapping, no page is requested.",
}
"""The values that have a meaning of their own, and the sentence of the option that says so."""
CHANGE_AGAIN = {"host_restart-0-0", "host_restart-1-1"}
"""A restart without a condition. An installation also reports a change while its restart is pending."""
NEVER_UNREACHABLE = {"connection_doctor", "database_move", "web_test"}
"""The first reports on the connection. The others ask another member, or the web server."""
COMMON_RESULTS = {
    *("changed", "failed", "diff", "warnings"),
    *("started", "ended", "remedy", "details", "expects", "simulated", "follow_ups"),
}
"""Ansible's own, and those in the notes and attributes that all pages have."""
TYPES = {"str": str, "int": int, "float": int | float, "bool": bool, "list": list, "dict": dict, "raw": object}
PYTHON_ERROR = re.compile(
    r"Traceback|NoneType|invalid literal|object (has no|is not)|between instances|\b[A-Z]\w+Error\b"
)
LONGEST_REFUSAL = 60
LONGEST_RETRIES = 360
"""Seconds of the lab's clock."""


@pytest.mark.release(ci=["cluster_group-0-0", "database_move-0-0"])
@pytest.mark.parametrize("name", TASKS)
def test_a_task_of_an_example_keeps_the_contract(tmp_path: Path, name: str) -> None:
    with closing(Stage(*TASKS[name], tmp_path)) as stage:
        waits_for_host = bool(stage.arguments.get("boot_time"))
        distinct = list(distinct_variations(stage))
        faults = list(delegation_faults(stage))
        checked = stage.run(check=True)
        example = stage.run()
        again = stage.run_again()
        for title, outcome in (("check mode", checked), ("the example", example), ("a second run", again)):
            assert not outcome.result["failed"], (title, outcome.result)
            faults += [f"{title}: {fault}" for fault in result_faults(stage.module, outcome, is_rerun=outcome is again)]
        if checked.changes or checked.result["changed"] != example.result["changed"]:
            faults.append(f"check mode: changed is {checked.result['changed']}, with the calls {checked.changes}")
        if again.result["changed"] and name not in CHANGE_AGAIN and not again.result.get("restart_required"):
            faults.append("a second run: reports a change")
        faults += unreachable_faults(stage, waits_for_host=waits_for_host)
        for variation, is_omission in distinct:
            faults += [f"{variation}: {fault}" for fault in variation_faults(stage, variation, example, is_omission)]
    assert not faults, "\n".join(faults)


def delegation_faults(stage: Stage) -> Iterator[str]:
    if stage.delegated_options() != stage.options():
        yield "delegate_to: has other options than on the server itself"
    if pages.changes_hosts(stage.module) and stage.delegated_options(mailops_exchange_rehearsal=True) is not None:
        yield "delegate_to: ignores that the server forces check mode"


def distinct_variations(stage: Stage) -> Iterator[tuple[Variation, bool]]:
    """Yield the variations that need a run, and whether the module takes each for an omitted option.

    Most arrive at the same options as the example or an earlier variation, and so do the same.
    """
    seen = [stage.options()]
    for variation in variations(pages.specification(stage.module), stage.arguments, stage.servers):
        options = stage.options(variation.of)
        if options is None:
            refusal = stage.run(variation.of).result
            assert refusal["failed"], refusal
            assert refusal["remedy"], refusal
            assert not PYTHON_ERROR.search(refusal["msg"]), refusal
            assert variation.kind not in ("quoted", "full name"), (str(variation), refusal)
        elif options not in seen:
            seen.append(options)
            yield variation, variation.kind not in SPELLINGS and options in omissions(stage, variation)


def omissions(stage: Stage, variation: Variation) -> Iterator[dict[str, Any] | None]:
    """Yield the options without the varied one. By the note on every page, an empty text also turns its setting off."""
    yield stage.options(variation.omission().of)
    settings = pages.default_settings(stage.module) | {
        bound.option: bound.setting for bound in pages.site_defaults(stage.module)
    }
    if variation.kind != "null" and (setting := settings.get(str(variation.path[0]))):
        # An account and its password count together.
        stem = re.sub(r"\..*|_(user|password)$", "", setting)
        yield stage.options(
            variation.omission().of, [f"mailops_exchange_{stem}{end}" for end in ("", "_user", "_password")]
        )


def variation_faults(stage: Stage, variation: Variation, example: Outcome, is_omission: bool) -> Iterator[str]:
    try:
        outcome = stage.run(variation.of)
    except Exception:
        yield traceback.format_exc(limit=-2)
        return
    result = outcome.result
    known_faults = set(result_faults(stage.module, example))
    yield from (fault for fault in result_faults(stage.module, outcome) if fault not in known_faults)
    if sentence := EXPLAINED.get((stage.module, str(variation))):
        assert sentence in str(pages._read_options(stage.module)[str(variation.path[0])])
        assert not (result["failed"] and outcome.changes), result
    elif result["failed"] or result.get("unreachable"):
        if variation.kind in SPELLINGS:
            yield f"is not understood: {result['msg']}"
        elif not is_omission and (outcome.changes or outcome.seconds > example.seconds + LONGEST_REFUSAL):
            yield f"fails after {len(outcome.changes)} changes and {outcome.seconds:.0f} seconds: {result['msg']}"
    elif not is_omission and effect(outcome) != effect(example):
        yield f"does something else than the example: {result['msg']} {result.get('after')}"


def effect(outcome: Outcome) -> tuple[Any, ...]:
    """Return what two runs have in common if they did the same. Of a reading, the message sums up the result."""
    result = outcome.result
    after = {key: value for key, value in (result.get("after") or {}).items() if key != "boot_time"}
    summary = json.dumps(after) if "after" in result else re.sub(r"127(\.\d+){3}|/\S+", "", result["msg"])
    return result["changed"], bool(outcome.changes), outcome.final, summary.casefold()


def unreachable_faults(stage: Stage, *, waits_for_host: bool) -> Iterator[str]:
    if "attributes.CONTROL" in documentation(stage.module).DOCUMENTATION:
        return
    for check in (True, False):
        outcome = stage.run_unreachable(check=check)
        yield from result_faults(stage.module, outcome)
        is_in_time = outcome.seconds <= LONGEST_RETRIES or (waits_for_host and not check)
        if stage.module not in NEVER_UNREACHABLE and not (outcome.result.get("unreachable") and is_in_time):
            yield f"an unreachable host, check={check}: after {outcome.seconds:.0f} seconds: {outcome.result['msg']}"


def result_faults(module: str, outcome: Outcome, *, is_rerun: bool = False) -> Iterator[str]:
    result = outcome.result
    if (result["failed"] and not result["msg"]) or PYTHON_ERROR.search(result["msg"]):
        yield f"has the message {result['msg']!r}"
    if result["failed"] or result.get("unreachable"):
        return
    own = {key: value for key, value in result.items() if key not in COMMON_RESULTS}
    yield from dict.fromkeys(undocumented(own, documented_results(module)))
    diff = result.get("diff", {})
    only_awaits_restart = result.get("restart_required") and is_rerun
    if (
        result["changed"]
        and pages.changes_hosts(module)
        and not only_awaits_restart
        and diff.get("before") == diff.get("after")
    ):
        yield f"changes something, but its diff is {diff}"


def undocumented(values: dict[str, Any], described: dict[str, Any], prefix: str = "") -> Iterator[str]:
    for key, value in values.items():
        if key not in described:
            yield f"returns {prefix}{key}, which is not documented: {str(value)[:80]}"
        elif value is not None and not isinstance(value, TYPES[described[key]["type"]]):
            yield f"returns {prefix}{key} as {type(value).__name__}"
        elif value and (inner := described[key].get("contains")):
            # ansible-test refuses a key that is also a method of dict, so the description names it.
            in_text = {name for name in dir(dict) if f"C({name})" in str(described[key]["description"])}
            for entry in entries(value, inner):
                listed = {name: item for name, item in entry.items() if name not in in_text}
                yield from undocumented(listed, inner, f"{prefix}{key}.")


def entries(value: Any, described: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the mappings that ``contains`` describes: the value, its items, or its values by name."""
    if isinstance(value, list):
        return value
    is_by_name = described.keys().isdisjoint(value) and all(isinstance(item, dict) for item in value.values())
    return list(value.values()) if is_by_name else [value]
