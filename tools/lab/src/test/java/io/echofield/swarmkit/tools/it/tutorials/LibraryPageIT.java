package io.echofield.swarmkit.tools.it.tutorials;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Works through docs/library.md from top to bottom as a reader would: copies its files, types its
 * commands and compares what they print.
 *
 * <p>Maven works offline, so a version range or a library that the build itself does not use fails.
 */
@Needs.Time
class LibraryPageIT {
  /** A link to a file of the example project, or a code block. */
  private static final Pattern BLOCK =
      Pattern.compile("(?ms)\\]\\(examples/library/([^)]+)\\)|^```(\\w+)\\n(.*?)^```$");

  private static final String INSTALL = "mvn install ";
  private static final String GROUP = "io/echofield/swarmkit";

  /** The agent may log more than the page shows, on a busy machine for example. */
  private static final Pattern LOG_LINE = Pattern.compile("TIME \\[.*");

  @Test
  @Tag("words")
  void theProjectOfThePageBuildsAndPrintsWhatThePageSays(@TempDir Path folder) throws Exception {
    try (Lab lab = new Lab(folder)) {
      Path checkout = lab.home().resolve("../../..").toRealPath();
      Path project = Files.createDirectories(folder.resolve("project"));
      int compared = 0;
      Matcher block = BLOCK.matcher(Files.readString(checkout.resolve("docs/library.md")));
      while (block.find()) {
        String text = block.group(3);
        if (block.group(1) != null) {
          Path file = project.resolve(block.group(1));
          Files.createDirectories(file.getParent());
          Files.copy(checkout.resolve("docs/examples/library").resolve(block.group(1)), file);
        } else if (text.startsWith("$ " + INSTALL)) {
          useRepository(project, install(lab, checkout));
        } else if (block.group(2).equals("console")) {
          compared += type(lab, project, text);
        }
      }
      assertThat(compared).as("lines of output on the page").isGreaterThan(3);
      SortedSet<String> libraries = jars(project.resolve("target/lib"));
      libraries.removeIf(name -> name.startsWith("echofield-agent-"));
      assertThat(libraries)
          .as("a project gets the libraries that the agent is tested with")
          .isEqualTo(jars(checkout.resolve("agent/app/target/lib")));
    }
  }

  /** Types each command of a block and returns how many lines it had to print. */
  private static int type(Lab lab, Path project, String block) throws Exception {
    int lines = 0;
    for (String step : block.split("(?m)^\\$ ")) {
      if (step.isEmpty()) {
        continue;
      }
      List<String> expected = new ArrayList<>(plain(step));
      String command = expected.remove(0);
      Lab.Result result =
          lab.runProgram(List.of("bash", "-c", "cd \"$0\" && " + command, project.toString()));
      assertThat(result.exit()).as("%s%n%s", command, result).isZero();
      List<String> printed = new ArrayList<>(plain(result.out()));
      printed.removeIf(line -> LOG_LINE.matcher(line).matches() && !expected.contains(line));
      assertThat(printed).as("%s%n%s", command, result).isEqualTo(expected);
      lines += expected.size();
    }
    return lines;
  }

  /** Lines without Maven's colours and what differs from run to run. */
  private static List<String> plain(String text) {
    return text.replaceAll("\u001B\\[[0-9;]*m", "")
        .replaceAll("\\d{2}:\\d{2}:\\d{2}\\.\\d{3}", "TIME")
        .replaceAll("\\b[0-9a-f]{32}\\b", "ID")
        .lines()
        .toList();
  }

  /**
   * Does what the page's first command does, with the jars of this build, and in a repository that
   * shares only the libraries of others with the user's own.
   */
  private static Path install(Lab lab, Path checkout) throws IOException {
    // Set by the plugin that runs these tests.
    Path shared = Path.of(System.getProperty("localRepository"));
    Path repository = Files.createDirectories(lab.folder().resolve("repository"));
    linkAll(shared, repository, "io");
    linkAll(shared.resolve("io"), Files.createDirectories(repository.resolve("io")), "echofield");
    Path group = repository.resolve(GROUP);
    String version = version(lab.home().resolve("lib"));
    put(group, "echofield-parent", version, pom(checkout), "pom");
    for (String name :
        List.of("proto", "core", "runtime", "store", "links", "host", "api", "features", "app")) {
      String module = name.equals("proto") ? name : "agent/" + name;
      String artifact = "echofield-" + (name.equals("app") ? "agent" : name);
      Path jar = lab.home().resolve("lib/" + artifact + "-" + version + ".jar");
      put(group, artifact, version, pom(checkout.resolve(module)), "pom");
      put(group, artifact, version, jar, "jar");
    }
    return repository;
  }

  /** Returns the pom that Maven installs: with the version instead of its property. */
  private static Path pom(Path module) {
    return module.resolve("target").resolve(".flattened-pom.xml");
  }

  private static void linkAll(Path from, Path to, String except) throws IOException {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(from)) {
      for (Path entry : entries) {
        if (!entry.endsWith(except)) {
          Files.createSymbolicLink(to.resolve(entry.getFileName()), entry);
        }
      }
    }
  }

  private static void put(Path group, String artifact, String version, Path file, String type)
      throws IOException {
    Path folder = Files.createDirectories(group.resolve(artifact).resolve(version));
    Files.copy(file, folder.resolve(artifact + "-" + version + "." + type));
  }

  private static String version(Path lib) throws IOException {
    String prefix = "echofield-agent-";
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(lib, prefix + "*.jar")) {
      String name = jars.iterator().next().getFileName().toString();
      return name.substring(prefix.length(), name.length() - ".jar".length());
    }
  }

  private static void useRepository(Path project, Path repository) throws IOException {
    Path options = Files.createDirectories(project.resolve(".mvn"));
    // Relative, because older versions of Maven split this file at spaces. The shared libraries may
    // have come through a mirror that Maven does not use here: it must not ask where from.
    Files.writeString(
        options.resolve("maven.config"),
        "--offline\n-Dmaven.legacyLocalRepo=true\n-Dmaven.repo.local="
            + project.relativize(repository)
            + "\n");
    Files.writeString(options.resolve("jvm.config"), "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC\n");
  }

  private static SortedSet<String> jars(Path folder) throws IOException {
    SortedSet<String> names = new TreeSet<>();
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, "*.jar")) {
      jars.forEach(jar -> names.add(jar.getFileName().toString()));
    }
    return names;
  }
}
