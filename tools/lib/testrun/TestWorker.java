import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.Scanner;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs test classes in one JVM, one after the other, as pool.py asks.
 *
 * <p>The only argument is the file for results. Each line of standard input is a class, optionally with {@code #} and
 * methods separated by {@code +}. A result is a line: {@code passed}, {@code failed} or {@code skipped}, a tab, and the
 * test's name, with the beginning of the reason; {@code done} ends a class. Traces go to standard error, where the
 * tests write too. The property {@code echofield.tags} is a tag expression of JUnit that selects among the tests.
 */
public final class TestWorker implements TestExecutionListener {

  private static final int RESULT_CHARS_MAX = 400;

  private final PrintStream results;
  private String testClass = "";

  private TestWorker(PrintStream results) {
    this.results = results;
  }

  public static void main(String[] args) throws IOException {
    try (PrintStream results = new PrintStream(new FileOutputStream(args[0]), true, StandardCharsets.UTF_8);
        Scanner classes = new Scanner(System.in, StandardCharsets.UTF_8)) {
      Launcher launcher = LauncherFactory.create();
      TestWorker worker = new TestWorker(results);
      while (classes.hasNextLine()) {
        worker.run(launcher, classes.nextLine());
        results.println("done");
      }
    } catch (OutOfMemoryError full) {
      // JUnit passes this one on. The pool reports the class as failed once the JVM has ended.
      full.printStackTrace();
      System.exit(1);
    }
    // Threads that a test left behind do not keep the JVM.
    System.exit(0);
  }

  private void run(Launcher launcher, String wanted) {
    String[] parts = wanted.split("#", 2);
    testClass = parts[0];
    LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request();
    try {
      request.selectors(selectClass(Class.forName(parts[0], false, TestWorker.class.getClassLoader())));
    } catch (ClassNotFoundException | LinkageError missing) {
      report("failed", parts[0], Optional.of(missing));
      return;
    }
    request.filters(TagFilter.includeTags(System.getProperty("echofield.tags")));
    if ("codes".equals(System.getenv("ECHOFIELD_WORDS"))) {
      request.filters(TagFilter.excludeTags("words"));
    }
    if (parts.length == 2) {
      Set<String> methods = Arrays.stream(parts[1].split("\\+")).collect(Collectors.toSet());
      request.filters((PostDiscoveryFilter) test -> FilterResult.includedIf(isOneOf(methods, test)));
    }
    launcher.execute(request.build(), this);
  }

  private static boolean isOneOf(Set<String> methods, TestDescriptor test) {
    return !(test.getSource().orElse(null) instanceof MethodSource source) || methods.contains(source.getMethodName());
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    report("skipped", nameOf(test) + ": " + reason, Optional.empty());
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    switch (result.getStatus()) {
      case SUCCESSFUL -> {
        if (test.isTest()) {
          report("passed", nameOf(test), Optional.empty());
        }
      }
      // An assumption that does not hold.
      case ABORTED -> report("skipped", nameOf(test), result.getThrowable());
      // Of a class too: what it sets up for its tests.
      case FAILED -> report("failed", nameOf(test), result.getThrowable());
    }
  }

  /** Without the frames of JUnit and Java that called the test. */
  private StackTraceElement[] upToTheTest(StackTraceElement[] trace) {
    int end = trace.length;
    while (end > 0 && !trace[end - 1].getClassName().startsWith(testClass)) {
      end--;
    }
    return end == 0 ? trace : Arrays.copyOf(trace, end);
  }

  private static String nameOf(TestIdentifier test) {
    String own = test.getDisplayName();
    return test.getSource().orElse(null) instanceof MethodSource method && !own.startsWith(method.getMethodName())
        ? method.getMethodName() + " " + own
        : own;
  }

  private void report(String outcome, String name, Optional<Throwable> reason) {
    reason.ifPresent(
        thrown -> {
          System.err.println(outcome + ": " + name);
          for (Throwable one = thrown; one != null; one = one.getCause()) {
            one.setStackTrace(upToTheTest(one.getStackTrace()));
          }
          thrown.printStackTrace();
        });
    String said = reason.map(thrown -> name + ": " + thrown).orElse(name).replaceAll("\\s+", " ");
    results.println(outcome + "\t" + said.substring(0, Math.min(said.length(), RESULT_CHARS_MAX)));
  }
}
