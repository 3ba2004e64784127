# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The collection does not patch ansible-core or another library, because all plays of a control node share them."""

import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
#: An exception in the table of docs/development/design.md.
GUARDED_OUTPUT = {
    f"sys.{stream} {method}"
    for stream in ("stdout", "stderr", "__stdout__", "__stderr__")
    for method in ("write", "flush")
}

# It needs its own process, because this one has already imported the collection.
COMPARE = r"""
import ast
import sys
import types
from concurrent.futures import ProcessPoolExecutor, ThreadPoolExecutor  # The module adds each at its first use.
from contextlib import suppress
from importlib import import_module
from multiprocessing import get_context
from pathlib import Path

import ansible.cli  # Without it the collection takes this for a program that only reads documentation.
from ansible.plugins.loader import filter_loader, init_plugin_loader, lookup_loader, shell_loader, test_loader
from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes

COLLECTION = Path(sys.argv[1])


def import_collection():
    "Import each file of the collection, and return the names of all modules that are loaded then."
    for file in sorted(COLLECTION.glob("plugins/**/*.py")):
        parts = file.relative_to(COLLECTION).with_suffix("").parts
        import_module(".".join(("ansible_collections.mailops.exchange", *parts)).removesuffix(".__init__"))
    return [name for name in sys.modules if not name.startswith(("ansible_collections", "__m"))]


def list_attributes():
    "Return the attributes of the modules of others, of their classes, functions and objects, and their tables."
    found = {}
    for name in set(libraries) & set(sys.modules):
        found[name] = vars(sys.modules[name]).copy()
        for key, value in found[name].items():
            if isinstance(value, dict):
                found[f"{name}.{key}[]"] = value.copy()
            elif hasattr(value, "__dict__") and not isinstance(value, types.ModuleType):
                found[f"{name}.{key}"] = dict(vars(value))
    return found


def resolved(value):
    "Return what a lazy import stands for, because its first use replaces it."
    if isinstance(value, types.LazyImportType):
        with suppress(ImportError):
            return value.resolve()
    return value


init_plugin_loader()
# With the first plugin of a kind, Ansible notes the folders in which it searches.
filter_loader.get("default")
test_loader.get("failed")
lookup_loader.get("ansible.builtin.vars", class_only=True)
shell_loader.get("ansible.builtin.sh", class_only=True)
# Another process finds out which libraries the collection loads: they have to be loaded before the comparison.
with ProcessPoolExecutor(1, get_context("fork")) as other:
    libraries = other.submit(import_collection).result()
for name in libraries:
    with suppress(ImportError):
        import_module(name)
for module in list(sys.modules.values()):
    getattr(module, "__file__", None)  # Some modules of cryptography save each attribute at its first use.
Cipher(algorithms.AES(bytes(16)), modes.CBC(bytes(16))).encryptor()  # The first cipher uses many of them.
ast.unparse(ast.Pass())  # The first call imports a class into the module.
before = list_attributes()
import_collection()
after = list_attributes()
missing = object()
for owner, attributes in before.items():
    # What is new in a table replaces nothing, and re forgets patterns by itself.
    is_table, now = owner.endswith("[]"), after.get(owner, {})
    for name in () if owner.startswith("re._cache") else attributes if is_table else attributes | now:
        old, new = resolved(attributes.get(name, missing)), resolved(now.get(name, missing))
        # Python saves the annotations of a class when somebody asks for them.
        if old is not new and not str(name).startswith("__annotat"):
            print(owner, name)
"""


def list_replacements(collections: Path) -> set[str]:
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(collections), "PYTHONPATH": str(collections)}
    command = [sys.executable, "-c", COMPARE, collections / "ansible_collections/mailops/exchange"]
    done = subprocess.run(command, capture_output=True, text=True, env=environment)
    assert done.returncode == 0, done.stderr
    return set(done.stdout.splitlines())


def test_importing_the_collection_replaces_nothing_outside() -> None:
    assert list_replacements(ROOT / ".cache" / "tree") == GUARDED_OUTPUT


def test_a_lazy_import_hides_no_replacement_and_its_use_is_none(tmp_path: Path) -> None:
    (tmp_path / "library.py").write_text("lazy from colorsys import hls_to_rgb, rgb_to_hls\n")
    plugins = tmp_path / "ansible_collections/mailops/exchange/plugins"
    plugins.mkdir(parents=True)
    (plugins / "planted.py").write_text(
        "import library\n"
        "lazy import netrc\n"
        "library.hls_to_rgb(0, 0, 0)\n"
        "library.rgb_to_hls = print\n"
        "netrc.netrc.authenticators = print\n"
    )
    assert list_replacements(tmp_path) == {"library rgb_to_hls", "netrc.netrc authenticators"}
