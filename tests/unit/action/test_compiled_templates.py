# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The workers of a command share the code of the collection's templates, but no value, and nothing of a user."""

import json
import os
import subprocess
import sys

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.playbook_starts import APPLY
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT


def lines_of(program, *arguments):
    """Run a program as a user's installation does, without the caches of the tests."""
    environment = {name: value for name, value in os.environ.items() if name != "PYTHONPATH"}
    command = [sys.executable, "-c", program, *arguments]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=LIMIT, check=False)
    assert (done.returncode, done.stderr) == (0, "")
    return done.stdout.splitlines()


WORKERS = """
import json, os, pkgutil, sys
from importlib import import_module
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import init_plugin_loader
from ansible.template import Templar
from jinja2 import Environment

init_plugin_loader()
warm_up = import_module("ansible_collections.mailops.exchange.plugins.plugin_utils.actions.warm_up")
warm_up.warm_up()
ours, theirs = (DataLoader().load_from_file(file, trusted_as_template=True) for file in sys.argv[1:])
template, condition = ours[1]["check_mode"], ours[1]["tasks"][1]["when"][0]

compiled, searched = [], []
compile_text, search_folder = Environment.compile, pkgutil.iter_modules
Environment.compile = lambda *arguments: compiled.append(1) or compile_text(*arguments)
pkgutil.iter_modules = lambda *arguments, **options: searched.append(1) or search_folder(*arguments, **options)

for rehearsal, batch in (("no", ["ex1"]), ("yes", [])):
    if not os.fork():
        variables = {"ansible_check_mode": False, "mailops_exchange_rehearsal": rehearsal, "ansible_play_batch": batch}
        templar = Templar(variables=variables)
        found = {"values": [templar.template(template), templar.evaluate_conditional(condition)]}
        found |= {"compiled": len(compiled), "searched": len(searched), "theirs": templar.template(theirs["password"])}
        print(json.dumps(found), flush=True)
        os._exit(0)
    os.wait()
print(json.dumps([file.read_bytes().decode("latin-1") for file in warm_up.temporary_folder().iterdir()]))
"""


@pytest.mark.ci
def test_a_later_worker_compiles_none_of_our_texts_and_gets_its_own_values(tmp_path):
    site = tmp_path / "site.yml"
    site.write_text("password: \"{{ 'Secret-4711' | upper }}\"", encoding="utf-8")
    first, later, files = map(json.loads, lines_of(WORKERS, APPLY, site))
    assert first == {"values": [False, False], "compiled": 2, "searched": 0, "theirs": "SECRET-4711"}
    assert later == {"values": [True, True], "compiled": 0, "searched": 0, "theirs": "SECRET-4711"}
    assert len(files) == 2
    assert "4711" not in "".join(files)


FILTERS = """
import sys
from importlib import import_module
from ansible.plugins.loader import filter_loader, init_plugin_loader
from ansible.template import Templar, trust_as_template
from jinja2.defaults import DEFAULT_FILTERS


def functions():
    filters = Templar()._engine.environment.filters
    return {name: filters[name].__wrapped__ for name in DEFAULT_FILTERS}


init_plugin_loader()
before = functions()
import_module("ansible_collections.mailops.exchange.plugins.plugin_utils.actions.warm_up").warm_up()
print(functions() == before)
filter_loader.add_directory(sys.argv[1])
print(Templar().template(trust_as_template("{{ 'yes' | mailops.exchange.setting('rehearsal') | length }}")))
"""


@pytest.mark.ci
def test_each_filter_of_jinja_keeps_its_meaning_and_a_later_role_can_replace_one(tmp_path):
    plugin = "class FilterModule:\n    def filters(self):\n        return {'length': lambda value: f'own {value}'}\n"
    (tmp_path / "own.py").write_text(plugin, encoding="utf-8")
    assert lines_of(FILTERS, tmp_path) == ["True", "own True"]
