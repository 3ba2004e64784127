# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Log of the setup of Exchange 2013 and later, ``ExchangeSetup.log``, and the runs in it. Pure.

Setup always appends to this file, in English in every language of Windows. A run begins with its own name. The
timestamps have no zone, and may be in the regional format of an account. Therefore they are shown as written, and never
used in calculations. Phrases and their order: [V, logs of real setups that Microsoft's support has published].
"""

import re
from collections.abc import Iterable
from dataclasses import asdict, dataclass, field
from typing import Any, Literal

LOG_PATH = r"C:\ExchangeSetupLogs\ExchangeSetup.log"

Result = Literal["unfinished", "succeeded", "prerequisites", "broken_off"]

_TIMESTAMPED_LINE = re.compile(r"\[([^\[\]]*\d[:.]\d\d[:.]\d\d[^\[\]]*)\] ?\[\d+\] ?(.*)")
_FRACTION_OF_SECOND = re.compile(r"(?<=[:.]\d\d)[.,]\d+(?=\D*$)")
# Remains of other encodings: the byte order mark, also as it looks if it was decoded wrongly.
_BYTE_ORDER_MARKS = ("\ufeff", "\ufffe", "\u00ef\u00bb\u00bf", "\u00ff\u00fe", "\u00fe\u00ff", "\ufffd\ufffd")
_PARAMETER = re.compile(r"Command Line Parameter Name='(\w+)', Value='([^']*)'")
_COMPONENT = re.compile(r"Processing component '([^']*)'(?: \((.*)\))?")
_ROLE = re.compile(r"(?:[A-Z]\w* )+role(?:: [^.]*)?")
_UPGRADE_MODE = re.compile(r"The installation mode is set to: 'BuildToBuildUpgrade'")
_BUILD = re.compile(r"\b(\d+\.\d+\.\d+\.\d+)\b")
_RULE_HELP_URL = re.compile(r"setupreadiness\.(\w+)\.aspx", re.IGNORECASE)
_FAILED_RULE = re.compile(r"Failed \[Rule:(\w+)\](?: \[Message:(.*)\])?")
_RULE_THAT_APPLIED = re.compile(r'Evaluated \[Rule:(\w+)\].*\[Value:"True"\]')
_FAILED_STEP = re.compile(r"\[ERROR-REFERENCE\] Id=(\S+)")
# Errors that are not marked as such, for example after a script, which fills lines without a timestamp.
_UNMARKED_ERROR = re.compile(
    r"(?:\" was run: \"|\d+\.  ErrorRecord: |Watson dump is being generated: )(?:[\w.]+Exception(?: \(0x\w+\))?: )?(.+)"
)
_INABILITY = re.compile(r"couldn't |can't |cannot |unable to |is denied", re.IGNORECASE)
_EXIT_CODE = re.compile(r"CurrentResult setupbase\.maincore:\d+: (-?\d+)")
# Work of setup besides installing and upgrading, each with its own switch.
_PREPARATION_SWITCHES = ("prepareschema", "preparead", "preparedomain", "preparealldomains")

FIRST_LINE_PHRASE = "Starting Microsoft Exchange Server"
COMPONENT_PHRASE = "Processing component '"
_CHECKS_FAILED = "Setup checks failed:"
_COMPLETED = "setup operation completed successfully"
_FILE_PHRASES = ("Removing MSI package", "Installing MSI package")
PHRASES = (
    FIRST_LINE_PHRASE,
    "Setup version:",
    "Command Line Parameter Name=",
    COMPONENT_PHRASE,
    *_FILE_PHRASES,
    "installed version",
    "[REQUIRED]",
    "setupreadiness.",
    "Failed [Rule:",
    "[ERROR",
    "failed during prereq check",
    "installation mode is set to",
    "[WARNING]",
    "was run: ",
    "ErrorRecord: ",
    "Watson dump",
    _CHECKS_FAILED,
    "couldn't ",
    "can't ",
    "cannot ",
    "unable to ",
    "is denied",
    "setup operation",
    "because of one or more critical errors",
    "CurrentResult setupbase.maincore",
)
"""Phrases of all lines that are parsed here. Other lines need not be fetched from a server."""


@dataclass
class SetupRun:
    """The last run of setup."""

    product: str = ""
    """Product in the run's first line."""
    version: str = ""
    """Version of the medium."""
    from_version: str = ""
    """Version that was installed before."""
    task: str = ""
    """upgrade, install, uninstall, recoverserver, or a task that prepares the directory."""
    begun: str = ""
    """First timestamp."""
    last: str = ""
    """Last timestamp."""
    at: str = ""
    """Component that setup has got to."""
    role: str = ""
    """Role to which the component belongs, if setup says so."""
    result: Result = "unfinished"
    exit_code: int | None = None
    rules: list[str] = field(default_factory=list)
    """Prerequisites that were not met, by setup's names."""
    required: list[str] = field(default_factory=list)
    """Texts of these prerequisites."""
    errors: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    step: str = ""
    """Failed step. Its name stays the same in all releases."""
    evaluated: list[str] = field(default_factory=list, repr=False)
    """All rules that applied, including harmless ones."""
    sentences: dict[str, str] = field(default_factory=dict, repr=False)
    """Rule -> setup's sentence on it."""
    unmarked_errors: list[str] = field(default_factory=list, repr=False)
    """Errors that are not marked as such."""
    inabilities: list[str] = field(default_factory=list, repr=False)
    """Other lines on something that could not be done."""
    text: str = field(default="", repr=False)
    """All text of this run."""

    @property
    def has_changed_files(self) -> bool:
        """True if it has begun to remove or to install Exchange or a language pack."""
        return any(phrase in self.text for phrase in _FILE_PHRASES)

    @property
    def has_broken_off(self) -> bool:
        """True if the log proves that. The wizard always ends with 0, and an error alone may be harmless."""
        return self.result == "broken_off" and (self.exit_code != 0 or bool(self.step))

    def to_dict(self) -> dict[str, Any]:
        """Return plain JSON types, without the fields that only this package needs."""
        return {name: value for name, value in asdict(self).items() if name not in _INTERNAL_FIELDS}


_INTERNAL_FIELDS = ("text", "evaluated", "sentences", "unmarked_errors", "inabilities")


def read_setup_log(lines: Iterable[str]) -> SetupRun | None:
    """Return the last run in the log, or None if there is none. A log without its beginning counts as one run."""
    return _parse_run(_split_runs(lines)[-1])


def read_working_runs(lines: Iterable[str]) -> list[SetupRun]:
    """Return the runs that have worked on the server, without those that were refused, or cancelled before that."""
    runs = filter(None, map(_parse_run, _split_runs(lines)))
    return [run for run in runs if _has_worked_on_server(run)]


def _has_worked_on_server(run: SetupRun) -> bool:
    if run.result == "prerequisites" or run.task in _PREPARATION_SWITCHES:
        return False
    return bool(run.has_changed_files or run.role or run.step or _COMPLETED in run.text)


def _parse_run(lines: list[str]) -> SetupRun | None:
    run = SetupRun(text="\n".join(lines))
    for line in lines:
        if timestamped := _TIMESTAMPED_LINE.match(line):
            run.last = _FRACTION_OF_SECOND.sub("", timestamped[1])
            run.begun = run.begun or run.last
            text = timestamped[2].strip()
            if not (_parse_progress(run, text) or _parse_problem(run, text) or _parse_result(run, text)):
                _parse_unmarked_error(run, text)
        elif error := _UNMARKED_ERROR.search(line):
            _append_if_not_empty(run.unmarked_errors, error[1].rstrip('". '))

    for collected in (
        run.rules,
        run.required,
        run.errors,
        run.warnings,
        run.evaluated,
        run.unmarked_errors,
        run.inabilities,
    ):
        # Setup repeats many lines.
        collected[:] = dict.fromkeys(collected)
    return run if run.last else None


def _split_runs(lines: Iterable[str]) -> list[list[str]]:
    runs: list[list[str]] = [[]]
    for raw_line in lines:
        line = raw_line.replace("\0", "").rstrip("\r\n")
        for mark in _BYTE_ORDER_MARKS:
            line = line.removeprefix(mark)
        if _is_first_line_of_run(line):
            runs.append([])
        runs[-1].append(line)
    return runs


def _is_first_line_of_run(text: str) -> bool:
    return FIRST_LINE_PHRASE in text and text.rstrip().endswith("Setup")


def _parse_progress(run: SetupRun, text: str) -> bool:
    """Parse lines on the run itself and its progress. Return whether this was one."""
    if _is_first_line_of_run(text):
        run.product = text.removeprefix("Starting Microsoft ").removesuffix("Setup").strip()
    elif text.startswith("Setup version:"):
        run.version = _find_build(text)
    elif parameter := _PARAMETER.match(text):
        name = parameter[1].lower()
        value = parameter[2].lower()
        if name in _PREPARATION_SWITCHES:
            run.task = name
        elif name in ("mode", "m") and not run.task:
            run.task = value
    elif _UPGRADE_MODE.match(text):
        # The graphical setup starts every upgrade as an installation.
        run.task = "upgrade"
    elif "installed version" in text:
        # If an earlier run has completed a part, only the first line of this kind shows the version from before.
        run.from_version = run.from_version or _find_build(text)
    elif component := _COMPONENT.match(text):
        run.at = component[1]
        if role := _ROLE.search(component[2] or ""):
            run.role = role[0]
    else:
        return False
    return True


def _parse_problem(run: SetupRun, text: str) -> bool:
    """Parse unmet prerequisites, errors and warnings. Return whether this was one."""
    if rule := _RULE_HELP_URL.search(text):
        # This line follows setup's sentence on the rule.
        _append_if_not_empty(run.rules, rule[1])
        if run.required:
            run.sentences[rule[1]] = run.required[-1]
    elif rule := _FAILED_RULE.match(text):
        _append_if_not_empty(run.rules, rule[1])
        run.sentences.setdefault(rule[1], rule[2] or "")
    elif rule := _RULE_THAT_APPLIED.match(text):
        _append_if_not_empty(run.evaluated, rule[1])
    elif text.startswith("[REQUIRED]"):
        _append_if_not_empty(run.required, text.removeprefix("[REQUIRED]").strip())
    elif step := _FAILED_STEP.match(text):
        run.step = step[1]
    elif text.startswith("[ERROR]"):
        # The script fills the lines after this one, and its errors follow once more.
        if "The following error was generated when" not in text:
            _append_if_not_empty(run.errors, text.removeprefix("[ERROR]").strip())
        else:
            _parse_unmarked_error(run, text)
    elif text.startswith("[WARNING]"):
        _append_if_not_empty(run.warnings, text.removeprefix("[WARNING]").strip())
    else:
        return False
    return True


def _parse_unmarked_error(run: SetupRun, text: str) -> None:
    """Parse lines that may show a failure for which setup has no line of its own."""
    if error := _UNMARKED_ERROR.search(text):
        _append_if_not_empty(run.unmarked_errors, error[1].rstrip('". '))
    elif _INABILITY.search(text) and not text.startswith(("[", " ", "Evaluated", "Failed", "Help URL")):
        _append_if_not_empty(run.inabilities, text)


def _parse_result(run: SetupRun, text: str) -> bool:
    """Parse lines on the result. The exit code comes last, and is 0 in the graphical setup even after an error."""
    if "failed during prereq check" in text:
        run.result = "prerequisites"
    elif text.startswith(_CHECKS_FAILED):
        run.result = "prerequisites"
        _append_if_not_empty(run.errors, text.removeprefix(_CHECKS_FAILED).strip())
    elif "because of one or more critical errors" in text:
        run.result = "broken_off"
    elif _COMPLETED in text:
        run.result = "succeeded"
    elif "setup operation didn't complete" in text and run.result == "unfinished":
        run.result = "broken_off"
    elif ended := _EXIT_CODE.match(text):
        run.exit_code = int(ended[1])
        if run.result == "unfinished":
            run.result = "succeeded" if run.exit_code == 0 and not run.errors else "broken_off"
    else:
        return False
    return True


def _find_build(text: str) -> str:
    match = _BUILD.search(text)
    return match[1] if match else ""


def _append_if_not_empty(texts: list[str], text: str) -> None:
    if text:
        texts.append(text)
