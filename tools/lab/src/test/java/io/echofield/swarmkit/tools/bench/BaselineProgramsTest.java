package io.echofield.swarmkit.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The programs of the baselines, and how their libraries are fetched. */
class BaselineProgramsTest {
  private static final Path SOURCE = Path.of("bench", "peers");

  @TempDir private Path folder;

  @Test
  void dependenciesArePinnedByVersionAndHash() throws IOException {
    Map<String, Object> wanted =
        new AnswerFields(json("package.json")).doc("dependencies").fields();
    Map<String, Object> locked =
        new AnswerFields(json("package-lock.json")).doc("packages").fields();
    assertThat(wanted).hasSize(3);
    wanted.forEach((name, version) -> {
      assertThat(version.toString()).matches("\\d+\\.\\d+\\.\\d+");
      AnswerFields entry = new AnswerFields(locked).doc("node_modules/" + name);
      assertThat(entry.text("version")).as(name).isEqualTo(version);
    });
    locked.forEach((path, fields) -> {
      AnswerFields entry = new AnswerFields(locked).doc(path);
      assertThat(path.isEmpty() || entry.text("integrity").startsWith("sha512-")).isTrue();
      assertThat(entry.has("resolved")).as(path).isFalse();
    });
  }

  @Test
  void noRegistryIsNamedAnywhere() throws IOException {
    for (String file : List.of("package.json", "package-lock.json", ".npmrc")) {
      assertThat(Files.readString(SOURCE.resolve(file)))
          .doesNotContain("registry.")
          .doesNotContain("registry=")
          .doesNotContain("\"resolved\"")
          .doesNotContain("_auth");
    }
    assertThat(Files.readString(SOURCE.resolve(".npmrc")))
        .contains("omit-lockfile-registry-resolved=true");
  }

  @Test
  void programsThatAreNotInstalledAreReportedMissing() {
    BaselinePrograms programs = new BaselinePrograms(folder, folder.resolve("cache"), "npm");
    assertThatThrownBy(programs::prepare)
        .isInstanceOf(BaselinePrograms.MissingException.class)
        .hasMessageContaining("run this with bin/echofield");
  }

  @Test
  void withoutNodeOrNpmEveryBaselineIsMissingWithTheNextStep() throws Exception {
    Path cache = folder.resolve("cache");
    BaselinePrograms programs = new BaselinePrograms(SOURCE, cache, "no-such-npm");
    Baselines peers = Baselines.start(programs, List.of(Baselines.YJS, Baselines.LORO), "size");
    assertThat(peers.available()).isEmpty();
    assertThat(peers.has(Baselines.YJS)).isFalse();
    assertThat(peers.missing()).containsOnlyKeys(Baselines.YJS, Baselines.LORO);
    assertThat(peers.missing().values())
        .allSatisfy(why -> assertThat(why).contains("install Node.js 26 or newer with npm"));
    assertThat(cache).doesNotExist();
  }

  private static Map<String, Object> json(String file) throws IOException {
    return JSON.std.mapFrom(Files.readString(SOURCE.resolve(file)));
  }
}
