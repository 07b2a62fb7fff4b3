"""The router of one radio: its send queue, relaying, the duty cycle, and what it queues for its client."""
import collections
import zlib
from dataclasses import replace
from typing import Any

import messages
from air import Air, Meter, Transmission
from loop import Action
from packets import (
    ACK_PRIORITY, BACKGROUND_PRIORITY, BROADCAST, CORE_PORTS, DEFAULT_PRIORITY, HEADER_BYTES, HIGH_PRIORITY, NODE_INFO,
    RELIABLE_PRIORITY, ROUTING, TELEMETRY, TEXT, Data, Packet,
)
from settings import CHANNELS_MAX, Settings, Tuning
from wire import number

OK, NO_CHANNEL, TOO_LARGE, NO_RESPONSE, DUTY_CYCLE, QUEUE_FULL, DISABLED = 0, 6, 7, 8, 9, 32, 34
REASONS = {
    NO_CHANNEL: "no_channel", TOO_LARGE: "too_large", DUTY_CYCLE: "duty_cycle", QUEUE_FULL: "queue_full",
    DISABLED: "disabled",
}
COUNTERS = (
    "sent", "relayed", "relays_cancelled", "relays_refused", "displaced", "received", "duplicates", "filtered",
    "collisions", "lost", "dropped_to_client", "heartbeats", "downloads", "malformed", "cut_frames", "boots",
    "queue_max",
)
QUEUE_PACKETS_MAX = 16  # a further packet displaces one of lower priority, or is refused
CLIENT_PACKETS_MAX = 32  # further ones are dropped; a text displaces the oldest
CLIENT_NOTICES_MAX = 2  # of queue states and of notifications each; the oldest is dropped
HISTORY_PACKETS_MAX = 1_000
WINDOW_BITS_MIN, WINDOW_BITS_MAX = 3, 8  # the contention window has 2^N slots
RELAY_WINDOW_BITS = 7  # follows from the signal quality, which is the same for all pairs of radios
POLITE_PERCENT = 25
ANNOUNCE_PAUSE_SECONDS, ANNOUNCE_SECONDS = 600, 3 * 3_600


class Radio:
    def __init__(self, name: str, settings: Settings, air: Air) -> None:
        # fixed
        self.name, self.air, self.loop = name, air, air.loop
        self.number = zlib.crc32(name.encode()) % 0xFFFFFF00 + 4
        self.wake_clients: Action = lambda: None
        # kept without power
        self.settings, self.tuning = settings, settings.tuning()
        self.known: dict[int, bytes] = {}  # node number: its encoded User
        # for the test
        self.counters = dict.fromkeys(COUNTERS, 0)
        self.refused = dict.fromkeys([*REASONS.values(), "repeated_id", "locked"], 0)
        self.admin_writes: list[dict[str, Any]] = []
        self.heard: collections.deque[dict[str, Any]] = collections.deque(maxlen=HISTORY_PACKETS_MAX)
        self.channel_use, self.own_use = Meter(6, 10), Meter(60, 60)
        self._forget()

    def _forget(self) -> None:
        # while it has power
        self.running, self.booted = False, self.loop.now
        self.queue: list[Packet] = []
        self.sending: Transmission | None = None
        self.timer: object | None = None
        self.seen: dict[tuple[int, int], None] = {}
        self.to_client: collections.deque[bytes] = collections.deque()
        self.states: collections.deque[bytes] = collections.deque(maxlen=CLIENT_NOTICES_MAX)
        self.notifications: collections.deque[bytes] = collections.deque(maxlen=CLIENT_NOTICES_MAX)
        self.reported_full, self.announced, self.sensed_until = False, -float("inf"), 0.0
        self.metrics = b""
        self.channel_use.used, self.own_use.used = {}, {}

    def start(self) -> None:
        self._forget()
        self.running = True
        self.counters["boots"] += 1
        # Radios that a test adds together must not announce themselves in the same slot.
        self.after(30 + self.air.chance.uniform(0, 10), self._announce_regularly)
        self.after(45, lambda: self._report(0))

    def stop(self) -> None:
        if self.sending:
            self.sending.aborted = True
        self._forget()

    def after(self, seconds: float, action: Action) -> None:
        """Sets a timer that a restart cancels."""
        boots = self.counters["boots"]
        self.loop.after(seconds, lambda: action() if self.running and self.counters["boots"] == boots else None)

    @property
    def uptime(self) -> float:
        return self.loop.now - self.booted

    def new_packet(self, data: Data, to: int = BROADCAST, channel: int = 0, priority: int = 0) -> Packet:
        identity = self.air.chance.randrange(1, 2**32)
        return Packet(self.number, to, identity, channel, data, hop_limit=self.settings.hop_limit, priority=priority)

    # Sending

    def send(self, packet: Packet) -> int:
        """Sends a packet of this radio or its client, and reports the result to the client."""
        if packet.want_ack and not packet.hop_limit:
            packet = replace(packet, hop_limit=self.settings.hop_limit)
        result = self._admit(packet)
        if result != OK:
            self.refused[REASONS[result]] += 1
        if result in (NO_CHANNEL, TOO_LARGE, DUTY_CYCLE):
            self.deliver(self.routing_answer(packet, result))
        self.report_queue(result, packet.id)
        return result

    def _admit(self, packet: Packet) -> int:
        if self._exceeds_duty_cycle(packet):
            return DUTY_CYCLE
        hops = packet.hop_limit if packet.hop_limit <= 7 else 3
        packet = replace(packet, hop_limit=hops, hop_start=hops, priority=priority_of(packet), want_ack=False)
        if packet.data:
            data = replace(packet.data, signature=b"")
            if self.settings.since(2, 5):
                data = replace(data, bitfield=2 * data.want_response)
            if self.settings.since(2, 8) and packet.to == BROADCAST and data.signed().fits():
                data = data.signed()
            if not data.fits():
                return TOO_LARGE
            key, channel_hash = self.settings.key(packet.channel), self.settings.hash(packet.channel)
            if key is None or channel_hash is None:
                return NO_CHANNEL
            packet = packet.seal(data, key, channel_hash)
        self._is_duplicate(packet)
        return self._enqueue(packet)

    def _exceeds_duty_cycle(self, packet: Packet) -> bool:
        """Checked only when a packet enters the queue, so a full queue overshoots the limit."""
        used, allowed = self.own_use.percent(self.uptime), self.settings.duty_cycle_percent()
        if allowed < 100 and used > allowed:
            self.notifications.append(messages.warning(self, packet.id, "duty cycle used up"))
            return True
        return False

    def _enqueue(self, packet: Packet) -> int:
        if self.settings.region == "UNSET" or not self.settings.tx_enabled:
            return DISABLED
        if len(self.queue) == QUEUE_PACKETS_MAX:
            if self.queue[-1].priority >= packet.priority:
                return QUEUE_FULL
            self.queue.pop()
            self.counters["displaced"] += 1
        self.queue.append(replace(packet, relay=self.number & 255))
        self.queue.sort(key=lambda one: (-one.priority, one.sender == self.number))
        self.counters["queue_max"] = max(self.counters["queue_max"], len(self.queue))
        if not self.timer:
            self._contend()
        return OK

    def _contend(self) -> None:
        """Draws a new wait. Every transmission that this radio sends or hears ends with a call."""
        self.timer = timer = object() if self.queue else None
        if not timer:
            return
        chance = self.air.chance
        if self.queue[0].sender == self.number:
            busy = min(1, self.channel_use.percent(self.uptime) / 100)
            slots = chance.randrange(2 ** (WINDOW_BITS_MIN + int(busy * (WINDOW_BITS_MAX - WINDOW_BITS_MIN))))
        elif self.settings.role == "ROUTER":
            slots = chance.randrange(2 * RELAY_WINDOW_BITS)
        else:
            slots = 2 * WINDOW_BITS_MAX + chance.randrange(2**RELAY_WINDOW_BITS)
        self.after(slots * self.tuning.slot_seconds, lambda: self._transmit() if self.timer is timer else None)

    def _transmit(self) -> None:
        self.timer = None
        if self.queue and not self.sending and not self.air.is_busy(self.tuning, self):
            self.sending = self.air.transmit(self, self.tuning, self.queue.pop(0))
            if self.reported_full:
                self.report_queue(OK, 0)

    def transmitted(self, done: Transmission) -> None:
        self.sending = None
        self.counters["sent" if done.packet.sender == self.number else "relayed"] += 1
        self.own_use.add(self.uptime, done.seconds)
        self._count_channel_use(done)
        self._contend()

    def _count_channel_use(self, done: Transmission) -> None:
        self.channel_use.add(self.uptime, min(done.seconds, self.loop.now - self.sensed_until))
        self.sensed_until = self.loop.now

    # Receiving

    def hears(self, source: "Radio | None", tuning: Tuning) -> bool:
        in_range = source is None or self.settings.hears is None or source.name in self.settings.hears
        return self.running and source is not self and tuning == self.tuning and in_range

    def sensed(self, done: Transmission, fault: str | None) -> None:
        """Takes a transmission that has ended; `fault` names the counter if it was unreadable."""
        self._count_channel_use(done)
        if fault:
            self.counters[fault] += 1
        elif self.settings.region != "UNSET":
            self._receive(done.packet, done.seconds)
        self._contend()
        self.wake_clients()

    def _is_duplicate(self, packet: Packet) -> bool:
        duplicate = (packet.sender, packet.id) in self.seen
        self.seen[packet.sender, packet.id] = None
        if len(self.seen) > HISTORY_PACKETS_MAX:
            del self.seen[next(iter(self.seen))]
        return duplicate

    def _receive(self, sealed: Packet, seconds: float) -> None:
        settings = self.settings
        if self._is_duplicate(sealed):
            self.counters["duplicates"] += 1
            self._cancel_relay(sealed)
            return
        self.counters["received"] += 1
        matching = [index for index in range(CHANNELS_MAX) if settings.hash(index) == sealed.channel]
        packet = next(filter(None, (sealed.open(settings.key(index) or b"", index) for index in matching)), sealed)
        self.heard.append(describe(packet, HEADER_BYTES + len(sealed.encrypted), seconds, self.loop.now))
        if not self._accepts(packet, bool(matching)):
            self.counters["filtered"] += 1
            return
        relays = settings.role != "CLIENT_MUTE" and settings.rebroadcast_mode != "NONE"
        if relays and sealed.hop_limit and sealed.to != self.number:
            relay = replace(sealed, hop_limit=sealed.hop_limit - 1, priority=priority_of(replace(packet, priority=0)))
            if self._exceeds_duty_cycle(relay) or self._enqueue(relay) != OK:
                self.counters["relays_refused"] += 1
        # Since 2.8 the client never sees a packet that the radio cannot decrypt.
        if packet.to in (BROADCAST, self.number) and (packet.data or not settings.since(2, 8)):
            self.deliver(replace(packet, priority=0), by_air=True)
            self._meet(packet)

    def _accepts(self, packet: Packet, hash_matches: bool) -> bool:
        settings, data = self.settings, packet.data
        if settings.rebroadcast_mode == "KNOWN_ONLY" and packet.sender not in self.known:
            return False
        if not data:
            only_readable = settings.rebroadcast_mode in ("LOCAL_ONLY", "KNOWN_ONLY")
            return not only_readable and not (settings.since(2, 8) and (hash_matches or settings.ham))
        if settings.signature_policy == "STRICT":
            if not data.signature or (packet.sender not in self.known and data.port != NODE_INFO):
                return False
        return settings.rebroadcast_mode != "CORE_PORTNUMS_ONLY" or data.port in CORE_PORTS

    def _cancel_relay(self, packet: Packet) -> None:
        """Another radio was faster. Routers relay all the same."""
        waiting = [one for one in self.queue if (one.sender, one.id) == (packet.sender, packet.id)]
        if waiting and not self.settings.role.startswith("ROUTER"):
            self.queue.remove(waiting[0])
            self.counters["relays_cancelled"] += 1

    # Node information

    def _meet(self, packet: Packet) -> None:
        if packet.data and packet.data.port == NODE_INFO:
            self.known[packet.sender] = packet.data.payload
            if packet.data.want_response:
                self.announce(packet.sender, packet.channel)
        elif packet.data and packet.sender not in self.known:
            self.announce(packet.sender, packet.channel, want_response=True)

    def announce(
        self, to: int, channel: int, want_response: bool = False, pause_seconds: int = ANNOUNCE_PAUSE_SECONDS
    ) -> None:
        polite = self.channel_use.percent(self.uptime) < POLITE_PERCENT
        if self.settings.announces and polite and self.loop.now - self.announced >= pause_seconds:
            self.announced = self.loop.now
            data = Data(NODE_INFO, messages.user(self), want_response)
            self.send(self.new_packet(data, to, channel, BACKGROUND_PRIORITY))

    def _announce_regularly(self) -> None:
        self.announce(BROADCAST, self.settings.primary(), pause_seconds=0)
        self.after(ANNOUNCE_SECONDS, self._announce_regularly)

    # To the client

    def queue_state(self, result: int = OK, packet_id: int = 0) -> bytes:
        return messages.queue_state(result, QUEUE_PACKETS_MAX - len(self.queue), QUEUE_PACKETS_MAX, packet_id)

    def report_queue(self, result: int, packet_id: int) -> None:
        self.reported_full = len(self.queue) == QUEUE_PACKETS_MAX
        self.states.append(self.queue_state(result, packet_id))
        # Not at once: the firmware reads all that a client has written before it answers.
        self.after(0, self.wake_clients)

    def routing_answer(self, request: Packet, error: int) -> Packet:
        data = Data(ROUTING, number(3, error, always=True), request_id=request.id)
        return self.new_packet(data, self.number, priority=ACK_PRIORITY)

    def deliver(self, packet: Packet, by_air: bool = False) -> None:
        if len(self.to_client) == CLIENT_PACKETS_MAX:
            self.counters["dropped_to_client"] += 1
            if not packet.data or packet.data.port != TEXT:
                return
            self.to_client.popleft()
        self.to_client.append(messages.packet(self, packet, by_air))
        self.after(0, self.wake_clients)

    def _report(self, minute: int) -> None:
        # An empty queue is the firmware's only sign that a client listens.
        if not self.to_client:
            self.metrics = messages.device_metrics(self)
            for report in messages.telemetry(self, with_statistics=minute % 15 == 0 and self.settings.since(2, 5)):
                self.deliver(self.new_packet(Data(TELEMETRY, report), priority=BACKGROUND_PRIORITY))
        self.after(60, lambda: self._report(minute + 1))


def priority_of(packet: Packet) -> int:
    if packet.priority:
        return packet.priority
    if packet.data and packet.data.port == TEXT:
        return HIGH_PRIORITY
    return RELIABLE_PRIORITY if packet.want_ack or (packet.data and packet.data.want_response) else DEFAULT_PRIORITY


def describe(packet: Packet, air_bytes: int, air_seconds: float, now: float) -> dict[str, Any]:
    data = packet.data
    content = (
        {"portnum": data.port, "payload": data.payload.hex(), "signed": bool(data.signature)}
        if data else {"encrypted": packet.encrypted.hex()}
    )
    return {
        "second": round(now, 3), "from": packet.sender, "to": packet.to, "id": packet.id, "channel": packet.channel,
        "hop_limit": packet.hop_limit, "hop_start": packet.hop_start, "air_bytes": air_bytes,
        "air_seconds": round(air_seconds, 6), **content,
    }
