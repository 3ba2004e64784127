# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings for the options of a user's task that another option switches off."""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from ...settings.values import is_blank
from .specification import specification


class Unused(NamedTuple):
    """Options that have no effect while another one has certain values."""

    options: str
    """Their names, separated by blanks."""
    other: str
    values: tuple[object, ...] = ()
    """None stands for an omitted option. Without any values, every value but None counts."""


_JOB = "command account password"
_BY_OPERATOR = Unused(_JOB, "method", ("operator",))
_LOCAL_SHELL = Unused("transport scheme port", "cmdlets", ("local",))
_DOCTOR_CHECKS = "setup_account setup_password share share_user share_password shell setup_trial disk_space web_port"

UNUSED = {
    "adc_schema_maps": [Unused("begun", "state", ("compared",))],
    "adc_upgrade": [
        Unused(f"method {_JOB} source maps_stated timeout", "state", ("staged", "cleared")),
        Unused("maps share_user share_password", "state", ("cleared",)),
        _BY_OPERATOR,
    ],
    "cluster_resource": [Unused("keep_types", "state", ("online",)), Unused("leave_offline", "state", ("offline",))],
    "cluster_service": [Unused("updates", "state", ("stopped",))],
    "connection_doctor": [Unused(_DOCTOR_CHECKS, "judged"), Unused(_DOCTOR_CHECKS, "report")],
    "dag_hold": [
        Unused("databases moves_home_every", "state", ("released",)),
        Unused("keep_note", "state", ("held", "saved")),
        _LOCAL_SHELL,
    ],
    "dag_info": [_LOCAL_SHELL],
    "database_info": [_LOCAL_SHELL],
    "database_move": [_LOCAL_SHELL],
    "directory_info": [
        Unused("account account_password", "try_account", (False,)),
        Unused("expect_timeout", "expect", ({},)),
        Unused("controllers addresses", "updates", ([],)),
    ],
    "directory_preparation": [Unused("account password", "method", ("person",))],
    "exchange_addon": [
        Unused("method command", "name", ("interorg_replication",)),
        Unused("command", "method", ("operator",)),
    ],
    "exchange_info": [Unused("source verify", "updates", ([],)), Unused("source verify", "unfinished_work")],
    "exchange_services": [
        Unused("timeout", "state", ("noted",)),
        Unused("database_timeout", "state", ("noted", "stopped")),
    ],
    "host_restart": [Unused("settle", "only_check", (True,))],
    "interfering_services": [Unused("extra keep until_setup", "state", ("restored",))],
    "mail_test": [Unused("before closed", "state", ("asked", "baseline")), Unused("timeout", "state", ("asked",))],
    "nlb_node": [Unused("found said", "method", ("nlb",)), Unused("timeout", "method", ("hook",))],
    "organization_info": [_LOCAL_SHELL],
    "performance_optimizer": [
        Unused("settings account password timeout", "state", ("saved", "due", "restored")),
        Unused("folder", "state", ("due", "restored")),
    ],
    "server_check": [
        Unused("services stop_on settle_timeout", "before", (None,)),
        Unused("cover own_installer", "before"),
        _LOCAL_SHELL,
    ],
    "server_maintenance": [
        Unused("snap_in wait copies_timeout databases retry tell_only", "state", ("entered",)),
        Unused("hand_to copies_left at_once queue_timeout", "state", ("left",)),
        _LOCAL_SHELL,
    ],
    "update_install": [
        Unused("source verify method command", "state", ("cleared", "observed", "evaluated")),
        Unused("product_key", "state", ("cleared", "observed", "evaluated", "proved")),
        Unused("product_key", "method", ("operator",)),
        Unused("account password pages peers proof", "state", ("evaluated",)),
        Unused(
            "account password pages peers proof timeout database_timeout", "state", ("cleared", "observed", "proved")
        ),
        _BY_OPERATOR,
    ],
    "virtual_server": [
        Unused(f"method {_JOB}", "state", ("serving", "verified")),
        Unused("owner", "state", ("upgraded", "serving")),
        Unused("fallback_node", "state", ("upgraded", "verified")),
        _BY_OPERATOR,
    ],
    "web_test": [Unused("failure timeout", "before", (None,))],
}


def describe_unused(
    module: str, arguments: Mapping[str, Any], options: Mapping[str, Any], module_defaults: Iterable[Mapping[str, Any]]
) -> Iterator[str]:
    """Yield a warning for the task's own ``arguments`` that have no effect with its complete ``options``.

    Settings and ``module_defaults`` are meant for many tasks, so what a task leaves unused of them is no mistake.
    """
    if module not in UNUSED:
        return
    spec = specification(module)
    written = {
        name
        for name in arguments.keys() & spec.keys() - _names_in(module_defaults, module)
        if not is_blank(arguments[name]) and options[name] != spec[name].get("default")
    }
    for rule in UNUSED[module]:
        unused = [name for name in rule.options.split() if name in written]
        if unused and (reason := _reason(rule, options[rule.other])):
            written.difference_update(unused)
            yield f"mailops.exchange.{module} ignores {', '.join(unused)} {reason}."


def _reason(rule: Unused, value: object) -> str:
    """Return the end of the warning if a rule applies to the value of its other option, or else ""."""
    if not rule.values:
        return "" if value is None else f"with {rule.other}"
    if value not in rule.values:
        return ""
    return f"without {rule.other}" if is_blank(value) else f"with {rule.other}={str(value).lower()}"


def _names_in(module_defaults: Iterable[Mapping[str, Any]], module: str) -> set[str]:
    """Return the options that the defaults for a module and for the collection's groups have."""
    return {
        name
        for defaults in module_defaults
        for target, given in defaults.items()
        if target == f"mailops.exchange.{module}" or target.startswith("group/mailops.exchange.")
        for name in given
    }
