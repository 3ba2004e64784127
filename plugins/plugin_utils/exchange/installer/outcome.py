# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Outcome of an installation: exit code, log and version must agree. Pure."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace

from ...formats.host import Exchange
from ...formats.update import ExitCode, Update
from ...updates import levels
from ...updates.kinds import kind_of
from ...updates.procedures import procedure_for
from ...wording.advice import read_the_log
from ..catalogue.load import is_msu
from . import virtual_server_troubles

IN_USE_FILE = "in-use.txt"
"""The mark of an update (``marks``). Until an installation succeeds, the update counts as missing."""
_IN_USE = "FileInUse::"
_FILE_LIST = "FileList"
"""A line with ``_IN_USE`` names a file only behind this word. The words between may be translated [V, KB 328839]."""
_ANY_ERROR = "Error code 0X"
_CLOSING_ERROR = "Error code 0X80004002"
"""Setup ends its log with this code, and does not revoke it [V for a failed Setup, KB 307785; R for a good one]."""
_AFTER_TIME_STAMP = ": "
"""A phrase of every line that update.exe logs, as in "960.484: InstallSingleCatalogFile" [V, Microsoft's SBS blog]."""
_LINES_BEFORE_CODE = 5
_NOT_APPLICABLE = 0x80240017
"""Exit code of wusa.exe if an update is superseded, or needs another first [V, dsccommunity/xWindowsUpdate#29]."""


@dataclass(frozen=True)
class Outcome:
    """The outcome of an installation. ``problems``: pairs of ``what`` and ``remedy``, or [] after a success."""

    success: bool
    restart_required: bool
    problems: list[dict[str, str]] = field(default_factory=list)
    is_unconfirmed: bool = False
    """True for a success that only the version shows. The server returns to service, and the operator is asked."""

    def with_mark(self, what: str, remedy: str) -> Outcome:
        """Return the failure with the problem of its mark, right behind the cause. The last lines show only a few."""
        mark = make_problem(what.rstrip("."), remedy)
        return replace(self, problems=[*self.problems[:1], mark, *self.problems[1:]])


def shows_whole_update(update: Update, exchange: Exchange) -> bool:
    """Return whether a host shows everything that the update brings, or a later level.

    The service pack of a suite has several parts.
    """
    return _shows_level(update, exchange, suite=levels.is_suite(update))


def shows_exchange_part(update: Update, exchange: Exchange) -> bool:
    """Return whether a host shows the update, without the parts of a suite's pack that are not Exchange."""
    return _shows_level(update, exchange, suite=False)


def shows_update_before_restart(update: Update, exchange: Exchange) -> bool:
    """Return whether a host shows as much of the update as can be visible before the restart.

    If a restart always follows, the other parts of a suite's pack appear only after it.
    """
    if update["restart"] == "always":
        return shows_exchange_part(update, exchange)
    return shows_whole_update(update, exchange)


def shows_update_or_pending_msu(update: Update, exchange: Exchange) -> bool:
    """Return whether ``shows_update_before_restart`` holds, or a pending restart may still hide this .msu package.

    The restart may be another installer's, so this does not prove that an operator has installed the update.
    """
    if exchange.get("pending_restart") and is_msu(update):
        return True
    return shows_update_before_restart(update, exchange)


def _shows_level(update: Update, exchange: Exchange, *, suite: bool) -> bool:
    """Return whether a host shows the update. ``suite``: the other parts of Small Business Server count, too."""
    level = levels.Level.of(exchange, suite=suite)
    has_level = levels.has_update(update, level)
    if not has_level or kind_of(update).shown_by != "service_pack":
        return has_level
    # The number alone does not prove an installation, so the build has to match. That of a later service pack does not
    # matter.
    has_later_service_pack = level.service_pack > update["result"]["service_pack"]
    build_matches = has_later_service_pack or level.build is None or int(level.build) >= int(update["result"]["build"])
    return bool(build_matches and exchange["product"] == update["product"])


def relevant_phrases(update: Update) -> list[str]:
    """Return all phrases to search for in the installer's log."""
    log = update["log"]
    phrases = [*log["failure"], *log["final"], *log["success"], *filter(None, (log["in_use"], log["ignore"]))]
    return [*phrases, _AFTER_TIME_STAMP] if _logs_cause_before_code(update) else phrases


def _logs_cause_before_code(update: Update) -> bool:
    """Return whether the log is one of update.exe, whose lines on a failure have only its code."""
    return any(_contains_any(phrase, ["update.exe"]) for phrase in update["log"]["failure"])


def evaluate_installation(
    update: Update,
    exit_code: int | None,
    log_lines: Sequence[str],
    before: Exchange,
    after: Exchange,
    log_path: str | None = None,
    has_new_pending_files: bool = False,
) -> Outcome:
    """Return the outcome, from the exit code, the log since the start, and the host before and after.

    ``exit_code``: None if it is unknown. ``log_path``: for messages. ``has_new_pending_files``: whether more files wait
    for a restart than before.

    Success requires an exit code that means success, a log without a failure that was not revoked, no file in use, and
    the version or hotfix that the update brings. Every contradiction is a problem with a remedy.
    """
    problems: list[dict[str, str]] = []
    meaning: ExitCode | None = None
    installer_asks = False
    if exit_code is not None:
        unsigned_code = exit_code & 0xFFFFFFFF
        meaning = update["exit_codes"].get(unsigned_code) or update["exit_codes"].get(exit_code)
        problems += _exit_code_problems(exit_code, meaning, log_path)
        installer_asks = bool(meaning and meaning["success"] and meaning["restart"])

    if exit_code is None or restarts_for_pending_files(update):
        has_new_pending_restart = bool(after.get("pending_restart")) and not before.get("pending_restart")
        installer_asks = installer_asks or has_new_pending_files or has_new_pending_restart
    needs_restart = restart_follows(update, installer_asks)

    is_shown = shows_update_or_pending_msu(update, after)
    problems_in_log = log_problems(update, log_lines)
    if problems_in_log and is_shown and not problems and not kind_of(update).is_shown_by_build:
        problems_in_log.append(_log_contradiction(update, log_lines))
    problems += problems_in_log

    # If wusa.exe has failed, the missing update is no second problem.
    if not is_shown and not (problems and is_msu(update)):
        key_advice = "" if problems else missing_key_advice(update)
        problems.append(
            make_problem(
                f"the host does not show {_expected_level(update)}: it shows {_actual_level(update, after)}",
                f"{read_the_log(log_path)}, and fix the cause. {key_advice}".strip(),
            )
        )
    elif meaning is not None and not meaning["success"] and (not is_msu(update) or shows_whole_update(update, after)):
        # A pending restart does not prove a Windows update that has failed: another installer may have asked for it.
        problems.append(
            make_problem(
                f"the host shows {_expected_level(update)} although the exit code means failure",
                f"{read_the_log(log_path)}. The update has to be installed again, without errors.",
            )
        )

    return Outcome(success=not problems, restart_required=needs_restart and is_shown, problems=problems)


def restarts_for_pending_files(update: Update) -> bool:
    """Return whether files that newly wait for a restart ask for one, whatever the exit code.

    That holds for the service packs of Exchange 2000 and 2003, because no source says what their Setup returns.
    """
    may_need_restart = procedure_for(update).restarts_after_session and update["restart"] == "asked"
    return kind_of(update).is_service_pack and may_need_restart


def missing_key_advice(update: Update) -> str:
    """Return what to do if a hotfix of Exchange 2003 or earlier is not in the registry, or "" for any other update."""
    if kind_of(update).shown_by != "hotfix" or not procedure_for(update).legacy:
        return ""
    return (
        r"If the installer has succeeded, look for its key below HKLM\SOFTWARE\Microsoft\Updates. If that has another "
        f"number, set {update['id']}.result.hotfix to it in your catalogue file. No run can verify a hotfix that "
        "leaves no key: install it manually on the other servers."
    )


def _log_contradiction(update: Update, lines: Sequence[str]) -> dict[str, str]:
    """Return the problem that only the log speaks against a success, with the ways to go on."""
    key = update["id"]
    in_use_lines = [line.strip() for line in lines if _file_in_use(update, line)]
    if in_use_lines:
        remedy = (
            f'The log says "{in_use_lines[0]}". If you have checked that the file is the new one, delete '
            f"{key}\\{IN_USE_FILE} in the server's working folder (mailops)."
        )
    else:
        remedy = (
            f"If the quoted lines are harmless, set {key}.log.failure and {key}.log.final in your catalogue file to "
            "phrases that they do not contain, so that the other servers pass."
        )
        if is_msu(update):
            remedy += " Otherwise first install it again manually, because the next run goes by the registry."
    return make_problem(f"only the log contradicts the registry, which shows {_expected_level(update)}", remedy)


def _exit_code_problems(exit_code: int, meaning: ExitCode | None, log_path: str | None) -> list[dict[str, str]]:
    """Return the problem of an exit code that is unknown or means a failure. ``meaning``: from the catalogue."""
    what = f"the installer ended with exit code {exit_code_text(exit_code)}"
    if meaning is None:
        remedy = f"{read_the_log(log_path)}. Look up the code and add it to exit_codes in a catalogue file."
        return [make_problem(f"{what}, whose meaning is unknown", remedy)]
    if meaning["success"]:
        return []
    remedy = meaning.get("remedy", "Fix the cause.") + f" The installer log is {log_path or 'unknown'}."
    return [make_problem(f"{what}: {meaning['meaning']}", remedy)]


def superseded_by(update: Update, exit_code: int | None, exchange: Exchange) -> list[str]:
    """Return the later updates of a host if wusa.exe has declined this one. Without any, that is a failure."""
    declined = is_msu(update) and (exit_code or 0) & 0xFFFFFFFF == _NOT_APPLICABLE
    return levels.later_hotfixes(update, exchange["hotfixes"]) if declined else []


def exit_code_text(code: int | None) -> str:
    """Return an exit code as Microsoft's pages write it: an HRESULT in hexadecimal, any other in decimal."""
    if code is None or abs(code) <= 0xFFFF:
        return str(code)
    return f"0x{code & 0xFFFFFFFF:08X}"


def restart_follows(update: Update, installer_asks: bool) -> bool:
    """Return whether a restart follows the installation: by the update's own rule, or else if the installer asks."""
    if update["restart"] == "always":
        return True
    if update["restart"] == "never":
        return False
    return installer_asks


def files_in_use(update: Update, lines: Iterable[str]) -> list[str]:
    """Return the files that were in use according to the installer's log, each once."""
    return list(dict.fromkeys(filter(None, (_file_in_use(update, line) for line in lines))))


def log_problems(update: Update, lines: Iterable[str]) -> list[dict[str, str]]:
    """Return the problems in the log.

    Setup logs expected return values as errors, and revokes them by a line IGNORING PREVIOUS ERRORS (documented by the
    Exchange team). Such a line cancels the failure phrases since the previous one. ``final`` phrases and files in use
    are never revoked: with a file in use no installation has succeeded, whatever its exit code.
    """
    lines = list(lines)
    log = update["log"]

    open_errors: list[str] = []
    final_errors: list[str] = []
    for line in lines:
        text = line.strip()
        if log["ignore"] and _contains_any(text, [log["ignore"]]):
            open_errors = []
        elif _file_in_use(update, text):
            continue
        elif _contains_any(text, log["final"]):
            final_errors.append(text)
        elif _is_failure(text, log["failure"]):
            open_errors.append(text)

    problems = [
        make_problem(f"a file was in use during the installation: {name}", _file_in_use_remedy(name, update["product"]))
        for name in files_in_use(update, lines)
    ]

    if open_errors and _logs_cause_before_code(update):
        open_errors[0] = _with_lines_before(open_errors[0], lines)
    problems += [
        make_problem(f"the installer log says: {text}", "Fix the cause.")
        for text in dict.fromkeys([*open_errors, *final_errors])
    ]
    return problems


def _with_lines_before(failure: str, lines: Sequence[str]) -> str:
    """Return a line of the log behind those that precede it."""
    texts = [line.strip() for line in lines]
    before = texts[: texts.index(failure)]
    return " / ".join([*before[-_LINES_BEFORE_CODE:], failure])


def _file_in_use_remedy(name: str, product: str) -> str:
    """Return what to do about a file in use, from its name if that is known."""
    trouble = virtual_server_troubles.recognise_file_in_use(name, product)
    if trouble is not None:
        return f"{trouble['explanation']} {trouble['remedy']}"
    return (
        "Stop the service or program that holds it (antivirus, backup agent, monitoring). The update is repeated "
        "until no file is in use."
    )


def _contains_any(text: str, phrases: Iterable[str]) -> bool:
    folded = text.casefold()
    return any(phrase.casefold() in folded for phrase in phrases)


def _is_failure(line: str, phrases: Iterable[str]) -> bool:
    """Return whether a line has a phrase of a failure. Setup's closing code counts only for a site's own phrase."""
    if _contains_any(line, [_CLOSING_ERROR]):
        phrases = [phrase for phrase in phrases if phrase != _ANY_ERROR]
    return _contains_any(line, phrases)


def _file_in_use(update: Update, line: str) -> str:
    """Return the file that a line names, or "": ``FileInUse:: Added to FileList: store.exe`` -> ``store.exe``."""
    phrase = update["log"]["in_use"]
    rest = _text_after(phrase, line) if phrase else None
    if rest is None:
        return ""
    name = _text_after(_FILE_LIST, rest)
    if name is None and phrase == _IN_USE:
        return ""
    return (rest if name is None else name).strip().lstrip(": ") or "(no name in the log)"


def _text_after(phrase: str, text: str) -> str | None:
    match = re.search(re.escape(phrase), text, re.IGNORECASE)
    return text[match.end() :] if match else None


def _expected_level(update: Update) -> str:
    result = update["result"]
    kind = kind_of(update)
    if kind.is_shown_by_build:
        return f"build {result['build']}"
    if kind.shown_by == "hotfix":
        return str(result["hotfix"])
    return f"service pack {result['service_pack']} (build {result['build']})"


def _actual_level(update: Update, exchange: Exchange) -> str:
    kind = kind_of(update)
    if kind.is_shown_by_build:
        unfinished = ", but Setup has not finished it" if exchange.get("unfinished_setup") else ""
        return f"build {exchange['build']}{unfinished}"
    if kind.shown_by == "hotfix":
        return ", ".join(exchange["hotfixes"]) or "no hotfix"
    return f"service pack {exchange['service_pack']} (build {exchange['build']})"


def make_problem(what: str, remedy: str) -> dict[str, str]:
    """Return one of the ``problems`` of an outcome."""
    return {"what": what, "remedy": remedy}
