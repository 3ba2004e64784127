# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Made-up documents of the Security Update Guide for the first half of 2027, and a server for them on loopback."""

import threading
from contextlib import contextmanager, suppress
from datetime import UTC, date, datetime
from http.server import BaseHTTPRequestHandler, HTTPServer
from types import SimpleNamespace

from ansible.parsing.dataloader import DataLoader
from ansible_collections.mailops.exchange.plugins.action import catalogue_refresh
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base import update_action
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.builds import load_data
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.guide_document import parse_document
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.guide_months import make_guide
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import make

SINCE = date(2026, 12, 8)
WEDNESDAY = date(2027, 6, 9)
SE = "Microsoft Exchange Server Subscription Edition"
RTM = f"{SE} RTM"
CU1 = f"{SE} CU1"
CU2 = f"{SE} Cumulative Update 2"
WINDOWS = "Windows Server 2022"
TUESDAYS = {
    "2026-Dec": "2026-12-08",
    "2027-Jan": "2027-01-12",
    "2027-Feb": "2027-02-09",
    "2027-Mar": "2027-03-09",
    "2027-Apr": "2027-04-13",
    "2027-May": "2027-05-11",
    "2027-Jun": "2027-06-08",
}
FEBRUARY = [(RTM, "5999901", "15.02.2562.060"), (CU1, "5999902", "15.2.2956.008")]
JUNE = [(RTM, "5999905", "15.02.2562.064"), (CU1, "5999906", "15.02.2956.012")]


def document(name, rows, title="Security Updates", revised=None):
    """Return a document. ``rows``: product, KB number, build, and maybe subtype and type."""
    products = {row[0]: number for number, row in enumerate(rows)}

    def remediation(product, kb, build, subtype="Security Update", kind="Vendor Fix"):
        return (
            f'<v:Remediation Type="{kind}"><v:Description>{kb}</v:Description><v:URL>{{{{ 6 * 7 }}}}</v:URL>'
            f"<v:ProductID>{products[product]}</v:ProductID><v:ProductID>other</v:ProductID><v:AffectedFiles/>"
            f"<v:SubType>{subtype}</v:SubType><v:FixedBuild>{build}</v:FixedBuild></v:Remediation>\n"
        )

    tree = "".join(f'<p:FullProductName ProductID="{at}">{each}</p:FullProductName>' for each, at in products.items())
    return (
        '<?xml version="1.0" encoding="utf-8"?>\n<cvrfdoc xmlns="urn:c" xmlns:p="urn:p" xmlns:v="urn:v">'
        f"<DocumentTitle>{title}</DocumentTitle><DocumentTracking><Identification><ID>{name}</ID></Identification>"
        f"<CurrentReleaseDate>{revised or TUESDAYS[name]}T08:00:00</CurrentReleaseDate></DocumentTracking>\n"
        f"<p:ProductTree>{tree}</p:ProductTree>\n<v:Vulnerability><v:Remediations>"
        f"{''.join(remediation(*row) for row in rows)}</v:Remediations></v:Vulnerability></cvrfdoc>"
    ).encode()


def half_year(**rows):
    """Return name -> document. Windows goes from revision 6000 to 6600. ``rows``: the others of a month, as ``Jun``."""
    rows = {"Feb": FEBRUARY, "Jun": JUNE, **rows}
    return {
        name: document(name, [(WINDOWS, f"990010{at}", f"10.0.20348.6{at}00"), *rows.get(name[5:], [])])
        for at, name in enumerate(TUESDAYS)
    }


def guide_of(documents, today=WEDNESDAY):
    return make_guide([parse_document([each]) for each in documents.values() if each], SINCE, today)[0]


def clock_of(today):
    """Return a class datetime on whose clock it is this day."""

    class Clock(datetime):
        @classmethod
        def now(cls, tz=None):
            return datetime(today.year, today.month, today.day, tzinfo=UTC)

    return Clock


def set_today(monkeypatch, today=WEDNESDAY):
    """Let the actions compare the catalogue of December 2026 with this day."""
    clock = clock_of(today)
    monkeypatch.setattr(update_action, "datetime", clock)
    monkeypatch.setattr(catalogue_refresh, "datetime", clock)
    monkeypatch.setitem(load_data("security_updates.yml"), "checked", SINCE)
    monkeypatch.setenv("no_proxy", "*")


def refresh(source, file, check_mode=False):
    """Return the result of the playbook's task."""
    return run_on_control_node(catalogue_refresh.ActionModule, {"source": str(source), "dest": str(file)}, check_mode)


def run_on_control_node(action_class, options, check_mode=False):
    """Return the result of a task on localhost."""
    action = make(action_class, options, transport="local")
    action._templar = SimpleNamespace(template=lambda value: value)
    action._loader = DataLoader()
    action._task.check_mode = check_mode
    return action.run(task_vars={"inventory_hostname": "localhost"})


@contextmanager
def service(answers, tls=None):
    """Yield a server's address and its requests. ``answers``: name -> what it answers.

    That is a document, an HTTP status, None for silence, or pieces of raw HTTP, which may have no end.
    """
    requests = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            requests.append(self.path)
            answer = answers.get(self.path.rpartition("/cvrf/")[2], 404)
            if answer is None:
                self.rfile.read()
            elif isinstance(answer, int):
                self.send_error(answer)
            elif not isinstance(answer, bytes):
                with suppress(OSError):
                    self.wfile.writelines(answer)
            else:
                self.send_response(200)
                self.end_headers()
                self.wfile.write(answer)

        def log_message(self, *unused):
            pass

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield f"{'https' if tls else 'http'}://127.0.0.1:{server.server_port}", requests
        finally:
            server.shutdown()
