"""Administration of a radio by its own client, which needs no session passkey.

Of the writes, only set_channel takes effect; the others are recorded and acknowledged.
"""
import messages
from packets import ADMIN, Data, Packet
from radio import NO_RESPONSE, OK, Radio
from settings import CHANNEL_ROLES, CHANNELS_MAX, Channel
from wire import Message, blob, nested

GET_CHANNEL, GET_OWNER, GET_CONFIG, GET_METADATA, SET_CHANNEL, PASSKEY = 1, 3, 5, 12, 33, 101
READS = {GET_CHANNEL, GET_OWNER, GET_CONFIG, 7, 10, GET_METADATA, 14, 16, 19, 44}
BAD_REQUEST, CALLER_RELEASES = 32, 35
NAME_BYTES_MAX, KEY_BYTES_MAX = 11, 32


def local_result(radio: Radio) -> int:
    """The queue state's result for a packet to the radio itself. Early builds of 2.8 leak an internal code."""
    return CALLER_RELEASES if radio.settings.since(2, 8) and not radio.settings.since(2, 8, 1) else OK


def handle(radio: Radio, request: Packet) -> None:
    """Takes a packet that the client addressed to its own radio."""
    data, answer = request.data, None
    if data and data.port == ADMIN:
        try:
            answer = _answer(radio, Message(data.payload))
        except (ValueError, IndexError):
            radio.counters["malformed"] += 1
    wants_response = data is not None and data.want_response
    if wants_response and answer is not None:
        if isinstance(answer, int):
            reply = radio.routing_answer(request, answer)
        else:
            payload = answer + blob(PASSKEY, radio.air.chance.randbytes(8) * radio.settings.since(2, 5))
            reply = radio.new_packet(Data(ADMIN, payload, request_id=request.id), radio.number)
        radio.report_queue(local_result(radio), reply.id)
        radio.deliver(reply)
        return
    # The router acknowledges that the packet arrived, even if nothing acted on it.
    if request.want_ack:
        radio.deliver(radio.routing_answer(request, OK))
    if wants_response:
        radio.deliver(radio.routing_answer(request, NO_RESPONSE))


def _answer(radio: Radio, admin: Message) -> bytes | int | None:
    """Returns an AdminMessage, a routing error, or None if the radio ignores the request."""
    if writes := sorted(set(admin.fields) - READS - {PASSKEY}):
        radio.admin_writes.append({"field": writes[0], "hex": admin.encoded.hex(), "applied": False})
    if radio.settings.managed:
        return None
    if SET_CHANNEL in admin:
        return _set_channel(radio, admin.nested(SET_CHANNEL))
    if GET_CHANNEL in admin:
        index = admin.number(GET_CHANNEL) - 1
        return nested(2, messages.channel(radio, index)) if 0 <= index < CHANNELS_MAX else BAD_REQUEST
    if GET_OWNER in admin:
        return nested(4, messages.user(radio))
    if GET_CONFIG in admin:
        return nested(6, messages.config(radio, admin.number(GET_CONFIG) + 1))
    if GET_METADATA in admin:
        return nested(13, messages.metadata(radio))
    return OK


def _set_channel(radio: Radio, given: Message) -> int:
    index, inner = given.number(1), given.nested(2)
    channel = Channel(
        role=CHANNEL_ROLES[given.number(3)] if 2 in given else "DISABLED",
        name=inner.blob(3, NAME_BYTES_MAX).decode(),
        psk=inner.blob(2, KEY_BYTES_MAX),
        uplink=bool(inner.number(5)),
        downlink=bool(inner.number(6)),
        position_precision=inner.nested(7).number(1) if 7 in inner else None,
    )
    if index >= CHANNELS_MAX:
        return BAD_REQUEST
    radio.settings.set_channel(index, channel)
    radio.tuning = radio.settings.tuning()
    written = {"index": index, "name": channel.name, "role": channel.role, "psk": channel.psk.hex()}
    radio.admin_writes[-1].update(written, applied=True)
    return OK
