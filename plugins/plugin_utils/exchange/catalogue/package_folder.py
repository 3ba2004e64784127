# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Folder with Microsoft's packages, each of which is recognised by its metadata.

Microsoft documents no format for that. Therefore all metadata is searched: first for a build, which is unique to a
package, then for the number of the article, and for the cumulative update if one article has several packages. Files
that are not for Exchange are ignored. A package that is newer than the catalogue is identified by its build.

Microsoft signs the metadata, but anybody who can write to the folder can name a file. So a name only adds what the
metadata lacks, and never changes what the catalogue says. It never makes a file an update: that takes the signed
metadata (``package_texts.py``), or a hash in a catalogue file.

Of an examined file, ``labels`` are the texts of its metadata, and ``unsound`` is what is wrong with its signature.

A package of Exchange that cannot be used is an error, and is never skipped in silence: the run would choose an older
update, and report success.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from shlex import quote
from typing import Any, TypedDict

import yaml

from ...files import cabinets, printable
from ...files.package_inspection import MD5_ONLY, NOT_SETUP, NOT_SIGNED, SHA1_ONLY, PackageInfo, examine, examine_medium
from ...files.paths import name_problem
from ...files.yaml_text import Content
from ...formats.update import UpdateResult
from ...updates.kinds import has_four_part_build, kind_of
from ...updates.procedures import procedure_for
from ...updates.versions import build_numbers
from . import cumulative_updates, security_updates
from .catalogue_file import CatalogueFile
from .check import WHOLE_FILE, CatalogueError
from .directory_levels import cumulative_update_key
from .merging import mapping_in
from .modern_exchange import (
    MODERN_WINDOWS,
    cumulative_update_name,
    describe_cumulative_update,
    product_and_cu,
    product_of,
)
from .package_texts import (
    CU_PATTERN,
    PRODUCT_PATTERN,
    UPDATE_TITLE_PATTERN,
    Proof,
    articles_in,
    builds_in,
    fits_build,
    names_exchange,
    signed_proof,
)

_WINDOWS_SUFFIX = ".msu"
_PACKAGE_SUFFIXES = (_WINDOWS_SUFFIX, ".exe", ".msp")
"""Types of packages. The later one wins if both exist: it is Microsoft's form for automation [V, KB5011363]."""
_BUILDS_BY_PREFIX = {"windows8.1-": 9600, "windows11.0-": 26100}
"""Names in which the number of Windows identifies the server, too. All others are called Windows10.0 [V, the same
lists]."""
_IMAGE_SUFFIX = ".iso"
_SETUP = "setup.exe"
_SERVICING_STACK = re.compile(r"SSU-(\d{4,5})\.", re.IGNORECASE)


class Recognised(TypedDict, total=False):
    """The fields that a package shows of its update, as far as the catalogue lacks them."""

    title: str
    kb: str | None
    result: UpdateResult
    applies: dict[str, list[str]]


class PackageError(CatalogueError):
    """A package that cannot be used."""

    def __init__(self, path: Path, reason: str, remedy: str) -> None:
        """Create the error. ``reason``: follows the file's name in the message."""
        super().__init__(str(path), WHOLE_FILE, reason)
        self.args = (f"{printable.line(str(path))} {reason}",)
        self.remedy = remedy


FindHash = Callable[[str, str], str]
"""Key of an update and name of a file -> the hash that the catalogue files have for it, or ""."""


@dataclass(frozen=True)
class _Candidate:
    """A file that is named after an update, or describes itself as one."""

    file: Path
    key: str
    fields: Recognised
    build: tuple[int, ...]
    sha256: str
    proof: Proof
    signed: bool
    """False for the packages that Microsoft has never signed in a way that can be checked."""

    @property
    def rank(self) -> tuple[Any, ...]:
        """Its place among the files for one update. One that is released again may keep its KB article."""
        return self.proof, self.build, _PACKAGE_SUFFIXES.index(self.file.suffix.lower()), self.file

    def unproved_error(self) -> PackageError:
        """Return the error for a file of which only the name says what it is."""
        fields = {key: value for key, value in self.fields.items() if value and (key != "title" or not self.build)}
        # The entry has to stay valid without the file. One for Windows is then recognised by the file's name.
        if "applies" in fields:
            fields["package"] = {"file": self.file.name}
        build = f" with build {self.fields['result']['build']}" if "result" in self.fields else ""
        return PackageError(
            self.file,
            f"is signed by Microsoft, but only its name says that it is the update {self.key}{build}",
            _remedy_for_unproved(self.key, fields, self.sha256),
        )


def _remedy_for_unproved(key: str, fields: Mapping[str, Any], sha256: str) -> str:
    """Return the remedy with the two lines that accept a file. They stay valid YAML if they are wrapped or joined."""
    entry = {**fields, "package": {**fields.get("package", {}), "sha256": sha256}}
    line = yaml.safe_dump(entry, default_flow_style=True, sort_keys=False, width=1000).strip()
    return (
        "Remove it from the folder, unless you have downloaded it from that update's KB article. In that case, add this"
        f" entry to a file in mailops_exchange_catalogue:\n{key}:\n  {line}\nThat hash then proves it."
    )


def read_folder(
    path: str,
    known: Mapping[str, Mapping[str, Any]],
    find_hash: FindHash,
    cache_folder: str = "",
    unusable: list[CatalogueError] | None = None,
) -> CatalogueFile:
    """Return the packages of a folder as entries of a catalogue. Raises CatalogueError.

    ``known``: entries of the catalogue without the folder. ``cache_folder``: keeps what was read of each file.
    ``unusable``: gets the error of each file that cannot be used, which is then left out. The caller has to report
    them.
    """
    entries: dict[str, dict[str, Any]] = {}
    with _collect_error(path, None):
        files = sorted(
            file for file in Path(path).iterdir() if file.suffix.lower() in _PACKAGE_SUFFIXES and file.is_file()
        )

    # The order of the keys is that of the updates in a plan, and so a part of its digest.
    candidates: dict[str, list[_Candidate]] = {}
    for file in sorted(files, key=lambda file: _PACKAGE_SUFFIXES.index(file.suffix.lower())):
        with _collect_error(file, unusable):
            if candidate := _identify(file, known, find_hash, cache_folder):
                candidates.setdefault(candidate.key, []).append(candidate)

    for key, candidates_of_update in candidates.items():
        best = max(candidates_of_update, key=lambda candidate: candidate.rank)
        with _collect_error(best.file, unusable):
            entries |= _package_entry(best, known.get(key))
            newest = max(candidates_of_update, key=lambda candidate: candidate.build)
            if newest.build > best.build:
                # It may be a new release of the update, which must not be passed over in silence.
                raise newest.unproved_error()

    with _collect_error(path, unusable):
        _check_cabinets(Path(path), files, [*known.values(), *entries.values()])
    with _collect_error(path, unusable):
        for medium in _media(Path(path)):
            with _collect_error(medium, unusable):
                entries |= _medium_entry(medium, known, entries, find_hash, cache_folder)
    return CatalogueFile(path, Content(), entries)


@contextmanager
def _collect_error(path: str | Path, unusable: list[CatalogueError] | None) -> Iterator[None]:
    """Add the error of the block to ``unusable``, or raise it as a CatalogueError without that list."""
    try:
        try:
            yield
        except OSError as error:
            name = str(error.filename or path)
            raise CatalogueError(name, WHOLE_FILE, f"cannot be read: {error.strerror}") from error
    except CatalogueError as error:
        if unusable is None:
            raise
        unusable.append(error)


def _identify(
    file: Path, known: Mapping[str, Mapping[str, Any]], find_hash: FindHash, cache_folder: str
) -> _Candidate | None:
    """Return what a file is, or None if it is no update. Raises PackageError."""
    info = examine(file, cache_folder)
    recognise_package = recognise_windows if file.suffix.lower() == _WINDOWS_SUFFIX else recognise
    key, fields = recognise_package(file, info.labels, known)
    if not key:
        return None
    if problem := name_problem(file.name):
        raise PackageError(file, problem, "Rename it, or remove it from the folder.")
    signed = _is_signed(file, info, legacy=_is_legacy(key, known))
    update = {**known.get(key, {}), **fields}
    proof = signed_proof(info.labels, update, new=bool(fields)) if signed else Proof.NONE
    if signed and not fields and (article := _missing_article(info.labels, update, known)):
        with_article = signed_proof(info.labels, {**update, "kb": article}, new=True)
        if with_article >= Proof.ARTICLE:
            fields = {"kb": article}
            proof = with_article
    if proof < Proof.FULL and info.sha256 and find_hash(key, file.name) == info.sha256:
        proof = Proof.LISTED
    return _Candidate(file, key, fields, _build_of(update), info.sha256, proof, signed)


def _missing_article(
    labels: Iterable[str], update: Mapping[str, Any], known: Mapping[str, Mapping[str, Any]]
) -> str | None:
    """Return the signed KB article of a security update for which the catalogue has none.

    A package may also name the article of the update on which it is based.
    """
    if update.get("kb") or not _is_security_update(update):
        return None
    known_articles = [entry.get("kb") for entry in known.values()]
    articles = {article for article in articles_in(" \n".join(labels)) if article not in known_articles}
    return articles.pop() if len(articles) == 1 else None


def _package_entry(best: _Candidate, known: Mapping[str, Any] | None) -> dict[str, dict[str, Any]]:
    """Return key -> entry for the best file of an update, or nothing. Raises PackageError.

    ``known``: the update's entry without the folder.
    """
    path = str(best.file.absolute())
    package: dict[str, Any] = {"path": path, "file": None, "verify": "sha256"}
    if best.proof:
        package["sha256"] = best.sha256
    elif best.signed and best.fields:
        # Its name would decide which update is the newest, and which servers have it.
        raise best.unproved_error()
    elif best.signed:
        if ((known or {}).get("package") or {}).get("path"):
            return {}
        # It stops only a run that would install it.
        error = best.unproved_error()
        package["unproved"] = {"path": path, "what": str(error), "remedy": error.remedy}
    return {best.key: {**best.fields, "package": package}}


def _medium_entry(
    medium: Path,
    known: Mapping[str, Mapping[str, Any]],
    entries: Mapping[str, Mapping[str, Any]],
    find_hash: FindHash,
    cache_folder: str,
) -> dict[str, dict[str, Any]]:
    """Return key -> entry of installation media, or nothing if it is not for Exchange. ``entries``: those so far."""
    programs = _examine_medium(medium, cache_folder)
    if not programs:
        return {}
    key, cumulative = _recognise_medium(medium, programs, known)
    if programs.unsound and find_hash(key, "Setup.exe") != programs.sha256:
        raise PackageError(medium, f"has a program {programs.unsound}", _remedy_for_unproved(key, {}, programs.sha256))
    if key in entries and _cu_numbers(entries[key]) != _cu_numbers(cumulative):
        raise PackageError(
            medium,
            f"has build {cumulative['result']['build']}, but {entries[key]['package']['path']} is named after the same "
            "cumulative update",
            "Correct the name of one of them, or remove it from the folder.",
        )
    # The medium is read again for each server. By the hash, its copy has the Setup.exe that was checked.
    return {key: {**cumulative, "package": {"path": str(medium.absolute()), "file": None, "sha256": programs.sha256}}}


def _is_legacy(key: str, known: Mapping[str, Mapping[str, Any]]) -> bool:
    """Return whether an update is for Exchange 2003 or earlier, or is a hotfix of Windows that such an update needs."""
    return any(
        key == other
        or any(
            isinstance(requirement, Mapping) and requirement.get("update") == key for requirement in _requires(entry)
        )
        for other, entry in known.items()
        if procedure_for(entry).legacy
    )


def _requires(entry: Mapping[str, Any]) -> list[Any]:
    requirements = entry.get("requires")
    return requirements if isinstance(requirements, list) else []


def _is_signed(file: Path, info: PackageInfo, *, legacy: bool) -> bool:
    """Return whether Microsoft has signed a package. Raises PackageError.

    The result is False for a package that cannot prove itself: a preflight check then asks the operator for its hash.
    ``legacy``: the package is older than Microsoft's signatures with SHA-2.
    """
    if not info.unsound or (legacy and info.unsound == SHA1_ONLY):
        return True
    is_unsigned_msu = info.unsound == cabinets.UNSIGNED and file.suffix.lower() == _WINDOWS_SUFFIX
    if is_unsigned_msu or (legacy and info.unsound in (MD5_ONLY, NOT_SIGNED)):
        return False
    raise PackageError(file, info.unsound, _remedy(info))


def _remedy(info: PackageInfo) -> str:
    if info.unsound.endswith((SHA1_ONLY, MD5_ONLY)):
        return (
            "Download it from Microsoft again. If the error persists, move it out of the folder, and specify it in "
            "a catalogue file (package.path and package.sha256)."
        )
    return "Download it from Microsoft again, or remove it from the folder."


def _build_of(entry: Mapping[str, Any]) -> tuple[int, ...]:
    return build_numbers((entry.get("result") or {}).get("build"))


def _check_cabinets(folder: Path, packages: Sequence[Path], updates: Iterable[Mapping[str, Any]]) -> None:
    """Raise PackageError for a packed .cab of Exchange, the form in which the Update Catalog offers patches.

    Next to an .msp it may be left over, unless none of ``updates`` has its KB article: then nothing would miss it.
    """
    has_msp = any(file.suffix.lower() == ".msp" for file in packages)
    articles = {entry.get("kb") for entry in updates}
    articles |= {article for file in packages for article in articles_in(file.name)}
    for file in sorted(folder.iterdir()):
        has_new_article = not articles.issuperset(articles_in(file.name))
        if file.suffix.lower() == ".cab" and "exchange" in file.name.lower() and (has_new_article or not has_msp):
            raise PackageError(
                file,
                "is a cabinet file that contains the update",
                f"Extract it in its folder, and leave the .msp there: cabextract {quote(file.name)}",
            )


def _media(folder: Path) -> Iterator[Path]:
    """Yield possible media of cumulative updates: images, and Setup.exe of unpacked ones."""
    for path in sorted(folder.iterdir()):
        # A folder that is a file system of its own has a lost+found, which only root can read.
        if path.is_dir() and path.name != "lost+found":
            yield from (file for file in path.iterdir() if file.name.lower() == _SETUP)
        elif path.suffix.lower() == _IMAGE_SUFFIX:
            yield path


def _examine_medium(medium: Path, cache_folder: str) -> PackageInfo | None:
    """Return what the programs of a medium say, or None if it is not one of Exchange. Raises PackageError."""
    try:
        info = examine_medium(medium, cache_folder)
    except ValueError as error:
        raise PackageError(medium, str(error), "Download it again, or remove it from the folder.") from None
    if info and info.unsound not in ("", NOT_SETUP):
        raise PackageError(medium, f"has a program {info.unsound}", _remedy(info))
    return info


def _recognise_medium(
    medium: Path, info: PackageInfo, known: Mapping[str, Mapping[str, Any]]
) -> tuple[str, dict[str, Any]]:
    """Return the key of the update on a medium, and the fields that the catalogue lacks.

    A new update is named after its file, or the folder into which it was unpacked (CU2), otherwise after its build.
    Raises PackageError.
    """
    builds = sorted(set(builds_in("\n".join(info.labels))))
    for key, entry in known.items():
        # The last number is that of security updates. The medium itself is more reliable than any table.
        its_builds = [
            build
            for build in builds
            if kind_of(entry).is_cumulative_update and build_numbers(build)[:3] == _cu_numbers(entry)
        ]
        if its_builds:
            return key, {"result": {"build": its_builds[0]}}

    if new_build := next(filter(cumulative_updates.is_newer_than_table, builds), None):
        name = medium.parent.name if medium.name.lower() == _SETUP else medium.name
        number = CU_PATTERN.search(name)
        update = f"CU{int(number[1])}" if number else cumulative_update_name(new_build)
        key = cumulative_update_key({"product": product_of(new_build), "name": update})
        if key in known:
            update = cumulative_update_name(new_build)
            number = None
            key = cumulative_update_key({"product": product_of(new_build), "name": update})
        return key, cumulative_updates.new_entry(new_build, update if number else None)

    raise PackageError(
        medium,
        f"is Exchange installation media with {', '.join(builds) or 'no version'}, which is older than every "
        "cumulative update in the catalogue for its product",
        "Remove it from the folder, and download the newest one.",
    )


def _cu_numbers(entry: Mapping[str, Any]) -> tuple[int, ...]:
    """Return the three numbers of a build that security updates do not change."""
    return build_numbers(entry["result"]["build"])[:3]


def recognise(file: Path, labels: Iterable[str], known: Mapping[str, Mapping[str, Any]]) -> tuple[str, Recognised]:
    """Return the key of the update in a file, or "" without Exchange, and the fields that the catalogue lacks.

    Raises PackageError if it is not clear for which cumulative update the package is.
    """
    name = file.name
    metadata = " \n".join(labels)
    keys_by_file_name = [key for key, entry in known.items() if _package_name(entry) == name.casefold()]
    if keys_by_file_name:
        return keys_by_file_name[0], {}
    names_product = PRODUCT_PATTERN.search(f"{metadata} {name}")

    def is_update_build(build: str) -> bool:
        exists = product_and_cu(build)[1] or (names_product and cumulative_updates.is_newer_than_table(build))
        return bool(exists) and not _is_cumulative(build, known)

    signed_builds = builds_in(metadata)
    articles = articles_in(metadata) or articles_in(name)
    signed_update_builds = list(filter(is_update_build, signed_builds))
    keys_by_build = {str(entry["result"]["build"]): key for key, entry in known.items() if _is_security_update(entry)}
    # A signed build that the catalogue lacks is the package's own. A known one may be that on which it is based.
    metadata_suffices = articles_in(metadata) and not keys_by_build.keys() >= set(signed_update_builds)
    builds_in_name = [] if metadata_suffices else builds_in(name)
    builds = [
        *signed_builds,
        *(
            build
            for build in builds_in_name
            if all(_is_later_build(build, than=other) for other in signed_update_builds)
        ),
    ]
    for build in filter(keys_by_build.__contains__, builds):
        # A newer package also names the build on which it is based, and the catalogue may have that one.
        article = known[keys_by_build[build]].get("kb")
        if article in articles:
            return keys_by_build[build], {}
        if not any(_is_later_build(other, than=build) for other in builds):
            if build not in signed_builds and articles:
                _check_article(file, build, articles[0], known)
                if article:
                    raise _contradiction(file, articles[0], f"in the catalogue, build {build} is {article}")
            return keys_by_build[build], {}
    if new_builds := list(filter(is_update_build, builds)):
        build = max(new_builds, key=lambda build: int(build.rpartition(".")[2]))
        return _new_update(file, metadata, build, articles[0] if articles else None, known)
    keys_by_article = [
        key for key, entry in known.items() if _is_security_update(entry) and entry.get("kb") in articles
    ]
    if len(keys_by_article) > 1:
        for_named_cu = [
            key for key in keys_by_article if fits_build(f"{metadata} {name}", str(known[key]["result"]["build"]))
        ]
        keys_by_article = for_named_cu or keys_by_article
    if len(keys_by_article) > 1:
        cu_names = " and ".join(
            sorted(describe_cumulative_update(str(known[key]["result"]["build"])) for key in keys_by_article)
        )
        raise PackageError(
            file,
            f"does not say which cumulative update it is for: {articles[0]} has packages for {cu_names}",
            "Add that to the file name, for example CU15, as shown on its download page.",
        )
    text = f"{metadata}\n{name}"
    if not keys_by_article and names_exchange(text) and (articles or UPDATE_TITLE_PATTERN.search(text)):
        article_remark = f" ({articles[0]})" if articles else ""
        raise PackageError(
            file,
            f"is an update for Exchange{article_remark} that is not in the catalogue and does not show its build",
            f"Rename it to BUILD-{name}, with its build from Microsoft's table of build numbers (four numbers, the"
            " first is 15), or remove it from the folder.",
        )
    return (keys_by_article[0], {}) if keys_by_article else ("", {})


def key_of_new_update(build: str, article: str | None) -> str:
    """Return the key of a security update that the catalogue lacks: ``exchangese-rtm-kb5999901``."""
    cu_key = cumulative_update_key({"product": product_of(build), "name": cumulative_update_name(build)})
    return f"{cu_key}-{article or build}".lower()


def _new_update(
    file: Path, metadata: str, build: str, article: str | None, known: Mapping[str, Mapping[str, Any]]
) -> tuple[str, Recognised]:
    """Return key and fields of an update whose build the catalogue lacks. Raises PackageError.

    ``metadata``: the metadata of the file.
    """
    key = key_of_new_update(build, article)
    is_only_in_name = build not in builds_in(metadata)
    # An update that is released again may keep its KB article, and then has a higher build.
    is_rerelease = article in articles_in(metadata) and build_numbers(build) > _build_of(known.get(key, {}))
    if article and (is_only_in_name or (key in known and not is_rerelease)):
        _check_article(file, build, article, known)
    builtin_builds = (entry["result"]["build"] for entry in security_updates.builtin_entries().values())
    if is_only_in_name and (later_builds := [other for other in builtin_builds if _is_later_build(other, than=build)]):
        raise _contradiction(
            file, f"build {build}", f"that is not newer than the catalogue ({max(later_builds, key=build_numbers)})"
        )
    title = f"Security update for {describe_cumulative_update(build)} ({article or build})"
    return key, {"title": title, "kb": article, "result": {"build": build}}


def _check_article(file: Path, build: str, article: str, known: Mapping[str, Mapping[str, Any]]) -> None:
    """Raise PackageError if the catalogue has a KB article, for which it does not have this build."""
    if known_builds := [
        entry["result"]["build"]
        for entry in known.values()
        if entry.get("kb") == article and has_four_part_build(entry)
    ]:
        raise _contradiction(
            file, f"build {build}", f"in the catalogue, {article} is build {' or '.join(known_builds)}"
        )


def _contradiction(file: Path, claim: str, fact: str) -> PackageError:
    return PackageError(
        file,
        f"claims to be {claim}, but {fact}",
        "Download it from Microsoft again, and keep its file name. If the error persists, move it out of the folder, "
        "and specify it in a catalogue file (result.build, package.path and package.sha256).",
    )


def _is_later_build(build: str, *, than: str) -> bool:
    """Return whether a build is a later one of the same cumulative update."""
    return build_numbers(build)[:3] == build_numbers(than)[:3] and build_numbers(build) > build_numbers(than)


def recognise_windows(
    file: Path, labels: Iterable[str], known: Mapping[str, Mapping[str, Any]]
) -> tuple[str, Recognised]:
    """Return the key of the Windows update in a file, or "", and the fields that the catalogue lacks.

    Both follow from the names of its contents, and from its own name.

    A cumulative update contains one of the servicing stack, which is named after the build of Windows
    (SSU-20348.4163-x64) [V, lists of such contents]. The update for Windows Server 2012 R2 is that for Windows 8.1.
    Raises PackageError.
    """
    metadata = " \n".join(labels)
    articles = articles_in(metadata) or articles_in(file.name)
    if not articles:
        return "", {}

    stack_builds = [int(build) for build in _SERVICING_STACK.findall(metadata) or _SERVICING_STACK.findall(file.name)]
    by_server_name = [name for name in MODERN_WINDOWS.values() if name in re.sub(r"[\s_-]", "", file.name.casefold())]
    by_signed_number = _systems_by_number(metadata)
    by_number_in_name = _systems_by_number(file.name)
    by_stack = [MODERN_WINDOWS[build] for build in stack_builds if build in MODERN_WINDOWS]
    by_signed_stack = by_stack if _SERVICING_STACK.search(metadata) else []
    systems = by_signed_stack or by_signed_number or by_stack or by_server_name or by_number_in_name

    if not systems and not stack_builds:
        raise PackageError(
            file,
            f"does not say which Windows version it is for ({articles[0]})",
            f"Add that to the file name, for example {MODERN_WINDOWS[14393]}-{articles[0].lower()}.msu.",
        )
    if not systems:
        return "", {}

    known_key = next((key for key, entry in known.items() if entry.get("kb") == articles[0] and _is_msu(entry)), None)
    year = systems[0].removeprefix("server")
    title = f"Update {articles[0]} for Windows Server {year.upper().replace('R2', ' R2')}"
    fields: Recognised = {"title": title, "kb": articles[0], "applies": {"os": systems[:1]}}
    return (known_key, {}) if known_key else (f"windows{year}-{articles[0].lower()}", fields)


def _systems_by_number(text: str) -> list[str]:
    return [MODERN_WINDOWS[build] for prefix, build in _BUILDS_BY_PREFIX.items() if prefix in text.casefold()]


def _is_msu(entry: Mapping[str, Any]) -> bool:
    return "applies" in entry


def _package_name(entry: Mapping[str, Any]) -> str:
    return str(mapping_in(entry, "package").get("file") or "").casefold()


def _is_security_update(entry: Mapping[str, Any]) -> bool:
    """Return whether an entry is a security update, which is identified by all four parts of a build."""
    return has_four_part_build(entry) and kind_of(entry).is_security_update


def _is_cumulative(build: str, known: Mapping[str, Mapping[str, Any]]) -> bool:
    """Return whether a build is that of a cumulative update. Packages also mention the one on which they are based."""
    return any(
        str((entry.get("result") or {}).get("build")) == build
        for entry in known.values()
        if kind_of(entry).is_cumulative_update
    )
