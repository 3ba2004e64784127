# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables of Ansible's own connections winrm and psrp: each is used or named, and none is ignored."""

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
        ({"message_encryption": "never", "scheme": "https"}, {"scheme": "https"}),
        ({"transport": "kerberos,ntlm"}, {"transport": "negotiate"}),
        ({"transport": ["credssp", "kerberos"], "kinit_env_vars": ["KRB5_CONFIG"]}, {"transport": "kerberos"}),
        ({"kerberos_delegation": "yes"}, {"kerberos_delegation": True}),
        ({"kinit_mode": "manual"}, {"has_ticket": True}),
        ({"connection_timeout": "60"}, {"operation_timeout": 60, "read_timeout": 70}),
        ({"connection_timeout": 120, "read_timeout_sec": 70}, {"operation_timeout": 120, "read_timeout": 130}),
        ({"operation_timeout_sec": 20, "read_timeout_sec": "30"}, {"operation_timeout": 20, "read_timeout": 30}),
        ({"transport": "", "scheme": None, "kinit_args": []}, {}),
    ],
)
def test_equivalent_options_are_accepted(theirs: dict[str, Any], means: dict[str, Any]) -> None:
    assert taken(**theirs) == means


@pytest.mark.parametrize(
    ("theirs", "name", "words"),
    [
        ({"transport": "basic"}, "transport", "would send the password to the server"),
        ({"transport": "credssp"}, "transport", "set mailops_exchange_transport"),
        ({"transport": "ssl"}, "transport", "set mailops_exchange_transport"),
        ({"server_cert_validation": "no"}, "server_cert_validation", "write validate or ignore"),
        ({"kerberos_delegation": "maybe"}, "kerberos_delegation", "write true or false"),
        ({"operation_timeout_sec": "1m"}, "operation_timeout_sec", "a number of seconds"),
        ({"proxy": "http://proxy:3128"}, "proxy", "without a proxy"),
        ({"kinit_cmd": "/opt/kinit"}, "kinit_cmd", "runs no kinit"),
        ({"server_cert_validaton": "ignore"}, "server_cert_validaton", "write ansible_winrm_server_cert_validation"),
    ],
)
def test_unsupported_options_are_refused_by_name(theirs: dict[str, Any], name: str, words: str) -> None:
    with pytest.raises(Refused) as refused:
        taken(**theirs)
    assert f"{PREFIX}{name} is not supported" in refused.value.message
    assert words in refused.value.remedy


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
    ("psrp", "means"),
    [
        ({"auth": "kerberos", "negotiate_service": "host"}, {"auth": "kerberos", "kerberos_service": "host"}),
        ({"auth": "ntlm"}, {"scheme": "http", "port": 5985}),
        ({"protocol": "https"}, {"scheme": "https", "port": 5986, "cert_validation": True}),
        ({"cert_validation": "ignore"}, {"scheme": "https", "cert_validation": False}),
        ({"port": 8443}, {"scheme": "https", "port": 8443}),
        ({"user": "CONTOSO\\other"}, {"user": "CONTOSO\\other"}),
        ({"message_encryption": "always", "read_timeout": "90"}, {"message_encryption": "always", "read_timeout": 90}),
    ],
)
def test_variables_of_psrp_are_adopted(psrp: dict[str, Any], means: dict[str, Any]) -> None:
    found = endpoint(**psrp)
    assert {name: getattr(found, name) for name in means} == means


def test_the_own_port_is_not_used_with_the_protocol_of_another() -> None:
    assert endpoint({"mailops_exchange_port": 80}, port=5986).url == "http://ex1:80/wsman"
    assert endpoint({"mailops_exchange_port": 5986}, protocol="http").url == "https://ex1:5986/wsman"


def test_a_variable_of_winrm_does_not_weaken_one_of_psrp() -> None:
    assert endpoint({"_extras": {"ansible_winrm_transport": "kerberos"}}, auth="ntlm").auth == "kerberos"
    with pytest.raises(Refused, match=r"ansible_winrm_transport contradicts .* kerberos"):
        endpoint({"_extras": {"ansible_winrm_transport": "ntlm"}}, auth="kerberos")


def test_a_variable_without_effect_is_named(monkeypatch: pytest.MonkeyPatch) -> None:
    said: list[str] = []
    monkeypatch.setattr(winrm.display, "warning", said.append)
    assert endpoint(max_envelope_size=500000, message_encryption="never", proxy="") == endpoint()
    assert sorted(text.split()[0].removeprefix(PSRP) for text in said) == ["max_envelope_size", "message_encryption"]


def test_every_variable_of_psrp_is_known() -> None:
    source = Path(connection_loader.find_plugin("ansible.builtin.psrp")).read_text(encoding="utf-8")
    options = yaml.safe_load(winrm.DOCUMENTATION)["options"]
    assert {PSRP + name for name in PSRP_SETTINGS} == {each["name"] for each in options["psrp"]["vars"]}
    declared = {each["name"] for option in options.values() for each in option["vars"]}
    assert declared >= {*re.findall(rf"name: ({PSRP}\w+)", source)}
