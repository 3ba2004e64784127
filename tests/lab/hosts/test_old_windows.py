# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The conformance tests that also hold for Windows 2000 and Server 2003, which have other channels and programs."""

import subprocess
import sys
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, ROOT

pytestmark = pytest.mark.ci

TESTS = (
    "test_logon.py::test_many_commands_in_one_shell",
    "test_logon.py::test_exit_codes_and_streams",
    "test_files.py::test_files",
    "test_files.py::test_of_several_writers_one_succeeds",
    "test_jobs.py::test_a_job_from_start_to_end",
    "test_jobs.py::test_a_failing_line_ends_the_job",
    "test_jobs.py::test_two_runs_at_the_same_time_start_it_once",
    "test_jobs.py::test_a_killed_job_is_an_interruption",
    "test_jobs.py::test_an_account_logs_on_as_for_a_job",
)
FIXTURES = "ansible_collections.mailops.exchange.tests.lab.hosts.old_windows"
#: The collection must be importable before pytest loads these fixtures.
PYTEST = "import sys, pytest, ansible.plugins.loader as loader; loader.init_plugin_loader(); sys.exit(pytest.main())"


def test_old_windows_passes_these_conformance_tests(tmp_path: Path) -> None:
    command = [sys.executable, "-c", PYTEST, "-q", "--disable-plugin-autoload", "-o", "addopts=--import-mode=importlib"]
    command += ["--noconftest", "-p", FIXTURES, "-p", "no:cacheprovider", f"--basetemp={tmp_path}/tests"]
    command += [f"tests/conformance/{test}" for test in TESTS]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=LIMIT, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    # One of them runs over both channels.
    assert f"{len(TESTS) + 1} passed" in done.stdout
