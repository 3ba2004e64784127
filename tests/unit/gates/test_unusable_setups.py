# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The check ``package`` for a command line or an answer file with which Setup cannot run."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer import answer_file
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.model import TrialNeeds
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import (
    estate,
    failing,
    judged,
    row,
    view_of,
)


def refused_hosts(given: dict[str, Any]) -> set[str]:
    return {host for gate, host in failing(judged(given)) if gate == "package"}


@pytest.mark.parametrize("keys", [{"command": "/q /p:Canary"}, {"command": " -q"}, {"command": "x", "extract": "/x"}])
def test_a_line_that_begins_with_a_switch_is_refused_where_it_would_run(keys: dict[str, str]) -> None:
    given = estate()
    given["updates"][0] |= keys
    given["hosts"]["mbx1"]["exchange"] |= {"service_pack": 2, "build": 7638}
    assert refused_hosts(given) == {"n1", "n2"}
    finding = row(judged(given), "package", "n1")
    assert '"{package}"' in finding["remedy"]
    assert "Canary" not in str(finding)
    assert refused_hosts(given | {"setup_method": "operator"}) == set()
    assert refused_hosts(given | {"replaced_steps": {"n1": ["install_update"]}}) == {"n2"}


def test_a_wrapper_needs_no_placeholder() -> None:
    given = estate()
    given["updates"][0]["command"] = r"\\fs\tools\install.cmd /q"
    assert refused_hosts(given) == set()


@pytest.mark.parametrize(("text", "refused"), [("$ANSIBLE_VAULT;1.1;AES256\n3132\n", {"mbx1"}), ("3132", set())])
def test_a_vaulted_answer_file_is_refused_where_setup_would_get_it(
    tmp_path: Path, text: str, refused: set[str]
) -> None:
    (tmp_path / "sp2.ini").write_text(text)
    given = estate()
    update = given["updates"][0]
    update |= {"command": None, "answer_file": str(tmp_path / "sp2.ini")}
    given["own_packages"] = answer_file.answer_files_on_control_node([update])
    assert refused_hosts(given) == refused
    assert refused_hosts(given | {"setup_method": "operator"}) == set()
    # The digest of a plan that does not use the file still covers its content.
    assert answer_file.read(update) == text.encode()


def test_only_a_command_that_the_site_has_not_asked_for_yields_to_an_operator() -> None:
    given = estate() | {"setup_account": "CONTOSO\\other", "setup_account_complete": False}
    given["updates"][0]["command"] = '"{package}" /s'
    assert row(judged(given), "setup_account", "n1")["result"] == "failed"
    given["updates"][0]["operator_fallback"] = True
    finding = row(judged(given), "setup_account", "n1")
    assert finding["result"] == "warning"
    assert finding["by_operator"] == [given["updates"][0]["id"]]
    assert row(judged(given | {"setup_method": "command"}), "setup_account", "n1")["result"] == "failed"


def test_a_resumed_server_tries_its_account_only_if_an_operator_could_take_over() -> None:
    given = estate()
    given["hosts"]["mbx1"]["installations"] = {given["updates"][0]["id"]: {"phase": "armed"}}
    given["updates"][0]["command"] = '"{package}" /s'

    def needs() -> TrialNeeds | None:
        view = view_of(hosts=given["hosts"], controllers={}, directory=None, updates=given["updates"], now=0)
        return view.trial_needs("mbx1")

    assert needs() is None
    given["updates"][0]["operator_fallback"] = True
    assert needs() == TrialNeeds(updates=[], account=True, answer_file=False)
