# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the account, programs and settings with which a service runs the playbooks as this command does."""

import os
import pwd
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path

from ansible import constants, context

from ...formats.plugin_names import RECORD_CALLBACK
from ...hosts.errors import Refused
from ...settings.first_inventory import CONFIGURATION
from ...settings.spec import PREFIX
from ...settings.suggestions import did_you_mean, nearest
from ...timer.last_resort import is_proxy_with_logon

_ANSIBLE_ENVIRONMENT = ("ANSIBLE_COLLECTIONS_PATH", "ANSIBLE_HOME", "MAILOPS_EXCHANGE_RECORD_DIR", "KRB5_CONFIG")
_PROXY_ENVIRONMENT = ("https_proxy", "HTTPS_PROXY", "no_proxy", "NO_PROXY")
_TLS_ENVIRONMENT = ("SSL_CERT_FILE", "SSL_CERT_DIR")
"""The CAs that the download and the mail trust."""
_VARIABLES = [
    "start",
    "end",
    "delay",
    "recipient",
    "relay",
    "sender",
    "require_tls",
    "updates",
    "catalogue",
    "override_reason",
    "override_databases",
    "state",
]
"""The playbook's variables, without timer_ before them."""


def account_of_runs(folder: Path) -> str:
    """Return the account that runs this command. Raises Refused if root would execute another account's files."""
    if os.geteuid() == 0 and folder.stat().st_uid != 0:
        raise Refused(
            f"this runs as root, but {folder} belongs to another account",
            remedy="Run it as the account that owns the folder. The timer's runs will use that account.",
        )
    return pwd.getpwuid(os.geteuid()).pw_name


def programs(folder: Path) -> tuple[Path, Path]:
    """Return Python and ansible-playbook, in the folder's environment under the name that survives an upgrade."""
    environment = folder / "venv"
    if environment.exists() and environment.samefile(sys.prefix):
        return environment / "bin/python", environment / "bin/ansible-playbook"
    return Path(sys.executable), Path(sys.argv[0]).absolute()


def service_environment(saved: Mapping[str, str], *, downloads: bool) -> dict[str, str]:
    """Return the variables of this shell that the service needs, over those of the last run. Raises Refused."""
    names = (*_ANSIBLE_ENVIRONMENT, *(_PROXY_ENVIRONMENT if downloads else ()), *_TLS_ENVIRONMENT)
    known = {**saved, **_shell_environment()}
    environment = {name: known[name] for name in names if known.get(name)}
    for name, value in environment.items():
        if is_proxy_with_logon(name, value):
            raise Refused(
                f"{name} contains a logon, which every account could read in the service's unit",
                remedy=f"Set {name} to a proxy that needs no logon for api.msrc.microsoft.com, or add"
                " -e timer_catalogue=no.",
            )
    return environment


def check_variables(extra_variables: Mapping[str, object]) -> None:
    """Raise Refused for a variable on the command line that would have no effect on the timer."""
    known = [f"timer_{name}" for name in _VARIABLES]
    for name in extra_variables:
        if name.startswith("timer_") and name not in known:
            raise Refused(f"{name} is not known", remedy=did_you_mean(nearest(name, known)) or ", ".join(known))
        if name.startswith((PREFIX, "ansible_")) or name in ("stated", "approved_plan"):
            raise Refused(
                f"{name} is given with -e, so the timer's runs would lack it",
                remedy="Leave it out. Settings belong into the inventory, and -k asks for the password.",
            )


def check_configuration(folder: Path) -> None:
    """Raise Refused unless a run without options and without a terminal would be like this one."""
    for what, remedy in _configuration_problems(folder):
        raise Refused(what, remedy=remedy)


def _configuration_problems(folder: Path) -> Iterator[tuple[str, str]]:
    configuration = folder / CONFIGURATION
    used = constants.config.get_config_value("CONFIG_FILE")
    if not configuration.is_file() or not used or not configuration.samefile(used):
        yield (
            f"Ansible has not read {configuration}, from which the timer's runs get their inventory",
            "Run this in the folder of your inventory. It needs its own ansible.cfg, such as mailops.exchange.begin "
            "writes, and ANSIBLE_CONFIG must name no other.",
        )

    inventory, origin = constants.config.get_config_value_and_origin("DEFAULT_HOST_LIST")
    configured = [Path(source).resolve() for source in inventory]
    in_use = [Path(source).resolve() for source in context.CLIARGS["inventory"]]
    if str(origin).startswith("env") or configured != in_use:
        yield (
            f"the inventory of this run is not from {configuration}, so the timer's runs would lack it",
            "Set inventory there, below [defaults], and leave out -i and ANSIBLE_INVENTORY.",
        )

    callbacks, origin = constants.config.get_config_value_and_origin("CALLBACKS_ENABLED")
    if str(origin).startswith("env") or RECORD_CALLBACK not in callbacks:
        yield (
            f"the timer's runs take their callbacks from {configuration} alone, "
            "and need the change record for their mails",
            f"Add {RECORD_CALLBACK} to callbacks_enabled there, below [defaults], and unset ANSIBLE_CALLBACKS_ENABLED.",
        )

    for setting, key in (("DEFAULT_ASK_PASS", "ask_pass"), ("DEFAULT_ASK_VAULT_PASS", "ask_vault_pass")):
        asks, origin = constants.config.get_config_value_and_origin(setting)
        if asks and not str(origin).startswith("env"):
            yield f"{configuration} has {key}, but nobody is there to answer the timer's runs", "Delete that line."

    if context.CLIARGS.get("remote_user") != constants.config.get_config_value("DEFAULT_REMOTE_USER"):
        yield "the account is given with -u, so the timer's runs would lack it", "Set ansible_user in the inventory."


def _shell_environment() -> dict[str, str]:
    """Return the environment with which Ansible was started. The collection adds KRB5_CONFIG to it in each run."""
    entries = os.fsdecode(Path("/proc/self/environ").read_bytes()).split("\0")
    return {name: value for name, _equals, value in (entry.partition("=") for entry in entries)}
