# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where a name leads during a rehearsal. No test opens a socket."""

import json

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts import rehearsal

EX1 = "127.9.9.21"


@pytest.fixture
def network(tmp_path, monkeypatch):
    file = tmp_path / "network.json"
    content = {"addresses": {"ex1": EX1, EX1: EX1}, "ports": {EX1: [5985]}, "refusals": str(tmp_path / "log")}
    file.write_text(json.dumps(content))
    monkeypatch.setenv(rehearsal.VARIABLE, str(file))
    return file


@pytest.mark.parametrize("name", [EX1, "ex1", "EX1.contoso.example", "ex1.contoso.example."])
def test_each_name_of_a_server_leads_to_the_lab(network, name):
    assert rehearsal.route(name, 5985) == rehearsal.route(name) == EX1


@pytest.mark.parametrize(("name", "port"), [("ex1", 25), ("ex10", 5985), ("127.9.8.21", 5985), ("localhost", 5985)])
def test_other_addresses_and_ports_are_refused(network, name, port):
    with pytest.raises(ConnectionRefusedError, match=f"{name} port {port} is outside this rehearsal's lab"):
        rehearsal.route(name, port)


def test_without_its_file_a_rehearsal_reaches_nothing(network):
    network.unlink()
    with pytest.raises(FileNotFoundError):
        rehearsal.route("ex1", 5985)


def test_a_real_run_keeps_its_names():
    assert rehearsal.route("ex1", 5985) == "ex1"
