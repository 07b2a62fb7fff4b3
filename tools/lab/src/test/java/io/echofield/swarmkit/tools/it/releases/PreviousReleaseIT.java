package io.echofield.swarmkit.tools.it.releases;

import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The newest release, 0.2.0, beside today's program. */
@Needs.Releases
class PreviousReleaseIT extends WithEarlierRelease {
  PreviousReleaseIT() {
    super(new Release("f6852f63", "0\\.2\\.0\\+.+", "done", /* listsRecords= */ true));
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
}
