"""Encodes what a radio tells its client (FromRadio). Comments name the fields, in the order of their numbers."""
import hashlib
from collections.abc import Iterator
from typing import TYPE_CHECKING

from packets import Packet
from settings import CHANNEL_ROLES, HARDWARE, PRESETS, REBROADCAST_MODES, REGIONS, ROLES, SIGNATURE_POLICIES
from wire import blob, fixed, nested, number, real

if TYPE_CHECKING:
    from radio import Radio

ONLY_SETTINGS, ONLY_NODES = 69420, 69421
DEVICE, LORA, SECURITY = 1, 6, 8
LOCKDOWN_LOCKED, LOCKDOWN_DISABLED = 2, 5
REBOOTED = number(8, 1)


def download(radio: "Radio", nonce: int) -> Iterator[bytes]:
    """Yields the answer to want_config_id. A locked radio sends the same messages with most fields blank."""
    settings, locked = radio.settings, bool(radio.settings.locked)
    with_settings = nonce != ONLY_NODES or not settings.since(2, 6, 8)
    with_nodes = nonce != ONLY_SETTINGS or not settings.since(2, 6, 8)
    if with_settings:
        # my_info: my_node_num, reboot_count, min_app_version, pio_env
        build = b"" if locked else number(11, 30_200) + blob(13, b"simulated")
        yield nested(3, number(1, radio.number), number(8, radio.counters["boots"]), build)
        if settings.since(2, 6):
            yield nested(17)  # deviceuiConfig
    # node_info: num, user, device_metrics, is_favorite
    yield nested(4, number(1, radio.number), nested(2, user(radio)), blob(6, radio.metrics), number(10, 1))
    if with_settings:
        yield nested(13, b"" if locked else metadata(radio))
        if settings.since(2, 8):
            yield nested(19)  # region_presets, without its content
        for index in range(len(settings.channels)):
            yield nested(10, b"" if locked else channel(radio, index))
        for kind in range(1, 11 if settings.since(2, 6) else 10 if settings.since(2, 5) else 8):
            yield nested(5, config(radio, kind))
        for kind in range(1, 14):
            yield nested(9, nested(kind))  # moduleConfig
    if with_nodes and not locked:
        for node, encoded in list(radio.known.items()):
            yield nested(4, number(1, node), nested(2, encoded))
    if with_settings and not locked and settings.since(2, 4):
        yield nested(15, blob(1, b"/prefs/config.proto"), number(2, 180))  # fileInfo
    yield number(7, nonce, always=True)
    if settings.locked is not None:
        # lockdown_status: state, lock_reason
        yield nested(18, number(1, LOCKDOWN_LOCKED if locked else LOCKDOWN_DISABLED), blob(2, b"needs_auth" * locked))


def hardware(radio: "Radio") -> int:
    model = radio.settings.hw_model
    return HARDWARE[model] if isinstance(model, str) else model


def public_key(radio: "Radio") -> bytes:
    has_key = radio.settings.since(2, 5) and not radio.settings.ham
    return hashlib.sha256(radio.name.encode()).digest() if has_key else b""


def user(radio: "Radio") -> bytes:
    """id, long_name, short_name, macaddr, hw_model, is_licensed, role, public_key"""
    short = b"%04x" % (radio.number & 0xFFFF)
    return (
        blob(1, b"!%08x" % radio.number) + blob(2, b"Meshtastic " + short) + blob(3, short)
        + blob(4, radio.number.to_bytes(6, "big")) + number(5, hardware(radio)) + number(6, radio.settings.ham)
        + number(7, ROLES[radio.settings.role]) + blob(8, public_key(radio))
    )


def metadata(radio: "Radio") -> bytes:
    """firmware_version, which ends with a commit; device_state_version, hasWifi, role, hw_model, hasPKC"""
    settings = radio.settings
    version = settings.firmware + (".0a1b2c3" if settings.firmware.count(".") == 2 else "")
    return (
        blob(1, version.encode()) + number(2, 24) + number(4, 1) + number(7, ROLES[settings.role])
        + number(9, hardware(radio)) + number(11, settings.since(2, 5))
    )


def channel(radio: "Radio", index: int) -> bytes:
    """index, settings (psk, name, uplink_enabled, downlink_enabled, module_settings), role"""
    one = radio.settings.channels[index]
    modules = b"" if one.position_precision is None else nested(7, number(1, one.position_precision))
    inner = blob(2, one.psk) + blob(3, one.name.encode()) + number(5, one.uplink) + number(6, one.downlink) + modules
    return number(1, index) + nested(2, inner) + number(3, CHANNEL_ROLES.index(one.role))


def config(radio: "Radio", kind: int) -> bytes:
    settings, body = radio.settings, b""
    if kind == DEVICE:  # role, rebroadcast_mode, node_info_broadcast_secs, is_managed (before 2.5)
        body = number(1, ROLES[settings.role]) + number(6, REBROADCAST_MODES.index(settings.rebroadcast_mode))
        body += number(7, 10_800) + number(9, settings.managed and not settings.since(2, 5))
    elif kind == LORA:
        body = lora(radio)
    elif kind == SECURITY and not settings.locked:  # public_key, is_managed, serial_enabled, packet_signature_policy
        body = blob(1, public_key(radio)) + number(4, settings.managed) + number(5, 1)
        body += number(9, SIGNATURE_POLICIES.index(settings.signature_policy))
    return nested(kind, body)


def lora(radio: "Radio") -> bytes:
    settings = radio.settings
    own = bool(settings.bandwidth)
    # number, value, whether a locked radio shows it
    fields = [
        (1, not own, True),  # use_preset
        (2, PRESETS[settings.preset][0], True),
        (3, settings.bandwidth, False),
        (4, own * settings.spread_factor, False),
        (5, own * settings.coding_rate, False),
        (7, REGIONS[settings.region][0], True),
        (8, settings.hop_limit, True),
        (9, settings.tx_enabled, False),
        (10, 27, False),  # tx_power
        (11, settings.channel_num, True),
        (104, settings.duty_cycle_percent() < 100, False),  # ignore_mqtt
    ]
    return b"".join(number(field, value) for field, value, public in fields if public or not settings.locked)


def packet(radio: "Radio", one: Packet, by_air: bool) -> bytes:
    """from, to, channel, decoded or encrypted, id, rx_time, rx_snr, hop_limit, priority, rx_rssi, hop_start, relay"""
    content = nested(4, one.data.encode()) if one.data else nested(5, one.encrypted)
    return nested(
        2, fixed(1, one.sender), fixed(2, one.to), number(3, one.channel), content, fixed(6, one.id),
        fixed(7, radio.loop.epoch_seconds()), real(8, 6.0) * by_air, number(9, one.hop_limit), number(11, one.priority),
        number(12, -80 * by_air), number(15, one.hop_start), number(19, one.relay * radio.settings.since(2, 6)),
    )


def queue_state(result: int, free: int, size: int, packet_id: int) -> bytes:
    return nested(11, number(1, result), number(2, free), number(3, size), number(4, packet_id))


def warning(radio: "Radio", packet_id: int, text: str) -> bytes:
    """clientNotification: reply_id, time, level, message"""
    return nested(16, number(1, packet_id), fixed(2, radio.loop.epoch_seconds()), number(3, 30), blob(4, text.encode()))


def device_metrics(radio: "Radio") -> bytes:
    """battery_level (101: powered by USB), voltage, channel_utilization, air_util_tx, uptime_seconds"""
    busy, sent = radio.channel_use.percent(radio.uptime), radio.own_use.percent(radio.uptime)
    return number(1, 101) + real(2, 4.2) + real(3, busy) + real(4, sent) + number(5, int(radio.uptime))


def telemetry(radio: "Radio", with_statistics: bool) -> Iterator[bytes]:
    time, count = fixed(1, radio.loop.epoch_seconds()), radio.counters
    yield time + nested(2, device_metrics(radio))
    if with_statistics:
        # local_stats: uptime_seconds, channel_utilization, air_util_tx, packets sent, received, bad; nodes online, all
        bad, nodes = count["collisions"] + count["lost"], 1 + len(radio.known)
        yield time + nested(
            6, number(1, int(radio.uptime)), real(2, radio.channel_use.percent(radio.uptime)),
            real(3, radio.own_use.percent(radio.uptime)), number(4, count["sent"] + count["relayed"]),
            number(5, count["received"] + count["duplicates"] + bad), number(6, bad),
            number(7, nodes), number(8, nodes),
        )
