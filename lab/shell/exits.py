# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exceptions with which a command ends its batch file or shell."""


class ExitShell(Exception):
    """An ``exit``, which ends the whole interpreter."""

    def __init__(self, code: int) -> None:
        super().__init__(code)
        self.code = code


class ExitBatch(Exception):
    """An ``exit /b`` or ``goto :eof``, which ends the batch file. If ``code`` is None, ERRORLEVEL is unchanged."""

    def __init__(self, code: int | None) -> None:
        super().__init__(code)
        self.code = code
