# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Passwords with special characters in command lines: nothing of them remains in any output."""

import random
from collections.abc import Iterator

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.console.commands import secret
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import hide
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.scrub import scrub

SIGNS = '"""%%!^&|<>()\'\\\\\\ ;,=@:/`~{}[]$#+-.aB7é'


def passwords(number: int) -> Iterator[str]:
    chance = random.Random(20261223)
    for unused in range(number):
        # The three letters at the end must never remain.
        yield "".join(chance.choices(SIGNS, k=chance.randint(1, 14))) + "xYz" + chance.choice(SIGNS)


@pytest.mark.ci
def test_twenty_thousand_awkward_passwords() -> None:
    for value in passwords(20000):
        task = f"schtasks /create /tn x /ru y /rp {secret(value)} /f"
        share = rf'net use "\\dc1\updates" {secret(value)} /user:"CONTOSO\updshare"'
        assert hide(task, [value]) == "schtasks /create /tn x /ru y /rp ******** /f"
        assert scrub(task) == "schtasks /create /tn x /ru y /rp ******** /f", value
        assert hide(share, ["other", value]) == r'net use "\\dc1\updates" ******** /user:"CONTOSO\updshare"'
        assert scrub(share) == r'net use "\\dc1\updates" ******** /user:"CONTOSO\updshare"', value
        assert hide(f"said {value}.", [value]) == "said ********."


def test_what_is_no_password_stays() -> None:
    for line in (r"net use \\dc1\updates /delete /y", r'net use "\\dc1\my updates" /user:x', "a bypass: no way"):
        assert scrub(line) == line
    assert scrub({"pwd": "a", "share_pass": "b", "passed": "c"}) == {
        "pwd": "********",
        "share_pass": "********",
        "passed": "c",
    }
