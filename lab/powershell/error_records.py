# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Errors of cmdlets."""


class Problem(Exception):
    """An error record: the exception's type without its namespace, its text, and the category's number.

    ``name``: PowerShell's identifier, for types that can have several. A Problem that is raised ends the cmdlet; one
    that is yielded is an error among the output, and the cmdlet continues.
    """

    def __init__(self, kind: str, text: str, category: int = 0, name: str = "") -> None:
        super().__init__(text)
        self.kind = kind
        self.text = text
        self.category = category
        self.name = name
