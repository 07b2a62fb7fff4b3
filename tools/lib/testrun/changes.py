"""Finds the tests that a change can break.

A test can break when its source changed, or a source that it uses, directly or through others. The integration tests
of the last module run the built program, so whatever changes in the program can break all of them. Tests in the top
package look at all sources and documents.
"""

import re
import subprocess
from collections import defaultdict, deque
from pathlib import Path

from project import Project, Test

COMMENT = re.compile(r"/\*.*?\*/|//[^\n]*", re.S)
TYPE_NAME = re.compile(r"\b[A-Z]\w*")
# In an import, or in the text.
FULL_NAME = re.compile(r"\b((?:[a-z]\w*\.)+)([A-Z]\w*)")


class NoHistory(Exception):
    """Git cannot say what changed; the message has its reason."""


def changed_files(root: Path, since: str) -> list[Path]:
    """What differs from a commit, new files included."""
    files: set[str] = set()
    different = ("diff", "--name-only", "-z", "--no-renames", since, "--")
    new = ("ls-files", "--others", "--exclude-standard", "-z")
    for command in (different, new):
        git = subprocess.run(["git", *command], cwd=root, capture_output=True, text=True, check=False)
        if git.returncode:
            raise NoHistory(git.stderr.strip().splitlines()[0])
        files.update(name for name in git.stdout.split("\0") if name)
    return [root / name for name in sorted(files)]


def breakable(project: Project, changed: list[Path], since: str) -> list[Test]:
    """The tests that can break, the closest to the change first."""
    if any(file.name == "pom.xml" or file.is_relative_to(project.root / "tools/lib") for file in changed):
        return project.tests
    sources = [file for module in project.modules for root in module.all_source_roots for file in root.rglob("*.java")]
    texts = {file: file.read_text("utf-8") for file in sources}
    # What used a deleted source is broken, too.
    texts |= {file: _text_at(since, file) for file in changed if file.suffix == ".java" and not file.exists()}
    users = _users(texts)
    distance = {file: 0 for file in changed}
    for file in changed:
        if file.suffix != ".java":
            # Sources name the other files that they read: a page, a table, an example.
            names = (file.name, f'{file.suffix}"' if file.suffix else file.name)
            for source, text in texts.items():
                can_read = "src/main" in file.as_posix() or "src/test" in source.as_posix()
                is_generated_from_it = file.suffix == ".proto" and "wire.v1" in text
                if is_generated_from_it or (can_read and any(name in text for name in names)):
                    distance.setdefault(source, 1)
    reached = deque(distance)
    while reached:
        file = reached.popleft()
        for user in users[file]:
            if user not in distance:
                distance[user] = distance[file] + 1
                reached.append(user)
    far = max(distance.values(), default=0) + 1
    in_program = any("/src/main/" in file.as_posix() for file in changed)
    for test in project.tests:
        runs_program = test.is_integration and test.module == project.modules[-1]
        if (runs_program and in_program) or (changed and test.checks_all):
            distance.setdefault(test.source, far)
    return sorted((test for test in project.tests if test.source in distance), key=lambda test: distance[test.source])


def _text_at(commit: str, file: Path) -> str:
    folder = next(parent for parent in file.parents if parent.exists())
    command = ("git", "show", f"{commit}:./{file.relative_to(folder)}")
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False).stdout


def _users(texts: dict[Path, str]) -> dict[Path, set[Path]]:
    """For each source those that name its type."""
    packages: dict[str, dict[str, Path]] = defaultdict(dict)
    for file, text in texts.items():
        packages[_package(text)][file.stem] = file
    users: dict[Path, set[Path]] = defaultdict(set)
    for file, text in texts.items():
        known = dict(packages[_package(text)])
        for package, name in FULL_NAME.findall(text):
            if name in packages.get(package[:-1], ()):
                known[name] = packages[package[:-1]][name]
        for name in set(TYPE_NAME.findall(COMMENT.sub("", text))):
            if name in known:
                users[known[name]].add(file)
    return users


def _package(text: str) -> str:
    found = re.search(r"^package ([\w.]+);", text, re.M)
    return found[1] if found else ""
