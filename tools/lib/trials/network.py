"""Machines in network namespaces, and IP lines between them. Many kernels lack netem, so a line is made of threads."""

import contextlib
import fcntl
import os
import queue
import random
import socket
import struct
import subprocess
import sys
import threading
import time
from dataclasses import dataclass
from pathlib import Path

MTU = 576
# A modem drops packets that would wait longer than this.
QUEUE_SECONDS = 30
# From linux/if_tun.h.
TUNSETIFF = 0x400454CA
IFF_TUN = 0x0001
IFF_NO_PI = 0x1000


@dataclass(frozen=True)
class Quality:
    """Of each direction."""

    bits_per_second: float
    delay_seconds: float
    loss_percent: float


FAST = Quality(1e8, 0, 0)


class Machine:
    """A network namespace and its processes, which end with the stack."""

    def __init__(self, stack: contextlib.ExitStack) -> None:
        self.stack = stack
        command = ["unshare", "--net", "sh", "-c", "ip link set lo up && echo && exec cat"]
        holder = stack.enter_context(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        if not holder.stdout or not holder.stdout.readline():
            sys.exit("cannot create a network namespace; run this as root")
        self.pid = holder.pid
        self.enter = ["nsenter", "--net", f"--target={holder.pid}"]

    def run(self, *command: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([*self.enter, *command], stdin=subprocess.DEVNULL, capture_output=True, text=True)

    def start(self, log: Path, *command: str) -> subprocess.Popen[bytes]:
        with log.open("ab") as out:
            process = subprocess.Popen([*self.enter, *command], stdin=subprocess.DEVNULL, stdout=out, stderr=out)
        self.stack.enter_context(process)
        self.stack.callback(process.terminate)
        return process

    def add_interface(self, name: str, address: str, peer: str) -> int:
        """Returns the descriptor of a new TUN device. A child process creates it inside the namespace."""
        ours, theirs = socket.socketpair()
        with ours, theirs:
            subprocess.run([*self.enter, sys.executable, __file__, name], stdin=theirs.fileno(), check=True)
            device = socket.recv_fds(ours, 1, 1)[1][0]
        self.run("ip", "address", "add", address, "peer", peer, "dev", name).check_returncode()
        self.run("ip", "link", "set", name, "mtu", str(MTU), "up").check_returncode()
        return device


class Direction:
    """Carries packets from one device to another."""

    def __init__(self, source: int, target: int, seed: str) -> None:
        self.quality = FAST
        self.bits = 0
        self.random = random.Random(seed)
        self.under_way: queue.Queue[tuple[float, bytes]] = queue.Queue()
        threading.Thread(target=self.transmit, args=(source,), daemon=True).start()
        threading.Thread(target=self.deliver, args=(target,), daemon=True).start()

    def transmit(self, source: int) -> None:
        free_at = 0.0
        while packet := os.read(source, MTU):
            now = time.monotonic()
            if free_at - now <= QUEUE_SECONDS:
                self.bits += 8 * len(packet)
                free_at = max(free_at, now) + 8 * len(packet) / self.quality.bits_per_second
                if self.random.uniform(0, 100) >= self.quality.loss_percent:
                    self.under_way.put((free_at + self.quality.delay_seconds, packet))

    def deliver(self, target: int) -> None:
        while True:
            due, packet = self.under_way.get()
            time.sleep(max(0, due - time.monotonic()))
            with contextlib.suppress(OSError):  # the interface is down
                os.write(target, packet)


class Line:
    """Connects two devices. It is fast at first."""

    def __init__(self, one: int, other: int, seed: str) -> None:
        self.directions = [Direction(one, other, seed + " there"), Direction(other, one, seed + " back")]

    def set_quality(self, quality: Quality) -> None:
        for direction in self.directions:
            direction.quality = quality

    def take_bits(self) -> int:
        """Returns what the busier direction has carried since the last call."""
        bits = max(direction.bits for direction in self.directions)
        for direction in self.directions:
            direction.bits = 0
        return bits


if __name__ == "__main__":
    tun = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(tun, TUNSETIFF, struct.pack("16sH", sys.argv[1].encode(), IFF_TUN | IFF_NO_PI))
    socket.send_fds(socket.socket(fileno=0), [b"."], [tun])
