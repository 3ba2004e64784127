# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names and secrets in a capture: they are replaced wherever they are, while the rest stays readable and consistent."""

import random
import re
import unicodedata
from pathlib import Path

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils import exchange, hosts
from ansible_collections.mailops.exchange.plugins.plugin_utils.capture.known_words import words
from ansible_collections.mailops.exchange.plugins.plugin_utils.capture.pseudonyms import Pseudonymiser

#: Ordinary names, words of Exchange, short names that are parts of others, and letters beyond ASCII.
NAMES = (
    "ex1",
    "ex10",
    "ex",
    "mail",
    "exchange",
    "dc",
    "münchen-mbx",
    "Bäckerei",
    "server",
    "mailbox",
    "db01",
    "zürich",
)
DOMAINS = ("contoso.example", "exchange.mail.example", "müller.example")
PASSWORDS = (
    *("port", "Server2026", "20261010", "pass word", 'a"b"c', "100%sure", "%PATH%", "Gänsefüßchen"),
    *("x&y|z", "it's", "<tag>", "S0mmer!", "ab", "C:\\temp", "^caret^", "$(whoami)", "e\u0301te\u0301"),
)
FORMS = (
    "{name}",
    "{name}.{domain}",
    "CN={name},CN=Servers,CN=Sites,DC=x,DC=example",
    "\\\\{name}\\updates",
    "https://{name}.{domain}/owa",
    "The copy on {name} failed: {name}.{domain} does not answer",
    "DATABASE\\{name}",
    "{name}$@{domain}",
    '"{name}","4711"',
)


def disguise(*servers: str, secrets: tuple[str, ...] = ()) -> Pseudonymiser:
    return Pseudonymiser(words(), servers=servers, secrets=secrets)


def has(text: str, word: str) -> bool:
    """Return True if the text contains this word as a whole, in upper or lower case."""
    folded = unicodedata.normalize("NFC", word).casefold()
    return re.search(rf"(?<!\w){re.escape(folded)}(?!\w)", unicodedata.normalize("NFC", text).casefold()) is not None


@pytest.mark.parametrize("seed", range(60))
def test_no_name_is_left_in_any_form_and_case(seed: int) -> None:
    chosen = random.Random(seed)
    name, domain = chosen.choice(NAMES), chosen.choice(DOMAINS)
    names = disguise(f"{name}.{domain}")
    form = chosen.choice(FORMS).format(name=chosen.choice((str.upper, str.lower, str.title))(name), domain=domain)
    text = names.replace_in_text(form)
    # The type of a part in a distinguished name is not a name.
    told = re.sub(r"(?:CN|DC)=", "", text)
    assert not has(told, name), text
    assert not any(has(told, part) for part in domain.split(".")), text


@pytest.mark.parametrize("seed", range(60))
def test_the_same_name_is_always_replaced_by_the_same(seed: int) -> None:
    chosen = random.Random(seed)
    name, other, domain = chosen.choice(NAMES), chosen.choice(NAMES), chosen.choice(DOMAINS)
    names = disguise(*dict.fromkeys((name, other, "qqq")))
    first, second = names.replace_in_text(name).casefold(), names.replace_in_text(other).casefold()
    assert (first == second) == (name == other)
    form = chosen.choice(FORMS)
    # The replacement of a whole name consists of the replacements of its parts.
    expected = (
        names.replace_in_text(form.format(name="qqq", domain=domain))
        .casefold()
        .replace(names.replace_in_text("qqq"), first)
    )
    assert names.replace_in_text(form.format(name=name.upper(), domain=domain)).casefold() == expected


@pytest.mark.parametrize("seed", range(120))
def test_no_password_is_left(seed: int) -> None:
    chosen = random.Random(seed)
    secret = chosen.choice(PASSWORDS)
    names = disguise("ex1", secrets=(secret,))
    before, after = (
        chosen.choice(("", "Transport ", "The password is ", "/p:", '"')),
        chosen.choice(("", " ", '"', ",")),
    )
    for read in (names.replace_in_text, names.replace_in_command, names.replace_in_state):
        text = read(f"{before}{secret}{after}")
        found = has(text, secret) if secret[0].isalnum() and secret[-1].isalnum() else secret in text
        assert not found, text


@pytest.mark.parametrize("secret", ["mail", "Exchange", "mailbox"])
def test_a_password_that_is_a_word_of_every_capture_is_not_told_by_its_absence(secret: str) -> None:
    text = "Microsoft Exchange Mailbox Assistants, Simple Mail Transfer Protocol"
    assert disguise("ex1", secrets=(secret,)).replace_in_text(text) == text


def test_a_password_that_is_a_number_is_no_answer() -> None:
    names = disguise(secrets=("20261010",))
    assert names.number(20261010) == 0
    assert names.number(2026) == 2026
    assert names.replace_in_text("0 20261010 7") == "0 removed 7"


@pytest.mark.parametrize(
    "text",
    [
        "        STATE              : 4  RUNNING",
        "Microsoft Windows [Version 10.0.20348]",
        "Version 15.2 (Build 1748.10)",
        "HKEY_LOCAL_MACHINE\\SOFTWARE\\Microsoft\\ExchangeServer\\v15\\Setup",
        "    MsiProductMajor\tREG_DWORD\t0xf",
        "2026-12-22T05:30:11.5Z 12:30:15 51.13 GB (54,895,443,968 bytes)",
        "S-1-5-32-544 S-1-5-18 KB5128896 15.2.221.12 127.0.0.1",
        "FailedAndSuspended",
        "exchange2019-cu15-kb5128896 Exchange2019-KB5128896-x64-en.msp exchange-2026-10-su",
        "exchange2003-sp2-failed.txt",
    ],
)
def test_what_says_nothing_of_a_site_stays(text: str) -> None:
    assert disguise("ex1").replace_in_text(text) == text


def test_a_server_named_like_a_word_leaves_that_word_where_it_can_be_no_name() -> None:
    names = disguise("exchange", "mailbox", "dc")
    key = 'reg query "HKLM\\SOFTWARE\\Microsoft\\Exchange\\Setup"'
    assert names.replace_in_command(key) == key
    assert names.replace_in_state("Mailbox, ClientAccess") == "Mailbox, ClientAccess"
    assert names.replace_in_text("Microsoft Exchange Transport") == "Microsoft Exchange Transport"
    assert names.replace_in_text("Mailbox of EXCHANGE") == "Server2 of SERVER1"
    assert names.replace_in_text("CN=DC,DC=dc") == "CN=SERVER3,DC=server3"


def test_a_server_called_server_leaves_microsofts_names() -> None:
    path = r"C:\Program Files\Microsoft\Exchange Server\V15\Bin\ExSetup.exe"
    found = disguise("server")
    assert found.replace_in_text(path) == path
    backup = "Microsoft Exchange Server Extension for Windows Server Backup"
    assert found.replace_in_text(f"{backup} of SERVER") == f"{backup} of SERVER1"


def test_a_server_named_like_a_state_file_leaves_the_file_its_name() -> None:
    found = disguise("exchange")
    asked = r'if exist "C:\mailops\roll\exchange.json" (type "C:\mailops\roll\exchange.json") else (echo exchange)'
    assert found.replace_in_command(asked) == asked
    assert (
        found.replace_in_text(r"C:\mailops\roll\exchange.json of exchange")
        == r"C:\mailops\roll\exchange.json of server1"
    )


def test_every_state_file_and_file_of_a_run_keeps_its_name() -> None:
    sources = Path(next(iter(exchange.__path__))).rglob("*.py")
    texts = [source.read_text(encoding="utf-8") for source in sources]
    names = {name for text in texts for name in re.findall(r'"([a-z][a-z_-]*\.(?:json|txt|cmd))"', text)}
    assert {"services.json", "unwell.json"} <= names
    asked = [f'type "C:\\Windows\\mailops\\roll\\{name}"' for name in sorted(names)]
    assert [disguise().replace_in_command(line) for line in asked] == asked


@pytest.mark.parametrize(
    "asked",
    [
        "Win32_LogicalFileSecuritySetting.GetSecurityDescriptor",
        "PS_ScheduledTask.GetInfoByName",
        r"C:\Windows\Installer\inprogressinstallinfo.ipi",
        "SELECT CommandLine FROM Win32_Process WHERE Name='msiexec.exe'",
        "mailops-exchange2019-cu15-kb5128896",
    ],
)
def test_what_is_asked_of_the_runs_own_folder_and_tasks_stays(asked: str) -> None:
    assert disguise().replace_in_command(asked) == disguise().replace_in_text(asked) == asked


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("10.1.2.3 and 10.1.2.3:443", "198.18.0.2 and 198.18.0.2:443"),
        ("fe80::1ff:fe23:4567:890a", "2001:db8::1"),
        ("S-1-5-21-11-22-33-500 S-1-5-21-11-22-33-1104", "S-1-5-21-1-1-1-500 S-1-5-21-1-1-1-1001"),
        ("{7F0A1B2C-0001-4a4b-8c8d-0123456789AB}", "{00000000-0000-4000-8000-000000000001}"),
        ("00:15:5d:01:02:03", "name1"),
    ],
)
def test_identifiers_keep_their_form(text: str, expected: str) -> None:
    assert disguise().replace_in_text(text).casefold() == expected.casefold()


def test_a_thumbprint_is_the_same_with_and_without_blanks() -> None:
    names, print_ = disguise(), "a1b2c3d4e5f60718293a4b5c6d7e8f9001122334"
    spaced = " ".join(print_[at : at + 2] for at in range(0, 40, 2))
    assert names.replace_in_text(print_) != print_
    assert names.replace_in_text(spaced).replace(" ", "") == names.replace_in_text(print_)
    assert names.replace_in_text(print_.upper()) == names.replace_in_text(print_).upper()


def test_of_a_text_that_somebody_wrote_only_names_are_left() -> None:
    text = "Frau Huber fragt wegen Lohnabrechnung, ex1 bitte niemals sonntags anfassen"
    assert disguise("ex1").replace_in_text(text) == "- - - - -, server1 - - - -"


@pytest.mark.parametrize("place", ["{}", "HKLM\\Cluster\\Groups\\{}", "11111111-2222-3333-4444-555555555555\\0{}"])
@pytest.mark.parametrize("key", ["0a1b2c3d-0000-1111-2222-333344445555", "0A1B2C3D" + "6F" * 16])
def test_a_guid_or_thumbprint_that_begins_with_0_is_the_same_one_everywhere(place: str, key: str) -> None:
    names = disguise()
    assert names.replace_in_text(place.format(key)).endswith(names.replace_in_text(key))
    assert "a1b2c3d" not in names.replace_in_text(place.format(key)).lower()


def test_every_key_that_is_read_keeps_its_name() -> None:
    """The same holds for values in queries. Otherwise a query would have no response when a capture is replayed."""
    table = yaml.safe_load((Path(next(iter(hosts.__path__))) / "data/keys.yml").read_text(encoding="utf-8"))
    asked = [f"{key}\\{name}" for key, fields in table.items() for name in fields or [""]]
    asked = [f'reg query "{each}"' for each in (key.replace("\\*", "") for key in asked)]
    assert len(asked) > 48
    assert [line for line in asked if disguise().replace_in_command(line) != line] == []
