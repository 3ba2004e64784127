# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Signatures by another program: valid ones are accepted, and a file that was changed afterwards is refused."""

from collections.abc import Callable
from pathlib import Path

import pytest
from cryptography import x509

from ansible_collections.mailops.exchange.plugins.plugin_utils.files import signatures
from ansible_collections.mailops.exchange.plugins.plugin_utils.files.file_metadata import labels
from ansible_collections.mailops.exchange.tests.support.data.signed_packages import (
    Authority,
    cabinet,
    needs_msibuild,
    needs_osslsigncode,
    package,
    program,
)

TITLE = "Security Update for Exchange Server SE RTM (KB5128895)"


def a_program(folder: Path) -> Path:
    path = folder / "update.exe"
    path.write_bytes(program({"FileDescription": TITLE, "ProductVersion": "15.02.2562.056"}, (15, 2, 2562, 56)))
    return path


def a_package(folder: Path) -> Path:
    return package(folder / "update.msp", TITLE, f"{TITLE} 15.2.2562.56")


def a_cabinet(folder: Path) -> Path:
    return cabinet(folder / "update.msu", "WSUSSCAN.cab", "Windows10.0-KB5066782-x64.cab", "Exchange")


@pytest.fixture
def authority(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Authority:
    """Return an authority that is trusted."""
    made = Authority(tmp_path)
    monkeypatch.setattr(signatures, "_authorities", lambda: [made.certificate])
    return made


FORMS = pytest.mark.parametrize("make", [a_program, a_cabinet, pytest.param(a_package, marks=needs_msibuild)])


@needs_osslsigncode
@FORMS
@pytest.mark.parametrize("options", [(), ("-add-msi-dse",)])
def test_a_signed_package_is_accepted(
    tmp_path: Path, authority: Authority, make: Callable[[Path], Path], options: tuple[str, ...]
) -> None:
    path = make(tmp_path)
    assert signatures.signature_problem(path) == "is not signed, and Microsoft signs each of its packages"
    authority.sign(path, *(options if path.suffix == ".msp" else ()))
    assert signatures.signature_problem(path) == ""


@needs_osslsigncode
@FORMS
def test_a_package_changed_after_signing_is_rejected(
    tmp_path: Path, authority: Authority, make: Callable[[Path], Path]
) -> None:
    path = authority.sign(make(tmp_path))
    data = path.read_bytes()
    place = data.index("Exchange".encode("utf-16-le" if path.suffix == ".exe" else "ascii"))
    path.write_bytes(data[:place] + b"e" + data[place + 1 :])
    assert signatures.signature_problem(path) == "is incomplete, or was changed after it was signed"
    path.write_bytes(data[: len(data) // 2])
    assert signatures.signature_problem(path) == "is incomplete, or was changed after it was signed"


@needs_osslsigncode
@needs_msibuild
def test_the_streams_of_a_package_keep_their_names(tmp_path: Path, authority: Authority) -> None:
    path = authority.sign(a_package(tmp_path), "-add-msi-dse")
    name, other = ("\x05SummaryInformatio".encode("utf-16-le") + end.encode("utf-16-le") for end in "nm")
    data = path.read_bytes()
    assert data.count(name) == 1
    path.write_bytes(data.replace(name, other))
    assert signatures.signature_problem(path) == "is incomplete, or was changed after it was signed"


@needs_osslsigncode
def test_others_sign_too(tmp_path: Path, authority: Authority, monkeypatch: pytest.MonkeyPatch) -> None:
    path = authority.sign(a_program(tmp_path))
    monkeypatch.undo()
    assert signatures.signature_problem(path) == "is signed in Microsoft's name by somebody else"
    other = Authority(tmp_path, "Contoso").sign(a_program(tmp_path))
    assert signatures.signature_problem(other) == "is signed by Contoso, and not by Microsoft"
    made = Authority(tmp_path, use=x509.ExtendedKeyUsageOID.SERVER_AUTH)
    monkeypatch.setattr(signatures, "_authorities", lambda: [made.certificate])
    assert "not for code signing" in signatures.signature_problem(made.sign(a_program(tmp_path)))


@pytest.mark.parametrize("data", [b"", b"MZ", b"MZ" + bytes(200), b"no program at all"])
def test_a_file_that_is_not_a_package_is_rejected(tmp_path: Path, data: bytes) -> None:
    path = tmp_path / "update.exe"
    path.write_bytes(data)
    assert signatures.signature_problem(path) == "is incomplete, or was changed after it was signed"
    assert labels(path) == []


def test_the_authorities_are_microsofts() -> None:
    names = {each.subject.rfc4514_string().partition(",")[0] for each in signatures._authorities()}
    assert all("Microsoft" in name for name in names)
    assert len(names) == 5


def test_a_program_says_what_it_is(tmp_path: Path) -> None:
    assert {TITLE, "15.02.2562.056", "15.2.2562.56"} <= set(labels(a_program(tmp_path)))


@needs_msibuild
def test_a_package_says_what_it_is(tmp_path: Path) -> None:
    found = labels(a_package(tmp_path))
    assert TITLE in found
    assert any("15.2.2562.56" in text for text in found)


@needs_osslsigncode
@pytest.mark.parametrize("named", [False, True], ids=["behind the table", "within it"])
def test_data_hidden_behind_a_signature_is_rejected(tmp_path: Path, authority: Authority, named: bool) -> None:
    path = authority.sign(a_program(tmp_path))
    data = bytearray(path.read_bytes())
    head = int.from_bytes(data[60:64], "little")
    # The fifth directory has position and size of the table. The directories begin 112 bytes into a 64-bit header.
    place = head + 24 + 112 + 4 * 8 + 4
    more = 8 * 1000
    if named:
        data[place : place + 4] = (int.from_bytes(data[place : place + 4], "little") + more).to_bytes(4, "little")
    path.write_bytes(data + b"PK\x05\x06" + bytes(more - 4))
    assert signatures.signature_problem(path) == "is incomplete, or was changed after it was signed"
