"""One thread for all radios: timers in the radios' time, and file descriptors."""
import heapq
import itertools
import select
import time
from collections.abc import Callable

Action = Callable[[], None]
POLL_SECONDS = 0.02  # of real time


class Loop:
    """A timer sees the time for which it was set, so a busy machine delays the radios but does not reorder them."""

    def __init__(self, speed: float) -> None:
        self.speed, self.now, self.running = speed, 0.0, True
        self.readers: dict[int, Action] = {}
        self.polled: list[Action] = []
        self._timers: list[tuple[float, int, Action]] = []
        self._order = itertools.count()
        self._began, self._epoch = time.monotonic(), time.time()

    def after(self, seconds: float, action: Action) -> None:
        heapq.heappush(self._timers, (self.now + seconds, next(self._order), action))

    def epoch_seconds(self) -> int:
        return int(self._epoch + self.now)

    def _elapsed(self) -> float:
        return (time.monotonic() - self._began) * self.speed

    def run(self) -> None:
        while self.running:
            wait = (self._timers[0][0] - self._elapsed()) / self.speed if self._timers else POLL_SECONDS
            ready, _, _ = select.select(list(self.readers), [], [], min(max(wait, 0), POLL_SECONDS))
            until = self._elapsed()
            while self._timers and self._timers[0][0] <= until:
                self.now, _, action = heapq.heappop(self._timers)
                action()
            self.now = until
            for descriptor in ready:
                if descriptor in self.readers:
                    self.readers[descriptor]()
            for action in self.polled:
                action()
