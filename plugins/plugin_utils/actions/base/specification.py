# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Arguments of an action and their defaults. Only its documentation defines them."""

import re
from collections.abc import Mapping
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import Any, Final, NamedTuple, TypedDict

import yaml

from ...settings.spec import PREFIX

_PLUGINS = __name__.rpartition(".plugin_utils")[0]
_MODULES = Path(__file__).parents[3] / "modules"
_RULES: Final = ("type", "elements", "required", "default", "choices")
_DEFAULT_SETTING = re.compile(rf"By default C\({PREFIX}([a-z_.]+)\)(?!, if that is set)")
_SITE_DEFAULT = re.compile(rf"By default C\({PREFIX}([a-z_.]+)\), if that is set(?: and O\((\w+)=(\w+)\))?")
_Loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)


class OptionSpec(TypedDict, total=False):
    """An option, as Ansible's validator takes it."""

    type: str
    elements: str
    required: bool
    default: object
    choices: list[str]
    no_log: bool
    options: dict[str, OptionSpec]
    """Its suboptions."""


class SiteDefault(NamedTuple):
    """A setting that is the default of an option only if the site has set it. Its own default does not count."""

    option: str
    setting: str
    if_option: str = ""
    has_value: str = ""
    """The setting counts only while the option ``if_option`` has this value."""


@cache
def specification(action: str) -> dict[str, OptionSpec]:
    """Return the argument specification of an action."""
    return _to_argument_spec(_read_options(action))


@cache
def default_settings(action: str) -> dict[str, str]:
    """Return option -> the setting that is its default.

    The option's text says ``By default C(mailops_exchange_catalogue)``, or ``C(mailops_exchange_directory.uri)`` for a
    key.
    """
    texts = {name: str(option["description"]) for name, option in _read_options(action).items()}
    return {name: match[1] for name, text in texts.items() if (match := _DEFAULT_SETTING.search(text))}


@cache
def site_defaults(action: str) -> tuple[SiteDefault, ...]:
    """Return the settings that count in a user's task of a public module if the site has set them.

    The option's text says ``By default C(mailops_exchange_join_timeout), if that is set``, and may go on with
    ``and O(state=in)``.
    """
    options = _read_options(action) if is_public(action) else {}
    return tuple(
        SiteDefault(name, *groups)
        for name, option in options.items()
        for groups in _SITE_DEFAULT.findall(str(option["description"]))
    )


def is_public(action: str) -> bool:
    """Return whether an action is that of a module for users."""
    return (_MODULES / f"{action}.py").is_file()


@cache
def option_aliases(action: str) -> dict[str, str]:
    """Return alias -> the option that it stands for."""
    return {alias: name for name, option in _read_options(action).items() for alias in option.get("aliases", ())}


@cache
def changes_hosts(action: str) -> bool:
    """Return whether it is the purpose of an action to change its host."""
    return "mailops.exchange.attributes.CHANGES" in _documentation(action)["extends_documentation_fragment"]


def read_documentation(action: str) -> dict[str, Any]:
    """Return the documentation of an action. An internal one has it in a YAML file, which ansible-doc does not list."""
    internal = _MODULES / f"{action}.yml"
    if internal.is_file():
        return dict(yaml.load(internal.read_text(encoding="utf-8"), _Loader)["DOCUMENTATION"])
    return dict(yaml.load(import_module(f"{_PLUGINS}.modules.{action}").DOCUMENTATION, _Loader))


_documentation = cache(read_documentation)


@cache
def _read_options(action: str) -> dict[str, Any]:
    """Return the documented options of an action. Its own ones override those of a fragment."""
    documentation = _documentation(action)
    options: dict[str, Any] = {}
    for name in documentation["extends_documentation_fragment"]:
        module, _dot, part = name.removeprefix("mailops.exchange.").partition(".")
        fragment = import_module(f"{_PLUGINS}.doc_fragments.{module}").ModuleDocFragment
        options |= yaml.load(getattr(fragment, part or "DOCUMENTATION"), _Loader).get("options") or {}
    return {**options, **(documentation.get("options") or {})}


def _to_argument_spec(options: Mapping[str, Any]) -> dict[str, OptionSpec]:
    spec: dict[str, OptionSpec] = {}
    for name, option in options.items():
        spec[name] = {}
        for key in _RULES:
            if key in option:
                spec[name][key] = option[key]
        if "suboptions" in option:
            spec[name]["options"] = _to_argument_spec(option["suboptions"])
        if "password" in name or name == "product_key":
            spec[name]["no_log"] = True
    return spec
