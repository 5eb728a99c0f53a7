"""Lets CI run a different part of a generated sweep each time. tests/support/sample.h does the same for C++."""

import math
import os
import random
from collections.abc import Iterable
from typing import TypeVar

Case = TypeVar("Case")


def sample(cases: Iterable[Case]) -> list[Case]:
    """Returns a quarter of the cases in their order, chosen by SB_TEST_SEED. Returns all of them without a seed, or with SB_TEST_ALL."""
    every = list(cases)
    if "SB_TEST_SEED" not in os.environ or "SB_TEST_ALL" in os.environ:
        return every
    chosen = random.Random(os.environ["SB_TEST_SEED"]).sample(range(len(every)), math.ceil(len(every) / 4))
    return [every[index] for index in sorted(chosen)]
