# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Show the tests the catalogue of a fixed month, so that the next security update changes none of their results.

A later release would be in the notices of every plan. conftest.py sets the variable, and sitecustomize.py applies this
file to the processes that tests start. tests/unit/exchange/test_monthly_update.py tests the later releases.
"""

import os
from datetime import UTC, datetime
from types import ModuleType
from typing import Any

VARIABLE = "TESTS_LAST_RELEASE"
LAST = "exchange-2026-12-su"


def hide_later_releases(yaml: ModuleType) -> None:
    """Let ``yaml.load`` end security_updates.yml with the release in the variable, if that is set."""
    load = yaml.load

    def load_until(stream: Any, *arguments: Any, **options: Any) -> Any:
        data, last = load(stream, *arguments, **options), os.environ.get(VARIABLE)
        if last and str(getattr(stream, "name", "")).endswith("/exchange/data/security_updates.yml"):
            releases = data["releases"]
            # The checkout of an earlier release may not have it yet.
            while last in releases and next(reversed(releases)) != last:
                releases.popitem()
            # Otherwise every plan would warn from the next Patch Tuesday on. Only the simulated year lets it age.
            if "MAILOPS_YEAR" not in os.environ:
                data["checked"] = datetime.now(UTC).date()
        return data

    vars(yaml)["load"] = load_until
