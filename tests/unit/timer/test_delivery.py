# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The mail settings, and how a mail reaches a real SMTP server or the local sendmail."""

import json
import socket
import ssl
import subprocess
from email import message_from_bytes, policy

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.delivery import (
    Attachment,
    Mail,
    NotDelivered,
    send_mail,
    send_test_mail,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.last_resort import Patience
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.mail_settings import (
    MAIL_FILE,
    mail_file_text,
    parse_mail_settings,
    read_mail_settings,
)
from ansible_collections.mailops.exchange.tests.support.services.mail_relay import Relay, attachments_of, body_of

ON_CALL = "oncall@contoso.example"
SENDER = "ansible@control.contoso.example"
HEADERS = {"Subject", "From", "To", "Date", "Message-ID", "Auto-Submitted", "MIME-Version", "Content-Type"}


@pytest.mark.parametrize(
    ("typed", "host", "port"),
    [
        ("", "", 25),
        ("Sendmail", "", 25),
        (" relay.contoso.example ", "relay.contoso.example", 25),
        ("10.0.0.25:587", "10.0.0.25", 587),
        ("[2001:DB8::25]:2525", "2001:db8::25", 2525),
    ],
)
def test_settings_are_read_as_they_were_stored(tmp_path, typed, host, port):
    settings = parse_mail_settings(f"{ON_CALL}; o'neil@contoso.example, {ON_CALL}", typed, SENDER)
    assert settings.recipients == (ON_CALL, "o'neil@contoso.example")
    assert settings.host == host
    assert settings.port == port
    (tmp_path / "timer").mkdir()
    (tmp_path / MAIL_FILE).write_text(mail_file_text(settings), encoding="utf-16")
    assert read_mail_settings(tmp_path) == settings


@pytest.mark.parametrize(
    ("typed", "message"),
    [
        ({"recipients": " , "}, "no recipient"),
        ({"recipients": f"On Call {ON_CALL}"}, "the recipient 'On' is not"),
        ({"recipients": "-oQ@contoso.example"}, "is not a mail address"),
        ({"sender": f"{SENDER}\nBcc: x@contoso.example"}, "the sender"),
        ({"relay": "smtp://relay"}, "not a host"),
        ({"relay": "relay:65536"}, "not a host"),
        ({"relay": "[1:2]"}, "not a host"),
        ({"require_tls": True}, "local sendmail"),
    ],
)
def test_bad_settings_are_refused(typed, message):
    with pytest.raises(Refused, match=message):
        parse_mail_settings(**{"recipients": ON_CALL, "sender": SENDER, **typed})


@pytest.mark.parametrize("content", ["{", "[]", json.dumps({"recipient": ON_CALL})])
def test_a_damaged_file_is_named(tmp_path, content):
    (tmp_path / "timer").mkdir()
    (tmp_path / MAIL_FILE).write_text(content, encoding="utf-8")
    with pytest.raises(Refused, match=MAIL_FILE):
        read_mail_settings(tmp_path)


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("ex1\r\nBcc: thief@contoso.example", "ex1 Bcc: thief@contoso.example"),
        ("ex1 =?utf-8?q?=0ABcc:_x?= failed", "ex1 =?utf-8?q?=0ABcc:_x?= failed"),
        ("Größe \u202e\x1b[2J \ud800 日本", "Größe [2J 日本"),
        ("ex1 failed: " + "long " * 30 + "end", "ex1 failed: " + "long " * 30 + "end"),
    ],
    ids=["line break", "encoded word", "control characters", "long"],
)
def test_text_from_servers_stays_text(text, shown):
    body = f"{text}\n.\nFrom here {'x' * 2000}\n"
    with Relay() as relay:
        send_mail(
            parse_mail_settings(ON_CALL, relay.address, SENDER),
            Mail(text, body, [Attachment("output.txt", "plain", body)]),
        )
    (mail,) = relay.mails
    assert mail["Subject"] == shown
    assert set(mail) == HEADERS
    assert relay.recipients == [[ON_CALL]]
    assert body_of(mail).split() == [*shown.split(), ".", "From", "here", "x" * 2000]
    assert attachments_of(mail)["output.txt"] == body.replace("\ud800", "?").replace("\r\n", "\n")


def test_a_refused_recipient_is_an_error_and_the_others_get_the_mail():
    with Relay() as relay, pytest.raises(NotDelivered, match=r"nobody@contoso.example: 550 5.1.1 User unknown"):
        send_test_mail(parse_mail_settings(["nobody@contoso.example", ON_CALL], relay.address, SENDER))
    assert relay.recipients == [[ON_CALL]]


def test_a_relay_that_is_down_is_named():
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        address = f"127.0.0.1:{closed.getsockname()[1]}"
        with pytest.raises(NotDelivered, match=f"{address} has not accepted the mail: .*refused"):
            send_test_mail(parse_mail_settings(ON_CALL, address, SENDER))


def test_tls_is_used_if_offered_and_verified_if_required(tmp_path, monkeypatch):
    certificate, key = tmp_path / "relay.pem", tmp_path / "relay.key"
    request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=relay -addext"
    files = ["subjectAltName=IP:127.0.0.1", "-out", certificate, "-keyout", key]
    subprocess.run(["openssl", *request.split(), *files], check=True, capture_output=True)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, key)
    with Relay(tls_context=tls) as relay, Relay() as plain:
        send_test_mail(parse_mail_settings(ON_CALL, relay.address, SENDER))
        required = parse_mail_settings(ON_CALL, relay.address, SENDER, require_tls=True)
        with pytest.raises(NotDelivered, match="certificate verify failed"):
            send_test_mail(required)
        with pytest.raises(NotDelivered, match="STARTTLS"):
            send_test_mail(parse_mail_settings(ON_CALL, plain.address, SENDER, require_tls=True))
        monkeypatch.setenv("SSL_CERT_FILE", str(certificate))
        send_test_mail(required)
    assert relay.encrypted == [True, True]
    assert plain.mails == []


def test_the_local_sendmail_gets_the_mail_and_its_error_is_shown(tmp_path, monkeypatch):
    sendmail = tmp_path / "sendmail"
    sendmail.write_text('#!/bin/sh\necho "$@" >"$0.arguments"; /bin/cat >"$0.mail"\n', encoding="utf-8")
    sendmail.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    settings = parse_mail_settings(ON_CALL, "sendmail", SENDER)
    send_test_mail(settings, ["Next run: Saturday"])
    assert (tmp_path / "sendmail.arguments").read_text(encoding="utf-8") == f"-i -f {SENDER} -- {ON_CALL}\n"
    mail = message_from_bytes((tmp_path / "sendmail.mail").read_bytes(), policy=policy.default)
    assert body_of(mail).endswith("Next run: Saturday\n")
    sendmail.write_text("#!/bin/sh\necho 'queue is full' >&2; exit 75\n", encoding="utf-8")
    with pytest.raises(NotDelivered, match="exit code 75 queue is full"):
        send_test_mail(settings)


@pytest.mark.parametrize(
    "typed",
    [
        f"On Call <{ON_CALL}>, b@contoso.example",
        f"Rossi, Anna <{ON_CALL}>; Müller <b@contoso.example>",
        f'"oncall@ home, 24/7" <{ON_CALL}> b@contoso.example',
        f"{ON_CALL}, B <b@contoso.example>",
        ["Rossi", f" Anna <{ON_CALL}>", "<b@contoso.example>"],
    ],
)
def test_a_display_name_is_left_out(typed):
    settings = parse_mail_settings(typed, sender=f"The Timer <{SENDER}>")
    assert settings.recipients == (ON_CALL, "b@contoso.example")
    assert settings.sender == SENDER


@pytest.mark.parametrize("busy", [ON_CALL, "DATA"])
def test_a_busy_relay_is_asked_again_but_not_for_ever(busy):
    with Relay() as relay:
        settings = parse_mail_settings(ON_CALL, relay.address, SENDER)
        relay.busy[busy] = 2
        send_mail(settings, Mail("a", "b"), Patience((0, 0)))
        relay.busy[busy] = 3
        with pytest.raises(NotDelivered, match="451") as caught:
            send_mail(settings, Mail("a", "b"), Patience((0, 0)))
    assert relay.recipients == [[ON_CALL]]
    assert "try again" in caught.value.remedy


def test_a_further_attempt_is_only_for_those_who_were_put_off():
    with Relay() as relay:
        relay.busy["b@contoso.example"] = 1
        settings = parse_mail_settings([ON_CALL, "nobody@contoso.example", "b@contoso.example"], relay.address, SENDER)
        with pytest.raises(NotDelivered, match=r"mail: nobody@contoso.example: 550 5.1.1 User unknown$"):
            send_mail(settings, Mail("a", "b"), Patience((0, 0)))
    assert relay.recipients == [[ON_CALL], ["b@contoso.example"]]


def test_a_relay_that_is_down_is_tried_again_and_a_permanent_error_is_not():
    patience = Patience((0,))
    with Relay() as relay, pytest.raises(NotDelivered, match="550"):
        send_mail(parse_mail_settings("nobody@contoso.example", relay.address, SENDER), Mail("a", "b"), patience)
    assert patience.pause()
    patience = Patience((0,))
    with socket.socket() as closed, pytest.raises(NotDelivered, match="refused"):
        closed.bind(("127.0.0.1", 0))
        send_mail(
            parse_mail_settings(ON_CALL, f"127.0.0.1:{closed.getsockname()[1]}", SENDER), Mail("a", "b"), patience
        )
    assert not patience.pause()
