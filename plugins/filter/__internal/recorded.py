# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filter: start to record the responses of servers."""

from collections.abc import Callable

from ansible import context
from ansible.errors import AnsibleFilterError
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.capture import begin
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused

LISTINGS = ("listhosts", "listtasks", "listtags", "syntax")


def start_recording(hosts: str, path: object) -> str:
    """Start the recording, and return the hosts unchanged. Raises AnsibleFilterError if the file cannot be written.

    ansible-playbook itself evaluates the hosts of a play, so that all of its workers record. The template of a task
    would only reach one worker.
    """
    if path in (None, "") or any(context.CLIARGS.get(name) for name in LISTINGS):
        return hosts
    try:
        begin(str(path))
    except Refused as error:
        raise AnsibleFilterError(f"{error.message}. {error.remedy}") from None
    except OSError as error:
        what = f"The servers' responses cannot be kept until the end of the run: {error.strerror}"
        raise AnsibleFilterError(f"{what}. Free up space for temporary files.") from None
    return hosts


FILTERS: dict[str, Callable[..., object]] = {"start_recording": start_recording}
