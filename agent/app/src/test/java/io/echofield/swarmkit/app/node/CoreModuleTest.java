package io.echofield.swarmkit.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsFixture;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.testing.Shows;
import java.nio.file.Path;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CoreModuleTest {
  @TempDir Path folder;

  @Test
  @Shows("C-3")
  void aNodeHasItsNameAsALabelUnlessItIsConfiguredOtherwise() {
    assertThat(labels("labels: {site: north}").toString())
        .isEqualTo("{node=rover-local, site=north}");
    assertThat(labels("labels: {node: mine}").toString()).isEqualTo("{node=mine}");
  }

  private SortedMap<String, String> labels(String yaml) {
    Settings settings = new SettingsFixture(folder).settings(yaml);
    return new CoreModule().nodeSettings(settings, NodeProfile.BLANK).labels();
  }

  @Test
  void theHealthDocumentComesAfterEachCheckOnlyOnRequest() {
    assertThat(everyDocument("health: {interval: 30s}")).isFalse();
    assertThat(everyDocument("health: {publish: always}")).isTrue();
  }

  private boolean everyDocument(String yaml) {
    Settings settings = new SettingsFixture(folder).settings(yaml);
    return new CoreModule().nodeSettings(settings, NodeProfile.BLANK).sync().publishEveryCheck();
  }
}
