package io.echofield.swarmkit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every configuration that a page shows is right. */
class PageExamplesTest {
  private static final Path DOCS = Checkout.ROOT.resolve("docs").toAbsolutePath();

  private static final Pattern YAML = Pattern.compile("(?ms)^```yaml\\n(.*?)^```$");

  @ParameterizedTest
  @ValueSource(
      strings = {"configuration.md", "dashboard.md", "healing.md", "integrations.md", "radio.md"})
  void everyExampleIsValid(String page, @TempDir Path folder) throws Exception {
    assertThat(YAML.matcher(Files.readString(DOCS.resolve(page))).results())
        .isNotEmpty()
        .extracting((MatchResult example) -> example.group(1))
        .allSatisfy(yaml -> new SettingsFixture(folder).settings(yaml));
  }
}
