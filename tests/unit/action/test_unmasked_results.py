# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Results for callbacks: parts that Ansible masks are restored, except for secrets."""

from pathlib import Path
from typing import Any

import pytest

from ansible import constants
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import unmasked_results
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.check import GivenVariable

RESULT: dict[str, Any] = {"changed": True, "digest": "3f91c", "port": 25, "msg": "1 server, as S3cret or Zirkel-17"}


def masked(value: Any) -> Any:
    """Mask values of an encrypted file as Ansible does."""
    if isinstance(value, dict):
        return {masked(key): masked(each) for key, each in value.items()}
    if isinstance(value, bool):
        return value
    text = str(value)
    for secret in ("1", "25", "S3cret", "Zirkel-17"):
        text = text.replace(secret, "$REDACTED$")
    return value if text == str(value) else text


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr(constants, "DEFAULT_LOCAL_TMP", str(tmp_path))
    monkeypatch.setattr(unmasked_results, "mask_secrets", masked)
    return tmp_path


def test_a_callback_gets_the_whole_result_without_secrets(folder: Path) -> None:
    variables = {
        "ansible_password": trust_as_template("{{ vault_exadmin }}"),
        "vault_exadmin": "Zirkel-17",
        "mailops_exchange_directory": {"password": "S3cret"},
        "mailops_exchange_mail_port": 25,
    }
    given = unmasked_results.store_unmasked_result(
        RESULT, variables, Templar(loader=DataLoader(), variables=variables), "ex1"
    )
    (file,) = folder.iterdir()
    assert file.stat().st_mode & 0o077 == 0

    seen = {**masked(given), "changed": False, "_ansible_no_log": False}
    for last in (False, True):
        found = unmasked_results.load_unmasked_result(seen, last=last)
        assert found["digest"] == "3f91c"
        assert found["port"] == 25
        assert found["changed"] is False
        assert found["msg"] == "1 server, as ******** or ********"
        assert found["_ansible_delegated_vars"] == {"ansible_delegated_host": "ex1"}
        assert unmasked_results.KEY not in found

    assert not [*folder.iterdir()]
    assert unmasked_results.load_unmasked_result(seen) is seen


def test_what_is_not_hidden_is_handed_over_by_ansible_alone(folder: Path) -> None:
    result = {"changed": False, "msg": "Nothing to hide"}
    assert unmasked_results.store_unmasked_result(result, {}, None, "") is result
    assert unmasked_results.load_unmasked_result(result) is result
    assert not [*folder.iterdir()]
    assert unmasked_results.load_unmasked_result({unmasked_results.KEY: "../../etc/passwd"}) == {
        unmasked_results.KEY: "../../etc/passwd"
    }


def test_the_notice_names_what_need_not_be_encrypted(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    vault, open_file = folder / "vault.yml", folder / "all.yml"
    vault.write_text("$ANSIBLE_VAULT;1.1;AES256\n00\n", encoding="utf-8")
    open_file.write_text("a: 1\n", encoding="utf-8")
    settings = [
        GivenVariable("mailops_exchange_mail_port", 25, file=str(vault)),
        GivenVariable("mailops_exchange_lanes", 1, file=str(open_file)),
        GivenVariable("mailops_exchange_share_password", "1", file=str(vault)),
    ]
    assert unmasked_results.masking_notice(settings).endswith("encrypted files, and not mailops_exchange_mail_port.")
    monkeypatch.setattr(unmasked_results, "mask_secrets", str)
    assert unmasked_results.masking_notice(settings) == ""
