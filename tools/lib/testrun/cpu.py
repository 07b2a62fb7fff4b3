"""Measures how many processes the running tests keep busy."""

import os
from collections import defaultdict, deque
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

PROC = Path("/proc")
SAMPLES = 4
# A further test is worth starting if half a core is left.
SPARE_CORES_MIN = 0.5


def cores() -> int:
    """Returns the number of CPUs that this process may use."""
    return len(os.sched_getaffinity(0))


class CpuDemand:
    """Samples the processes below this one. The load of other programs does not count: tests that wait add nothing."""

    def __init__(self) -> None:
        self._samples: deque[int] = deque(maxlen=SAMPLES)

    def sample(self) -> None:
        """Counts the processes that run or wait for a CPU."""
        self._samples.append(sum(map(_is_runnable, _descendants())))

    def leaves_room(self) -> bool:
        """Returns whether enough samples since the last reset found fewer busy processes than cores."""
        return len(self._samples) == SAMPLES and sum(self._samples) / SAMPLES <= cores() - SPARE_CORES_MIN

    def reset(self) -> None:
        """Forgets the samples, which say nothing about a test that starts now."""
        self._samples.clear()


def _descendants() -> list[str]:
    children: dict[str, list[str]] = defaultdict(list)
    for pid, _, parent in _states(PROC):
        children[parent].append(pid)
    found = children[str(os.getpid())]
    for pid in found:  # grows while it is read
        found.extend(children[pid])
    return found


def _is_runnable(pid: str) -> bool:
    return any(state == "R" for _, state, _ in _states(PROC / pid / "task"))


def _states(folder: Path) -> Iterator[tuple[str, str, str]]:
    """Yields ID, state and parent of each process or thread in a folder; see proc_pid_stat(5). Any may end."""
    with suppress(OSError):
        for name in filter(str.isdigit, os.listdir(folder)):
            with suppress(OSError, ValueError):
                state, parent, *_ = (folder / name / "stat").read_text("latin-1").rpartition(")")[2].split()
                yield name, state, parent
