# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the files of one playbook: its record, its plan, and its state for the timer's mail."""

from collections.abc import Callable, Mapping

from ansible.utils.display import Display

from ...formats.checks import CheckResult
from ...reports.data_format import ChangeRecord, PlanOrigin
from ...reports.folder import PAGE, PLAN, PLAN_PAGE, RECORD, RecordFolder, read_json
from ...reports.gate_summary import lets_plan_start, outlook_lines, summarise_gates
from ...reports.inventory_folder import inventory_file
from ...reports.next_step import next_step
from ...reports.plan.documents import render_plan_files
from ...reports.plan.saved_plans import is_same_plan
from ...reports.record.record_writer import PAGE_SHARE, Pace, RecordText
from ...reports.record.report import render
from ...reports.record.report_results import PlanResult
from ...reports.rollback import rollback_of_plan
from ...reports.scrub import scrub
from ...timer.run_folder import RunFolder, RunStatus, Stage
from ..folders import inventory_sources, is_record_kept
from .playbook_record import PlaybookRecord, now


class RecordFiles:
    """Keeps the files of a record up to date."""

    def __init__(
        self,
        playbook: PlaybookRecord,
        folder: RecordFolder,
        later: Callable[[Callable[[], None]], None],
        *,
        is_configured: bool = True,
    ) -> None:
        """Prepare the files. ``later``: see ``Pace``. ``is_configured``: the site has named the folder."""
        self.playbook = playbook
        self.folder = folder
        self.run_folder: RunFolder | None = None
        """For the mail of a run on the timer."""
        self.stage = Stage.RUNNING
        self._record = playbook.record
        self._is_configured = is_configured
        self._record_pace = Pace(self._write_record, later)
        self._page_pace = Pace(self._write_page, later, PAGE_SHARE, at_once=0)
        self._record_text = RecordText()
        self._written_record = ""
        self._written_plan_digest = ""
        self._has_written_files = False
        self._warned_of_files = False

    def catch_up(self) -> None:
        """Write the record if a change is still waiting."""
        self._record_pace.catch_up()

    def rewrite(self) -> None:
        """Write the record of an earlier playbook of the command again. The mail is about the last one."""
        record = self._record.to_dict()
        self.folder.write({RECORD: RecordText().of(record), PAGE: render(record)}, changed=record["changed"])

    def write(self, *, page: bool) -> None:
        """Write the record soon. With ``page``, write it now, together with its page."""
        if not page:
            if self._written_record and self._record.check_mode:
                # Nothing is lost if check mode ends before this is written.
                return
            self._record_pace.request_write()
            self._page_pace.request_write()
            return
        # Another command may have run in this folder meanwhile.
        self.folder.reclaim_name()
        self._record_pace.now()
        self._page_pace.now()

    def write_plan(self, result: PlanResult, *, approved: bool = False) -> None:
        """Write the plan next to the record, for the change board. A plan that each host returns is written once.

        approved: the run was given the digest of an approved plan. An existing file of that plan stays unchanged.
        """
        digest = str(result["plan"].get("digest"))
        # The plan of a run that is at work, or whose installer is, stays in the folder.
        other_run_is_at_work = result["plan"]["setup_at_work"] or self._record.servers.other_runs
        if digest == self._written_plan_digest or other_run_is_at_work:
            return
        self._written_plan_digest = digest
        plan = scrub(dict(result["plan"]))
        folder = self.folder
        saved_plan = folder.plan()
        saved_file = read_json(folder.path / PLAN)
        is_saved = saved_plan is not None and is_same_plan(saved_plan, plan)
        if approved and is_saved:
            return

        checks, checked_at = self._record.preflight_results
        rollback = result.get("rollback", [])
        if not checks:
            checks, checked_at = folder.gates(
                plan["update"], plan["turns"], requested=self.playbook.requested_updates, title=plan["title"]
            )
            if checks and rollback:
                rollback = rollback_of_plan(plan, checks)
            # Without a folder that stays, a job of AWX cannot know what the job before it has checked.
            if plan["changes"] and is_record_kept():
                self._save_earlier_checks(checks, checked_at)

        # A user who has seen this plan before has read it with its earlier time.
        was_seen = is_saved and result.get("repeated")
        origin: PlanOrigin = {
            "made": saved_file["made"] if was_seen else now(),
            **self._record.origin,
        }
        check_summary = summarise_gates(checks, checked_at)
        files = render_plan_files(plan, result["schedule"], rollback, saved_plan, origin, check_summary)
        replaces_plan = not is_saved and bool(saved_file.get("changes", saved_file))
        self._write_files(files, None, another_plan=replaces_plan)
        if self.run_folder and plan["changes"]:
            self.run_folder.save_plan_page(files[PLAN_PAGE])
        if folder.complete and is_record_kept() and plan["changes"] and self._record.check_mode:
            self.playbook.outlook = [*self.playbook.outlook, f"Plan: {folder.path / PLAN_PAGE}"]

    def save_for_mail(self, record: ChangeRecord | None = None, text: str = "") -> None:
        """Leave the state of the run where the timer's service finds it, also after a kill. text: its record."""
        if self.run_folder is None:
            return
        record = record or self._record.to_dict()
        status = RunStatus(
            stage=self.stage,
            has_begun=self.playbook.has_collection_task,
            location=self.folder.describe_location() if self._written_record else "",
            outlook=self.playbook.outlook,
            next_step=next_step(self._record.situation(record)),
            window_opens=self.playbook.window_opens,
        )
        self.run_folder.save(text or self._record_text.of(record), status)

    def _save_earlier_checks(self, checks: list[CheckResult], checked_at: str | None) -> None:
        """Save what the preflight checks of an earlier run say about a plan that was made without any."""
        check_summary = summarise_gates(checks, checked_at)
        self.playbook.outlook = outlook_lines(check_summary, now())
        self._record.invocation.checks_have_passed = lets_plan_start(check_summary, now())

    def _write_page(self) -> None:
        """Write the page of the record. A killed run has no time for it."""
        if self.playbook.is_to_be_written:
            record = self._record.to_dict()
            self._write_files({PAGE: render(record)}, record)

    def _write_record(self) -> None:
        """Write the record if it has changed."""
        if not self.playbook.is_to_be_written:
            return
        record = self._record.to_dict()
        text = self._record_text.of(record)
        if text != self._written_record:
            self._written_record = text
            self._write_files({RECORD: text}, record)
            self.save_for_mail(record, text)

    def _write_files(
        self, files: Mapping[str, str], record: ChangeRecord | None, *, another_plan: bool = False
    ) -> None:
        """Write files into the folder. If that fails, warn at once, while there is time to repair it."""
        folder = self.folder
        complete = record is not None and record["outcome"] == "done" and not record["check_mode"]
        changed = bool(record and (record["changed"] or (complete and record["earlier_runs"])))
        if not self._has_written_files and not self._is_configured:
            files = {**inventory_file(folder.path, inventory_sources()), **files}
        folder.write(files, another_plan=another_plan, changed=changed, complete=complete)
        if not self._has_written_files and not self._is_configured and folder.owner:
            # The folder was not configured. It existed where the run looks first.
            Display().warning(
                f"The change record is written to {folder.path}, which belongs to {folder.owner}, who can change it. To"
                " use a folder of your own, set MAILOPS_EXCHANGE_RECORD_DIR."
            )
        self._has_written_files = True
        if not folder.complete and not self._warned_of_files:
            self._warned_of_files = True
            Display().warning(f"The change record: {folder.describe_location()}. The run continues.")
