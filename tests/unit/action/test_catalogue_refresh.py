# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The task of the playbook catalogue, against servers on loopback and saved documents."""

from __future__ import annotations

import ssl
import subprocess

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import guide_sources
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.guide_file import as_text

from ..exchange.guide import JUNE, TUESDAYS, WINDOWS, document, guide_of, half_year, refresh, service, set_today

TEXT = as_text(guide_of(half_year()))
ROWS = [*JUNE, (WINDOWS, "9900106", "10.0.20348.6600")]


@pytest.fixture
def file(tmp_path, monkeypatch):
    set_today(monkeypatch)
    return tmp_path / "builds.yml"


def test_only_the_months_are_requested_and_the_file_is_written_once(file):
    with service(half_year()) as (address, requests):
        assert refresh(address, file, check_mode=True)["changed"] and not file.exists()
        assert requests == [f"/cvrf/{name}" for name in TUESDAYS]
        assert [refresh(address, file)["changed"] for _run in range(2)] == [True, False]
    assert file.read_text() == TEXT


def test_saved_documents_give_the_same_file(file, capsys):
    for name, content in half_year().items():
        (file.parent / f"{name}.xml").write_bytes(content)
    (file.parent / "notes.txt").touch()
    assert refresh(file.parent, file)["changed"] and file.read_text() == TEXT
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
    "2027-Jun does not have": document("2027-Jun", ROWS, revised="2027-06-07"),
    "already has: 15.2.2562.64": document("2027-Jun", ROWS[1:]),
    "already has: 20348.6600": document("2027-Jun", [*JUNE, (WINDOWS, "9900105", "10.0.20348.6500")]),
}


@pytest.mark.parametrize("words", BAD_ANSWERS)
def test_a_bad_answer_leaves_the_old_file(file, words):
    file.write_text(TEXT)
    with service(half_year() | {"2027-Jun": BAD_ANSWERS[words]}) as (address, _requests):
        result = refresh(address, file)
    assert result["failed"] and words in result["msg"] and result["remedy"]
    assert file.read_text() == TEXT


@pytest.mark.parametrize(
    ("limit", "seconds", "answer", "words"),
    [("SILENCE", 0.1, None, "timed out"), ("DURATION", -1, b"<", "longer than")],
)
def test_a_download_has_an_end(file, monkeypatch, limit, seconds, answer, words):
    monkeypatch.setattr(guide_sources, limit, seconds)
    with service({"2026-Dec": answer}) as (address, _requests):
        assert words in refresh(address, file)["msg"]


@pytest.mark.parametrize("text", ["harmful: {}\n", "[defaults]\nforks = 5\n", f"{TEXT}harmful: {{}}\n"])
def test_another_file_is_not_replaced(file, text):
    file.write_text(text)
    with service(half_year()) as (address, requests):
        assert refresh(address, file)["failed"]
    assert (file.read_text(), requests) == (text, [])


def test_the_proxy_of_the_environment_is_used(file, monkeypatch):
    with service({}) as (address, direct), service(half_year()) as (proxy, passed):
        monkeypatch.setenv("no_proxy", "")
        monkeypatch.setenv("http_proxy", proxy)
        assert refresh(address, file)["changed"]
    assert (direct, passed[0]) == ([], f"{address}/cvrf/2026-Dec")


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


def test_an_address_with_a_password_or_without_tls_is_refused(file, monkeypatch):
    with service(half_year()) as (address, requests):
        result = refresh(address.replace("//", "//me:secret@"), file)
        assert result["failed"] and "secret" not in str(result)
        monkeypatch.setattr(guide_sources, "_LOOPBACK", ())
        assert "not an https address" in refresh(address, file)["msg"]
    assert requests == []
