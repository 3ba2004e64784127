# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finding programs by their image names, even if the host has truncated these."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.process_names import running

HOTFIX = "exchange5.5-kb894689-x86-enu.exe"


@pytest.mark.parametrize("image", ["Exchange5.5-KB894689-x86-ENU.exe", "Exchange5.5-KB8.exe"])
def test_a_hotfix_is_seen_whole_or_cut(image: str) -> None:
    assert running(["System", image, "store.exe", image], [HOTFIX, "update.exe"]) == [image]


@pytest.mark.parametrize("image", ["Exchange5.5-KB.exe", "Exchange5.5-KB9.exe", "updates.exe", "update"])
def test_another_program_is_none_of_them(image: str) -> None:
    assert running([image], [HOTFIX, "update.exe"]) == []
