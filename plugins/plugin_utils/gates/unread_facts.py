# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The finding of a preflight check that needs a fact which a host has not reported."""

from .model import WARNING, Finding, View

CHECK_MANUALLY = "Check it manually before the run; the observation shows the cause."


def unread_fact_warning(view: View, host: str, fact: str, sentence: str) -> Finding:
    """Return a warning that a fact is unknown, with the reason.

    ``fact``: the name of the fact in ``preflight_facts``. ``sentence``: what is unknown.
    """
    reason = view.facts(host)["problems"].get(fact)
    observed = f"{sentence}: {reason}" if reason else sentence
    return Finding(host, WARNING, observed, CHECK_MANUALLY)
