"""Builds what is needed, runs tests, and says what really ran. tools/check calls it; see its help."""

import argparse
import random
import signal
import sys
from collections.abc import Sequence
from contextlib import nullcontext, redirect_stdout
from pathlib import Path

from build import Build, BuildFailed
from changes import NoHistory, breakable, changed_files
from durations import Shard, longest_first
from jacoco import measurement
from pool import Outcome, Pool
from project import Project, Test, UnknownTest

ROOT = Path(__file__).resolve().parents[3]
# tools/check reports from it.
SECONDS_FILE = ROOT / "target/test-seconds.txt"
FULL_SIZE = "echofield.full=true"


def main() -> int:
    """Exit status 1 when the build failed, or a test failed, was skipped, or did not run."""
    arguments = argparse.ArgumentParser(prog="testrun", description=__doc__)
    arguments.add_argument("--test", metavar="NAMES", action="append", help="only these tests")
    arguments.add_argument("--fast", action="store_true", help="no integration tests")
    arguments.add_argument("--system", action="store_true", help="only system tests")
    arguments.add_argument("--gate", action="store_true", help="only the system tests of the gate")
    arguments.add_argument("--shard", metavar="N/COUNT", type=Shard.parse, help="only this part of the tests")
    arguments.add_argument("--long", action="store_true", help="only long tests, and campaigns at full size")
    arguments.add_argument("--changed", metavar="COMMIT", nargs="?", const="HEAD", help="only what changes can break")
    arguments.add_argument("--coverage", action="store_true", help="write a report of the lines that ran")
    arguments.add_argument("--needs", action="store_true", help="only print the @Needs tags of the tests")
    arguments.add_argument("--counts", metavar="FILE", help="write the failures and the last line there instead")
    arguments.add_argument("-D", metavar="NAME=VALUE", dest="properties", action="append", default=[])
    options = arguments.parse_args()
    project = Project(ROOT)
    try:
        tests = project.named(",".join(options.test)) if options.test else project.tests
        if options.changed:
            breaking = breakable(project, changed_files(ROOT, options.changed), options.changed)
            named = {test.source: test for test in tests}
            tests = [named[test.source] for test in breaking if test.source in named]
    except (UnknownTest, NoHistory) as reason:
        print(f"check: {reason}", file=sys.stderr)
        return 64
    if options.test and not tests and not options.changed:
        print("check: --test needs the name of a test class, such as TaskFoldLawsTest", file=sys.stderr)
        return 64
    # For JUnit, which also knows the tags of each method.
    tags = "!long" if options.changed else "any() | none()"
    is_some = bool(options.test or options.changed)
    is_whole = options.system or options.long
    is_main = not (is_some or is_whole or options.gate)
    if is_main:
        tests, tags = [test for test in tests if test.is_main], "!system & !long"
    if options.fast:
        tests = [test for test in tests if not test.is_integration]
    elif options.system:
        tests = [test for test in tests if test.is_system]
        tags = "(system | shortened | also-as-root) & !long"
    elif options.gate:
        tests, tags = [test for test in tests if test.has_tag("Gate")], "gate"
    elif options.long:
        tests, tags = [test for test in tests if test.has_tag("LongOnly", "Campaign")], "long | campaign"
    if options.shard:
        tests = options.shard.of(tests)
    if not tests and not options.changed:
        part = next(f"--{name}" for name in ("shard", "fast", "system", "gate", "long") if getattr(options, name))
        print(f"check: {part} leaves none of these tests", file=sys.stderr)
        return 64
    if options.needs:
        needs = set().union(*(test.needs for test in tests if not is_main))
        if options.system and any(test.has_tag("AlsoAsRoot") for test in tests):
            needs.add("Root")
        print(*sorted(needs))
        return 0
    if not tests:
        print("check: nothing that a test uses has changed")
        return 0

    for one in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(one) != signal.SIG_IGN:  # as nohup wants it
            signal.signal(one, lambda number, _: sys.exit(128 + number))
    properties = [f"echofield.tags={tags}", *options.properties]
    if is_whole:
        properties.append("echofield.whole=true")
    if options.long:
        properties += long_properties(options.properties)
    if not is_some:
        tests = longest_first(tests)
    is_some = is_some or options.gate or options.shard is not None
    try:
        outcomes = run_tests(Build(project), tests, properties, is_some=is_some, is_measured=options.coverage)
    except BuildFailed:
        print("check: the build failed, its reason is above")
        return 1
    print()
    SECONDS_FILE.write_text("".join(f"{one.seconds:.0f} {one.test.name}\n" for one in outcomes), "utf-8")
    with open(options.counts, "w", encoding="utf-8") if options.counts else nullcontext(sys.stdout) as file:
        with redirect_stdout(file):
            return 0 if summarize(outcomes, len(tests)) else 1


def run_tests(
    build: Build, tests: Sequence[Test], properties: Sequence[str], *, is_some: bool, is_measured: bool
) -> list[Outcome]:
    """Builds and runs the tests."""
    with measurement(build) if is_measured else nullcontext() as coverage:
        flags = [*(f"-D{one}" for one in properties), *(coverage.jvm_flags if coverage else ())]
        with Pool(build, tests, flags, is_long=FULL_SIZE in properties) as pool:
            if is_some:
                build_some(build, tests)
            else:
                print("check: building", flush=True)
                build.by_maven("-DskipTests")
            with build.counts_as_built():  # before the first test starts
                if is_some:
                    admit_some(build, pool, tests)
                else:
                    for module in build.project.modules:
                        pool.admit(module, module.target / "test-classes")
                outcomes = pool.finish()
        if coverage:
            coverage.report()
    return outcomes


def build_some(build: Build, tests: Sequence[Test]) -> None:
    """Compiles what changed in the modules that the tests need."""
    build.make_ready()
    modules = [module for module in build.project.modules if any(test.module == module for test in tests)]
    if any(test.is_integration for test in tests):
        build.refresh(build.project.modules[-1])
        build.refresh_distribution()
    else:
        build.refresh(modules[-1])


def admit_some(build: Build, pool: Pool, tests: Sequence[Test]) -> None:
    """Compiles the tests. Those of a module start while the next module's are compiled."""
    for module in dict.fromkeys(test.module for test in tests):
        pool.admit(module, build.compile_tests(module, [test.source for test in tests if test.module == module]))


def long_properties(given: Sequence[str]) -> list[str]:
    """Full sizes, and a new first seed unless one is given."""
    if any(one.startswith("echofield.seed=") for one in given):
        return [FULL_SIZE]
    seed = f"echofield.seed={random.randrange(1, 10**9)}"
    print(f"check: to repeat a test of this run: tools/check --long -D{seed} --test NAME", flush=True)
    return [FULL_SIZE, seed]


def summarize(outcomes: Sequence[Outcome], wanted: int) -> bool:
    """Prints what failed and how many passed; false unless all did that were wanted."""
    for one in outcomes:
        for kind, names in (("failed", one.failed), ("skipped", one.skipped)):
            for name in names:
                print(f"check: {kind}: {one.test.name}: {name}")
    if len(outcomes) < wanted:
        print(f"check: {wanted - len(outcomes)} test classes did not run, the reason is above")
    passed = sum(one.passed for one in outcomes)
    failed = sum(len(one.failed) for one in outcomes)
    skipped = sum(len(one.skipped) for one in outcomes)
    print(f"{passed} passed, {failed} failed, {skipped} skipped")
    return len(outcomes) == wanted and passed > 0 and not failed and not skipped


if __name__ == "__main__":
    sys.exit(main())
