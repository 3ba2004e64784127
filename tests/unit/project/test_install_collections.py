# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The installation takes ansible.windows and uv out of wheels with pinned hashes. Here pip finds them in a folder."""

import os
import shutil
import socket
import subprocess
import sys
import zipfile
from hashlib import sha256
from importlib.metadata import distribution
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[3]
INSIDE = "ansible_collections/ansible/windows"
NO_PIP_SETTINGS = {"PIP_CONFIG_FILE": os.devnull, "PIP_INDEX_URL": "", "PIP_PROXY": "", "PIP_NO_INDEX": ""}


class Node:
    """A checkout with only the scripts, and an environment."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.packages = folder, folder / "venv/lib/python3/site-packages"
        for each in (
            self.packages,
            folder / "venv/bin",
            folder / "requirements",
            folder / "scripts",
            folder / "wheels",
        ):
            each.mkdir(parents=True)
        for script in ("install.sh", "pip_settings.py"):
            shutil.copy(ROOT / "scripts" / script, folder / "scripts")
        (folder / "venv/bin/python").write_text(f'#!/bin/sh\nexec "{sys.executable}" "$@"\n')
        (folder / "venv/bin/python").chmod(0o755)

    def publish(self, version: str, digest: str = "", name: str = "ansible", pins: str = "collections") -> Path:
        """Write a wheel, and pin it."""
        wheel, info = self.folder / f"wheels/{name}-{version}-py3-none-any.whl", f"{name}-{version}.dist-info"
        with zipfile.ZipFile(wheel, "w") as file:
            file.writestr(f"{INSIDE}/{version}", "")
            file.writestr(f"{info}/METADATA", f"Metadata-Version: 2.1\nName: {name}\nVersion: {version}\n")
            file.writestr(f"{info}/WHEEL", "Wheel-Version: 1.0\nTag: py3-none-any\n")
            file.writestr(f"{info}/RECORD", "")
        pin = f"{name}=={version} --hash=sha256:{digest or sha256(wheel.read_bytes()).hexdigest()}\n"
        (self.folder / f"requirements/{pins}.txt").write_text(pin)
        return wheel

    def install(self, what: str = "windows", **variables: str) -> tuple[int, str, list[str]]:
        """Return status and output of the script, and the versions that are installed afterwards."""
        done = subprocess.run(
            [str(self.folder / "scripts/install.sh"), what, "venv"],
            env={**os.environ, "PIP_NO_INDEX": "1", "PIP_FIND_LINKS": str(self.folder / "wheels"), **variables},
            capture_output=True,
            text=True,
            timeout=120,
            check=False,
        )
        assert not list(self.folder.glob("venv/collections.*"))
        return done.returncode, done.stderr, [each.name for each in (self.packages / INSIDE).glob("[0-9]*")]


def test_a_wrong_hash_stops_it(tmp_path: Path) -> None:
    node = Node(tmp_path)
    digest = sha256(node.publish("1.0", "0" * 64).read_bytes()).hexdigest()
    status, said, installed = node.install()
    assert status == 1
    assert installed == []
    assert digest in said
    assert "could not be downloaded" not in said


def test_a_wrong_hash_of_uv_stops_it_although_pip_could_do_its_work(tmp_path: Path) -> None:
    node = Node(tmp_path)
    digest = sha256(node.publish("1.0", "0" * 64, name="uv", pins="uv").read_bytes()).hexdigest()
    (tmp_path / "venv/made-for").write_text(f"{tmp_path}\n{sys.executable}\n")
    # A uv on the PATH would be used instead.
    programs = tmp_path / "programs"
    programs.mkdir()
    for program in ("bash", "dirname", "sed", "rm"):
        (programs / program).symlink_to(shutil.which(program))
    with socket.socket() as refusing:
        # Without an index, uv would not be wanted. So the public one stays, behind a proxy that refuses.
        refusing.bind(("127.0.0.1", 0))
        offline = {"https_proxy": f"http://127.0.0.1:{refusing.getsockname()[1]}", "no_proxy": "", "PIP_RETRIES": "0"}
        status, said, _installed = node.install("legacy", PATH=str(programs), **NO_PIP_SETTINGS, **offline)
    assert status == 1
    assert digest in said
    assert not (tmp_path / ".cache/uv").exists()
    assert "using pip" not in said


def installer_of(folder: Path, **variables: str) -> str:
    """Add a set to an environment whose uv and pip only say that they were called. Return what they have said."""
    node = Node(folder)
    (folder / "venv/made-for").write_text(f"{folder}\n{sys.executable}\n")
    for name, words in {"uv": "uv trusts $UV_TLS_CA_STORE", "python": "pip"}.items():
        (folder / "venv/bin" / name).write_text(f'#!/bin/sh\necho "{words}" >&2\n')
        (folder / "venv/bin" / name).chmod(0o755)
    plain = {**NO_PIP_SETTINGS, "UV_TLS_CA_STORE": "", "PATH": f"{folder}/venv/bin:{os.environ['PATH']}"}
    status, said, _installed = node.install("kerberos", **plain | variables)
    assert status == 0, said
    return said.strip()


def test_uv_installs_with_the_system_s_ca_store_if_pip_has_no_settings(tmp_path: Path) -> None:
    assert installer_of(tmp_path) == "uv trusts system,bundled"


@pytest.mark.parametrize(
    "configuration",
    [
        "[global]\nindex-url = https://index.contoso.example/simple",
        "[install]\nindex_url: https://index.contoso.example/simple",
        "[global]\nproxy = http://proxy.contoso.example",
        "[global]\nno-index = true",
        "index-url = https://without.a.section.example/simple",
    ],
)
def test_pip_installs_if_its_file_names_the_source(tmp_path: Path, configuration: str) -> None:
    (tmp_path / "pip.conf").write_text(configuration)
    assert installer_of(tmp_path, PIP_CONFIG_FILE=str(tmp_path / "pip.conf")) == "pip"


@pytest.mark.parametrize("variable", ["PIP_INDEX_URL", "PIP_PROXY"])
def test_pip_installs_if_the_environment_names_the_source(tmp_path: Path, variable: str) -> None:
    assert installer_of(tmp_path, **{variable: "https://packages.contoso.example"}) == "pip"


@pytest.mark.release
def test_an_environment_without_pip_and_ensurepip_gets_pip_from_the_site_s_source(tmp_path: Path) -> None:
    node = Node(tmp_path)
    node.publish("1.0", name="gssapi", pins="kerberos")
    pip = distribution("pip")
    with zipfile.ZipFile(tmp_path / f"wheels/pip-{pip.version}-py3-none-any.whl", "w") as wheel:
        for file in pip.files:
            if file.parts[0] != ".." and file.suffix != ".pyc":
                wheel.write(file.locate(), file)

    subprocess.run([sys.executable, "-m", "venv", "--clear", "--without-pip", tmp_path / "venv"], check=True)
    (tmp_path / "venv/made-for").write_text(f"{tmp_path}\n{sys.executable}\n")
    (packages,) = tmp_path.glob("venv/lib/python*/site-packages")
    (packages / "no_ensurepip.pth").write_text("import sys; sys.modules['ensurepip'] = None\n")

    status, said, _installed = node.install("kerberos")
    assert status == 0, said
    assert (packages / "gssapi-1.0.dist-info").is_dir()


@pytest.mark.parametrize("host", ["127.0.0.1", "127.0.0.1:9"])
def test_the_download_of_pip_shows_no_password_of_the_index(tmp_path: Path, host: str) -> None:
    done = subprocess.run(
        [sys.executable, "-B", ROOT / "scripts/fetch_pip.py", tmp_path / "pip.whl"],
        env={**os.environ, **NO_PIP_SETTINGS, "PIP_INDEX_URL": f"https://deploy:S3cret@{host}/simple"},
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )
    assert done.returncode == 1
    assert "only pip itself can log on to your index" in done.stderr
    assert "S3cret" not in done.stderr


def test_it_follows_the_pinned_version_if_that_can_be_downloaded(tmp_path: Path) -> None:
    node = Node(tmp_path)
    node.publish("1.0")
    assert node.install() == (0, "", ["1.0"])
    node.publish("2.0").unlink()
    status, said, installed = node.install()
    assert status == 0
    assert installed == ["1.0"]
    assert "ansible==2.0" in said
    assert "could not be downloaded" in said
    wheel = node.publish("2.0")
    assert node.install() == (0, "", ["2.0"])
    wheel.unlink()
    assert node.install() == (0, "", ["2.0"])


def test_the_package_of_the_operator_stays(tmp_path: Path) -> None:
    node = Node(tmp_path)
    node.publish("2.0")
    for name in (f"{INSIDE}/1.0", "ansible-1.0.dist-info"):
        (node.packages / name).mkdir(parents=True)
    assert node.install() == (0, "", ["1.0"])
