# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name the vault's password file in an ansible.cfg, and leave everything else in it as it is."""

import re

_DEFAULTS = re.compile(rb"^[ \t]*\[defaults\][^\r\n]*(?P<newline>\r?\n|\Z)", re.MULTILINE)
_SETTING = re.compile(rb"^(?P<indent>[ \t]*)[^\s#;]", re.MULTILINE)


def with_password_file(configuration: bytes, password_file: str) -> bytes:
    """Return a configuration with ``vault_password_file`` as the first setting of its section."""
    setting = f"vault_password_file = {password_file}".encode()
    section = _DEFAULTS.search(configuration)
    if not section:
        return configuration + b"\n[defaults]\n" + setting + b"\n"
    newline = section["newline"] or b"\n"
    # A next line with a deeper indent would continue the value.
    following = _SETTING.search(configuration, section.end())
    indent = following["indent"] if following else b""
    before = configuration[: section.start("newline")]
    return before + newline + indent + setting + newline + configuration[section.end() :]
