# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hashes, typed or copied from the output of a program."""

import random
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.files import hashes as hash_lists
from ansible_collections.mailops.exchange.plugins.plugin_utils.files.hashes import read_hash

HASH = "0123456789abcdef" * 4
OTHER = HASH[::-1]
PAIRS = " ".join(HASH[at : at + 2] for at in range(0, 64, 2))


@pytest.mark.parametrize(
    "text",
    [
        HASH,
        f" {HASH.upper()}\n",
        PAIRS,
        PAIRS.replace(" ", ":"),
        f"{HASH[:32]}\n{HASH[32:]}",
        f"SHA256 hash of file E3SP2ENG.EXE:\n{PAIRS}\nCertUtil: -hashfile command completed successfully.",
        f"SHA256-Hash der Datei E3SP2ENG.EXE:\n{HASH}\nCertUtil: -hashfile-Befehl wurde erfolgreich ausgeführt.",
        f"Algorithm : SHA256\nHash      : {HASH.upper()}\nPath      : C:\\updates\\E3SP2ENG.EXE",
        f"{OTHER} *other.exe\n{HASH} *E3SP2ENG.EXE\n",
        f"sha256:{HASH}",
    ],
)
def test_the_hash_is_found_in_the_text(text: str) -> None:
    assert read_hash(text, names=["E3SP2ENG.EXE"]) == HASH


@pytest.mark.parametrize(
    ("text", "words"),
    [
        (HASH[:40], "there are 40, which is a SHA-1"),
        (HASH[:-1], "there are 63"),
        ("to be done", "64 hexadecimal digits"),
        (f"{HASH} a.exe\n{OTHER} b.exe", "none with the name E3SP2ENG.EXE"),
        (f"{HASH} a/E3SP2ENG.EXE\n{OTHER} b/E3SP2ENG.EXE", "several with the name E3SP2ENG.EXE"),
    ],
)
def test_text_without_a_matching_hash_is_refused(text: str, words: str) -> None:
    with pytest.raises(ValueError, match=words):
        read_hash(text, names=["E3SP2ENG.EXE"])


@pytest.mark.parametrize(
    "form",
    [
        "{hash}  {name}",
        "{hash} *packages/{name}",
        "SHA256 ({name}) = {hash}",
        "SHA256          {hash}       C:\\updates\\{name}",
        "Algorithm : SHA256\nHash      : {hash}\nPath      : C:\\updates\\{name}\n",
        "Path : C:\\updates\\{name}\nHash : {hash}\n",
        "Path : C:\\updates\\{name}\nHash : {hash}",
        "Path      : C:\\updates\\{name}\nAlgorithm : SHA256\nHash      : {hash}\n",
        "Hash      : {hash}\nAlgorithm : SHA256\nPath      : C:\\updates\\{name}\n",
        "SHA256 hash of D:\\{name}:\n{hash}\nCertUtil: -hashfile command completed successfully.",
    ],
)
def test_each_of_similar_names_gets_its_own_hash_in_any_order(form: str) -> None:
    chance = random.Random(328839)
    names = ["sp2.exe", "e3sp2.exe", "sp2 (1).exe", "sp2.exe.old", "Copy of sp2.exe", "für sp2.exe", "de-sp2.exe"]
    for _ in range(20):
        hashes = {name: chance.randbytes(32).hex() for name in chance.sample(names, chance.randint(2, len(names)))}
        text = "\n".join(form.format(hash=digest, name=name) for name, digest in hashes.items())
        assert {name: read_hash(text, names=[name.upper()]) for name in hashes} == hashes


def test_appended_lists_may_differ_in_the_order_of_path_and_hash() -> None:
    text = f"Hash : {HASH}\nPath : C:\\a.exe\n\nPath : C:\\b.exe\nHash : {OTHER}\n"
    assert read_hash(text, names=["a.exe"]) == HASH
    assert read_hash(text, names=["b.exe"]) == OTHER


def test_a_shared_list_is_parsed_once(monkeypatch: pytest.MonkeyPatch) -> None:
    parse = hash_lists._hashes_with_labels
    calls = []

    def counted(*arguments: Any) -> Any:
        calls.append(arguments)
        return parse(*arguments)

    monkeypatch.setattr(hash_lists, "_hashes_with_labels", counted)
    hashes = {f"shared{number}.exe": f"{number:064x}" for number in range(30)}
    text = "\n".join(f"{digest}  {name}" for name, digest in hashes.items())
    assert {name: read_hash(text, names=[name]) for name in hashes} == hashes
    assert len(calls) == 1
