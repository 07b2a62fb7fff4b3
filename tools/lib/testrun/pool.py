"""Runs test classes in a few JVMs side by side."""

import os
import shutil
import signal
import subprocess
import threading
import time
import xml.etree.ElementTree as ElementTree
from collections import deque
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from build import Build, java_program
from cpu import CpuDemand, cores
from project import POM, Module, Project, Test

LOG_LINES_SHOWN_MAX = 300
# How long a JVM may take to end after its last test.
GOODBYE_SECONDS_MAX = 20
# Tests that mostly wait leave room for others, but may all begin to compute at the same moment.
TESTS_PER_CORE_MAX = 3
# A test at full size runs dozens of agents.
LONG_TESTS_PER_CORE_MAX = 1
CPU_SAMPLE_SECONDS = 0.5


@dataclass
class Outcome:
    """What became of one test class."""

    test: Test
    seconds: float = 0.0
    passed: int = 0
    failed: list[str] = field(default_factory=list)
    skipped: list[str] = field(default_factory=list)

    @property
    def ran(self) -> int:
        return self.passed + len(self.failed) + len(self.skipped)


def may_be_left_out(test: Test) -> bool:
    """Whether the tags of this run may exclude all of its methods."""
    return os.environ.get("ECHOFIELD_WORDS") == "codes" or test.has_tag("LongOnly")


class Worker:
    """A JVM that runs tests of one module, and whatever they start."""

    def __init__(self, module: Module, class_path: Sequence[Path], flags: Sequence[str], logs: Path) -> None:
        self.module = module
        self.log = logs / f"worker-{id(self):x}.log"
        reading, writing = os.pipe()
        path = os.pathsep.join(map(str, class_path))
        with self.log.open("wb") as log:
            self.process = subprocess.Popen(
                [java_program("java"), *flags, "-cp", path, "TestWorker", f"/dev/fd/{writing}"],
                cwd=module.folder,
                stdin=subprocess.PIPE,
                stdout=log,
                stderr=log,
                pass_fds=(writing,),
                start_new_session=True,
                text=True,
            )
        os.close(writing)
        self.results = open(reading, encoding="utf-8")

    def run(self, test: Test) -> tuple[Outcome, str]:
        """Runs the test; the text is what it wrote."""
        start, began = self.log.stat().st_size, time.monotonic()
        outcome = Outcome(test)
        ended = False
        with suppress(BrokenPipeError):
            methods = "#" + "+".join(test.methods) if test.methods else ""
            print(test.class_name + methods, file=self.process.stdin, flush=True)
            for line in self.results:
                kind, _, name = line.rstrip("\n").partition("\t")
                if kind == "done":
                    ended = True
                    break
                if kind == "passed":
                    outcome.passed += 1
                else:
                    (outcome.failed if kind == "failed" else outcome.skipped).append(name)
        if not ended:
            outcome.failed.append(f"the JVM ended with status {self.process.wait()}")
        elif not outcome.ran and not may_be_left_out(test):
            outcome.failed.append("no test in it ran")
        outcome.seconds = time.monotonic() - began
        with self.log.open("rb") as log:
            log.seek(start)
            return outcome, log.read().decode("utf-8", "replace")

    @property
    def is_alive(self) -> bool:
        return self.process.poll() is None

    def close(self) -> None:
        """Ends the JVM, and what its tests left running."""
        with suppress(subprocess.TimeoutExpired, BrokenPipeError):
            self.process.communicate(timeout=GOODBYE_SECONDS_MAX)
        self.kill()
        self.process.wait()
        self.results.close()
        self.log.unlink(missing_ok=True)

    def kill(self) -> None:
        """Kills all of them at once."""
        with suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)


class Pool:
    """Workers that take the next test from one list, as soon as its module is built.

    One test runs for each core, and a further one starts only while fewer processes are busy than there are cores.
    """

    def __init__(self, build: Build, tests: Sequence[Test], flags: Sequence[str], *, is_long: bool) -> None:
        self.build = build
        self.total = len(tests)
        self.flags = [*_jvm_flags(build.project), *flags]
        self.logs = build.project.root / "target/tests"
        shutil.rmtree(self.logs, ignore_errors=True)
        self.logs.mkdir(parents=True)
        # guarded by the condition
        self.changed = threading.Condition()
        self.waiting = deque(tests)
        self.running = 0
        self.cpu = CpuDemand()
        self.sampled = time.monotonic()
        self.class_folders: dict[Module, Path] = {}
        self.outcomes: list[Outcome] = []
        self.workers: set[Worker] = set()
        self.is_over = False
        per_core = LONG_TESTS_PER_CORE_MAX if is_long else TESTS_PER_CORE_MAX
        self.threads = [threading.Thread(target=self._work) for _ in range(cores() * per_core)]

    def __enter__(self) -> "Pool":
        for thread in self.threads:
            thread.start()
        return self

    def admit(self, module: Module, test_classes: Path) -> None:
        """Tells that the module's tests can run."""
        with self.changed:
            self.worker_classes = self.build.worker_classes()
            self.class_folders[module] = test_classes
            self.changed.notify_all()

    def finish(self) -> list[Outcome]:
        """Waits for the last test."""
        for thread in self.threads:
            thread.join()
        return self.outcomes

    def __exit__(self, *reason: object) -> None:
        """Ends what still runs, after an interrupt or a failed build."""
        with self.changed:
            self.is_over = True
            self.waiting.clear()
            for worker in self.workers:
                worker.kill()
            self.changed.notify_all()

    def _work(self) -> None:
        worker: Worker | None = None
        while test := self._next():
            if worker and (worker.module != test.module or not worker.is_alive):
                self._end(worker)
                worker = None
            if not worker:
                worker = self._start(test.module)
            self._note(*worker.run(test))
        if worker:
            self._end(worker)

    def _next(self) -> Test | None:
        with self.changed:
            while self.waiting:
                test = next((test for test in self.waiting if test.module in self.class_folders), None)
                if test and self._has_room():
                    self.waiting.remove(test)
                    self.running += 1
                    self.cpu.reset()
                    return test
                self.changed.wait(CPU_SAMPLE_SECONDS)
            return None

    def _has_room(self) -> bool:
        if self.running < cores():
            return True
        if time.monotonic() - self.sampled >= CPU_SAMPLE_SECONDS:
            self.sampled = time.monotonic()
            self.cpu.sample()
        return self.cpu.leaves_room()

    def _start(self, module: Module) -> Worker:
        jars = self.build.class_path(module)
        launcher = next(jar for jar in jars if "junit-platform-launcher" in jar.name)
        properties = [
            f"-Dbasedir={module.folder}",
            f"-DlocalRepository={launcher.parents[5]}",
            f"-Dechofield.protoc={self.build.project.root / 'proto/target/protoc'}",
        ]
        if module == self.build.project.modules[-1]:
            properties.append(f"-Dechofield.home={self.build.dist}")
        class_path = [self.class_folders[module], *jars, self.worker_classes]
        worker = Worker(module, class_path, [*properties, *self.flags], self.logs)
        with self.changed:
            self.workers.add(worker)
            if self.is_over:
                worker.kill()
        return worker

    def _end(self, worker: Worker) -> None:
        worker.close()
        with self.changed:
            self.workers.discard(worker)

    def _note(self, outcome: Outcome, said: str) -> None:
        with self.changed:
            self.running -= 1
            if self.is_over:
                return
            self.outcomes.append(outcome)
            place = f"{len(self.outcomes)}/{self.total}"
            line = f"{place:>7} {outcome.test.name:<32}{outcome.ran:>5} tests in {outcome.seconds:6.1f} s"
            print(f"check: {line}", flush=True)
            log = self.logs / f"{outcome.test.class_name}.log"
            log.write_text(said, encoding="utf-8")
            if outcome.failed or outcome.skipped:
                lines = said.splitlines()
                if len(lines) > LOG_LINES_SHOWN_MAX:
                    print(f"... the beginning is in {log}")
                print("\n".join(lines[-LOG_LINES_SHOWN_MAX:]), flush=True)


def _jvm_flags(project: Project) -> list[str]:
    """Those that the pom gives to its own test runs, too."""
    pom = ElementTree.parse(project.root / "pom.xml")
    return ["-ea", *(next(pom.iter(POM + "test.jvm.flags")).text or "").split()]
