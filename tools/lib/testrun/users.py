"""Finds the sources that must be compiled again because a class that they use has changed.

A class is named by the path of its source below the source folder, without the suffix. Each module keeps a list of the
changed classes that it was not yet compiled against, because a run builds only as far as the modules that it tests.
"""

import re
from pathlib import Path

from project import Module


def outer_class(file: Path, classes: Path) -> Path:
    """The top-level class that a class file belongs to."""
    return file.relative_to(classes).with_name(file.stem.split("$")[0])


def sources_by_class(module: Module) -> dict[Path, Path]:
    """The source file of each top-level class."""
    roots = module.source_roots
    return {file.relative_to(root).with_suffix(""): file for root in roots for file in root.rglob("*.java")}


def changed(before: dict[Path, str], after: dict[Path, str], known: set[Path]) -> set[Path]:
    """The classes whose output of javap differs, and the further ones that inherit from a changed class."""
    found = {name for name, text in after.items() if text != before[name]}
    supertypes = {name: _supertypes(text) for name, text in after.items() if name not in known}
    while heirs := {name for name, parents in supertypes.items() if parents & (found | known)} - found:
        found |= heirs
    return found


def of(module: Module, classes: set[Path]) -> set[Path]:
    """The sources that use one of the classes."""
    if not classes:
        return set()
    sources = sources_by_class(module)
    # A source need not name the type that a call returns, and a class file need not name the owner of a constant.
    names = {name.name for name in classes}
    found = {file for file in sources.values() if not names.isdisjoint(re.findall(r"\w+", file.read_text("utf-8")))}
    reference = re.compile(b"(?:%b)(?![A-Za-z])" % b"|".join(re.escape(bytes(name)) for name in classes))
    compiled = (file for file in module.classes.rglob("*.class") if reference.search(file.read_bytes()))
    return found | {sources[outer_class(file, module.classes)] for file in compiled}


def marked(module: Module) -> set[Path]:
    """The changed classes that the module was not yet compiled against."""
    return set(map(Path, _list(module).read_text("utf-8").split())) if _list(module).exists() else set()


def mark(modules: list[Module], classes: set[Path]) -> None:
    """Adds changed classes to the list of each module."""
    for module in modules:
        with _list(module).open("a", encoding="utf-8") as file:
            file.writelines(f"{name}\n" for name in classes)


def clear(module: Module) -> None:
    """Notes that the module is compiled against all changed classes."""
    _list(module).unlink(missing_ok=True)


def _list(module: Module) -> Path:
    return module.target / "changed-classes.txt"


def _supertypes(printed: str) -> set[Path]:
    """The classes that the declarations in an output of javap extend or implement."""
    clauses = re.findall(r"^\S.*? (?:extends|implements) (.*)", printed, re.MULTILINE)
    return {Path(name.replace(".", "/")) for name in re.findall(r"\w+(?:\.\w+)+", " ".join(clauses))}
