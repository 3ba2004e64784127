# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The smallest program with a version resource, and packages of Windows Installer, signed by a test authority."""

import shutil
import struct
import subprocess
from datetime import UTC, datetime, timedelta
from io import BytesIO
from pathlib import Path

import pycdlib
import pytest
from asn1crypto import x509 as asn1
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import padding, rsa

#: Both are programs of third parties, which prove that signatures and packages are valid.
needs_osslsigncode = pytest.mark.skipif(shutil.which("osslsigncode") is None, reason="osslsigncode is not installed")
needs_msibuild = pytest.mark.skipif(shutil.which("msibuild") is None, reason="msibuild is not installed")
CODE = x509.ExtendedKeyUsageOID.CODE_SIGNING
SHA1 = "1.2.840.113549.1.1.5"
OLDER_SHA1 = "1.3.14.3.2.29"
MD5 = "1.2.840.113549.1.1.4"
"""Identifiers of RSA with these hashes."""
_ALIGNMENT = 0x200
_BITS = 1024
"""Size of the keys. Larger ones take much longer to find."""


def _entry(key: str, value: bytes = b"", kind: int = 0, below: bytes = b"") -> bytes:
    """Return an entry of a version resource, in which each part begins at a multiple of four."""
    head = key.encode("utf-16-le") + b"\0\0"
    head += bytes(-(6 + len(head)) % 4)
    value += bytes(-len(value) % 4) if below else b""
    size = len(value) // 2 if kind else len(value)
    entry = struct.pack("<HHH", 6 + len(head) + len(value) + len(below), size, kind) + head + value + below
    return entry + bytes(-len(entry) % 4)


def program(texts: dict[str, str], build: tuple[int, int, int, int] = (1, 0, 0, 0)) -> bytes:
    """Return a 64-bit program that does nothing, with these texts below "Details"."""
    one, two, three, four = build
    numbers = (one << 16 | two, three << 16 | four) * 2
    fixed = struct.pack("<13I", 0xFEEF04BD, 0x10000, *numbers, 0x3F, 0, 0x40004, 1, 0, 0, 0)
    strings = b"".join(_entry(name, f"{text}\0".encode("utf-16-le"), 1) for name, text in texts.items())
    version = _entry(
        "VS_VERSION_INFO", fixed, 0, _entry("StringFileInfo", kind=1, below=_entry("040904B0", kind=1, below=strings))
    )
    at = 0x1000
    folder = struct.pack("<IIHHHH", 0, 0, 0, 0, 0, 1)

    # Type 16 (version), its first entry, and the language: nested folders, then the position of the data.
    tree = folder + struct.pack("<II", 16, 0x80000018) + folder + struct.pack("<II", 1, 0x80000030)
    tree += folder + struct.pack("<II", 0x409, 0x48) + struct.pack("<IIII", at + 0x58, len(version), 0, 0)
    section = tree + version
    raw = section + bytes(-len(section) % _ALIGNMENT)
    directories = [(0, 0), (0, 0), (at, len(section)), *[(0, 0)] * 13]
    optional = struct.pack("<HBBIIIII", 0x20B, 14, 0, 0, len(raw), 0, 0, 0) + struct.pack(
        "<QIIHHHHHHIIIIHHQQQQII",
        *(0x140000000, 0x1000, _ALIGNMENT, 6, 0, 0, 0, 6, 0, 0, 0x1000 + 0x1000 * (len(raw) // 0x1000 + 1)),
        *(_ALIGNMENT, 0, 3, 0, 0x100000, 0x1000, 0x100000, 0x1000, 0, 16),
    )
    optional += b"".join(struct.pack("<II", *each) for each in directories)
    head = b"MZ" + bytes(58) + struct.pack("<I", 64) + b"PE\0\0"
    head += struct.pack("<HHIIIHH", 0x8664, 1, 0, 0, 0, len(optional), 0x22) + optional
    head += struct.pack("<8sIIIIIIHHI", b".rsrc", len(section), at, len(raw), _ALIGNMENT, 0, 0, 0, 0, 0x40000040)
    return head + bytes(_ALIGNMENT - len(head)) + raw


def cabinet(path: Path, *names: str) -> Path:
    """Write a cabinet with empty files of these names, as MS-CAB has it: header, folder, files, and a block of data."""
    files = b"".join(struct.pack("<IIHHHH", 0, 0, 0, 0, 0, 0x20) + name.encode() + b"\0" for name in names)
    data = struct.pack("<IHH", 0, 0, 0)
    at = 36 + 8
    whole = at + len(files) + len(data)
    head = struct.pack("<4sIIIIIBBHHHHH", b"MSCF", 0, whole, 0, at, 0, 3, 1, 1, len(names), 0, 0, 0)
    path.write_bytes(head + struct.pack("<IHH", at + len(files), 1, 0) + files + data)
    return path


def package(path: Path, title: str, display_name: str = "", **more: str) -> Path:
    """Write a package of Windows Installer with a title and, in its tables, the name that Windows would show.

    ``more``: further rows of that table.
    """
    where = "-s", title, "Microsoft Corporation", ";1033", "{12345678-1234-1234-1234-123456789ABC}"
    _run("msibuild", str(path), *where)
    if display_name:
        table = "`MsiPatchMetadata` (`Property` CHAR(72) NOT NULL, `Value` CHAR(0) NOT NULL PRIMARY KEY `Property`)"
        insert = "INSERT INTO `MsiPatchMetadata` (`Property`, `Value`) VALUES ('{}', '{}')"
        rows = (insert.format(*row) for row in {"DisplayName": display_name, **more}.items())
        _run("msibuild", str(path), "-q", f"CREATE TABLE {table}", *rows)
    return path


def medium(build: tuple[int, int, int, int], image: Path, setup: bytes = b"") -> None:
    """Write a medium as a UDF image, like those of Microsoft. ``setup``: content of its Setup.exe."""
    made = pycdlib.PyCdlib()
    made.new(udf="2.60")
    own = program({"ProductName": "Exchange"}, build)
    for number, place in enumerate(("/Setup", "/Setup/ServerRoles", "/Setup/ServerRoles/Common")):
        made.add_directory(udf_path=place, iso_path="/A" + "/A" * number)
    places = ("/Setup.EXE", "/S.EXE;1"), ("/Setup/ServerRoles/Common/ExSetup.exe", "/A/A/A/E.EXE;1")
    for (name, short), data in zip(places, (setup or own, own), strict=True):
        made.add_fp(BytesIO(data), len(data), iso_path=short, udf_path=name)
    made.write(str(image))
    made.close()


class Authority:
    """Authority, and a signer with its certificate."""

    def __init__(
        self,
        folder: Path,
        signer: str = "Microsoft Corporation",
        use: x509.ObjectIdentifier = CODE,
        links: tuple[str, ...] = ("",),
    ) -> None:
        """Create both, with their keys in a folder. ``use`` is the purpose of the signer's certificate.

        ``links``: the algorithm of each certificate below the root, the signer's last. Empty stands for SHA-256.
        """
        now, own = datetime.now(UTC), rsa.generate_private_key(65537, _BITS)
        above = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "A root")])

        def made(name: x509.Name, key: rsa.RSAPrivateKey, by: rsa.RSAPrivateKey, *, ca: bool) -> x509.Certificate:
            builder = x509.CertificateBuilder(above, name, key.public_key(), x509.random_serial_number())
            builder = builder.not_valid_before(now - timedelta(1)).not_valid_after(now + timedelta(1))
            builder = builder.add_extension(x509.BasicConstraints(ca, None), critical=True)
            if not ca:
                builder = builder.add_extension(x509.ExtendedKeyUsage([use]), critical=False)
            return builder.sign(by, hashes.SHA256())

        self.certificate = made(above, own, own, ca=True)
        chain = [self.certificate]
        for number, link in enumerate(links, 1):
            ca, by, own = number < len(links), own, rsa.generate_private_key(65537, _BITS)
            name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, f"Authority {number}" if ca else signer)])
            certificate = made(name, own, by, ca=ca)
            chain.insert(0, _signed_with(link, certificate, by) if link else certificate)
            above = name
        self._certificates, self._key = folder / "signer.pem", folder / "signer.key"
        self._certificates.write_bytes(b"".join(each.public_bytes(serialization.Encoding.PEM) for each in chain))
        plain = serialization.PrivateFormat.TraditionalOpenSSL, serialization.NoEncryption()
        self._key.write_bytes(own.private_bytes(serialization.Encoding.PEM, *plain))

    def sign(self, path: Path, *options: str, digest: str = "sha256") -> Path:
        """Sign a file in place."""
        signed = path.with_suffix(".signed")
        keys = "-certs", str(self._certificates), "-key", str(self._key), "-h", digest
        _run("osslsigncode", "sign", *keys, *options, "-in", str(path), "-out", str(signed))
        return signed.replace(path)


def _signed_with(algorithm: str, certificate: x509.Certificate, key: rsa.RSAPrivateKey) -> x509.Certificate:
    """Sign a certificate again, with an algorithm that cryptography no longer offers for certificates."""
    found = asn1.Certificate.load(certificate.public_bytes(serialization.Encoding.DER))
    found["tbs_certificate"]["signature"] = found["signature_algorithm"] = {"algorithm": algorithm}
    digest = hashes.MD5() if algorithm == MD5 else hashes.SHA1()
    found["signature_value"] = key.sign(found["tbs_certificate"].dump(force=True), padding.PKCS1v15(), digest)
    return x509.load_der_x509_certificate(found.dump(force=True))


def _run(*command: str) -> None:
    subprocess.run(command, check=True, capture_output=True, timeout=60)
