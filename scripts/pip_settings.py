# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read pip's settings without pip, which a Python may lack.

As a program, it ends with 0 if they say where packages come from: a site's own index, its proxy, or no index at all.
"""

import configparser
import os
import sys
from pathlib import Path


def pip_setting(name: str) -> str:
    """Return a setting of pip, or "". A later file overrides an earlier one, as in pip's page "Configuration"."""
    files = configparser.RawConfigParser()
    files.read(_configuration_files())
    keys = [(section, key) for section in ("install", "global") for key in (name, name.replace("-", "_"))]
    in_files = [files.get(section, key, fallback="") for section, key in keys]
    in_environment = os.environ.get(f"PIP_{name.upper().replace('-', '_')}")
    return next(filter(None, [in_environment, *in_files]), "")


def _configuration_files() -> list[str | Path]:
    chosen = os.environ.get("PIP_CONFIG_FILE", "")
    if chosen == os.devnull:
        return []
    shared = [Path(folder, "pip/pip.conf") for folder in os.environ.get("XDG_CONFIG_DIRS", "/etc/xdg").split(":")]
    config_home = os.environ.get("XDG_CONFIG_HOME") or Path.home() / ".config"
    own = [Path.home() / ".pip/pip.conf", Path(config_home, "pip/pip.conf")]
    return [*shared, "/etc/pip.conf", *own, Path(sys.prefix, "pip.conf"), chosen]


def has_own_source() -> bool:
    """Return whether pip does not go straight to the public index."""
    try:
        return any(map(pip_setting, ("index-url", "proxy", "no-index")))
    except configparser.Error, ValueError:
        # pip says what is wrong with its file. This error may quote a password.
        return True


if __name__ == "__main__":
    sys.exit(0 if has_own_source() else 1)
