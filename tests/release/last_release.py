# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask the last release's own code for its answers, in a process of its own, and keep them for the next time."""

import inspect
import json
import os
import select
import shutil
import subprocess
import sys
from hashlib import sha256
from pathlib import Path

from ansible_collections.mailops.exchange.lab.rehearsal.playbook import COLLECTION
from ansible_collections.mailops.exchange.tests.release.comparison import Answers, all_rows, ask
from ansible_collections.mailops.exchange.tests.release.history import answers_folder, export
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, ROOT

_FROM_THIS_CHECKOUT = ("lab", "tests/release")
"""Both releases meet the same servers, and get the same rows. The lab shares no code with either."""
_START = f"from ansible.plugins.loader import init_plugin_loader as i; i(); from {__name__} import serve; serve()"


class LastRelease:
    """The code of a commit. ``folder``: an empty one for it and its output."""

    def __init__(self, commit: str, folder: Path) -> None:
        self._commit = commit
        self._rows = all_rows()
        self._folder = folder
        self._answers = answers_folder(ROOT, commit)
        self._process: subprocess.Popen[str] | None = None

    def kept_answers(self, name: str) -> Answers | None:
        """Return what it has answered for a row earlier, or None."""
        try:
            return json.loads(self._file_for(name).read_text(encoding="utf-8"))
        except OSError, ValueError:
            return None

    def ask(self, name: str, folder: Path) -> Answers:
        """Return its answers for a row, and keep them."""
        process = self._process = self._process or self._start()
        assert process.stdin
        assert process.stdout
        print(json.dumps([name, str(folder)]), file=process.stdin, flush=True)
        line = process.stdout.readline() if select.select([process.stdout], [], [], LIMIT)[0] else ""
        if not line:
            self.close()
            output = (self._folder / "output.log").read_text(encoding="utf-8")
            raise RuntimeError(f"The last release has not answered. Its last output:\n{output[-3000:]}")
        file = self._file_for(name)
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(line, encoding="utf-8")
        return json.loads(line)

    def close(self) -> None:
        """End its process, if it has one."""
        if self._process:
            self._process.kill()
            self._process.communicate()
            self._process = None

    def _file_for(self, name: str) -> Path:
        """Return a file whose name changes with the row."""
        row = self._rows[name]
        arrangement = inspect.getsource(row.arrange) if inspect.isfunction(row.arrange) else ""
        question = repr((row.estate, arrangement, row.commands, row.settings, row.faults))
        return self._answers / f"{name}-{sha256(question.encode()).hexdigest()[:8]}.json"

    def _start(self) -> subprocess.Popen[str]:
        collection = self._folder / COLLECTION
        if not collection.exists():
            export(ROOT, self._commit, collection)
            for name in _FROM_THIS_CHECKOUT:
                shutil.rmtree(collection / name)
                (collection / name).symlink_to(ROOT / name)
        search_path = os.pathsep.join([str(self._folder), os.environ["ANSIBLE_COLLECTIONS_PATH"]])
        with (self._folder / "output.log").open("w", encoding="utf-8") as log:
            return subprocess.Popen(
                [sys.executable, "-c", _START],
                cwd=self._folder,
                env=os.environ | {"ANSIBLE_COLLECTIONS_PATH": search_path},
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=log,
                text=True,
            )


def serve() -> None:
    """Answer each line of the standard input with a line. This runs in the last release."""
    assert ROOT.is_relative_to(Path.cwd()), f"{ROOT} is not the last release"
    rows = all_rows()
    with os.fdopen(os.dup(1), "w") as replies:
        # What the playbooks print goes to the log.
        os.dup2(2, 1)
        for line in sys.stdin:
            name, folder = json.loads(line)
            print(json.dumps(ask(rows[name], Path(folder))), file=replies, flush=True)
