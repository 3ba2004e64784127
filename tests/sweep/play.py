# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start `make sweep` in the environment that tests/conftest.py gives to the other tests."""

import os
import sys
import time
from pathlib import Path
from runpy import run_path


def main() -> int:
    for name in list(os.environ):
        if name.startswith(("ANSIBLE_", "MAILOPS_")) and name != "ANSIBLE_COLLECTIONS_PATH":
            del os.environ[name]
    os.environ.pop("PWD", None)
    os.environ["TZ"] = "UTC"
    time.tzset()
    os.umask(0o022)
    # The Makefile has put sitecustomize.py on the path, which hides the later security updates.
    last_release = run_path(str(Path(__file__).parents[1] / "utils/quick/last_release.py"))
    os.environ[last_release["VARIABLE"]] = last_release["LAST"]

    # Ansible reads the environment when it is imported, and the collection can be imported only through its loader.
    from ansible.plugins.loader import init_plugin_loader

    init_plugin_loader()
    from ansible_collections.mailops.exchange.tests.sweep import cli

    try:
        return cli.main(sys.argv[1:])
    except KeyboardInterrupt:
        print("Stopped. The same command continues.", file=sys.stderr)
        return 130


if __name__ == "__main__":
    sys.exit(main())
