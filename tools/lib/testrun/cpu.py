"""Measures whether the CPUs that this process may use have time for one more test."""

import os
from pathlib import Path

# A test is worth starting if half a core was idle.
SPARE_CORES_MIN = 0.5
# The columns of /proc/stat, after the CPU's name: user, nice, system, idle, iowait, irq, softirq, steal.
COLUMNS = 8
IDLE = 3


def cores() -> int:
    """Returns the number of CPUs that this process may use."""
    return len(os.sched_getaffinity(0))


class CpuMeter:
    """Compares each reading of the kernel's counters with the one before."""

    def __init__(self) -> None:
        self._idle, self._total = _ticks()

    def has_spare_time(self) -> bool:
        """Returns whether the CPUs had time to spare since the last call."""
        idle, total = _ticks()
        spare_cores = cores() * (idle - self._idle) / max(1, total - self._total)
        self._idle, self._total = idle, total
        return spare_cores >= SPARE_CORES_MIN


def _ticks() -> tuple[int, int]:
    """Returns the idle and the total time of the usable CPUs."""
    usable = {f"cpu{number}" for number in os.sched_getaffinity(0)}
    lines = (line.split() for line in Path("/proc/stat").read_text("ascii").splitlines())
    rows = [[int(value) for value in line[1 : 1 + COLUMNS]] for line in lines if line[0] in usable]
    return sum(row[IDLE] for row in rows), sum(sum(row) for row in rows)
