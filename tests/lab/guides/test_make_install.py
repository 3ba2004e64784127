# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make install` writes where docs/security.md says, works from the tarball, and upgrades.

It downloads, so only the release check runs it.
"""

import json
import os
import re
import shutil
import ssl
import subprocess
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, ROOT

FLAGGED = ("secretsdump.py", "psexec.py", "ntlmrelayx*")
"""Some of impacket's programs. A part of each is in its package ``examples``."""
ONE_SERVER = "{speed: 0, weather: calm, update: exchange-2026-10-su, hosts: {ex1: {product: se}}}"


@pytest.fixture
def temporary(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a short TMPDIR. In one of 76 to 79 characters, Python may fail to make the socket that Ansible needs."""
    return tmp_path_factory.mktemp("tmp")


def run(
    command: list[str], folder: Path, home: Path, temporary: Path, *, pip_conf: Path | None = None, fails: bool = False
) -> str:
    """Run a command as a user with this home directory, and return its output. ``pip_conf``: pip's only settings."""
    own = ("ANSIBLE_", "XDG_", "MAKE", "UV_CACHE_DIR", "PIP_" if pip_conf else "PIP_CACHE_DIR", "FOLDER")
    environment = {name: value for name, value in os.environ.items() if not name.startswith(own)}
    # pip asks rustc for its version, and rustup then creates its folder.
    environment |= {"HOME": str(home), "TMPDIR": str(temporary), "RUSTUP_HOME": str(home.with_name("rustup"))}
    # Kerberos would take minutes to compile, into the same environment.
    environment |= {"PYTHON": sys.executable, "KERBEROS": "no"}
    if pip_conf:
        # These variables would override the file's CA.
        environment = {name: value for name, value in environment.items() if not name.endswith("_CA_BUNDLE")}
        environment |= {"PIP_CONFIG_FILE": str(pip_conf), "no_proxy": "localhost"}
    done = subprocess.run(
        command, cwd=folder, env=environment, capture_output=True, text=True, timeout=LIMIT, check=False
    )
    assert bool(done.returncode) == fails, done.stdout + done.stderr
    return done.stdout


def test_it_writes_into_two_folders_and_brings_impacket_only_on_request_and_without_programs(
    tmp_path: Path, temporary: Path
) -> None:
    home = tmp_path / "home"
    home.mkdir()
    before = set(ROOT.iterdir())
    run(["make", "install"], ROOT, home, temporary)
    assert list(tmp_path.rglob("impacket*")) == []
    has_ntlm = "import winrm.transport; assert winrm.transport.HAVE_NTLM"
    subprocess.run([home / "exchange/venv/bin/python", "-c", has_ntlm], check=True)
    run(["make", "install", "LEGACY=1"], ROOT, home, temporary)
    assert {each.name for each in home.iterdir()} - {".cache"} == {"exchange", ".ansible"}
    assert {each.name for each in home.glob(".cache/*")} <= {"uv", "pip"}
    assert [each for each in temporary.rglob("*") if each.suffix != ".lock"] == []
    assert set(ROOT.iterdir()) - before <= {ROOT / ".cache"}
    assert (home / ".ansible/collections/ansible_collections/mailops/exchange/MANIFEST.json").exists()
    subprocess.run([home / "exchange/venv/bin/python", "-c", "import impacket.smbconnection"], check=True)
    assert [path for name in (*FLAGGED, "impacket/examples") for path in tmp_path.rglob(name)] == []


def test_the_recipe_for_the_tarball_gives_a_control_node_that_updates_a_server(tmp_path: Path, temporary: Path) -> None:
    home, copied = tmp_path / "home", tmp_path / "copied"
    for folder in (home, copied):
        folder.mkdir()
    galaxy = str(Path(sys.executable).with_name("ansible-galaxy"))
    run([galaxy, "collection", "build", "--output-path", str(copied)], ROOT, home, temporary)
    (tarball,) = copied.iterdir()
    Path(f"{tarball}.sha256").write_text(run(["sha256sum", tarball.name], copied, home, temporary), encoding="utf-8")
    page = (ROOT / "docs/control-node.md").read_text(encoding="utf-8").partition("### From the tarball\n")[2]
    recipe = re.findall(r"```console\n(.*?)```", page, re.DOTALL)[0]
    run(["bash", "-ec", f"{recipe}rm -r unpacked"], copied, home, temporary)

    collection = home / ".ansible/collections/ansible_collections/mailops/exchange"
    assert not (collection / ".cache").exists()
    (home / "exchange/one.yml").write_text(ONE_SERVER, encoding="utf-8")
    script = (
        f". venv/bin/activate; ansible-galaxy collection list; python {collection}/lab rehearse one.yml --out first"
    )
    output = run(["bash", "-ec", f"unset PYTHONPATH; {script}"], home / "exchange", home, temporary)
    assert "ansible.windows" in output
    assert json.loads((home / "exchange/first/record.json").read_text(encoding="utf-8"))["outcome"] == "done"


@contextmanager
def private_index(folder: Path) -> Iterator[Path]:
    """Serve the libraries of a control node with a certificate that only pip.conf trusts. Yield that file."""
    download = [sys.executable, "-m", "pip", "download", "--quiet", "--no-deps", "-r", ROOT / "requirements/run.txt"]
    subprocess.run([*download, "-d", folder], check=True, timeout=LIMIT)
    for wheel in list(folder.iterdir()):
        project = folder / re.sub(r"[_.]", "-", wheel.name.partition("-")[0].lower())
        project.mkdir()
        wheel.rename(project / wheel.name)
    certify = "openssl req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out ca.pem -subj /CN=localhost -addext"
    subprocess.run([*certify.split(), "subjectAltName=DNS:localhost"], cwd=folder, check=True, capture_output=True)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(folder / "ca.pem", folder / "key.pem")
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=str(folder))) as server:
        server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        settings = f"index-url = https://localhost:{server.server_port}/\ncert = {folder}/ca.pem\nretries = 0"
        (folder / "pip.conf").write_text(f"[global]\n{settings}\nextra-index-url =\nfind-links =\n", encoding="utf-8")
        try:
            yield folder / "pip.conf"
        finally:
            server.shutdown()


def test_an_upgrade_keeps_the_installation_also_behind_a_private_ca(tmp_path: Path, temporary: Path) -> None:
    home, site, release = (tmp_path / name for name in ("home", "my site", "release"))
    home.mkdir()
    shutil.copytree(ROOT, release, ignore=shutil.ignore_patterns(".*", "build", "tests"))
    collection = home / ".ansible/collections/ansible_collections/mailops/exchange"

    def has_the_new_release() -> bool:
        script = ". venv/bin/activate; ansible-playbook --syntax-check mailops.exchange.apply; python -c 'import own'"
        run(["bash", "-ec", f"{script}; pip --version"], site, home, temporary)
        assert {each.name for each in site.iterdir()} == {"venv", "ansible.cfg"}
        assert not (home / "exchange").exists()
        assert (site / "ansible.cfg").read_text(encoding="utf-8") == "# my own\n"
        return (collection / "docs/news.md").exists()

    with private_index(tmp_path / "index") as pip_conf:
        make = partial(run, home=home, temporary=temporary, pip_conf=pip_conf)
        make(["make", "install", f"FOLDER={site}"], ROOT)
        (site / "ansible.cfg").write_text("# my own\n", encoding="utf-8")
        (next(site.glob("venv/lib/python*/site-packages")) / "own.py").touch()
        (release / "docs/news.md").touch()
        (release / ".vault-password").touch()

        pins = (release / "requirements/run.txt").read_text(encoding="utf-8")
        missing = f"not-in-the-index==1.0 --hash=sha256:{'0' * 64}\n"
        (release / "requirements/run.txt").write_text(pins + missing, encoding="utf-8")
        make(["make", "install"], release, fails=True)
        (release / "requirements/run.txt").write_text(pins, encoding="utf-8")
        (release / "playbooks/apply.yml").write_text("- damaged", encoding="utf-8")
        make(["make", "install"], release, fails=True)
        assert not has_the_new_release()

        shutil.copy(ROOT / "playbooks/apply.yml", release / "playbooks")
        make(["make", "install"], release)
        assert has_the_new_release()
        assert not (collection / ".vault-password").exists()
