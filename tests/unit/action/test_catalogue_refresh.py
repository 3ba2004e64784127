# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The task of the playbook catalogue, against servers on loopback and saved documents."""

import ssl
import subprocess
import threading
from itertools import chain, repeat

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import guide_sources
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.guide_file import as_text

from ...support.data.update_guide import (
    JUNE,
    RTM,
    TUESDAYS,
    WINDOWS,
    document,
    guide_of,
    half_year,
    refresh,
    service,
    set_today,
)

pytestmark = pytest.mark.ci

TEXT = as_text(guide_of(half_year()))
ROWS = [*JUNE, (WINDOWS, "9900106", "10.0.20348.6600")]


@pytest.fixture
def file(tmp_path, monkeypatch):
    set_today(monkeypatch)
    return tmp_path / "builds.yml"


def test_only_the_months_are_requested_and_the_file_is_written_once(file):
    with service(half_year()) as (address, requests):
        assert refresh(address, file, check_mode=True)["changed"]
        assert not file.exists()
        assert requests == [f"/cvrf/{name}" for name in TUESDAYS]
        assert [refresh(address, file)["changed"] for _run in range(2)] == [True, False]
    assert file.read_text() == TEXT


def test_saved_documents_give_the_same_file(file, capsys):
    for name, content in half_year().items():
        (file.parent / f"{name}.xml").write_bytes(content)
    (file.parent / "notes.txt").touch()
    assert refresh(file.parent, file)["changed"]
    assert file.read_text() == TEXT
    assert "notes.txt" in capsys.readouterr().out


BAD_ANSWERS = {
    "2027-Jun is missing": 404,
    "HTTP 503": 503,
    "it is empty": b"",
    "it is JSON": b'{"DocumentTitle": {}}',
    "DOCTYPE": b"<!DOCTYPE html><html/>",
    "no CVRF": b"<html/>",
    "incomplete": half_year()["2027-Jun"][:-20],
    "answers with the document 2027-May": half_year()["2027-May"],
    "does not have the updates": document("2027-Jun", JUNE),
    "of its Patch Tuesday": document("2027-Jun", ROWS, "June 2027 Early Security Updates"),
    "already has: 15.2.2562.64": document("2027-Jun", ROWS[1:]),
    "already has: 20348.6600": document("2027-Jun", [*JUNE, (WINDOWS, "9900105", "10.0.20348.6500")]),
}


@pytest.mark.parametrize("words", BAD_ANSWERS)
def test_a_bad_answer_leaves_the_old_file(file, words):
    file.write_text(TEXT)
    with service(half_year() | {"2027-Jun": BAD_ANSWERS[words]}) as (address, _requests):
        result = refresh(address, file)
    assert result["failed"]
    assert words in result["msg"]
    assert result["remedy"]
    assert file.read_text() == TEXT


def test_a_row_that_is_no_longer_understood_is_named_and_keeps_its_build(file, capsys):
    file.write_text(TEXT)
    june = document("2027-Jun", [(RTM, "5999905", "soon"), *ROWS[1:]])
    with service(half_year() | {"2027-Jun": june}) as (address, _requests):
        results = [refresh(address, file) for _run in range(2)]
    assert [(result["changed"], bool(result["warnings"])) for result in results] == [(True, True), (False, True)]
    assert "2027-Jun lists KB5999905 (no build) for Exchange SE RTM" in capsys.readouterr().out
    assert "15.2.2562.64" in file.read_text()
    assert "unclear:" in file.read_text()


def redirect(target):
    return [f"HTTP/1.0 302 Found\r\nLocation: {target}\r\n\r\n".encode()]


def test_silence_ends_a_download(file, monkeypatch):
    monkeypatch.setattr(guide_sources, "SILENCE", 0.1)
    with service({"2026-Dec": None}) as (address, _requests):
        assert "timed out" in refresh(address, file)["msg"]


@pytest.mark.parametrize(
    ("start", "piece"),
    [
        (b"HTTP/1.0 200 OK\r\nServer: ", b"x"),
        (b"", b"HTTP/1.1 100 Continue\r\n\r\n"),
        (b"HTTP/1.0 200 OK\r\n\r\n<cvrfdoc>", b" "),
    ],
    ids=["header", "continue", "document"],
)
def test_an_answer_that_trickles_has_an_end(file, monkeypatch, start, piece):
    monkeypatch.setattr(guide_sources, "DURATION", 0.1)
    has_ended = threading.Event()

    def trickle():
        yield start
        while not has_ended.wait(0.01):
            yield piece

    with service({"2026-Dec": trickle()}) as (address, _requests):
        result = refresh(address, file)
        has_ended.set()
    assert "longer than" in result["msg"]


def test_a_redirect_is_followed_without_reading_its_endless_body(file):
    endless = chain(redirect("moved?key=1"), repeat(bytes(65536)))
    answers = half_year() | {"2027-Jun": endless, "moved?key=1": half_year()["2027-Jun"]}
    with service(answers) as (address, _requests):
        assert refresh(address, file)["changed"]
        assert file.read_text() == TEXT


def test_redirects_have_an_end(file):
    with service({"2026-Dec": redirect("2026-Dec")}) as (address, _requests):
        assert "redirects more than 10 times" in refresh(address, file)["msg"]


@pytest.mark.parametrize("text", ["harmful: {}\n", "[defaults]\nforks = 5\n", f"{TEXT}harmful: {{}}\n"])
def test_another_file_is_not_replaced(file, text):
    file.write_text(text)
    with service(half_year()) as (address, requests):
        assert refresh(address, file)["failed"]
    assert file.read_text() == text
    assert requests == []


def test_the_proxy_of_the_environment_is_used(file, monkeypatch):
    with service({}) as (address, direct), service(half_year()) as (proxy, passed):
        monkeypatch.setenv("no_proxy", "")
        monkeypatch.setenv("http_proxy", proxy)
        assert refresh(address, file)["changed"]
    assert direct == []
    assert passed[0] == f"{address}/cvrf/2026-Dec"


def test_the_certificate_is_verified_with_the_systems_authorities(file, monkeypatch):
    command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out own.pem"
    command += " -subj /CN=test -addext subjectAltName=IP:127.0.0.1"
    subprocess.run(command.split(), cwd=file.parent, check=True, capture_output=True)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(file.parent / "own.pem", file.parent / "key.pem")
    with service(half_year(), tls) as (address, _requests):
        assert "SSL_CERT_FILE" in refresh(address, file)["remedy"]
        monkeypatch.setenv("SSL_CERT_FILE", str(file.parent / "own.pem"))
        assert refresh(address, file)["changed"]
    with service(half_year(), tls) as (secure, _requests), service(half_year()) as (plain, plain_requests):
        for target, is_followed in ((secure, True), (plain, False)):
            with service({name: redirect(f"{target}/cvrf/{name}") for name in TUESDAYS}, tls) as (mirror, _requests):
                assert ("is up to date" if is_followed else "without TLS") in refresh(mirror, file)["msg"]
    assert plain_requests == []


def test_an_address_with_a_password_or_without_tls_is_refused(file, monkeypatch):
    with service(half_year()) as (address, requests):
        result = refresh(address.replace("//", "//me:secret@"), file)
        assert result["failed"]
        assert "secret" not in str(result)
        monkeypatch.setattr(guide_sources, "_LOOPBACK", ())
        assert "not an https address" in refresh(address, file)["msg"]
    assert requests == []
