# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks doctor and ready say what keeps a server from its mail test, and send nothing."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils import health
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import HostError
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench
from ansible_collections.mailops.exchange.tests.support.sessions.mail_runner import RECIPIENT

MODERN = {
    "update": "exchange-2026-10-su",
    "hosts": {"ex1": {"product": "se"}, "ex2": {"product": "se"}, "adm1": {"product": "se", "role": "tools"}},
}
CLUSTER = {
    "update": "exchange2003-sp2",
    "hosts": {"n1": {"cluster": "mail"}, "n2": {"cluster": "mail"}},
    "clusters": {"mail": {"virtual_servers": {"EVS1": {"owner": "n1"}}}},
}
WITHOUT_SMTP = {"update": "exchange55-sp4", "hosts": {"old1": {"os": "2000", "product": "5.5", "service_pack": 3}}}
REFUSAL = "test message would not be accepted by SMTP"
Output = pytest.CaptureFixture[str]


def estate(servers: dict[str, Any], **keys: Any) -> dict[str, Any]:
    """Return a completed estate."""
    return complete({"speed": 0, "weather": "calm", **servers, **keys})


def reports(lab: Bench, capsys: Output, **settings: Any) -> tuple[str, str]:
    """Run both playbooks, which have to succeed. Return the doctor's output, and the last lines of ready."""
    extra = {f"mailops_exchange_{name}": value for name, value in settings.items()}
    doctor = lab.run("doctor", extra=extra)
    printed = " ".join(capsys.readouterr().out.split())
    ready = lab.run("ready", extra=extra)
    assert doctor.status == 0, printed
    assert "DOCTOR" in printed
    assert ready.status == 0, ready.record["problems"]
    assert ready.record["readiness"]["ready"]
    assert ready.record["problems"] == []
    assert [call for call in (*doctor.calls, *ready.calls) if call["channel"] == "smtp"] == []
    return printed, " ".join(summary(ready.record, "record.html"))


def test_a_closed_port_is_one_warning_for_all_servers_with_mail(tmp_path: Path, capsys: Output) -> None:
    with bench(estate(MODERN), tmp_path) as lab:
        port = lab.lab.smtp_port + 1
        doctor, ready = reports(lab, capsys, mail_test=RECIPIENT, mail_port=port)
    assert f"warning Mail test (ex1, ex2): the {REFUSAL} (it does not respond on port {port}" in doctor
    assert "3 of 3 servers ready" in doctor
    assert f"- ex1, ex2: The {REFUSAL} (it does not respond on port {port}" in ready


def test_a_virtual_server_is_asked_only_on_its_active_node(tmp_path: Path, capsys: Output) -> None:
    with bench(estate(CLUSTER, mail_test=RECIPIENT), tmp_path) as lab:
        doctor, ready = reports(lab, capsys, mail_test="somebody@elsewhere.example", mail_failure="continue")
    assert "Mail test (n1): on the virtual server mail/EVS1, the test address is rejected (it replies 550" in doctor
    assert f"- n1: On the virtual server mail/EVS1, the {REFUSAL} (it replies 550" in ready
    assert doctor.count("it replies 550") == ready.count("it replies 550") == 1


def test_a_server_without_a_system_mailbox_gets_the_reason(tmp_path: Path, capsys: Output) -> None:
    with bench(estate(MODERN), tmp_path) as lab:
        denied = [{"host": host, "on": "answer Get-Mailbox", "do": "refused", "times": 99} for host in ("ex1", "ex2")]
        lab.world.faults.load(denied)
        doctor, ready = reports(lab, capsys)
    for output in (doctor, ready):
        assert "flow cannot be tested (no health mailbox can be read: Get-Mailbox on " in output


@pytest.mark.parametrize(
    ("servers", "keys"),
    [
        (MODERN, {"mail_test": RECIPIENT}),
        (MODERN, {}),
        (CLUSTER, {}),
        (WITHOUT_SMTP, {"mail_test": RECIPIENT}),
    ],
    ids=["open port", "no address", "cluster", "no Internet Mail Service"],
)
def test_an_ordinary_site_gets_no_warning(
    tmp_path: Path, capsys: Output, servers: dict[str, Any], keys: dict[str, str]
) -> None:
    with bench(estate(servers, **keys), tmp_path) as lab:
        doctor, ready = reports(lab, capsys)
    assert "Mail test" not in doctor
    assert REFUSAL not in ready
    assert ("cannot be tested" in ready) == (servers is WITHOUT_SMTP)


def test_ready_says_that_nothing_can_trace_the_message_of_an_edge_server_alone(tmp_path: Path) -> None:
    with bench(
        estate(MODERN, hosts={"edge1": {"product": "se", "role": "edge"}}, mail_test=RECIPIENT), tmp_path
    ) as lab:
        ready = lab.run("ready")
    assert ready.record["readiness"]["ready"]
    assert "cannot be tested (no Mailbox server can be asked for the tracking logs)" in " ".join(ready.record["due"])


def test_a_server_that_cannot_be_asked_is_still_ready(
    tmp_path: Path, capsys: Output, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(*_arguments: object) -> None:
        raise HostError("access is denied")

    monkeypatch.setattr(health, "read_mail_servers", fail)
    with bench(estate(MODERN, mail_test=RECIPIENT), tmp_path) as lab:
        doctor, ready = reports(lab, capsys)
    assert "warning Mail test (ex1, ex2): this could not be checked: access is denied" in doctor
    assert "- ex1, ex2: The mail test could not be checked: access is denied" in ready


def test_the_doctor_warns_of_tracking_logs_that_cannot_be_read(tmp_path: Path, capsys: Output) -> None:
    fault = {"host": "ex1", "on": "answer Get-MessageTrackingLog", "do": "refused", "times": 99}
    with bench(estate(MODERN), tmp_path, faults=[fault]) as lab:
        doctor, _ready = reports(lab, capsys)
    assert "warning Mail test (ex1): this could not be checked: Get-MessageTrackingLog" in doctor


def test_ready_does_not_ask_a_server_that_it_could_not_read(tmp_path: Path) -> None:
    hosts = {"ex1": {"product": "se"}, "ex2": {"product": "se", "switched_off": True}}
    with bench(estate(MODERN, hosts=hosts), tmp_path) as lab:
        without_address = lab.run("ready")
        extra = {"mailops_exchange_mail_test": RECIPIENT, "mailops_exchange_mail_port": lab.lab.smtp_port + 1}
        with_address = lab.run("ready", extra=extra)
    assert with_address.status == without_address.status == 2
    assert with_address.record["problems"] == without_address.record["problems"]
    assert [task.partition(":")[0] for task in with_address.record["due"] if REFUSAL in task] == ["ex1"]
