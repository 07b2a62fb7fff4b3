"""The protobuf wire format, and the frames that carry it over USB and TCP."""
import struct

START = b"\x94\xc3"
FRAME_BYTES_MAX = 512
VARINT, FIXED64, BYTES, FIXED32 = 0, 1, 2, 5


def _varint(value: int) -> bytes:
    value &= 2**64 - 1
    return bytes([value]) if value < 128 else bytes([value & 127 | 128]) + _varint(value >> 7)


def number(field: int, value: int, always: bool = False) -> bytes:
    """Encodes a varint. Zero is omitted, unless the field is optional or part of a oneof (`always`)."""
    return _varint(field << 3) + _varint(value) if value or always else b""


def fixed(field: int, value: int) -> bytes:
    return _varint(field << 3 | FIXED32) + struct.pack("<I", value) if value else b""


def real(field: int, value: float) -> bytes:
    return _varint(field << 3 | FIXED32) + struct.pack("<f", value)


def nested(field: int, *parts: bytes) -> bytes:
    """Encodes a message, also an empty one."""
    body = b"".join(parts)
    return _varint(field << 3 | BYTES) + _varint(len(body)) + body


def blob(field: int, value: bytes) -> bytes:
    return nested(field, value) if value else b""


class Message:
    """A parsed message. Like the firmware's decoder, it refuses a wrong wire type or an oversized field: ValueError."""

    def __init__(self, encoded: bytes) -> None:
        self.encoded, self._place = encoded, 0
        self.fields: dict[int, tuple[int, int, bytes]] = {}
        while self._place < len(encoded):
            field, kind = divmod(self._varint(), 8)
            if not field or kind not in (VARINT, FIXED64, BYTES, FIXED32):
                raise ValueError("illegal tag")
            if kind == VARINT:
                self.fields[field] = kind, self._varint(), b""
            else:
                body = self._take(self._varint() if kind == BYTES else 4 if kind == FIXED32 else 8)
                self.fields[field] = kind, int.from_bytes(body[:8], "little"), body

    def _take(self, count: int) -> bytes:
        self._place += count
        if self._place > len(self.encoded):
            raise ValueError("truncated message")
        return self.encoded[self._place - count : self._place]

    def _varint(self) -> int:
        value = 0
        for shift in range(0, 70, 7):
            byte = self._take(1)[0]
            value |= (byte & 127) << shift
            if byte < 128:
                return value
        raise ValueError("endless varint")

    def _get(self, field: int, kind: int) -> tuple[int, bytes]:
        found, value, body = self.fields.get(field, (kind, 0, b""))
        if found != kind:
            raise ValueError(f"field {field} has wire type {found}, not {kind}")
        return value, body

    def __contains__(self, field: int) -> bool:
        return field in self.fields

    def number(self, field: int) -> int:
        return self._get(field, VARINT)[0]

    def fixed(self, field: int) -> int:
        return self._get(field, FIXED32)[0]

    def blob(self, field: int, bytes_max: int = FRAME_BYTES_MAX) -> bytes:
        body = self._get(field, BYTES)[1]
        if len(body) > bytes_max:
            raise ValueError(f"field {field} has more than {bytes_max} bytes")
        return body

    def nested(self, field: int) -> "Message":
        return Message(self.blob(field))


def frame(message: bytes) -> bytes:
    return START + struct.pack("!H", len(message)) + message


class Deframer:
    """Finds frames as the firmware does: it has no timeout, and never looks at a rejected byte again."""

    def __init__(self) -> None:
        self.buffer = bytearray()

    def feed(self, received: bytes) -> list[bytes]:
        messages, buffer = [], self.buffer
        for byte in received:
            buffer.append(byte)
            length = int.from_bytes(buffer[2:4], "big") if len(buffer) >= 4 else 0
            if not START.startswith(buffer[:2]) or length > FRAME_BYTES_MAX:
                buffer.clear()
            elif len(buffer) == 4 + length:
                messages.append(bytes(buffer[4:]))
                buffer.clear()
        return messages
