"""The shared medium: who hears a transmission, collisions, loss, and the traffic of strangers."""
import dataclasses
import random
from typing import TYPE_CHECKING

from loop import Loop
from packets import BROADCAST, HEADER_BYTES, NODE_INFO, POSITION, TELEMETRY, TEXT, Data, Packet
from settings import PUBLIC_KEY, Tuning, channel_hash
from wire import blob, fixed, nested, number, real

if TYPE_CHECKING:
    from radio import Radio

STRANGERS = range(0x57000001, 0x57000004)


@dataclasses.dataclass(eq=False)
class Transmission:
    source: "Radio | None"  # None: a stranger, whom every radio hears
    tuning: Tuning
    packet: Packet
    start: float
    seconds: float
    overlaps: list[tuple["Radio | None", Tuning]] = dataclasses.field(default_factory=list)
    aborted: bool = False


class Air:
    """Transmissions that overlap at a receiver are all lost: there is no capture effect."""

    def __init__(self, loop: Loop, chance: random.Random, loss: float) -> None:
        self.loop, self.chance, self.loss = loop, chance, loss
        self.radios: dict[str, "Radio"] = {}
        self.active: list[Transmission] = []

    def is_busy(self, tuning: Tuning, listener: "Radio | None") -> bool:
        """A transmission is noticed only one slot after its start; within that slot, senders collide."""
        return any(
            one.tuning == tuning and self.loop.now - one.start > 0.999 * tuning.slot_seconds
            and (listener is None or listener.hears(one.source, tuning))
            for one in self.active
        )

    def transmit(self, source: "Radio | None", tuning: Tuning, packet: Packet) -> Transmission:
        seconds = tuning.airtime_seconds(HEADER_BYTES + len(packet.encrypted))
        new = Transmission(source, tuning, packet, self.loop.now, seconds)
        for other in self.active:
            other.overlaps.append((source, tuning))
            new.overlaps.append((other.source, other.tuning))
        self.active.append(new)
        self.loop.after(seconds, lambda: self._end(new))
        return new

    def _end(self, ended: Transmission) -> None:
        self.active.remove(ended)
        if ended.source and not ended.aborted:
            ended.source.transmitted(ended)
        for radio in self.radios.values():
            if radio.hears(ended.source, ended.tuning):
                if any(source is radio or radio.hears(source, tuning) for source, tuning in ended.overlaps):
                    radio.sensed(ended, "collisions")
                elif ended.aborted or ended.start < radio.booted or self.chance.random() < self.loss:
                    radio.sensed(ended, "lost")
                else:
                    radio.sensed(ended, None)


class Strangers:
    """Other people's radios, which fill a part of the time on the public channel of every tuning in use."""

    def __init__(self, air: Air) -> None:
        self.air, self.percent, self.hop_limit, self.generation = air, 0.0, 0, 0

    def fill(self, percent: float, hop_limit: int) -> None:
        self.percent, self.hop_limit = percent, hop_limit
        self.generation += 1
        if percent > 0:
            names = {radio.tuning: radio.settings.default_name() for radio in self.air.radios.values()}
            for tuning, name in names.items():
                self._send(self.generation, tuning, name, self.air.loop.now)

    def _send(self, generation: int, tuning: Tuning, name: str, due: float) -> None:
        if generation != self.generation:
            return
        air, now = self.air, self.air.loop.now
        wait = air.chance.randrange(1, 16) * tuning.slot_seconds
        if not air.is_busy(tuning, None):
            sender = air.chance.choice(STRANGERS)
            packet = Packet(sender, BROADCAST, air.chance.randrange(1, 2**32), hop_limit=self.hop_limit, hop_start=3)
            sealed = packet.seal(self._data(sender), PUBLIC_KEY, channel_hash(name, PUBLIC_KEY))
            seconds = air.transmit(None, tuning, sealed).seconds
            # Time lost by waiting is made up, but no more than a few packets of it.
            due = max(due, now - 10 * seconds) + seconds * 100 / self.percent
            wait += max(seconds, due - now)
        air.loop.after(wait, lambda: self._send(generation, tuning, name, due))

    def _data(self, sender: int) -> Data:
        chance = self.air.chance
        port, payload = chance.choice([
            (TEXT, b"anybody on the hill today?"),
            (POSITION, fixed(1, 480_000_000) + fixed(2, 110_000_000) + number(3, 520)),
            (NODE_INFO, blob(1, b"!%08x" % sender) + blob(2, b"Stranger") + blob(3, b"str")),
            # A client that takes these values for those of its own radio shows it.
            (TELEMETRY, nested(2, number(1, 80), real(3, 99), real(4, 99))),
            (256, chance.randbytes(chance.randrange(1, 60))),
        ])
        return Data(port, payload, bitfield=0)


class Meter:
    """A share of time as the firmware measures it: a ring of buckets, of which the newest is incomplete."""

    def __init__(self, buckets: int, bucket_seconds: int) -> None:
        self.buckets, self.bucket_seconds = buckets, bucket_seconds
        self.used: dict[int, float] = {}
        self.percent_max = 0.0

    def add(self, uptime: float, seconds: float) -> None:
        bucket = int(uptime // self.bucket_seconds)
        self.used[bucket] = self.used.get(bucket, 0) + seconds
        self.percent_max = max(self.percent_max, self.percent(uptime))

    def percent(self, uptime: float) -> float:
        oldest = uptime // self.bucket_seconds - self.buckets + 1
        self.used = {bucket: seconds for bucket, seconds in self.used.items() if bucket >= oldest}
        return 100 * sum(self.used.values()) / (self.buckets * self.bucket_seconds)

    def spread(self, uptime: float, percent: float) -> None:
        """Replaces the past by an even use."""
        newest = int(uptime // self.bucket_seconds)
        self.used = {newest - age: self.bucket_seconds * percent / 100 for age in range(self.buckets)}
        self.add(uptime, 0)
