# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which servers sign SMB 1, and what follows for one that does not."""

from collections.abc import Iterator

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.shares import why_share_is_unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import DoesNotSign, Unreachable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.lost_contact import is_silence
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import Endpoint, RpcSession
from ansible_collections.mailops.exchange.tests.support.sessions import rpc_lab
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_sessions import DirectRpcSession, servers


@pytest.fixture(scope="module")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    with rpc_lab.lab_with_one_host(tmp_path_factory.mktemp("lab"), speed=0) as running:
        yield running


def session_to(lab: Lab, server_signs: str, **options: str) -> DirectRpcSession:
    server = servers(lab)("n1")
    server.signing = server_signs
    endpoint = Endpoint("n1", f"{lab.world.prefix}\\exadmin", lab.password("exadmin"), **options)
    return DirectRpcSession(endpoint, server, lambda: False)


@pytest.mark.parametrize("server_signs", ["on_demand", "enabled", "required"])
def test_a_server_that_can_sign_does(lab: Lab, server_signs: str) -> None:
    with session_to(lab, server_signs) as session:
        assert session.free_space("C:")
        assert session.link().wire.signing


@pytest.mark.parametrize("server_signs", ["never", "hangs_up"])
def test_a_server_that_cannot_sign_is_refused_with_both_ways_past(lab: Lab, server_signs: str) -> None:
    with session_to(lab, server_signs) as session, pytest.raises(DoesNotSign) as refused:
        session.link()
    assert "EnableSecuritySignature" in refused.value.remedy
    assert "-e mailops_exchange_signing=when_possible" in refused.value.remedy
    assert not is_silence(refused.value)


@pytest.mark.parametrize(
    ("server_signs", "is_signed"), [("never", False), ("hangs_up", False), ("on_demand", False), ("enabled", True)]
)
def test_when_possible_demands_nothing(lab: Lab, server_signs: str, is_signed: bool) -> None:
    with session_to(lab, server_signs, signing="when_possible") as session:
        assert session.free_space("C:")
        assert session.link().wire.signing is is_signed


@pytest.mark.parametrize("server_signs", ["never", "hangs_up"])
def test_a_host_that_has_signed_in_this_run_is_waited_for_and_never_used_unsigned(lab: Lab, server_signs: str) -> None:
    with session_to(lab, "on_demand") as first, session_to(lab, server_signs) as later:
        first.link()
        later.run_facts = first.run_facts
        with pytest.raises(Unreachable, match="has signed in this run") as lost:
            later.link()
    assert is_silence(lost.value)


def test_a_file_server_that_cannot_sign_is_refused() -> None:
    estate = {"speed": 0, "update": [], "hosts": {"n1": {}, "old": {"os": "2000"}}}
    with Lab(complete(estate)) as lab:
        account = f"{lab.world.prefix}\\exadmin", lab.password("exadmin")
        way = {"share_address": lab.world.hosts["old"].address, "share_port": lab.smb_port}
        problems = {
            signing: why_share_is_unreadable(
                RpcSession(Endpoint("n1", *account, signing=signing, **way)), r"\\old\C$\WINNT", *account
            )
            for signing in ("required", "when_possible")
        }
    assert "old does not sign" in problems["required"]
    assert "mailops_exchange_signing: when_possible" in problems["required"]
    assert problems["when_possible"] == ""
