# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages for Kerberos' error numbers, even without its libraries."""

import errno

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.lockout_guard import trying
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import LOGON_REFUSED, NO_KDC, Unreachable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.negotiation import begin_logon, wait_for_kdc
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
        (Krb5Error(-1765328352), "the ticket has expired"),
        (Exception("Major (720896): The referenced credential has expired, Minor (100001): Success"), "has expired"),
        (Krb5Error(-1765328372), "certain computers"),
        (Krb5Error(-1765328370), "no encryption type in common"),
        (Exception("Major (851968): Unspecified GSS failure, Minor (2529638919): Server not found"), "server"),
        (Exception("Major (851968): Unspecified GSS failure, Minor (2529639107): No credentials"), "no ticket"),
    ],
)
def test_a_known_number(error: Exception, what: str) -> None:
    found = kerberos_errors.cause(error)
    assert found is not None
    assert what in found[0]
    assert found[1]


@pytest.mark.parametrize("error", [Krb5Error(7), Exception("Minor (12)"), ValueError("x")])
def test_any_other(error: Exception) -> None:
    assert kerberos_errors.cause(error) is None


def test_only_a_kdc_that_has_seen_no_password_is_a_lost_connection() -> None:
    without_kdc = {-1765328230, -1765328228, -1765328164, errno.EAGAIN}
    for number in (*range(-1765328384, -1765328128), *range(130)):
        for error in (Krb5Error(number), Exception(f"Major (851968): failure, Minor ({number % 2**32}): text")):
            assert kerberos_errors.why_unreachable(error) == (NO_KDC if number in without_kdc else LOGON_REFUSED)


def logon(folder, answers, *, has_logged_on, password="right"):
    """Return a logon that takes the KDC's error numbers from a list, and succeeds when that is empty."""
    attempt = trying(folder, "admin@CONTOSO.EXAMPLE", password, "ex1")
    if has_logged_on:
        with attempt():
            pass

    def log_on(protocol="kerberos"):
        with attempt():
            if answers and protocol == "kerberos":
                raise Krb5Error(-1765328384 + answers.pop())
        return protocol

    return log_on


@pytest.mark.parametrize("number", [6, 29])
@pytest.mark.parametrize("account", [{"has_logged_on": True}, {"has_logged_on": False, "password": None}])
def test_a_restarting_kdc_is_waited_for_and_then_counts_as_missing(tmp_path, number, account):
    assert wait_for_kdc(logon(tmp_path, [number] * 3, **account), SteppedClock()) == "kerberos"
    with pytest.raises(Unreachable) as raised:
        wait_for_kdc(logon(tmp_path, [number] * 99, **account), SteppedClock())
    assert raised.value.why == NO_KDC


@pytest.mark.parametrize(("number", "has_logged_on"), [(6, False), (29, False), (24, True), (18, True)])
def test_a_mistyped_user_a_wrong_password_and_a_locked_account_are_tried_once(tmp_path, number, has_logged_on):
    with pytest.raises(Krb5Error):
        wait_for_kdc(logon(tmp_path, [number], has_logged_on=has_logged_on), SteppedClock())


def test_negotiate_takes_ntlm_while_the_kdc_restarts(tmp_path):
    assert begin_logon("negotiate", logon(tmp_path, [6], has_logged_on=True)) == "ntlm"
