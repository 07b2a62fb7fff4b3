package io.echofield.swarmkit.tools.it.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs programs with the classes of an earlier release.
 *
 * <p>{@code released/agent-COMMIT.tar.xz} has its compiled modules agent and proto; the libraries
 * are those of today.
 */
public final class ReleasedClasses {
  private final Lab lab;
  private final Path classes;

  private ReleasedClasses(Lab lab, Path classes) {
    this.lab = lab;
    this.classes = classes;
  }

  /** Unpacks the first release, 4e193fa. */
  public static ReleasedClasses unpack(Lab lab) throws Exception {
    return unpack(lab, "4e193fa");
  }

  public static ReleasedClasses unpack(Lab lab, String commit) throws Exception {
    Path classes = Files.createDirectory(lab.folder().resolve("released"));
    Path archive =
        Path.of(ReleasedClasses.class.getResource("/released/agent-" + commit + ".tar.xz").toURI());
    Lab.Result unpacked =
        lab.runProgram(
            List.of("tar", "--extract", "--file", archive.toString(), "-C", classes.toString()));
    assertThat(unpacked.exit()).as("%s", unpacked).isZero();
    return new ReleasedClasses(lab, classes);
  }

  /** The command that runs a program of these tests with the released classes. */
  public List<String> command(Class<?> program, List<String> arguments) throws Exception {
    List<String> path = new ArrayList<>(List.of(classes.toString()));
    path.addAll(libraries());
    Path here = Path.of(program.getProtectionDomain().getCodeSource().getLocation().toURI());
    path.add(here.toString());
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", Lab.SHORT_LIFE));
    command.add("-Duser.home=" + lab.folder());
    command.addAll(List.of("-cp", String.join(File.pathSeparator, path), program.getName()));
    command.addAll(arguments);
    return command;
  }

  /** Those of today's distribution, without its own modules. */
  private List<String> libraries() throws IOException {
    try (Stream<Path> jars = Files.list(lab.home().resolve("lib"))) {
      return jars.filter(jar -> jar.toString().endsWith(".jar"))
          .filter(jar -> !jar.getFileName().toString().startsWith("echofield-"))
          .map(Path::toString)
          .sorted()
          .toList();
    }
  }
}
