# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A web proxy in the control node's environment: windows-updates goes past it, and the doctor names it."""

import os
import threading
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import urlsplit

import pytest
import yaml

from ansible.playbook.play_context import PlayContext
from ansible.plugins.loader import connection_loader
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.doctor import environment_proxy
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.win_updates import PSRP

ESTATE = {"speed": 0, "weather": "calm", "update": "windows-updates", "hosts": {"ex1": {"product": "se"}}}


class Proxy(BaseHTTPRequestHandler):
    """Refuses everything, as a company's proxy does with internal addresses, except the lab's server in ``allowed``."""

    def do_POST(self):
        self.server.asked.append(dict(self.headers))
        self.rfile.read(int(self.headers.get("Content-Length") or 0))
        target = urlsplit(self.path)
        if target.netloc != self.server.allowed:
            self.send_error(403)
            return
        onward = HTTPConnection(target.netloc, timeout=10)
        onward.request("POST", target.path)
        self.send_error(onward.getresponse().status)
        onward.close()

    do_CONNECT = do_POST

    def log_message(self, *unused):
        pass


@pytest.fixture
def proxy(monkeypatch):
    with HTTPServer(("127.0.0.1", 0), Proxy) as server:
        server.asked, server.allowed = [], None
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        for name in [each for each in os.environ if each.lower().endswith("_proxy")]:
            monkeypatch.delenv(name)
        for name in ("http_proxy", "https_proxy"):
            monkeypatch.setenv(name, f"http://anna:Secret1@127.0.0.1:{server.server_port}")
        yield server
        server.shutdown()


def test_windows_updates_go_past_the_proxy_whatever_the_inventory_says(proxy, tmp_path):
    """Ansible's real psrp runs. What the lab answers to it does not matter."""
    with bench(complete(ESTATE), tmp_path, extra=PSRP) as lab:
        entries = yaml.safe_load((tmp_path / CATALOGUE).read_text(encoding="utf-8"))
        del entries["windows-updates"]
        (tmp_path / CATALOGUE).write_text(yaml.safe_dump(entries), encoding="utf-8")
        run = lab.run("plan")
    assert "roles/update_tasks/tasks/win_updates.yml" in run.files
    assert proxy.asked == []


def test_no_step_of_an_update_asks_the_proxy(proxy, tmp_path):
    with bench(complete({**ESTATE, "update": "exchange-2026-10-su"}), tmp_path, extra=PSRP, wire=True) as lab:
        assert lab.run().outcome == "done"
        assert proxy.asked == []


@pytest.mark.ci
def test_the_doctor_names_the_proxy(proxy, tmp_path, capsys):
    with bench(complete(ESTATE), tmp_path, extra=PSRP, wire=True) as lab:
        lab.run("doctor")
    said = " ".join(capsys.readouterr().out.split())
    assert f"psrp goes through the proxy 127.0.0.1:{proxy.server_port} from the control node's environment" in said
    assert "HTTP 403" in said
    assert "ansible_psrp_ignore_proxy: true" in said
    assert "Secret1" not in said
    # The collection's own connection never asks the proxy.
    (headers,) = proxy.asked
    assert "Authorization" not in headers


@pytest.mark.ci
def test_what_the_proxy_means_for_each_connection(proxy, monkeypatch):
    def check(name, updates_windows=True, scheme="http", **variables):
        theirs = connection_loader.get(name, PlayContext())
        variables |= {"ansible_host": host.address, "ansible_port": host.port}
        variables |= {"ansible_psrp_protocol": scheme, "ansible_winrm_scheme": scheme}
        extras = {key: value for key, value in variables.items() if key.endswith("winrm_proxy")}
        theirs.set_options(var_options={**variables, "_extras": extras})
        finding = environment_proxy.check(theirs, updates_windows=updates_windows)
        return finding and finding.result

    with Lab(complete(ESTATE)) as lab:
        host = lab.world.hosts["ex1"]
        assert [check("winrm"), check("winrm", scheme="https")] == ["failed", "failed"]
        assert [check("psrp"), check("winrm", updates_windows=False)] == ["warning", "warning"]
        proxy.allowed = f"{host.address}:{host.port}"
        assert check("winrm") == "ok"
        proxy.asked.clear()
        assert [check("psrp", ansible_psrp_ignore_proxy=True), check("winrm", ansible_winrm_proxy=None)] == [None, None]
        monkeypatch.setenv("no_proxy", host.address)
        assert check("winrm") is None
        assert proxy.asked == []
