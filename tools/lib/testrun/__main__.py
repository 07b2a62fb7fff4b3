"""Builds what is needed, runs tests, and says what really ran. tools/check calls it; see its help."""

import argparse
import random
import signal
import sys
from collections.abc import Sequence
from contextlib import nullcontext
from pathlib import Path

from build import Build, BuildFailed
from changes import NoHistory, breakable, changed_files
from jacoco import measurement
from pool import Outcome, Pool
from project import Project, Test, UnknownTest

ROOT = Path(__file__).resolve().parents[3]
SLOWEST_SHOWN = 5
FULL_SIZE = "echofield.full=true"


def main() -> int:
    """Exit status 1 when the build failed, or a test failed, was skipped, or did not run."""
    arguments = argparse.ArgumentParser(prog="testrun", description=__doc__)
    arguments.add_argument("--test", metavar="NAMES", action="append", help="only these tests")
    arguments.add_argument("--fast", action="store_true", help="no integration tests")
    arguments.add_argument("--system", action="store_true", help="only system tests")
    arguments.add_argument("--long", action="store_true", help="only long tests, and campaigns at full size")
    arguments.add_argument("--changed", metavar="COMMIT", nargs="?", const="HEAD", help="only what changes can break")
    arguments.add_argument("--coverage", action="store_true", help="write a report of the lines that ran")
    arguments.add_argument("--needs", action="store_true", help="only print the @Needs tags of the tests")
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
    is_main = not (is_some or options.system or options.long)
    if is_main:
        tests, tags = [test for test in tests if test.is_main], "!system & !long"
    if options.fast:
        tests = [test for test in tests if not test.is_integration]
    elif options.system:
        tests = [test for test in tests if test.needs - {"Nothing"} or test.has_tag("Shortened", "AlsoAsRoot")]
        tags = "(system | shortened | also-as-root) & !long"
    elif options.long:
        tests, tags = [test for test in tests if test.has_tag("LongOnly", "Campaign")], "long | campaign"
    if not tests and not options.changed:
        part = "--fast" if options.fast else "--system" if options.system else "--long"
        print(f"check: {part} leaves none of these tests", file=sys.stderr)
        return 64
    if options.needs:
        print(*sorted(set().union(*(test.needs for test in tests if not is_main))))
        return 0
    if not tests:
        print("check: nothing that a test uses has changed")
        return 0

    for one in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(one) != signal.SIG_IGN:  # as nohup wants it
            signal.signal(one, lambda number, _: sys.exit(128 + number))
    properties = [f"echofield.tags={tags}", *options.properties]
    if options.system or options.long:
        properties.append("echofield.whole=true")
    if options.long:
        properties += long_properties(options.properties)
    try:
        return 0 if run_tests(Build(project), tests, properties, is_some=is_some, is_measured=options.coverage) else 1
    except BuildFailed:
        print("check: the build failed, its reason is above")
        return 1


def run_tests(
    build: Build, tests: Sequence[Test], properties: Sequence[str], *, is_some: bool, is_measured: bool
) -> bool:
    """Builds and runs the tests; false unless all passed."""
    with measurement(build) if is_measured else nullcontext() as coverage:
        flags = [*(f"-D{one}" for one in properties), *(coverage.jvm_flags if coverage else ())]
        ordered = tests if is_some else longest_first(tests)
        with Pool(build, ordered, flags, is_long=FULL_SIZE in properties) as pool:
            if is_some:
                build_some(build, pool, tests)
            else:
                print("check: building", flush=True)
                build.by_maven("-DskipTests")
                for module in build.project.modules:
                    pool.admit(module, module.target / "test-classes")
            with build.counts_as_built():
                outcomes = pool.finish()
        if coverage:
            coverage.report()
    return summarize(outcomes, len(tests))


def build_some(build: Build, pool: Pool, tests: Sequence[Test]) -> None:
    """Compiles what changed, and the tests."""
    build.make_ready()
    modules = [module for module in build.project.modules if any(test.module == module for test in tests)]
    if any(test.is_integration for test in tests):
        build.refresh(build.project.modules[-1])
        build.refresh_distribution()
    else:
        build.refresh(modules[-1])
    for module in modules:
        pool.admit(module, build.compile_tests(module, [test.source for test in tests if test.module == module]))


def long_properties(given: Sequence[str]) -> list[str]:
    """Full sizes, and a new first seed unless one is given."""
    if any(one.startswith("echofield.seed=") for one in given):
        return [FULL_SIZE]
    seed = f"echofield.seed={random.randrange(1, 10**9)}"
    print(f"check: to repeat a test of this run: tools/check --long -D{seed} --test NAME", flush=True)
    return [FULL_SIZE, seed]


def longest_first(tests: Sequence[Test]) -> list[Test]:
    """Those that are known to take long; then module by module."""
    known = Path(__file__).with_name("longest-tests.txt").read_text("utf-8").split()
    place = {name: number for number, name in enumerate(known)}
    return sorted(tests, key=lambda test: place.get(test.name, len(known)))


def summarize(outcomes: Sequence[Outcome], wanted: int) -> bool:
    """Prints what failed and how many passed; false unless all did that were wanted."""
    print()
    if len(outcomes) > SLOWEST_SHOWN:
        slowest = sorted(outcomes, key=lambda one: -one.seconds)[:SLOWEST_SHOWN]
        print("check: longest: " + ", ".join(f"{one.test.name} {one.seconds:.0f} s" for one in slowest))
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
