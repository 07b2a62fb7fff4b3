package io.echofield.swarmkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The rules that let the tests of all modules pass on any machine; see tools/TESTING.md. */
class TestConventionsTest {
  private static final Path ROOT = Checkout.ROOT;

  /** Modules lie in the root folder and in its folder {@code tools}. */
  private static final int MODULE_DEPTH = 2;

  private static final Predicate<String> CLASS_HAS_NEEDS = found("(?m)^@Needs\\.");
  private static final Predicate<String> NEEDS_MORE_THAN_TIME = found("(?m)^ *@Needs\\.(?!Time$)");
  private static final Predicate<String> WAITS_BY_THE_CLOCK =
      found(
          "@Timeout|assertTimeout|\\batMost\\(|\\bAwaitility\\."
              + "|\\.(waitFor|get|await)\\([^()]*, (TimeUnit\\.)?(SECONDS|MINUTES)\\)");

  private static final SortedMap<Path, String> SOURCES = new TreeMap<>();

  @BeforeAll
  static void readSources() throws IOException {
    try (Stream<Path> modules = Files.walk(ROOT, MODULE_DEPTH)) {
      for (Path tests : modules.map(module -> module.resolve("src/test/java")).toList()) {
        if (Files.isDirectory(tests)) {
          try (Stream<Path> files = Files.walk(tests)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
              SOURCES.put(ROOT.relativize(file), Files.readString(file));
            }
          }
        }
      }
    }
    SOURCES.keySet().removeIf(file -> file.endsWith("TestConventionsTest.java"));
  }

  @Test
  void everyIntegrationTestSaysWhatItNeeds() {
    assertThat(files("IT.java", CLASS_HAS_NEEDS)).hasSizeGreaterThan(100);
    assertThat(files("IT.java", CLASS_HAS_NEEDS.negate()))
        .as("integration tests without a tag such as @Needs.Nothing on their class")
        .isEmpty();
  }

  @Test
  void unitTestsNeedNothingButTime() {
    assertThat(files("Test.java", NEEDS_MORE_THAN_TIME))
        .as("unit tests with another @Needs tag than @Needs.Time")
        .isEmpty();
  }

  @Test
  void noTestWaitsByTheClock() {
    assertThat(files(".java", WAITS_BY_THE_CLOCK))
        .as("tests with a timeout that a slow machine can miss; use Waits")
        .isEmpty();
  }

  @Test
  void shortenedTestsAlsoRunWhole() {
    assertThat(files(".java", found("Sizes\\.shortened").and(found("@Shortened").negate())))
        .as("tests that use Sizes.shortened without the tag @Shortened")
        .isEmpty();
  }

  @Test
  void unitTestsThatDifferForRootAlsoRunAsRoot() {
    assertThat(files("Test.java", found("isRoot\\(\\)").and(found("@AlsoAsRoot").negate())))
        .as("tests that ask for the user without the tag @AlsoAsRoot")
        .isEmpty();
  }

  private static Stream<Path> files(String suffix, Predicate<String> text) {
    return SOURCES.entrySet().stream()
        .filter(file -> file.getKey().toString().endsWith(suffix) && text.test(file.getValue()))
        .map(Map.Entry::getKey);
  }

  private static Predicate<String> found(String regex) {
    return Pattern.compile(regex).asPredicate();
  }
}
