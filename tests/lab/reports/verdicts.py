# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Estates for the playbook verify, and what its report says about them."""

from ansible_collections.mailops.exchange.lab.estate.loader import complete

NEWEST = "exchange-newest-su"
WINDOWS = "windows-updates"
OCTOBER = "exchange-2026-10-su"
MSU = "windows2022-kb5066782"
CU = "KB9900101"
HARMFUL = "KB5126655"
DIRECTORY = "mailops_exchange_directory"


def estate(update=WINDOWS, **host):
    own = {"product": "se", "os": "server2022", "build": "15.2.2562.58", "windows_updates": [], **host}
    return complete({"update": update, "speed": 0, "weather": "calm", "hosts": {"ex1": own}})


def problems(run):
    return " ".join(each["what"] for each in run.record["problems"])


def codes(run):
    return [reason["code"] for reason in run.record["verdicts"]["ex1"]["reasons"]]
