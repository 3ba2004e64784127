# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""ansible-playbook imports before a fork what an earlier worker has needed, and nothing else."""

import subprocess
import sys

import pytest

RUN = """
import os, sys
from importlib import import_module
from ansible.plugins.loader import init_plugin_loader

init_plugin_loader()
UTILS = "ansible_collections.mailops.exchange.plugins.plugin_utils"
warm_up = import_module(f"{UTILS}.actions.warm_up")
warm_up.warm_up()
for needed in ("hosts.winrm.copying", "up_to_2003.hosts.rpc.session"):
    if not os.fork():
        import_module(f"{UTILS}.{needed}")
        warm_up.save_imports()
        os._exit(0)
    os.wait()
    was_loaded = f"{UTILS}.{needed}" in sys.modules
    warm_up.warm_up()
    print(was_loaded, f"{UTILS}.{needed}" in sys.modules, "impacket" in sys.modules)
"""


@pytest.mark.ci
def test_the_code_for_smb_1_is_imported_only_after_a_worker_has_needed_it():
    done = subprocess.run([sys.executable, "-c", RUN], capture_output=True, text=True, timeout=600, check=True)
    assert done.stdout.splitlines() == ["False True False", "False True True"]
