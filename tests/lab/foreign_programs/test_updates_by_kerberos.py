# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole updates with a real KDC: lost connections, a changed password, and tickets that end."""

import time
from datetime import UTC, datetime, timedelta

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.kerberos import has_ticket
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

from ...support.services import kdc
from .kerberos_lab import domain_of

pytest.importorskip("gssapi", reason="Kerberos' libraries are not there (make kerberos)")
pytest.importorskip("krb5", reason="Kerberos' libraries are not there (make kerberos)")
pytestmark = pytest.mark.skipif(bool(kdc.missing() or not kdc.program("kinit")), reason="MIT Kerberos is not installed")

ESTATE = {"speed": 0, "update": "exchange-2026-10-su", "hosts": {"ex1": {"product": "se", "setup": {"minutes": 30}}}}
MOMENTS = {
    "installer": lambda host, call: host.installing and "exit.txt" in call and "Winmgmt" in call,
    "restart": lambda host, call: "shutdown" in call and " -r" in call,
}


def lab_in(folder, **options):
    return bench(complete(ESTATE), folder, **{"wire": True, "imitated": True, **options})


def once_during(moment, lab, act):
    """Act after the first call of one of the ``MOMENTS``. Return a list that then has this call."""
    calls = []

    def observe(kind, _facts):
        if kind == "call" and not calls:
            call = lab.world.journal.entries[-1]["call"]
            if MOMENTS[moment](lab.world.hosts["ex1"], call):
                calls.append(call)
                act()

    lab.world.observers.append(observe)
    return calls


def assert_updated(lab, run):
    lab.settle()
    assert run.outcome == "done", run.record["problems"]
    assert lab.world.referee.witness.state("ex1") == "in_service"
    assert lab.world.referee.report()["violations"] == []


def expire_ticket(domain):
    domain.kinit("2s")
    while has_ticket():
        time.sleep(0.2)
    # A ticket without a second left still counts for that second.
    time.sleep(1)


@pytest.mark.explore(release=["installer-True", "restart-True"])
@pytest.mark.parametrize(("moment", "is_kdc_known"), [("installer", True), ("installer", False), ("restart", True)])
def test_a_run_waits_for_the_network(tmp_path, moment, is_kdc_known):
    with lab_in(tmp_path) as lab, domain_of(lab, tmp_path) as domain:
        calls = once_during(moment, lab, lambda: domain.cut_network(20 * 60, is_kdc_known=is_kdc_known))
        assert_updated(lab, lab.run())
        assert calls
        assert not domain.outage_seconds


def test_a_run_waits_for_a_domain_controller_that_shuts_down(tmp_path):
    with lab_in(tmp_path) as lab, domain_of(lab, tmp_path) as domain:
        calls = once_during("restart", lab, lambda: domain.forget_user(600))
        assert_updated(lab, lab.run())
        assert calls
        assert not domain.seconds_without_user
        assert domain.count_wrong_passwords() == 0


def leave_the_logon_to_the_name(lab):
    del lab._inventory["all"]["children"]["exchange_servers"]["vars"]["mailops_exchange_transport"]


def test_name_at_realm_means_kerberos(tmp_path):
    with lab_in(tmp_path) as lab, domain_of(lab, tmp_path) as domain:
        leave_the_logon_to_the_name(lab)
        domain.cut_network(0, is_kdc_known=False)
        refused = lab.run("plan")
        assert "mailops_exchange_transport: ntlm" in str(refused.record["problems"])
        assert not any(call["host"] == "ex1" for call in refused.calls)

        domain.let_pass(0)
        assert_updated(lab, lab.run())


def test_a_mistyped_user_is_not_waited_for(tmp_path):
    with lab_in(tmp_path) as lab, domain_of(lab, tmp_path) as domain:
        domain.forget_user(30)
        assert "does not know the user" in str(lab.run("ready").record["problems"])
        assert domain.seconds_without_user


def test_a_kdc_that_is_silent_from_the_start_is_not_waited_for(tmp_path):
    with lab_in(tmp_path) as lab, domain_of(lab, tmp_path) as domain:
        domain.cut_network(60, is_kdc_known=True)
        run = lab.run("ready")
        assert "port 88" in str(run.record["problems"])
        assert domain.outage_seconds


def test_a_password_that_was_changed_during_the_outage_still_ends_the_wait(tmp_path):
    with lab_in(tmp_path) as lab, domain_of(lab, tmp_path) as domain:
        once_during("installer", lab, lambda: (domain.change_password(), domain.cut_network(600, is_kdc_known=True)))
        assert "the password is wrong" in str(lab.run().record["problems"])
        assert 1 <= domain.count_wrong_passwords() < 10


@pytest.mark.explore(release=["drop-125"])
@pytest.mark.parametrize("call", range(20, 290, 35))
@pytest.mark.parametrize("fault", ["drop", "refuse"])
def test_a_connection_fault_ends_as_with_ntlm(tmp_path, fault, call):
    faults = [{"host": "ex1", "on": f"call {call}", "do": fault, "times": 1}]
    with lab_in(tmp_path, faults=faults) as lab, domain_of(lab, tmp_path):
        first = lab.run()
        lab.settle()
        assert_updated(lab, first if first.outcome == "done" else lab.run())
    if first.outcome != "done":
        with lab_in(tmp_path / "ntlm", faults=faults) as lab:
            assert lab.run().outcome == first.outcome


def test_a_short_ticket_gets_a_warning_and_no_refusal(tmp_path, capsys):
    def warns(run):
        return "The Kerberos ticket ends" in " ".join([*run.said, capsys.readouterr().out])

    with lab_in(tmp_path, imitated=False) as lab, domain_of(lab, tmp_path, with_password=False) as domain:
        domain.kinit("10h")
        assert not warns(lab.run("ready"))
        domain.kinit("20m")
        tomorrow = {"mailops_exchange_start_after": (datetime.now(UTC) + timedelta(days=1)).isoformat("T", "minutes")}
        early = lab.run(extra=tomorrow, between=lambda kill: "The run waits" in " ".join(lab.said) and kill())
        assert early.killed
        assert warns(early)
        for playbook in ("ready", "apply"):
            run = lab.run(playbook)
            assert run.status == 0
            assert warns(run)
            assert "kinit" in run.record["plan"]["notices"][0]


@pytest.mark.explore(release=["kerberos"])
@pytest.mark.parametrize("logon", ["kerberos", "negotiate"])
def test_an_expired_ticket_is_named(tmp_path, logon):
    extra = {"mailops_exchange_transport": logon}
    with lab_in(tmp_path, extra=extra) as lab, domain_of(lab, tmp_path, with_password=False) as domain:
        domain.kinit("10h")
        once_during("installer", lab, lambda: expire_ticket(domain))
        assert "the ticket has expired" in str(lab.run().record["problems"])
        assert "ticket of kinit has expired" in str(lab.run().record["problems"])
        domain.kinit("10h")
        assert_updated(lab, lab.run())
