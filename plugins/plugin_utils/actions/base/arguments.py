# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Arguments of a task, and the mistakes in them, in sentences that show no secret.

Ansible's own sentences contain the wrong values, and Ansible shows all arguments of the task with them.
"""

import copy
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, TypedDict

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.module_utils.common.validation import check_type_path, check_type_str

from ...files import printable
from ...reports.scrub import names_secret
from ...settings.spec import Setting
from ...settings.suggestions import did_you_mean, nearest
from ...settings.values import Mistake, describe_expected_value
from .results import hide
from .specification import OptionSpec

_MAX_SHOWN_LENGTH = 80


class ArgumentRules(TypedDict, total=False):
    """The rules among the options of a module, as Ansible's validator takes them."""

    required_if: Sequence[tuple[str, str, Sequence[str]]]
    """Option, its value, and the options that are required then."""
    required_one_of: Sequence[Sequence[str]]
    required_together: Sequence[Sequence[str]]
    mutually_exclusive: Sequence[Sequence[str]]


def resolve_aliases(aliases: Mapping[str, str], arguments: Mapping[str, Any]) -> tuple[dict[str, Any], list[str]]:
    """Return the arguments under the names of their options, and a warning for each option that is given twice.

    The alias then wins, as in any module. Ansible's validator would resolve aliases too late: by then, a setting has
    become the default of an option that seems to be omitted.
    """
    resolved = dict(arguments)
    warnings = []
    for alias, option in aliases.items():
        if alias not in resolved:
            continue
        if option in resolved:
            warnings.append(f"Both the option {option} and its alias {alias} are set. The value of {alias} is used.")
        resolved[option] = resolved.pop(alias)
    return resolved, warnings


def drop_empty_strings(spec: Mapping[str, OptionSpec], arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Return the arguments without empty strings for options of another type, in suboptions too.

    A variable that was left blank is an empty string, which is no mapping, no number and none of the choices. An option
    that takes any text keeps it, because it can be meant.
    """
    kept = {}
    for name, value in arguments.items():
        rules = spec.get(name) or {}
        if rules.get("options") and isinstance(value, Mapping):
            value = drop_empty_strings(rules["options"], value)
        if value != "" or _takes_any_text(rules):
            kept[name] = value
    return kept


def drop_blanks(spec: Mapping[str, OptionSpec], arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Return the arguments without the optional ones that are null or an empty text.

    Ansible's rules among options count keys. So an empty variable would satisfy "one of these is required", and would
    collide with an option that excludes it. An empty list or mapping is a value.
    """
    kept = {}
    for name, value in arguments.items():
        rules = spec.get(name)
        if rules is not None:
            # Ansible refuses null in place of a default, except that it makes an empty text of it.
            takes_null = "default" not in rules or _takes_any_text(rules)
            is_blank = value == "" or (value is None and takes_null)
            if is_blank and not rules.get("required"):
                continue
            if "options" in rules and isinstance(value, Mapping):
                value = drop_blanks(rules["options"], value)
        kept[name] = value
    return kept


def _takes_any_text(rules: OptionSpec) -> bool:
    return rules.get("type", "str") == "str" and not rules.get("choices")


def validate_arguments(
    spec: Mapping[str, OptionSpec], arguments: Mapping[str, Any], rules: ArgumentRules
) -> tuple[dict[str, Any], list[str]]:
    """Return the options as Ansible reads them, and its sentences about mistakes in them.

    The sentences may contain secrets; ``find_mistakes`` describes the same without them. ``rules``: those among the
    options.
    """
    result = ArgumentSpecValidator(_strict_spec(spec), **rules).validate(dict(arguments))
    return result.validated_parameters, result.error_messages


def find_mistakes(
    spec: Mapping[str, OptionSpec], arguments: Mapping[str, Any], secrets: Sequence[str], prefix: str = ""
) -> Iterator[Mistake]:
    """Yield the mistakes in the arguments, in suboptions too. None of ``secrets`` is shown, wherever it was written.

    ``prefix``: the option to which these belong, with its dot.
    """
    for name in arguments:
        if name not in spec:
            suggestion = nearest(str(name), spec)
            remedy = did_you_mean(suggestion).strip() if suggestion else f"Known options: {', '.join(sorted(spec))}."
            yield Mistake(f"{prefix}{hide(str(name), secrets)} is unknown", remedy)
    for name, rules in spec.items():
        if name in arguments:
            yield from _find_mistakes_in_value(f"{prefix}{name}", rules, arguments[name], secrets)
        elif rules.get("required"):
            yield Mistake(f"{prefix}{name} is missing", f"{prefix}{name} must be {_describe_expected(rules)}.")


def find_secrets(spec: Mapping[str, OptionSpec], arguments: Any) -> Iterator[str]:
    """Yield every text in the secret arguments of a task, whatever their form, and under misspelt names too."""
    if isinstance(arguments, list):
        for item in arguments:
            yield from find_secrets(spec, item)
    elif isinstance(arguments, Mapping):
        for name, value in arguments.items():
            rules = spec.get(name) or spec.get(nearest(str(name), spec) or "") or {}
            if rules.get("no_log") or (name not in spec and names_secret(str(name))):
                yield from texts_in(value)
            elif rules.get("options") or rules.get("type", "str") in _TEXT_CHECKERS:
                # Options that are indented too deep, below a text, are mostly meant to be next to it.
                yield from find_secrets(rules.get("options") or spec, value)


def texts_in(value: Any) -> Iterator[str]:
    """Yield every text in a value that should be one."""
    if isinstance(value, Mapping | list | tuple | set):
        for item in value.values() if isinstance(value, Mapping) else value:
            yield from texts_in(item)
    elif value not in (None, ""):
        yield str(value)


def _find_mistakes_in_value(place: str, rules: OptionSpec, value: Any, secrets: Sequence[str]) -> Iterator[Mistake]:
    """Yield the mistakes in a value, or in its items."""
    elements = rules.get("elements")
    outer_rules = rules.copy()
    outer_rules.pop("elements", None)
    outer_rules.pop("options", None)
    outer_rules.pop("no_log", None)
    if elements:
        outer_rules.pop("choices", None)

    validated, errors = validate_arguments({place: outer_rules}, {place: value}, {})
    if errors:
        yield Mistake(
            f"{place} is {_describe_value(rules, value, secrets)}", f"{place} must be {_describe_expected(rules)}."
        )
    elif elements:
        item_rules: OptionSpec = {"type": elements, "required": True}
        if "choices" in rules:
            item_rules["choices"] = rules["choices"]
        if "options" in rules:
            item_rules["options"] = rules["options"]
        for index, item in enumerate(validated[place] or []):
            yield from _find_mistakes_in_value(f"{place}[{index}]", item_rules, item, secrets)
    elif rules.get("options") and validated[place] is not None:
        yield from find_mistakes(rules["options"], validated[place], secrets, f"{place}.")


def _describe_expected(rules: OptionSpec) -> str:
    """Return in a few words what a value has to be, as the messages about settings do."""
    options = {key: Setting(key, "raw") for key in rules.get("options", {})}
    return describe_expected_value(
        Setting("", rules.get("type", "str"), choices=tuple(rules.get("choices", ())), options=options)
    )


def _describe_value(rules: OptionSpec, value: Any, secrets: Sequence[str]) -> str:
    """Return a value as it was written. Of a list or a mapping return only the type, as any item may be secret."""
    if value is None:
        return "empty"
    if isinstance(value, Mapping):
        return "a mapping"
    if isinstance(value, list | tuple | set):
        return "a list"
    if rules.get("no_log") or rules.get("type") in ("dict", "list"):
        return "of another type"
    if isinstance(value, bool):
        return str(value).lower()
    text = printable.line(str(hide(str(value), secrets)))
    return f"'{text if len(text) <= _MAX_SHOWN_LENGTH else f'{text[:_MAX_SHOWN_LENGTH]} ...'}'"


def _strict_spec(spec: Mapping[str, OptionSpec]) -> dict[str, Any]:
    """Return a copy that accepts no list or mapping as a text: Ansible would write it out, with the secrets in it.

    It is a copy, because Ansible completes the defaults in place, and the next task needs them unchanged.
    """
    strict = {}
    for name, rules in spec.items():
        strict_rules: dict[str, Any] = copy.deepcopy({key: value for key, value in rules.items() if key != "options"})
        strict_rules |= {
            key: _TEXT_CHECKERS[strict_rules[key]]
            for key in ("type", "elements")
            if strict_rules.get(key) in _TEXT_CHECKERS
        }
        strict[name] = {**strict_rules, **({"options": _strict_spec(rules["options"])} if "options" in rules else {})}
    return strict


def _check_text(value: Any) -> str:
    if isinstance(value, Mapping | list | tuple | set):
        raise TypeError("this is not a string")
    return str(check_type_str(value))


def _check_path(value: Any) -> str:
    return str(check_type_path(_check_text(value)))


_TEXT_CHECKERS = {"str": _check_text, "path": _check_path}
