# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Library versions that the collection requires: they match its requirements."""

import re
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts import libraries
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.smb import connection
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm import transport
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc import library
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.advice import advising

ROOT = Path(__file__).resolve().parents[3]
LINES = "\n".join(
    (ROOT / f"requirements{kind}.txt").read_text(encoding="utf-8") for kind in ("", "-legacy")
).splitlines()


def test_the_requirements_name_the_same_releases() -> None:
    wanted = {each.requirement for name, each in libraries.LIBRARIES.items() if name != "ansible-core"}
    assert wanted - set(LINES) == set()
    least = libraries.LIBRARIES["ansible-core"].min_version
    assert f'requires_ansible: ">={least}"' in (ROOT / "meta/runtime.yml").read_text(encoding="utf-8")


def test_the_recipe_that_pins_by_hash_has_all_that_an_execution_environment_needs() -> None:
    """It excludes the other lists, so a library that it lacks, or pins only for Windows, is not installed."""
    (command,) = re.findall(r"^tar .* > python.txt$", (ROOT / "docs/awx.md").read_text(encoding="utf-8"), re.MULTILINE)
    pins = "".join((ROOT / name).read_text(encoding="utf-8") for name in re.findall(r"requirements/\S+", command))
    lists = "".join(
        (ROOT / name).read_text(encoding="utf-8") for name in ("requirements.txt", "meta/ee-requirements.txt")
    )
    needed = {name.lower() for name in re.findall(r"^\w+", lists, re.MULTILINE)}
    assert {"tzdata", "tzlocal"} <= needed <= set(re.findall(r"^(\w+)==\S+ \\$", pins, re.MULTILINE))


def test_each_library_of_a_control_node_has_a_hash_and_only_the_legacy_list_has_impacket() -> None:
    for name in ("run", "kerberos", "legacy", "conformance", "collections", "awx", "uv"):
        text = (ROOT / f"requirements/{name}.txt").read_text(encoding="utf-8").replace("\\\n", "")
        pins = re.findall(r"^\w.*", text, re.MULTILINE)
        assert pins, name
        assert [pin for pin in pins if "--hash=sha256:" not in pin] == [], name
        assert any(pin.startswith("impacket==") for pin in pins) == (name == "legacy")


def test_each_lower_bound_is_the_release_that_the_tests_run_with() -> None:
    pins = dict(re.findall(r"(?m)^([\w-]+)==(\S+)", (ROOT / "requirements/dev.txt").read_text(encoding="utf-8")))
    bounds = dict(re.findall(r"(?m)^(\w+)>=([\d.]+)", "\n".join(LINES).lower()))
    bounds["ansible-core"] = libraries.LIBRARIES["ansible-core"].min_version
    assert bounds == {name: pins[name] for name in bounds}
    assert [name for name, library in libraries.LIBRARIES.items() if library.version_problem(pins[name])] == []


def test_each_role_requires_the_same_ansible_core() -> None:
    least = libraries.LIBRARIES["ansible-core"].min_version
    roles = {path.parts[-3]: path.read_text(encoding="utf-8") for path in ROOT.glob("roles/*/meta/main.yml")}
    assert "exchange_roll" in roles
    assert [name for name, text in roles.items() if f'min_ansible_version: "{least}"' not in text] == []


@pytest.mark.parametrize(
    ("module", "name"), [(transport, "pypsrp"), (connection, "smbprotocol"), (library, "impacket")]
)
def test_a_session_needs_its_library(monkeypatch: pytest.MonkeyPatch, module: object, name: str) -> None:
    """The error is one sentence with the command to install the library, even if an old version can be imported."""
    monkeypatch.setattr(libraries, "version_of", lambda each: "0.8.1")
    monkeypatch.setattr(module, "PROBLEM", libraries.problem(name))
    with pytest.raises(Refused, match=f"^the Python library {name} 0.8.1 is too old: ") as told:
        module.require()  # type: ignore[attr-defined]
    assert f"-m pip install '{libraries.LIBRARIES[name].requirement}'" in told.value.remedy
    monkeypatch.setattr(libraries, "version_of", lambda each: None)
    assert libraries.problem(name, ImportError("No module named x")).endswith("cannot be imported: No module named x")
    assert libraries.problem(name) == ""


def test_a_job_of_awx_needs_a_new_image_instead_of_pip():
    with advising(in_awx=True):
        remedy = libraries.install_remedy("impacket")
    assert "'impacket>=" in remedy
    assert "rebuild its image" in remedy
    assert "pip" not in remedy
