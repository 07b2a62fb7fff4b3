package io.echofield.swarmkit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An upgrade must not leave a machine without its agent, so what a release accepts stays valid. */
class AcceptedFilesTest {
  @TempDir Path folder;

  static List<String> files() throws IOException {
    Path all = Checkout.ROOT.resolve("agent/app/src/test/resources/configurations/0.4.0.yaml");
    return List.of(Files.readString(all).split("(?m)^---\n"));
  }

  @ParameterizedTest(name = "file {index}")
  @MethodSource("files")
  void aFileOfThePreviousReleaseHasNoError(String yaml) {
    assertThat(new SettingsFixture(folder).file(yaml).faults(AgentFlags.none())).as(yaml).isEmpty();
  }
}
