"""Measures with JaCoCo which lines of the product the tests run, in their own JVMs and in those that they start.

Classes are instrumented in memory, so the build, the distribution and its class archive stay as they are.
"""

import shutil
import tempfile
import xml.etree.ElementTree as ElementTree
import zipfile
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from build import MAVEN, Build, java_program, run
from project import TOP_PACKAGE, Module

VERSION = "0.8.16"
COPY_GOAL = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy"
SAVER = Path(__file__).with_name("CoverageSaver.java")
NOT_PRODUCT = ("tools/testkit", "agent/fixtures", "agent/sim", "tools/lab")
# Generated classes and the virtual swarm: they would only slow the tests down.
NOT_MEASURED = f"{TOP_PACKAGE}.wire.v1.*:{TOP_PACKAGE}.lab.*"


class Coverage:
    """The measurement of one run of tests."""

    def __init__(self, build: Build, scratch: Path) -> None:
        self.build = build
        self.scratch = scratch
        self.agent = scratch / "jacoco.jar"
        self.saver = scratch / "saver.jar"
        self.folder = build.project.root / "target/coverage"
        self.product = [one for one in build.project.modules if one.source_roots and one.name not in NOT_PRODUCT]

    def prepare(self) -> None:
        """Removes the last report, and provides JaCoCo and the agent that saves its data."""
        shutil.rmtree(self.folder, ignore_errors=True)
        self.reporter = self._fetched("org.jacoco.cli", "nodeps")
        shutil.copyfile(self._fetched("org.jacoco.agent", "runtime"), self.agent)
        self.build.compile([SAVER], self.scratch, [self.agent])
        with zipfile.ZipFile(self.saver, "w") as jar:
            jar.writestr("META-INF/MANIFEST.MF", f"Premain-Class: {SAVER.stem}\n")
            jar.write(self.scratch / f"{SAVER.stem}.class", f"{SAVER.stem}.class")

    @property
    def jvm_flags(self) -> list[str]:
        """For the JVMs of tests. Lab passes the property on to the programs that it starts."""
        agents = [
            f"-javaagent:{self.agent}=output=none,includes={TOP_PACKAGE}.*,excludes={NOT_MEASURED}",
            f"-javaagent:{self.saver}={self.scratch}",
        ]
        return [*agents, f"-Dechofield.coverage={' '.join(agents)}"]

    def report(self) -> None:
        """Writes the report, and prints the figures of each module."""
        self.folder.mkdir(parents=True)
        data = sorted(self.scratch.glob("*.exec"))
        arguments: list[str | Path] = [*data, "--quiet", "--name", "EchoField", "--html", self.folder]
        arguments += ["--xml", self.folder / "coverage.xml", "--csv", self.folder / "coverage.csv"]
        # With --test, the modules after the last tested one may have no classes.
        for module in (module for module in self.product if module.classes.exists()):
            arguments += ["--classfiles", module.classes, "--sourcefiles", module.source_roots[0]]
        run(java_program("java"), "-jar", self.reporter, "report", *arguments)
        print(f"\n{'MODULE':<16}{'LINES':>8}{'COVERED':>9}{'BRANCHES':>10}{'COVERED':>9}")
        by_file = _counters(self.folder / "coverage.xml")
        for module in self.product:
            print(_row(module.name, sum((by_file.get(name, Counter()) for name in _file_names(module)), Counter())))
        print(_row("all", sum(by_file.values(), Counter())))
        page = (self.folder / "index.html").relative_to(self.build.project.root)
        print(f"check: coverage of {len(data)} JVM{'' if len(data) == 1 else 's'}: {page}")

    def _fetched(self, artifact: str, classifier: str) -> Path:
        jar = self.build.project.root / f"target/jacoco/{artifact}-{VERSION}-{classifier}.jar"
        if not jar.exists():
            wanted = f"-Dartifact=org.jacoco:{artifact}:{VERSION}:jar:{classifier}"
            run(*MAVEN, COPY_GOAL, wanted, f"-DoutputDirectory={jar.parent}", cwd=self.scratch)
        return jar


@contextmanager
def measurement(build: Build) -> Iterator[Coverage]:
    """Its data is in a temporary folder: the path of a checkout may have spaces, and other users may not reach it."""
    with tempfile.TemporaryDirectory(prefix="coverage-", ignore_cleanup_errors=True) as scratch:
        Path(scratch).chmod(0o755)
        coverage = Coverage(build, Path(scratch))
        coverage.prepare()
        yield coverage


def _counters(report: Path) -> dict[str, Counter[str]]:
    """For each source file, such as io/echofield/A.java, counts such as "LINE missed"."""
    return {
        f"{package.attrib['name']}/{file.attrib['name']}": Counter(
            {
                f"{counter.attrib['type']} {state}": int(counter.attrib[state])
                for counter in file.findall("counter")
                for state in ("covered", "missed")
            }
        )
        for package in ElementTree.parse(report).iter("package")
        for file in package.findall("sourcefile")
    }


def _file_names(module: Module) -> list[str]:
    return [file.relative_to(module.source_roots[0]).as_posix() for file in module.sources()]


def _row(name: str, counts: Counter[str]) -> str:
    row = f"{name:<16}"
    for kind, width in (("LINE", 8), ("BRANCH", 10)):
        covered = counts[f"{kind} covered"]
        total = covered + counts[f"{kind} missed"]
        share = f"{100 * covered / total:.1f} %" if total else "-"
        row += f"{total:>{width},}{share:>9}"
    return row
