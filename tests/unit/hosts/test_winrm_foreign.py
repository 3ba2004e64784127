# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables of Ansible's own connections winrm and psrp: each is used or named, and none is ignored."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible.playbook.play_context import PlayContext
from ansible.plugins.loader import connection_loader
from ansible_collections.mailops.exchange.plugins.connection import winrm
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.ansible_winrm_options import (
    PREFIX,
    PSRP,
    PSRP_SETTINGS,
    SETTINGS,
    translate_options,
)


def taken(own: dict[str, Any] | None = None, **theirs: Any) -> dict[str, Any]:
    return translate_options({f"{PREFIX}{name}": value for name, value in theirs.items()}, own or {})


@pytest.mark.parametrize(
    ("theirs", "means"),
    [
        ({"transport": "kerberos"}, {"transport": "kerberos"}),
        ({"transport": ["NTLM"]}, {"transport": "ntlm"}),
        ({"transport": "ssl", "cert_pem": "/a.pem"}, {"transport": "certificate", "certificate_pem": "/a.pem"}),
        ({"scheme": "HTTPS"}, {"scheme": "https"}),
        ({"server_cert_validation": "ignore"}, {"cert_validation": "ignore"}),
        ({"ca_trust_path": "legacy_requests"}, {}),
        ({"ca_trust_path": "/ca.pem"}, {"ca_trust_path": "/ca.pem"}),
        ({"message_encryption": "never", "scheme": "https"}, {"message_encryption": "auto", "scheme": "https"}),
        ({"kerberos_delegation": "yes"}, {"kerberos_delegation": True}),
        ({"kinit_mode": "manual"}, {"has_ticket": True}),
        ({"connection_timeout": "60"}, {"operation_timeout": 60, "read_timeout": 70}),
        ({"operation_timeout_sec": 20, "read_timeout_sec": "30"}, {"operation_timeout": 20, "read_timeout": 30}),
        ({"transport": "", "scheme": None, "kinit_args": []}, {}),
    ],
)
def test_what_means_the_same_is_taken_over(theirs: dict[str, Any], means: dict[str, Any]) -> None:
    assert taken(**theirs) == means


@pytest.mark.parametrize(
    ("theirs", "name", "words"),
    [
        ({"transport": "basic"}, "transport", "would give the password to the server"),
        ({"transport": "credssp"}, "transport", "set mailops_exchange_transport"),
        ({"transport": "kerberos,ntlm"}, "transport", "no second logon"),
        ({"transport": "ssl"}, "transport", "set mailops_exchange_transport"),
        ({"message_encryption": "never"}, "message_encryption", "always encrypted"),
        ({"server_cert_validation": "no"}, "server_cert_validation", "write validate or ignore"),
        ({"kerberos_delegation": "maybe"}, "kerberos_delegation", "write true or false"),
        ({"operation_timeout_sec": "1m"}, "operation_timeout_sec", "a number of seconds"),
        ({"proxy": "http://proxy:3128"}, "proxy", "without a proxy"),
        ({"realm": "EXAMPLE.COM"}, "realm", "name@EXAMPLE.COM"),
        ({"kinit_cmd": "/opt/kinit"}, "kinit_cmd", "a kinit of your own"),
        ({"server_cert_validaton": "ignore"}, "server_cert_validaton", "write ansible_winrm_server_cert_validation"),
    ],
)
def test_what_does_not_is_refused_by_its_name(theirs: dict[str, Any], name: str, words: str) -> None:
    with pytest.raises(Refused) as refused:
        taken(**theirs)
    assert f"{PREFIX}{name}," in refused.value.message and words in refused.value.remedy


def test_a_setting_of_this_collection_wins() -> None:
    """A variable that other servers need can therefore stay, even if it would be refused."""
    assert taken({"transport": "ntlm"}, transport="basic", scheme="https") == {"scheme": "https"}


def test_every_variable_of_ansibles_own_connection_is_known() -> None:
    """The variables for host, port, account and password are options of this connection, too."""
    source = Path(connection_loader.find_plugin("ansible.builtin.winrm")).read_text(encoding="utf-8")
    text = source.partition('DOCUMENTATION = """')[2].partition('"""')[0]
    theirs = {
        variable["name"].removeprefix(PREFIX)
        for option in yaml.safe_load(text)["options"].values()
        for variable in option.get("vars", ())
        if variable["name"].startswith(PREFIX)
    }
    own = {
        variable["name"].removeprefix(PREFIX)
        for option in yaml.safe_load(winrm.DOCUMENTATION)["options"].values()
        for variable in option.get("vars", ())
    }
    assert len(theirs) > 10
    assert theirs - set(SETTINGS) - own == set()


def endpoint(more: dict[str, Any] | None = None, **psrp: Any) -> Any:
    """Return the endpoint of a host with these variables of psrp, and ``more`` others."""
    connection: Any = connection_loader.get("mailops.exchange.winrm", PlayContext())
    variables = {"inventory_hostname": "ex1", "ansible_user": "CONTOSO\\exadmin", "ansible_password": "secret"}
    connection.set_options(var_options=variables | (more or {}) | {PSRP + name: each for name, each in psrp.items()})
    return connection._endpoint("ex1")


@pytest.mark.parametrize(
    ("psrp", "remedy"),
    [
        ({"auth": "kerberos"}, "set mailops_exchange_transport"),
        ({"protocol": "https"}, "set mailops_exchange_scheme"),
        ({"cert_validation": "ignore"}, "set mailops_exchange_scheme: https"),
        ({"port": 5986}, "set mailops_exchange_port"),
        ({"host": "ex1.dmz.example"}, "set mailops_exchange_host"),
        ({"user": "CONTOSO\\other"}, "set mailops_exchange_user"),
        ({"message_encryption": "always"}, "set mailops_exchange_message_encryption"),
        ({"proxy": "socks5h://me:Zirkel@proxy:1080", "auth": "credssp"}, "make it empty"),
    ],
)
def test_what_psrp_would_do_otherwise_is_refused_by_its_name(psrp: dict[str, Any], remedy: str) -> None:
    with pytest.raises(Refused) as refused:
        endpoint(**psrp)
    assert all(PSRP + name in refused.value.message for name in psrp) and remedy in refused.value.remedy
    assert "Zirkel" not in refused.value.message + refused.value.remedy


@pytest.mark.parametrize(
    ("more", "psrp", "warned"),
    [
        ({}, {"auth": "ntlm", "protocol": "http", "port": "5985", "user": "exadmin@contoso.example", "proxy": ""}, []),
        ({"ansible_port": 5986}, {"protocol": "https", "cert_validation": "validate"}, []),
        ({"_extras": {"ansible_winrm_transport": "kerberos"}}, {"auth": "kerberos"}, []),
        ({"mailops_exchange_transport": "ntlm", "mailops_exchange_port": 80}, {"auth": "credssp", "port": 5986}, []),
        (
            {"ansible_port": 5985},
            {"cert_validation": "ignore", "read_timeout": 90},
            ["cert_validation", "read_timeout"],
        ),
    ],
)
def test_variables_of_psrp_that_lose_no_protection_can_stay(
    monkeypatch: pytest.MonkeyPatch, more: dict[str, Any], psrp: dict[str, Any], warned: list[str]
) -> None:
    said: list[str] = []
    monkeypatch.setattr(winrm.display, "warning", said.append)
    assert endpoint(more, **psrp) == endpoint(more)
    assert [text.split()[0].removeprefix(PSRP) for text in said] == warned


def test_every_variable_of_psrp_reaches_the_check() -> None:
    source = Path(connection_loader.find_plugin("ansible.builtin.psrp")).read_text(encoding="utf-8")
    declared = {each["name"] for each in yaml.safe_load(winrm.DOCUMENTATION)["options"]["psrp"]["vars"]}
    assert {PSRP + name for name in PSRP_SETTINGS} == declared >= {*re.findall(rf"name: ({PSRP}\w+)", source)}
