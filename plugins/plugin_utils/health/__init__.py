# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether an updated server is as healthy as before, and whether mail passes through it.

Other packages import only this file. ``record`` is what is known of a server, and ``record_file`` stores it.
``moments`` says when a server is checked, ``check`` does that, and ``comparison`` judges each reading.
"""

from .after_update import check_after_update
from .before_update import take_baseline
from .check import Terms
from .events import (
    change_is_resumed,
    checks_are_passed,
    custom_tasks_have_ended,
    forget_obsolete,
    installer_has_started,
    operator_is_called,
    restore_services,
    run_is_done,
    setup_has_failed,
)
from .facts import (
    add_block,
    add_facts,
    is_blocked,
    may_move_back,
    read_failed_stores,
    services_that_ran,
    started_updates,
)
from .holds import find_failed_health, for_excluded_server, may_be_in_update
from .later import check_again
from .mail_check import MailCheck
from .mail_flow import Sender
from .mail_servers import read_mail_servers, with_health_mailbox
from .member import read_fault, take_block_step
from .messages import advice_to_turn_off
from .moments import MOMENTS
from .pool import check_for_pool, compare_pages, report_pages, serves_web
from .record import Baseline
from .record_file import has_expired
from .server import Server
from .services import forget_what_runs
from .stores import Stores
from .update_steps import manual_services

__all__ = [
    "MOMENTS",
    "Baseline",
    "MailCheck",
    "Sender",
    "Server",
    "Stores",
    "Terms",
    "add_block",
    "add_facts",
    "advice_to_turn_off",
    "change_is_resumed",
    "check_after_update",
    "check_again",
    "check_for_pool",
    "checks_are_passed",
    "compare_pages",
    "custom_tasks_have_ended",
    "find_failed_health",
    "for_excluded_server",
    "forget_obsolete",
    "forget_what_runs",
    "has_expired",
    "installer_has_started",
    "is_blocked",
    "manual_services",
    "may_be_in_update",
    "may_move_back",
    "operator_is_called",
    "read_failed_stores",
    "read_fault",
    "read_mail_servers",
    "report_pages",
    "restore_services",
    "run_is_done",
    "serves_web",
    "services_that_ran",
    "setup_has_failed",
    "started_updates",
    "take_baseline",
    "take_block_step",
    "with_health_mailbox",
]
