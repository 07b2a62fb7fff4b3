package io.echofield.swarmkit.tools.it.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Checkout;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The README's two commands on systems with other tools, up to the start of Maven's build. */
@Needs.Tools
class ToolchainIT extends InLab {
  private static final List<String> COMMANDS = List.of("tools/echofield version", "tools/check");
  private static final String BUILD_NAME = "tools/lib/build-name.sh 1.0 ..";
  private static final String COMMIT =
      "git -c user.name=n -c user.email=e@example.org commit -qm c";

  @BeforeEach
  void copyTheScripts() throws Exception {
    String script =
        """
        mkdir -p bin src/tools
        cp -r "$0"/tools/{check,echofield,lib} src/tools/
        cp "$0/pom.xml" src/
        ln -s /usr/bin/* bin/
        rm -f bin/{apt-get,sudo}
        """;
    assertThat(lab.runProgram(List.of("bash", "-ec", script, Checkout.ROOT.toString())).exit())
        .isZero();
    program(
        "bin/mvn",
        "case $* in *--version) echo Apache Maven 3.10.0 ;; *) echo \"$JAVA_HOME\" >../built; exit 1 ;; esac");
  }

  @Test
  void bothBuildWithoutFlock() throws Exception {
    Files.delete(folder.resolve("bin/flock"));

    for (String command : COMMANDS) {
      Lab.Result result = type(command);

      assertThat(Files.deleteIfExists(folder.resolve("built"))).as("%s", result).isTrue();
      assertThat(result.out() + result.err()).doesNotContain("waiting", "flock");
    }
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      value = {
        "bin/mvn | echo Apache Maven 3.9.11 | Maven 3.10 or later",
        "bin/mvn | echo cannot load a class; false | cannot load a class",
        "bin/mvn | echo 'Apache Maven 4.0.0, arch: \"arm\"' | tools/package on a 64-bit",
        "bin/uname | case $1 in -s) echo Linux ;; *) echo armv7l ;; esac | tools/package on a 64-bit",
        "bin/uname | echo Darwin | needs Linux",
        "jdk/bin/javac | echo javac 21.0.1 | older than Java 25",
        "jdk/bin/javac | echo javac 1.8.0_402 | older than Java 25"
      })
  void bothStopWithTheNextStep(String name, String script, String advice) throws Exception {
    program("jdk/bin/javac", "echo javac 25.0.1");
    program(name, script);

    for (String command : COMMANDS) {
      Lab.Result result = type("JAVA_HOME=../jdk " + command);

      assertThat(result.exit()).as("%s", result).isEqualTo(69);
      assertThat(result.err()).contains(advice);
      assertThat(folder.resolve("built")).doesNotExist();
    }
  }

  @Test
  void theJdkBuildsAndRunsIfTheDefaultJavaIsTooOld() throws Exception {
    Path jdk = Path.of(System.getProperty("java.home"));
    program("bin/java", "echo 'openjdk version \"21.0.1\"'");
    program("bin/javac", "exec '" + jdk + "/bin/javac' \"$@\"");

    type("env -u JAVA_HOME tools/echofield version");

    assertThat(folder.resolve("built")).hasContent(jdk.toString());
    assertThat(folder.resolve("src/tools/target/jdk").toRealPath()).isEqualTo(jdk.toRealPath());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"Debian 13, 25 21, 25", "a later system, 8 26 21 25, 25"})
  void aptInstallsItsOldestJdkThatIsNewEnough(String system, String offered, int chosen)
      throws Exception {
    program("bin/apt-cache", "printf 'openjdk-%s-jdk-headless - OpenJDK\\n' " + offered);

    Lab.Result result = type("root=.; source tools/lib/toolchain.sh; jdk_package");

    assertThat(result.out()).as(system).isEqualTo("openjdk-" + chosen + "-jdk-headless\n");
  }

  @Test
  void buildsOfOtherSourcesHaveOtherNames() throws Exception {
    Path jar = Files.writeString(folder.resolve("echofield-core.jar"), "one");
    assertThat(type("git init -q .. && " + COMMIT + " --allow-empty && " + BUILD_NAME).out())
        .as("within another repository")
        .matches("1.0 unknown \\w{8}\n");

    String commit =
        type("git init -q && git add . && " + COMMIT + " && git rev-parse HEAD")
            .out()
            .substring(0, 12);
    assertThat(type(BUILD_NAME).out()).isEqualTo("1.0 " + commit + "\n");

    String changed = type("echo >>pom.xml; " + BUILD_NAME).out();
    Files.writeString(jar, "two");
    assertThat(type(BUILD_NAME).out())
        .startsWith("1.0 " + commit + "-changed ")
        .isNotEqualTo(changed);
  }

  private void program(String name, String script) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.deleteIfExists(file); // it may be a link to the real program
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private Lab.Result type(String line) throws Exception {
    return lab.runProgram(List.of("bash", "-c", "PATH=$PWD/bin; cd src; " + line));
  }
}
