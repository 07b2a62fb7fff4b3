"""Packets of the mesh, and their encryption."""
import dataclasses
import hashlib

from wire import Message, blob, fixed, number

BROADCAST = 0xFFFFFFFF
HEADER_BYTES, AIR_BYTES_MAX, PAYLOAD_BYTES_MAX = 16, 255, 233
TEXT, POSITION, NODE_INFO, ROUTING, ADMIN, TELEMETRY = 1, 3, 4, 5, 6, 67
CORE_PORTS = {TEXT, POSITION, NODE_INFO, ROUTING, ADMIN, 7, 8, 11, 12, 35, 65, TELEMETRY, 70}
BACKGROUND_PRIORITY, DEFAULT_PRIORITY, RELIABLE_PRIORITY, HIGH_PRIORITY, ACK_PRIORITY = 10, 64, 70, 100, 120


@dataclasses.dataclass(frozen=True)
class Data:
    port: int
    payload: bytes
    want_response: bool = False
    request_id: int = 0
    bitfield: int | None = None
    signature: bytes = b""

    @staticmethod
    def parse(data: Message) -> "Data":
        bitfield = data.number(9) if 9 in data else None
        payload = data.blob(2, PAYLOAD_BYTES_MAX)
        return Data(data.number(1), payload, bool(data.number(3)), data.fixed(6), bitfield, data.blob(10, 64))

    def encode(self) -> bytes:
        return (
            number(1, self.port) + blob(2, self.payload) + number(3, self.want_response) + fixed(6, self.request_id)
            + number(9, self.bitfield or 0, always=self.bitfield is not None) + blob(10, self.signature)
        )

    def fits(self) -> bool:
        return HEADER_BYTES + len(self.encode()) <= AIR_BYTES_MAX

    def signed(self) -> "Data":
        """Adds a stand-in for a signature: only its size and presence matter."""
        return dataclasses.replace(self, signature=hashlib.sha512(self.payload).digest())


@dataclasses.dataclass(frozen=True)
class Packet:
    """With `data`, `channel` is an index; with `encrypted`, it is the channel's hash."""

    sender: int
    to: int
    id: int
    channel: int = 0
    data: Data | None = None
    encrypted: bytes = b""
    hop_limit: int = 0
    hop_start: int = 0
    want_ack: bool = False
    priority: int = 0
    relay: int = 0  # the last byte of the radio that transmitted it

    def seal(self, data: Data, key: bytes, channel_hash: int) -> "Packet":
        return dataclasses.replace(self, data=None, channel=channel_hash, encrypted=self._cipher(key, data.encode()))

    def open(self, key: bytes, index: int) -> "Packet | None":
        try:
            data = Data.parse(Message(self._cipher(key, self.encrypted)))
        except ValueError:
            return None
        return dataclasses.replace(self, data=data, channel=index, encrypted=b"") if data.port else None

    def _cipher(self, key: bytes, text: bytes) -> bytes:
        """A stand-in for AES-CTR, which Python lacks. It too keeps the length and has no checksum."""
        stream = hashlib.shake_128(key + b"%d %d" % (self.sender, self.id)).digest(len(text))
        return bytes(a ^ b for a, b in zip(text, stream)) if key else text
