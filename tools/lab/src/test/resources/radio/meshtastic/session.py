"""The client API on one connection: what a radio does with ToRadio, and in which order it answers."""
import collections

import admin
import messages
from loop import Action
from packets import BROADCAST, Data, Packet
from radio import Radio
from wire import START, Deframer, Message, frame

PACKET, WANT_CONFIG, DISCONNECT, HEARTBEAT = 1, 3, 4, 7
SILENCE_SECONDS_MAX = 15 * 60
RECENT_IDS_MAX = 20
LOG_LINE = b"\x1b[34mDEBUG\x1b[0m | 12:00:00 42 [Router] a line of the simulated log\r\n"


class Session:
    """Packets and heartbeats are served at any time; but only a client that asked for the settings gets the queues."""

    def __init__(self, radio: Radio, ended: Action) -> None:
        self.radio, self.ended = radio, ended
        self.deframer = Deframer()
        self.spoke, self.configured, self.owes_heartbeat = False, False, False
        self.download: collections.deque[bytes] = collections.deque()
        self.recent_ids: collections.deque[int] = collections.deque(maxlen=RECENT_IDS_MAX)
        self.contact = radio.loop.now

    def take(self, received: bytes) -> None:
        if self.radio.settings.mute or not self.radio.running:
            return
        for message in self.deframer.feed(received):
            self.spoke, self.contact = True, self.radio.loop.now
            try:
                self._handle(Message(message))
            except ValueError:
                self.radio.counters["malformed"] += 1

    def _handle(self, message: Message) -> None:
        radio = self.radio
        if PACKET in message:
            self._send(message.nested(PACKET))
        elif WANT_CONFIG in message:
            self.download = collections.deque(messages.download(radio, message.number(WANT_CONFIG)))
            self.configured = True
            radio.counters["downloads"] += 1
        elif DISCONNECT in message:
            self._end()
        elif HEARTBEAT in message:
            radio.counters["heartbeats"] += 1
            if message.nested(HEARTBEAT).number(1) == 1 and radio.settings.since(2, 7, 26):
                radio.announce(BROADCAST, 0, want_response=True, pause_seconds=60)  # what the nonce 1 asks for
            else:
                self.owes_heartbeat = radio.settings.since(2, 7, 4)

    def _send(self, given: Message) -> None:
        radio = self.radio
        packet = Packet(
            radio.number, given.fixed(2), given.fixed(6) or radio.air.chance.randrange(1, 2**32), given.number(3),
            data=Data.parse(given.nested(4)) if 4 in given else None, encrypted=given.blob(5, 256),
            hop_limit=given.number(9), want_ack=bool(given.number(10)), priority=given.number(11),
        )
        if radio.settings.locked:
            radio.refused["locked"] += 1
        elif packet.id in self.recent_ids:
            radio.refused["repeated_id"] += 1
        elif packet.to == radio.number:
            radio.report_queue(admin.local_result(radio), packet.id)
            radio.after(0.01, lambda: admin.handle(radio, packet))
        else:
            radio.send(packet)
        if packet.id not in self.recent_ids:
            self.recent_ids.append(packet.id)

    def end_if_silent(self) -> None:
        if self.configured and self.radio.loop.now - self.contact > SILENCE_SECONDS_MAX:
            self._end()

    def _end(self) -> None:
        self.configured, self.owes_heartbeat = False, False
        self.download.clear()
        self.ended()

    def next_bytes(self) -> bytes:
        """Returns the next frame for the client, or nothing."""
        message = b"" if self.radio.settings.mute else self._next_message()
        return self._chatter(message) + frame(message) if message else b""

    def _next_message(self) -> bytes:
        radio = self.radio
        if self.owes_heartbeat:
            self.owes_heartbeat = False
            return radio.queue_state()
        if radio.settings.locked:
            radio.to_client.clear()
        queues = (self.download, radio.states, radio.notifications, radio.to_client) if self.configured else ()
        return next((queue.popleft() for queue in queues if queue), b"")

    def _chatter(self, message: bytes) -> bytes:
        mode, chance = self.radio.settings.chatter, self.radio.air.chance
        draw = chance.random() if mode else 1
        if draw < 0.01 and mode != "harmless":
            self.radio.counters["cut_frames"] += 1
            return frame(message)[: chance.randrange(1, len(message) + 4)]
        if draw < 0.05:
            return START + b"\xff\xff"
        if draw < 0.15:
            return chance.randbytes(chance.randrange(1, 40)).replace(START[:1], b"?")
        return LOG_LINE if draw < 0.4 else b""
