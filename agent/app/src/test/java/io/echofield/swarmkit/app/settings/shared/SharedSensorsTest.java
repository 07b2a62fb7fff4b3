package io.echofield.swarmkit.app.settings.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.Fault;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsFixture;
import io.echofield.swarmkit.app.settings.Consent;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.feature.shared.SharedContent;
import io.echofield.swarmkit.feature.shared.SharedText;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedSensorsTest {
  private static final String SHARED =
      """
      health:
        readings: [tank, web_ms]
        checks:
          reach: {web: 127.0.0.1}
          mqtt: {tank: a within 1m, far: {topic: a, broker: "mqtt://192.0.2.1"}}
      """;

  @TempDir Path folder;

  private Settings over(String own) {
    SharedText text =
        new SharedText("id", 1L, "", "base", MaskedKeys.ALL.mask(SHARED), new TreeMap<>());
    return SharedLayers.apply(new SettingsFixture(folder).settings(own), List.of(text));
  }

  @Test
  void aSharedCheckNeedsConsentAndABrokerOnLoopback() {
    Settings refusing = over("{}");
    assertThat(refusing.checks().named()).extracting(NamedCheck::name).containsExactly("web");
    assertThat(Consent.forProfile(refusing).needs()).containsExactly("scripts");
    assertThat(over("accept: {scripts: true}").checks().named())
        .extracting(NamedCheck::name)
        .containsExactly("web", "tank");
  }

  @Test
  void sharedNamesReplaceTheOwnUnlessTheseAreKept() {
    String own = "health: {readings: [links]}\n";
    assertThat(over(own).checks().namedReadings()).containsExactly("tank", "web_ms");
    assertThat(over(own + "keep: [health.readings]").checks().namedReadings())
        .containsExactly("links");
  }

  @Test
  void releasedNodesSeeTheRest() {
    assertThat(
            ReleaseMask.toFlowMapping(
                NewerKeys.entries(MaskedKeys.ALL.mask(SHARED), new Faults()).stream()))
        .isEqualTo("{health: {checks: {reach: {web: \"127.0.0.1\"}}}}");
  }

  @Test
  void theOperatorLearnsWhatMachinesWouldRefuse() {
    Faults faults = new Faults();
    SharedContent content =
        new SharedContent(SHARED + "    service: {pump: {after: tank}}\n", new TreeMap<>());
    var _ = SharedReader.check("a.yaml", content, List.of(), name -> true, false, faults);
    assertThat(faults.inOrder())
        .extracting(Fault::line)
        .satisfiesExactly(
            line -> assertThat(line).contains("loopback"),
            line -> assertThat(line).contains("remove after"));
  }
}
