# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Work that ansible-playbook does once, so that the workers that it forks for each task and host inherit the result."""

import codecs
import gc
import inspect
import sys
from contextlib import suppress
from functools import cache
from importlib import import_module
from itertools import islice
from types import SimpleNamespace

from ansible.plugins.loader import connection_loader, filter_loader, lookup_loader, shell_loader, test_loader

from ..cmdlets import result_fields
from ..exchange.catalogue import load as catalogue
from ..hosts import registry_fields, wmi_fields
from ..hosts.run_folder import RunFacts
from .ansible_config import temporary_folder
from .logon.kerberos import load_kerberos_configuration

RPC_IS_USED = "a host has the connection rpc"
"""A fact of the run. Only a worker learns a host's connection, which may be a template."""
_IMPORTED_BY_WORKERS = "the modules that the workers have imported"
_OWN_PACKAGE = __name__.rpartition(".actions.")[0]
_INHERITED = SimpleNamespace(count=0)
"""The number of modules at the last warm-up. ``sys.modules`` has later ones at its end."""


def warm_up() -> None:
    """Load what the workers use. This is called for each action, before its first task."""
    _load_common_parts()
    run_facts = RunFacts(temporary_folder())
    if run_facts.knows(RPC_IS_USED):
        connection_loader.get("mailops.exchange.rpc", class_only=True)
    for name in sorted(_saved_imports(run_facts) - sys.modules.keys()):
        import_module(name)
    _INHERITED.count = len(sys.modules)
    # What is loaded stays to the end. A search for garbage would copy its pages, which the workers share.
    gc.freeze()


def save_imports() -> None:
    """Save which of the collection's modules this worker has imported, so that later workers inherit them.

    ansible-playbook imports no others, so a run without legacy servers never gets the code for SMB 1.
    """
    run_facts = RunFacts(temporary_folder())
    saved = _saved_imports(run_facts)
    # Reading the names of the inherited modules would copy their pages.
    newest = list(islice(reversed(sys.modules), max(0, len(sys.modules) - _INHERITED.count)))
    imported = {name for name in newest if name.startswith(_OWN_PACKAGE)}
    if not imported <= saved:
        run_facts.save(_IMPORTED_BY_WORKERS, "\n".join(saved | imported).encode())


def _saved_imports(run_facts: RunFacts) -> set[str]:
    return set((run_facts.load(_IMPORTED_BY_WORKERS) or b"").decode().split())


@cache
def _load_common_parts() -> None:
    # The workers log on, and playbooks of users do not begin with `start_check`.
    with suppress(Exception):
        load_kerberos_configuration()
    connection_loader.get("mailops.exchange.winrm", class_only=True)
    filter_loader.get("mailops.exchange.setting")
    test_loader.get("failed")
    lookup_loader.get("ansible.builtin.vars", class_only=True)
    shell_loader.get("ansible.builtin.sh", class_only=True)
    for encoding in ("ascii", "cp437", "utf-16-be", "utf-16-le"):
        codecs.lookup(encoding)
    # The first cipher of a process builds a table of all ciphers, and each NTLM logon needs one.
    with suppress(ImportError):  # The sanity test `import` hides this library.
        from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes

        Cipher(algorithms.AES(bytes(16)), modes.CBC(bytes(16))).encryptor()
    catalogue.builtin_updates()
    for table in (registry_fields, result_fields, wmi_fields):
        table.fields()
    # For a loop without items, Ansible reads the stack. The first reading resolves the paths of all modules.
    inspect.stack()
