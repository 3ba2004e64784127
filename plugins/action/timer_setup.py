# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: write the vault, the settings and the units of systemd for unattended updates, or remove them."""

import stat
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from ansible.utils.vars import load_extra_vars

from ..plugin_utils.actions.base.action import ControlAction
from ..plugin_utils.actions.logon.password_prompt import is_prompted
from ..plugin_utils.actions.settings.setting_variables import place_of
from ..plugin_utils.actions.settings.variable_sources import VariableSources
from ..plugin_utils.actions.timer import timer_context, timer_questions
from ..plugin_utils.actions.timer.timer_vault import VaultKey, choose_key, read_vault
from ..plugin_utils.files import limits
from ..plugin_utils.hosts.errors import Refused
from ..plugin_utils.settings.first_inventory import CONFIGURATION
from ..plugin_utils.timer import git_ignore, mail_settings, root_script, setup_report, site_variables, units
from ..plugin_utils.timer.answers import ANSWERS_FILE, Answers, answers_text, read_answers
from ..plugin_utils.timer.configuration import with_password_file
from ..plugin_utils.timer.delivery import send_test_mail
from ..plugin_utils.timer.file_changes import WantedFile, pending_changes, read_bytes, write_changes
from ..plugin_utils.timer.generated_files import read_existing, refuse_foreign
from ..plugin_utils.timer.schedule import Schedule, make_schedule
from ..plugin_utils.timer.service import service_unit
from ..plugin_utils.timer.site_variables import CATALOGUE, END, OVERRIDES, PASSWORD, START, UPDATE, OwnVariable
from ..plugin_utils.wording.wrapping import wrap_text

_OTHER_PASSWORDS = (
    "ansible_ssh_pass",
    "ansible_ssh_password",
    "ansible_winrm_pass",
    "ansible_winrm_password",
    "mailops_exchange_password",
)
"""A connection that knows one of these prefers it to ansible_password."""
_KEY_VARIABLES = (
    "ansible_psrp_certificate_key_pem",
    "ansible_winrm_cert_key_pem",
    "mailops_exchange_certificate_key_pem",
    "ansible_ssh_private_key_file",
    "ansible_private_key_file",
)
"""With one of these, a server needs no password."""
_LOGON_VARIABLES = (PASSWORD, *_OTHER_PASSWORDS, *_KEY_VARIABLES)
_NO_BUILDS_YET = "# The playbook mailops.exchange.catalogue writes Microsoft's current builds here.\n"
_NO_BUILDS = (
    "The timer asks for the newest update, but does not read Microsoft's current builds. Unless you refresh them"
    " yourself, apply and verify can fail from the next Patch Tuesday on. To read them, add -e timer_catalogue=yes."
)
_NO_OVERRIDE = (
    "The check backup_system_state stays in force. Within the last day before each window, somebody has to run"
    " ansible-playbook mailops.exchange.confirm -e backup=system_state. To override the check instead, add"
    """ -e "timer_override_reason='YOUR REASON'"."""
)


class ActionModule(ControlAction):
    """Checks everything and sends the test mail before it writes the first file."""

    def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
        """Set up the timer, or remove it."""
        self._folder = Path.cwd()
        self._account = timer_context.account_of_runs(self._folder)
        timer_context.check_variables(load_extra_vars(self._loader))
        timer_context.check_configuration(self._folder)
        group = str(self._setting(self._task_variables, "hosts"))
        self._sources = VariableSources(self._task_variables["hostvars"], self._loader, self._templar, group)
        self._installed = units.read_installed(self._folder)
        self._settings_file = self._sources.folder / site_variables.SETTINGS_FILE
        self._vault_file = self._sources.folder / site_variables.VAULT_FILE
        self._stored_vault = read_vault(self._vault_file, self._loader)
        self._saved_answers = read_answers(self._folder)
        has_mail = (self._folder / mail_settings.MAIL_FILE).exists()
        self._saved_mail = mail_settings.read_mail_settings(self._folder) if has_mail else None
        for path in self._files_with_header():
            refuse_foreign(path, read_existing(path))
        return self._remove() if options["state"] == "absent" else self._set_up(options)

    def _set_up(self, options: dict[str, Any]) -> dict[str, Any]:
        own_variables = {name: self._sources.read(name) for name in (START, END, UPDATE, OVERRIDES, CATALOGUE)}
        own_variables[PASSWORD] = self._sources.read(PASSWORD, stronger_names=_OTHER_PASSWORDS)
        now = datetime.now(UTC)
        key = choose_key(self._folder, self._loader)
        answers = timer_questions.Interview(options, self._saved_answers, own_variables, now).complete_answers()
        environment = timer_context.service_environment(answers.environment, downloads=answers.catalogue)
        answers = replace(answers, environment=environment)
        start = answers.start or own_variables[START].text
        end = answers.end or own_variables[END].text
        schedule = make_schedule(start, end, now, delay=answers.delay)
        settings = site_variables.timer_settings(answers, own_variables)
        answers = replace(answers, hidden={name: own_variables[name].items for name in settings})
        dates = setup_report.date_lines(schedule, now)
        tested: list[mail_settings.MailSettings] = []

        def try_out(mail: mail_settings.MailSettings) -> None:
            if mail not in (self._saved_mail, *tested) and not self._task.check_mode:
                send_test_mail(mail, dates)
                tested.append(mail)

        mail = timer_questions.complete_mail(options, self._saved_mail, try_out)
        password = self._new_password(own_variables[PASSWORD])

        unit_files = self._unit_files(answers, schedule, mail, own_variables[CATALOGUE])
        script = root_script.install_script(self._folder, self._installed, unit_files)
        needs_root = not self._installed.are_current(unit_files)
        changes = pending_changes(
            [
                *self._link_to_group_file(),
                *self._vault_files(key, password),
                *self._settings_files(answers, settings),
                WantedFile(self._folder / mail_settings.MAIL_FILE, mail_settings.mail_file_text(mail)),
                *(WantedFile(path, unit_files.get(name)) for name, path in self._unit_paths().items()),
                *([WantedFile(self._folder / root_script.ROOT_SCRIPT, script)] if needs_root else []),
            ]
        )
        try_out(mail)
        if not self._task.check_mode:
            write_changes(changes)

        names = [*settings, PASSWORD] if password or self._stored_vault else [*settings]
        notices = [
            *self._notices(answers, own_variables, names),
            *_key_notices(key),
            *setup_report.machine_notices(self._folder, self._installed),
        ]
        lines = [
            *setup_report.change_lines(self._folder, changes, check_mode=self._task.check_mode),
            "",
            setup_report.window_line(start, end, schedule, now, delay=answers.delay),
            f"Updates: {answers.updates or own_variables[UPDATE].text}",
            *setup_report.backup_lines(answers, own_variables[OVERRIDES]),
            f"Microsoft's list of builds: {'read each month' if answers.catalogue else 'not read'}",
            f"Mail: to {', '.join(mail.recipients)} through {mail.relay}",
            *(["A test mail was sent."] if tested else []),
            "",
            *dates,
            *(["", "Please check:", *(f"  {notice}" for notice in notices)] if notices else []),
            "",
        ]
        if not needs_root:
            return self._finish([*lines, f"The timers {self._installed.name}@* are enabled."], changes)
        purpose = "The timers keep their old dates and units until" if self._installed.files else "Nothing runs until"
        return self._finish([*lines, f"{purpose} root has installed the new units."], changes, script)

    def _remove(self) -> dict[str, Any]:
        """Delete the timer's files, or leave that to root's script while timers may still start runs."""
        others = (self._vault_file, self._folder / mail_settings.MAIL_FILE, self._folder / ANSWERS_FILE)
        paths = [*self._files_with_header(), *others]
        kept_notice = "The vault's password file, its lines in ansible.cfg and .gitignore, and all records stay."

        script = ""
        wanted = [WantedFile(path, None) for path in paths]
        last_line = "This folder has no timer."
        if self._installed.files:
            script = root_script.removal_script(self._folder, self._installed.name, self._account, paths)
            wanted = [WantedFile(self._folder / root_script.ROOT_SCRIPT, script)]
            last_line = "The timers STILL RUN until root has removed them, with their settings and the stored password."
        elif hand_made := [timer for timer in self._installed.hand_made if timer in self._installed.enabled]:
            raise Refused(
                "this folder has timers that the playbook has not written",
                remedy=f"As root: systemctl disable --now {' '.join(hand_made)}",
            )

        changes = pending_changes(wanted)
        if not self._task.check_mode:
            write_changes(changes)
        lines = setup_report.change_lines(self._folder, changes, check_mode=self._task.check_mode)
        return self._finish([*lines, kept_notice, "", last_line], changes, script)

    def _finish(self, lines: Sequence[str], changes: Sequence[WantedFile], script: str = "") -> dict[str, Any]:
        """Show the page, with the command for root at its end if there is a script, and return the result."""
        page = [wrap_text(line, self._page_width()) for line in lines]
        command = ""
        if self._task.check_mode:
            page.append("Check mode: no file was changed, and no mail was sent.")
        elif script:
            command = root_script.root_command(self._folder, self._installed.name, script)
            page += ["Next, from an account that may use sudo, or as root without that word:", f"  {command}"]
        self._show("\n".join(page))
        return {"changed": bool(changes), "files": [str(file.path) for file in changes], "root_command": command}

    def _files_with_header(self) -> list[Path]:
        return [self._settings_file, *self._unit_paths().values(), self._folder / root_script.ROOT_SCRIPT]

    def _unit_paths(self) -> dict[str, Path]:
        names = units.possible_files(self._installed.name)
        return {name: self._folder / units.UNITS_FOLDER / name for name in names}

    def _link_to_group_file(self) -> Iterator[WantedFile]:
        """Yield a link to the file with the group's variables, which Ansible ignores beside a folder of its name."""
        folder = self._sources.folder
        if folder.is_file():
            raise Refused(f"{folder} is a file, but has to become a folder", remedy=f"Rename it to {folder.name}.yml.")
        if not folder.is_dir():
            for file in map(Path, self._loader.find_vars_files(str(folder.parent), folder.name)):
                yield WantedFile(folder / "linked.yml", limits.read(file), link_to=Path("..", file.name))

    def _unit_files(
        self, answers: Answers, schedule: Schedule, mail: mail_settings.MailSettings, catalogue: OwnVariable
    ) -> dict[str, str]:
        python, ansible_playbook = timer_context.programs(self._folder)
        service = service_unit(
            account=self._account,
            folder=self._folder,
            python=python,
            ansible_playbook=ansible_playbook,
            mail=mail,
            environment=answers.environment,
            site_paths=[str(path) for path in catalogue.items],
        )
        return units.unit_files(self._installed.name, self._folder, service, schedule, catalogue=answers.catalogue)

    def _new_password(self, own: OwnVariable) -> str:
        """Return the password to store, or an empty text if all servers have a logon. Raises Refused."""
        password = ""
        if is_prompted():
            # Ansible replaces the typed password with one that the inventory has for all hosts.
            for name, value in self._task_variables["hostvars"].raw_get("localhost").items():
                if name in (PASSWORD, *_OTHER_PASSWORDS):
                    raise Refused(
                        f"{name} in {place_of(value) or 'the inventory'} has priority over the password of -k",
                        remedy="Change it there, and leave out -k.",
                    )
            password = str.__str__(self._play_context.password or "")
        elif self._stored_vault or not self._servers_without_logon(own):
            return ""
        password = password or timer_questions.ask_password()
        if not password:
            raise Refused("the password is missing", remedy="Add -k, which prompts for it.")
        self._keep_secret([password])
        site_variables.check_password(own)
        return password

    def _servers_without_logon(self, password: OwnVariable) -> list[str]:
        without_password = [server for server, definition in password.of_servers.items() if not definition]
        return [server for server in without_password if not any(map(self._variable_reader(server), _KEY_VARIABLES))]

    def _vault_files(self, key: VaultKey, password: str) -> Iterator[WantedFile]:
        """Yield the vault, after the files that let Ansible open it, and that keep its password out of Git."""
        place = key.file.parent.resolve() / key.file.name
        if place.is_relative_to(self._folder) and not key.is_program:
            ignored = self._folder / git_ignore.GITIGNORE
            yield WantedFile(
                ignored, git_ignore.with_ignored(read_bytes(ignored) or b"", place.relative_to(self._folder))
            )
        if key.is_new:
            yield WantedFile(key.file, key.secret + b"\n", private=True)
        elif key.file.stat().st_mode & stat.S_IROTH and not key.is_program:
            raise Refused(f"every account can read {key.file}", remedy=f"Run chmod 600 {key.file}")
        if not key.is_configured:
            configuration = (self._folder / CONFIGURATION).resolve()
            key_path = setup_report.short_path(key.file, self._folder)
            yield WantedFile(configuration, with_password_file(limits.read(configuration), str(key_path)))
        text = site_variables.variables_text({PASSWORD: password})
        if password and text != self._stored_vault:
            yield WantedFile(self._vault_file, key.encrypt(text), private=True)

    def _settings_files(self, answers: Answers, settings: Mapping[str, Any]) -> Iterator[WantedFile]:
        builds = self._folder / site_variables.BUILDS_FILE
        if answers.catalogue and not builds.exists():
            # A missing catalogue file would stop the update, and the first download may fail.
            yield WantedFile(builds, _NO_BUILDS_YET)
        yield WantedFile(self._settings_file, site_variables.variables_text(settings) if settings else None)
        yield WantedFile(self._folder / ANSWERS_FILE, answers_text(answers))

    def _notices(self, answers: Answers, own: Mapping[str, OwnVariable], names: Sequence[str]) -> Iterator[str]:
        """Yield what the user should know about the inventory. ``names``: the variables in the timer's files."""
        has_own_override = site_variables.is_overridden(site_variables.SYSTEM_STATE, own[OVERRIDES])
        if not answers.override_reason and not has_own_override:
            yield _NO_OVERRIDE
        if not answers.catalogue and timer_questions.needs_builds(answers.updates or own[UPDATE].text):
            yield _NO_BUILDS
        controllers = self._hosts_of_group("controllers")
        if without_logon := [
            host for host in controllers if not any(map(self._variable_reader(host), _LOGON_VARIABLES))
        ]:
            hosts = ", ".join(without_logon)
            yield f"Only the Exchange servers get the stored password. Set ansible_password for {hosts}, too."
        if self._account == "root":
            yield "The timer's runs would have root rights, which they do not need. Prefer an ordinary account."
        if hidden := site_variables.hidden_definitions(names, own):
            listed = ", ".join(hidden).replace(f"{self._folder}/", "")
            yield f"The timer's files have priority over {listed}."


def _key_notices(key: VaultKey) -> Iterator[str]:
    """Yield who else can read an existing password file of the vault."""
    if key.is_new or key.is_program:
        return
    if git_ignore.is_tracked(key.file):
        yield (
            f"Git already has {key.file}. Remove it there (git rm --cached). If it was pushed with the vault, change"
            " the password of the Exchange account, and that of the vault (ansible-vault rekey)."
        )
    if key.file.stat().st_mode & stat.S_IRGRP:
        yield f"The members of its group can read {key.file}. Unless they need that, run chmod 600 on it."
