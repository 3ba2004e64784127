# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Signatures of Microsoft on programs, packages of Windows Installer and cabinets.

Such a signature (Authenticode) is a CMS message in the file that contains the file's hash [V, Microsoft's specification
of the format]. The trusted authorities are in data/signers.pem. Nothing is queried online, so a revoked certificate is
not recognised. An expired certificate remains valid for files that were signed before.

A signature that depends on SHA-1 or MD5, for the file or for one of its certificates, is verified and then reported as
such. Microsoft signs with SHA-2 only since May 2021 [V, KB5003341].
"""

import hashlib
import struct
import uuid
from collections.abc import Callable, Iterable, Iterator
from functools import cache, partial
from pathlib import Path
from typing import Any

from ..hosts import libraries
from ..hosts.errors import Refused
from . import cabinets
from .installer_packages import open_package
from .package_inspection import MD5_ONLY, NOT_SIGNED, SHA1_ONLY

NEEDED = ("asn1crypto", "olefile", "pefile")

try:
    import olefile
    import pefile
    from asn1crypto import cms, parser
    from cryptography import x509
    from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
    from cryptography.hazmat.primitives import hashes
    from cryptography.hazmat.primitives.asymmetric import ec, padding, rsa
    from cryptography.x509.oid import ExtendedKeyUsageOID

    PROBLEM = ""
except ImportError as import_error:
    missing = next((library for library in NEEDED if not libraries.version_of(library)), NEEDED[0])
    PROBLEM = libraries.problem(missing, import_error)


MICROSOFT = ("Microsoft Corporation", "Microsoft Windows")
"""Signers of Microsoft's own software and of parts of Windows. Software of others that Microsoft signs has other
names."""
_AUTHORITIES = Path(__file__).with_name("data") / "signers.pem"
_NESTED_SIGNATURE_OID = "1.3.6.1.4.1.311.2.4.1"
"""Attribute with another signature, which has a newer hash."""
_SIGNATURE = "\x05DigitalSignature"
_EXTENDED_SIGNATURE = "\x05MsiDigitalSignatureEx"
_HASHES = {20: "sha1", 32: "sha256", 48: "sha384", 64: "sha512"}
"""Hashes by their length in bytes."""
_SECURITY_DIRECTORY = 4
"""Index of the signatures among the data directories of a program."""
_PIECE_BYTES = 1 << 20
Read = Callable[[str | Path], bytes]
_BROKEN = "is incomplete, or was changed after it was signed"
_MAX_SIGNATURE_BYTES = 1 << 20
"""Most bytes of all signatures of a file. Those of Microsoft have some thousand."""
_MOST_CERTIFICATES = 32
_WEAK_HASH_BY_ALGORITHM = {"1.2.840.113549.1.1.5": "sha1", "1.3.14.3.2.29": "sha1", "1.2.840.113549.1.1.4": "md5"}
"""Algorithms of certificates that cryptography does not verify -> their hash. The second is an older identifier of
SHA-1 with RSA, which some of Microsoft's certificates have [V, the test files of activescott/lessmsi]."""


def signature_problem(path: str | Path) -> str:
    """Return why a file is not as Microsoft has signed it, as a phrase to follow its name, or empty if it is."""
    if PROBLEM:
        raise Refused(PROBLEM, remedy=libraries.install_remedy(*NEEDED))
    try:
        if cabinets.read_magic(path) == cabinets.IMAGE_MAGIC:
            return cabinets.UNSIGNED
        reasons = [_check_signature(path, signed) for signed in _signatures(path)]
    except OSError as error:
        return f"cannot be read: {error.strerror}" if error.errno else _BROKEN
    except Exception:  # the parsers raise errors of any type for a damaged file
        return _BROKEN
    if not reasons:
        return NOT_SIGNED
    # Next to Microsoft's signature there may be an older one, and those of others.
    return next((reason for reason in ("", _BROKEN, SHA1_ONLY, MD5_ONLY) if reason in reasons), reasons[0])


def _signatures(path: str | Path) -> Iterator[Any]:
    """Yield the signatures of a file, including nested ones."""
    pending = [_read_by_format(path, _program_signature, _cabinet_signature, _package_signature)]
    while pending:
        data = pending.pop(0)
        if not data:
            continue
        if len(data) > _MAX_SIGNATURE_BYTES:
            raise ValueError("its signature is too large")
        content = cms.ContentInfo.load(data)
        if content["content_type"].native != "signed_data":
            raise ValueError("its signature is malformed")
        signed = content["content"]
        yield signed
        for signer in signed["signer_infos"]:
            for attribute in signer["unsigned_attrs"] or ():
                if attribute["type"].dotted == _NESTED_SIGNATURE_OID:
                    pending += [value.dump() for value in attribute["values"]]


def _read_by_format(path: str | Path, program: Read, cabinet: Read, package: Read) -> bytes:
    """Call the reader for the format of a file, which is recognised by its first bytes, and return its result."""
    magic = cabinets.read_magic(path)
    if magic[:2] == b"MZ":
        return program(path)
    if magic == cabinets.MAGIC:
        return cabinet(path)
    return package(path)


def _cabinet_signature(path: str | Path) -> bytes:
    """Return the signature at the end of a cabinet. A few bytes may follow it; they are ignored."""
    cabinet = cabinets.read(path)
    with Path(path).open("rb") as file:
        file.seek(cabinet.signature_offset)
        return file.read(min(cabinet.signature_size, _MAX_SIGNATURE_BYTES + 1))


def _program_signature(path: str | Path) -> bytes:
    """Return the signature of a program: it is at the end of the file, after a header of 8 bytes."""
    with pefile.PE(str(path), fast_load=True) as program:
        directory = program.OPTIONAL_HEADER.DATA_DIRECTORY[_SECURITY_DIRECTORY]
        if not directory.Size:
            return b""
        with Path(path).open("rb") as file:
            file.seek(directory.VirtualAddress)
            table = file.read(min(directory.Size, _MAX_SIGNATURE_BYTES) + 1)
    if len(table) != directory.Size:
        raise ValueError("its certificate table is not at the end of the file")
    return _signature_only(table[8:])


def _signature_only(data: bytes) -> bytes:
    """Return the signature at the beginning of the data. Raises ValueError if anything but zeros follows it.

    No hash covers the bytes after it, and a self-extracting program may look for its files at its end. Microsoft has
    refused such programs since MS12-024 [V, osslsigncode], and pads with zeros.
    """
    size = parser.peek(data)
    if data[size:].strip(b"\0"):
        raise ValueError("it has data after its signature")
    return data[:size]


def _package_signature(path: str | Path) -> bytes:
    with open_package(path) as package:
        return bytes(package.openstream(_SIGNATURE).read()) if package.exists(_SIGNATURE) else b""


def _check_signature(path: str | Path, signed: Any) -> str:
    """Return what is wrong with a signature, or empty if it is valid."""
    signer = signed["signer_infos"][0]
    algorithm = signer["digest_algorithm"]["algorithm"].native
    certificates = [x509.load_der_x509_certificate(encoded.dump()) for encoded in signed["certificates"]]
    serial_number = signer["sid"].chosen["serial_number"].native
    signer_certificate = next(
        (certificate for certificate in certificates if certificate.serial_number == serial_number), None
    )
    if signer_certificate is None or len(certificates) > _MOST_CERTIFICATES:
        return _BROKEN

    subject = _common_name(signer_certificate.subject)
    if subject not in MICROSOFT:
        return f"is signed by {subject or 'somebody'}, and not by Microsoft"
    if not _is_for_code_signing(signer_certificate):
        return "is signed with a Microsoft certificate that is not for code signing"

    # The chain with the strongest hashes counts.
    tolerances = ((), ("sha1",), ("sha1", "md5"))
    weak_hashes = next(
        (tolerated for tolerated in tolerances if _chains_to_microsoft(signer_certificate, certificates, tolerated)),
        None,
    )
    if weak_hashes is None:
        return "is signed in Microsoft's name by somebody else"

    # SpcIndirectDataContent: type of the signed data, then its hash after the algorithm [V, the specification].
    content = _asn1_children(_asn1_children(signed["encap_content_info"].dump())[1])[0]
    digest = _asn1_content(_asn1_children(_asn1_children(content)[1])[1])
    attributes = {attribute["type"].native: attribute["values"] for attribute in signer["signed_attrs"]}
    if attributes["message_digest"][0].native != hashlib.new(algorithm, _asn1_content(content)).digest():
        return _BROKEN

    # The signature covers the attributes as a SET, without their tag in the message.
    if not _signature_is_valid(
        signer_certificate, signer["signature"].native, signer["signed_attrs"].untag().dump(), algorithm
    ):
        return _BROKEN
    if digest != _file_hash(path, algorithm):
        return _BROKEN

    used_hashes = (algorithm, *weak_hashes)
    if "md5" in used_hashes:
        return MD5_ONLY
    return SHA1_ONLY if "sha1" in used_hashes else ""


def _asn1_children(data: bytes) -> list[bytes]:
    """Return the elements within one of ASN.1."""
    content = _asn1_content(data)
    parts: list[bytes] = []
    while content:
        size = parser.peek(content)
        parts.append(content[:size])
        content = content[size:]
    return parts


def _asn1_content(data: bytes) -> bytes:
    """Return the content of an ASN.1 element, without its header."""
    return bytes(parser.parse(data)[4])


def _file_hash(path: str | Path, algorithm: str) -> bytes:
    """Return the hash of a file without its signature."""
    forms = (_hash_of_program, _hash_of_cabinet, _hash_of_package)
    return _read_by_format(path, *(partial(form, algorithm=algorithm) for form in forms))


def _hash_of_program(path: str | Path, algorithm: str) -> bytes:
    """Return the hash of a program without its checksum, its signatures and their directory entry."""
    with pefile.PE(str(path), fast_load=True) as program:
        checksum = program.OPTIONAL_HEADER.get_field_absolute_offset("CheckSum")
        directory = program.OPTIONAL_HEADER.DATA_DIRECTORY[_SECURITY_DIRECTORY]
        entry_offset = directory.get_file_offset()
        end = directory.VirtualAddress
    return _hash_of_parts(path, algorithm, [(0, checksum), (checksum + 4, entry_offset), (entry_offset + 8, end)])


def _hash_of_cabinet(path: str | Path, algorithm: str) -> bytes:
    return _hash_of_parts(path, algorithm, cabinets.read(path).signed_ranges)


def _hash_of_parts(path: str | Path, algorithm: str, parts: Iterable[tuple[int, int]]) -> bytes:
    digest = hashlib.new(algorithm)
    with Path(path).open("rb") as file:
        for begin, stop in parts:
            file.seek(begin)
            while begin < stop and (piece := file.read(min(_PIECE_BYTES, stop - begin))):
                digest.update(piece)
                begin += len(piece)
    return digest.digest()


def _hash_of_package(path: str | Path, algorithm: str) -> bytes:
    """Return the hash of a package: of its streams by name, with the class ID of each storage after them."""
    digest = hashlib.new(algorithm)
    with open_package(path) as package:

        def add(storage: Any, storage_path: list[str]) -> None:
            for entry in _signed_entries(storage):
                if entry.entry_type == olefile.STGTY_STREAM:
                    digest.update(package.openstream([*storage_path, entry.name]).read())
                else:
                    add(entry, [*storage_path, entry.name])
            digest.update(_class_id(storage))

        if package.exists(_EXTENDED_SIGNATURE):
            names_hash = package.openstream(_EXTENDED_SIGNATURE).read()
            if names_hash != _hash_of_names(package.root, len(names_hash)):
                raise ValueError("its streams were renamed")
            digest.update(names_hash)
        add(package.root, [])
    return digest.digest()


def _signed_entries(storage: Any) -> list[Any]:
    """Return the entries of a storage in the order in which they are signed, without the signature itself."""
    entries = sorted(storage.kids, key=lambda entry: entry.name.encode("utf-16-le") + b"\0\0")
    is_root = storage.entry_type == olefile.STGTY_ROOT
    return [entry for entry in entries if not is_root or entry.name not in (_SIGNATURE, _EXTENDED_SIGNATURE)]


def _hash_of_names(root: Any, size: int) -> bytes:
    """Return the hash of names, sizes and dates of all entries [V, osslsigncode]. ``size``: bytes of the hash.

    The content alone would allow other names, so that one table of the package takes the place of another.
    """
    digest = hashlib.new(_HASHES[size])

    def add(entry: Any) -> None:
        is_stream = entry.entry_type == olefile.STGTY_STREAM
        is_root = entry.entry_type == olefile.STGTY_ROOT
        if not is_root:
            digest.update(entry.name.encode("utf-16-le"))
        digest.update(struct.pack("<I", entry.size) if is_stream else _class_id(entry))
        digest.update(struct.pack("<I", entry.dwUserFlags))
        if not is_root:
            digest.update(struct.pack("<QQ", entry.createTime, entry.modifyTime))
        if not is_stream:
            for child in _signed_entries(entry):
                add(child)

    add(root)
    return digest.digest()


def _class_id(storage: Any) -> bytes:
    return uuid.UUID(storage.clsid).bytes_le if storage.clsid else bytes(16)


def _signature_is_valid(certificate: Any, signature: bytes, data: bytes, hash_name: str) -> bool:
    """Return whether the key of a certificate has made a signature over the data."""
    key = certificate.public_key()
    algorithm = getattr(hashes, hash_name.upper())()
    try:
        if isinstance(key, rsa.RSAPublicKey):
            key.verify(signature, data, padding.PKCS1v15(), algorithm)
        elif isinstance(key, ec.EllipticCurvePublicKey):
            key.verify(signature, data, ec.ECDSA(algorithm))
        else:
            return False
    except InvalidSignature, UnsupportedAlgorithm:
        return False
    return True


def _is_for_code_signing(certificate: Any) -> bool:
    """Return whether a certificate may sign programs. One without a list of purposes may."""
    try:
        uses = certificate.extensions.get_extension_for_class(x509.ExtendedKeyUsage).value
    except x509.ExtensionNotFound:
        return True
    return ExtendedKeyUsageOID.CODE_SIGNING in uses


def _chains_to_microsoft(certificate: Any, others: list[Any], tolerated_hashes: tuple[str, ...]) -> bool:
    """Return whether a chain of certificates leads from this one to an authority of Microsoft.

    ``tolerated_hashes``: the weak hashes on which the chain may depend.
    """
    for unused in range(len(others) + 1):
        if any(_is_issued_by(certificate, authority, tolerated_hashes) for authority in _authorities()):
            return True
        issuer = next(
            (
                candidate
                for candidate in others
                if candidate != certificate and _is_issued_by(certificate, candidate, tolerated_hashes)
            ),
            None,
        )
        if issuer is None:
            return False
        certificate = issuer
    return False


def _is_issued_by(certificate: Any, authority: Any, tolerated_hashes: tuple[str, ...]) -> bool:
    weak_hash = _WEAK_HASH_BY_ALGORITHM.get(certificate.signature_algorithm_oid.dotted_string)
    try:
        if weak_hash is None:
            certificate.verify_directly_issued_by(authority)
        elif (
            weak_hash not in tolerated_hashes
            or certificate.issuer != authority.subject
            or not _signature_is_valid(authority, certificate.signature, certificate.tbs_certificate_bytes, weak_hash)
        ):
            return False
        return bool(authority.extensions.get_extension_for_class(x509.BasicConstraints).value.ca)
    except ValueError, TypeError, InvalidSignature, UnsupportedAlgorithm:
        return False
    except x509.ExtensionNotFound:
        # The oldest of the authorities does not have this extension.
        return authority in _authorities()


def _common_name(name: Any) -> str:
    attributes = name.get_attributes_for_oid(x509.NameOID.COMMON_NAME)
    return str(attributes[0].value) if attributes else ""


@cache
def _authorities() -> list[Any]:
    return x509.load_pem_x509_certificates(_AUTHORITIES.read_bytes())
