package io.echofield.swarmkit.tools.it.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What {@code tools/check --test} and {@code --changed} run and {@code --coverage} counts, in a
 * project of two small modules.
 */
@Needs.Python
@Needs.Tools
class ChosenTestsIT {
  private static final String LIMIT = "core/src/main/java/p/Limit.java";
  private static final String USER = "app/src/main/java/p/app/User.java";

  @TempDir Path folder;
  private Lab lab;
  private Path project;

  @BeforeEach
  void makeProject() throws Exception {
    lab = new Lab(folder);
    project = Files.createDirectories(folder.resolve("project"));
    write(
        "pom.xml",
        """
        <project xmlns="http://maven.apache.org/POM/4.0.0">
          <modules><module>core</module><module>app</module></modules>
          <properties><test.jvm.flags>-Xmx64m</test.jvm.flags></properties>
          <profiles><profile><properties><test.jvm.flags>-Xmx65m</test.jvm.flags></properties></profile></profiles>
        </project>
        """);
    write("core/pom.xml", "<project/>");
    write("app/pom.xml", "<project/>");
    write(LIMIT, limit("10", "return n * 2;"));
    write(
        USER,
        """
        package p.app;

        import p.Limit;

        public class User {
          public static int limit() {
            return Limit.MAX;
          }
        }
        """);
    write("core/src/test/java/p/LimitTest.java", test("p", "LimitTest", "Limit.twice(2) == 4"));
    write("app/src/test/java/p/app/UserTest.java", test("p.app", "UserTest", "User.limit() == 10"));
    write("app/src/test/java/p/app/OtherTest.java", test("p.app", "OtherTest", "1 + 1 == 2"));
    asBuiltByMaven();
  }

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void aWrongNameIsAnsweredWithTheNearest() throws Exception {
    Lab.Result result = run("--test", "LimitsTest");
    assertThat(result.exit()).isEqualTo(64);
    assertThat(result.err())
        .isEqualTo("check: there is no test \"LimitsTest\", did you mean LimitTest?\n");
    assertThat(run("--test", "LimitTest#holt").err())
        .isEqualTo("check: LimitTest has no test \"holt\", did you mean holds?\n");
  }

  @Test
  void changedFilesAreCompiledAndAffectedTestsAreRun() throws Exception {
    git("init", "-q");
    git("add", ".");
    git("-c", "user.name=n", "-c", "user.email=e@example.org", "commit", "-qm", "first");
    assertThat(run("--changed").out()).isEqualTo("check: nothing that a test uses has changed\n");
    assertThat(run("--test", "LimitTest")).satisfies(ends("1 passed, 0 failed, 0 skipped"));
    write(LIMIT, limit("10", "return n * 3;"));
    assertThat(run("--changed"))
        .satisfies(ends("1 passed, 1 failed, 0 skipped"))
        .satisfies(result -> assertThat(result.out()).contains("failed: LimitTest: holds()"))
        .satisfies(result -> assertThat(result.out()).contains("UserTest"));
  }

  /** The compiler copies a constant into the classes that use it. */
  @Test
  void aVisibleChangeRecompilesDependentModules() throws Exception {
    assertThat(run("--test", "UserTest")).satisfies(ends("1 passed, 0 failed, 0 skipped"));
    write(LIMIT, limit("11", "return n * 2;"));
    assertThat(run("--test", "UserTest")).satisfies(ends("0 passed, 1 failed, 0 skipped"));
    write("core/src/main/java/p/Other.java", "package p;\n\npublic class Other {}\n");
    Files.delete(project.resolve(LIMIT));
    for (int i = 0; i < 2; i++) {
      assertThat(run("--test", "UserTest").err()).contains("cannot find symbol");
    }
  }

  @Test
  void aChangeReachesUsersThatDoNotNameTheClassAndNoOthers() throws Exception {
    String parent = "package p; public class Parent { public %s size() { return 1; } }";
    write("core/src/main/java/p/Parent.java", parent.formatted("int"));
    write("core/src/main/java/p/Child.java", "package p; public class Child extends Parent {}");
    write(
        "core/src/main/java/p/Maker.java",
        "package p; public class Maker { public static Child ONE = new Child(); }");
    write(
        "app/src/main/java/p/app/Far.java",
        "package p.app; class Far { static long SIZE = p.Maker.ONE.size(); }");
    write("app/src/test/java/p/app/FarTest.java", test("p.app", "FarTest", "Far.SIZE == 1"));
    assertThat(run("--test", "FarTest")).satisfies(ends("1 passed, 0 failed, 0 skipped"));
    Path unrelated = project.resolve("app/target/classes/p/app/User.class");
    Object compiled = Files.getAttribute(unrelated, "unix:ctime");

    write("core/src/main/java/p/Parent.java", parent.formatted("long"));

    // This run builds the first module only.
    assertThat(run("--test", "LimitTest")).satisfies(ends("1 passed, 0 failed, 0 skipped"));
    assertThat(run("--test", "FarTest")).satisfies(ends("1 passed, 0 failed, 0 skipped"));
    assertThat(Files.getAttribute(unrelated, "unix:ctime")).isEqualTo(compiled);
  }

  @Test
  void aDeletedClassBreaksTheCompilationOfItsUsers() throws Exception {
    write("core/src/main/java/p/Box.java", box("static class Lid {}"));
    write("core/src/main/java/p/User.java", "package p;\n\nclass User {}\n");
    write("core/src/main/java/p/other/User.java", "package p.other;\n\nclass User {}\n");
    write("core/src/main/java/p/Opener.java", "package p;\n\nclass Opener extends Box.Lid {}\n");
    write("core/src/main/resources/p/old.txt", "old");
    git("init", "-q");
    git("add", ".");
    git("-c", "user.name=n", "-c", "user.email=e@example.org", "commit", "-qm", "first");
    assertThat(run("--test", "LimitTest", "--test", "UserTest"))
        .satisfies(ends("2 passed, 0 failed, 0 skipped"));

    Files.delete(project.resolve("core/src/main/resources/p/old.txt"));
    // Another package still has a User.
    Files.delete(project.resolve("core/src/main/java/p/User.java"));
    assertThat(run("--test", "LimitTest")).satisfies(ends("1 passed, 0 failed, 0 skipped"));
    assertThat(project.resolve("core/target/classes/p/old.txt")).doesNotExist();
    assertThat(project.resolve("core/target/classes/p/User.class")).doesNotExist();

    Files.delete(project.resolve(LIMIT));
    assertThat(run("--changed").err()).contains("cannot find symbol");
    write(LIMIT, limit("10", "return n * 2;"));
    write("core/src/main/java/p/Box.java", box(""));
    assertThat(run("--test", "LimitTest").err()).contains("cannot find symbol");
  }

  @Test
  void coverageCountsTheTestsAndTheProgramsThatTheyStart() throws Exception {
    write(
        "core/src/main/java/io/echofield/swarmkit/Half.java",
        """
        package io.echofield.swarmkit;

        public interface Half {
          static int of(int n) {
            return n / 2;
          }

          static int unused() {
            return 0;
          }
        }
        """);
    write(
        "app/src/main/java/io/echofield/swarmkit/Daemon.java",
        """
        package io.echofield.swarmkit;

        public interface Daemon {
          static void main(String[] arguments) throws Exception {
            int pid = (int) ProcessHandle.current().pid();
            new ProcessBuilder("sh", "-c", "kill -TERM " + pid).start();
            System.in.read();
          }
        }
        """);
    write(
        "app/src/test/java/p/app/DaemonTest.java",
        """
        package p.app;

        import static org.junit.jupiter.api.Assertions.assertEquals;

        import java.util.ArrayList;
        import java.util.List;

        class DaemonTest {
          @org.junit.jupiter.api.Test
          void endsBySigtermAndPrintsNothing() throws Exception {
            assertEquals(2, io.echofield.swarmkit.Half.of(4));
            List<String> command = new ArrayList<>();
            command.add(System.getProperty("java.home") + "/bin/java");
            command.addAll(List.of(System.getProperty("echofield.coverage").split(" ")));
            command.addAll(List.of("-cp", "target/classes", "io.echofield.swarmkit.Daemon"));
            Process child = new ProcessBuilder(command).redirectErrorStream(true).start();
            assertEquals("", new String(child.getInputStream().readAllBytes()));
            assertEquals(143, child.waitFor());
          }
        }
        """);

    Lab.Result result = run("--coverage", "--test", "DaemonTest");

    assertThat(result).satisfies(ends("1 passed, 0 failed, 0 skipped"));
    assertThat(result.out())
        .containsPattern("\ncore +4 +25.0 %")
        .containsPattern("\napp +\\d+ +[1-9]\\d.\\d %")
        .contains("check: coverage of 2 JVMs: target/coverage/index.html");
    assertThat(project.resolve("target/coverage"))
        .isDirectoryContaining("glob:**/index.html")
        .isDirectoryContaining("glob:**/coverage.xml")
        .isDirectoryContaining("glob:**/coverage.csv");
  }

  private static String box(String inside) {
    return "package p;\n\nclass Box {" + inside + "}\n";
  }

  private static Consumer<Lab.Result> ends(String line) {
    return result -> {
      assertThat(result.out()).as(result.toString()).endsWith("\n" + line + "\n");
      assertThat(result.exit()).isEqualTo(line.contains(" 0 failed") ? 0 : 1);
    };
  }

  private static String limit(String max, String body) {
    return """
    package p;

    public class Limit {
      public static final int MAX = %s;

      public static int twice(int n) {
        %s
      }
    }
    """
        .formatted(max, body);
  }

  private static String test(String place, String name, String claim) {
    return """
    package %s;

    import org.junit.jupiter.api.Assertions;
    import org.junit.jupiter.api.Test;

    class %s {
      @Test
      void holds() {
        Assertions.assertTrue(%s);
      }
    }
    """
        .formatted(place, name, claim);
  }

  /** Saves a source, later than the last build. */
  private void write(String name, String text) throws IOException {
    Path file = project.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  /** Leaves what the program expects of a build: class paths, and here no classes yet. */
  private void asBuiltByMaven() throws Exception {
    Path source = lab.home().resolve("../../lib/testrun").normalize();
    Path copy = Files.createDirectories(project.resolve("tools/lib/testrun"));
    try (Stream<Path> files = Files.list(source)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(file, copy.resolve(file.getFileName()));
      }
    }
    write(".gitignore", "target/\n");
    write("tools/target/dist/bin/echofield", "");
    write("tools/target/dist/lib/lab/peers", "");
    String libraries =
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(jar -> jar.matches(".*/(junit-|opentest4j|apiguardian)[^/]*\\.jar"))
            .collect(Collectors.joining(File.pathSeparator));
    write("core/target/test-classpath", libraries);
    String core = project.resolve("core/target/core.jar").toString();
    write("app/target/test-classpath", core + File.pathSeparator + libraries);
  }

  private Lab.Result run(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("python3", "-B"));
    command.add(project.resolve("tools/lib/testrun").toString());
    command.addAll(List.of(arguments));
    return lab.runProgram(command);
  }

  private void git(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("git", "-C", project.toString()));
    command.addAll(List.of(arguments));
    assertThat(lab.runProgram(command).exit()).isZero();
  }
}
