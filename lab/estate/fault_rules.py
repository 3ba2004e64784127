# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check faults beyond the schema: what can happen at which moment, and names that must exist."""

import re
from typing import Any

from ..exchange.modern_exchange import TOOLS, service_rows
from ..exchange.stores import FAULT_NAMES, WITH_STORES
from ..protocols.wmi import changing_methods
from ..tables import table
from ..windows.service_list import rows_of_today
from .answer_fault_rules import check_answer
from .dags import copies_of, databases_of
from .fault_chances import Chances
from .limits import Estate, limits
from .validation_errors import Rules
from .yaml_lines import Document, Place, shown

#: What a fault does -> the key that it needs besides.
_NEEDS = {
    "exit": "code",
    "error": "code",
    "file_in_use": "file",
    "late": "minutes",
    "cut": "minutes",
    "disconnect": "minutes",
    "again": "minutes",
    "quarantine": "minutes",
    "suspend_copy": "copy",
    "step": "seconds",
    "hold": "seconds",
}


def check_faults(document: Document, faults: list[dict[str, Any]], estate: Estate) -> list[str]:
    """Return the mistakes in a list of faults that the schema does not find, one line each."""
    rules = Rules(document, estate)
    chances = Chances(rules, faults)
    for index, fault in enumerate(faults):
        before = len(rules.problems)
        found = _check_fault(rules, fault, (index,))
        if found and len(rules.problems) == before:
            chances.check(fault, (index,), *found)
    return rules.problems


def _check_fault(rules: Rules, fault: dict[str, Any], here: Place) -> tuple[str, str, str] | None:
    """Check one fault. Return what it belongs to (host, cluster ...), its moment, and the rest of `on`."""
    estate = rules.estate
    where = [key for key in ("host", "cluster", "dag", "controller") if key in fault]
    if len(where) != 1:
        found = " and ".join(where) or "none of them"
        rules.wrong(here, f"found {found}, expected one of host, cluster, dag, controller")
        return None

    kind = where[0]
    if kind == "host":
        everywhere = fault["on"].startswith(("call", "answer"))
        others = [*estate["controllers"], *estate.get("plain_servers", ())]
        machines = [*estate["hosts"], *(others if everywhere else [])]
        if not rules.known((*here, "host"), fault["host"], machines, "a host"):
            return None
    elif kind in ("cluster", "dag"):
        what = "a cluster" if kind == "cluster" else "a DAG"
        if not rules.known((*here, kind), fault[kind], estate[f"{kind}s"], what):
            return None

    moment = fault["on"].partition(" ")[0]
    about = fault["on"].removeprefix(moment).strip()
    moments: dict[str, list[str]] = limits()["faults"][kind]
    if not rules.known((*here, "on"), moment, moments, f"an event of a {kind}"):
        return None

    # YAML reads the word null as None.
    do = "null" if fault["do"] is None else fault["do"]
    if not rules.known((*here, "do"), do, moments[moment], f"a fault that can occur on {moment}"):
        return None

    if moment == "answer":
        check_answer(rules, fault, here, about, do)
    elif "value" in fault:
        rules.wrong((*here, "value"), "is only used with on: answer; expected nothing here")
    if "after" in fault and moment not in ("answer", "mail"):
        rules.wrong((*here, "after"), "is only used with on: answer or mail; expected nothing here")

    if moment == "call" and not (about.isdecimal() and int(about) > 0):
        rules.wrong((*here, "on"), f"found {shown(fault['on'])}, expected call and a number from 1, such as call 17")
    elif moment == "shell" and not re.fullmatch(r"call [1-9]\d*", about):
        rules.wrong((*here, "on"), f"found {shown(fault['on'])}, expected the number of a cmdlet, as in shell call 3")
    elif moment == "start":
        known = _services(estate["hosts"][fault["host"]])
        spelt = {name.lower(): name for name in known}.get(about.lower(), about)
        rules.known((*here, "on"), spelt, known, "start and a service of the host")
    elif moment == "method":
        rules.known((*here, "on"), about, changing_methods(), "method and one that changes something")
    elif moment == "mount":
        has_stores = estate["hosts"][fault["host"]]["product"] in WITH_STORES
        databases = list(FAULT_NAMES.values()) if has_stores else databases_of(estate, fault["host"])
        rules.known((*here, "on"), about, databases, "mount and a database of the host")
    elif kind == "dag":
        rules.known((*here, "on"), about, estate["dags"][fault["dag"]]["databases"], "move and a database of the DAG")
    elif moment in ("move", "upgrade", "online") or (moment == "mail" and kind == "cluster"):
        groups = list(estate["clusters"][fault["cluster"]]["virtual_servers"])
        if moment in ("move", "online"):
            groups += [estate["clusters"][fault["cluster"]]["quorum"]["group"]]
            groups += list(estate["clusters"][fault["cluster"]]["other_groups"])
        rules.known((*here, "on"), about, groups, f"{moment} and a group of the cluster")
    elif moment == "install" and about:
        if rules.known((*here, "on"), about, estate["hosts"], "install and a host") and fault["do"] != "crash":
            rules.wrong((*here, "do"), f"found {shown(fault['do'])}, expected crash while another host is updated")
    elif moment in ("restart", "start_cluster_service", "mail", "copy", "clock") and about:
        rules.wrong((*here, "on"), f"found {shown(fault['on'])}, expected {moment} alone")

    needs = _NEEDS.get(fault["do"])
    if needs and needs not in fault:
        rules.wrong(here, f"{needs} is missing; expected it with do: {fault['do']}")
    elif fault["do"] == "exit" and not isinstance(fault["code"], int):
        rules.wrong((*here, "code"), f"found {shown(fault['code'])}, expected a whole number, the exit code")
    elif fault["do"] == "suspend_copy":
        copies = [f"{name}/{host}" for name, holders in copies_of(estate).items() for host in holders]
        rules.known((*here, "copy"), fault["copy"], copies, "a copy of a database")

    return kind, moment, about


def _services(host: dict[str, Any]) -> list[str]:
    """Return the services that a host may have: those of its Windows and its Exchange, and custom ones."""
    tables = table("services")
    if host["build"]:
        rows = [
            *rows_of_today(host["os"], exchange=host["role"] != TOOLS),
            *service_rows(host["product"], host["role"]),
        ]
    else:
        rows = [*tables["windows"], *tables["windows_nt4" if host["os"] == "nt4" else "windows_since_2000"]]
        rows += [*(tables["winrm"] if host["channel"] == "winrm" else []), *tables["exchange"].get(host["product"], [])]
    rows += tables["cluster"] if host["cluster"] or host["dag"] else []
    return [*(row["name"] for row in rows), *host["services"]]
