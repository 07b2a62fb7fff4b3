#!/usr/bin/env python3
"""Simulated Meshtastic radios on one channel, each with a TCP port and a pseudo terminal.

usage: radios.py [--speed FACTOR] [--seed N] [--loss PART] [--folder DIR]

Reads one JSON object per line and answers each with one line, {"error": ...} on a fault. Ends with its standard input.

  {"do": "add", "radio": "a", SETTINGS}       answers port, device and node; class Settings lists the settings
  {"do": "set", "radio": "a", SETTINGS}       most settings restart the radio
  {"do": "unplug", "radio": "a"}              also "plug" and "restart"; a restart takes 2 s and keeps the terminal
  {"do": "busy", "percent": 41}               strangers use the public channel; with "hop_limit" they are relayed
  {"do": "spend", "radio": "a", "percent": 9} sets the radio's own airtime of the last hour
  {"do": "send", "radio": "a", "channel": 0, "portnum": 256, "payload": "HEX"}
                                              as if from its client; also "hop_limit", and "count" for a burst
  {"do": "show", "radio": "a"}                settings, counters and the packets that it heard

All times are the radios' own, which run FACTOR times as fast as the machine's. The rules follow the source of the
firmware, 2.5 to 2.8. Cipher and signatures are stand-ins of the true size. Not simulated: keys for direct messages,
acknowledgements and repetitions on the air, remote administration, rate limits of the core ports, and Bluetooth.
"""
import argparse
import dataclasses
import json
import os
import random
import signal
import sys
import tempfile
from pathlib import Path
from typing import Any

sys.dont_write_bytecode = True

from air import Air, Strangers
from loop import Loop
from packets import Data
from ports import SerialPort, TcpPort
from radio import Radio
from settings import WITHOUT_RESTART, Settings

Json = dict[str, Any]
RESTART_SECONDS = 2


class Board:
    """A radio with its ports and its power."""

    def __init__(self, radio: Radio) -> None:
        self.radio, self.tcp, self.serial = radio, TcpPort(radio), SerialPort(radio)
        self.restarting: object | None = None
        radio.wake_clients = self._flush

    def _flush(self) -> None:
        self.tcp.flush()
        self.serial.flush()

    def plug(self) -> None:
        if self.serial.master is None:
            self.serial.plug()
            self._start()

    def unplug(self) -> None:
        self._stop()
        self.serial.unplug()

    def restart(self) -> None:
        if self.serial.master is not None:
            self._stop()
            self.restarting = this = object()
            self.radio.loop.after(RESTART_SECONDS, lambda: self._start() if self.restarting is this else None)

    def _start(self) -> None:
        for part in (self.radio, self.tcp, self.serial):
            part.start()

    def _stop(self) -> None:
        self.restarting = None
        for part in (self.radio, self.tcp, self.serial):
            part.stop()

    def set(self, given: Json) -> None:
        radio, before = self.radio, self.radio.settings
        radio.settings = before.changed(given)
        radio.tuning = radio.settings.tuning()
        self.serial.set_rights()
        if radio.settings.device != before.device and self.serial.master is not None:
            self.unplug()
            self.plug()
        elif any(getattr(before, name) != given[name] for name in given.keys() - WITHOUT_RESTART):
            self.restart()

    def send(self, portnum: int, payload: str, channel: int = 0, hop_limit: int | None = None, count: int = 1) -> Json:
        if not self.radio.running:
            raise ValueError(f"{self.radio.name} is not running")
        results = []
        for _ in range(count):
            packet = self.radio.new_packet(Data(portnum, bytes.fromhex(payload)), channel=channel)
            packet = packet if hop_limit is None else dataclasses.replace(packet, hop_limit=hop_limit)
            results.append(self.radio.send(packet))
        return {"res": results[-1], "results": results}

    def address(self) -> Json:
        return {"port": self.tcp.number, "device": self.radio.settings.device, "node": self.radio.number}

    def show(self) -> Json:
        radio, settings = self.radio, dataclasses.asdict(self.radio.settings)
        channels = [{**one, "index": i, "psk": one["psk"].hex()} for i, one in enumerate(settings.pop("channels"))]
        by_tcp, by_serial = (bool(port.session and port.session.configured) for port in (self.tcp, self.serial))
        return {
            **self.address(), "second": round(radio.loop.now, 3), "running": radio.running,
            "connected": by_tcp or (by_serial and self.serial.is_open), "settings": settings, "channels": channels,
            "slot": radio.tuning.slot, "admin_writes": radio.admin_writes, "queued": len(radio.queue),
            **radio.counters, "refused": radio.refused,
            "channel_utilization": radio.channel_use.percent(radio.uptime),
            "channel_utilization_max": radio.channel_use.percent_max,
            "air_util_tx": radio.own_use.percent(radio.uptime), "air_util_tx_max": radio.own_use.percent_max,
            "heard": list(radio.heard),
        }


class Commands:
    def __init__(self, air: Air, folder: Path) -> None:
        self.air, self.folder, self.strangers = air, folder, Strangers(air)
        self.boards: dict[str, Board] = {}
        self.unread = b""

    def read(self) -> None:
        received = os.read(sys.stdin.fileno(), 65_536)
        self.air.loop.running = bool(received)
        *lines, self.unread = (self.unread + received).split(b"\n")
        for line in filter(bytes.strip, lines):
            try:
                answer = self._run(json.loads(line))
            except (ValueError, LookupError, TypeError, AttributeError, OSError) as fault:
                answer = {"error": f"{type(fault).__name__}: {fault}"}
            print(json.dumps(answer), flush=True)

    def _run(self, given: Json) -> Json:
        command = given.pop("do")
        if command == "busy":
            self.strangers.fill(float(given["percent"]), int(given.get("hop_limit", 0)))
            return {}
        name = given.pop("radio")
        if command == "add":
            return self._add(name, given)
        board = self.boards[name]
        match command:
            case "show":
                return board.show()
            case "send":
                return board.send(**given)
            case "set":
                board.set(given)
            case "spend":
                board.radio.own_use.spread(board.radio.uptime, float(given["percent"]))
            case "plug" | "unplug" | "restart":
                getattr(board, command)()
            case _:
                raise ValueError(f"unknown command {command}")
        return board.address()

    def _add(self, name: str, given: Json) -> Json:
        if name in self.boards:
            raise ValueError(f"{name} exists")
        board = Board(Radio(name, Settings(str(self.folder / name)).changed(given), self.air))
        board.plug()
        self.boards[name], self.air.radios[name] = board, board.radio
        self.air.loop.polled += [board.tcp.poll, board.serial.poll]
        return board.address()


def main() -> None:
    options = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    options.add_argument("--speed", type=float, default=1)
    options.add_argument("--seed", type=int, default=1)
    options.add_argument("--loss", type=float, default=0)
    options.add_argument("--folder", type=Path)
    given = options.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    loop = Loop(given.speed)
    with tempfile.TemporaryDirectory(prefix="radios-") as scratch:
        air = Air(loop, random.Random(given.seed), given.loss)
        commands = Commands(air, (given.folder or Path(scratch)).absolute())
        loop.readers[sys.stdin.fileno()] = commands.read
        try:
            loop.run()
        finally:
            for board in commands.boards.values():
                board.serial.unplug()


if __name__ == "__main__":
    main()
