# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The systemd service that runs a playbook and mails its result."""

import json
import os
from collections.abc import Mapping, Sequence
from dataclasses import asdict
from pathlib import Path

from .mail_settings import MailSettings
from .run_folder import OUTPUT, VARIABLE

_MAILER = (
    "from ansible import constants; from ansible.plugins.loader import init_plugin_loader; init_plugin_loader();"
    " from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.after_run import main;"
    " main(constants.CALLBACKS_ENABLED)"
)
"""Finds the collection as Ansible does, by the folder's ansible.cfg, but reads neither inventory nor vault."""

# In a unit, $$ is the shell's $, and %i is the name of the playbook. No script contains a path: each gets them as
# arguments, so they are quoted for systemd alone.
_RUN = (
    f'exec </dev/null > >(trap "" TERM INT HUP; exec tee "$$RUNTIME_DIRECTORY/{OUTPUT}") 2>&1;',
    f'export {VARIABLE}="$$RUNTIME_DIRECTORY"; cd "$$1" && shift && exec "$$@"',
)
_MAIL = (
    f'log="$$RUNTIME_DIRECTORY/{OUTPUT}"; folder=$$1 python=$$2 base_python=$$3 mailer=$$4; shift 4;',
    '(cd "$$folder" && exec "$$python" -P -c "$$mailer" "$$@") </dev/null 2>>"$$log"; code=$$?;',
    f"if [ $$code = 0 ] || [ $$code = {os.EX_TEMPFAIL} ]; then exit $$code; fi;",
    '"$$base_python" -I -c "import ssl" </dev/null || base_python=python3;',
    'cut -c2- | "$$base_python" -I - "$$RUNTIME_DIRECTORY" "$$1" "$$2"; exit 1',
)


def service_unit(
    *,
    account: str,
    folder: Path,
    python: Path,
    ansible_playbook: Path,
    mail: MailSettings,
    arguments: Sequence[str] = (),
    environment: Mapping[str, str] | None = None,
    site_paths: Sequence[str] = (),
) -> str:
    """Return the text of a templated service: ``NAME@apply.service`` runs ``mailops.exchange.apply``.

    ``python``: the interpreter that has Ansible, such as ``sys.executable``. All paths are absolute.
    ``mail``: for the mail that says that the folder or its environment is broken. All others go by the folder's file.
    ``arguments``: for ansible-playbook, such as ``--vault-password-file``. Everybody can read a unit, so no secret.
    ``site_paths``: files and folders that the runs need, besides the folder and those in the environment.
    """
    variables = [f"{name}={value}" for name, value in (environment or {}).items()]
    in_environment = [path for value in (environment or {}).values() for path in value.split(os.pathsep)]
    command = [str(ansible_playbook), *arguments]
    by_hand = ["env", *variables, *command] if variables else command
    run_arguments = [*map(_argument, [str(folder), *command]), "mailops.exchange.%i"]
    mail_arguments = [
        *map(_argument, [str(folder), str(python), str(python.resolve()), _MAILER]),
        "%n",
        *map(_argument, [json.dumps(asdict(mail)), *by_hand]),
    ]

    lines = [
        "[Unit]",
        "Description=Exchange updates: %i",
        "# A shutdown stops the run first, so that its mail still gets out.",
        "Wants=network-online.target",
        "After=network-online.target nss-lookup.target remote-fs.target postfix.service exim4.service sendmail.service",
        "",
        "[Service]",
        "Type=oneshot",
        f"User={account.replace('%', '%%')}",
        *(f"Environment={_quote(variable)}" for variable in variables),
        "SyslogIdentifier=%p-%i",
        "# Is empty when a run starts, and takes its output and its result.",
        "RuntimeDirectory=%p-%i",
        "RuntimeDirectoryMode=0700",
        "TimeoutStopSec=5min",
        "# Most other restrictions imply NoNewPrivileges, with which sendmail cannot write to its queue.",
        "PrivateTmp=yes",
        *(f"BindPaths={_quote(f'-{path}')}" for path in _temporary_paths([str(folder), *site_paths, *in_environment])),
        "LimitCORE=0",
        _command("ExecStart", _RUN, run_arguments),
        "# Sends the mail, however the run has ended.",
        _command("ExecStopPost", _MAIL, mail_arguments),
        "# Sends it instead if the folder or its environment is broken.",
        *(f"StandardInputText=|{_escape(line)}" for line in _last_resort_lines()),
    ]
    return "\n".join(lines) + "\n"


def _temporary_paths(paths: Sequence[str]) -> list[str]:
    """Return those of the absolute paths that PrivateTmp would hide."""
    places = (Path(path).resolve() for path in paths if path.startswith("/"))
    return list(dict.fromkeys(str(place) for place in places if any(map(place.is_relative_to, ("/tmp", "/var/tmp")))))


def _command(key: str, script: Sequence[str], arguments: Sequence[str]) -> str:
    """Return the setting that runs a script of bash, with a line for each of its parts and arguments."""
    next_line = " \\\n  "
    return next_line.join([f"{key}=/bin/bash -c", f"'{next_line.join(script)}'", "%n", *arguments])


def _last_resort_lines() -> list[str]:
    source = Path(__file__).with_name("last_resort.py").read_text(encoding="utf-8")
    return [line for line in source[source.index("from __future__") :].splitlines() if line]


def _argument(text: str) -> str:
    """Quote an argument of a command, in which systemd would also replace variables."""
    return _quote(text.replace("$", "$$"))


def _quote(text: str) -> str:
    escaped = _escape(text).replace('"', '\\"')
    return f'"{escaped}"'


def _escape(text: str) -> str:
    """Escape what systemd would take for a specifier, an escape or the end of the line (systemd.syntax)."""
    text = text.replace("\\", "\\\\").replace("%", "%%")
    return "".join(character if character.isprintable() else _escape_bytes(character) for character in text)


def _escape_bytes(character: str) -> str:
    return "".join(f"\\x{byte:02x}" for byte in os.fsencode(character))
