package io.echofield.swarmkit.tools.it.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.settings.shared.MaskedKeys;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The newest release, 0.3.0, beside today's program. */
@Needs.Releases
class PreviousReleaseIT extends WithEarlierRelease {
  static final Release RELEASE =
      new Release("76773658", "0\\.3\\.0\\+.+", "done", /* listsRecords= */ true);

  PreviousReleaseIT() {
    super(RELEASE);
  }

  @Test
  @Gate
  void anEncryptedSwarmThatForgetsIsUpgradedOneMachineAtATime() throws Exception {
    upgradeAnEncryptedSwarmThatForgets().van().stop();
  }

  @ParameterizedTest(name = "the base has the earlier release: {0}")
  @ValueSource(booleans = {true, false})
  @Shows("Z-1")
  void recordsCrossBetweenTheReleases(boolean baseIsEarlier) throws Exception {
    exchangeRecords(baseIsEarlier);
  }

  @Test
  @Gate
  void aSharedSourceWithALaterSettingCollectsButDeletesNothing() throws Exception {
    Map<String, String> settings = applyLaterSettings();

    assertThat(settings).containsEntry("health.interval", "7s");
    assertThat(settings.get("collect.plain")).contains("delete 7d");
    assertThat(settings.get("collect.new-key")).contains("*.jpg").doesNotContain("delete");
    assertThat(settings.get("collect.new-value")).contains("settle 5s").doesNotContain("delete");
  }

  @Test
  void aSharedSourceWithExceptOrWhenFullCollectsButDeletesNothing() throws Exception {
    String yaml =
        """
        collect:
          - {folder: SOURCES/plain, delete: true}
          - {folder: SOURCES/except, except: "*.db", delete: true}
          - {folder: SOURCES/full, delete: When-Full}
        """;
    Map<String, String> settings = applyMasked(MaskedKeys.ALL, yaml);

    assertThat(settings.get("collect.plain")).contains("delete");
    assertThat(settings.get("collect.except")).contains("settle").doesNotContain("delete");
    assertThat(settings.get("collect.full")).contains("settle").doesNotContain("delete");
    assertThat(MaskedKeys.ALL.foundIn(yaml).get("0.4"))
        .contains("collect.except", "collect.delete", "deletes nothing");
  }
}
