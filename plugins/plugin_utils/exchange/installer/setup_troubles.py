# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Known problems of setups of Exchange 2013 and later, recognised from the log, with their remedies. Pure."""

from collections.abc import Collection, Sequence
from typing import Required, TypedDict

from ...updates import setup_log
from ...updates.setup_log import SetupRun
from ..catalogue.builds import load_data

FailureCause = dict[str, str]

_MANUAL_RECOVERY_ADVICE = {
    "graphical": (
        "Unattended Setup cannot resume from here, but the Setup wizard can. Start it on the server from the same "
        "installation media, and let it complete."
    ),
    "recover": (
        "Setup cannot resume from here, even with the same command. First copy the server's databases and their "
        "log files to a safe place. Then recover it from Active Directory with Setup.exe /Mode:RecoverServer, or "
        "restore the whole server from backup, which loses the mail since that backup without those files. See "
        "Microsoft's articles on recovering Exchange servers and DAG members."
    ),
}
"""Texts for the operator, by the value of ``way`` in the table."""
_QUOTED_LINES = 3
"""Setup logs an error from the outside in, so the last few lines belong together."""


class _Entry(TypedDict, total=False):
    """A known error. The head of ``setup_troubles.yml`` explains the keys."""

    explanation: Required[str]
    remedy: Required[str]
    source: Required[str]
    rules: list[str]
    text: list[list[str]]
    required: str
    step: str
    rather_than: list[str]
    way: str
    again: bool


def _troubles() -> dict[str, _Entry]:
    table: dict[str, _Entry] = load_data("setup_troubles.yml")
    return table


def phrases() -> list[str]:
    """Return the phrases of all log lines that are needed from a server."""
    # A line is fetched by the first phrase of each combination that the table looks for.
    first_phrases = {combination[0] for entry in _troubles().values() for combination in entry.get("text", [])}
    rules = {f"[Rule:{rule}]" for entry in _troubles().values() for rule in entry.get("rules", [])}
    return [*setup_log.PHRASES, *sorted(first_phrases | rules)]


def explain(run: SetupRun) -> list[FailureCause]:
    """Return each cause, or [] without errors: ``id``, ``explanation``, ``remedy``, ``source``, ``evidence``."""
    if not _has_failed(run):
        return []
    causes: list[FailureCause] = []
    for key, evidence in _find_troubles(run):
        entry = _troubles()[key]
        causes.append(
            {
                "id": key,
                "explanation": entry["explanation"],
                "remedy": entry["remedy"],
                "source": entry["source"],
                "evidence": evidence,
            }
        )
    causes += [_unknown_prerequisite(sentence) for sentence in run.required if not _is_known(run, sentence)]
    return causes or [_unknown_failure(run)]


def is_transient(run: SetupRun) -> bool:
    """Return whether the cause of the failure is transient, so that the same command can be retried."""
    return _has_failed(run) and any(_troubles()[key].get("again") for key, _proof in _find_troubles(run))


def manual_recovery_advice(run: SetupRun) -> str:
    """Return what to do if the same setup cannot continue, or "" if it can."""
    if not _has_failed(run) or run.task.startswith("prepare"):
        return ""
    ways = {_troubles()[key].get("way", "") for key, _proof in _find_troubles(run)}
    if run.task == "install" and run.result == "broken_off":
        # It has left a watermark that unattended setup refuses [V, the support's page on the rule InstallWatermark].
        ways.add("graphical")
    # The more drastic way comes last in the table, and wins.
    return next((text for way, text in reversed(_MANUAL_RECOVERY_ADVICE.items()) if way in ways), "")


def next_attempt_advice(run: SetupRun) -> str:
    """Return a sentence on what the next attempt does, or "" if setup has completed."""
    if run.result == "succeeded":
        return ""
    if other := manual_recovery_advice(run):
        return other
    if run.result == "unfinished":
        return "If ExSetup.exe is no longer running, Setup was interrupted: run it again with the same command."
    if run.result == "prerequisites":
        return "Setup has changed nothing. Fix the cause, then run it again."
    if run.task.startswith("prepare"):
        return "Fix the cause, then run the same preparation again: it completes the remaining steps."
    return (
        "Exchange does not work until Setup has completed. Fix the cause, then run the same Setup again: it resumes "
        "where it failed."
    )


def _has_failed(run: SetupRun) -> bool:
    """Return whether the log shows a failure, even if its end is missing."""
    if run.result == "unfinished":
        return bool(run.errors or run.required)
    return run.result in ("prerequisites", "broken_off")


def _find_troubles(run: SetupRun) -> list[tuple[str, str]]:
    """Return the known problems to report, each with its evidence."""
    evidence_by_key = {key: evidence for key, entry in _troubles().items() if (evidence := _evidence(entry, run))}
    if run.result != "broken_off":
        # Rules that applied without a sentence of setup are less certain, so they come last. After the checks they mean
        # nothing.
        applied_rules = {
            key: _rule_evidence(entry, run, run.evaluated)
            for key, entry in _troubles().items()
            if key not in evidence_by_key
        }
        evidence_by_key |= {key: rule for key, rule in applied_rules.items() if rule}
    superseded = {other for key in evidence_by_key for other in _troubles()[key].get("rather_than", [])}
    return [(key, evidence) for key, evidence in evidence_by_key.items() if key not in superseded]


def _evidence(entry: _Entry, run: SetupRun) -> str:
    """Return the evidence of a problem in setup's words, or "" if there is none."""
    if rule := _rule_evidence(entry, run, run.rules):
        return rule
    if sentence := next((required for required in run.required if _explains_prerequisite(entry, required)), ""):
        return sentence
    step = entry.get("step", "")
    if step and not run.step.casefold().startswith(step.casefold()):
        return ""
    if "text" not in entry:
        return f"failed step {run.step}" if step else ""
    log_text = run.text.casefold()
    for words in entry["text"]:
        if _contains_all(log_text, words):
            return _line_with(run, words)
    return ""


def _rule_evidence(entry: _Entry, run: SetupRun, rules: Collection[str]) -> str:
    """Return Setup's sentence on the first rule of an entry that is among ``rules``, or "" if none is."""
    rule = next((rule for rule in entry.get("rules", []) if rule in rules), "")
    if not rule:
        return ""
    return run.sentences.get(rule) or f"prerequisite {rule}"


def _explains_prerequisite(entry: _Entry, sentence: str) -> bool:
    return "required" in entry and _contains_all(sentence, [entry["required"]])


def _contains_all(text: str, words: Sequence[str]) -> bool:
    return all(word.casefold() in text.casefold() for word in words)


def _line_with(run: SetupRun, words: list[str]) -> str:
    """Return the log's sentence with the words, or the words themselves."""
    lines = [*run.required, *run.errors, *run.warnings, *run.unmarked_errors]
    return next((line for line in lines if _contains_all(line, words)), " ... ".join(words))


def _is_known(run: SetupRun, sentence: str) -> bool:
    """Return whether the table explains a sentence on a prerequisite."""
    rules = {rule for rule, rule_sentence in run.sentences.items() if rule_sentence == sentence}
    return any(
        rules & set(entry.get("rules", []))
        or _explains_prerequisite(entry, sentence)
        or any(_contains_all(sentence, words) for words in entry.get("text", []))
        for entry in _troubles().values()
    )


def _unknown_prerequisite(sentence: str) -> FailureCause:
    """Return a prerequisite that the table lacks. Setup itself says what to do."""
    return {
        "id": "unknown",
        "explanation": f"Setup said: {sentence}",
        "remedy": "Follow its instructions, then run Setup again.",
        "source": "setup's own words",
        "evidence": sentence,
    }


def _unknown_failure(run: SetupRun) -> FailureCause:
    """Return a problem of unknown cause, with the last errors that setup has logged."""
    # The most telling kind of lines that the log has.
    lines = run.errors or run.unmarked_errors or run.warnings or run.inabilities
    sentences = [line if line.endswith((".", "!", "?")) else f"{line}." for line in lines[-_QUOTED_LINES:]]
    quotation = " ".join(sentences)
    reason = f"Setup said: {quotation}" if quotation else "Its log gives no reason."
    where = run.at or "its checks"
    if run.step:
        where = f"{run.at or 'a step'} ({run.step})"
    return {
        "id": "unknown",
        "explanation": f"Setup stopped in {where}. {reason}",
        "remedy": f"Read the preceding lines in {setup_log.LOG_PATH}, and search Microsoft's KB articles for the step.",
        "source": "setup's own words",
        "evidence": quotation or "no reason",
    }
