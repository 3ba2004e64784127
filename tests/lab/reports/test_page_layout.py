# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The three pages in a browser, for servers with full names."""

import html
import json
import os
import re
import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.patches import patch_report
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.documents import render_plan_files
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.tests.support.data.planner_world import two_nodes
from ansible_collections.mailops.exchange.tests.support.data.records import BEGIN, ended, rolled
from ansible_collections.mailops.exchange.tests.support.data.reported_servers import report, server
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT
from ansible_collections.mailops.exchange.tests.support.sessions.planning import planned

WIDTHS = {"desktop": 1280, "tablet": 768, "phone": 390, "print": 688}
"""In pixels. That of print is A4 without the margins."""
BROWSER = ["chromium", "--headless", "--disable-gpu", "--disable-background-networking", "--disable-component-update"]
FIND_FAULTS = r"""<script>
function* brokenWords(page) {
  const texts = page.createTreeWalker(page.body, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const text = texts.currentNode;
    if (!text.parentNode.closest("td") || text.parentNode.closest("a")) continue;
    for (const word of text.data.matchAll(/[\w.]+/g)) {
      const range = page.createRange();
      range.setStart(text, word.index);
      range.setEnd(text, word.index + word[0].length);
      if (range.getClientRects().length > 1) yield `${word[0]} is broken`;
    }
  }
}

function* coveredNames(page) {
  for (const name of page.querySelectorAll("svg text:has(title)")) {
    const box = name.getBoundingClientRect();
    const lastLetter = page.elementFromPoint(box.right - 2, box.top + box.height / 2);
    if (lastLetter !== name) yield `${name.firstChild.data} is covered`;
  }
}

onload = () => {
  const faults = {};
  for (const frame of document.querySelectorAll("iframe")) {
    const page = frame.contentDocument;
    faults[frame.name] = [...brokenWords(page), ...coveredNames(page)];
    if (page.documentElement.scrollWidth > frame.width) faults[frame.name].push("the page is too wide");
  }
  document.body.textContent = JSON.stringify(faults);
};
</script>"""


def plan_page() -> str:
    result = planned()
    return render_plan_files(result["plan"], result["schedule"], [])["plan.html"]


def record_page() -> str:
    return render(ended(rolled(two_nodes())))


def patch_page() -> str:
    return patch_report.page(report({"n1": server("se", "15.2.2562.17")}), BEGIN)


def layout_faults(page: str, folder: Path) -> object:
    """Return what is wrong with a page on each medium. Frames can be narrower than the browser's window."""
    printed = page.replace("@media screen", "@media speech").replace("@media print", "@media all")
    frames = []
    for medium, width in WIDTHS.items():
        content = html.escape(printed if medium == "print" else page)
        frames.append(f'<iframe name="{medium}" width="{width}" height="9000" srcdoc="{content}"></iframe>')
    file = folder / "frames.html"
    file.write_text("".join(['<meta charset="utf-8">', FIND_FAULTS, *frames]), encoding="utf-8")

    as_root = ["--no-sandbox"] if os.geteuid() == 0 else []
    command = [*BROWSER, *as_root, f"--user-data-dir={folder}/browser", "--dump-dom", file.as_uri()]
    shown = subprocess.run(command, capture_output=True, text=True, check=True, timeout=LIMIT).stdout
    return json.loads(shown.partition("<body>")[2].partition("</body>")[0])


@pytest.mark.skipif(not shutil.which("chromium"), reason="chromium is not installed")
@pytest.mark.parametrize("make_page", [plan_page, record_page, patch_page])
def test_full_names_stay_readable(tmp_path: Path, make_page: Callable[[], str]) -> None:
    page = re.sub(r"\bn([12])\b", r"ex\1.corp.contoso.example", make_page())
    assert layout_faults(page, tmp_path) == {medium: [] for medium in WIDTHS}
