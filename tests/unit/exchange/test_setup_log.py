# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The log of modern Exchange's setup: its last run, the result, and the reason."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.setup_troubles import (
    _troubles,
    explain,
    next_attempt_advice,
    phrases,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.setup_log import (
    SetupRun,
    read_setup_log,
)
from ansible_collections.mailops.exchange.tests.support.data.setup_logs import DISABLED, HEAD, INSTALLING, log

PREREQUISITES = """
Evaluated [Rule:RebootPending] [HasException:False] [Value:"True"] [ParentValue:"<NULL>"]
Failed [Rule:ProcessNeedsToBeClosedOnUpgrade] [Message:the powershell (4711) has open files]
[REQUIRED] Setup can't continue with the upgrade because the powershell (4711) has open files.
Help URL: http://technet.microsoft.com/library(EXCHG.150)/ms.exch.setupreadiness.ProcessNeedsToBeClosedOnUpgrade.aspx
Exchange Server installation failed during prereq check. Trying to restore the server state back to active.
The Exchange Server setup operation didn't complete.
CurrentResult setupbase.maincore:396: 1
End of Setup
"""
SUCCESS = """
The Exchange Server setup operation completed successfully.
CurrentResult setupbase.maincore:396: 0
End of Setup
"""


def read(*parts: str) -> SetupRun:
    run = read_setup_log(log(*parts))
    assert run
    return run


def test_a_setup_that_broke_off() -> None:
    run = read(HEAD, INSTALLING, DISABLED)
    assert run.to_dict() == {
        "product": "Exchange Server 2019",
        "version": "15.2.1748.10",
        "from_version": "15.2.1544.4",
        "task": "upgrade",
        "begun": "12/13/2026 22:00:01",
        "last": "12/13/2026 22:00:18",
        "at": "Bridgehead Role Setter",
        "role": "Mailbox role: Transport service",
        "result": "broken_off",
        "exit_code": 1,
        "rules": [],
        "required": [],
        "errors": [
            "Cannot start service MSExchangeServiceHost on computer '.'.",
            "The service cannot be started, either because it is disabled or because it has no enabled devices",
        ],
        "warnings": [],
        "step": "BridgeheadRoleSetterComponent___115c1108",
    }
    assert [each["id"] for each in explain(run)] == ["services_disabled"]
    assert "resumes where it failed" in next_attempt_advice(run)


def test_only_the_last_run_counts() -> None:
    run = read(HEAD, INSTALLING, DISABLED, HEAD, INSTALLING, SUCCESS)
    assert (run.result, run.exit_code, run.errors, explain(run), next_attempt_advice(run)) == (
        "succeeded",
        0,
        [],
        [],
        "",
    )


def test_prerequisites_that_do_not_hold() -> None:
    """Messages of setup itself come before rules that only applied."""
    run = read(HEAD, PREREQUISITES)
    assert run.result == "prerequisites"
    assert run.rules == ["ProcessNeedsToBeClosedOnUpgrade"]
    assert [each["id"] for each in explain(run)] == ["open_files", "restart_pending"]
    assert "changed nothing" in next_attempt_advice(run)


def test_a_setup_that_runs() -> None:
    run = read(HEAD, INSTALLING)
    assert run.result == "unfinished"
    assert run.at == "Bridgehead Role Setter"
    assert run.exit_code is None
    assert explain(run) == []
    assert "If ExSetup.exe is no longer running" in next_attempt_advice(run)


def test_the_graphical_setup_ends_with_0_after_an_error() -> None:
    run = read(HEAD, INSTALLING, DISABLED.replace(": 1", ": 0").replace("didn't complete", "was left"))
    assert run.result == "broken_off"
    assert run.exit_code == 0


def test_an_unknown_cause_is_quoted_from_setup() -> None:
    run = read(HEAD, INSTALLING, DISABLED.replace("disabled", "asleep"))
    (trouble,) = explain(run)
    assert trouble["id"] == "unknown"
    assert "Bridgehead Role Setter" in trouble["explanation"]
    assert "Setup said: Cannot start service MSExchangeServiceHost" in trouble["explanation"]


END = """
The Exchange Server setup operation didn't complete.  More details can be found in ExchangeSetup.log.
CurrentResult setupbase.maincore:396: 1
End of Setup
"""


@pytest.mark.parametrize(
    ("lines", "reason"),
    [
        ("[WARNING] The pipe is clogged.\n[WARNING] No plumber answers", "The pipe is clogged. No plumber answers."),
        (
            '[ERROR] The following error was generated when "Install-Pipe" was run: "The pipe is clogged.".',
            "The pipe is clogged.",
        ),
        ("0.  ErrorRecord: Contoso.Pipes.PipeException: The pipe is clogged.", "The pipe is clogged."),
        (
            "An unexpected error has occurred and a Watson dump is being generated: The pipe is clogged",
            "pipe is clogged.",
        ),
        ("The operation couldn't be performed because the pipe is clogged.", "because the pipe is clogged."),
        ("[WARNING] It drips.\n[ERROR] One.\n[ERROR] Two.\n[ERROR] Three.\n[ERROR] Four.", "said: Two. Three. Four."),
    ],
)
def test_the_last_that_setup_said_is_the_reason(lines: str, reason: str) -> None:
    """This holds even if the line is not marked as an error."""
    (trouble,) = explain(read(HEAD, INSTALLING, lines, END))
    assert trouble["id"] == "unknown"
    assert trouble["explanation"].endswith(reason)
    assert "Setup said: " in trouble["explanation"]


@pytest.mark.parametrize(
    ("said", "trouble"),
    [
        (
            "Receive connectors assigned to different Transport roles on a single server must listen on unique local IP"
            " address & port bindings.",
            "connector_conflict",
        ),
        ("Service 'MSExchangeTransport' failed to reach status 'Running' on this server.", "transport_not_started"),
        ("Service 'FMS' failed to reach status 'Running' on this server.", "service_not_started"),
        ("Service 'MSExchangeIS' failed to reach status 'Stopped' on this server.", "service_not_started"),
        (
            "Insufficient rights to grant Network Service access to the certificate with thumbprint E3F4.",
            "certificate_without_key",
        ),
    ],
)
def test_known_errors_of_exchange_2013_and_later_are_recognized(said: str, trouble: str) -> None:
    (found,) = explain(read(HEAD, INSTALLING, f"[ERROR] {said}", END))
    assert found["id"] == trouble
    assert found["evidence"] == said


def test_an_error_behind_a_script_of_many_lines() -> None:
    """Such a script has lines without a time stamp."""
    script = [
        '          Install-Pipe -Error "Unable to"\r\n',
        '        " was run: "System.Exception: The pipe is clogged.\r\n',
    ]
    lines = [
        *log(HEAD, INSTALLING, '[ERROR] The following error was generated when "$error.Clear();'),
        *script,
        *log(END),
    ]
    run = read_setup_log(lines)
    assert run
    assert explain(run)[0]["explanation"].endswith("Setup said: The pipe is clogged.")


def test_a_log_without_any_reason_says_so() -> None:
    assert explain(read(HEAD, INSTALLING, END))[0]["explanation"].endswith("Its log gives no reason.")


def test_every_failed_prerequisite_is_reported_even_if_unknown() -> None:
    """If the table has no remedy, setup's own sentence has one."""
    more = """
[REQUIRED] The 'Pipe-Mgmt' component is required. Install the component via Server Manager.
Help URL: http://technet.microsoft.com/library(EXCHG.150)/ms.exch.setupreadiness.PipeInstalled.aspx
"""
    told = explain(read(HEAD, more, PREREQUISITES))
    assert [each["id"] for each in told] == ["open_files", "restart_pending", "unknown"]
    assert "'Pipe-Mgmt' component" in told[2]["explanation"]
    assert "powershell (4711)" in told[0]["evidence"]


def test_one_cause_is_reported_once() -> None:
    """If the organisation cannot be read, setup also reports missing roles, domain controller and forest level."""
    rules = ("RoleX", "GlobalUpdateRequired", "AdInitErrorRule", "CannotAccessAD", "ForestLevelNotWin2003Native")
    lines = [f"Failed [Rule:{rule}] [Message:...]" for rule in (*rules, "MailboxRoleNotInstalled")]
    ended = "Exchange Server installation failed during prereq check."
    assert [each["id"] for each in explain(read(HEAD, "\n".join(lines), ended))] == ["directory_not_prepared"]


UNSUPPORTED = "[ERROR] AuthorizationManager check failed.\n[ERROR-REFERENCE] Id=%s___0 Component=EXCHANGE14:\\Current\n"
STOPS = "Setup is stopping now because of one or more critical errors."
WATERMARK = PREREQUISITES.replace("ProcessNeedsToBeClosedOnUpgrade", "InstallWatermark")
GRAPHICAL = HEAD.replace("'Upgrade'", "'Install'")


@pytest.mark.parametrize(
    ("parts", "way"),
    [
        ((HEAD, INSTALLING, DISABLED), "run the same Setup again"),
        ((HEAD, PREREQUISITES), "changed nothing"),
        ((HEAD, WATERMARK), "Setup wizard"),
        ((GRAPHICAL, INSTALLING, DISABLED), "Setup wizard"),
        (
            (GRAPHICAL, "The installation mode is set to: 'BuildToBuildUpgrade'.", INSTALLING, DISABLED),
            "run the same Setup again",
        ),
        ((HEAD, UNSUPPORTED % "AllRolesMidFileCopyComponent", STOPS), "/Mode:RecoverServer"),
        ((HEAD, UNSUPPORTED % "AllRolesPreFileCopyComponent", STOPS), "run the same Setup again"),
        # The end of this log is missing.
        ((HEAD, UNSUPPORTED % "AllRolesMidFileCopyComponent"), "/Mode:RecoverServer"),
        ((HEAD, INSTALLING, "[ERROR] The pipe is clogged."), "run it again with the same command"),
        ((HEAD, "[ERROR] Only disaster recovery mode is available.", END), "/Mode:RecoverServer"),
        ((HEAD, "Setup checks failed: Invalid command line arguments.", END), "changed nothing"),
    ],
)
def test_the_way_on_is_one_that_leads_on(parts: tuple[str, ...], way: str) -> None:
    assert way in next_attempt_advice(read(*parts))


@pytest.mark.parametrize(
    "stamp",
    [
        "13.12.2026 22:00:07.0123",
        "12/13/2026 10:00:07.0123 PM",
        "2026-12-13 22.00.07,0123",
        "2026. 12. 13. 22:00:07.0123",
    ],
)
def test_stamps_of_other_regions(stamp: str) -> None:
    lines = [f"[{stamp}] [1] {line.partition('] [1] ')[2]}" for line in log(HEAD, INSTALLING, DISABLED)]
    run = read_setup_log(lines)
    assert run
    assert run.result == "broken_off"
    assert run.version == "15.2.1748.10"
    assert run.last == stamp.replace(".0123", "").replace(",0123", "")


@pytest.mark.parametrize("written", ["utf-8-sig", "utf-16", "utf-16-le"])
@pytest.mark.parametrize("seen", ["utf-8", "cp1252"])
def test_a_log_in_another_encoding_than_it_was_read_with(written: str, seen: str) -> None:
    text = "".join(log(HEAD.strip().partition("\n")[2], INSTALLING, DISABLED))
    run = read_setup_log(text.encode(written).decode(seen, "replace").splitlines())
    assert run
    assert run.product == "Exchange Server 2019"
    assert run.result == "broken_off"
    assert [each["id"] for each in explain(run)] == ["services_disabled"]


def test_preparing_the_directory() -> None:
    given = HEAD.replace("Name='mode', Value='Upgrade'", "Name='preparead', Value=''")
    run = read(given, "[ERROR] The user has insufficient access rights.", "CurrentResult setupbase.maincore:396: 1")
    assert run.task == "preparead"
    assert [each["id"] for each in explain(run)] == ["directory_rights"]
    assert "same preparation" in next_attempt_advice(run)


HYBRID = (
    "A hybrid deployment with Office 365 has been detected.  Please ensure that you are running setup with the"
    " /TenantOrganizationConfig switch."
)


def test_a_hybrid_organization_is_told_the_key_for_its_file() -> None:
    (trouble,) = explain(read(HEAD, f"[REQUIRED] {HYBRID}", END))
    assert trouble["evidence"] == HYBRID
    assert "tenant_configuration" in trouble["remedy"]


def test_the_hybrid_sentence_alone_is_no_cause() -> None:
    """Setup also logs it while it evaluates its settings, and then goes on."""
    lines = [*log(HEAD), f"HybridConfigurationDetectionException: {HYBRID}\r\n", *log(PREREQUISITES)]
    run = read_setup_log(lines)
    assert run
    assert [each["id"] for each in explain(run)] == ["open_files", "restart_pending"]


def test_another_log_is_none() -> None:
    assert read_setup_log([]) is None
    assert read_setup_log(["=== Verbose logging started: 12/13/2026  22:04:31 ===\n"]) is None


@pytest.mark.parametrize("key", sorted(_troubles()))
def test_each_trouble_is_recognised_by_each_of_its_signs(key: str) -> None:
    entry = _troubles()[key]
    for rule in entry.get("rules", []):
        told = explain(read(HEAD, PREREQUISITES.replace("ProcessNeedsToBeClosedOnUpgrade", rule)))
        assert key in [each["id"] for each in told]
    for words in entry.get("text", [[]] if entry.get("step") else []):
        step = f"[ERROR-REFERENCE] Id={entry.get('step', 'AnyComponent___')}0815 Component=EXCHANGE14"
        run = read(
            HEAD, f"[ERROR] {' x '.join(words)}.\n{step}\nSetup is stopping because of one or more critical errors."
        )
        assert key in [each["id"] for each in explain(run)]


@given(st.integers(0, 40), st.integers(0, 40), st.sampled_from([DISABLED, PREREQUISITES, SUCCESS]))
def test_a_piece_of_a_log_says_the_same_with_fewer_lines(first: int, last: int, end: str) -> None:
    """Only lines with one of the phrases are fetched. The result is the same, wherever the log begins and ends."""
    lines = log(HEAD, INSTALLING, DISABLED, HEAD, INSTALLING, end)[first : first + last]
    wanted = [phrase.casefold() for phrase in phrases()]
    some = [line for line in lines if any(phrase in line.casefold() for phrase in wanted)]
    whole, part = read_setup_log(lines), read_setup_log(some)

    said = (
        "product",
        "version",
        "from_version",
        "task",
        "at",
        "role",
        "result",
        "exit_code",
        "rules",
        "errors",
        "step",
    )
    assert [getattr(whole or SetupRun(), name) for name in said] == [getattr(part or SetupRun(), name) for name in said]
    assert explain(whole or SetupRun()) == explain(part or SetupRun())
    assert next_attempt_advice(whole or SetupRun()) == next_attempt_advice(part or SetupRun())
