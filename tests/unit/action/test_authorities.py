# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The certificate of an authority, as saved by Windows, a browser or an administrator."""

import ssl
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding, pkcs7

from ansible import constants
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.folders import authorities
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.tests.support.services.certificate_authority import Authority

PEM = Authority().pem
CERTIFICATE = x509.load_pem_x509_certificate(PEM)


@pytest.fixture(autouse=True)
def own_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(constants, "DEFAULT_LOCAL_TMP", str(tmp_path))


@pytest.mark.parametrize(
    "data",
    [
        PEM,
        b"Contoso CA\r\n" + PEM.replace(b"\n", b"\r\n"),
        CERTIFICATE.public_bytes(Encoding.DER),
        pkcs7.serialize_certificates([CERTIFICATE], Encoding.DER),
        pkcs7.serialize_certificates([CERTIFICATE], Encoding.PEM),
        b"\xff\xfe" + PEM.decode().encode("utf-16-le"),
    ],
    ids=["pem", "with-words", "der", "pkcs7-der", "pkcs7-pem", "utf-16"],
)
def test_each_form_is_trusted(tmp_path: Path, data: bytes) -> None:
    path = tmp_path / "ca.cer"
    path.write_bytes(data)
    context = ssl.create_default_context(cafile=authorities(str(path), "ca_file"))
    assert context.get_ca_certs(binary_form=True) == [CERTIFICATE.public_bytes(Encoding.DER)]


def test_a_file_in_the_right_form_is_taken_where_it_is(tmp_path: Path) -> None:
    (tmp_path / "ca.pem").write_bytes(PEM)
    assert authorities(str(tmp_path / "ca.pem"), "ca_file") == str(tmp_path / "ca.pem")


@pytest.mark.parametrize("data", [b"", b"a certificate", b"-----BEGIN PRIVATE KEY-----\n", bytes(range(256))])
def test_a_file_without_one_is_refused_by_its_setting(tmp_path: Path, data: bytes) -> None:
    (tmp_path / "ca.pem").write_bytes(data)
    with pytest.raises(Refused, match=r"ca_file names .*ca\.pem, which contains no certificate"):
        authorities(str(tmp_path / "ca.pem"), "ca_file")
