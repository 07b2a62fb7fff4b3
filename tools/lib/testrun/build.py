"""Compiles what changed since the last build by Maven, in seconds.

Classes go where Maven puts them, but look older than their sources: the next build by Maven compiles them again.
"""

import os
import re
import shutil
import subprocess
import tempfile
import time
import zipfile
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

import users
from project import Module, Project
from users import outer_class

WORKER = Path(__file__).with_name("TestWorker.java")
COMPILER_FLAGS = (
    *("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-J-Xshare:auto"),
    *("-nowarn", "-proc:none", "--release", "25", "-parameters", "-g", "-XDstringConcat=inline"),
)
MAVEN = ("mvn", "-B", "-ntp", "-T", "1C", "-q", "-Dstyle.color=never")
CLASS_PATH_GOAL = ("dependency:build-classpath", "-Dmdep.includeScope=test", "-Dmdep.outputFile=target/test-classpath")


class BuildFailed(Exception):
    """The program that failed has said why."""


def java_program(name: str) -> str:
    """A program of the JDK in JAVA_HOME, or else on the PATH."""
    home = os.environ.get("JAVA_HOME")
    return str(Path(home, "bin", name)) if home else name


class Build:
    """The classes of all modules, and the distribution made of them."""

    def __init__(self, project: Project) -> None:
        self.project = project
        self.dist = project.root / "tools/target/dist"

    def by_maven(self, *options: str) -> None:
        """Builds everything by Maven."""
        stamps = [_stamp(module) for module in self.project.modules]
        for file in (*stamps, *(module.target / "test-classpath" for module in self.project.modules)):
            file.unlink(missing_ok=True)
        started = time.time()  # a source saved from now on counts as newer
        run(*MAVEN, "package", *options, *CLASS_PATH_GOAL, cwd=self.project.root)
        self.make_class_archive()
        for stamp in stamps:
            _date(stamp, started)

    def make_class_archive(self) -> None:
        """Else the first start would make it in the background, beside the tests."""
        run(self.dist / "bin/echofield", env=os.environ | {"ECHOFIELD_CLASS_ARCHIVE": "now"})

    @contextmanager
    def counts_as_built(self) -> Iterator[None]:
        """Meanwhile tools/echofield, which tests call, builds nothing of what changed before."""
        stamps = (self.dist.with_name("dist.stamp"), self.dist.with_name("dist-lab.stamp"))
        before = {stamp: stamp.stat().st_mtime if stamp.exists() else 0 for stamp in stamps}
        for stamp in stamps:
            _date(stamp, time.time())
        try:
            yield
        finally:
            # The distribution may have classes that Maven never saw: then this time is older than their sources.
            for stamp, seconds in before.items():
                _date(stamp, seconds)

    def make_ready(self) -> None:
        """Runs Maven if there is no whole build yet, or something changed that only Maven can build."""
        lists = [module.target / "test-classpath" for module in self.project.modules]
        # A moved checkout has the paths of its old place.
        is_here = lists[-1].exists() and f"{self.project.root}/" in lists[-1].read_text("utf-8")
        is_known = is_here and all(file.exists() and self._is_newer(file) for file in lists)
        if is_known and (self.dist / "bin/echofield").exists() and (self.dist / "lib/lab").exists():
            return
        print("check: building everything once; later runs compile only what changed", flush=True)
        self.by_maven("-Dmaven.test.skip=true")

    def _is_newer(self, made: Path) -> bool:
        """Whether it is newer than all that only Maven can build."""
        recipes = [self.project.root / "pom.xml", *self.project.root.glob("tools/cli/src/main/build/*")]
        for module in self.project.modules:
            for place in ("pom.xml", "src/main/proto/**/*", "src/main/dist/bin/*", "bench/peers/**/*"):
                recipes.extend(module.folder.glob(place))
        return not _newer_ones(recipes, made)

    def refresh(self, upto: Module) -> None:
        """Compiles what changed in the module and in those before it."""
        for module in self.project.modules:
            self._refresh_module(module)
            if module == upto:
                return

    def refresh_distribution(self) -> None:
        """Packs the modules that changed after their jars."""
        stale = False
        for module in self.project.modules:
            for jar in self.dist.glob(f"lib/**/{module.artifact}-[0-9]*.jar"):
                newest = max(file.stat().st_ctime_ns for file in module.classes.rglob("*") if file.is_file())
                if jar.stat().st_mtime_ns < newest:
                    _repack(jar, module.classes)
                    stale = True
        if stale:
            self.make_class_archive()

    def class_path(self, module: Module) -> list[Path]:
        """What the module's tests need besides their own classes."""
        listed = (module.target / "test-classpath").read_text("utf-8")
        files = [Path(entry) for entry in listed.strip().split(os.pathsep)]
        before = self.project.modules[: self.project.modules.index(module)]
        used = [other for other in before if any(file.is_relative_to(other.target) for file in files)]
        jars = [file for file in files if not file.is_relative_to(self.project.root)]
        return [module.classes, *(other.classes for other in reversed(used)), *jars]

    def compile_tests(self, module: Module, sources: Iterable[Path]) -> Path:
        """Compiles test classes and the test classes that they use; answers their folder."""
        into = module.target / "chosen-test-classes"
        shutil.rmtree(into, ignore_errors=True)
        found_by_name = [
            module.test_sources / f"{name.replace('.', '/')}.java"
            for file in module.test_resources.glob("META-INF/services/*")
            for name in file.read_text("utf-8").split()
        ]
        class_path = self.class_path(module)
        self.compile([*sources, *found_by_name], into, class_path, "-sourcepath", str(module.test_sources))
        if module.test_resources.is_dir():
            shutil.copytree(module.test_resources, into, dirs_exist_ok=True)
        return into

    def worker_classes(self) -> Path:
        """The folder with the class that runs tests in a JVM."""
        into = self.project.root / "target/test-worker"
        made = into / "TestWorker.class"
        if not made.exists() or _newer_ones([WORKER], made):
            self.compile([WORKER], into, self.class_path(self.project.modules[0]))
        return into

    def _refresh_module(self, module: Module) -> None:
        stamp, started = _stamp(module), time.time()
        sources = module.sources()
        # tools/echofield removes the classes of modules that it does not build.
        if not module.classes.exists() or self._is_half_built(module):
            stamp.unlink(missing_ok=True)
        _refresh_resources(module, stamp)
        if sources and stamp.exists():
            self._compile_changes(module, _newer_ones(sources, stamp))
        elif sources:  # Without any source, Maven generates them.
            self._compile_all(module)
        _date(stamp, started)

    def _compile_all(self, module: Module) -> None:
        for later in self._from(module)[1:]:
            _stamp(later).unlink(missing_ok=True)
        with tempfile.TemporaryDirectory(dir=module.target) as scratch:
            self.compile(module.sources(), Path(scratch), self.class_path(module)[1:])
            _replace(module.classes, Path(scratch), whole=True)
        users.clear(module)

    def _compile_changes(self, module: Module, edited: list[Path]) -> None:
        """Compiles the edited sources, and then the users of each class whose interface has changed."""
        orphans = _orphans(module)
        users.mark(self._from(module), {outer_class(file, module.classes) for file in orphans})
        for file in orphans:
            file.unlink()
        sources = {*edited, *users.of(module, users.marked(module))}
        while sources:
            with tempfile.TemporaryDirectory(dir=module.target) as scratch:
                new = Path(scratch)
                self.compile(sorted(sources), new, self.class_path(module), "-implicit:none")
                compiled = {outer_class(file, new) for file in new.rglob("*.class")}
                before, after = _interfaces(module.classes, compiled), _interfaces(new, compiled)
                # First, so that a run that is interrupted here leaves them marked.
                users.mark(self._from(module), changed := users.changed(before, after, users.marked(module)))
                _replace(module.classes, new, whole=False)
            sources = users.of(module, changed) - sources
        users.clear(module)

    def _from(self, module: Module) -> list[Module]:
        """This module and those after it."""
        return list(self.project.modules[self.project.modules.index(module) :])

    def _is_half_built(self, module: Module) -> bool:
        """Whether Maven or an editor compiled classes of the module after the last build of everything."""
        ends = [module.target / "test-classpath", *self.project.modules[-1].target.glob("*.jar")]
        end = max(file.stat().st_mtime_ns for file in ends)
        return any(file.stat().st_mtime_ns > end for file in module.classes.rglob("*.class"))

    def compile(self, sources: Iterable[Path], into: Path, class_path: list[Path], *flags: str) -> None:
        """Compiles these sources into a folder."""
        into.mkdir(parents=True, exist_ok=True)
        with tempfile.NamedTemporaryFile("w", encoding="utf-8", suffix=".args") as arguments:
            arguments.writelines(f'"{source}"\n' for source in sources)
            arguments.flush()
            path = os.pathsep.join(map(str, class_path))
            where = ("-d", str(into), "-cp", path, f"@{arguments.name}")
            run(java_program("javac"), *COMPILER_FLAGS, *flags, *where)


def run(*command: str | Path, cwd: Path | None = None, env: dict[str, str] | None = None) -> None:
    """Runs a step of the build."""
    if subprocess.run(command, cwd=cwd, env=env, stdin=subprocess.DEVNULL, check=False).returncode:
        raise BuildFailed


def _stamp(module: Module) -> Path:
    """As old as the newest classes of the module; missing when all must be compiled again."""
    return module.target / "classes.stamp"


def _date(stamp: Path, seconds: float) -> None:
    stamp.touch()
    os.utime(stamp, (seconds, seconds))


def _newer_ones(files: Iterable[Path], than: Path) -> list[Path]:
    """Those that were saved or put there later."""
    return [file for file in files if max(file.stat().st_mtime_ns, file.stat().st_ctime_ns) > than.stat().st_mtime_ns]


def _orphans(module: Module) -> list[Path]:
    """The class files whose source is gone."""
    known = users.sources_by_class(module)
    return [file for file in module.classes.rglob("*.class") if outer_class(file, module.classes) not in known]


def _refresh_resources(module: Module, stamp: Path) -> None:
    resources = [file for file in module.resources.rglob("*") if file.is_file()]
    for resource in _newer_ones(resources, stamp) if stamp.exists() else resources:
        copy = module.classes / resource.relative_to(module.resources)
        copy.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(resource, copy)
    for copy in module.classes.rglob("*.*"):
        source = module.resources / copy.relative_to(module.classes)
        if copy.suffix != ".class" and copy.is_file() and not source.exists():
            copy.unlink()


def _interfaces(classes: Path, outer: set[Path]) -> dict[Path, str]:
    """What other classes can see of each of these, and of the classes in it."""
    files = sorted(file for file in classes.rglob("*.class") if outer_class(file, classes) in outer)
    visible = [file for file in files if not re.search(r"\$\d", file.name)]
    interfaces: dict[Path, str] = dict.fromkeys(outer, "")
    if visible:
        names = [".".join(file.relative_to(classes).with_suffix("").parts) for file in visible]
        command = [java_program("javap"), "-package", "-constants", "-cp", str(classes), *names]
        printed = subprocess.run(command, capture_output=True, text=True, check=True).stdout
        for file, text in zip(visible, printed.split("\n}\n")[:-1], strict=True):
            interfaces[outer_class(file, classes)] += text + "\n"
    return interfaces


def _replace(classes: Path, new: Path, whole: bool) -> None:
    """Puts new classes in place of all old ones, or of those that have the same sources."""
    made = {file.relative_to(new): file for file in new.rglob("*.class")}
    outer = {outer_class(file, new) for file in made.values()}
    for old in list(classes.rglob("*.class")):
        if whole or outer_class(old, classes) in outer:
            old.unlink()
    for name, file in made.items():
        os.utime(file, (0, 0))
        (classes / name).parent.mkdir(parents=True, exist_ok=True)
        os.replace(file, classes / name)


def _repack(jar: Path, classes: Path) -> None:
    """Puts the classes into a jar in place of those that it has."""
    fresh = jar.with_suffix(".new")
    files = {file.relative_to(classes).as_posix(): file for file in sorted(classes.rglob("*")) if file.is_file()}
    with zipfile.ZipFile(jar) as old, zipfile.ZipFile(fresh, "w", zipfile.ZIP_DEFLATED) as new:
        for entry in old.infolist():
            if entry.filename.startswith("META-INF/") and entry.filename not in files:
                new.writestr(entry, old.read(entry))
        for name, file in files.items():
            new.writestr(zipfile.ZipInfo(name), file.read_bytes(), zipfile.ZIP_DEFLATED)
    os.replace(fresh, jar)
