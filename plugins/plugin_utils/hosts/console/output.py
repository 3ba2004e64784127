# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parsers for the output of Windows' own programs. Pure functions.

They never rely on words, because hosts have other languages than English, but only on numbers, the order of rows and
columns, exit codes, and names that Windows does not translate.
"""

import re
from codecs import BOM_UTF16_LE
from collections.abc import Callable
from dataclasses import dataclass

from ...formats.states import START_TYPE_BY_NUMBER, STATE_BY_NUMBER, ServiceState, StartType
from ..errors import Unreadable
from ..models import RegistryValues

# Any user can write some of these texts. Therefore no pattern tries a long run of blanks in more than one way.
# Tested with captures that have tabs or blanks between the columns, names with blanks, and empty data.
_REGISTRY_ROW = re.compile(
    r"^(?: {3,4}|\t)(?P<name>.*?)(?:\t ?|  )(?P<type>REG_[A-Z_]+)(?:(?:\t+| {2,}|\t *)(?P<data>.*))?$"
)
SERVICE_ROW = re.compile(r"^\s[^:]+:\s+(?P<number>[0-9a-fA-F]+)\s+\S")
"""Row of sc.exe with a number, such as the state of a service."""
_HASH_LENGTHS = {"md5": 32, "sha1": 40, "sha256": 64}
_HIVES = {
    "HKLM": "HKEY_LOCAL_MACHINE",
    "HKCU": "HKEY_CURRENT_USER",
    "HKCR": "HKEY_CLASSES_ROOT",
    "HKU": "HKEY_USERS",
    "HKCC": "HKEY_CURRENT_CONFIG",
}


def decode(data: bytes, code_page: Callable[[], str]) -> str:
    """Return the text in the output of a program, or in a file of a host. wmic and some logs have UTF-16.

    ``code_page``: returns the encoding of the console. It is only asked if it matters, because that may take a call.
    """
    # Joined commands may only begin with UTF-16: cmd.exe then writes their exit codes in single bytes.
    is_unmarked_utf16 = data[1:2] == data[3:4] == b"\0" and b"\r\n" not in data
    if is_unmarked_utf16 or data.startswith(BOM_UTF16_LE):
        text = data.removeprefix(BOM_UTF16_LE).decode("utf-16-le", "replace")
    else:
        text = data.decode("ascii" if data.isascii() else code_page(), "replace")
    return normalise_newlines(text)


def normalise_newlines(text: str) -> str:
    r"""Return the text with ``\n`` as its only line end; wmic writes ``\r\r\n``."""
    return re.sub(r"\r+\n", "\n", text)


def first_line(text: str, limit: int = 300) -> str:
    """Return the first line that is not empty, shortened."""
    for line in text.splitlines():
        if line.strip():
            return line.strip()[:limit]
    return ""


def signed_exit_code(code: int) -> int:
    """Return an exit code as cmd.exe shows it: a signed number of 32 bits."""
    return (code + 0x80000000) % 0x100000000 - 0x80000000


# ---- reg.exe --------------------------------------------------------------------------------------------


def full_key(key: str) -> str:
    """Return a key with the long name of its hive, without a backslash at the end."""
    hive, separator, rest = key.rstrip("\\").partition("\\")
    return _HIVES.get(hive.upper(), hive) + separator + rest


def registry_sections(text: str) -> dict[str, RegistryValues]:
    """Return the keys in the output of ``reg query``, as printed, with their values. Titles and errors are ignored.

    The name of the default value is translated, but always in brackets (``<NO NAME>``, ``(Default)``, ``(Standard)``).
    It becomes "".
    """
    sections: dict[str, RegistryValues] = {}
    current: RegistryValues | None = None
    for line in normalise_newlines(text).split("\n"):
        if line.startswith("HKEY_"):
            current = sections.setdefault(line.rstrip().rstrip("\\"), {})
            continue
        row = _REGISTRY_ROW.match(line)
        if row and current is not None:
            name = row["name"].lstrip("\t").rstrip("\t ")
            if line.startswith(f"    {name}     {row['type']}    "):
                # Four blanks separate these columns, so the fifth belongs to the name.
                name += " "
            if re.fullmatch(r"<.*>|\(.*\)", name.rstrip()):
                name = ""
            current[name] = (row["type"], registry_data(row["type"], row["data"] or ""))
    return sections


def registry_data(kind: str, data: str) -> str | int | list[str]:
    r"""Return data as reg.exe prints it: numbers as ``0x1``, several strings joined by a literal ``\0``.

    The separator: [V, Microsoft's page on reg query].
    """
    if kind in ("REG_DWORD", "REG_DWORD_BIG_ENDIAN", "REG_QWORD"):
        try:
            return int(data.split()[0], 0)
        except ValueError, IndexError:
            raise Unreadable(f"a registry number is printed as {data!r}") from None
    if kind == "REG_MULTI_SZ":
        parts = data.split("\\0")
        while parts and not parts[-1]:
            parts.pop()
        return parts
    return data


# ---- sc.exe -----------------------------------------------------------------------------------------------


def service_state(text: str) -> ServiceState:
    """Return a service's state from ``sc query``: the second row with a number, whatever its title."""
    number = _service_number(text, 1)
    try:
        return STATE_BY_NUMBER[number]
    except KeyError:
        raise Unreadable(f"a service is in the unknown state {number}") from None


def service_start_type(text: str) -> StartType:
    """Return a service's start type from ``sc qc``, also the second row with a number [V, published output]."""
    number = _service_number(text, 1)
    try:
        return START_TYPE_BY_NUMBER[number]
    except KeyError:
        raise Unreadable(f"a service has the unknown start type {number}") from None


def services_pending(text: str) -> list[str]:
    """Return the names of the services that are starting or stopping, from ``sc query`` without a name."""
    pending: list[str] = []
    for block in re.split(r"\n\s*\n", normalise_newlines(text).strip("\n")):
        if sum(1 for line in block.split("\n") if SERVICE_ROW.match(line)) < 2:
            continue
        name = re.search(r"^\S[^:\n]*:\s*(\S.*)", block, re.MULTILINE)
        if name and _service_number(block, 1) in (2, 3):
            pending.append(name[1].rstrip())
    return pending


def _service_number(text: str, row: int) -> int:
    numbers = [match["number"] for match in map(SERVICE_ROW.match, normalise_newlines(text).split("\n")) if match]
    if len(numbers) <= row:
        raise Unreadable(
            f"sc.exe printed no state of a service, but {first_line(text) or 'nothing'!r}",
            remedy="run sc query on the host as the connection's account",
        )
    return int(numbers[row], 10) if numbers[row].isdigit() else -1


# ---- tables in CSV ------------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Task:
    """Row of ``schtasks /query /v /fo csv /nh``. ``status``: translated, or empty for an idle task."""

    name: str
    status: str
    last_result: int | None


def _parse_csv_row(line: str) -> list[str] | None:
    # A field may contain a quotation mark that is not doubled, so split at the separators.
    text = line.strip()
    if len(text) < 2 or not (text.startswith('"') and text.endswith('"')):
        return None
    return [field.replace('""', '"') for field in text[1:-1].split('","')]


def tasklist(text: str) -> list[tuple[str, int]]:
    """Return image name and process id of each row of ``tasklist /fo csv /nh``. "No tasks" is a sentence, not a row."""
    processes: list[tuple[str, int]] = []
    for line in normalise_newlines(text).split("\n"):
        row = _parse_csv_row(line)
        if row and len(row) >= 5 and row[1].strip().isdigit():
            processes.append((row[0], int(row[1])))
    return processes


def process_sessions(text: str) -> list[tuple[str, int]]:
    """Return image name and session number of each row of ``tasklist /fo csv /nh``."""
    rows = [_parse_csv_row(line) for line in normalise_newlines(text).split("\n")]
    return [(row[0], int(row[3])) for row in rows if row and len(row) >= 5 and row[3].strip().isdigit()]


def tasks(text: str) -> list[Task]:
    """Return the rows of ``schtasks /query /v /fo csv /nh``: 28 columns on Server 2003, 27 on XP (no "Logon Mode")."""
    parsed: list[Task] = []
    for line in normalise_newlines(text).split("\n"):
        row = _parse_csv_row(line)
        if not row or len(row) < 4:
            continue
        shift = {28: 1, 27: 0}.get(len(row))
        last_result = None
        if shift is not None:
            number = row[5 + shift].strip()
            last_result = int(number) if re.fullmatch(r"-?\d+", number) else None
        parsed.append(Task(row[1].lstrip("\\"), row[3].strip(), last_result))
    return parsed


def task_names(text: str) -> set[str]:
    """Return the tasks in ``schtasks /query /fo csv /nh``, in lower case. Since Vista they include their folder."""
    return {
        row[0].lstrip("\\").lower() for line in normalise_newlines(text).split("\n") if (row := _parse_csv_row(line))
    }


# ---- others -------------------------------------------------------------------------------------------------


def wmic_values(text: str) -> dict[str, str]:
    r"""Return the ``Name=value`` rows of ``wmic ... /value``, of several instances those of the first.

    wmic may write UTF-16. Then each character is followed by a NUL, and two odd characters come first.
    """
    values: dict[str, str] = {}
    for name, value in re.findall(r"\b([A-Za-z]\w*)=([^\r\n]*)", text.replace("\0", ""), re.ASCII):
        values.setdefault(name, value.strip())
    return values


def file_hash(text: str, algorithm: str) -> str | None:
    """Return the hash in the output of certutil or fciv, in lower case, or None if there is none of that algorithm.

    certutil prints a title, the hash, perhaps with blanks between the bytes, and a closing sentence. fciv prints
    comments with ``//``, and then ``hash path``. A hash of another length belongs to another algorithm.
    """
    digits = _HASH_LENGTHS[algorithm]
    for line in normalise_newlines(text).split("\n"):
        stripped = line.strip()
        if stripped.startswith("//"):
            continue
        for candidate in (stripped.replace(" ", ""), stripped.partition(" ")[0]):
            if re.fullmatch(rf"[0-9a-fA-F]{{{digits}}}", candidate):
                return candidate.lower()
    return None


def count(text: str) -> int | None:
    """Return the number that ``find /c`` printed, with or without a file's name before it."""
    match = re.search(r"(?<!\d)(\d+)\s*\Z", text)
    return int(match.group(1)) if match else None
