# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages for Kerberos' error numbers, even without its libraries."""

from __future__ import annotations

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm import kerberos_errors


class Krb5Error(Exception):
    """The error of the library krb5."""

    def __init__(self, number: int) -> None:
        super().__init__("Decrypt integrity check failed")
        self.err_code = number


@pytest.mark.parametrize(
    ("error", "what"),
    [
        (Krb5Error(-1765328353), "the password is wrong"),
        (Krb5Error(-1765328347), "the clock skew is too great"),
        (Krb5Error(-1765328372), "certain computers"),
        (Krb5Error(-1765328370), "no encryption type in common"),
        (Exception("Major (851968): Unspecified GSS failure, Minor (2529638919): Server not found"), "server"),
        (Exception("Major (851968): Unspecified GSS failure, Minor (2529639107): No credentials"), "no ticket"),
    ],
)
def test_a_known_number(error: Exception, what: str) -> None:
    found = kerberos_errors.cause(error)
    assert found is not None and what in found[0] and found[1]


@pytest.mark.parametrize("error", [Krb5Error(7), Exception("Minor (12)"), ValueError("x")])
def test_any_other(error: Exception) -> None:
    assert kerberos_errors.cause(error) is None
