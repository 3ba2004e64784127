# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Mail the result of a run. The service calls ``main`` however the run has ended, in the site's folder.

The units of all sites name this module and its arguments, so neither may change.
"""

import getpass
import json
import os
import smtplib
import socket
import sys
import time
from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, NoReturn

from ..formats import run_clock
from ..formats.plugin_names import RECORD_CALLBACK
from ..hosts.errors import HostError, Refused
from ..reports.folder import PAGE, PLAN_PAGE
from ..reports.record.report import render
from ..reports.scrub import scrub
from .body import write_body
from .commands import Service
from .delivery import Attachment, Mail, NotDelivered, send_mail
from .ended_run import EndedRun
from .last_resort import Patience, hide_quoted, hide_secrets
from .mail_settings import MailSettings, read_mail_settings
from .run_folder import OUTPUT, PATCH_PAGE, RunFolder
from .subject import write_subject
from .units import read_update_timer

_TOO_LARGE = 552


def main(enabled_callbacks: Collection[str]) -> NoReturn:
    """Send the mail. Exit with EX_TEMPFAIL if that has not fully worked. After any other failure the unit sends one.

    The arguments of the command: the unit, its own mail settings as JSON, and its words before the playbook's name.
    """
    unit, settings_of_unit, *command = sys.argv[1:]
    service = Service(unit, socket.gethostname(), getpass.getuser(), str(Path.cwd()), command, _next_update())
    run = read_ended_run(service.playbook, os.environ, is_recorded=RECORD_CALLBACK in enabled_callbacks)
    mail = write_mail(run, service)
    errors: list[HostError] = []
    try:
        settings = read_mail_settings(Path.cwd())
    except Refused as error:
        errors.append(error)
        settings = MailSettings(**json.loads(settings_of_unit))
        mail = _with_remark(mail, f"This mail was sent with the settings in the unit, because {_describe(error)}")
    with Patience() as patience:
        errors += _send(settings, mail, patience)
    # The journal has the standard output.
    print(f"Result: {mail.subject!r}", *map(_describe, errors), sep="\n")
    sys.exit(os.EX_TEMPFAIL if errors else 0)


def read_ended_run(playbook: str, environment: Mapping[str, str], *, is_recorded: bool) -> EndedRun:
    """Return the run that systemd describes in the environment of ExecStopPost (systemd.exec).

    ``is_recorded``: the callback is enabled, so a run that has left nothing in its folder has not started.
    """
    folder = RunFolder(Path(environment["RUNTIME_DIRECTORY"]))
    status = environment.get("EXIT_STATUS", "")
    has_exited = environment.get("EXIT_CODE") == "exited"
    exit_code = int(status) if has_exited else None
    saved = folder.read_run()
    return EndedRun(
        playbook=playbook,
        ended_at=time.time(),
        exit_code=exit_code,
        signal="" if has_exited else status,
        output=hide_secrets(scrub(folder.read_output())),
        saved=replace(saved, record=_without_quotes(saved.record)) if saved else None,
        may_have_started=folder.was_claimed or not is_recorded or exit_code == 0,
    )


def write_mail(run: EndedRun, service: Service) -> Mail:
    """Return the mail, with the pages that this run has made, and its output."""
    with run_clock.using(run.saved.zone if run.saved else None):
        attachments = []
        if run.saved and run.record and run.saved.status.location:
            attachments.append(Attachment(PAGE, "html", render(run.record)))
        if run.saved and run.saved.plan_page and run.saved.record["check_mode"]:
            attachments.append(Attachment(PLAN_PAGE, "html", run.saved.plan_page))
        if run.saved and run.saved.patch_page:
            attachments.append(Attachment(PATCH_PAGE, "html", run.saved.patch_page))
        attachments.append(Attachment(OUTPUT, "plain", run.output))
        return Mail(write_subject(run), write_body(run, service), attachments)


def _next_update() -> datetime | None:
    timer = read_update_timer(Path.cwd())
    return timer.monthly.next_after(datetime.now(UTC)) if timer else None


def _without_quotes(value: Any) -> Any:
    """Return a part of the record without what its errors quote from the site's files."""
    if isinstance(value, dict):
        return {key: _without_quotes(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_without_quotes(item) for item in value]
    return hide_quoted(value) if isinstance(value, str) else value


def _send(settings: MailSettings, mail: Mail, patience: Patience) -> list[NotDelivered]:
    """Send a mail, and return the errors. If the relay refuses its size or content, send it without attachments."""
    try:
        send_mail(settings, mail, patience)
    except NotDelivered as error:
        cause = error.__cause__
        is_too_large = isinstance(cause, smtplib.SMTPResponseException) and cause.smtp_code == _TOO_LARGE
        if not mail.attachments or not (is_too_large or isinstance(cause, smtplib.SMTPDataError)):
            return [error]
        shorter = _with_remark(replace(mail, attachments=()), f"The attachments are missing: {error.message}")
        return [error, *_send(settings, shorter, patience)]
    return []


def _with_remark(mail: Mail, remark: str) -> Mail:
    return replace(mail, body=f"{mail.body}\n{remark}\n")


def _describe(error: HostError) -> str:
    return f"{error.message}. What to do: {error.remedy}."
