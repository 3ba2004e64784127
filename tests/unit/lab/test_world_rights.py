# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Owners and access rights of files: their defaults, their inheritance, and their effect."""

from collections.abc import Callable

import pytest

from ansible_collections.mailops.exchange.lab.errors import Win32Error
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.windows import identities, rights
from ansible_collections.mailops.exchange.lab.windows.files import Files, Volume
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.lab.world import Account, Context, World
from ansible_collections.mailops.exchange.tests.support.estates.world_builder import make

SCANNER = "CONTOSO\\scanner"
ADMIN = "CONTOSO\\exadmin"
PLACE = "C:\\mailops"


def world_of(system: str) -> World:
    """Return a world with one host and an account without any rights."""
    product = {"nt4": "5.5", "2000": "2000", "server2003": "2003", "server2012r2": "2016", "server2025": "2019"}
    world = make(complete({"speed": 0, "hosts": {"ex1": {"os": system, "product": product.get(system, "2019")}}}))
    world.accounts[SCANNER.lower()] = Account(SCANNER, "secret")
    return world


@pytest.fixture
def host() -> Host:
    return world_of("server2022").hosts["ex1"]


@pytest.fixture
def scanner(host: Host) -> Context:
    return host.context(SCANNER)


@pytest.fixture
def admin(host: Host) -> Context:
    return host.context(ADMIN)


def owner(files: Files, path: str) -> str:
    return rights.rights_of(files.lineage(path), files.system).owner


def refused(action: Callable[[], object]) -> bool:
    try:
        action()
    except Win32Error as problem:
        assert problem.code == 5
        return True
    return False


def test_what_is_made_belongs_to_whom(host: Host, scanner: Context, admin: Context) -> None:
    host.files.make_dir(PLACE, scanner)
    host.files.make_dir("C:\\Windows\\mailops", admin)
    host.files.write("C:\\Windows\\mailops\\a.txt", b"", host.context("SYSTEM"))
    host.files.write(f"{PLACE}\\b.txt", b"", host.context(ADMIN, elevated=False))
    own = identities.account_sid(host.world, SCANNER)
    assert owner(host.files, PLACE) == own
    assert owner(host.files, "C:\\Windows\\mailops") == identities.ADMINISTRATORS
    assert owner(host.files, "C:\\Windows\\mailops\\a.txt") == identities.SYSTEM
    assert owner(host.files, f"{PLACE}\\b.txt") == identities.account_sid(host.world, ADMIN)
    assert owner(host.files, "C:\\Windows") == identities.TRUSTED_INSTALLER


def test_a_policy_leaves_to_an_administrator_what_he_makes() -> None:
    host = make(complete({"speed": 0, "hosts": {"ex1": {"product": "2019", "default_owner": "creator"}}})).hosts["ex1"]
    host.files.make_dir(PLACE, host.context(ADMIN))
    assert owner(host.files, PLACE) == identities.account_sid(host.world, ADMIN)


@pytest.mark.parametrize(
    "system", ["server2003", "server2012r2", "server2016", "server2019", "server2022", "server2025"]
)
def test_users_may_make_folders_in_the_root_and_files_below(system: str) -> None:
    host = world_of(system).hosts["ex1"]
    files, scanner, admin = host.files, host.context(SCANNER), host.context(ADMIN)
    assert refused(lambda: files.write("C:\\a.txt", b"", scanner))
    files.make_dir(PLACE, admin)
    files.write(f"{PLACE}\\theirs.txt", b"1", admin)
    files.write(f"{PLACE}\\own.txt", b"1", scanner)
    files.make_dir(f"{PLACE}\\own", scanner)

    # By CREATOR OWNER a user can change his own files, and only read those of others.
    files.write(f"{PLACE}\\own.txt", b"2", scanner)
    files.delete(f"{PLACE}\\own.txt", scanner)
    assert files.read(f"{PLACE}\\theirs.txt", scanner) == b"1"

    for action in (
        lambda: files.write(f"{PLACE}\\theirs.txt", b"2", scanner),
        lambda: files.append(f"{PLACE}\\theirs.txt", b"2", scanner),
        lambda: files.delete(f"{PLACE}\\theirs.txt", scanner),
        lambda: files.rename(f"{PLACE}\\theirs.txt", "his.txt", scanner),
        lambda: files.rename(PLACE, "C:\\other", scanner),
        lambda: files.remove_dir(PLACE, tree=True, context=scanner),
        lambda: files.make_dir(f"{host.system_root}\\mailops", scanner),
        lambda: files.write(f"{host.system_root}\\a.dll", b"", scanner),
        lambda: files.write_virtual("C:\\Program Files\\a.exe", 5, context=scanner),
    ):
        assert refused(action)

    assert files.listdir(PLACE) == ["theirs.txt"]  # removing the folder has deleted the user's own files


@pytest.mark.parametrize("system", ["nt4", "2000"])
def test_before_2003_everybody_may_write_to_the_root(system: str) -> None:
    host = world_of(system).hosts["ex1"]
    scanner, admin = host.context(SCANNER), host.context(ADMIN)
    host.files.make_dir(PLACE, admin)
    host.files.rename(PLACE, "C:\\aside", scanner)
    host.files.write("C:\\mailops", b"", scanner)
    assert refused(lambda: host.files.write("C:\\WINNT\\a.dll", b"", scanner)) == (system == "2000")


def test_a_file_that_lies_there_keeps_its_owner(host: Host, scanner: Context, admin: Context) -> None:
    files, own = host.files, identities.account_sid(host.world, SCANNER)
    files.make_dir(PLACE, admin)
    files.write(f"{PLACE}\\run.cmd.new", b"", scanner)
    files.write(f"{PLACE}\\run.cmd.new", b"echo", admin)
    files.append(f"{PLACE}\\run.cmd.new", b" on", admin)
    assert owner(files, f"{PLACE}\\run.cmd.new") == own
    files.rename(f"{PLACE}\\run.cmd.new", "run.cmd", admin)
    assert owner(files, f"{PLACE}\\run.cmd") == own
    files.write(f"{PLACE}\\run.cmd", b"his", scanner)
    files.copy(f"{PLACE}\\run.cmd", f"{PLACE}\\copy.cmd", admin)
    assert owner(files, f"{PLACE}\\copy.cmd") == identities.ADMINISTRATORS
    files.copy(f"{PLACE}\\copy.cmd", f"{PLACE}\\run.cmd", admin)
    assert owner(files, f"{PLACE}\\run.cmd") == own


def test_a_move_on_the_same_drive_takes_the_rights_along(host: Host, scanner: Context, admin: Context) -> None:
    files = host.files
    files.volumes["D:"] = Volume()
    files.make_dir(f"{PLACE}\\jobs", scanner)
    files.write(f"{PLACE}\\jobs\\a.txt", b"", scanner)
    before = rights.access_list(files.lineage(f"{PLACE}\\jobs\\a.txt"), files.system)
    files.rename(f"{PLACE}\\jobs", "C:\\Windows\\jobs", admin)
    assert rights.access_list(files.lineage("C:\\Windows\\jobs\\a.txt"), files.system) == before
    files.write("C:\\Windows\\jobs\\a.txt", b"still his", scanner)
    files.rename("C:\\Windows\\jobs", "D:\\jobs", admin)
    assert owner(files, "D:\\jobs\\a.txt") == identities.ADMINISTRATORS
    assert refused(lambda: files.write("D:\\jobs\\a.txt", b"", scanner))


def test_what_a_folder_passes_on(host: Host, scanner: Context) -> None:
    """The rights are those that icacls shows for a folder that a user has made in the root of a server."""
    host.files.make_dir(PLACE, scanner)
    host.files.write(f"{PLACE}\\a.txt", b"", scanner)
    own = identities.account_sid(host.world, SCANNER)
    folder = rights.access_list(host.files.lineage(PLACE), host.files.system)

    assert [(ace.sid, ace.mask, ace.flags) for ace in folder] == [
        (identities.SYSTEM, 0x1F01FF, 0x13),
        (identities.ADMINISTRATORS, 0x1F01FF, 0x13),
        (identities.USERS, 0x1200A9, 0x13),
        (identities.USERS, 0x4, 0x12),
        (identities.USERS, 0x2, 0x12),
        (own, 0x1F01FF, 0x10),
        (identities.CREATOR_OWNER, 0x10000000, 0x1B),
    ]

    file = rights.access_list(host.files.lineage(f"{PLACE}\\a.txt"), host.files.system)
    assert [(ace.sid, ace.mask, ace.flags) for ace in file] == [
        (identities.SYSTEM, 0x1F01FF, 0x10),
        (identities.ADMINISTRATORS, 0x1F01FF, 0x10),
        (identities.USERS, 0x1200A9, 0x10),
        (own, 0x1F01FF, 0x10),
    ]


def test_a_closed_folder_is_closed(host: Host, scanner: Context, admin: Context) -> None:
    files = host.files
    files.make_dir(PLACE, admin)
    files.write(f"{PLACE}\\a.txt", b"1", admin)
    full = tuple(
        rights.Ace(sid, rights.FULL, rights.TO_FILES | rights.TO_FOLDERS)
        for sid in (identities.SYSTEM, identities.ADMINISTRATORS)
    )
    files.entry(PLACE).rights = rights.Rights(own=full, protected=True)
    assert refused(lambda: files.entries(PLACE, scanner))
    assert refused(lambda: files.read(f"{PLACE}\\a.txt", scanner))
    assert refused(lambda: files.sha256(f"{PLACE}\\a.txt", scanner))
    assert not files.exists(f"{PLACE}\\a.txt", scanner)
    assert files.exists(PLACE, scanner)  # the root lists the folder
    assert files.read(f"{PLACE}\\a.txt", admin) == b"1"


def test_who_is_denied_something_has_no_right_to_it(host: Host, scanner: Context, admin: Context) -> None:
    host.files.make_dir(PLACE, admin)
    denied = rights.Ace(identities.USERS, rights.READ_DATA, 0, denies=True)
    allowed = rights.Ace(identities.EVERYONE, rights.FULL)
    host.files.entry(PLACE).rights = rights.Rights(own=(denied, allowed), protected=True)
    assert refused(lambda: host.files.entries(PLACE, scanner))
    host.files.write(f"{PLACE}\\a.txt", b"", scanner)


def test_an_account_has_its_profile(host: Host, scanner: Context) -> None:
    temporary = scanner.environment["TEMP"]
    host.files.write(f"{temporary}\\a.txt", b"", scanner)
    host.files.delete(f"{temporary}\\a.txt", scanner)
    host.world.accounts["contoso\\other"] = Account("CONTOSO\\other", "secret")
    assert refused(lambda: host.files.entries(temporary, host.context("CONTOSO\\other")))


def test_services_with_an_account_of_their_own_are_users(host: Host) -> None:
    service = host.context("NT AUTHORITY\\NetworkService", "service")
    assert refused(lambda: host.files.write("C:\\Windows\\a.dll", b"", service))
    host.files.make_dir(PLACE, service)
    assert owner(host.files, PLACE) == identities.NETWORK_SERVICE


# -- junctions


def test_a_link_leads_to_its_folder(host: Host, scanner: Context, admin: Context) -> None:
    files = host.files
    files.make_dir("C:\\theirs", admin)
    files.write("C:\\theirs\\a.txt", b"1", admin)
    files.make_link(PLACE, "C:\\theirs", scanner)
    assert files.read(f"{PLACE}\\a.txt") == b"1"
    files.write(f"{PLACE}\\b.txt", b"", admin)
    assert files.listdir("C:\\theirs") == ["a.txt", "b.txt"]
    assert refused(lambda: files.write(f"{PLACE}\\a.txt", b"2", scanner))
    assert owner(files, PLACE) == identities.ADMINISTRATORS
    assert files.entry(PLACE, itself=True).link == "C:\\theirs"
    assert files.free_bytes("C:\\") == files.free_bytes(PLACE)
    with pytest.raises(Win32Error) as caught:
        files.make_dir(PLACE, admin)
    assert caught.value.code == 80
    files.remove_dir(PLACE, context=scanner)
    assert files.listdir("C:\\theirs") == ["a.txt", "b.txt"]


def test_a_link_that_leads_to_itself_or_nowhere(host: Host) -> None:
    host.files.make_link("C:\\a", "C:\\b")
    host.files.make_link("C:\\b", "C:\\a")
    host.files.make_link("C:\\c", "C:\\nothing")
    with pytest.raises(Win32Error) as caught:
        host.files.entries("C:\\a\\x")
    assert caught.value.code == 1921
    assert host.files.exists("C:\\c")
    assert not host.files.is_dir("C:\\c")
    host.files.rename("C:\\a", "C:\\z")
    assert host.files.entry("C:\\z", itself=True).link == "C:\\b"
