# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Certificates from a remote shell: even if one is odd, its expiry is read, or it is counted as unreadable."""

import base64
import warnings
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from functools import cache
from typing import Any

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding
from cryptography.x509.oid import NameOID
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.certificates import (
    AUTHENTICATION,
    Certificate,
    Uses,
    certificate_facts,
    decode,
    read,
    to_bytes,
    uses,
)

ENDS = datetime(2027, 12, 30, 14, 39, 8, tzinfo=UTC)
SERIAL = 0x55
# The version, which is 3, and after it the serial number.
NUMBERED = bytes.fromhex("a003020102 0201 55")
Parts = Sequence[tuple[x509.ObjectIdentifier, str]]
MAIL: Parts = ((NameOID.COMMON_NAME, "mail.contoso.example"),)


@cache
def key() -> ec.EllipticCurvePrivateKey:
    return ec.generate_private_key(ec.SECP256R1())


def made(parts: Parts = MAIL, names: list[x509.GeneralName] | None = None, ends: datetime = ENDS) -> bytes:
    """Return a self-signed certificate."""
    with warnings.catch_warnings(action="ignore"):  # about country codes that do not have two letters
        name = x509.Name([x509.NameAttribute(kind, value, _validate=False) for kind, value in parts])
    builder = x509.CertificateBuilder(name, name, key().public_key(), SERIAL)
    builder = builder.not_valid_before(ends - timedelta(days=1825)).not_valid_after(ends)
    if names is not None:
        builder = builder.add_extension(x509.SubjectAlternativeName(names), critical=False)
    return builder.sign(key(), hashes.SHA256()).public_bytes(Encoding.DER)


def test_what_a_certificate_says() -> None:
    data = made(names=[x509.DNSName("mail.contoso.example"), x509.RFC822Name("a@b.example"), x509.DNSName("ex1")])
    found = decode(data)
    thumbprint = x509.load_der_x509_certificate(data).fingerprint(hashes.SHA1()).hex().upper()
    assert found == Certificate(thumbprint, "CN=mail.contoso.example", ("mail.contoso.example", "ex1"), ENDS)


@pytest.mark.parametrize(
    ("parts", "subject"),
    [
        ([], ""),
        ([(NameOID.COMMON_NAME, "m\u00fcnchen.contoso.example")], "CN=m\u00fcnchen.contoso.example"),
        ([(NameOID.DOMAIN_COMPONENT, "example"), *MAIL], "CN=mail.contoso.example, DC=example"),
        (
            [(NameOID.COUNTRY_NAME, "Germany"), (NameOID.STATE_OR_PROVINCE_NAME, "NRW"), (NameOID.COMMON_NAME, "a")],
            "CN=a, S=NRW, C=Germany",
        ),
        ([(NameOID.ORGANIZATION_NAME, 'Contoso, "Ltd."'), *MAIL], 'CN=mail.contoso.example, O="Contoso, ""Ltd."""'),
        ([(NameOID.COMMON_NAME, "a\x1b[2Jb")], "CN=a [2Jb"),
        ([(NameOID.EMAIL_ADDRESS, "post@contoso.example")], "E=post@contoso.example"),
    ],
)
def test_subjects_are_written_as_windows_does(parts: Parts, subject: str) -> None:
    found = decode(made(parts))
    assert found
    assert found.subject == subject
    assert found.names == ()
    assert found.ends == ENDS


@pytest.mark.parametrize("serial", [0, -1, -128])
def test_serial_numbers_that_nobody_should_give(serial: int) -> None:
    data = made()
    assert data.count(NUMBERED) == 1
    with warnings.catch_warnings(action="error"):
        found = decode(data.replace(NUMBERED, NUMBERED[:-1] + serial.to_bytes(1, signed=True)))
    assert found
    assert found.subject == "CN=mail.contoso.example"
    assert found.ends == ENDS


@pytest.mark.parametrize("ends", [datetime(1999, 1, 1, tzinfo=UTC), datetime(9999, 12, 31, 23, 59, 59, tzinfo=UTC)])
def test_any_end_is_read(ends: datetime) -> None:
    found = decode(made(ends=ends))
    assert found
    assert found.ends == ends


def lines(data: bytes) -> str:
    return base64.encodebytes(data).decode()


@pytest.mark.parametrize("form", [bytes, bytearray, bytes.hex, lambda data: data.hex().upper(), lines])
def test_bytes_come_in_several_forms(form: Any) -> None:
    data = made()
    assert to_bytes(form(data)) == data


@pytest.mark.parametrize("raw", [None, b"", "", "System.Byte[]", "MII", 48, ["30", "82"], {"value": None}])
def test_what_is_no_certificate_is_counted(raw: Any) -> None:
    assert read({"RawData": raw}) is None
    rows, unread = certificate_facts([{"RawData": raw}, {"RawData": made()}, {}], "EX1", Uses())
    assert [each["subject"] for each in rows] == ["CN=mail.contoso.example"]
    assert unread == 2


@given(st.binary(max_size=300) | st.text(max_size=100))
def test_nothing_that_is_sent_is_an_error(raw: bytes | str) -> None:
    assert read({"RawData": raw}) is None


@given(st.integers(min_value=0), st.integers(1, 255))
def test_a_damaged_certificate_is_read_or_counted(place: int, change: int) -> None:
    data = bytearray(made(names=[x509.DNSName("ex1")]))
    data[place % len(data)] ^= change
    found = decode(bytes(data))
    assert found is None or (len(found.thumbprint) == 40 and found.subject.isprintable())


def test_shells_that_tell_the_properties_themselves() -> None:
    told = {"Thumbprint": "78e1 " * 10, "Subject": "CN=old", "NotAfter": ENDS, "CertificateDomains": ["mail"]}
    rows, unread = certificate_facts(
        [
            {**told, "Services": "IIS, SMTP"},
            {**told, "Services": "None"},
            {"RawData": made(), "Services": "IMAP"},
            {"Thumbprint": "78E1" * 10, "NotAfter": "12/30/2027 2:39:08 PM", "Services": "IIS"},
        ],
        "EX1",
        Uses(),
    )
    first = {"thumbprint": "78E1" * 10, "subject": "CN=old", "names": ["mail"], "services": ["IIS", "SMTP"]}
    assert rows[0] == {**first, "ends": "2027-12-30T14:39:08+00:00"}
    assert [(each["subject"], each["services"]) for each in rows[1:]] == [("CN=mail.contoso.example", ["IMAP"])]
    assert unread == 1


def test_what_uses_a_certificate_is_found_elsewhere() -> None:
    certificate = decode(made())
    assert certificate
    config = [{"CurrentCertificateThumbprint": f"\u200e{certificate.thumbprint.lower()}"}]
    services = [
        {"Name": "ex1", "InternalTransportCertificateThumbprint": certificate.thumbprint},
        {"Name": "EX2", "InternalTransportCertificateThumbprint": None},
        {"Name": "EX3"},
    ]
    known = uses(services, config)
    assert known.of("EX1", certificate.thumbprint) == ["SMTP", AUTHENTICATION]
    assert known.of("EX2", certificate.thumbprint) == [AUTHENTICATION]
    assert uses([{}], []) == uses([], [{"CurrentCertificateThumbprint": "?"}]) == Uses()
    assert uses([], [{"CurrentCertificateThumbprint": ""}]) == Uses(authentication="")
