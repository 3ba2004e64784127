# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters: check whether a playbook of this collection may run with the options of this command."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

from ansible import constants, context
from ansible.errors import AnsibleFilterError
from ansible.inventory.manager import InventoryManager, split_host_pattern
from ansible.parsing.dataloader import DataLoader
from ansible.utils.display import Display
from ansible.utils.vars import load_extra_vars
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.awx import (
    awx_variable,
    blank_extra_vars,
    slicing_problem,
    window_of_workflow,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.results import plain
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.kerberos import load_kerberos_configuration
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.own_play.tag_selection import select_by_tags
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.own_play.written_plays import has_only_our_parts
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.playbook_starts import PLAYBOOKS, is_our_playbook
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.settings import survey_answers
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.settings.setting_variables import (
    broken_credential,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.plugin_names import RECORD_CALLBACK
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.play_settings import HOSTS, HOSTS_REMEDY
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import PREFIX, settings
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.unreadable_inventory import (
    explain_empty_group,
    explain_missing_inventory,
)

NO_RECORD = (
    "This run writes no change record: callbacks_enabled in ansible.cfg "
    f"(ANSIBLE_CALLBACKS_ENABLED) does not include {RECORD_CALLBACK}."
)
TICKET = f"{PREFIX}ticket"
LISTINGS = ("listhosts", "listtasks", "listtags", "syntax")
RUN_AS_WHOLE = "These playbooks must run as a whole: rerun this one without"


def start_check(hosts: str, groups: Mapping[str, Sequence[str]] | None = None, servers: str = "") -> str | list[str]:
    """Return the hosts, or none if the playbook is skipped. Raises AnsibleFilterError if the run may not begin.

    ``groups``: those of the inventory. ``servers``: the group or pattern of the Exchange servers.
    """
    options = context.CLIARGS
    if any(options.get(name) for name in LISTINGS):
        return hosts
    if groups is not None and _is_skipped(groups, servers):
        return []

    extra = load_extra_vars(DataLoader())
    problem = (
        partial_run_problem(options)
        or harmful_ansible_setting()
        or broken_credential(extra)
        or slicing_problem(extra)
        or survey_answers.window_answer_problem(extra)
    )
    if groups is not None and not problem:
        problem = _missing_inventory(groups)
    if groups is not None and options.get("subset") and not problem:
        problem = without_servers(groups, servers, options.get("inventory") or ())
    if problem:
        raise AnsibleFilterError(problem)

    for name in blank_extra_vars(extra):
        # This changes Ansible's own variables: from the next play on, the values of the inventory apply.
        del extra[name]
    if isinstance(extra.get(TICKET), str):
        # A pipeline may pass on a title that anybody has written. Ansible evaluates no plain text.
        extra[TICKET] = plain(extra[TICKET])
    extra.update(window_of_workflow(extra))
    extra.update(survey_answers.window_of_survey(extra))

    if RECORD_CALLBACK not in constants.config.get_config_value("CALLBACKS_ENABLED"):
        Display().warning(NO_RECORD)
    load_kerberos_configuration()
    return hosts


def with_servers(servers: str, groups: Mapping[str, Sequence[str]]) -> str | list[str]:
    """Return the group or pattern of the Exchange servers, or those that a survey names. A skipped playbook has none.

    Otherwise raises AnsibleFilterError if the run has none: Ansible would skip the play, and end with exit code 0.
    """
    if any(context.CLIARGS.get(name) for name in LISTINGS):
        return servers
    if _is_skipped(groups, servers):
        return []
    if problem := _reason_for_no_server(groups, servers):
        raise AnsibleFilterError(problem)
    extra = load_extra_vars(DataLoader())
    if not survey_answers.limit_of_survey(extra):
        return servers
    candidates = _within_limit(groups, servers)
    if problem := survey_answers.unknown_server_problem(extra, candidates):
        raise AnsibleFilterError(problem)
    return survey_answers.select_servers(extra, candidates)


def without_limit(hosts: str) -> str:
    """Return the hosts of a play on the control node. Raises AnsibleFilterError if ``--limit`` may exclude it.

    Ansible would skip the play, and end with exit code 0.
    """
    limit = context.CLIARGS.get("subset")
    if limit and hosts not in split_host_pattern(limit):
        raise AnsibleFilterError("This playbook works on the control node alone. Run it without --limit.")
    return hosts


def _reason_for_no_server(groups: Mapping[str, Sequence[str]], servers: str) -> str:
    """Return why the run has no Exchange server, or an empty text if it has one."""
    limit = context.CLIARGS.get("subset")
    if groups.get(servers) and not limit:
        # Each play asks, and an inventory may have thousands of other hosts.
        return ""
    if problem := _missing_inventory(groups):
        return problem
    if _within_limit(groups, servers):
        return ""
    return (
        without_servers(groups, servers, context.CLIARGS.get("inventory") or ())
        or f"The limit excludes every server in {servers}, so nothing was checked. Specify at least one of them."
    )


def _missing_inventory(groups: Mapping[str, Sequence[str]]) -> str:
    """Return that the command has no inventory at all, or an empty text."""
    return "" if any(groups.values()) else explain_missing_inventory(context.CLIARGS.get("inventory") or (), Path.cwd())


def _within_limit(groups: Mapping[str, Sequence[str]], servers: str) -> list[str]:
    """Return the hosts of a group or pattern that ``--limit`` selects."""
    manager = _build_inventory(groups)
    manager.subset(context.CLIARGS.get("subset"))
    return [host.name for host in manager.get_hosts(servers)]


def _is_skipped(groups: Mapping[str, Sequence[str]], servers: str) -> bool:
    """Return whether the run has no Exchange server, and is for other hosts of a site. Warns in that case."""
    problem = _reason_for_no_server(groups, servers)
    if not problem or not _has_other_plays([str(argument) for argument in context.CLIARGS.get("args") or ()]):
        return False
    Display().warning(f"The plays of mailops.exchange are skipped. {problem}")
    return True


def _has_other_plays(playbooks: Sequence[str]) -> bool:
    """Return whether the command has more to do than playbooks of this collection, and does not ask for one itself.

    The templates of AWX start files with the names of these playbooks, to which a site may have added plays.
    """
    in_awx = awx_variable(load_extra_vars(DataLoader()), "job_id")
    if any(is_our_playbook(name) or (in_awx and (PLAYBOOKS / Path(name).name).is_file()) for name in playbooks):
        return False
    return not all(has_only_our_parts(DataLoader(), playbook) for playbook in playbooks)


def _build_inventory(groups: Mapping[str, Sequence[str]]) -> InventoryManager:
    """Return an inventory with these groups, in which Ansible can resolve patterns."""
    manager = InventoryManager(loader=DataLoader(), parse=False)
    for group, names in groups.items():
        manager.add_group(group)
        for name in names:
            manager.add_host(name, group=group)
    return manager


def without_servers(groups: Mapping[str, Sequence[str]], servers: str, sources: Iterable[str]) -> str:
    """Return why the inventory names no Exchange server, or an empty text if it does.

    With ``--limit``, Ansible skips the play on localhost that checks this, and then all others: the run would succeed.
    """
    if _build_inventory(groups).get_hosts(servers):
        return ""
    reason = (
        explain_empty_group(servers, groups, sources, Path.cwd())
        or "Check that its file is readable and contains the group."
    )
    other_group_hint = (
        f" If another group has the servers: {HOSTS_REMEDY}" if servers == settings()[HOSTS].default else ""
    )
    return f"The inventory has no server for {servers}, so nothing was checked. {reason}{other_group_hint}"


def harmful_ansible_setting() -> str:
    """Return the harmful setting of Ansible that no play can override, or an empty text."""
    if constants.config.get_config_value("DISPLAY_ARGS_TO_STDOUT"):
        return (
            "With display_args_to_stdout Ansible would show passwords on the terminal: rerun with "
            "ANSIBLE_DISPLAY_ARGS_TO_STDOUT=false."
        )
    return ""


def partial_run_problem(options: Mapping[str, Any]) -> str:
    """Return which option selects only a part of a playbook, or an empty text."""
    if options.get("step"):
        return f"{RUN_AS_WHOLE} --step. To preview the steps, run mailops.exchange.plan."
    if options.get("start_at_task"):
        return f"{RUN_AS_WHOLE} --start-at-task. An interrupted run continues from the state of the servers."
    only, skipped = ([str(tag) for tag in options.get(name) or ()] for name in ("tags", "skip_tags"))
    if not skipped and ("all" in only or not only):
        return ""
    playbooks = [str(argument) for argument in options.get("args") or ()]
    given = ", ".join([*(tag for tag in only if tag != "all"), *skipped])
    tags = f"tags ({given}), whether they come from --tags, --skip-tags, the environment or ansible.cfg."
    if any(map(is_our_playbook, playbooks)):
        return f"{RUN_AS_WHOLE} {tags}"
    selection = select_by_tags(playbooks, only, skipped)
    if selection.left_out:
        return (
            f"The tags ({given}) select only a part of the update, and leave out {' and '.join(selection.left_out)}."
            " Nothing was changed. Give start_run, the role and finish_run the same tags, or rerun without tags."
        )
    return "" if selection.anything_runs else f"{RUN_AS_WHOLE} {tags}"


FILTERS: dict[str, Callable[..., object]] = {
    "start_check": start_check,
    "with_servers": with_servers,
    "without_limit": without_limit,
}
