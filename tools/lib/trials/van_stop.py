"""Connects a van to a station that has no uplink, and measures how much of the station's folder it takes, counted
from the moment the cable is in. Then rsync gets the same stop, without encryption. Last, the van drives to the base.
The agents have default settings. Needs root, curl, rsync and tc. Exits with 1 if the data does not arrive intact."""

import argparse
import contextlib
import filecmp
import os
import sys
import time
from pathlib import Path

from network import Cable, Machine
from node import Node, TrialError, trial_folder, wait_for

BASE_ADDRESS = "192.0.2.1"
STATION_ADDRESS = "198.51.100.1"
FILE_BYTES = 4_000_000
# By then the files have settled, and both machines know that they are cut off.
JOURNEY_SECONDS = 45


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        "tools/van-stop-trial", description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter
    )
    parser.add_argument("--mbits", type=int, default=100, help="the cable's speed in Mbit/s")
    parser.add_argument("--stop", type=int, default=60, help="the length of the stop in seconds")
    parser.add_argument("--launcher", default=str(Path(__file__).parents[2] / "echofield"), help="the program to run")
    parser.add_argument("--keep", help="a new folder in which the logs and data stay")
    return parser.parse_args()


def bytes_in(folder: Path) -> int:
    """Returns the size of the complete files."""
    return sum(file.stat().st_size for file in folder.glob("[!.]*"))


class Trial:
    def __init__(self, options: argparse.Namespace, folder: Path, stack: contextlib.ExitStack) -> None:
        self.options = options
        self.folder = folder
        self.camera = folder / "camera"
        settings = {
            "base": f"collected: {{folder: '{folder}/collected'}}\nbroker: {{enabled: true}}",
            "van": "",
            "station": f"collect: [{{folder: '{self.camera}'}}]",
        }
        self.base, self.van, self.station = (
            Node(name, Machine(stack), options.launcher, folder, text) for name, text in settings.items()
        )
        self.depot = Cable("depot", {self.base.machine: BASE_ADDRESS, self.van.machine: "192.0.2.2"}, options.mbits)
        ends = {self.station.machine: STATION_ADDRESS, self.van.machine: "198.51.100.2"}
        self.field = Cable("field", ends, options.mbits)
        self.parcels = self.van.data / "carry/van/parcels"

    def run(self) -> None:
        self.prepare()
        with self.field.plugged_in():
            time.sleep(self.options.stop)
        carried = bytes_in(self.parcels)
        print(f"echofield  {carried / 1e6:.0f} MB", flush=True)
        copied = self.stop_with_rsync()
        print(f"rsync      {copied / 1e6:.0f} MB\nratio      {carried / copied:.2f}", flush=True)
        self.deliver(carried)

    def prepare(self) -> None:
        self.camera.mkdir()
        for number in range(self.options.mbits * 125_000 * self.options.stop // FILE_BYTES + 1):
            (self.camera / f"{number}.jpg").write_bytes(os.urandom(FILE_BYTES))
        os.sync()
        self.base.command("swarm", "create", "Trial", "--encrypt", "--yes")
        with self.depot.plugged_in():
            self.base.start()
            wait_for("the broker", self.base.up_since)
            code = str(self.folder / "code")
            self.base.command("swarm", "invite", "van", "--file", code)
            self.van.command("join", code, "--accept", "nearby,carry", "--link", f"mqtts://{BASE_ADDRESS}")
            key = str(self.folder / "key")
            self.base.command("swarm", "invite", "station", "--offline", "--file", key)
            self.station.command("join", key, "--accept", "nearby")
            self.station.start()
            agent = self.van.start()
            self.base.await_done(self.base.order(self.van))
        agent.kill()
        agent.wait()
        self.van.start()
        time.sleep(JOURNEY_SECONDS)

    def stop_with_rsync(self) -> int:
        settings, copy, log = (self.folder / name for name in ("rsyncd.conf", "copy", "rsync.log"))
        settings.write_text(f"uid = root\n[camera]\npath = {self.camera}\n")
        server, client = Machine(self.van.machine.stack), Machine(self.van.machine.stack)
        cable = Cable("field", {server: STATION_ADDRESS, client: "198.51.100.2"}, self.options.mbits)
        server.start(log, "rsync", "--daemon", "--no-detach", f"--config={settings}")
        wait_for("rsync", lambda: server.run("rsync", "rsync://127.0.0.1").returncode == 0)
        with cable.plugged_in():
            client.start(log, "rsync", "--archive", "--fsync", f"rsync://{STATION_ADDRESS}/camera/", str(copy))
            time.sleep(self.options.stop)
        if not bytes_in(copy):
            raise TrialError(f"rsync copied nothing: {log.read_text()}")
        return bytes_in(copy)

    def deliver(self, carried: int) -> None:
        arrived = self.folder / "collected/station/camera"
        count = carried // FILE_BYTES
        with self.depot.plugged_in():
            seconds = wait_for("the files", lambda: len(list(arrived.glob("*"))) >= count)
        if not count or not all(filecmp.cmp(file, self.camera / file.name, False) for file in arrived.iterdir()):
            raise TrialError("the files did not arrive intact")
        print(f"delivered  {count} files in {seconds:.0f} s")


def main() -> None:
    options = parse_arguments()
    with contextlib.ExitStack() as stack:
        print(f"{options.stop} s at {options.mbits} Mbit/s", flush=True)
        try:
            Trial(options, trial_folder(stack, options.keep), stack).run()
        except TrialError as error:
            sys.exit(str(error))


main()
