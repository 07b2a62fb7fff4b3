"""What a radio stores: its settings and channels, and the frequency, keys and airtime that follow from them."""
import dataclasses
import functools
import math
import operator
from typing import Any, NamedTuple

# name: number, kHz for each frequency slot beyond its bandwidth, kHz of the band, duty cycle in percent
REGIONS = {
    "UNSET": (0, 0, 26_000, 100), "US": (1, 0, 26_000, 100), "EU_433": (2, 0, 1_000, 10), "EU_868": (3, 0, 250, 10),
    "ANZ": (6, 0, 13_000, 100), "IN": (10, 0, 2_000, 100), "TH": (12, 0, 5_000, 10), "UA_433": (14, 0, 1_700, 10),
    "EU_866": (29, 375, 2_000, 2.5), "EU_N_868": (32, 20, 250, 10),
}
# name: number, name of a channel that has none, bandwidth in kHz, spreading factor, coding rate 4/N
PRESETS = {
    "LONG_FAST": (0, "LongFast", 250, 11, 5), "LONG_SLOW": (1, "LongSlow", 125, 12, 8),
    "MEDIUM_SLOW": (3, "MediumSlow", 250, 10, 5), "MEDIUM_FAST": (4, "MediumFast", 250, 9, 5),
    "SHORT_SLOW": (5, "ShortSlow", 250, 8, 5), "SHORT_FAST": (6, "ShortFast", 250, 7, 5),
    "LONG_MODERATE": (7, "LongMod", 125, 11, 8), "SHORT_TURBO": (8, "ShortTurbo", 500, 7, 5),
    "LONG_TURBO": (9, "LongTurbo", 500, 11, 8), "LITE_FAST": (10, "LiteFast", 125, 9, 5),
    "LITE_SLOW": (11, "LiteSlow", 125, 10, 5), "NARROW_FAST": (12, "NarrowFast", 62.5, 7, 6),
    "NARROW_SLOW": (13, "NarrowSlow", 62.5, 8, 6),
}
ROLES = {"CLIENT": 0, "CLIENT_MUTE": 1, "ROUTER": 2, "TRACKER": 5, "SENSOR": 6, "ROUTER_LATE": 11}
REBROADCAST_MODES = ("ALL", "ALL_SKIP_DECODING", "LOCAL_ONLY", "KNOWN_ONLY", "NONE", "CORE_PORTNUMS_ONLY")
SIGNATURE_POLICIES = ("COMPATIBLE", "BALANCED", "STRICT")
CHANNEL_ROLES = ("DISABLED", "PRIMARY", "SECONDARY")
HARDWARE = {"TBEAM": 4, "T_ECHO": 7, "RAK4631": 9, "PORTDUINO": 37, "HELTEC_V3": 43}
CHANNELS_MAX = 8
PUBLIC_KEY = bytes.fromhex("d4f1bb3a20290759f0bcffabcf4e6901")
# A change of any other setting restarts the radio.
WITHOUT_RESTART = {"channels", "mute", "chatter", "hears", "announces", "device_mode", "device_group"}


class Tuning(NamedTuple):
    """Radios hear each other only if their tunings are equal."""

    region: str
    slot: int
    bandwidth_khz: float
    spread_factor: int
    coding_rate: int

    @property
    def symbol_seconds(self) -> float:
        return float(2**self.spread_factor / self.bandwidth_khz / 1000)

    @property
    def slot_seconds(self) -> float:
        """The time that a radio needs to notice a sender."""
        return 2.5 * self.symbol_seconds + 0.0076

    def airtime_seconds(self, size: int) -> float:
        """Semtech AN1200.13, with a preamble of 16 symbols, explicit header and checksum."""
        bits_per_block = 4 * (self.spread_factor - 2 * (self.symbol_seconds > 0.016))
        blocks = max(0, math.ceil((8 * size - 4 * self.spread_factor + 44) / bits_per_block))
        return (16 + 4.25 + 8 + blocks * self.coding_rate) * self.symbol_seconds


@dataclasses.dataclass
class Channel:
    role: str = "DISABLED"
    name: str = ""
    psk: bytes = b""
    uplink: bool = False
    downlink: bool = False
    position_precision: int | None = None


@dataclasses.dataclass
class Settings:
    device: str
    device_mode: str = "660"  # octal
    device_group: str | int | None = None
    region: str = "EU_868"
    preset: str = "LONG_FAST"
    bandwidth: int = 0  # kHz; if set, it replaces the preset, together with the next two
    spread_factor: int = 11
    coding_rate: int = 5
    channel_num: int = 0  # the frequency slot, from 1; 0 derives it from the name of the primary channel
    tx_enabled: bool = True
    hop_limit: int = 3
    role: str = "CLIENT"
    rebroadcast_mode: str = "ALL"
    firmware: str = "2.7.26"
    hw_model: str | int = "TBEAM"
    signature_policy: str = "COMPATIBLE"
    managed: bool = False
    locked: bool | None = None  # None: a build without lockdown; False: a build that reports it as disabled
    ham: bool = False
    mute: bool = False  # ignores its clients
    chatter: bool | str = False  # "harmless": log text and junk between frames; True: also truncated frames
    announces: bool = True  # False: sends no node information, so that a test can count packets
    hears: list[str] | None = None  # None: all radios
    channels: list[Channel] = dataclasses.field(
        default_factory=lambda: [Channel("PRIMARY", psk=b"\1")] + [Channel() for _ in range(CHANNELS_MAX - 1)]
    )

    def changed(self, given: dict[str, Any]) -> "Settings":
        """Returns a checked copy. `channels` replaces only the places that it names."""
        implied = {"rebroadcast_mode": "CORE_PORTNUMS_ONLY"} if given.get("role") == "ROUTER" else {}
        copy = dataclasses.replace(self, **{**implied, **given, "channels": list(self.channels)})
        for one in given.get("channels", []):
            role = one.get("role", "SECONDARY" if one["index"] else "PRIMARY")
            copy.set_channel(one["index"], Channel(role, one.get("name", ""), bytes.fromhex(one.get("psk", ""))))
        copy.erase_keys_if_ham()
        for value, legal in [
            (copy.region, REGIONS), (copy.preset, PRESETS), (copy.role, ROLES),
            (copy.rebroadcast_mode, REBROADCAST_MODES), (copy.signature_policy, SIGNATURE_POLICIES),
            *((channel.role, CHANNEL_ROLES) for channel in copy.channels),
            *([(copy.hw_model, HARDWARE)] if isinstance(copy.hw_model, str) else []),
        ]:
            if value not in legal:
                raise ValueError(f"{value} is not one of {', '.join(legal)}")
        if not copy.since(2, 8) and (copy.locked is not None or copy.signature_policy != "COMPATIBLE"):
            raise ValueError("locked and signature_policy need firmware 2.8")
        copy.tuning()
        return copy

    def since(self, *version: int) -> bool:
        return tuple(int(part) for part in self.firmware.split(".")[:3]) >= version

    def set_channel(self, index: int, channel: Channel) -> None:
        if channel.role == "PRIMARY":
            demoted = self.primary()
            self.channels[demoted] = dataclasses.replace(self.channels[demoted], role="SECONDARY")
        self.channels[index] = channel
        self.erase_keys_if_ham()

    def erase_keys_if_ham(self) -> None:
        if self.ham:
            self.channels = [dataclasses.replace(channel, psk=b"") for channel in self.channels]

    def primary(self) -> int:
        return next((index for index, channel in enumerate(self.channels) if channel.role == "PRIMARY"), 0)

    def default_name(self) -> str:
        return "Custom" if self.bandwidth else PRESETS[self.preset][1]

    def key(self, index: int) -> bytes | None:
        """Returns None for a channel that is disabled, and no bytes for one without encryption."""
        if index >= CHANNELS_MAX or self.channels[index].role == "DISABLED":
            return None
        psk = self.channels[index].psk
        if not psk:
            return b"" if index == self.primary() else self.key(self.primary())
        if len(psk) == 1:
            return PUBLIC_KEY[:-1] + psk if psk[0] else b""
        return psk.ljust(16 if len(psk) <= 16 else 32, b"\0")

    def hash(self, index: int) -> int | None:
        key = self.key(index)
        return None if key is None else channel_hash(self.channels[index].name or self.default_name(), key)

    def duty_cycle_percent(self) -> float:
        return 10 if self.region == "EU_866" and self.role.startswith("ROUTER") else REGIONS[self.region][3]

    def tuning(self) -> Tuning:
        khz, spread_factor, coding_rate = PRESETS[self.preset][2:]
        if self.bandwidth:
            khz = {31: 31.25, 62: 62.5}.get(self.bandwidth, self.bandwidth)
            spread_factor, coding_rate = self.spread_factor, self.coding_rate
        _, gap_khz, band_khz, _ = REGIONS[self.region]
        slots = int(band_khz // (khz + gap_khz))
        if not slots:
            raise ValueError(f"{self.region} is narrower than {khz} kHz")
        name = self.channels[self.primary()].name or self.default_name()
        djb2 = functools.reduce(lambda sum, byte: (sum * 33 + byte) % 2**32, name.encode(), 5381)
        slot = (self.channel_num - 1 if self.channel_num else djb2) % slots + 1
        return Tuning(self.region, slot, khz, spread_factor, coding_rate)


def channel_hash(name: str, key: bytes) -> int:
    return functools.reduce(operator.xor, name.encode() + key, 0)
