"""Orders tests and divides them into shards, by the seconds that each took in an earlier run."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from project import Test

RECORDED = Path(__file__).with_name("durations.txt")
# The mean of the tests that are too short for the file.
DEFAULT_SECONDS = 8


@dataclass(frozen=True)
class Shard:
    """One of several parts that together have each test once. The first has the number 1."""

    number: int
    count: int

    @staticmethod
    def parse(text: str) -> "Shard":
        """Reads a text such as 2/8, which tools/check has checked."""
        return Shard(*map(int, text.split("/")))

    def of(self, tests: Sequence[Test]) -> list[Test]:
        """Returns this shard's tests, the longest first.

        Each recorded test goes to the shard that has the least to do. The others fill the shards in the order of their
        modules, so that a shard compiles few modules and reuses its JVMs.
        """
        seconds = _recorded()
        share = sum(seconds.get(test.name, DEFAULT_SECONDS) for test in tests) / self.count
        loads = [0] * self.count
        own = []
        for test in longest_first(tests):
            if test.name in seconds:
                index = loads.index(min(loads))
            else:
                index = next(index for index, load in enumerate(loads) if load < share)
            loads[index] += seconds.get(test.name, DEFAULT_SECONDS)
            if index == self.number - 1:
                own.append(test)
        return own


def longest_first(tests: Sequence[Test]) -> list[Test]:
    """Sorts the tests so that a run does not end with one long test alone. The short ones stay in module order."""
    seconds = _recorded()
    return sorted(tests, key=lambda test: -seconds.get(test.name, DEFAULT_SECONDS))


def _recorded() -> Mapping[str, int]:
    rows = (line.split() for line in RECORDED.read_text("utf-8").splitlines() if line and not line.startswith("#"))
    return {name: int(seconds) for seconds, name in rows}
