# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The connection by which a task asks another host than its own."""

from types import SimpleNamespace
from typing import Any

import pytest

from ansible.playbook.play_context import PlayContext
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.own_connection import (
    logs_on_alike,
    open_to_other_host,
)

ACCOUNT = {"ansible_user": "CONTOSO\\exadmin", "ansible_password": "secret"}
TEMPLAR: Any = SimpleNamespace(template=lambda value: value, copy_with_new_env=lambda **unused: TEMPLAR)
OTHER_HOSTS = {
    "as the task's host": ({}, "mailops.exchange.rpc", "CONTOSO\\exadmin"),
    "its own connection": (
        {"ansible_connection": "mailops.exchange.winrm"},
        "mailops.exchange.winrm",
        "CONTOSO\\exadmin",
    ),
    "Ansible's connection": ({"ansible_connection": "winrm"}, "mailops.exchange.winrm", "CONTOSO\\exadmin"),
    "its own account": ({"ansible_user": "CONTOSO\\other"}, "mailops.exchange.rpc", "CONTOSO\\other"),
}


def to_other_host(variables: dict[str, Any]) -> Any:
    of_host = {"inventory_hostname": "n2", "ansible_host": "n2.contoso.example", **variables}
    return open_to_other_host("mailops.exchange.rpc", PlayContext(), of_host, ACCOUNT, TEMPLAR)


@pytest.mark.parametrize(("variables", "transport", "user"), OTHER_HOSTS.values(), ids=OTHER_HOSTS)
def test_the_connection_to_another_host(variables: dict[str, Any], transport: str, user: str) -> None:
    connection = to_other_host(variables)
    assert connection.transport == transport
    assert connection.get_option("remote_addr") == "n2.contoso.example"
    assert connection.get_option("remote_user") == user


@pytest.mark.parametrize("name", ["local", "no_such_connection"])
def test_another_host_without_a_usable_connection(name: str) -> None:
    assert to_other_host({"ansible_connection": name}) is None


WINRM = {"ansible_connection": "mailops.exchange.winrm"}
STRICT = {"ansible_winrm_scheme": "https", "ansible_winrm_transport": "kerberos"}


@pytest.mark.parametrize("name", ["winrm", "mailops.exchange.winrm"])
def test_another_host_is_asked_as_strictly_as_its_variables_say(name: str) -> None:
    endpoint = to_other_host({"ansible_connection": name, **STRICT})._endpoint("n2")
    assert (endpoint.url, endpoint.auth) == ("https://n2:5986/wsman", "kerberos")


def test_a_host_with_rpc_ignores_the_variables_of_winrm() -> None:
    assert to_other_host(STRICT).transport == "mailops.exchange.rpc"


LOGONS = {
    "both by RPC": ({}, {}, True),
    "both strict": (WINRM | STRICT, WINRM | STRICT, True),
    "another account": (WINRM, WINRM | {"ansible_user": "CONTOSO\\other"}, True),
    "only the play is strict": (WINRM | STRICT, WINRM, False),
    "only the play checks the certificate": (
        WINRM | STRICT,
        WINRM | STRICT | {"ansible_winrm_server_cert_validation": "ignore"},
        False,
    ),
    "another channel": (WINRM, {}, False),
}


@pytest.mark.parametrize(("own", "other", "expected"), LOGONS.values(), ids=LOGONS)
def test_which_logons_are_alike(own: dict[str, Any], other: dict[str, Any], expected: bool) -> None:
    assert logs_on_alike(to_other_host(own), to_other_host(other)) is expected
