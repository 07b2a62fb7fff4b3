"""The modules of this project, their sources and their tests."""

import difflib
import fnmatch
import re
import xml.etree.ElementTree as ElementTree
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

TOP_PACKAGE = "io.echofield.swarmkit"
METHOD = re.compile(r"^  (?:void|\w+<DynamicTest>) (\w+)\(", re.M)
NEED = re.compile(r"^ *@Needs\.(\w+)", re.M)
PARENT = re.compile(r"^[a-z ]*class \w+\s+extends (\w+)", re.M)
POM = "{http://maven.apache.org/POM/4.0.0}"


@dataclass(frozen=True)
class Module:
    """A Maven module, such as tools/lab. Later modules may use earlier ones, never the other way round."""

    root: Path
    name: str

    @property
    def folder(self) -> Path:
        return self.root / self.name

    @property
    def artifact(self) -> str:
        return ElementTree.parse(self.folder / "pom.xml").findtext(POM + "artifactId", "")

    @property
    def target(self) -> Path:
        return self.folder / "target"

    @property
    def classes(self) -> Path:
        return self.target / "classes"

    @property
    def test_sources(self) -> Path:
        return self.folder / "src/test/java"

    @property
    def resources(self) -> Path:
        return self.folder / "src/main/resources"

    @property
    def test_resources(self) -> Path:
        return self.folder / "src/test/resources"

    @property
    def source_roots(self) -> list[Path]:
        return [root for root in (self.folder / "src/main/java",) if root.is_dir()]

    @property
    def all_source_roots(self) -> list[Path]:
        return [*self.source_roots, *([self.test_sources] if self.test_sources.is_dir() else [])]

    def sources(self) -> list[Path]:
        return [file for root in self.source_roots for file in root.rglob("*.java") if file.name != "package-info.java"]


@dataclass(frozen=True)
class Test:
    """A test class, or some of its methods."""

    module: Module
    source: Path
    methods: tuple[str, ...] = ()

    @property
    def name(self) -> str:
        return self.source.stem

    @property
    def is_integration(self) -> bool:
        return self.name.endswith("IT")

    @cached_property
    def text(self) -> str:
        """Its source, and that of the test classes that it extends: their tags apply to it, too."""
        texts = [self.source.read_text("utf-8")]
        while parent := PARENT.search(texts[-1]):
            source = next(self.module.test_sources.rglob(f"{parent[1]}.java"), None)
            if not source:
                break
            texts.append(source.read_text("utf-8"))
        return "".join(texts)

    @property
    def needs(self) -> set[str]:
        """The @Needs tags of the class and its methods, such as Mosquitto."""
        return set(NEED.findall(self.text))

    @property
    def is_main(self) -> bool:
        """Whether "mvn verify" runs it, or some of its methods."""
        return not re.search(r"^@Needs\.(?!Nothing)", self.source.read_text("utf-8"), re.M)

    @property
    def is_system(self) -> bool:
        """Whether "tools/check --system" runs it, or some of its methods."""
        return bool(self.needs - {"Nothing"}) or self.has_tag("Shortened", "Seeded", "AlsoAsRoot")

    def has_tag(self, *annotations: str) -> bool:
        """Whether the class or one of its methods has one of these annotations."""
        return bool(re.search(rf"^ *@[\w.]*\b({'|'.join(annotations)})\b", self.text, re.M))

    @property
    def checks_all(self) -> bool:
        """Whether it looks at all sources or documents, as the tests in the top package do."""
        return self.class_name == f"{TOP_PACKAGE}.{self.name}"

    @property
    def class_name(self) -> str:
        return ".".join(self.source.relative_to(self.module.test_sources).with_suffix("").parts)


class UnknownTest(Exception):
    """A name that no test has; the message has the nearest ones."""


class Project:
    """The checkout in a folder."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.modules = [Module(root, folder.relative_to(root).as_posix()) for folder in _module_folders(root)]

    @cached_property
    def tests(self) -> list[Test]:
        """All test classes, in the order of their modules."""
        return [
            Test(module, file)
            for module in self.modules
            for file in sorted(module.test_sources.rglob("*.java"))
            if file.stem.endswith(("Test", "IT"))
        ]

    def named(self, names: str) -> list[Test]:
        """The tests that a list such as "DoctorIT,LedgerLawsTest#join*,core.ledger.*" names."""
        return [test for name in names.replace(",", " ").split() for test in self._named(name)]

    def _named(self, wanted: str) -> list[Test]:
        name, _, methods = wanted.partition("#")
        # A path or a full class name says the same.
        name = name.removesuffix(".java").split("/java/")[-1].replace("/", ".")
        found = [test for test in self.tests if fnmatch.fnmatchcase(f".{test.class_name}", f"*.{name}")]
        if not found:
            raise UnknownTest(f'there is no test "{name}"{_nearest(name, {test.name for test in self.tests})}')
        return _with_methods(found, methods) if methods else found


def _module_folders(folder: Path) -> list[Path]:
    """The modules with sources that a pom lists, itself or through other poms."""
    names = [name.text or "" for name in ElementTree.parse(folder / "pom.xml").iter(POM + "module")]
    return [found for name in names for found in _module_folders(folder / name)] or [folder]


def _with_methods(tests: list[Test], wanted: str) -> list[Test]:
    """Of these tests, those that have such methods."""
    known = {test: set(METHOD.findall(test.source.read_text("utf-8"))) for test in tests}
    chosen: dict[Test, set[str]] = {}
    for pattern in wanted.split("+"):
        matching = {test: fnmatch.filter(names, pattern) for test, names in known.items()}
        if not any(matching.values()):
            nearest = _nearest(pattern, set().union(*known.values()))
            raise UnknownTest(f'{tests[0].name} has no test "{pattern}"{nearest}')
        for test, names in matching.items():
            if names:
                chosen.setdefault(test, set()).update(names)
    return [Test(test.module, test.source, tuple(sorted(names))) for test, names in chosen.items()]


def _nearest(name: str, names: set[str]) -> str:
    """How a message ends that refuses a name: with those that look like it, if any."""
    lower = {known.lower(): known for known in sorted(names)}
    begin = name.lower().removesuffix("test").removesuffix("it")
    near = [known for known in lower if known.startswith(begin)][:3]
    near = near or difflib.get_close_matches(name.lower(), lower, n=3, cutoff=0.6)
    return f", did you mean {' or '.join(lower[one] for one in near)}?" if near else ""
