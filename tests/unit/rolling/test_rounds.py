# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rounds of a DAG are the same in every process, or apply would refuse the digest that plan has shown."""

from itertools import permutations
from random import Random

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.dags.rounds import fewest_rounds


class UpToThree:
    most = 3

    def __call__(self, members):
        return len(members) <= self.most


def rounds_in_process(process, away_from_home):
    class Name(str):
        """Each process of Python has its own hashes of texts, and so its own order of a set."""

        __slots__ = ()

        def __hash__(self):
            return Random(f"{process} {self}").getrandbits(32)

    before = {(Name(f"EX{one}"), Name(f"EX{other}")): 1 for one, other in away_from_home}
    rounds = fewest_rounds([Name(f"EX{number}") for number in range(7)], UpToThree(), before, lambda _rounds: 0, 0)
    return [sorted(members) for members in rounds]


@pytest.mark.parametrize("seed", range(20))
def test_the_rounds_do_not_depend_on_the_order_of_a_set(seed):
    away_from_home = Random(seed).sample(list(permutations(range(7), 2)), 6)
    first, *others = (rounds_in_process(process, away_from_home) for process in range(4))
    assert others == [first] * 3
