# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Texts of a site with pseudonyms instead of its names, and without its secrets. Pure.

Words of Windows and Exchange, and numbers, stay; every other word is replaced. So names that nobody thought of are
replaced, too. The same word always gets the same replacement, in the same case, and the text between words stays.
Therefore a server is recognisable as the same one in a DNS name, a distinguished name and an address, and the responses
still fit together.

A server may be called ``mail``. Such a name is learnt where it can only be a name, and is then replaced everywhere
except where no name can stand: in a registry key, as a state, in a name that Exchange or this collection has chosen.
"""

import re
import unicodedata
from collections.abc import Callable, Iterable
from ipaddress import ip_address
from urllib.parse import quote
from xml.sax.saxutils import escape

from ..hosts.redaction import hide_product_keys
from .known_words import Words

REMOVED = "removed"
"""Stands in place of a secret."""
_GUID = r"[0-9a-f]{8}-(?:[0-9a-f]{4}-){3}[0-9a-f]{12}"
_THUMBPRINT = r"[0-9a-f]{40}"
_PIECES = re.compile(
    # \\0 separates the texts of a REG_MULTI_SZ. The name of a key may begin with 0, too, for example that of a
    # certificate.
    rf"""(?P<type>\\(?!(?:{_GUID}|{_THUMBPRINT})(?![\w-]))0(?=\w)|(?<!\w)(?:CN|OU|DC|O|L|ST|C|E)=)
    |(?P<guid>(?:(?<![\w-])|(?<=\\0)){_GUID}(?![\w-]))
    |(?P<pairs>(?<![\w-])(?:[0-9a-f]{{2}}[ ]){{15,}}[0-9a-f]{{2}}(?!\w))
    |(?P<sid>(?<![\w-])S-1-\d+(?:-\d+)+)
    |(?P<moment>(?<![\w.-])(?:\d{{4}}-\d\d-\d\d(?:T\d\d:\d\d:\d\d(?:\.\d+)?Z?)?|\d{{14}}\.\d{{6}}[-+]\d{{3}})(?![\w-]))
    |(?P<six>(?<![\w:.])[0-9a-f]{{0,4}}(?::[0-9a-f]{{0,4}}){{2,7}}(?![\w:]))
    |(?P<dotted>(?<![\w.-])\d+(?:\.\d+)+(?![\w-]))
    |(?P<word>\w+(?:-+\w+)*)""",
    re.IGNORECASE | re.VERBOSE,
)
_NUMBER = re.compile(
    r"\d{1,20}|0x[0-9a-f]{1,16}|v\d{1,3}|kb\d{6,7}(?:-v\d{1,3})?|\d{1,12}(?:b|kb|mb|gb|tb|ms|s)|[a-z]", re.IGNORECASE
)
_UPDATE = re.compile(
    # The task that installs an update is named after it, and so is the file that awaits its confirmation.
    r"(?:mailops-|confirm-)?(?:exchange|sbs|windows|windowsserver)[\dr]*(?:se|subscriptionedition)?"
    r"(?:-\d{4}-\d\d-su|-(?:cu|sp)\d+|-rtm)*(?:-v\d)?"
    r"(?:-kb\d{6,7})?(?:-x\d\d-\w{2,3})?(?:-failed)?",
    re.IGNORECASE,
)
_HEX = re.compile(r"(?=.*\d)(?=.*[a-f])[0-9a-f]{16,}", re.IGNORECASE)
_SESSION_MARKER = re.compile(r"M0{12}\w*")
# Such an address is read as a build of Exchange, unless it is known to be an address of the site: 15.2.221.12 could be
# both.
_BUILD = re.compile(r"(?:15\.[0-2]|14\.[0-3]|8\.[0-3]|6\.[05]|5\.5)\.\d+\.\d+")
_GENERIC_ADDRESSES = ("127.0.0.1", "0.0.0.0", "255.255.255.255", "::1", "::")
_WELL_KNOWN_SID = re.compile(r"S-1-(?!5-21-)(?:\d+-){0,2}\d+", re.IGNORECASE)
_RDN = re.compile(r"(?<![\w])(?:CN|OU|DC|O)=((?:\\.|[^,=+<>#;\"\\\n])+)", re.IGNORECASE)
_REMOTE_NAME = re.compile(r"(?:://|(?<![\w:\\\")])\\\\|(?<=\")\\\\|@)([\w.-]+)")
# A registry key, or a state file of this collection.
_KEY = re.compile(r"(?:HKLM|HKEY_LOCAL_MACHINE)\\[^\"\n]*|[A-Z]:\\(?:\w+\\)?mailops\\roll\\[\w.-]+", re.IGNORECASE)
_FREE_TEXT_WORDS = 6
"""A row with this many unknown words is free text. In it, unknown words become ``-``, and only names get
replacements."""


def normalise(word: str) -> str:
    """Return the form that all spellings of a word share."""
    return unicodedata.normalize("NFC", unicodedata.normalize("NFC", word).casefold())


def match_case(word: str, like: str) -> str:
    """Return the word in capitals or with a capital first letter if ``like`` is written so."""
    if like.isupper():
        return word.upper()
    return word if like == like.lower() else word.capitalize()


class Pseudonymiser:
    """Pseudonyms by name. Learn all names before replacing any, because a name may also occur as an ordinary word."""

    def __init__(self, words: Words, *, servers: Iterable[str] = (), secrets: Iterable[str] = ()) -> None:
        """Learn the servers, by their names and addresses in the inventory, and the secrets."""
        self._words = words
        self._names: set[str] = set()
        self._single_words: set[str] = set()
        self._addresses: set[str] = set()
        self._replacements: dict[str, str] = {}
        self._counts: dict[str, int] = {}
        # If a password is a word that is in every capture, do not remove it: the gaps would reveal it.
        secrets = [secret for secret in secrets if secret and normalise(secret) not in words.known]
        self._secrets = _secret_pattern(secrets)
        self._protected = re.compile(f"{_KEY.pattern}|{words.phrases.pattern}", re.IGNORECASE)
        self._numbers = {int(secret) for secret in secrets if secret.isdecimal()}
        for server in servers:
            self._learn_server(server)

    @property
    def replacement_count(self) -> int:
        """Number of names, addresses and numbers that have a replacement so far."""
        return len(self._replacements)

    # ---- learning --------------------------------------------------------------------------------------------------

    def _learn_server(self, name: str) -> None:
        self.learn_name(name)
        label = name.partition(".")[0]
        first = normalise(label)
        if _is_address(name) or self._is_number(first) or first in self._replacements:
            return
        pseudonym = self._pseudonym(label, "server", "server{}".format)
        # A NetBIOS name has at most 15 characters.
        self._replacements.setdefault(first[:15], pseudonym)

    def learn_name(self, text: str) -> None:
        """Learn a name or an address of the site. In a name with dots, each part is learnt."""
        for candidate in re.split(r"[\\/@]", text):
            if _is_address(candidate):
                self._addresses.add(normalise(candidate))
            elif re.fullmatch(r"\w[\w.-]*", candidate) and normalise(candidate) not in self._words.entries:
                self._names.update(
                    part for part in normalise(candidate).split(".") if part and not self._is_number(part)
                )

    def learn_names_in(self, text: str) -> None:
        """Learn the names that stand where only names can be: in distinguished names, addresses and paths of shares."""
        for match in _RDN.finditer(text):
            if normalise(match[1].strip()) not in self._words.entries:
                self.learn_name(match[1].strip())
        for match in _REMOTE_NAME.finditer(text):
            self.learn_name(match[1].strip(".-"))
        if re.fullmatch(r"\w+(?:-+\w+)*", text) and not self._is_known(text):
            # A text of a single unknown word is a name, also where it occurs in free text.
            self._single_words.add(normalise(text))

    # ---- replacing -------------------------------------------------------------------------------------------------

    def number(self, number: int) -> int:
        """Return a number, or 0 if it is a secret."""
        return 0 if number in self._numbers else number

    def replace_in_text(self, text: str) -> str:
        """Return a server's text with its names replaced."""
        return "\n".join(map(self._replace_row, self._without_secrets(text).split("\n")))

    def _replace_row(self, row: str) -> str:
        words = [match["word"] for match in _PIECES.finditer(row) if match["word"]]
        unknown_words = (
            {normalise(word) for word in words if not self._is_known(word)} - self._names - self._single_words
        )
        if len(unknown_words) < _FREE_TEXT_WORDS:
            return self._replace_pieces(row, self._replace_piece)

        def mask_unknown(match: re.Match[str]) -> str:
            return "-" if match["word"] and normalise(match[0]) in unknown_words else self._replace_piece(match)

        return self._replace_pieces(row, mask_unknown)

    def replace_in_state(self, text: str) -> str:
        """Return a state with its names replaced. If all its words are known, it stays, even if one is a name."""
        text = self._without_secrets(text)
        pieces = [piece for piece in _PIECES.finditer(text) if piece["word"]]
        if all(self._is_known(piece["word"]) for piece in pieces):
            return text
        return self.replace_in_text(text)

    def replace_in_command(self, text: str) -> str:
        """Return a command line, query or filter of this collection with its names replaced.

        Outside quotes, known words stay even if they are names of the site.
        """
        parts = re.split(r"(\"[^\"]*\"|'(?:\\.|[^'\\])*')", self._without_secrets(text))
        return "".join(
            self._replace_pieces(part, self._replace_piece if index % 2 else self._replace_unless_known)
            for index, part in enumerate(parts)
        )

    def _without_secrets(self, text: str) -> str:
        text = hide_product_keys(text)
        return self._secrets.sub(REMOVED, text) if self._secrets else text

    def _replace_pieces(self, text: str, replace_piece: Callable[[re.Match[str]], str]) -> str:
        """Replace each piece of a text, except in parts that cannot contain a name of the site."""
        pieces = []
        position = 0
        for protected in self._protected.finditer(text):
            pieces.append(_PIECES.sub(replace_piece, text[position : protected.start()]))
            pieces.append(
                _PIECES.sub(self._replace_unless_known, protected[0]) if _KEY.fullmatch(protected[0]) else protected[0]
            )
            position = protected.end()
        return "".join([*pieces, _PIECES.sub(replace_piece, text[position:])])

    def _replace_unless_known(self, match: re.Match[str]) -> str:
        word = match["word"]
        return word if word and self._is_known(word) else self._replace_piece(match)

    def _replace_piece(self, match: re.Match[str]) -> str:
        text = match[0]
        match match.lastgroup:
            case "moment" | "type":
                return text
            case "guid":
                if normalise(text) in self._words.known:
                    return text
                return match_case(self._pseudonym(text, "guid", lambda n: f"00000000-0000-4000-8000-{n:012x}"), text)
            case "pairs":
                # certutil writes a hash in pairs of digits.
                joined = self._replace_word(text.replace(" ", ""))
                return " ".join(joined[start : start + 2] for start in range(0, len(joined), 2))
            case "sid":
                return self._replace_sid(text)
            case "six":
                return self._replace_ipv6(text)
            case "dotted":
                return self._replace_dotted_number(text)
        return self._replace_word(text)

    def _replace_word(self, word: str) -> str:
        key = normalise(word)
        if key not in self._names and self._is_known(word):
            return word
        if _HEX.fullmatch(word):
            return match_case(self._pseudonym(word, "number", lambda n: f"{n:x}".rjust(len(word), "a")), word)
        return match_case(self._pseudonym(word, "name", "name{}".format), word)

    def _is_known(self, word: str) -> bool:
        if word == REMOVED or normalise(word) in self._words.known:
            return True
        return self._is_number(word) or _SESSION_MARKER.fullmatch(word) is not None

    @staticmethod
    def _is_number(word: str) -> bool:
        """Return whether a word is a number, or the name of one of Microsoft's updates."""
        return _NUMBER.fullmatch(word) is not None or ("-" in word and _UPDATE.fullmatch(word) is not None)

    def _replace_sid(self, text: str) -> str:
        if _WELL_KNOWN_SID.fullmatch(text):
            return text
        domain, _dash, last = text.rpartition("-")
        stand_in = self._pseudonym(domain, "domain", "S-1-5-21-1-1-{}".format)
        # Numbers below 1000 mean the same in every domain: 500 is its administrator.
        return f"{stand_in}-{last if int(last) < 1000 else self._pseudonym(text, 'account', lambda n: str(1000 + n))}"

    def _replace_ipv6(self, text: str) -> str:
        if not _is_address(text):
            # Only digits: a time of day. Anything else is something like the address of a network card.
            return text if re.fullmatch(r"[\d:]*", text) else self._pseudonym(text, "name", "name{}".format)
        return text if text in _GENERIC_ADDRESSES else self._pseudonym(text, "six", "2001:db8::{:x}".format)

    def _replace_dotted_number(self, text: str) -> str:
        if not _is_address(text) or text in _GENERIC_ADDRESSES:
            return text
        if _BUILD.fullmatch(text) and text not in self._addresses:
            return text
        return self._pseudonym(text, "address", lambda n: f"198.18.{n // 250}.{n % 250 + 1}")

    def _pseudonym(self, text: str, kind: str, form: Callable[[int], str]) -> str:
        key = normalise(text)
        if key not in self._replacements:
            self._counts[kind] = self._counts.get(kind, 0) + 1
            self._replacements[key] = form(self._counts[kind])
        return self._replacements[key]


def _is_address(text: str) -> bool:
    try:
        ip_address(text.partition("%")[0])
    except ValueError:
        return False
    return True


def _secret_pattern(secrets: Iterable[str]) -> re.Pattern[str] | None:
    """Return a pattern for whole secrets, also as a command line, XML or a URL writes them."""
    forms = {form for secret in secrets if secret for form in _secret_forms(secret)}
    if not forms:
        return None
    patterns = [
        (r"(?<!\w)" if form[0].isalnum() else "") + re.escape(form) + (r"(?!\w)" if form[-1].isalnum() else "")
        for form in sorted(forms, key=len, reverse=True)
    ]
    return re.compile("|".join(patterns))


def _secret_forms(secret: str) -> set[str]:
    carets = re.sub(r"([&|<>^%!\"()])", r"^\1", secret)
    forms = {secret, carets, escape(secret), escape(secret, {'"': "&quot;", "'": "&apos;"}), quote(secret, safe="")}
    doubled = (('"', '\\"'), ('"', '""'), ("%", "%%"), ("'", "''"))
    forms |= {secret.replace(character, escaped) for character, escaped in doubled}
    return {unicodedata.normalize(form, spelling) for spelling in forms for form in ("NFC", "NFD")}
